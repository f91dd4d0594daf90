"""The console and REST ask the same about a proposal, and store the same for the same answer.

The command line and MCP have no proposals.
"""

from dataclasses import dataclass, field, replace
from datetime import timedelta
from uuid import UUID

import pytest
import pytest_asyncio

from commerce_agent.domain.entities.proposals.content import (
    PaymentBasis,
    ProposedExpense,
    ProposedPayday,
    ProposedRefund,
)
from shared.kernel.clock import utc_now
from shared.persistence.database import open_database
from tests.support import rows
from tests.support.commerce.own_number.cards import PAGE, Sale, rp
from tests.support.gateway.app import a_key, a_shop
from tests.support.gateway.console import console_member
from tests.support.gateway.orders import OrdersApi
from tests.support.gateway.payments import ACCOUNT
from tests.support.gateway.work import WorkShop

SOON = (utc_now() + timedelta(days=2)).replace(microsecond=0)
STORED = {
    "orders": "status, total, paid, is_opening_balance, collect_later, CAST(due_at AS date)",
    "payments": "method, captured, unapplied, refunded",
    "expenses": "amount, category, method, account, note",
    "supplier_entries": "amount, category, due_at",
    "stock_movements": "kind, on_hand, reserved",
    "proposals": "kind, status",
    "sends": "body",
}


@dataclass
class Case:
    """A proposal, the kinds of its questions, and the answer in each interface."""

    proposal: UUID
    asks: list[str] = field(default_factory=list)
    body: dict = field(default_factory=dict)
    form: dict | None = None
    """``None`` if it equals the body."""
    action: str = "accept"


async def neighbour(sale):
    customer = await sale.work.customer()
    chat = await sale.work.chat({"customer_id": customer})
    return Sale(sale.http, sale.work, sale.owner, chat, customer)


async def plain_order(sale):
    return Case(await sale.order())


async def other_total(sale):
    return Case(await sale.order(stated_total=rp(150_000)), ["terms"], {"terms": "stated"})


async def called_off_order(sale):
    return Case(await sale.order(is_called_off=True), ["called_off"], {"confirmed": True}, {})


async def short_stock(sale):
    order = await sale.order(quantity=500)
    return Case(order, ["shortage"], {"corrects_stock": True}, {"short_sku": "GAMIS-M"})


async def held_money(sale):
    await sale.tap(await sale.payment(None, 17_000))
    return Case(await sale.order(), ["held_money"], {"uses_held": True})


async def claimed_money(sale):
    payment = await sale.payment(await sale.tab(120_000), 120_000, basis=PaymentBasis.ANSWERED)
    return Case(payment, ["claimed_money"], {"confirmed": True}, {})


async def two_accounts(sale):
    accounts = [ACCOUNT, ACCOUNT | {"bank": "BRI", "number": "55555"}]
    await sale.work.must(
        "PUT", "/payment-methods", {"methods": ["bank_transfer"], "bank_accounts": accounts}
    )
    payment = await sale.payment(await sale.tab(90_000), 90_000, "bank_transfer")
    return Case(payment, ["method"], {"method": "bank_transfer", "paid_into": "BRI 55555"})


async def too_much(sale):
    payment = await sale.payment(await sale.tab(83_000), 100_000)
    return Case(payment, ["difference"], {"answer": "change", "due": 83_000})


async def for_his_mother(sale):
    tab = str(await (await neighbour(sale)).tab(120_000))
    payment = await sale.payment(None, 120_000)
    return Case(payment, ["target"], {"target": {"order_ids": [tab]}}, {"order": tab})


async def recorded_for_his_mother(sale):
    mother = await neighbour(sale)
    await mother.tab(120_000)
    await mother.pay_on_her_page(120_000)
    [receipt] = await sale.stored("payments", "id")
    payment = await sale.payment(None, 120_000)
    return Case(payment, ["duplicate", "target"], {"same_as": str(receipt)}, action="dismiss")


async def purchase(sale):
    card = await sale.further(ProposedExpense, goods="tepung", total=660_000)
    return Case(card, ["method"], {"on_credit": True}, {})


async def refund(sale):
    order = await sale.order()
    await sale.payment(order, 150_000)
    await sale.record_all()
    return Case(await sale.further(ProposedRefund, order_id=order, amount=150_000, cancels=True))


async def claimed_payday(sale):
    await sale.tab(90_000)
    card = await sale.further(ProposedPayday, pay_by=SOON, is_unsure=True)
    return Case(card, ["unsure"], {"confirmed": True}, {})


@pytest_asyncio.fixture(loop_scope="session")
async def twins(http, gateway_db):
    """Two equal shops: one for the console, and one for a program."""
    async with open_database(gateway_db.settings) as database:
        sales = []
        for _ in range(2):
            shop = await a_shop(gateway_db)
            work = await WorkShop.of(http, shop, gateway_db, database)
            _, owner = await console_member(gateway_db, shop)
            customer = await work.customer()
            chat = await work.chat({"customer_id": customer})
            await rows.an_inbound(gateway_db, chat)
            sales.append(Sale(http, work, owner, chat, customer))
        yield sales


async def stored(sale):
    return {table: await sale.stored(table, columns) for table, columns in STORED.items()}


async def decide_in_console(sale, case):
    if await sale.lines():
        assert case.asks == []
        await sale.record_all()
    elif case.action == "dismiss":
        await sale.post(f"{PAGE}/{case.proposal}/dismiss?same_as={case.body['same_as']}")
    else:
        assert case.asks
        assert (
            await sale.tap(case.proposal, **case.body if case.form is None else case.form) == "done"
        )


async def decide_over_rest(sale, case):
    api = OrdersApi(sale.http, sale.work.shop, await a_key(sale.work.db, sale.work.shop))
    [listed] = (await api.must("GET", "/proposals"))["data"]
    questions = listed["review"]["questions"]
    assert [question["kind"] for question in questions] == case.asks

    if questions:
        before = await stored(sale)
        refused = await api.ask("POST", f"/proposals/{case.proposal}/accept", {})
        assert (refused.status_code, refused.json()["data"]) == (409, {"questions": questions})
        assert await stored(sale) == before
        [answer] = [
            each
            for each in questions[0]["answers"]
            if each["action"] == case.action and case.body.items() <= each["body"].items()
        ]
        case = replace(case, body=answer["body"])
    await api.must("POST", f"/proposals/{case.proposal}/{case.action}", case.body)


@pytest.mark.parametrize(
    "propose",
    [
        *(plain_order, other_total, called_off_order, short_stock, held_money),
        *(claimed_money, two_accounts, too_much, for_his_mother, recorded_for_his_mother),
        *(purchase, refund, claimed_payday),
    ],
)
async def test_both_ask_the_same_and_store_the_same(twins, propose):
    console, program = twins

    await decide_in_console(console, await propose(console))
    await decide_over_rest(program, await propose(program))

    books = await stored(console)
    assert await stored(program) == books
    assert "open" not in [status for _, status in books["proposals"]]


async def test_both_correct_a_purchase_alike(twins):
    console, program = twins
    first, second = [await each.further(ProposedExpense, total=6_600_000) for each in twins]

    await console.post(f"{PAGE}/{first}/edit", total="660.000", paid="60.000", way="cash")
    edit = {"total": 660_000, "paid": 60_000, "method": "cash"}
    await program.work.must("POST", f"/proposals/{second}/accept", {"edit": edit})

    assert await stored(program) == await stored(console)


async def test_both_take_an_amount_that_the_chat_lacks(twins):
    console, program = twins
    first, second = [await each.payment(None) for each in twins]

    await console.tap(first, method="cash", amount="75.000", is_old_debt=True)
    body = {"amount": 75_000, "target": {"old_debt": 75_000}}
    await program.work.must("POST", f"/proposals/{second}/accept", body)

    assert await stored(program) == await stored(console)
    assert await program.books() == [(75_000, 75_000)]
