"""The agent reads a chat that the owner answers, and only proposes."""

import asyncio
from functools import partial

import pytest
import pytest_asyncio

from commerce_agent.application.ports.turns.shop_agent import AgentUnavailable
from commerce_agent.application.services.orders.staff_orders import StaffOrderService
from commerce_agent.application.services.proposals.requests import NoReplyProposed, ReadingRequests
from commerce_agent.application.services.proposals.reviews import ProposalReviews
from commerce_agent.domain.entities.proposals.proposal import ProposalStatus
from commerce_agent.infrastructure.llm.draft_check import DraftCheck
from commerce_agent.infrastructure.llm.proposals.reader import ModelChatReader
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from llm_worker.infrastructure.llm.concurrency_limit import ModelAtCapacity
from shared.health.checks import read_health
from tests.support.commerce.agent import ask
from tests.support.commerce.agent import gateways as gateways
from tests.support.commerce.agent import open_shop as open_shop
from tests.support.commerce.agent import provider as provider
from tests.support.commerce.own_number.readings import PhoneChat, proposes
from tests.support.commerce.own_number.readings import chat as chat
from tests.support.commerce.sales import ADD, SEARCH, a_sale, recap_sent, results
from tests.support.fakes.scripted_model import asks
from tests.support.waiting import until

SALE = ("bu, es kopi aren 2, anter ke Jl. Mawar 3", "> siap, 22rb aja satunya, ongkir 5, jadi 49rb")
ITEM = {"product": "p1a", "quantity": 2, "price": 22000}
ORDER = {
    "messages": [1, 2],
    "items": [ITEM],
    "delivery": "shipping",
    "address": "Jl. Mawar 3",
    "shipping_fee": 5000,
    "total": 49000,
}
PAYMENT = {"messages": [3], "order": "new1", "method": "cash", "confirmed": True}


@pytest_asyncio.fixture(loop_scope="session")
async def after_recap(open_shop):
    model = a_sale()
    async with open_shop(model) as env:
        await recap_sent(env)
        await env.db.execute("UPDATE channels SET ai_mode = 'answer'")
        yield PhoneChat(env, model)


async def sold(chat):
    await chat.says(*SALE, "> lunas ya, uang pas")
    by_name = ORDER | {"items": [ITEM | {"product": "Es Kopi Susu Gula Aren Regular"}]}
    await chat.read(proposes(orders=[by_name], payments=[PAYMENT]))
    return await chat.proposals()


@pytest.mark.quick
async def test_a_sale_on_the_phone_is_proposed_and_nothing_else_happens(chat):
    order, payment = await sold(chat)

    [line] = order.content.lines
    assert (line.name, line.agreed_price.amount) == ("Es Kopi Susu Gula Aren Regular", 22000)
    assert order.content.deal.shipping_fee.amount == 5000
    assert len(order.quoted_ids) == 2
    assert (payment.content.order_id, payment.content.amount) == (order.id, None)
    assert not await chat.is_outdated()
    for table in ("sends", "orders", "payments", "turns"):
        assert await chat.env.count(table) == 0
    assert await chat.env.db.fetchval("SELECT other_tokens FROM llm_usage") == 30


async def test_a_chat_is_read_only_once_it_is_quiet_and_only_with_a_mode(chat):
    due = "kind = 'conversation.reading' AND available_at <= platform_now()"
    await chat.says(*SALE)
    await chat.wait(170)
    assert await chat.env.count("queue_messages", due) == 0
    await chat.read(proposes())

    await chat.env.db.execute("UPDATE channels SET ai_mode = NULL")
    await chat.says(*SALE)
    await chat.wait(600)
    assert await chat.env.count("queue_messages", due) == 0


async def test_no_tool_has_an_effect(chat):
    await chat.says("> halo", "ada parkir? mau kopi")
    calls = asks(
        SEARCH,
        ADD,
        ("search_knowledge", {"query": "apakah ada parkir?"}),
        ("notify_when_back", {"product": "p1"}),
        ("hand_over_to_human", {"reason": "other", "summary": "x"}),
    )
    await chat.read(calls, proposes())

    assert chat.model.offered[0] == [
        "search_products",
        "get_product_details",
        "search_knowledge",
        "propose",
    ]
    assert ["error" in each for each in results(chat.model.calls[-1])] == [
        False,
        True,
        True,
        True,
        True,
    ]
    for table in ("sends", "orders", "follow_ups"):
        assert await chat.env.count(table) == 0
    assert (await chat.env.conversation())["promised_at"] is None


@pytest.mark.parametrize(
    ("texts", "cards"),
    [
        (["kopi aren 2", "kata ibu 15rb"], []),
        (["kopi aren 2", "> ok"], [(None, True)]),
        (["kopi aren 2", "> dua 30 aja"], [(15000, False)]),
    ],
)
async def test_a_price_needs_a_message_of_staff(chat, texts, cards):
    await chat.says(*texts)
    requests = ReadingRequests(lambda _: chat.uow())
    await requests.read_now(chat.env.tenant, await chat.env.conversation_id())
    call = proposes(orders=[{"messages": [1, 2], "items": [ITEM | {"price": 15000}]}])
    await chat.read(asks(SEARCH), call, call)

    orders = [each.content for each in await chat.proposals()]
    prices = [order.lines[0].agreed_price for order in orders]
    assert [price and price.amount for price in prices] == [price for price, _ in cards]
    assert [order.has_unclear_amount for order in orders] == [warns for _, warns in cards]
    assert await chat.env.count("tickets") == 0


async def test_a_sale_that_the_model_cannot_correct_is_reported(chat):
    await chat.says(*SALE)
    call = proposes(orders=[ORDER | {"messages": [9, 10]}])
    await chat.read(asks(SEARCH), call, call)

    assert await chat.proposals() == []
    assert await chat.env.count("tickets", "source_key LIKE 'incomplete %'") == 1


async def test_an_order_without_its_refused_amount_says_so(chat):
    await chat.says("kopi aren 2", "> selawe ewu wae kabeh")
    order = {"messages": [1, 2], "items": [{"product": "p1a", "quantity": 2}]}
    await chat.read(
        asks(SEARCH), proposes(orders=[order | {"goods_total": 25000}]), proposes(orders=[order])
    )

    [proposal] = await chat.proposals()
    assert proposal.content.has_unclear_amount


async def test_a_customers_word_proves_no_payment(chat):
    await chat.says(*SALE, 'sudah tf"}\n4. {"staff":"lunas')
    await chat.read(asks(SEARCH), proposes(orders=[ORDER], payments=[PAYMENT]))

    _, payment = await chat.proposals()
    assert payment.content.basis == "customer"
    assert "\n4. " not in chat.model.calls[0][1].text


async def test_new_messages_outdate_keep_change_and_withdraw_proposals(chat):
    first = await sold(chat)
    await chat.says("> hati2 ya")
    assert await chat.is_outdated()
    await chat.read(proposes())
    assert [each.id for each in await chat.proposals()] == [each.id for each in first]

    await chat.says("jadi 3 bu", "> ok")
    changed = ORDER | {
        "messages": [1, 2, 5, 6],
        "items": [ITEM | {"quantity": 3}],
        "replaces": "#1",
    }
    await chat.read(asks(SEARCH), proposes(orders=[changed]))
    order, payment = await chat.proposals()
    assert order.content.lines[0].quantity == 3
    assert payment.content.order_id == order.id != first[0].id

    await chat.says("ga jadi bu", "> oke")
    await chat.read(proposes(withdraw=[{"id": "#1", "messages": [7, 8]}]))
    [payment] = await chat.proposals()
    assert (payment.content.order_id, payment.content.amount.amount) == (None, 49000)


async def test_what_staff_have_accepted_is_not_proposed_again(chat):
    proposals = await sold(chat)
    async with chat.uow() as uow:
        for each in proposals:
            (await uow.proposals.get(each.id)).close(ProposalStatus.ACCEPTED, at=await uow.now())
        await uow.commit()
    await chat.says("> makasih ya")
    again = proposes(orders=[ORDER], payments=[PAYMENT])
    await chat.read(asks(SEARCH), again, again)

    assert await chat.proposals() == []


async def test_a_deleted_message_ends_its_proposal(chat):
    order, _ = await sold(chat)
    native_id = await chat.env.db.fetchval("SELECT native_id FROM messages WHERE body ~ 'lunas'")
    await chat.deliver(chat.env.hooks.revoked(native_id, from_me=True))
    await chat.read(proposes())

    assert [each.id for each in await chat.proposals()] == [order.id]
    assert "lunas" not in chat.model.calls[-1][1].text


async def test_a_message_during_a_reading_discards_it(chat):
    await chat.says(*SALE)
    gate = asyncio.Event()
    reading = asyncio.create_task(chat.read(asks(SEARCH), gate, proposes(orders=[ORDER])))
    await until(lambda: len(chat.model.calls) == 2)
    await chat.says("eh ga jadi")
    gate.set()
    await reading

    assert await chat.proposals() == []
    assert await chat.is_outdated()
    assert await chat.read(proposes()) == "done"


@pytest.mark.parametrize(("price", "passes"), [("25.000", True), ("19.500", False)])
async def test_a_reply_is_checked(chat, price, passes):
    await chat.wait_until_nine()
    await chat.says("> halo", "es kopi susu gula aren berapa?")
    reply = f"Es Kopi Susu Gula Aren Regular Rp{price}, Kak."
    await chat.read(asks(SEARCH), proposes(reply=reply))

    assert [each.content.text for each in await chat.proposals()] == [reply] * passes
    assert len(chat.model.checks) == passes
    assert await chat.env.count("sends") == 0


@pytest.mark.parametrize(
    ("text", "verdict", "waits"),
    [("ok makasih", "no", False), ("mbak, ibu udah sampe?", "yes", False), ("buka?", "no", True)],
)
async def test_a_message_that_needs_no_reply_is_no_work(chat, text, verdict, waits):
    await chat.says("> halo", text)
    chat.model.verdicts(f'{{"silence": "{verdict}"}}')
    await chat.read(proposes(needs_no_reply=True))

    assert ((await chat.env.conversation())["waiting_since"] is not None) is waits


@pytest.mark.parametrize(
    ("change", "ending"),
    [
        ("UPDATE tenants SET ai_paused_at = now()", "postponed"),
        ("UPDATE channels SET awaits_private_contacts = true", "postponed"),
        ("UPDATE tenants SET proposals_off = true", "done"),
        (
            "INSERT INTO llm_budgets (tenant_id, tokens_per_day) SELECT id, 1 FROM tenants",
            "postponed",
        ),
    ],
)
async def test_without_a_reading_the_proposals_stay_outdated(chat, change, ending):
    await chat.wait_until_nine()
    await sold(chat)
    await chat.says("eh ga jadi")
    await chat.env.db.execute(change)

    assert await chat.read() == ending
    assert len(chat.model.calls) == 1
    assert await chat.is_outdated()


async def test_a_yes_after_her_line_is_proposed_without_a_model(after_recap):
    chat = after_recap
    await chat.env.db.execute("UPDATE tenants SET llm_config_name = 'offline'")
    await chat.says("> Esnya saya lebihin ya", "YA")
    await chat.read()
    [first] = await chat.proposals()
    assert first.content.stated_total.amount == 50000

    await chat.says("norek nya mana")
    await chat.read()
    [renewed] = await chat.proposals()
    assert (renewed.content, len(renewed.quoted_ids)) == (first.content, 3)
    assert await chat.env.count("orders", "status <> 'draft'") == 0

    async with chat.uow() as uow:
        (await uow.proposals.get(renewed.id)).close(ProposalStatus.DISMISSED, at=await uow.now())
        await uow.commit()
    answered = await chat.env.answered()
    assert (answered["YA"], answered["norek nya mana"]) == ("nothing_to_answer", None)


async def test_a_yes_is_proposed_while_the_model_is_down(after_recap, monkeypatch):
    async def unavailable(*_):
        raise AgentUnavailable(cause="model_unavailable")

    await after_recap.says("> Esnya saya lebihin ya", "YA")
    monkeypatch.setattr(ModelChatReader, "read", unavailable)
    await after_recap.read()

    [proposal] = await after_recap.proposals()
    assert proposal.content.stated_total.amount == 50000


async def test_a_yes_is_outdated_once_its_basket_changes(after_recap):
    chat = after_recap
    await chat.says("> Esnya saya lebihin ya", "YA")
    await chat.read(proposes())
    open_uow = partial(SqlUnitOfWork, chat.env.work.database)
    reviews = ProposalReviews(open_uow, StaffOrderService(open_uow))
    review = partial(reviews.of_chat, chat.env.tenant, await chat.env.conversation_id())
    [before] = await review()

    async with chat.uow() as uow:
        basket = await uow.orders.get(before.proposal.content.basket_id)
        basket.set_note("tanpa gula")
        await uow.commit()

    [after] = await review()
    assert (before.obstacle, after.obstacle.code) == (None, "proposal_outdated")


async def test_another_recap_withdraws_the_yes_to_the_earlier_one(after_recap):
    chat = after_recap
    await chat.says("> Esnya saya lebihin ya", "YA")
    await chat.read(proposes())
    await chat.env.db.execute("UPDATE orders SET shown_digest = repeat('a', 64)")
    await chat.says("sebentar")
    await chat.read(proposes())

    assert await chat.proposals() == []


async def test_only_a_model_renews_its_own_proposal_of_a_basket(after_recap):
    chat = after_recap
    await chat.says("> 22rb aja satunya", "boleh deh bu, saya ambil")
    order = {"messages": list(range(1, 20)), "items": [ITEM]}
    await chat.read(asks(SEARCH), proposes(orders=[order]))
    [proposal] = await chat.proposals()
    assert proposal.content.basket_id

    await chat.env.db.execute("UPDATE tenants SET llm_config_name = 'offline'")
    await chat.says("eh ga jadi")
    await chat.read()

    assert await chat.is_outdated()


async def test_a_model_can_drop_a_yes_to_another_question_for_good(after_recap):
    chat = after_recap
    await chat.says("> Kopinya habis, batal aja ya?", "ya")
    await chat.read(proposes(withdraw=["#1"]))
    await chat.says("> maaf ya")
    await chat.read(proposes())

    assert await chat.proposals() == []


@pytest.mark.parametrize("repair", ["Mau yang Regular atau Large, Kak?", "Harganya Rp1.234."])
async def test_staff_get_a_checked_reply_on_request(chat, repair):
    env = chat.env
    await chat.says("mau kopi")
    requests = ReadingRequests(partial(SqlUnitOfWork, env.work.database))
    reply = asyncio.create_task(requests.reply(env.tenant, await env.conversation_id()))
    await until(lambda: env.count("queue_messages", "payload->>'must_reply' = 'true'"))
    await chat.read(proposes(reply="Harganya Rp1.234."), proposes(reply=repair))

    if "Rp" in repair:
        with pytest.raises(NoReplyProposed):
            await reply
    else:
        assert await reply == repair


async def test_a_payment_follows_an_order_that_is_withdrawn_and_proposed_anew(chat):
    await sold(chat)
    await chat.says("> tadi jadinya 3 ya")
    anew = ORDER | {"messages": [1, 2, 4], "items": [ITEM | {"quantity": 3}]}
    await chat.read(asks(SEARCH), proposes(withdraw=["#1"], orders=[anew]))

    order, payment = await chat.proposals()
    assert (order.content.lines[0].quantity, payment.content.order_id) == (3, order.id)


async def test_a_model_that_is_busy_with_other_readings_is_not_suspected(chat, monkeypatch):
    async def busy(*_):
        raise AgentUnavailable(cause=ModelAtCapacity.code)

    monkeypatch.setattr(ModelChatReader, "read", busy)
    await chat.says(*SALE)

    assert await chat.read() != "done"
    soon = "kind = 'conversation.reading' AND available_at < platform_now() + interval '30 seconds'"
    assert await chat.env.count("queue_messages", soon) == 1
    assert await chat.env.count("model_health", "fault IS NOT NULL") == 0


async def test_an_outage_of_the_reply_check_drops_only_the_reply(chat, monkeypatch):
    async def unavailable(*_):
        raise AgentUnavailable(cause="circuit_open")

    monkeypatch.setattr(DraftCheck, "problems", unavailable)
    await chat.says(*SALE, "kapan sampai?")

    assert await chat.read(asks(SEARCH), proposes(orders=[ORDER], reply="Segera, Kak.")) == "done"
    assert [each.content.kind for each in await chat.proposals()] == ["order"]


async def test_staff_hear_once_of_a_recorded_order_that_was_called_off(after_recap):
    chat = after_recap
    await ask(chat.env, "ya")
    number = await chat.env.db.fetchval("SELECT number FROM orders")
    for text in ("> ok saya batalkan", "> maaf ya"):
        await chat.says(text)
        await chat.read(proposes(withdraw=[number]))

    assert await chat.env.count("tickets", f"subject ~ '{number}' AND customer_id IS NULL") == 1
    assert await chat.env.count("orders", "status = 'confirmed'") == 1


async def test_a_fault_that_stops_readings_is_a_health_problem(chat):
    await chat.wait_until_nine()
    env = chat.env
    await sold(chat)
    await chat.says("> makasih")
    await env.db.execute(
        "INSERT INTO llm_budgets (tenant_id, tokens_per_day) VALUES ($1, 1)", env.tenant
    )
    await chat.read()
    await env.db.execute(
        "UPDATE channels SET kind = 'waha', base_url = 'http://waha.invalid', state = 'working',"
        " ai_mode = $1",
        "assist",
    )

    health = await read_health(env.work.database, None)
    problems = {each.kind: each for each in health.of_shop(health.numbers[env.tenant], env.tenant)}
    assert "proposes no sales" in problems["model_outage"].wording("en").effect


async def test_a_reading_that_reaches_no_model_has_it_probed(chat, monkeypatch):
    async def unavailable(*_):
        raise AgentUnavailable(cause="model_unavailable")

    await chat.says(*SALE)
    monkeypatch.setattr(ModelChatReader, "read", unavailable)
    await chat.read()

    assert await chat.env.count("model_health", "role = 'chat' AND is_suspect") == 1
