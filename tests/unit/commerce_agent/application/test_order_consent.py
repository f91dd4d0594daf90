"""Only a plain yes to a recap that the customer has read places an order."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from commerce_agent.application.agent_tools.confirmation import confirmed_recap
from commerce_agent.application.ports.turns.shop_agent import (
    CustomerMessageStep,
    PendingRecap,
    Question,
)
from commerce_agent.domain.value_objects.ids import MessageId, OrderId
from commerce_agent.domain.value_objects.selling import Recap
from shared.kernel.ids import new_id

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
