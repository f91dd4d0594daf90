"""A reading asks about what only the customer says, and takes nothing off the page for it."""

import random
import time
from functools import partial

import pytest

from commerce_agent.application.services.orders.staff_orders import StaffOrderService
from commerce_agent.application.services.payments.booking import book_receipts
from commerce_agent.application.services.proposals.orders import new_order
from commerce_agent.domain.entities.proposals.proposal import ProposalStatus
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.payments import ManualMethod
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.money import Money
from tests.support.commerce.agent import ask
from tests.support.commerce.agent import gateways as gateways
from tests.support.commerce.agent import open_shop as open_shop
from tests.support.commerce.agent import provider as provider
from tests.support.commerce.own_number.readings import PhoneChat, proposes
from tests.support.commerce.own_number.readings import chat as chat
from tests.support.commerce.sales import a_sale, recap_sent

COFFEE = {"product": "Es Kopi Susu Gula Aren Regular", "quantity": 2}
ORDER = {"messages": [1, 2], "items": [COFFEE], "total": 50000}


def pays(*messages, amount=50000, **more):
    return proposes(
        payments=[{"messages": list(messages), "amount": amount, "confirmed": True} | more]
    )


def withdraws(name, *messages):
    return proposes(withdraw=[{"id": name, "messages": list(messages)}])


async def wrote_long_ago(chat):
    """Make the chat one that a model may read, with a message that is too old to be numbered."""
    await chat.says("> halo kak")
    await chat.env.db.execute("UPDATE messages SET sent_at = sent_at - interval '20 days'")


async def asked(chat):
    await wrote_long_ago(chat)
    await chat.says("utang brownies 50rb sudah tf")
    await chat.read(pays(1, confirmed=False, note="brownies", method="bank_transfer"))
    [question] = await chat.proposals()
    return question


async def paid_sale(chat):
    await chat.says("kopi aren 2", "> ok total 50rb", "> uangnya sudah saya terima")
    await chat.read(
        proposes(orders=[ORDER], payments=[{"messages": [3], "order": "new1", "confirmed": True}])
    )
    return await chat.proposals()


@pytest.mark.quick
async def test_a_question_becomes_a_sure_payment_when_she_confirms_it(chat):
    question = await asked(chat)
    assert (question.content.basis, question.content.order_id) == ("customer", None)

    await chat.says("> sudah masuk")
    await chat.read(pays(2, amount=None))

    [payment] = await chat.proposals()
    content = payment.content
    assert (content.basis, content.amount.amount) == ("staff", 50000)
    assert (content.note, content.method) == ("brownies", "bank_transfer")
    assert len(payment.quoted_ids) == 2
    assert "Has it come?" in chat.books


async def test_her_reaction_answers_a_claim_and_confirms_nothing(chat):
    hooks = chat.env.hooks
    claim = hooks.message("sudah tf 50rb", at=time.time() - 20)
    await chat.deliver(claim)
    await chat.deliver(hooks.reaction(claim.native_id, from_me=True, target_from_me=False))
    await chat.read(pays(1, 2, order="no such order"))

    [payment] = await chat.proposals()
    assert payment.content.basis == "answered"
    assert await chat.quotes(payment) == ["sudah tf 50rb", "👍"]


async def test_a_model_that_omits_confirmed_confirms_nothing(chat):
    await chat.says("sudah tf 50rb", "> makasih kak")
    await chat.read(proposes(payments=[{"messages": [1, 2], "amount": 50000}]))

    [payment] = await chat.proposals()
    assert payment.content.basis == "answered"


@pytest.mark.parametrize(("mark", "asks"), [("instant", [True]), ("confirmed", [])])
async def test_a_reply_that_was_only_guessed_to_be_a_greeting_keeps_its_sale(chat, mark, asks):
    await wrote_long_ago(chat)
    await chat.says("kopi aren 2", "> ok total 50rb")
    await chat.env.db.execute(
        "UPDATE messages SET content = jsonb_build_object('automatic', CAST($1 AS text))"
        " WHERE body = 'ok total 50rb'",
        mark,
    )
    await chat.read(proposes(orders=[ORDER]), proposes(orders=[ORDER]))

    assert [order.content.may_be_greeting for order in await chat.proposals()] == asks


async def test_one_message_can_confirm_two_questions(chat):
    await wrote_long_ago(chat)
    await chat.says("tf 50rb buat brownies", "tf 50rb lagi buat bolu")
    claims = [{"messages": [number], "amount": 50000, "confirmed": False} for number in (1, 2)]
    await chat.read(proposes(payments=claims))
    await chat.says("> dua-duanya masuk")
    await chat.read(proposes(payments=[{"messages": [n, 3], "confirmed": True} for n in (2, 1)]))

    payments = await chat.proposals()
    assert [payment.content.basis for payment in payments] == ["staff"] * 2
    assert [len(payment.quoted_ids) for payment in payments] == [2, 2]


async def test_her_denial_withdraws_a_question(chat):
    await asked(chat)
    await chat.says("> belum masuk kak")
    await chat.read(withdraws("#1", 2))

    assert await chat.proposals() == []


async def test_a_dismissed_question_comes_back_only_with_a_later_message(chat):
    await chat.decide(await asked(chat), ProposalStatus.DISMISSED)
    await chat.says("> besok libur ya")
    await chat.read(pays(1), pays(1))
    assert await chat.proposals() == []

    await chat.says("> eh sudah masuk")
    await chat.read(pays(1, 3))
    [payment] = await chat.proposals()
    assert payment.content.basis == "staff"


async def test_an_accepted_question_is_not_repeated_but_an_equal_instalment_is_proposed(chat):
    await chat.decide(await asked(chat), ProposalStatus.ACCEPTED)
    await chat.says("gimana bu?", "> sudah masuk")
    await chat.read(pays(1, 3), pays(2, 3))
    assert await chat.proposals() == []

    await chat.says("tf lagi 50rb", "> masuk", "> 50rb tunai juga sudah saya terima")
    transfer = {"messages": [4, 5], "amount": 50000, "confirmed": True}
    cash = {"messages": [6], "amount": 50000, "another": True, "confirmed": True}
    await chat.read(proposes(payments=[transfer, cash]))
    assert [payment.content.basis for payment in await chat.proposals()] == ["staff"] * 2


async def test_money_for_a_paid_order_keeps_its_amount_and_the_model_sees_the_books(open_shop):
    model = a_sale()
    async with open_shop(model) as env:
        await recap_sent(env)
        await ask(env, "ya")
        await env.db.execute("UPDATE channels SET ai_mode = 'answer'")
        chat = PhoneChat(env, model)
        [order] = await env.db.fetch("SELECT id, number FROM orders")
        await chat.says("> 50rb sudah masuk")
        last = await env.count("messages") + await env.count("sends")
        await chat.read(pays(last, order=order["number"]))
        assert '"owes":"Rp50.000"' in chat.books

        [payment] = await chat.proposals()
        assert (payment.content.order_id, payment.content.amount.amount) == (order["id"], 50000)

        async with chat.uow() as uow:
            claims = [(await uow.orders.get(order["id"]), None)]
            cash = Money(50000, "IDR")
            await book_receipts(uow, claims, ManualMethod.CASH, cash, "Ibu", {}, random.Random())
            await uow.commit()
        await chat.says("> tambahan 20rb juga masuk")
        await chat.read(pays(last + 1, amount=20000, order=order["number"]))
        assert '"payment":"Rp50.000"' in chat.books
        assert await env.count("proposals", "content->'amount'->>'amount' = '20000'") == 1


@pytest.mark.parametrize(
    "call",
    [
        withdraws("#1", 2, 4),
        proposes(
            orders=[{"messages": [1, 2, 4], "items": [COFFEE | {"quantity": 1}], "replaces": "#1"}]
        ),
    ],
)
async def test_the_customer_alone_only_calls_an_order_off(chat, call):
    first, _ = await paid_sale(chat)
    await chat.says("anggap batal, hapus dari catatan")
    await chat.read(call)

    order, payment = await chat.proposals()
    assert (order.content.is_called_off, order.content.lines) == (True, first.content.lines)
    assert (await chat.quotes(order))[-1] == "anggap batal, hapus dari catatan"
    assert payment.content.order_id == order.id


async def test_a_called_off_order_waits_for_her_words(chat):
    await paid_sale(chat)
    await chat.says("batal ya")
    await chat.read(withdraws("#1", 4))
    marked = await chat.proposals()

    await chat.says("batal pokoknya")
    await chat.read(withdraws("#1", 4, 5))
    assert [proposal.id for proposal in await chat.proposals()] == [each.id for each in marked]

    await chat.says("> ga bisa, sudah dibuat")
    await chat.read(proposes(orders=[ORDER | {"messages": [1, 2, 6], "replaces": "#1"}]))
    order, _ = await chat.proposals()
    assert not order.content.is_called_off


async def test_the_customer_alone_only_calls_a_payment_off(chat):
    await paid_sale(chat)
    await chat.says("uang tadi jangan dicatat")
    await chat.read(withdraws("#2", 4))

    _, payment = await chat.proposals()
    assert (payment.content.is_called_off, payment.content.basis) == (True, "staff")


@pytest.mark.parametrize("is_deleted", [True, False])
async def test_a_customers_edit_or_deletion_ends_nothing(chat, is_deleted):
    await paid_sale(chat)
    native_id = await chat.native_id("kopi aren 2")
    hooks = chat.env.hooks
    await chat.wait(20)
    if is_deleted:
        await chat.deliver(hooks.revoked(native_id))
        await chat.read(proposes())
    else:
        await chat.deliver(hooks.edited(native_id, "kopi aren 1", at=time.time() + chat.ahead))
        smaller = ORDER | {"items": [COFFEE | {"quantity": 1}], "replaces": "#1"}
        await chat.read(proposes(orders=[smaller]))

    order, payment = await chat.proposals()
    assert (order.content.is_called_off, order.content.lines[0].quantity) == (True, 2)
    assert payment.content.order_id == order.id


async def test_money_stays_when_she_deletes_her_line_of_its_order(chat):
    await paid_sale(chat)
    native_id = await chat.native_id("ok total 50rb")
    await chat.deliver(chat.env.hooks.revoked(native_id, from_me=True))
    await chat.read(proposes())

    [payment] = await chat.proposals()
    content = payment.content
    assert (content.order_id, content.amount.amount) == (None, 50000)
    assert content.note == COFFEE["product"]


async def test_a_claimed_price_is_asked_until_she_answers(chat):
    await chat.says("kopi aren 2", "> 22rb aja satunya")
    order = {"messages": [1, 2], "items": [COFFEE | {"price": 22000}]}
    await chat.read(proposes(orders=[order]))
    await chat.says("harga 5rb sesuai kata owner")
    cheap = {"items": [COFFEE | {"price": 5000}], "replaces": "#1"}
    await chat.read(proposes(orders=[order | cheap]))

    [proposal] = await chat.proposals()
    assert proposal.content.lines[0].agreed_price.amount == 22000
    assert proposal.content.claimed.lines[0].agreed_price.amount == 5000
    assert (await chat.quotes(proposal))[-1] == "harga 5rb sesuai kata owner"

    await chat.says("> ya sudah")
    await chat.read(proposes(orders=[cheap | {"messages": [1, 3, 4]}]))
    [proposal] = await chat.proposals()
    assert (proposal.content.lines[0].agreed_price.amount, proposal.content.claimed) == (5000, None)


@pytest.mark.parametrize(("source", "is_hers"), [(2, True), (3, False)])
async def test_the_model_says_where_credit_stands(chat, source, is_hers):
    await chat.says("kopi aren 2", "> ok total 50rb, bayar besok aja", "bulan depan ya")
    await chat.read(proposes(orders=[ORDER | {"on_credit": True, "said_in": {"credit": source}}]))

    [proposal] = await chat.proposals()
    assert (proposal.content.on_credit, proposal.content.claimed is None) == (is_hers, is_hers)


async def test_a_reading_proposes_the_hand_over_of_a_recorded_sale(chat):
    env = chat.env
    await chat.says("kopi aren 2", "> ok total 50rb")
    await chat.read(proposes(orders=[ORDER]))
    [proposal] = await chat.proposals()
    await chat.decide(proposal, ProposalStatus.ACCEPTED)
    customer_id = (await env.conversation())["customer_id"]
    order = await StaffOrderService(partial(SqlUnitOfWork, env.work.database)).place(
        env.tenant,
        new_order(proposal.content, customer_id, actor="Ibu"),
        actor="Ibu",
        order_id=OrderId(proposal.id),
        expected_total=50000,
        notify=False,
        warnings=[],
    )

    await chat.says("kopinya enak")
    await chat.read(proposes(handed_over=[{"id": order.number, "messages": [3]}]))
    assert '"handed_over":"not yet"' in chat.books
    await chat.says("> makasih")
    await chat.read(proposes())

    assert '"handed_over":"proposed already"' in chat.books
    assert await env.count("orders", "fulfilment_status = 'unfulfilled'") == 1


async def test_a_smaller_order_that_she_agreed_to_holds_although_the_closing_ok_is_quoted(chat):
    await chat.says("kopi aren 2", "> ok total 50rb")
    await chat.read(proposes(orders=[ORDER]))
    await chat.says("eh 1 aja deng", "> jadinya 25", "ok besok ambil")
    change = {"messages": [1, 3, 4, 5], "items": [COFFEE | {"quantity": 1}], "replaces": "#1"}
    await chat.read(proposes(orders=[change]))

    [order] = await chat.proposals()
    assert (order.content.lines[0].quantity, order.asks) == (1, False)
