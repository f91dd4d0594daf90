"""The console's page for statements."""

import re
from functools import partial

import pytest
from selectolax.lexbor import LexborHTMLParser

from tests.support.bank import pdf_statements as pdfs
from tests.support.bank import statements as files
from tests.support.bank.statements import NUMBER, movement
from tests.support.commerce.documents import a_pdf
from tests.support.gateway.console import HOSTILE, INDONESIAN
from tests.support.money.owner.phone import values_of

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


class StatementPage:
    """Sends one file again and again, with the fields of the last response, as the page does."""

    def __init__(self, http, headers, content):
        self.post = partial(
            http.post, f"{PAGE}/upload", files={"file": ("mutasi", content)}, headers=headers
        )
        self.fields = {}
        self.typed = {}

    async def send(self, **entered):
        self.typed |= entered
        response = await self.post(data=self.fields | self.typed)
        if response.is_success:
            self.fields = values_of(LexborHTMLParser(response.text))
        return response.text


async def test_a_locked_pdf_is_imported_with_its_password(http, api, owner):
    page = StatementPage(http, owner, a_pdf(*pdfs.bca(), password="17081945"))

    assert "This password does not open the file." in await page.send(password="salah")
    assert "BUNGA" in await page.send(password="17081945")
    await page.send(save="true")

    assert await count_lines(api) == 6


async def test_another_banks_columns_and_account_are_chosen(http, api, owner):
    page = StatementPage(http, owner, files.other_bank().encode())
    await page.send()
    place = page.fields["columns"].index
    meanings = {"Hari": "date", "Narasi": "text", "Nilai": "amount"}
    columns = {f"column-{place(name)}": meaning for name, meaning in meanings.items()}

    assert "Choose the account." in await page.send(**columns)
    assert "The file has no balances" in await page.send(account=NUMBER)
    await page.send(save="true")

    assert await count_lines(api) == 6


@pytest.mark.parametrize(
    ("text", "meanings"),
    [
        (wallet(), {"Kirim Uang": "out", "Terima Uang": "in"}),
        (wallet(has_balances=True), {"Kirim Uang": "out", "Terima Uang": "in"}),
        (wallet("Uang Masuk"), {"Kirim Uang": "out"}),
    ],
    ids=["no word is known", "with balances", "one word is known"],
)
async def test_the_words_of_a_type_column_are_asked(http, api, owner, text, meanings):
    page = StatementPage(http, owner, text.encode())
    assert 'name="save"' not in await page.send(account=NUMBER)
    words = [word.title() for word in page.fields["words"]]
    assert sorted(words) == sorted(meanings)

    await page.send(**{f"word-{number}": meanings[word] for number, word in enumerate(words)})
    done = await page.send(save="true")
    assert await amounts(api) == [-52_500, -7_500, 90_000]

    await http.post(re.search(r'hx-post="([^"]+/undo)"', done)[1], headers=owner)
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
