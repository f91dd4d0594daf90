"""Pasted, PDF and photographed price lists, read by the worker with a scripted model."""

import asyncio
import html
import io
import json
import re
from contextlib import asynccontextmanager
from datetime import timedelta
from decimal import Decimal
from itertools import product

import pytest
import pytest_asyncio
from pypdf import PdfWriter
from selectolax.lexbor import LexborHTMLParser

from commerce_agent.bootstrap import build
from shared.kernel.tasks import Queue
from shared.messaging.consume import consume
from shared.messaging.platform import open_queue_runtime
from tests.support.commerce.documents import MENU, a_pdf, menu_picture
from tests.support.commerce.import_files import a_workbook
from tests.support.fakes.fake_llm import FakeLlm, Fault, Hang, Say
from tests.support.gateway.app import JPEG, a_key, a_shop, running, settings_for
from tests.support.gateway.console import console_member, field_errors, finished, text_of
from tests.support.waiting import until

IMPORT = "/console/products/import"
CAKES = "*KUE BASAH*\n- Klepon Rp. 1500\n- Nagasari Rp. 2000\n- Bolu pandan 35rb/loyang"
CAKE_PRICES = {"Klepon": 1500, "Nagasari": 2000, "Bolu pandan": 35_000}


def settings_of(database):
    usual = settings_for(database)
    security = usual.security.model_copy(update={"outbound_allow_hosts": ("127.0.0.1",)})
    moment = timedelta(milliseconds=50)
    queue = usual.queue.model_copy(
        update={"queue_poll_seconds": moment, "worker_drain_seconds": moment}
    )
    return usual.model_copy(update={"security": security, "queue": queue})


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def http(gateway_db):
    async with running(settings_of(gateway_db)) as client:
        yield client


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def working(gateway_db):
    """A context in which the commerce agent takes tasks."""
    settings = settings_of(gateway_db)
    async with open_queue_runtime(settings) as work, build(settings, work) as agent:

        @asynccontextmanager
        async def run():
            stop = asyncio.Event()
            loop = consume(
                work.queue, [Queue.CRM_TASKS], agent.routes, stop=stop, settings=settings.queue
            )
            task = asyncio.create_task(loop)
            try:
                yield
            finally:
                stop.set()
                await task

        yield run


@pytest_asyncio.fixture(loop_scope="session")
async def worker(working):
    async with working():
        yield


@pytest_asyncio.fixture(loop_scope="session")
async def llm(http, gateway_db, shop):
    async with FakeLlm() as server:
        config = {"provider": "openai_compatible", "model": "m", "base_url": server.openai_url}
        config |= {"api_key": "sk-test", "sees_images": True}
        saved = await http.put(
            "/v1/llm-configs/own", json=config, headers=await a_key(gateway_db, shop)
        )
        assert saved.is_success, saved.text
        await gateway_db.execute(
            "UPDATE tenants SET llm_config_name = 'own' WHERE id = $1", shop.id
        )
        yield server


class Importer:
    def __init__(self, http, database, shop, headers):
        self.http = http
        self.database = database
        self.shop = shop
        self.headers = headers
        self.address = ""

    async def paste(self, text):
        sent = await self.http.post(
            f"{IMPORT}/text/upload", data={"text": text}, headers=self.headers
        )
        self.address = sent.headers["hx-redirect"]

    async def send(self, *contents):
        files = [("file", ("daftar", content)) for content in contents]
        sent = await self.http.post(f"{IMPORT}/upload", files=files, headers=self.headers)
        self.address = sent.headers.get("hx-redirect")
        return sent

    async def page(self):
        text = await finished(self.http, self.address, self.headers)
        return " ".join(html.unescape(text).split())

    async def post(self, path, **fields):
        return await self.http.post(f"{self.address}/{path}", data=fields, headers=self.headers)

    async def apply(self):
        await self.post(re.search(r"/(apply[^\"]*)|$", await self.page())[1] or "apply")
        await self.page()
        return await self.prices()

    async def prices(self):
        rows = await self.database.fetch(
            "SELECT trim(p.name || ' ' || v.name), v.price FROM variants v"
            " JOIN products p ON p.id = v.product_id WHERE v.tenant_id = $1 AND v.active",
            self.shop.id,
        )
        return dict(map(tuple, rows))


@pytest.fixture
def importer(http, gateway_db, shop, owner):
    return Importer(http, gateway_db, shop, owner)


def rows(*found, **more):
    return Say(json.dumps({"rows": found, **more}))


def row(name, price, line=None, **more):
    return {"name": name, "price": price, "line": line, **more}


def text_and_scan():
    writer = PdfWriter()
    for part in (a_pdf(CAKES), menu_picture("PDF")):
        writer.append(io.BytesIO(part))
    output = io.BytesIO()
    writer.write(output)
    return output.getvalue()


async def test_a_text_sells_only_at_prices_that_it_has_or_she_enters(
    importer, llm, worker, http, gateway_db, shop, owner
):
    choices = [row("Boba", "+3k", 2), row("Keju", "5k", 2)]
    llm.script(
        rows(
            row("Es Teh", "5k", 1, variant="Kecil", options=["a"]),
            row("Es Teh", "8k", 1, variant="Jumbo", options=["a"]),
            row("Telur", "28rb", 3, unit="kg", weighed=True),
            row("Soto", "18rb", 4),
            row("Gulai", "25rb", 6, stock=0),
            groups=[{"id": "a", "name": "Topping", "multiple": True, "choices": choices}],
        )
    )
    await importer.paste(
        "Es Teh kecil 5k jumbo 8k\nboba +3k keju +4k\n\n"
        "Telur 28rb/kg\nSoto 13rb\nRawon 20rb\nGulai (habis) 25rb"
    )

    page = await importer.page()
    assert "Rows without a certain price: 1." in page
    assert "Options without a certain price are left out: Keju." in page
    assert "Rows that are left out: 2." in page
    assert "The AI left this line out." in page
    assert "<li>boba +3k keju +4k</li>" in page
    assert 'value="Boba"' in await text_of(http, f"{importer.address}/groups/0", owner)
    assert "price" in field_errors(await importer.post("rows", name="Rawon", price="mahal"))
    await importer.post("rows/6", name="Rawon", price="20rb")
    await importer.page()
    await importer.post("groups/0", name="Topping", **{"choice-1": "Keju", "surcharge-1": "4.000"})
    assert await importer.prices() == {}

    prices = await importer.apply()
    assert prices == {
        "Es Teh Kecil": 5000,
        "Es Teh Jumbo": 8000,
        "Telur": 1400,
        "Gulai": 25_000,
        "Rawon": 20_000,
    }
    listed = await http.get(
        f"/v1/crm/tenants/{shop.id}/products", headers=await a_key(gateway_db, shop)
    )
    products = {product["name"]: product for product in listed.json()["data"]}
    [choice] = products["Es Teh"]["option_groups"][0]["choices"]
    assert (choice["name"], choice["surcharge"]["amount"]) == ("Keju", 4000)
    counted = await gateway_db.fetch(
        "SELECT sku FROM variants WHERE tenant_id = $1 AND track_stock", shop.id
    )
    assert counted == []
    assert not products["Gulai"]["variants"][0]["in_stock"]


async def test_what_the_model_drops_is_read_or_asked(importer, llm, worker):
    await importer.send(
        b"Nama,Harga\nCabe,30000\nMelon,16000\nTeh,2000\nSalak,8000\nDuku,9000\nPir,7000"
    )
    await importer.apply()
    llm.script(
        rows(
            row("Cabe", "45rb", 1),
            row("Melon", "17rb", 2),
            row("Salak", "", 4, sold_out=True),
            row("Pir", "8rb", 6),
        )
    )

    await importer.paste(
        "Cabe Hijau 45rb\nMelon 17rb ❌\nTeh 5rb\nKosong: salak, duku\n\n*PO BESOK*\nPir 8rb"
    )

    page = await importer.page()
    assert "Is “Cabe Hijau” your “Cabe”?" in page
    assert "What does “❌” mean?" in page
    assert "What does “PO BESOK” mean?" in page
    assert "Sold out: 2</summary>" in page
    assert "more than double. Check them. (Teh)" in page
    await importer.post("answers", question="name:cabehijau:CABE", answer="new")
    prices = await importer.apply()
    assert (prices["Cabe"], prices["Cabe Hijau"], prices["Teh"]) == (30_000, 45_000, 5000)


async def test_a_pasted_list_in_thousands_has_one_button(importer):
    await importer.paste("bayam 5\ntomat 17,5/ikat")
    assert "Multiply 2 prices by 1000" in await importer.page()

    await importer.post("repairs", repair="price_in_thousands")

    assert await importer.apply() == {"bayam": 5000, "tomat": 17_500}


async def test_an_exact_number_of_choices_is_shown_and_can_be_changed(
    importer, llm, worker, http, owner
):
    group = {"id": "a", "name": "Lauk", "exactly": 3, "choices": [{"name": "Tahu"}]}
    llm.script(rows(row("Nasi", "9k", 1, options=["a"]), groups=[group]))
    await importer.paste("Nasi 9k\npilih dua lauk: tahu")
    form = {"name": "Lauk", "multiple": "true", "choice-0": "Tahu", "surcharge-0": "0"}

    assert "Choose exactly 3" in await importer.page()
    assert 'value="3"' in await text_of(http, f"{importer.address}/groups/0", owner)
    assert "exactly" in field_errors(await importer.post("groups/0", exactly="1", **form))
    await importer.post("groups/0", exactly="2", **form)
    assert "Choose exactly 2" in await importer.page()


async def test_a_text_without_a_model_shows_every_price(importer, worker):
    await importer.paste("\n".join(f"{name} {price}rb/porsi" for name, price in MENU.items()))

    shown = re.findall(r"<span>([\w ]+)</span> <strong>Rp(\d+).000/porsi", await importer.page())

    assert {name: int(price) for name, price in shown} == MENU


async def test_a_preview_says_what_stays_of_known_dishes(importer, worker, gateway_db, shop):
    await importer.send(b"name,price\nSoto,9000\nMi,8000")
    await importer.apply()
    await gateway_db.execute(
        "UPDATE variants SET sold_out_until = '2100-01-01' WHERE tenant_id = $1 AND sku = 'SOTO'",
        shop.id,
    )

    await importer.send(b"name,variant,price,not_counted\nSoto,,9500,ya\nMi,Jumbo,12000,ya")
    assert "Is “Mi Jumbo” your “Mi”?" in await importer.page()
    await importer.post("answers", question="name:mijumbo:MI", answer="new")

    page = await importer.page()
    assert "Sold out today: 1." in page
    assert "without a name stays on sale at its own price. (Row 3: Mi Jumbo)" in page
    assert ">Yes</td>" in page


async def test_a_workbooks_sheets_are_all_read_unless_she_chooses_one(importer):
    header = ("Nama", "Harga")
    await importer.send(
        a_workbook(
            A=[header, ("Teh", 5000)], B=[header, ("Es", 2000), ("Jus", "2-3rb")], C=[("Hai",)]
        )
    )

    page = await importer.page()
    assert "Sheets that are read: A, B. Sheets that are not read: C." in page
    assert ">3 (B)</td>" in page
    await importer.post("preview", sheet="B")
    assert "Sheets that are not read: A, C." in await importer.page()
    await importer.post("preview", sheet="")
    assert await importer.apply() == {"Teh": 5000, "Es": 2000}


async def test_a_pasted_row_can_be_edited_and_the_unlisted_sold_out(importer):
    await importer.paste("Teh 5rb\nKopi 7rb\nSusu 9rb")
    await importer.apply()
    await importer.paste("Teh 6rb\nKopi 7-8rb")
    assert "Sold out until you answer: 1" in await importer.page()

    await importer.post("rows/2", name="Kopi", price="8rb")
    await importer.page()
    await importer.post("unlisted?sold_out=1")

    page = await importer.page()
    assert "New prices: 2" in page
    assert "Sold out: 1</summary>" in page


GROCERIES = """*SAYUR BU YANTI* 🥬
*SAYUR*
Bayam 4rb
Kentang 18rb
*SEMBAKO*
Gula 17.500
Antar komplek 3rb ya bu ibu 🙏"""


def groceries(potatoes="18rb", sugar="17.500"):
    """The model's rows for `GROCERIES`, without the title and the delivery line."""
    return rows(
        row("Bayam", "4rb", 3, category="Sayur"),
        row("Kentang", potatoes, 4, category="Sayur"),
        row("Gula", sugar, 6, category="Sembako"),
    )


@pytest.mark.parametrize(("written", "read"), [("17.50", "17.50"), ("17.500", "19.000")])
async def test_an_unclear_price_is_asked_for(importer, llm, worker, written, read):
    llm.script(groceries(), groceries(sugar=read))
    await importer.paste(GROCERIES)
    await importer.apply()

    await importer.paste(GROCERIES.replace("17.500", written))

    page = await importer.page()
    assert "What does" not in page
    assert "The price of “Gula” is unclear. It is sold out until you enter the price." in page
    await importer.post("rows/3", name="Gula", price="18rb")
    assert "is unclear" not in await importer.page()
    assert (await importer.apply())["Gula"] == 18_000


async def test_a_counted_product_and_a_bare_name_are_asked_for_their_prices(importer):
    await importer.send(b"Nama,Harga,Stok\nTeh,5000,4\nKopi,7000,9\nSusu,8000,2")
    await importer.apply()

    await importer.paste("Susu 8rb\nTeh 5-6rb\nKopi")

    page = await importer.page()
    assert "“Teh” is unclear. It keeps its old price until you enter the new one." in page
    assert "“Kopi” has no price on this list." in page
    assert "What does" not in page


async def test_lines_that_were_left_out_before_are_shown_without_a_warning(importer, llm, worker):
    llm.rule = lambda _: groceries()
    await importer.paste(GROCERIES)
    first = await importer.page()
    assert "Rows without a certain price: 1." in first
    assert "What does" not in first
    await importer.apply()

    await importer.paste(GROCERIES.replace("3rb", "4rb"))
    later = await importer.page()
    assert "notice warn" not in later
    assert 'class="fault"' not in later
    assert "Rows that are left out: 2." in later
    assert "Antar komplek 4rb ya bu ibu" in later
    await importer.apply()
    assert "notice warn" not in await importer.page()

    await importer.paste(f"{GROCERIES}\nDurian 50-60rb\nPromo gula 15-16rb")
    assert "Rows without a certain price: 2." in await importer.page()
    await importer.apply()
    await importer.paste(f"{GROCERIES}\nDurian 50-60rb\nPromo gula 15-16rb")
    assert "Rows without a certain price: 1." in await importer.page()


async def test_the_product_list_shows_the_size_of_an_only_variant(importer, http, owner):
    await importer.send("Nama,Varian,Harga\nBawang merah,¼kg,10000".encode())
    await importer.apply()

    assert "¼kg" in await text_of(http, "/console/products", owner)


async def test_a_suspicious_price_is_named_and_needs_a_confirmation(importer):
    text = "\n".join(f"{good} 18rb" for good in GOODS)
    await importer.paste(text)
    await importer.apply()
    changed = text.replace("18rb", "19rb").replace("Jamur 19rb", "Jamur 180rb")

    await importer.paste(changed)
    assert re.search(r'hx-confirm="[^"]*Jamur Rp18.000 → Rp180.000', await importer.page())
    await importer.post("apply")  # as if the question had not been answered
    await importer.page()
    assert (await importer.prices())["Jamur"] == 18_000

    await importer.paste(changed)
    assert (await importer.apply())["Jamur"] == 180_000


async def test_a_long_list_resumes_after_a_cut_off_a_restart_and_a_failure(
    importer, llm, working, http, owner
):
    everything = rows(*(row(f"Kue K{line}", f"{line}rb", line) for line in range(1, 61)))
    llm.script(
        Say('{"rows":[{"name":', finish="length"), everything, Hang(), Fault(401), everything
    )
    await importer.paste("\n".join(f"Kue K{line} {line}rb" for line in range(1, 61)))

    async def is_at_second_part():
        return len(llm.requests) == 3

    async with working():
        await until(is_at_second_part)
    assert "25 of 60 lines" in await text_of(http, importer.address, owner)

    async with working():
        assert "did not answer (model_key_invalid)" in await importer.page()
        assert await importer.apply() == {}
        await importer.post("preview")
        assert await importer.apply() == {f"Kue K{line}": line * 1000 for line in range(1, 61)}
    parts = [re.search(r"from (\d+ to \d+)", str(request.messages))[1] for request in llm.requests]
    assert parts == ["1 to 50", "1 to 25", *["26 to 60"] * 3]


async def test_an_unusable_answer_says_so_and_saves_nothing(importer, llm, worker):
    cases = [
        (Say('{"rows":[{"name":"Soto","price":"15k"}]}', finish="length"), "was cut off"),
        (Say('{"rows":[{"name":"Soto","price":"15k"},{"na'), "was cut off"),
        (Say("Menu yang bagus!"), "could not be used"),
        (rows(), "found no products"),
    ]
    for answer, message in cases:
        llm.rule = lambda _, answer=answer: answer
        await importer.send(JPEG)

        assert message in await importer.page(), answer
        assert await importer.apply() == {}, answer


async def test_a_reading_counts_against_the_budget_and_text_can_do_without(
    importer, llm, worker, http, gateway_db, shop
):
    key = await a_key(gateway_db, shop)
    await http.put("/v1/llm-budget", json={"tokens_per_day": 2}, headers=key)
    llm.script(rows(row("Soto", "15k")))
    await importer.send(JPEG, JPEG)
    assert "Too little of today's AI budget" in await importer.page()
    assert await importer.apply() == {}

    await importer.paste(CAKES)
    assert "Continue without the AI" in await importer.page()
    await importer.post("skip-model")
    assert await importer.apply() == CAKE_PRICES
    assert len(llm.requests) == 1


async def test_a_pdfs_text_and_scanned_page_are_read_and_then_deleted(
    importer, llm, worker, http, gateway_db, owner
):
    unquoted = '{"rows":[{"name":"Soto","price":150.000},{"name":"Alamat","price":"12.000"}]}'
    llm.script(rows(row("Klepon", "Rp. 1500", 2)), Say(f"```json\n{unquoted}\n```"))
    await importer.send(text_and_scan())
    await importer.page()
    picture = f"{importer.address}/pictures/0"
    _, stranger = await console_member(gateway_db, await a_shop(gateway_db))

    assert [len(request.images) for request in llm.requests] == [0, 1]
    assert (await http.get(picture, headers=owner)).headers["content-type"] == "image/jpeg"
    assert (await http.get(picture, headers=stranger)).status_code == 404
    await importer.post("rows/3/remove")
    assert await importer.apply() == {"Klepon": 1500, "Soto": 150_000}
    [run] = await gateway_db.fetch(
        "SELECT * FROM import_runs WHERE id = $1", importer.address[-36:]
    )
    assert (run["file"], run["pictures"], b"Nagasari" in run["run"]) == (None, None, False)


async def test_without_a_model_text_is_read_and_pictures_are_refused(importer, worker):
    assert "none is connected" in field_errors(await importer.send(JPEG))["file"]
    await importer.send(menu_picture("PDF"))
    assert "none is connected" in await importer.page()
    await importer.send(a_pdf(CAKES, password="rahasia"))
    assert "has a password" in await importer.page()

    await importer.send(text_and_scan())
    assert "were not read: 1." in await importer.page()
    assert await importer.apply() == CAKE_PRICES


async def test_unusable_pictures_are_refused_at_once(importer, llm, gateway_db, shop):
    assert "at most 10" in field_errors(await importer.send(*[JPEG] * 11))["file"]
    assert "one file" in field_errors(await importer.send(JPEG, CAKES.encode()))["file"]
    assert "damaged" in field_errors(await importer.send(menu_picture()[:900]))["file"]

    await gateway_db.execute(
        "UPDATE llm_configs SET sees_images = false WHERE tenant_id = $1", shop.id
    )
    assert "not set to see photos" in field_errors(await importer.send(JPEG))["file"]


async def test_a_table_gets_only_its_columns_from_the_model(importer, llm, worker):
    columns = {"Dagangan": "name", "Kulak": "cost", "Lepas": "price"}
    llm.script(Say(json.dumps({"columns": columns})), Fault(401))
    await importer.send(b"Dagangan;Kulak;Lepas\nTeh;3.000;5.000\nKopi;4.000;7.000\n")
    assert "The AI has chosen these columns" in await importer.page()
    assert await importer.apply() == {"Teh": 5000, "Kopi": 7000}

    await importer.send(b"Dagangan;Lepas\nTeh;6.000\nKopi;8.000\n")
    assert await importer.apply() == {"Teh": 6000, "Kopi": 8000}
    await importer.paste("Nama\tHarga\nTeh\t6.500")
    assert "Import 1 row" in await importer.page()
    assert len(llm.requests) == 2


async def test_a_price_column_that_is_mostly_zero_is_questioned_but_not_replaced(importer):
    await importer.send(b"Nama;HNA;Harga\nTeh;3000;0\nKopi;4000;0\nSusu;900000;7000\n")

    assert "If another column has it, choose that one" in await importer.page()
    assert await importer.apply() == {"Susu": 7000}


async def test_a_text_whose_commas_look_like_columns_is_read_as_rows(importer, llm, worker):
    soto = row("Soto", "15rb", 1, description="Bisa antar")
    llm.script(Say('{"columns":{},"is_table":false}'), rows(soto))
    await importer.paste("Ada soto 15rb ya, bisa antar\nPesan sekarang, terima kasih")

    assert await importer.apply() == {"Soto": 15_000}


GOODS = (
    "Apel", "Pir", "Melon", "Jambu", "Mangga", "Jeruk", "Pisang", "Salak", "Anggur", "Nanas",
    "Tomat", "Wortel", "Kentang", "Terong", "Labu", "Bayam", "Kangkung", "Sawi", "Brokoli", "Jamur",
)  # fmt: skip
DAILY_RISE = 250
ANSWERS = {"❌": "sold_out", "manis": "on_sale", "Apple": "same"}
SORTS = ("Lokal", "Impor", "Organik", "Malang", "Super")


def greengrocer(day):
    """A day's 100 lines, a model's row for each, and the prices that customers should get."""
    lines = [f"*HARGA TANGGAL {day + 1}*"]
    read = []
    offered = {}
    for position, (good, sort) in enumerate(product(GOODS, SORTS)):
        name = f"{good} {sort}"
        price = 5000 + 500 * position + (DAILY_RISE * day if position % 7 == 0 else 0)
        written = f"{price:,}".replace(",", ".")
        per, split = [
            ("kg", {"unit": "kg", "weighed": True}),
            ("100gr", {"variant": "100 gram"} if day % 4 else {"unit": "100gr"}),
            ("ikat", {"variant": "1 ikat"} if day % 4 else {"unit": "ikat"}),
        ][position % 3]
        mark = {0: " (kosong)", 1: " ❌", 2: " (manis)"}.get((position + 3 * day) % 27, "")
        spelled = "Apple Lokal" if position == 0 and day >= 2 else name
        is_sold_out = mark in (" (kosong)", " ❌")

        lines.append(f"{spelled} {written}/{per}{mark}")
        read.append(row(spelled, written, len(lines), sold_out=is_sold_out, **split))
        offered[name] = None if is_sold_out else price
    return "\n".join(lines), read, offered


@pytest.mark.parametrize(
    "readers",
    [
        pytest.param("-----", marks=pytest.mark.whole),
        pytest.param("MMMMM", marks=pytest.mark.whole),
        pytest.param("M-M-M", marks=pytest.mark.whole),
        "M-M",
    ],
)
async def test_daily_lists_leave_no_twin_and_no_stale_price(
    importer, llm, worker, http, gateway_db, shop, readers
):
    """Each day's list is read by the model (M) or without it."""
    key = await a_key(gateway_db, shop)
    for day, reader in enumerate(readers):
        text, read, offered = greengrocer(day)
        llm.rule = lambda _, read=read: rows(*read)
        await gateway_db.execute(
            "UPDATE tenants SET llm_config_name = $2 WHERE id = $1",
            *(shop.id, "own" if reader == "M" else "default"),
        )
        await importer.paste(text)
        for question in LexborHTMLParser(await importer.page()).css("#import-questions li"):
            assert day < 3, "the earlier answers hold for later lists"
            [answer] = [ANSWERS[asked] for asked in ANSWERS if asked in question.text()]
            asked = question.css_first("[name=question]").attrs["value"]
            await importer.post("answers", question=asked, answer=answer)
            await importer.page()
        await importer.apply()

        listed = await http.get(f"/v1/crm/tenants/{shop.id}/products?limit=100", headers=key)
        assert listed.json()["next_cursor"] is None
        assert {
            " ".join(found["name"].split()[:2]): price_of(*found["variants"])
            for found in listed.json()["data"]
        } == offered
    if readers.count("M") > 1:
        assert '["Apel Lokal",""]' in str(llm.requests[-1].messages).replace("\\", "")


def price_of(variant):
    step_price = variant["price"].get("exact_amount") or variant["price"]["amount"]
    steps = variant["unit"]["steps"] if "unit" in variant else 1
    return Decimal(str(step_price)) * steps if variant["in_stock"] else None
