"""Finding a shop's products in a customer's image, and keeping the photos' features current."""

import asyncio
from io import BytesIO

import pytest
from PIL import Image

from ai_platform.backup.archive import ArchiveReader
from ai_platform.backup.create import Source, create_backup
from ai_platform.backup.load import open_empty_database
from ai_platform.backup.progress import Progress
from commerce_agent.application.tasks import INDEX_IMAGES_TASK
from commerce_agent.domain.entities.catalogue.variant import VariantDraft
from commerce_agent.domain.entities.product import ProductDraft
from commerce_agent.domain.value_objects.catalogue.axes import Axis
from commerce_agent.infrastructure.images.matcher import OrbImageMatcher
from commerce_agent.infrastructure.persistence.sweeps import SqlSweeper
from shared.config.settings import QueueSettings
from shared.kernel.ids import new_id
from shared.kernel.money import Money
from shared.kernel.tasks import Queue
from shared.media.folder import MediaFolder
from shared.messaging.consume import consume
from shared.messaging.platform import open_queue
from shared.messaging.port import Route
from shared.messaging.waker import open_waker
from shared.persistence.database import open_database
from tests.support.images import jpeg_of, product_photo, screenshot_of
from tests.support.rows import a_tenant
from tests.support.until_idle import UNHURRIED, UntilIdle

PRICE = Money(150_000, "IDR")


class Boutique:
    def __init__(self, shop, tenant_id, database, media):
        self.products = shop.products
        self.id = tenant_id
        self.database = database
        self.media = media
        self.matcher = OrbImageMatcher(database, media)

    async def upload(self, data):
        path = f"{self.id}/{new_id()}.jpg"
        await self.media.put(path, data)
        return path

    async def add(self, name, *paths):
        variants = [VariantDraft(sku=name, name=name, price=PRICE)]
        draft = ProductDraft(name=name, images=paths, variants=variants)
        return await self.products.create(self.id, draft)

    async def names_in(self, *photos):
        return [each.name for each in await self.matcher.match(self.id, screenshot_of(*photos))]

    async def sweep(self, inner):
        """Sweep and run the tasks until nothing is left to do."""
        routes = {INDEX_IMAGES_TASK: Route(handle=self.matcher.handle, is_background=True)}
        sweeper = SqlSweeper(self.database)
        claimed = True
        while await sweeper.index_images() or claimed:
            stop = asyncio.Event()
            queue = UntilIdle(inner, stop)
            settings = QueueSettings().model_copy(update=UNHURRIED)
            await consume(queue, [Queue.CRM_TASKS], routes, stop=stop, settings=settings)
            claimed = queue.claimed


@pytest.fixture
async def boutique(sql_shop, database, tmp_path):
    return Boutique(sql_shop, (await sql_shop.a_tenant()).id, database, MediaFolder(tmp_path))


@pytest.fixture
async def queue(database, test_database):
    async with (
        open_waker(test_database.settings) as waker,
        open_queue(QueueSettings(), database, waker) as opened,
    ):
        yield opened


@pytest.mark.quick
async def test_a_photo_is_found_at_once_with_its_variant(boutique):
    photos = {"Merah": product_photo(1), "Sage": product_photo(1, (130, 160, 130))}
    paths = {colour: await boutique.upload(data) for colour, data in photos.items()}
    draft = ProductDraft(
        name="Aluna",
        images=list(paths.values()),
        axes=[Axis(name="Warna", values=tuple(paths), images=paths)],
        variants=[
            VariantDraft(sku=each, name=each, price=PRICE, attributes={"Warna": each})
            for each in paths
        ],
    )
    product = await boutique.products.create(boutique.id, draft)

    [shown] = await boutique.matcher.match(boutique.id, screenshot_of(photos["Sage"]))

    assert (shown.name, shown.variant_ids) == ("Aluna (Sage)", (product.variants[1].id,))
    with Image.open(BytesIO(screenshot_of(photos["Sage"]))) as screenshot:
        dimmed = jpeg_of(screenshot.point(lambda level: level * 0.65))
    assert await boutique.matcher.match(boutique.id, dimmed) == [shown]
    [both] = await boutique.matcher.match(boutique.id, screenshot_of(*photos.values()))
    assert both.variant_ids == tuple(each.id for each in product.variants)
    assert await boutique.names_in(product_photo(2)) == []
    assert await boutique.matcher.match(boutique.id, b"damaged") == []


async def test_the_frequent_sweep_reads_only_shops_that_changed_a_product(boutique, test_database):
    sweeper = SqlSweeper(boutique.database)
    await boutique.add("Aluna", await boutique.upload(product_photo(1)))
    assert await sweeper.index_new_images() == 1

    await test_database.execute("DELETE FROM queue_messages")
    await test_database.execute("DELETE FROM domain_events")
    assert await sweeper.index_new_images() == 0
    assert await sweeper.index_images() == 1


async def test_a_photo_names_every_product_for_sale_that_still_has_it(boutique):
    photo = product_photo(1)
    path = await boutique.upload(photo)
    first, second = [await boutique.add(name, path) for name in ("Aluna", "Bella")]
    third = await boutique.add("Citra", await boutique.upload(photo))
    assert sorted(await boutique.names_in(photo)) == ["Aluna", "Bella", "Citra"]

    await boutique.products.update(boutique.id, first.id, active=False)
    await boutique.products.update(boutique.id, third.id, images=[])

    assert await boutique.names_in(photo) == [second.name]


async def test_only_the_shops_own_and_the_demos_photos_are_compared(
    boutique, sql_shop, test_database
):
    other = Boutique(sql_shop, await a_tenant(test_database), boutique.database, boutique.media)
    theirs = await other.upload(product_photo(1))
    await other.add("Theirs", theirs)
    assert await other.names_in(product_photo(1)) == ["Theirs"]
    await boutique.media.put("demo/dress.jpg", product_photo(2))
    await boutique.add("Demo", "demo/dress.jpg")
    foreign = await boutique.add("Foreign")
    await test_database.execute(  # earlier releases stored any path
        "UPDATE products SET images = jsonb_build_array($1::text) WHERE id = $2", theirs, foreign.id
    )

    assert await boutique.names_in(product_photo(1), product_photo(2)) == ["Demo"]


async def test_the_sweep_adds_retries_and_removes_features(
    boutique, test_database, queue, monkeypatch
):
    async def readable():
        rows = await test_database.fetch("SELECT path, thumbnail <> '' FROM image_features")
        return dict(map(tuple, rows))

    monkeypatch.setattr("commerce_agent.infrastructure.images.matcher._PHOTOS_PER_UPDATE", 2)
    good = await boutique.upload(product_photo(1))
    damaged = await boutique.upload(b"damaged")
    lost = f"{boutique.id}/lost.jpg"
    product = await boutique.add("Aluna", good, damaged, lost)
    await boutique.sweep(queue)
    assert await readable() == {good: True, damaged: False, lost: False}

    await boutique.media.put(lost, product_photo(2))
    await boutique.products.update(boutique.id, product.id, images=[damaged, lost])
    await test_database.jump(7200)
    await boutique.sweep(queue)

    assert await readable() == {damaged: False, lost: True}
    assert await test_database.fetchval("SELECT count(*) FROM queue_messages") == 0


async def test_a_backup_leaves_the_features_out_and_the_sweep_rebuilds_them(
    boutique, test_database, queue, postgres
):
    await boutique.add("Aluna", await boutique.upload(product_photo(1)))
    await boutique.sweep(queue)
    [features] = await test_database.fetch("TABLE image_features")
    source = Source(owner_url=test_database.owner_url, media=None)
    progress = Progress(quiet=True)
    await create_backup(source, file := BytesIO(), progress, with_keys=False)

    restored = await postgres.database(migrated=False)
    async with open_empty_database(restored.owner_url) as loader:
        await loader.load_and_migrate(ArchiveReader(file, "backup", progress), progress)
    assert await restored.fetch("TABLE image_features") == []
    async with (
        open_database(restored.settings) as database,
        open_waker(restored.settings) as waker,
        open_queue(QueueSettings(), database, waker) as new_queue,
    ):
        boutique.database = database
        boutique.matcher = OrbImageMatcher(database, boutique.media)
        await boutique.sweep(new_queue)
    assert await restored.fetch("TABLE image_features") == [features]
    await postgres.drop(restored)
