"""Entry point of the offline model: the next tool calls, or the final reply."""

from collections.abc import Collection, Sequence
from dataclasses import replace
from functools import partial
from typing import Any, Final

from offline_model.dialogue import Dialogue
from offline_model.parsing.order_actions import OrderAction
from offline_model.policy.basket import BASKET, CHANGE_ORDER, expected
from offline_model.policy.lookups import (
    HAND_OVER,
    KNOWLEDGE,
    STATUS,
    hand_over,
    missing_lookups,
    wants_person,
)
from offline_model.policy.payments import with_payment_choice
from offline_model.policy.placed_orders import CHECK_PAYMENT, ORDERS, PAY
from offline_model.policy.sale import Sale
from offline_model.policy.shop_questions import with_shop_questions
from offline_model.policy.stock_requests import answer_stock_request
from offline_model.policy.tools import Call, MissingCalls, Tools
from offline_model.policy.vouchers import voucher_step
from offline_model.replies.answer import write_answer, write_hand_over
from offline_model.replies.formatting import Reply
from offline_model.replies.order_reply import OrderReply
from offline_model.replies.phrases import phrases

_LEFT_OUT_OF_SMALL_OFFERS: Final = (KNOWLEDGE, STATUS, ORDERS, PAY, CHECK_PAYMENT, CHANGE_ORDER)
"""An offer lacks these if the prompt holds their result, which the offline model cannot read."""


def next_step(dialogue: Dialogue, offered: Collection[str]) -> tuple[Sequence[Call], str]:
    """Return either tool calls or the reply text. Exactly one is non-empty.

    Goods, delivery and the reply go into one call of ``update_basket``, which saves model calls.
    """
    if BASKET in offered:
        offered = (*offered, *_LEFT_OUT_OF_SMALL_OFFERS)
        if step := voucher_step(dialogue, partial(_decide, offered=offered)):
            return step
    dialogue = with_payment_choice(with_shop_questions(dialogue))
    calls, text = _decide(dialogue, offered)
    actions = (action for each in dialogue.incoming for action in each.purchase.actions)
    if OrderAction.FREE_SHIPPING in actions:  # the reply needs the result's amounts
        return calls, text

    arguments: dict[str, Any] = {}
    pending = calls
    while len(pending) == 1 and pending[0].name == BASKET and "repeat" not in pending[0].args:
        arguments |= pending[0].args
        results = (*dialogue.results, expected(dialogue.results, pending[0]))
        dialogue = replace(dialogue, results=results)
        pending, reply = _decide(dialogue, offered)
        if not pending:
            return [Call(BASKET, {**arguments, "reply": reply})], ""
    return calls, text


def _decide(dialogue: Dialogue, offered: Collection[str]) -> tuple[Sequence[Call], str]:
    if reason := wants_person(dialogue):
        is_done = any(result.name == HAND_OVER for result in dialogue.results)
        if is_done or HAND_OVER not in offered:
            return [], write_hand_over(dialogue)
        return [hand_over(dialogue, reason)], ""
    tools = Tools(dialogue.results, offered)
    try:
        if reply := answer_stock_request(dialogue, tools):
            return [], reply
    except MissingCalls as error:
        return error.calls, ""
    order = OrderReply(Reply(phrases(dialogue.language)), dialogue)
    sale = Sale(dialogue, tools, order)
    missing: list[Call] = []
    try:
        sale.run()
    except MissingCalls as error:
        missing += error.calls
    lookups = missing_lookups(dialogue, sale.taken)
    missing += [call for call in lookups if tools.may_call(call) and call not in missing]
    try:
        return (missing, "") if missing else ([], write_answer(dialogue, tools, order, sale.taken))
    except MissingCalls as error:
        return error.calls, ""
