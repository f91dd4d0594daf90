"""Statements that a program uploads."""

from datetime import UTC, datetime, timedelta
from decimal import Decimal
from zoneinfo import ZoneInfo

import pytest

from tests.support.bank import pdf_statements as pdfs
from tests.support.bank import statements as files
from tests.support.bank.statements import MOVEMENTS, NUMBER, Movement, movement
from tests.support.commerce.documents import a_pdf
from tests.support.gateway.app import a_key, is_problem

WIB = ZoneInfo("Asia/Jakarta")


async def upload(api, file, headers=None, **params):
    url = f"{api.base}/bank-lines/import"
    return await api.http.post(url, content=file, params=params, headers=api.key | (headers or {}))


async def counts(api, file, **params):
    response = await upload(api, file, **params)
    assert response.status_code == 200, response.text
    return tuple(response.json()[name] for name in ("added", "known", "paid"))


async def stored(api):
    return (await api.must("GET", "/bank-lines"))["data"]


async def awaiting_transfer(api):
    url = f"/orders/{(await api.basket())['id']}"
    await api.must("PUT", f"{url}/payment-method", {"method": "bank_transfer"})
    shown = await api.must("POST", f"{url}/show")
    order = await api.must("POST", f"{url}/confirm", {"recap": shown["recap"]})
    return url, Decimal(order["total"]["amount"])


async def test_overlapping_statements_add_each_line_once(api):
    pending = movement(None, "80000", "TRANSFER DARI DEWI")
    earlier = files.klikbca([*MOVEMENTS[:4], pending])

    assert await counts(api, earlier, dry_run=True) == (5, 0, 0)
    assert await stored(api) == []
    assert await counts(api, earlier) == (5, 0, 0)
    assert await counts(api, files.klikbca_bisnis()) == (1, 5, 0)
    assert await counts(api, files.klikbca()) == (0, 6, 0)
    assert len(await stored(api)) == 6


async def test_equal_transfers_count_twice_in_a_file_without_balances_or_times(api):
    assert await counts(api, files.mandiri_business(MOVEMENTS[:4])) == (4, 0, 0)
    assert await counts(api, files.mandiri_business()) == (2, 4, 0)


async def test_a_line_with_a_later_time_in_wib_pays_its_order(api):
    url, amount = await awaiting_transfer(api)
    now = datetime.now(WIB).replace(tzinfo=None)
    before = Movement(now - timedelta(hours=2), amount, "TRANSFER")
    after = Movement(now + timedelta(seconds=2), amount, "TRANSFER")

    assert await counts(api, files.bri([before]), dry_run=True) == (1, 0, 0)
    assert await counts(api, files.bri([after])) == (1, 0, 1)
    assert (await api.must("GET", url))["status"] == "paid"


async def test_an_upload_does_not_prove_that_a_later_pending_line_is_new(api):
    """Both files may have been downloaded before the order, whenever they are uploaded."""
    posted = Movement(datetime.now(WIB).replace(tzinfo=None), Decimal(5000), "TRANSFER")
    url, amount = await awaiting_transfer(api)

    assert await counts(api, files.klikbca([posted])) == (1, 0, 0)
    assert await counts(api, files.klikbca([posted, Movement(None, amount, "X")])) == (1, 1, 0)
    assert (await api.must("GET", url))["status"] != "paid"


@pytest.mark.usefixtures("parser_process")
async def test_a_refused_statement_stores_nothing(api):
    broken = await upload(api, files.klikbca().replace("80000.00,CR", "90000.00,CR", 1))

    is_problem(broken, 422, "broken_balance")
    assert broken.json()["detail"].startswith("Row 9 gives a balance of 802,817.25")
    is_problem(await upload(api, files.klikbca(number="777888999")), 422, "other_account")
    is_problem(await upload(api, files.bni()), 422, "account_required")
    is_problem(await upload(api, files.bni(), account_number=NUMBER), 422, "other_account")
    is_problem(await upload(api, b"%PDF-1.7"), 422, "unreadable_file")
    assert await stored(api) == []


@pytest.mark.usefixtures("parser_process")
async def test_a_locked_workbook_takes_its_password_in_a_header(api):
    file = files.locked(files.livin(), "rahasia-é")

    is_problem(await upload(api, file), 422, "password_required")
    is_problem(await upload(api, file, {"file-password": "x"}), 422, "wrong_file_password")
    opened = await upload(api, file, {"file-password": "rahasia-é".encode()})

    assert (opened.json()["layout"], opened.json()["added"]) == ("mandiri", 6)
    times = {datetime.fromisoformat(line["booked_at"]) for line in await stored(api)}
    assert datetime(2026, 11, 3, 1, 5, 9, tzinfo=UTC) in times


@pytest.mark.quick
@pytest.mark.usefixtures("parser_process")
async def test_a_locked_pdf_adds_what_a_csv_file_lacked(api):
    file = a_pdf(*pdfs.bca(), password="17081945")

    assert await counts(api, files.klikbca(MOVEMENTS[:4])) == (4, 0, 0)
    assert await counts(api, file, headers={"file-password": "17081945"}) == (2, 4, 0)


async def test_of_several_pockets_the_shops_is_read(api):
    file = a_pdf(*pdfs.jago(MOVEMENTS[:2], number="100200300400"), *pdfs.jago())

    imported = (await upload(api, file)).json()

    assert (imported["layout"], imported["added"]) == ("pdf", 6)
    assert [warning["code"] for warning in imported["warnings"]] == ["other_accounts"]


async def test_another_banks_columns_are_mapped(api):
    columns = ["Hari=date", "Narasi=text", "Nilai=amount", "Sisa=balance"]

    is_problem(await upload(api, files.other_bank()), 422, "missing_column")
    assert await counts(api, files.other_bank(), column=columns, account_number=NUMBER) == (6, 0, 0)


@pytest.mark.parametrize("scope", ["bank:read", "payments:record"])
async def test_a_key_needs_both_scopes(api, gateway_db, shop, scope):
    key = await a_key(gateway_db, shop, scope)

    is_problem(await upload(api, files.klikbca(), key), 403, "scope_missing")
