"""Public catalogue: uncached pages of a shop with 10,000 products against one with 1,000."""

from statistics import median
from time import perf_counter

from bench.report import Row, ratios, row
from bench.runner import Options
from tests.support.gateway.app import a_shop, running, settings_for
from tests.support.servers.postgres import PostgresForTests, TestDatabase

SIZES = (1_000, 10_000)
_SAMPLES = 12
_PAGES = {
    "list": "?before={before}",
    "category": "?category=Rak+7&before={before}",
    "product": "/products/{before}",
    "search": "?q=barang+{number}",
}


class Storefront:
    name = "storefront"
    title = "Public catalogue: ten times the products"

    async def run(self, options: Options) -> list[Row]:
        times: dict[tuple[str, int], list[float]] = {(p, n): [] for p in _PAGES for n in SIZES}
        async with PostgresForTests(private=True, embedded=True) as server:
            db = await server.database()
            ids = {size: await fill(db, size) for size in SIZES}
            await db.execute("ANALYZE")
            for _ in range(options.rounds):
                for page, path in _PAGES.items():
                    for size, taken in (await _measure(db, path, ids)).items():
                        times[page, size].append(taken)
        small, large = SIZES
        options.notes[self.name] = "Uncached, in process. With 10,000 products: " + ", ".join(
            f"{page} {median(times[page, large]) * 1000:.0f} ms" for page in _PAGES
        )
        return [
            row(f"storefront.{page}", ratios(times[page, large], times[page, small]))
            for page in _PAGES
        ]


async def _measure(db: TestDatabase, path: str, ids: dict[int, list[str]]) -> dict[int, float]:
    """Return each shop's median, on a new gateway. Every address differs, so none is cached."""
    taken: dict[int, list[float]] = {size: [] for size in SIZES}
    async with running(settings_for(db)) as http:
        for sample in range(_SAMPLES):
            for size in SIZES:
                before = ids[size][size // 2 + sample]
                began = perf_counter()
                answer = await http.get(
                    f"/shop/toko-{size}" + path.format(before=before, number=500 + sample)
                )
                taken[size].append(perf_counter() - began)
                assert "Barang" in answer.text, answer.text
    return {size: median(each) for size, each in taken.items()}


async def fill(db: TestDatabase, size: int) -> list[str]:
    """Publish a shop whose products have four variants each, and return their ids in order."""
    shop = await a_shop(db, f"toko-{size}")
    await db.execute("UPDATE tenants SET storefront_enabled = true WHERE id = $1", shop.id)
    await db.execute(
        "INSERT INTO products (tenant_id, id, name, category) SELECT $1, gen_random_uuid(),"
        " 'Barang ' || n, 'Rak ' || n % 12 FROM generate_series(1, $2) n",
        *(shop.id, size),
    )
    await db.execute(
        "INSERT INTO variants (tenant_id, id, product_id, sku, name, price, currency, on_hand,"
        " position) SELECT $1, gen_random_uuid(), p.id, p.id || '-' || n, 'Ukuran ' || n, 50000,"
        " 'IDR', 5, n FROM products p, generate_series(1, 4) n WHERE p.tenant_id = $1",
        shop.id,
    )
    query = "SELECT array_agg(id::text ORDER BY id) FROM products WHERE tenant_id = $1"
    return list(await db.fetchval(query, shop.id))
