"""Catalogue search: recall on real titles, and latency with 10,000 products.

``--titles FILE`` names a CSV file (name, category, price), such as the 658 Tokopedia titles of
PRDECT-ID (Sutoyo, Achmad, Chowanda, Andangsari and Isa, Data in Brief 44, 2022; MIT licence).
Without it the scenario is skipped. A third of the titles is held out: do not tune on its misses.
"""

import csv
import re
import time
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import timedelta
from functools import partial
from itertools import pairwise
from pathlib import Path
from random import Random
from zlib import crc32

from bench.report import Row, percentile, row
from bench.runner import Options
from commerce_agent.domain.entities.catalogue.variant import VariantDraft
from commerce_agent.domain.entities.product import ProductDraft
from commerce_agent.infrastructure.persistence.catalogue.search import SqlCatalogueSearch
from commerce_agent.infrastructure.persistence.tenants.repository import SqlTenantRegistry
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.ids import TenantId
from shared.kernel.money import Money
from shared.persistence.database import Database, open_database
from tests.support.commerce.catalogue import Shop
from tests.support.servers.postgres import PostgresForTests

PRODUCTS = 10_000
FIRST = 5
_TIMED_QUERIES = 150
_COLOURS = ("Hitam", "Putih", "Navy")


@dataclass(frozen=True)
class Listing:
    name: str
    category: str
    price: int
    variants: tuple[str, ...] = ("",)

    def with_variant(self) -> Listing:
        """Make a variant of the end of a title, as in "Mouse Q20 - Hitam"."""
        name, _, variant = self.name.rpartition(" - ")
        return Listing(name, self.category, self.price, (variant,)) if name else self


class Search:
    name = "search"
    title = "Search: finding a product by what a customer types"

    async def run(self, options: Options) -> list[Row]:
        if options.titles is None:
            options.notes[self.name] = "skipped: it needs --titles FILE"
            return []
        listings = _read(options.titles)
        count = options.count(PRODUCTS)
        async with PostgresForTests(private=True, embedded=True) as server:
            db = await server.database()
            async with open_database(db.settings) as database:
                found = await _recall(database, listings, options)
                found += await _recall(database, [e.with_variant() for e in listings], options)
                began = time.perf_counter()
                tenant = await _shop(database, _repeated(listings, count))
                found.append(row("search.load", [time.perf_counter() - began], unit="s"))
                await db.execute("VACUUM ANALYZE")
                found += await _latency(database, tenant, listings, options.rounds)
        options.notes[self.name] = (
            f"recall in the first {FIRST} of {len(listings)} titles; times with {count:,} products "
            f"of {len(_COLOURS)} variants"
        )
        return found


async def _recall(database: Database, listings: Sequence[Listing], options: Options) -> list[Row]:
    """Ask for each listing. A query is left out if its words fit more listings than are shown."""
    tenant = await _shop(database, listings)
    search = SqlCatalogueSearch(database)
    texts = [set(_runs(" ".join((each.name, *each.variants)))) for each in listings]
    queries = _variant_queries if any(each.variants[0] for each in listings) else _title_queries
    hits: defaultdict[str, list[bool]] = defaultdict(list)
    for listing in listings:
        part = "held_out" if crc32(listing.name.encode()) % 3 == 0 else "tuned"
        for kind, query, meant in queries(listing):
            if sum(map(set(_runs(meant)).issubset, texts)) > FIRST:
                continue
            result = await search.search(tenant, query, limit=FIRST)
            hit = any(product.name == " ".join(listing.name.split()) for product in result.products)
            hits[f"search.{kind}.{part}"].append(hit)
            if not hit and part == "tuned":
                options.say(f"{kind}: {query!r} misses {listing.name!r}".replace("[", r"\["))
    return [
        row(name, [100 * sum(each) / len(each)], unit="%", note=f"of {len(each)}")
        for name, each in sorted(hits.items())
    ]


def _title_queries(listing: Listing) -> Iterator[tuple[str, str, str]]:
    """Yield each kind of query, as typed and as meant."""
    rng = Random(listing.name)
    words = re.findall(r"[^\W_]+", listing.name.lower())
    plain = [word for word in dict.fromkeys(words) if word.isalpha() and len(word) > 2]
    yield "title", listing.name, listing.name
    some = " ".join(rng.sample(plain, min(3, len(plain))))
    yield "words", some, some
    if long := [word for word in words[:3] if word.isalpha() and len(word) > 3]:
        word = rng.choice(long)
        start = " ".join(words[:3])
        at = rng.randrange(len(word))
        yield "letter_missing", start.replace(word, word[:at] + word[at + 1 :], 1), start
    if codes := [word for word in words if len(_runs(word)) > 1]:
        query = " ".join([*plain[:1], *_runs(rng.choice(codes))])
        yield "code_apart", query, query
    if pairs := [
        (a, b)
        for a, b in pairwise(words)
        if (a.isdigit() and b.isalpha() and len(b) < 5)
        or (b.isdigit() and a.isalpha() and len(a) < 5)
    ]:
        query = " ".join([*plain[:1], "".join(rng.choice(pairs))])
        yield "code_together", query, query


def _variant_queries(listing: Listing) -> Iterator[tuple[str, str, str]]:
    if listing.variants[0]:
        query = f"{listing.name.split()[0]} {listing.variants[0]}"
        yield "variant", query, query


def _runs(text: str) -> list[str]:
    return re.findall(r"\d+|[^\W\d_]+", text.lower())


async def _latency(
    database: Database, tenant: TenantId, listings: Sequence[Listing], rounds: int
) -> list[Row]:
    queries = [query for each in listings for _, query, _ in _title_queries(each)]
    search = SqlCatalogueSearch(database, words_ttl=timedelta(hours=1))

    async def timed(query: str) -> float:
        began = time.perf_counter()
        await search.search(tenant, query)
        return 1000 * (time.perf_counter() - began)

    first = await timed(queries[0])
    asked = Random(1).choices(queries, k=_TIMED_QUERIES)
    times = [sorted([await timed(query) for query in asked]) for _ in range(rounds)]
    return [
        row("search.first", [first], unit="ms", note="loads the vocabulary"),
        row("search.p50", [percentile(each, 0.5) for each in times], unit="ms"),
        row("search.p95", [percentile(each, 0.95) for each in times], unit="ms"),
    ]


async def _shop(database: Database, listings: Sequence[Listing]) -> TenantId:
    shop = Shop(partial(SqlUnitOfWork, database), SqlTenantRegistry(database))
    tenant = await shop.a_tenant(f"shop-{time.monotonic_ns()}")
    drafts = [
        ProductDraft(
            name=listing.name,
            category=listing.category,
            variants=[
                VariantDraft(
                    sku=f"S{number}-{at}", name=name, price=Money(listing.price, "IDR"), on_hand=5
                )
                for at, name in enumerate(listing.variants)
            ],
        )
        for number, listing in enumerate(listings)
    ]
    for start in range(0, len(drafts), 500):
        await shop.products.create_many(tenant.id, drafts[start : start + 500])
    return tenant.id


def _repeated(listings: Sequence[Listing], count: int) -> list[Listing]:
    chosen = (listings[number % len(listings)] for number in range(count))
    return [
        Listing(f"{each.name} {number}", each.category, each.price, _COLOURS)
        for number, each in enumerate(chosen)
    ]


def _read(file: Path) -> list[Listing]:
    with file.open(encoding="utf-8", newline="") as opened:
        return [Listing(r["name"], r["category"], int(r["price"])) for r in csv.DictReader(opened)]
