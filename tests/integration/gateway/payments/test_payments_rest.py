"""Payments over HTTP, with the sandbox as their provider."""

from functools import partial
from uuid import UUID

from commerce_agent.application.services.payments.status_sync import PaymentStatusSync
from commerce_agent.domain.value_objects.ids import PaymentId
from commerce_agent.infrastructure.payment.payment_gateways import open_payment_gateways
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.ids import new_id
from shared.persistence.database import open_database
from tests.support.gateway.app import KEYS, Shop, is_problem, settings_for
from tests.support.gateway.orders import OrdersApi
from tests.support.gateway.orders import orders_api as orders_api
from tests.support.servers.postgres import TestDatabase

TOTAL = {"amount": 143_000, "currency": "IDR"}


async def _paid(db: TestDatabase, shop: Shop, payment_id: str) -> None:
    """The customer pays on the sandbox's page, and the worker asks."""
    await db.execute("UPDATE sandbox_payments SET state = 'paid', paid = amount")
    settings = settings_for(db)
    async with (
        open_database(settings.database) as database,
        open_payment_gateways(settings, database, KEYS) as gateways,
    ):
        checks = PaymentStatusSync(partial(SqlUnitOfWork, database), gateways)
        await checks.check(shop.id, PaymentId(UUID(payment_id)))


async def test_an_order_is_paid_through_its_link_and_refunded_in_parts(
    orders_api: OrdersApi, shop: Shop, gateway_db: TestDatabase
) -> None:
    order = await orders_api.confirmed()
    orders_api.base = "/v1/crm"
    is_problem(
        await orders_api.ask("POST", f"/orders/{order['id']}/payment"), 409, "no_payment_account"
    )
    sandbox = {"provider": "sandbox", "name": "Sandbox", "is_production": False, "secret_key": "k"}
    await orders_api.must("POST", "/payment-accounts", sandbox)
    payment = await orders_api.must("POST", f"/orders/{order['id']}/payment")
    assert payment["url"].startswith("http")
    assert (payment["status"], payment["amount"]) == ("open", TOTAL)
    assert await orders_api.must("POST", f"/orders/{order['id']}/payment") == payment
    assert (await orders_api.must("GET", f"/payments?order_id={order['id']}"))["data"] == [payment]

    is_problem(await orders_api.ask("POST", f"/orders/{order['id']}/refund", {}), 409, "not_paid")
    await _paid(gateway_db, shop, payment["id"])
    paid = await orders_api.must("GET", f"/payments/{payment['id']}")
    assert (paid["status"], paid["received"], paid["url"]) == ("paid", TOTAL, None)
    is_problem(
        await orders_api.ask("POST", f"/orders/{order['id']}/payment"), 409, "nothing_to_pay"
    )

    too_much = {"amount": 143_001}
    refused = await orders_api.ask("POST", f"/payments/{payment['id']}/refund", too_much)
    assert is_problem(refused, 422, "bad_refund")["data"] == {"left": 143_000}
    part = {"amount": 43_000, "reason": "satu rusak"}
    refunded = await orders_api.must("POST", f"/orders/{order['id']}/refund", part)
    assert (refunded["status"], refunded["refunded"]["amount"]) == ("partly_refunded", 43_000)
    refunded = await orders_api.must("POST", f"/payments/{payment['id']}/refund", {"by_hand": True})
    assert (refunded["status"], refunded["refunded"]) == ("refunded", TOTAL)
    assert (await orders_api.must("GET", "/payments?status=paid"))["data"] == []
    assert (await orders_api.must("GET", "/payments?unapplied=true"))["data"] == []


async def test_a_refund_is_in_the_currency_that_was_paid(
    orders_api: OrdersApi, shop: Shop, gateway_db: TestDatabase
) -> None:
    paid_in = "USD"
    other = "IDR"
    order = await orders_api.confirmed()
    orders_api.base = "/v1/crm"
    sandbox = {"provider": "sandbox", "name": "Sandbox", "is_production": False, "secret_key": "k"}
    await orders_api.must("POST", "/payment-accounts", sandbox)
    payment = await orders_api.must("POST", f"/orders/{order['id']}/payment")
    await gateway_db.execute("UPDATE sandbox_payments SET currency = $1", paid_in)
    await _paid(gateway_db, shop, payment["id"])
    url = f"/payments/{payment['id']}/refund"
    amount = {"amount": 1000, "currency": paid_in}

    refused = await orders_api.ask("POST", url, {"amount": amount | {"currency": other}})
    refunded = await orders_api.must("POST", url, {"amount": amount, "by_hand": True})

    problem = is_problem(refused, 422, "currency_mismatch")
    assert problem["detail"] == f"amount must be in {paid_in}, not in {other}"
    assert refunded["refunded"] == amount


async def test_days_that_were_compared_are_listed(
    orders_api: OrdersApi, gateway_db: TestDatabase
) -> None:
    books = '{"status": "paid", "captured": 5, "refunded": 0}'
    difference = (
        f'[{{"payment_id": "{new_id()}", "reference": "KB-1-A", "currency": "IDR",'
        f' "ours": {books}, "theirs": {books}}}]'
    )
    for day in (1, 2, 3):
        await gateway_db.execute(
            "INSERT INTO reconciliations (tenant_id, day, checked, differences)"
            " SELECT tenant_id, make_date(2026, 3, $1), 7, $2::jsonb FROM customers WHERE id = $3",
            day,
            difference,
            orders_api.customer,
        )
    orders_api.base = "/v1/crm"
    first = await orders_api.must("GET", "/reconciliations?limit=2")
    rest = await orders_api.must("GET", f"/reconciliations?cursor={first['next_cursor']}")

    assert [day["day"] for day in (*first["data"], *rest["data"])] == [
        "2026-03-03",
        "2026-03-02",
        "2026-03-01",
    ]
    assert first["data"][0]["differences"][0]["theirs"]["captured"] == 5
