"""The console's page for statements."""

import re

import pytest
from playwright.async_api import expect

from tests.support.bank import pdf_statements as pdfs
from tests.support.bank import statements as files
from tests.support.bank.statements import NUMBER, movement
from tests.support.browser import open_browser
from tests.support.commerce.documents import a_pdf
from tests.support.console import PHONE
from tests.support.gateway.console import HOSTILE, INDONESIAN
from tests.support.gateway.served import served

PAGE = "/console/payments/bank/statement"


async def send(http, headers, text, **fields):
    file = {"file": ("mutasi.csv", text.encode())}
    return await http.post(f"{PAGE}/upload", files=file, data=fields, headers=headers)


async def count_lines(api):
    return len((await api.must("GET", "/bank-lines"))["data"])


@pytest.mark.quick
async def test_only_the_file_that_was_shown_is_saved(http, api, owner, agent):
    first = files.klikbca([movement("2026-11-03", "5000", HOSTILE)])

    preview = await send(http, owner, first)
    checked = re.search(r'name="checked" value="(\w+)"', preview.text)[1]
    swapped = await send(http, owner, files.klikbca(), checked=checked, save="true")
    by_agent = await send(http, agent, first, checked=checked, save="true")

    assert "&lt;b&gt;x" in preview.text
    assert "Nothing has been saved yet" in swapped.text
    assert by_agent.status_code == 403
    assert await count_lines(api) == 0

    await send(http, owner, first, checked=checked, save="true")
    assert await count_lines(api) == 1


async def test_a_refusal_names_the_row_in_indonesian(http, api, owner):
    refused = await send(http, owner | INDONESIAN, files.klikbca().replace("312.45,", "tiga,"))

    assert "Baris 11 tidak bisa dibaca: &#39;tiga&#39; bukan nominal." in refused.text


def wallet(received="Terima Uang", *, has_balances=False):
    lines = [
        ("Tanggal,Deskripsi,Status,Tipe,Nominal", "Saldo"),
        (f"03/11/2026,Sari,Berhasil,{received},Rp90.000", "Rp190.000"),
        ("04/11/2026,Kopi,Berhasil,Kirim Uang,Rp52.500", "Rp137.500"),
        ("05/11/2026,Gula,BERHASIL.,KIRIM  UANG,Rp7.500", "Rp130.000"),
    ]
    return "\n".join(",".join(cells if has_balances else cells[:1]) for cells in lines)


async def amounts(api):
    lines = (await api.must("GET", "/bank-lines"))["data"]
    return sorted(line["amount"]["amount"] for line in lines)


async def test_a_program_explains_the_words_of_a_type_column(http, api):
    def upload(text, **query):
        url = f"{api.base}/bank-lines/import"
        return http.post(
            url, content=text, params={"account_number": NUMBER, **query}, headers=api.key
        )

    asked = (await upload(wallet(), dry_run=True)).json()
    assert asked["data"]["unknown_directions"] == ["KIRIM UANG", "Terima Uang"]
    assert (await upload(wallet(), direction="Kirim Uang")).json()["code"] == "bad_import_option"
    partly = (await upload(wallet(), direction="kirim uang=out")).json()
    assert (partly["code"], partly["data"]["unknown_directions"]) == (
        "bad_statement",
        ["Terima Uang"],
    )

    await upload(wallet(), direction=["kirim uang=out", "Terima Uang=in"])
    assert await amounts(api) == [-52_500, -7_500, 90_000]


@pytest.fixture
async def page(gateway_db, api, owner):
    async with open_browser() as browser, served(gateway_db) as url:
        context = await browser.new_context(
            viewport=PHONE, locale="en", base_url=url, service_workers="block"
        )
        cookie = {"name": "session", "value": owner["cookie"].partition("=")[2], "url": url}
        await context.add_cookies([cookie])
        page = await context.new_page()
        await page.goto(PAGE)
        yield page
        await context.close()


async def check(page, content):
    file = {"name": "mutasi", "mimeType": "application/octet-stream", "buffer": content}
    await page.locator("[name=file]").set_input_files(file)
    await press(page, "Check the file")


async def press(page, name):
    await page.get_by_role("button", name=name, exact=True).click()


@pytest.mark.browser
async def test_a_locked_pdf_is_imported_on_a_phone(page, api):
    await check(page, a_pdf(*pdfs.bca(), password="17081945"))
    await page.get_by_label("Password of the file").fill("salah")
    await press(page, "Check the file")
    await expect(page.get_by_text("This password does not open the file.")).to_be_visible()

    await page.get_by_label("Password of the file").fill("17081945")
    await press(page, "Check the file")
    await expect(page.get_by_role("cell", name="BUNGA")).to_be_visible()
    assert await page.evaluate("document.documentElement.scrollWidth") <= PHONE["width"]
    await press(page, "Import")

    await expect(page.get_by_text("The import has finished.")).to_be_visible()
    assert await count_lines(api) == 6
    await page.get_by_role("link", name="Choose another file").click()
    await expect(page.get_by_role("button", name="Check the file")).to_be_visible()


@pytest.mark.browser
async def test_another_banks_columns_and_account_are_chosen_on_a_phone(page, api):
    await check(page, files.other_bank().encode())
    for column, field in {"Hari": "date", "Narasi": "text", "Nilai": "amount"}.items():
        await page.get_by_label(column).select_option(field)
    await press(page, "Check again")
    await expect(page.get_by_text("Choose the account.")).to_be_visible()

    await page.locator("[name=account]").select_option(NUMBER)
    await press(page, "Check again")
    await expect(page.get_by_text("The file has no balances")).to_be_visible()
    await press(page, "Import")

    await expect(page.get_by_text("The import has finished.")).to_be_visible()
    assert await count_lines(api) == 6


@pytest.mark.browser
@pytest.mark.parametrize(
    ("text", "meanings"),
    [
        (wallet(), {"Kirim Uang": "Money out", "Terima Uang": "Money in"}),
        (wallet(has_balances=True), {"Kirim Uang": "Money out", "Terima Uang": "Money in"}),
        (wallet("Uang Masuk"), {"Kirim Uang": "Money out"}),
    ],
    ids=["no word is known", "with balances", "one word is known"],
)
async def test_the_words_of_a_type_column_are_asked_on_a_phone(page, api, text, meanings):
    await page.locator("[name=account]").select_option(NUMBER)
    await check(page, text.encode())
    await expect(page.get_by_text("What do the words in the column “Tipe” mean?")).to_be_visible()
    await expect(page.get_by_role("button", name="Import")).to_have_count(0)
    await expect(page.get_by_role("radio", name="Money in")).to_have_count(len(meanings))

    for word, meaning in meanings.items():
        await page.get_by_role("group", name=word).get_by_label(meaning).check()
    await press(page, "Check again")
    await press(page, "Import")

    await expect(page.get_by_text("The import has finished.")).to_be_visible()
    assert await amounts(api) == [-52_500, -7_500, 90_000]

    await page.get_by_role("button", name="Undo").click()
    await expect(page.get_by_role("button", name="Check the file")).to_be_visible()
    assert await amounts(api) == []


async def test_a_file_without_a_number_is_noticed_in_another_account(http, api, owner):
    await http.post(
        f"{api.base}/bank-lines/import",
        content=wallet(),
        params={"account_number": NUMBER, "direction": ["Terima Uang=in", "Kirim Uang=out"]},
        headers=api.key,
    )
    same = "Tanggal,Deskripsi,Nominal\n03/11/2026,Sari,90000\n09/11/2026,Teh,-4000"

    again = await send(http, owner, same, account=NUMBER)
    elsewhere = await send(http, owner, same, account="0259001122")
    other = await send(http, owner, same.replace("Sari", "Budi"), account="0259001122")
    by_program = await http.post(
        f"{api.base}/bank-lines/import",
        content=same,
        params={"account_number": "0259001122", "dry_run": True},
        headers=api.key,
    )

    assert f"Lines of this file are already in BCA {NUMBER}." in elsewhere.text
    assert "Import anyway" in elsewhere.text
    assert "Import anyway" not in again.text + other.text
    assert (by_program.json()["code"], by_program.json()["data"]["count"]) == (
        "in_other_account",
        1,
    )
