"""Image matching: made-up screenshots against catalogues of real photos of clothes.

``--photos FOLDER`` names a clone of https://github.com/alexeygrigorev/clothing-dataset-small
(CC0). Without it the scenario is skipped. The thresholds were tuned on the other half of the files.
"""

import time
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import partial
from pathlib import Path
from random import Random

from PIL import Image

from bench import screenshots
from bench.report import Row, percentile, row
from bench.runner import Options
from commerce_agent.application.services.catalogue import ProductService
from commerce_agent.domain.entities.catalogue.variant import VariantDraft
from commerce_agent.domain.entities.product import ProductDraft
from commerce_agent.infrastructure.images.matcher import OrbImageMatcher
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.clock import utc_now
from shared.kernel.money import Money
from shared.media.folder import MediaFolder
from shared.persistence.database import open_database
from tests.support import rows
from tests.support.servers.postgres import PostgresForTests

PHOTOS = 1000
Case = tuple[str, bytes, set[str]]
"""A kind of image, the image, and the names of the products in it."""
Trial = tuple[str, Mapping[str, bytes], Iterable[Case]]
"""A shop's name, its photos by product, and its customers' images."""


class Images:
    name = "images"
    title = "Images: finding the product in a screenshot"

    async def run(self, options: Options) -> list[Row]:
        if options.photos is None:
            options.notes[self.name] = "skipped: see bench/README.md for --photos"
            return []
        files = sorted(options.photos.rglob("*.jpg"), key=lambda file: file.name)[1::2]
        media = MediaFolder(options.folder)
        found = []
        async with PostgresForTests(private=True, embedded=True) as server:
            db = await server.database()
            async with open_database(db.settings) as database:
                matcher = OrbImageMatcher(database, media)
                products = ProductService(partial(SqlUnitOfWork, database), utc_now)
                for shop, photos, cases in trials(files, options.count(PHOTOS), Random(2)):
                    tenant = await rows.a_tenant(db)
                    for number, (name, data) in enumerate(photos.items()):
                        await media.put(path := f"{tenant}/{number}.jpg", data)
                        variant = VariantDraft(sku=str(number), name=name, price=Money(1, "IDR"))
                        draft = ProductDraft(name=name, images=[path], variants=[variant])
                        await products.create(tenant, draft)
                    began = time.perf_counter()
                    while await matcher.update(tenant):
                        pass
                    each = 1000 * (time.perf_counter() - began) / len(photos)
                    found.append(row(f"images.{shop}.indexing", [each], unit="ms a photo"))
                    results = []
                    seconds = []
                    for kind, image, expected in cases:
                        began = time.perf_counter()
                        shown = await matcher.match(tenant, image)
                        seconds.append(time.perf_counter() - began)
                        results.append((kind, expected, [product.name for product in shown]))
                    p95 = percentile(sorted(seconds), 0.95)
                    found += accuracy(shop, results)
                    found.append(row(f"images.{shop}.p95", [p95], unit="s"))
        options.notes[self.name] = (
            f"{options.count(PHOTOS):,} photos in the plain shop; one image at a time, one round"
        )
        return found


def trials(files: Sequence[Path], size: int, rng: Random) -> Iterator[Trial]:
    """Yield a shop of ``size`` plain photos, and smaller ones of branded and recoloured photos."""
    files = rng.sample(files, len(files))
    own = files[:size]
    absent = files[size:]

    def plain() -> Iterator[Case]:
        for file in own[: size // 10]:
            yield "screenshot", screenshots.screenshot(_open(file), rng), {file.stem}
        for file in absent[: size // 10]:
            yield "absent", screenshots.screenshot(_open(file), rng), set()
        for file in rng.sample(own, size // 40):
            yield "thumbnail", screenshots.thumbnail(_open(file), rng), {file.stem}
        for file in own[-(size // 40) :]:
            gains = Random(file.stem).choice([(0.65,) * 3, (1.25,) * 3, (1.12, 1, 0.85)])
            levels = [min(255, round(level * gain)) for gain in gains for level in range(256)]
            image = screenshots.screenshot(_open(file).point(levels), Random(file.stem))
            yield "filtered", image, {file.stem}
        for _ in range(size // 100):
            four = rng.sample(own, 4)
            image = screenshots.collage([_open(file) for file in four], rng)
            yield "collage", image, {file.stem for file in four}
            yield "text", screenshots.text_only(rng), set()

    def branded(file: Path) -> Image.Image:
        return screenshots.branded(_open(file), _open(files[-1]))

    def with_brand() -> Iterator[Case]:
        for file, other in zip(own[: size // 20], absent, strict=False):
            yield "screenshot", screenshots.screenshot(branded(file), rng), {file.stem}
            yield "absent", screenshots.screenshot(branded(other), rng), set()

    yield "plain", {file.stem: file.read_bytes() for file in own}, plain()
    photos = {file.stem: screenshots.jpeg(branded(file)) for file in own[: size // 4]}
    yield "branded", photos, with_brand()
    dyed = {
        f"{file.stem} {name}": screenshots.recoloured(_open(file), colour)
        for file in own[: size // 25]
        for name, colour in screenshots.COLOURS.items()
    }
    shown = rng.sample(list(dyed), len(dyed) // 6)
    cases = (("screenshot", screenshots.screenshot(dyed[name], rng), {name}) for name in shown)
    yield "colours", {name: screenshots.jpeg(photo) for name, photo in dyed.items()}, cases


def accuracy(shop: str, results: Sequence[tuple[str, set[str], list[str]]]) -> list[Row]:
    """Turn each image's kind, expected names and found names into percentages."""
    found = []
    for kind in dict.fromkeys(kind for kind, _, _ in results):
        pairs = [(expected, names) for each, expected, names in results if each == kind]
        figure = partial(row, unit="%", note=f"of {len(pairs)} images")
        if wanted := sum(len(expected) for expected, _ in pairs):
            right = sum(len(expected & set(names[: len(expected)])) for expected, names in pairs)
            found.append(figure(f"images.{shop}.{kind}.first", [100 * right / wanted]))
        wrong = 100 * sum(not expected.issuperset(names) for expected, names in pairs) / len(pairs)
        found.append(figure(f"images.{shop}.{kind}.wrong", [wrong]))
    return found


def _open(file: Path) -> Image.Image:
    with Image.open(file) as image:
        return image.convert("RGB")
