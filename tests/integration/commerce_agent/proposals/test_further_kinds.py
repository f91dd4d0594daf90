"""A reading proposes the shop's purchases, refunds and promised days that the chat backs."""

from datetime import timedelta

import pytest

from commerce_agent.application.services.proposals.expenses import book_proposed_expense
from commerce_agent.domain.entities.proposals.proposal import ProposalStatus
from shared.kernel.clock import utc_now
from tests.support.commerce.agent import gateways as gateways
from tests.support.commerce.agent import open_shop as open_shop
from tests.support.commerce.agent import provider as provider
from tests.support.commerce.own_number.cards import rp
from tests.support.commerce.own_number.readings import chat as chat
from tests.support.commerce.own_number.readings import proposes

BOUGHT = ("> ko, tepung 2 sak ya", "660rb bu", "> Bon dulu ya ko")
PURCHASE = {"messages": [1, 2, 3], "goods": "tepung 2 sak", "total": 660_000, "on_credit": True}
FRIDAY = (utc_now() + timedelta(days=4)).date().isoformat()


async def read(chat, **arguments):
    await chat.read(proposes(**arguments))
    return await chat.proposals()


async def record(chat, proposal):
    async with chat.uow() as uow:
        supplier_id = (await uow.conversations.get(proposal.conversation_id)).customer_id
        await book_proposed_expense(uow, proposal.content, supplier_id, paid_from=None, actor="Ani")
        await uow.commit()
    await chat.decide(proposal, ProposalStatus.ACCEPTED)


@pytest.mark.quick
async def test_a_purchase_is_an_expense_that_no_released_event_announces(chat):
    await chat.says(*BOUGHT)
    [proposal] = await read(chat, purchases=[PURCHASE], personal=True)

    expense = proposal.content
    assert (expense.total, expense.paid, expense.is_question) == (rp(660_000), None, False)
    events = await chat.env.db.fetch("SELECT name FROM domain_events WHERE name LIKE 'proposal.%'")
    assert [row["name"] for row in events] == ["proposal.created"]
    assert (await chat.env.conversation())["personal_since"] is None


@pytest.mark.parametrize("change", [{"total": 700_000}, {"messages": [2]}])
async def test_a_purchase_asks_without_its_amount_or_her_word(chat, change):
    await chat.says(*BOUGHT)
    [proposal] = await read(chat, purchases=[PURCHASE | change])
    assert proposal.content.is_question


async def test_a_recorded_purchase_is_not_proposed_again_but_its_payment_is(chat):
    await chat.says(*BOUGHT)
    await record(chat, *await read(chat, purchases=[PURCHASE]))
    await chat.says("> ko bonnya udah tf ya")
    paid = {"paid": 660_000, "method": "bank_transfer"}

    repeated = PURCHASE | paid | {"messages": [2, 4]}
    await chat.read(proposes(purchases=[repeated]), proposes(purchases=[paid | {"messages": [4]}]))

    assert '"shop_owes":"Rp660.000"' in chat.books.replace(": ", ":")
    [payment] = await chat.proposals()
    assert (payment.content.total, payment.content.paid) == (None, rp(660_000))


async def test_an_open_purchase_follows_the_chat(chat):
    await chat.says(*BOUGHT)
    await read(chat, purchases=[PURCHASE])
    await chat.says("> ga jadi bon, barusan tf")
    paid = PURCHASE | {"messages": [2, 4], "paid": 660_000, "on_credit": False}
    [proposal] = await read(chat, purchases=[paid])
    assert proposal.content.paid == rp(660_000)

    await chat.says("maaf bu stok habis")
    [asked] = await read(chat, withdraw=[{"id": "#1", "messages": [5]}])
    assert asked.content.is_called_off


@pytest.mark.parametrize(("messages", "is_question"), [([1, 2], False), ([1, 2, 3], True)])
async def test_a_promised_day_stands_without_a_payment(chat, messages, is_question):
    await chat.says("teh bayarnya Jumat ya", "> Iya teh gpp", "eh bulan depan deh")
    [proposal] = await read(chat, paydays=[{"messages": messages, "pay_by": FRIDAY}])
    assert proposal.content.pay_by.date().isoformat() == FRIDAY
    assert proposal.content.is_question == is_question


@pytest.mark.parametrize(("messages", "is_question"), [([1, 2], False), ([1], True)])
async def test_a_refund_rests_on_her_own_words(chat, messages, is_question):
    await chat.says("batal ya, DP bisa balik?", "> udah aku tf balik 150")
    [proposal] = await read(chat, refunds=[{"messages": messages, "amount": 150_000}])
    assert (proposal.content.amount, proposal.content.is_question) == (rp(150_000), is_question)

    await chat.says("makasih")
    await chat.read(proposes(refunds=[{"messages": messages, "amount": 150_000}]), proposes())
    assert [each.id for each in await chat.proposals()] == [proposal.id]
