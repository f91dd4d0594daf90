"""Payment webhooks are authenticated by the account's secret, and stored before the 200."""

from uuid import UUID

import asyncpg
import httpx2
import pytest

from shared.kernel.ids import new_id
from shared.kernel.json_codec import decode_json
from tests.support import rows
from tests.support.fakes.fake_midtrans import FakeMidtrans, SnapPage
from tests.support.gateway.app import KEYS, Shop, a_shop, is_problem
from tests.support.gateway.webhooks import HOSTILE
from tests.support.servers.postgres import TestDatabase

KEY = "SB-Mid-server-kunci"
TOKEN = "token-xendit"


async def an_account(
    database: TestDatabase,
    shop: Shop,
    provider: str,
    secret_key: str = KEY,
    webhook_secret: str | None = None,
    **columns: object,
) -> UUID:
    cipher = KEYS.tenant(shop.id, shop.wrapped_key)
    account_id = new_id()

    def sealed(secret: str, column: str) -> bytes:
        return cipher.encrypt(secret, table="payment_accounts", column=column, row=account_id)

    await rows.a_payment_account(
        database,
        shop.id,
        id=account_id,
        provider=provider,
        secret_key_ciphertext=sealed(secret_key, "secret_key_ciphertext"),
        webhook_secret_ciphertext=sealed(webhook_secret, "webhook_secret_ciphertext")
        if webhook_secret
        else None,
        **columns,
    )
    return account_id


def webhook_url(shop: Shop, provider: str, account_id: object = None) -> str:
    path = f"/v1/crm/webhook/payments/{provider}/{shop.id}"
    return f"{path}/{account_id}" if account_id else path


def told(key: str = KEY, **changes: object) -> bytes:
    """A notification of Midtrans, signed with this key."""
    midtrans = FakeMidtrans(key)
    midtrans.pages["KB-1-a"] = SnapPage("KB-1-a", 125_000, {}, status="settlement")
    return midtrans.webhook("KB-1-a", **changes)[1]


async def stored(database: TestDatabase, shop: Shop) -> list[asyncpg.Record]:
    return await database.fetch("SELECT * FROM inbox_events WHERE tenant_id = $1", shop.id)


@pytest.mark.quick
async def test_a_signed_notification_is_stored_byte_for_byte_with_its_work(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    account_id = await an_account(gateway_db, shop, "midtrans")
    body = told()

    answers = [await http.post(webhook_url(shop, "midtrans"), content=body) for _ in range(2)]

    assert [answer.status_code for answer in answers] == [200, 200]
    assert answers[0].json() == {"status": "queued", "tenant_id": str(shop.id)}
    (row,) = await stored(gateway_db, shop)
    assert bytes(row["body"]) == body
    assert (row["source"], row["endpoint_id"]) == ("midtrans", account_id)
    query = "SELECT kind, key FROM queue_messages WHERE tenant_id = $1"
    assert [tuple(task) for task in await gateway_db.fetch(query, shop.id)] == [
        ("inbox.midtrans", str(row["id"]))
    ]


async def test_valid_token_is_accepted_and_not_stored(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    account_id = await an_account(gateway_db, shop, "xendit", webhook_secret=TOKEN)
    headers = {"x-callback-token": TOKEN, "user-agent": "Xendit", "authorization": "rahasia"}

    answer = await http.post(
        webhook_url(shop, "xendit", account_id), content=b"{}", headers=headers
    )

    assert answer.status_code == 200
    (row,) = await stored(gateway_db, shop)
    assert (row["source"], row["endpoint_id"]) == ("xendit", account_id)
    kept = decode_json(row["headers"])
    assert kept["user-agent"] == "Xendit"
    assert not {"x-callback-token", "authorization"} & kept.keys()


async def test_the_second_key_signs_too_and_the_account_is_found_by_it(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    await an_account(gateway_db, shop, "midtrans", "SB-Mid-server-lain")
    second = await an_account(gateway_db, shop, "midtrans", webhook_secret="kunci-tanda-tangan")

    answer = await http.post(webhook_url(shop, "midtrans"), content=told("kunci-tanda-tangan"))

    assert answer.status_code == 200
    assert [row["endpoint_id"] for row in await stored(gateway_db, shop)] == [second]


async def test_webhook_of_a_deactivated_account_is_accepted(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    account_id = await an_account(gateway_db, shop, "midtrans", active=False)

    answer = await http.post(webhook_url(shop, "midtrans", account_id), content=told())

    assert answer.status_code == 200


FORGED = {
    "no signature": told(signature_key=None),
    "another key": told("SB-Mid-server-lain"),
    "an empty key": told(""),
    "another amount": told().replace(b"125000.00", b"1.00"),
    "another order": told().replace(b"KB-1-a", b"KB-2-a"),
    "a number for a signature": told(signature_key=5),
}


async def test_a_forged_notification_is_refused_and_not_stored(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    await an_account(gateway_db, shop, "midtrans")

    for how in FORGED:
        answer = await http.post(webhook_url(shop, "midtrans"), content=FORGED[how])

        is_problem(answer, 401, "bad_signature")
        assert await stored(gateway_db, shop) == [], how


async def test_a_wrong_token_is_refused_and_not_stored(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    await an_account(gateway_db, shop, "xendit", webhook_secret=TOKEN)
    for token in [None, "", "token", f"{TOKEN}x", TOKEN.upper()]:
        headers = {} if token is None else {"x-callback-token": token}

        answer = await http.post(webhook_url(shop, "xendit"), content=b"{}", headers=headers)

        is_problem(answer, 401, "bad_signature")
        assert await stored(gateway_db, shop) == [], token


async def test_account_without_a_token_refuses_every_webhook(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    await an_account(gateway_db, shop, "xendit")

    for token in ("", "None"):
        headers = {"x-callback-token": token}
        answer = await http.post(webhook_url(shop, "xendit"), content=b"{}", headers=headers)
        is_problem(answer, 401, "bad_signature")


async def test_unknown_webhook_address_gets_404(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    theirs = await a_shop(gateway_db)
    account_id = await an_account(gateway_db, theirs, "midtrans")

    for path in (
        webhook_url(shop, "midtrans"),
        webhook_url(shop, "midtrans", account_id),
        webhook_url(theirs, "xendit", account_id),
        webhook_url(theirs, "paypal", account_id),
        webhook_url(theirs, "midtrans", f"{account_id}/x"),
        "/v1/crm/webhook/payments/midtrans/x",
        f"/v1/crm/webhook/payments/midtrans/{new_id()}",
    ):
        is_problem(await http.post(path, content=told()), 404, "unknown_webhook")
    assert await stored(gateway_db, shop) == []


@pytest.mark.parametrize("kind", HOSTILE)
async def test_no_content_can_cause_a_5xx(
    kind: str, http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    """Nonsense with the right token is stored; nothing that Midtrans could have signed is in it."""
    await an_account(gateway_db, shop, "xendit", webhook_secret=TOKEN)
    await an_account(gateway_db, shop, "midtrans")
    headers = {"x-callback-token": TOKEN, "content-encoding": "gzip", "x-nonsense": "\x01" * 10}

    by_token = await http.post(webhook_url(shop, "xendit"), content=HOSTILE[kind], headers=headers)
    by_signature = await http.post(
        webhook_url(shop, "midtrans"), content=HOSTILE[kind], headers=headers
    )

    assert (by_token.status_code, by_signature.status_code) == (200, 401)
    assert [bytes(row["body"]) for row in await stored(gateway_db, shop)] == [HOSTILE[kind]]


@pytest.mark.parametrize("field", ["order_id", "status_code", "gross_amount"])
async def test_a_signed_notification_may_lack_anything(
    field: str, http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    await an_account(gateway_db, shop, "midtrans")
    body = told(**{field: ""})

    answer = await http.post(webhook_url(shop, "midtrans"), content=body)

    assert answer.status_code == 200
    assert len(await stored(gateway_db, shop)) == 1


async def test_more_than_a_megabyte_is_refused(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    await an_account(gateway_db, shop, "midtrans")
    limit = b'{"a":"%b"}' % (b"x" * 999_992)

    is_problem(await http.post(webhook_url(shop, "midtrans"), content=limit), 401, "bad_signature")
    too_large = await http.post(webhook_url(shop, "midtrans"), content=limit + b" ")
    is_problem(too_large, 413, "content_too_large")


async def test_get_is_refused_with_405(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    await an_account(gateway_db, shop, "midtrans")

    answer = await http.get(webhook_url(shop, "midtrans"))

    assert (answer.status_code, answer.headers["allow"]) == (405, "POST")
