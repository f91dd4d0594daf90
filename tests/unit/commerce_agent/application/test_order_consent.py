"""Only a yes to a recap that the customer has read places an order."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from types import SimpleNamespace
from typing import Any
from unittest.mock import AsyncMock

import pytest

from commerce_agent.application.agent_tools.confirmation import (
    NotAgreed,
    ProposedConsent,
    confirmed_recap,
    unquoted_customer_text,
)
from commerce_agent.application.agent_tools.context import Consent
from commerce_agent.application.ports.turns.background import Background
from commerce_agent.application.ports.turns.shop_agent import (
    CustomerMessageStep,
    HistoryMessage,
    PendingRecap,
    Question,
)
from commerce_agent.domain.value_objects.ids import MessageId, OrderId
from commerce_agent.domain.value_objects.orders.selling import Recap
from commerce_agent.domain.value_objects.payments import PaymentMethod
from shared.kernel.ids import new_id
from tests.support.commerce.entities import RULE, a_draft

AT = datetime(2026, 11, 24, 3, 0, tzinfo=UTC)
QUESTION = Question(order_id=OrderId(new_id()), recap=Recap.of("2 coffees"))
ASKED = PendingRecap(question=QUESTION, at=AT, native_ids=("RECAP",))


def customer_step(text: str, *, after: float = 5, **more: Any) -> CustomerMessageStep:
    return CustomerMessageStep(
        message_id=MessageId(new_id()), text=text, at=AT + timedelta(seconds=after), **more
    )


@pytest.mark.parametrize(
    "texts",
    [
        ["ya"],
        [QUESTION.recap.code],
        ["ok lanjut", "makasih kak"],
        ["[in reply to: 🧾 Ringkasan pesanan]\nya"],
    ],
)
def test_a_plain_yes_agrees(texts: list[str]) -> None:
    said = [customer_step(text, reply_to="RECAP" if text[0] == "[" else None) for text in texts]
    assert confirmed_recap(ASKED, said) == QUESTION


@pytest.mark.parametrize(
    "said",
    [
        [],
        [customer_step("ya tapi jadi 3")],
        [customer_step("ya"), customer_step("eh jadi 3 ya")],
        [customer_step("[in reply to: Mau kopi?]\nya", reply_to="OLDER")],
        [customer_step("ya", after=-1)],
        [customer_step("jadi 3", after=-1), customer_step("ya")],
        [customer_step("ya", content_type="image")],
        [customer_step("makasih")],
    ],
)
def test_anything_else_is_for_the_model(said: list[CustomerMessageStep]) -> None:
    assert confirmed_recap(ASKED, said) is None


def test_a_yes_may_repeat_where_the_order_goes() -> None:
    said = [customer_step("iya, ambil di toko ya")]
    assert confirmed_recap(replace(ASKED, delivery="pick_up"), said) == QUESTION
    assert confirmed_recap(replace(ASKED, delivery="shipping"), said) is None


def test_without_a_recap_there_is_nothing_to_agree_to() -> None:
    assert confirmed_recap(None, [customer_step("ya")]) is None


RECAP = f"🧾 Ringkasan\nBalas *YA* atau *{QUESTION.recap.code}* untuk memesan."
LATER = replace(ASKED, superseded_at=AT)


def chat_with(*shop: tuple[str, str]) -> tuple[HistoryMessage, ...]:
    """Return the recap, a side question, and the shop's messages, two seconds apart."""
    said = [("ai", RECAP), ("customer", "melar ga?"), *shop]
    return tuple(
        HistoryMessage(by=by, text=text, at=AT + timedelta(seconds=2 * index))
        for index, (by, text) in enumerate(said)
    )


async def verify_with_yes(heard, *, asked=ASKED, history=None, quote=None, methods=()) -> str:
    """Verify messages that the checking model takes for a yes."""
    context = SimpleNamespace(
        customer_text=unquoted_customer_text(heard),
        written="",
        currency="IDR",
        language="id",
        customer_messages=heard,
        now=AT,
        blocks=(),
        background=Background(),
        history=history or chat_with()[:1],
        payment_settings=SimpleNamespace(methods=methods),
        ask_consent=AsyncMock(return_value=Consent.YES),
    )
    order = a_draft()
    order.set_payment_method(asked.payment_method)
    order.show(RULE, at=AT)
    return await ProposedConsent().verify(context, asked, order, quote)


@pytest.mark.parametrize(
    "text", ["oke kak aku tf dulu ya", "tomorrow is fine, go ahead", "iya kan td udh gas"]
)
async def test_no_word_overrules_the_checking_model_or_becomes_the_note(text) -> None:
    asked = replace(ASKED, payment_method=PaymentMethod.LINK)
    assert await verify_with_yes([customer_step(text)], asked=asked) == ""


@pytest.mark.parametrize(
    ("text", "more"),
    [
        ("hajar", {"quote": "oke"}),
        ("ya cod", {"asked": replace(ASKED, payment_method=PaymentMethod.LINK)}),
        (
            "oke aku tf dulu",
            {
                "asked": replace(ASKED, payment_method=PaymentMethod.QRIS),
                "methods": (PaymentMethod.QRIS, PaymentMethod.BANK_TRANSFER),
            },
        ),
        ("hajar", {"asked": LATER, "history": chat_with(("staff", "jadi 45rb ya"))}),
        ("hajar", {"asked": replace(ASKED, at=AT + timedelta(seconds=9))}),
    ],
)
async def test_facts_overrule_the_checking_model(text, more) -> None:
    with pytest.raises(NotAgreed):
        await verify_with_yes([customer_step(text)], **more)


@pytest.mark.parametrize("kind", ["image", "location"])
async def test_a_picture_or_pin_overrules_the_checking_model(kind) -> None:
    with pytest.raises(NotAgreed, match="picture or pin"):
        await verify_with_yes([customer_step("oke"), customer_step("[x]", content_type=kind)])
