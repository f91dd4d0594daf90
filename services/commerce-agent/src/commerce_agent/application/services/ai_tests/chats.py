"""Reads a chat as a test sees it: messages with their replies, and how it ended."""

from collections.abc import Iterable, Sequence
from datetime import timedelta
from typing import Final
from uuid import UUID

from commerce_agent.application.queries.conversation_queries import ConversationQueries, MessageRow
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.ai_test import Ending
from commerce_agent.domain.services.pricing import total_before_payment
from commerce_agent.domain.services.text.message_text import text_for_agent
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Unit
from commerce_agent.domain.value_objects.delivery import Location
from shared.kernel import limits
from shared.kernel.exact import Tally, json_number
from shared.kernel.ids import ConversationId, TenantId

_VISIT_GAP: Final = timedelta(hours=12)
"""A customer who was silent for longer begins another subject."""


async def read_visit(
    threads: ConversationQueries, tenant_id: TenantId, chat: ConversationId, up_to: UUID | None
) -> list[MessageRow]:
    """Return the customer's last visit, or the one that ends with ``up_to``, oldest first."""
    rows: list[MessageRow] = []
    cursor = None
    turns = 0
    first_asked = None
    while True:
        page = await threads.messages(tenant_id, chat, cursor=cursor)
        for row in page.data:
            up_to = None if row.id == up_to else up_to
            if up_to or row.kind != "message" or row.revoked_at:
                continue
            if row.by == "customer":
                turns += not rows or rows[0].by != "customer"
                if turns > limits.AI_TEST_MESSAGES or (first_asked or row.at) - row.at > _VISIT_GAP:
                    return rows
                first_asked = row.at
            rows.insert(0, row)
        if (cursor := page.next_cursor) is None:
            return rows


def exchanges(rows: Sequence[MessageRow]) -> tuple[tuple[str, str], ...]:
    """Pair what the customer wrote in one go with the shop's reply."""
    pairs: list[tuple[list[str], list[str]]] = []
    for row in rows:
        if row.by == "customer":
            if not pairs or pairs[-1][1]:
                pairs.append(([], []))
            pairs[-1][0].append(_as_text(row))
        elif pairs:
            pairs[-1][1].append(row.description)
    return tuple(("\n".join(asked), "\n".join(reply)) for asked, reply in pairs)


async def read_ending(uow: UnitOfWork, chat: ConversationId, rows: Sequence[MessageRow]) -> Ending:
    """Return what came of a visit, without words."""
    since = next(row.at for row in rows if row.by == "customer")
    order_id, handed_over = await uow.ai_tests.ending_of(await uow.conversations.get(chat), since)
    if order_id is None:
        return Ending(order_placed=False, handed_over=handed_over)
    order = await uow.orders.get(order_id)
    lines = sum((Tally({line.sku: line.quantity}) for line in order.lines), Tally[str]())
    total = total_before_payment(order.subtotal, order.charges).amount
    return Ending(
        order_placed=True,
        lines={sku: json_number(steps) for sku, steps in lines.items()},
        total=total,
        handed_over=handed_over,
    )


async def read_units(uow: UnitOfWork, endings: Iterable[Ending]) -> dict[str, Unit]:
    """Return the unit of each SKU that the endings name. A deleted variant has none."""
    units = {sku: NO_UNIT for ending in endings for sku in ending.lines or ()}
    products = await uow.products.find_listed(skus=list(units), names=[], lock=False)
    return units | {
        variant.sku: variant.unit for product in products for variant in product.variants
    }


def _as_text(row: MessageRow) -> str:
    """Write a pin as a map link, which sets a shipping fee as the pin did."""
    if row.content_type == "location" and "latitude" in row.content:
        return Location(row.content["latitude"], row.content["longitude"]).url
    return text_for_agent(row.content_type, row.text, row.content)
