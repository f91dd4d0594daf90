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
    "marked": Case(UNSIGNED + " CR", [250_007]),
    "all out": all_lines(UNSIGNED, "out", -250_007),
    "all in": all_lines(UNSIGNED, "in", 250_007),
    "a balance that proves nothing": all_lines(ONE_BALANCE, "out", -250_007),
    "words": Case(
        TYPED,
        [-52_500, 90_000],
        "direction_required",
        {"direction": ["Kirim Uang=out", "Terima Uang=in"]},
        {"direction_column": "Tipe", "words": ["Kirim Uang", "Terima Uang"]}
        | {"word-0": "out", "word-1": "in"},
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
