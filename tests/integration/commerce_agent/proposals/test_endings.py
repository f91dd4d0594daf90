"""A chat in which the AI only promises goods ends with a recap, or with staff told."""

from datetime import date
from functools import partial
from unittest.mock import patch

import pytest

from commerce_agent.application.services.orders.order_service import OrderService
from commerce_agent.domain.entities.proposals.proposal import ProposalStatus
from commerce_agent.domain.value_objects.delivery import PICK_UP
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from commerce_agent.infrastructure.persistence.work.kinds import KINDS
from commerce_agent.infrastructure.persistence.work.queries import (
    is_real,
    read_items,
    waits_of_chats,
)
from llm_worker.infrastructure.persistence.model_usage import ModelUsage
from tests.support.commerce.agent import gateways as gateways
from tests.support.commerce.agent import open_shop as open_shop
from tests.support.commerce.agent import provider as provider
from tests.support.commerce.consent import chat as chat
from tests.support.commerce.consent import consent
from tests.support.commerce.grocery import add_goods
from tests.support.commerce.own_number.readings import PhoneChat, proposes
from tests.support.commerce.sales import ADD, SEARCH, order
from tests.support.fakes.scripted_model import asks
from tests.support.fakes.verdicts import judged

WISH = "es kopi susu 2 ke Jl. Jambu 19"
PROMISE = "Siap Kak, meluncur ya"
THANKS = "Terima kasih, ditunggu ya"
REFUSED = '{"unsupported": ["segera kami antar"]}'
AGREES_TO_ALL = judged("right", "right", "right")
ITEM = {"product": "Es Kopi Susu Gula Aren Regular", "quantity": 2}
ORDER = {"messages": [1, 2], "items": [ITEM], "delivery": "shipping", "address": "Jl. Jambu 19"}


def cards(chat):
    return PhoneChat(chat.chat_env, chat.model)


async def goes_quiet(chat, *answers, minutes=16):
    """Let time pass and the sweep run. The model must be asked for exactly these answers."""
    await chat.wait(minutes=minutes)
    await chat.chat_env.container.sweeper.review_quiet_chats()
    assert await chat.send([], *answers) == ""


async def work(chat):
    """Return the kinds of open work, and whether the report leaves the chat out of the solved."""
    env = chat.chat_env
    days = waits_of_chats("Asia/Jakarta", date(2020, 1, 1), date(2100, 1, 1))
    async with cards(chat).uow() as uow:
        kinds = {item.kind.name for item in await read_items(uow.tx, KINDS, is_real)}
        waits = await uow.tx.connection.execute(days.select(), {"tenant": env.tenant})
        return kinds, bool(waits.all())


async def test_a_promise_without_any_tool_becomes_a_card_and_open_work(chat):
    await chat.say(WISH, PROMISE)
    await goes_quiet(chat, minutes=5)

    await goes_quiet(chat, proposes(orders=[ORDER]))
    await goes_quiet(chat)

    [card] = await cards(chat).proposals()
    assert (card.content.lines[0].quantity, card.content.delivery.address) == (2, "Jl. Jambu 19")
    assert await work(chat) == ({"agreed_orders", "proposals"}, True)
    events = await chat.chat_env.db.fetch("SELECT name FROM domain_events WHERE name ~ '^proposal'")
    assert [row["name"] for row in events] == ["proposal.created"]


@pytest.mark.parametrize(
    ("status", "is_unsolved"), [(ProposalStatus.ACCEPTED, True), (ProposalStatus.DISMISSED, False)]
)
async def test_a_decision_ends_the_work_and_only_a_real_order_stays_unsolved(
    chat, status, is_unsolved
):
    await chat.say(WISH, PROMISE)
    await goes_quiet(chat, proposes(orders=[ORDER]))
    [card] = await cards(chat).proposals()

    await cards(chat).decide(card, status)

    assert await work(chat) == (set(), is_unsolved)


async def test_a_later_message_outdates_the_card_on_a_number_without_a_mode(chat):
    await chat.say(WISH, PROMISE)
    await goes_quiet(chat, proposes(orders=[ORDER]))

    await chat.say("jadi 3 deh", PROMISE)
    assert await cards(chat).is_outdated()
    more = ORDER | {"messages": [3, 4], "items": [ITEM | {"quantity": 3}], "replaces": "#1"}
    await goes_quiet(chat, proposes(orders=[more]))
    await goes_quiet(chat)

    [card] = await cards(chat).proposals()
    assert (card.content.lines[0].quantity, card.asks) == (3, True)


async def test_a_spent_budget_delays_the_reading(chat):
    await chat.say(WISH, PROMISE)
    with patch.object(ModelUsage, "is_over_budget", return_value=True):
        await goes_quiet(chat)

    await goes_quiet(chat, proposes(orders=[ORDER]))

    assert len(await cards(chat).proposals()) == 1


async def test_a_browsing_chat_is_read_once_and_small_talk_never(chat):
    await chat.say("halo, buka?", "Halo Kak, ada yang bisa dibantu?")
    await goes_quiet(chat)

    await chat.say("ada kopi susu?", "Ada, Kak.")
    await goes_quiet(chat, proposes())
    await goes_quiet(chat, minutes=60)

    assert await work(chat) == (set(), False)


async def test_a_saved_address_earns_a_reading_but_alerts_nobody(chat):
    chat.model.planted_verdict = AGREES_TO_ALL
    await chat.say("halo, buka?", "Buka, Kak.")
    await chat.chat_env.db.execute("UPDATE customers SET address = 'Jl. Jambu 19'")

    await goes_quiet(chat, proposes())

    assert await work(chat) == (set(), False)


async def test_a_placed_order_and_a_waiting_recap_need_no_reading(chat):
    await chat.recap()
    await goes_quiet(chat)
    await chat.say("ya")
    await chat.say("makasih, jam 5 saya ke sana", "Sama-sama, Kak.")

    await goes_quiet(chat)

    assert "agreed_orders" not in (await work(chat))[0]


@pytest.mark.parametrize(
    ("days", "text", "is_read"),
    [
        (0, "es kopi susu yang 2 itu sudah jadi?", False),
        (0, "bisa tambah kopi susu 1?", True),
        (3, "pesanan saya bisa diambil jam 5?", False),
        (3, "kayak biasa 2 ya", True),
    ],
)
async def test_after_an_order_only_a_further_wish_is_read(chat, days, text, is_read):
    await chat.place()
    await chat.chat_env.db.execute("UPDATE orders SET expires_at = expires_at + interval '9 days'")
    await goes_quiet(chat)
    await chat.wait(days=days)
    await chat.send([])
    await chat.say(text, "Baik, Kak.")
    calls = len(chat.model.calls)

    await goes_quiet(chat, *[proposes()] * is_read)

    assert len(chat.model.calls) - calls == is_read
    assert (await chat.chat_env.conversation())["unchecked_since"] is None


async def test_a_left_basket_is_read_and_keeps_its_reminder(chat):
    await chat.say("mau yang manis", asks(SEARCH), asks(ADD), "Lanjut pesan?")
    planned = await chat.chat_env.db.fetch("TABLE follow_ups")
    await chat.say("nanti dulu", "Baik, Kak.")

    await goes_quiet(chat, proposes())

    assert await chat.status() == "draft"
    assert await chat.chat_env.db.fetch("TABLE follow_ups") == planned


async def test_a_reading_that_fails_gives_staff_the_chat_and_is_not_repeated(chat):
    await chat.say(WISH, PROMISE)

    await goes_quiet(chat, *([proposes(orders=[ORDER | {"items": [ITEM | {"product": "x"}]}])] * 2))
    await goes_quiet(chat, minutes=60)

    assert await work(chat) == ({"agreed_orders"}, True)


async def test_a_reading_cannot_take_grams_for_kilos(chat):
    await add_goods(chat.chat_env)
    await chat.say("telur 250 gram ke Jl. Jambu 19", PROMISE)
    wrong, right = ([ORDER | {"items": [{"product": "Telur", "quantity": n}]}] for n in (250, 0.25))

    await goes_quiet(chat, proposes(orders=wrong), proposes(orders=right))

    [card] = await cards(chat).proposals()
    [line] = card.content.lines
    assert line.unit.to_number(line.quantity) == 0.25


@pytest.mark.parametrize(
    ("text", "kinds"),
    [("telornya sekilo", {"agreed_orders"}), ("ada kopi susu?", set())],
)
async def test_a_model_that_failed_its_test_cannot_say_that_nothing_was_ordered(chat, text, kinds):
    chat.model.planted_verdict = AGREES_TO_ALL
    await chat.say(text, PROMISE)

    await goes_quiet(chat, proposes())

    assert (await work(chat))[0] == kinds


@pytest.mark.parametrize(
    "change",
    ["UPDATE tenants SET proposals_off = true", "UPDATE conversations SET owner = 'person'"],
)
async def test_some_chats_are_not_read(chat, change):
    await chat.say(WISH, PROMISE)
    await chat.chat_env.db.execute(change)

    await goes_quiet(chat)

    assert (await chat.chat_env.conversation())["unchecked_since"] is None
    assert await work(chat) == (set(), False)


async def test_a_refused_order_ends_in_the_recap_of_its_basket(chat):
    await chat.say("es kopi susu 2", asks(SEARCH), asks(ADD), "Lanjut pesan?")
    env = chat.chat_env
    orders = OrderService(partial(SqlUnitOfWork, env.work.database), None)
    await orders.set_delivery(env.tenant, (await order(env))["id"], PICK_UP)

    reply = await chat.say("ya", "Pesanan sudah kami konfirmasi, Kak.", THANKS)

    assert reply.startswith(THANKS)
    assert "*YA*" in reply
    await chat.say("ya")
    assert await chat.status() == "confirmed"


async def test_a_refused_confirmation_of_a_basket_without_delivery_is_open_work(chat):
    await chat.say("es kopi susu 2", asks(SEARCH), asks(ADD), "Lanjut pesan?")

    await chat.say("ya", consent("ya"), THANKS)
    await chat.wait(minutes=11)

    assert await work(chat) == ({"agreed_orders"}, True)


@pytest.mark.parametrize(
    ("text", "slip", "verdicts", "is_work"),
    [
        ("ya", consent("ya"), [], True),
        ("ya", "Baik, segera kami antar.", [REFUSED], True),
        ("kopi susu 2 bisa sampai kapan?", "Baik, segera kami antar.", [REFUSED], False),
    ],
)
async def test_a_refused_order_without_a_basket_is_open_work_until_one_is_placed(
    chat, text, slip, verdicts, is_work
):
    chat.model.verdicts(*verdicts)
    await chat.say(text, slip, THANKS)
    await chat.say("makasih", "Sama-sama, Kak.")
    await chat.wait(minutes=11)
    assert ("agreed_orders" in (await work(chat))[0]) == is_work

    await chat.place()
    await chat.wait(minutes=11)
    assert "agreed_orders" not in (await work(chat))[0]


async def test_a_repeated_confirmation_and_a_real_no_alert_nobody(chat):
    await chat.recap()
    chat.model.verdicts('{"consent": "no"}')
    assert "*YA*" in await chat.say("ntar dulu deh", consent("ntar dulu deh"), "Baik, Kak.")
    assert (await chat.chat_env.conversation())["agreed_at"] is None

    await chat.say("ya")
    assert await chat.say("oke", consent("oke"), "Sama-sama, Kak.") == "Sama-sama, Kak."
    assert (await chat.chat_env.conversation())["agreed_at"] is None


@pytest.mark.quick
async def test_a_checker_that_always_agrees_places_and_cancels_nothing(chat):
    model = chat.model
    model.planted_verdict = AGREES_TO_ALL
    await chat.recap()
    assert model.doubt_tests == 1

    model.verdicts('{"consent": "yes"}')
    words = "ntar dulu deh, nunggu bapak"
    assert "*YA*" in await chat.say(words, consent(words), "[[order]]")
    assert await chat.status() == "draft"

    await chat.say("ya")
    cancel = asks(("cancel_order", {}))
    await chat.say("kalau batal kena biaya ga", cancel, "Sebentar, Kak.")
    assert await chat.status() == "confirmed"


async def test_a_checker_that_always_agrees_is_tested_first_and_silences_nothing(chat):
    chat.model.planted_verdict = AGREES_TO_ALL
    chat.model.verdicts('{"silence": "yes"}')
    silent = asks(("stay_silent", {"reason": "closing"}))

    assert await chat.say("gas 3kg masih ada", silent, "Tidak ada, Kak.") == "Tidak ada, Kak."
    assert chat.model.doubt_tests == 1


@pytest.mark.parametrize("has_passed", [True, False])
async def test_only_a_model_that_passed_its_test_ends_a_wait_for_staff(chat, has_passed):
    if not has_passed:
        chat.model.planted_verdict = AGREES_TO_ALL
    await chat.chat_env.db.execute("UPDATE channels SET ai_mode = 'assist'")
    phone = cards(chat)
    await phone.says("halo", "> halo juga", "gas 3kg masih ada")

    assert await phone.read(proposes(needs_no_reply=True)) == "done"

    assert ((await chat.chat_env.conversation())["waiting_since"] is None) == has_passed
