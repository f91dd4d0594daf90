"""Keeps the goods that a customer has asked for with her basket, until she chooses or drops them.

The model names the lines that it must ask about. Code adds each line of a searched list that the
model has left out of the basket, so that a slip cannot shorten an order.
"""

import re
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass, replace
from functools import partial
from typing import Final, TypeAlias
from uuid import UUID

from commerce_agent.application.agent_tools import order_results
from commerce_agent.application.agent_tools.confirmation import last_reply
from commerce_agent.application.agent_tools.context import (
    AgentContext,
    Consent,
    ErrorResult,
    ToolOutcome,
    error_result,
    with_leading_blocks,
)
from commerce_agent.application.agent_tools.free_text import adds_no_claim, validate_free_text
from commerce_agent.application.ports.catalogue import CatalogueSearch
from commerce_agent.application.ports.turns.actions import CallOutcome
from commerce_agent.application.queries.product_queries import ProductRow
from commerce_agent.application.services.orders.order_service import OrderService
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.customer_texts.open_lines import dropped_text
from commerce_agent.domain.services.intents.consent import is_quote
from commerce_agent.domain.services.intents.order_confirmation import is_plain_yes
from commerce_agent.domain.services.reply_check.vocabulary import UNIT
from commerce_agent.domain.value_objects.ids import ProductId
from commerce_agent.domain.value_objects.orders.open_line import LineOpen, OpenLine
from commerce_agent.domain.value_objects.replies import Block

_DROPPED: Final = "dropped"
"""The name of the block that names the lines which were dropped without a verdict."""
_MAX_CANDIDATES: Final = 50
_ASK: Final = (
    "Saved, but there is no recap while a line is open. Ask only about the open lines. If they"
    " have settled one, or do not want it, call update_basket with `open` without it."
)


Finish: TypeAlias = Callable[[AgentContext, Order], Awaitable[ToolOutcome | None]]
"""Does the rest of a call whose items are saved."""


@dataclass(frozen=True, slots=True)
class OpenLinesCall:
    """What a call of ``update_basket`` says about the open lines."""

    named: Sequence[str] | None
    """The model's whole list, if it gave one."""
    has_items: bool
    address: str


@dataclass(frozen=True, slots=True)
class OpenLines:
    orders: OrderService
    search: CatalogueSearch

    async def settle(
        self, context: AgentContext, basket: Order, call: OpenLinesCall, finish: Finish
    ) -> ToolOutcome | None:
        """Save the lines that are open now, and ``finish`` the call.

        While a line is open, the basket takes the place of a recap or a question of code's.
        Raises `UnsafeFreeText`.
        """
        known = [*basket.open_lines, *_left_out(context, basket, call.address)]
        if call.named is None:
            lines = known
            # new goods may have settled a line without being among its candidates
            is_unexpected = call.has_items or len(known) > len(basket.open_lines)
        else:
            lines = [await self._line(context, each, _take(known, each)) for each in call.named]
            kept, unsure = await _judge(context, known)
            lines += kept
            is_unexpected = bool(kept)
            if unsure:
                finish = partial(_with_notice, dropped_text(unsure, context.language), finish)

        if (distinct := tuple(dict.fromkeys(lines))) != basket.open_lines:
            basket = await self.orders.set_open_lines(
                context.tenant_id, basket.id, distinct, fence=context.effect()
            )
        outcome = await finish(context, basket)
        if outcome is None or not lines:
            return outcome
        return _with_open_lines(context, basket, outcome, is_unexpected=is_unexpected)

    async def _line(self, context: AgentContext, words: str, known: OpenLine | None) -> OpenLine:
        """Build a line with the model's words, which read better than a search's query."""
        if known is None:
            search = partial(self.search.search, context.tenant_id, limit=_MAX_CANDIDATES)
            found = await search(words)
            if found.near and (goods := _without_quantity(words, found.products)):
                found = await search(goods)
            known = OpenLine(words, () if found.near else tuple(e.id for e in found.products))
        return replace(known, words=validate_free_text(context, words))


def _without_quantity(words: str, similar: Sequence[ProductRow]) -> str:
    """Remove a count such as "3 batang", also in a unit of the similar goods. "12 mm" is a size."""
    units = {re.escape(variant.unit.name) for row in similar for variant in row.variants} - {""}
    count = rf"\b\d+(?:[.,]\d+)?\s?(?:{'|'.join((UNIT, *units))})\b"
    return re.sub(count, "", words, flags=re.IGNORECASE | re.VERBOSE).strip()


def _with_open_lines(
    context: AgentContext, basket: Order, outcome: ToolOutcome, *, is_unexpected: bool
) -> ToolOutcome:
    """Leave one question. An error keeps back a reply that the model wrote for a recap."""
    if outcome.kind is CallOutcome.ASKED_CUSTOMER:
        notices = (block for block in outcome.blocks if block.name == _DROPPED)
        outcome = order_results.basket(context, basket)
        outcome = replace(outcome, blocks=(*notices, *outcome.blocks))
    if not is_unexpected or isinstance(outcome.result, ErrorResult):
        return outcome
    words = [line.words for line in basket.open_lines]
    return replace(outcome, result=error_result(LineOpen.code, _ASK, open=words))


async def _with_notice(
    text: str, finish: Finish, context: AgentContext, basket: Order
) -> ToolOutcome | None:
    """Put a block before those of the outcome, also of one that an effect journals."""
    notice = Block(name=_DROPPED, text=text)
    outcome = await finish(with_leading_blocks(context, notice), basket)
    return outcome and replace(outcome, blocks=(notice, *outcome.blocks))


async def _judge(
    context: AgentContext, closed: Sequence[OpenLine]
) -> tuple[list[OpenLine], list[OpenLine]]:
    """Of the lines that the model closes, list those that stay open and those without a verdict."""
    kept, unsure = [], []
    for line in closed:
        verdict = await context.ask_dropped(
            line.words, last_reply(context.history), context.customer_text
        )
        # a bare "oke" chooses nothing
        if verdict is Consent.NO or (
            verdict is Consent.UNSURE and is_plain_yes(context.customer_text, "")
        ):
            kept.append(line)
        elif verdict is Consent.UNSURE:
            unsure.append(line)
    return kept, unsure


def _left_out(context: AgentContext, basket: Order, address: str) -> list[OpenLine]:
    """List the lines of this turn's searches of which the basket has no product.

    Code's own search can take a street for goods, as in "Jl. Pasir Putih".
    """
    held = {str(line.product_id) for line in basket.lines}
    stored = list(basket.open_lines)
    return [
        OpenLine(_safe(context, query), tuple(ProductId(UUID(each)) for each in ids))
        for query, ids in context.listed.items()
        if held.isdisjoint(ids) and not is_quote(query, address) and not _take(stored, query)
    ]


def _safe(context: AgentContext, query: str) -> str:
    """Hide a query with a link, an amount or a claim of the model's, because a block shows it."""
    return query if adds_no_claim(query, context.written, currency=context.currency) else "…"


def _take(lines: list[OpenLine], words: str) -> OpenLine | None:
    """Remove and return the line with these words, which may have gained or lost a quantity."""
    same = (line for line in lines if line.words == words)
    similar = (e for e in lines if is_quote(e.words, words) or is_quote(words, e.words))
    if found := next(same, None) or next(similar, None):
        lines.remove(found)
    return found
