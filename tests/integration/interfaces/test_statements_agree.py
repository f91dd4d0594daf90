"""The console and REST ask the same about a statement, and store the same lines.

The command line imports no statements.
"""

import hashlib
from dataclasses import dataclass, field

import pytest

from tests.support.bank import statements as files
from tests.support.gateway.app import is_problem
from tests.support.gateway.console import owner as owner
from tests.support.gateway.orders import orders_api as orders_api

BCA = files.NUMBER
BNI = "0259001122"
UNSIGNED = "Tanggal;Keterangan;Nominal\n03/11/2026;Bayar listrik PLN;250007"
ONE_BALANCE = "Tanggal;Keterangan;Nominal;Saldo\n03/11/2026;Bayar listrik PLN;250007;900000"
TYPED = (
    "Tanggal;Keterangan;Tipe;Nominal\n"
    "03/11/2026;Sari;Terima Uang;90000\n04/11/2026;Kopi;Kirim Uang;52500"
)
SIGNED = "Tanggal;Keterangan;Nominal\n03/11/2026;Sari;90000\n04/11/2026;Kopi;-52500"
BALANCES = (
    "Tanggal;Keterangan;Nominal;Saldo\n03/11/2026;Gas;77000;1000000\n03/11/2026;Air;33000;967000"
)
ONE_MINUS = (
    "Tanggal;Keterangan;Jenis;Nominal\n03/11/2026;Token;Kirim Uang;88954\n"
    "03/11/2026;Adm;Biaya;-2500"
)


@dataclass
class Case:
    file: str
    amounts: list[int]
    question: str = ""
    query: dict = field(default_factory=dict)
    """A program's answer."""
    form: dict = field(default_factory=dict)
    """The same answer in the console."""
    is_in_bni: bool = False


def all_lines(file, direction, amount):
    answer = {"direction": direction}
    return Case(file, [amount], "direction_required", answer, answer)


CASES = {
    "signed": Case(SIGNED, [-52_500, 90_000]),
    "all out": all_lines(UNSIGNED, "out", -250_007),
    "a balance that proves nothing": all_lines(ONE_BALANCE, "out", -250_007),
    "words": Case(
        TYPED,
        [-52_500, 90_000],
        "direction_required",
        {"direction": ["Kirim Uang=out", "Terima Uang=in"]},
        {"direction_column": "Tipe", "words": ["Kirim Uang", "Terima Uang"]}
        | {"word-0": "out", "word-1": "in"},
    ),
    "balances that prove all lines but the first": Case(
        BALANCES,
        [-77_000, -33_000],
        "direction_required",
        {"direction": "2: Gas=out"},
        {"words": ["2: Gas"], "word-0": "out"},
    ),
    "spending without a sign beside a negative amount": Case(
        ONE_MINUS,
        [-88_954, -2_500],
        "direction_required",
        {"direction": "Kirim Uang=out"},
        {"direction_column": "Jenis", "words": ["Kirim Uang"], "word-0": "out"},
    ),
    "in another account": Case(
        SIGNED,
        [-52_500, 90_000],
        "in_other_account",
        {"import_anyway": True},
        {"import_anyway": "true"},
        is_in_bni=True,
    ),
}


@pytest.fixture
async def api(orders_api):
    accounts = [
        {"bank": "BCA", "number": BCA, "holder": "Dewi"},
        {"bank": "BNI", "number": BNI, "holder": "Dewi"},
    ]
    methods = {"methods": ["bank_transfer"], "bank_accounts": accounts}
    await orders_api.must("PUT", "/payment-methods", methods)
    return orders_api


def by_program(api, file, account=BCA, **query):
    url = f"{api.base}/bank-lines/import"
    params = {"account_number": account, **query}
    return api.http.post(url, content=file, params=params, headers=api.key)


def in_console(api, owner, file, **fields):
    digest = hashlib.sha256(file.encode()).hexdigest()
    return api.http.post(
        "/console/payments/bank/statement/upload",
        files={"file": ("mutasi.csv", file.encode())},
        data={"account": BCA, "checked": digest, **fields},
        headers=owner,
    )


async def stored(db, shop):
    rows = await db.fetch(
        "SELECT l.amount, l.day, l.text, l.balance FROM bank_lines l"
        " JOIN money_accounts a ON a.id = l.account_id"
        " WHERE l.tenant_id = $1 AND a.number = $2 ORDER BY l.amount",
        shop.id,
        BCA,
    )
    return [tuple(row) for row in rows]


@pytest.mark.parametrize("case", CASES.values(), ids=CASES)
async def test_both_ask_the_same_and_store_the_same(api, owner, gateway_db, shop, case):
    if case.is_in_bni:
        assert (await by_program(api, case.file, BNI)).is_success
    if case.question:
        is_problem(await by_program(api, case.file), 422, case.question)
        await in_console(api, owner, case.file, save="true")
        assert await stored(gateway_db, shop) == []
        page = (await in_console(api, owner, case.file)).text
        assert [name for name in case.form if f'name="{name}"' not in page] == []

    assert (await by_program(api, case.file, **case.query)).is_success
    from_rest = await stored(gateway_db, shop)
    newest = (await api.must("GET", "/activity"))["data"][0]
    await api.must("POST", f"/activity/{newest['id']}/undo")
    assert await stored(gateway_db, shop) == []
    await in_console(api, owner, case.file, save="true", **case.form)

    assert await stored(gateway_db, shop) == from_rest
    assert [line[0] for line in from_rest] == case.amounts


SPENT = "Tanggal;Jam;Keterangan;Nominal\n03/11/2026;10:00;Token;88954\n03/11/2026;10:05;Pulsa;51000"


@pytest.mark.parametrize("heading", ["", f"No. Rekening;{BCA}\n"])
async def test_a_statement_is_not_stored_with_both_signs(api, owner, gateway_db, shop, heading):
    file = heading + SPENT
    await by_program(api, file, direction="out")
    first = await stored(gateway_db, shop)

    refused = await by_program(api, file, direction="in")
    preview = await in_console(api, owner, file, direction="in")
    saved = await in_console(api, owner, file, direction="in", save="true")

    is_problem(refused, 422, "opposite_direction")
    assert refused.json()["data"]["count"] == 2
    assert "undo it first" in refused.text
    assert "undo it first" in saved.text
    assert "undo it first" in preview.text
    assert "Import anyway" in preview.text
    assert await stored(gateway_db, shop) == first

    newest = (await api.must("GET", "/activity"))["data"][0]
    await api.must("POST", f"/activity/{newest['id']}/undo")
    assert (await by_program(api, file, direction="in")).json()["added"] == 2
    assert (await by_program(api, file, direction="out", import_anyway=True)).json()["added"] == 2
    assert (await by_program(api, file, direction="out")).json()["known"] == 2


async def test_the_other_sign_is_noticed_in_another_account_and_a_fuller_file(api):
    await by_program(api, SPENT, direction="out")
    fuller = "Tanggal;Keterangan;Nominal;Saldo\n03/11/2026;Token;+88954;100000"

    is_problem(await by_program(api, SPENT, BNI, direction="in"), 422, "in_other_account")
    is_problem(await by_program(api, fuller), 422, "opposite_direction")


async def test_money_that_came_back_or_was_moved_is_not_asked_about(api):
    header = "Tanggal;Jam;Keterangan;Nominal\n"
    sent = "03/11/2026;;Sari;-50000\n04/11/2026;09:00;Budi;-70000\n"
    sent += "05/11/2026;09:00;Pindah;-90000\n"
    await by_program(api, header + sent)

    returned = await by_program(api, header + sent + "03/11/2026;;Sari;50000")
    later = await by_program(api, header + "04/11/2026;15:00;Budi;+70000")
    moved = await by_program(api, header + "05/11/2026;09:00;Pindah;+90000", BNI)

    assert [each.json().get("added") for each in (moved, returned, later)] == [1, 1, 1]
