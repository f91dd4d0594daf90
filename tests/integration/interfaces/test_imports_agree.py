"""The console, REST and the command line store the same for the same files and answers."""

import asyncio
import html
import json
import re
from dataclasses import dataclass, field

import pytest

from commerce_agent.bootstrap import build
from shared.kernel.tasks import Queue
from shared.messaging.consume import consume
from shared.messaging.platform import open_queue_runtime
from tests.support.commerce.documents import a_pdf
from tests.support.commerce.import_files import SHOPIFY_EXPORT, a_workbook
from tests.support.gateway.app import MASTER_KEY, PEPPER, a_key, a_shop, settings_for
from tests.support.gateway.console import console_member, finished
from tests.support.servers.up import ai_platform

pytestmark = pytest.mark.usefixtures("command_server")

STORED = (
    """SELECT p.name, p.category, p.description, p.active AS listed, v.sku, v.name AS variant,
              v.price, v.cost, v.on_hand, v.active, v.track_stock, v.not_counted, v.sold_out_until,
              v.sale_price, v.unit, v.steps_per_unit
       FROM variants v JOIN products p ON p.id = v.product_id
       WHERE v.tenant_id = $1 ORDER BY v.sku""",
    "SELECT question, answer FROM import_answers WHERE tenant_id = $1 ORDER BY 1",
    "SELECT selling::text FROM tenants WHERE id = $1",
    "SELECT phone, name FROM customers WHERE tenant_id = $1 ORDER BY 1",
)


@dataclass
class Step:
    """A file, with the answers to its questions."""

    file: str | bytes
    answers: dict[str, str] = field(default_factory=dict)
    waiting: tuple[str, ...] = ()
    """The keys of the questions that a program is left with."""
    kind: str = "products"

    @property
    def content(self) -> bytes:
        return self.file.encode() if isinstance(self.file, str) else self.file

    @property
    def pairs(self) -> list[str]:
        return [f"{key}={answer}" for key, answer in self.answers.items()]


class Shops:
    """Three shops, each of which uses one interface."""

    def __init__(self, http, database, folder, shops):
        self.http = http
        self.database = database
        self.folder = folder
        self.console, self.rest, self.command = shops

    async def send(self, step):
        """Import a file into each shop, and check that all three agree."""
        _, over_rest, (status, printed) = await asyncio.gather(
            self._use_console(step), self._use_rest(step), self._use_command(step)
        )

        questions = over_rest["update"]["questions"] if over_rest["update"] else []
        assert tuple(question["key"] for question in questions if question["waits"]) == step.waiting
        assert status == int(bool(step.waiting or over_rest["failed"]))
        if printed["update"]:
            printed["update"] = {name: printed["update"][name] for name in over_rest["update"]}
        assert {name: printed[name] for name in over_rest} == over_rest

        in_console = await self._stored(self.console)
        assert await self._stored(self.rest) == in_console
        assert await self._stored(self.command) == in_console

    async def on_sale(self):
        """Return the price of one unit of each variant that customers can order."""
        variants, *_ = await self._stored(self.rest)
        return {
            f"{row['name']} {row['variant']}".strip(): row["price"] * row["steps_per_unit"]
            for row in variants
            if row["listed"] and row["active"] and not row["sold_out_until"]
            if row["on_hand"] or not row["track_stock"]
        }

    async def _stored(self, shop):
        return [[dict(row) for row in await self.database.fetch(sql, shop.id)] for sql in STORED]

    async def _use_console(self, step):
        _, headers = await console_member(self.database, self.console)
        files = {"file": ("daftar", step.content)}
        sent = await self.http.post(
            f"/console/{step.kind}/import/upload", files=files, headers=headers
        )
        address = sent.headers["hx-redirect"]
        page = await finished(self.http, address, headers)

        for key, answer in step.answers.items():
            if tap := _tap(key, answer, page):
                path, form = tap
                response = await self.http.post(f"{address}/{path}", data=form, headers=headers)
                assert response.is_success, response.text
                page = await finished(self.http, address, headers)

        # without her consent to doubtful prices, only the other rows are imported
        confirms = "doubtful_prices" in step.answers
        assert ("?confirms_prices=true" in page) == (confirms or "doubtful_prices" in step.waiting)
        await self.http.post(f"{address}/apply?confirms_prices={confirms}", headers=headers)
        await finished(self.http, address, headers)

    async def _use_rest(self, step):
        response = await self.http.post(
            f"/v1/crm/tenants/{self.rest.slug}/{step.kind}/import",
            params={"answer": step.pairs},
            content=step.content,
            headers=await a_key(self.database, self.rest),
        )
        assert response.status_code == 200, response.text
        return response.json()

    async def _use_command(self, step):
        file = self.folder / "daftar"
        file.write_bytes(step.content)
        words = ["catalog" if step.kind == "products" else step.kind, "import", str(file), "--json"]
        words += ["--tenant", self.command.slug, "--data-dir", str(self.folder)]
        words += [f"--answer={pair}" for pair in step.pairs]
        env = {
            "DATABASE_URL": self.database.url,
            "MASTER_KEY": MASTER_KEY.get_secret_value(),
            "API_KEY_PEPPER": PEPPER.get_secret_value(),
        }
        done = await asyncio.to_thread(ai_platform, *words, env=env)
        assert done.stdout, done.stderr
        return done.returncode, json.loads(done.stdout)


def _tap(key, answer, page):
    """Return the console's request for an answer. Doubtful prices are confirmed with the import."""
    match key.split(":", 1):
        case ["note" | "name", _]:
            assert f'value="{key}"' in html.unescape(page)
            return "answers", {"question": key, "answer": answer}
        case ["repair", code]:
            assert f'value="{code}"' in page
            return "repairs", {"repair": code, "accept": answer == "yes"}
        case ["price", sku]:
            row = re.search(r"(?s)/(rows/\d+)(?:(?!/rows/).)*?(?:Enter the price|tap it)", page)[1]
            return row, {"name": sku.title(), "price": answer}
        case ["counts_stock"]:
            return "stock", {"counts_stock": answer == "yes"}
        case ["unlisted"]:
            return f"unlisted?sold_out={answer == 'sold_out'}", {}
    return None


@pytest.fixture
async def shops(http, gateway_db, tmp_path):
    return Shops(http, gateway_db, tmp_path, [await a_shop(gateway_db) for _ in range(3)])


@pytest.mark.quick
async def test_a_price_without_its_thousands_waits_until_it_is_answered(shops):
    cakes = "nama,harga,stok\nBolu Pandan,35,10\n"

    await shops.send(Step(cakes, waiting=("repair:price_in_thousands",)))
    assert await shops.on_sale() == {}

    await shops.send(Step(cakes, {"repair:price_in_thousands": "yes"}))
    assert await shops.on_sale() == {"Bolu Pandan": 35_000}


async def test_units_part_numbers_sheets_and_exports_are_read_alike(shops):
    book = a_workbook(
        Sembako=[["Nama", "Satuan", "Harga"], ["Beras", "kg", 14_000], ["Telur", "tray", 52_000]],
        Onderdil=[
            ["Nomor Part", "Nama", "Stok", "Harga"],
            ["40530KV900", "Rantai Set", 3, 280_000],
            ["40530KW610", "Rantai Set", 2, 250_000],
        ],
    )

    await shops.send(Step(book))
    await shops.send(Step("40530KW610 260rb"))
    assert await shops.on_sale() == {
        "Beras": 14_000,
        "Telur": 52_000,
        "Rantai Set (40530KV900)": 280_000,
        "Rantai Set (40530KW610)": 260_000,
    }

    await shops.send(Step(SHOPIFY_EXPORT))
    await shops.send(Step("Nama;No. HP\nSari;0813-5550-1205\nBudi;tidak ada", kind="customers"))


async def test_a_daily_list_asks_the_same_and_takes_the_same_answers(shops):
    monday = "Bayam 5.000\nMelon 16.000/kg\nCabai Rawit 60.000/kg\nTomat 14.000/kg\nSalak 9.000"
    tuesday = "Bayam 5-6rb\nMelon 17.000/kg ❌\nCabe Rawit 62.000/kg\nTomat 140.000/kg"
    twin = "name:caberawit|1000g:CABAI-RAWIT"
    await shops.send(Step(monday, {"counts_stock": "no"}))

    await shops.send(Step(tuesday, waiting=("note:❌", twin, "price:BAYAM", "doubtful_prices")))
    assert await shops.on_sale() == {"Cabai Rawit": 60_000, "Tomat": 14_000, "Salak": 9_000}

    answers = {"note:❌": "sold_out", twin: "same", "price:BAYAM": "5500"}
    await shops.send(Step(tuesday, answers | {"doubtful_prices": "yes", "unlisted": "sold_out"}))
    assert await shops.on_sale() == {"Bayam": 5_500, "Cabai Rawit": 62_000, "Tomat": 140_000}


async def test_a_new_products_unclear_price_is_asked_and_answered(shops):
    text = "Kangkung 4-5rb\nKopi Sachet 2000"

    await shops.send(Step(text, waiting=("price:KANGKUNG",)))
    assert await shops.on_sale() == {"Kopi Sachet": 2_000}

    await shops.send(Step(text, {"price:KANGKUNG": "4500"}))
    assert await shops.on_sale() == {"Kangkung": 4_500, "Kopi Sachet": 2_000}


async def test_a_price_of_0_or_a_few_coins_is_not_stored_unasked(shops):
    await shops.send(Step("Kode,Nama,Harga\nK1,Kopi,18000\nT1,Teh,8000"))
    mistyped = "Kode,Nama,Harga\nK1,Kopi,0\nT1,Teh,9000\nR1,Roti,12000\nB1,Bolu,350"

    await shops.send(Step(mistyped, waiting=("repair:price_erased", "doubtful_prices")))

    assert await shops.on_sale() == {"Kopi": 18_000, "Teh": 9_000, "Roti": 12_000}


async def test_a_stock_file_for_goods_without_a_count_asks_whether_to_count(shops):
    await shops.send(Step("Kode,Nama,Harga\nK1,Kopi,18000\nT1,Teh,8000"))
    counts = "Kode,Stok\nK1,0\nT1,7"

    await shops.send(Step(counts, waiting=("counts_stock",)))
    await shops.send(Step(counts, {"counts_stock": "yes"}))

    assert await shops.on_sale() == {"Teh": 8_000}


async def test_the_text_of_a_pdf_is_read_alike(shops, gateway_db):
    settings = settings_for(gateway_db)
    stop = asyncio.Event()
    async with (
        open_queue_runtime(settings) as work,
        build(settings, work) as agent,
        asyncio.TaskGroup() as tasks,
    ):
        queues = [Queue.CRM_TASKS]  # the worker opens the console's PDF
        tasks.create_task(
            consume(work.queue, queues, agent.routes, stop=stop, settings=settings.queue)
        )
        await shops.send(Step(a_pdf("- Klepon Rp. 1500\n- Bolu pandan 35rb/loyang")))
        stop.set()

    assert await shops.on_sale() == {"Klepon": 1_500, "Bolu pandan": 35_000}
