"""A sale that the owner agreed on her phone. Its proposal is written here, not by a model."""

from datetime import datetime, timedelta
from typing import Final

from ai_platform.demo.history.chats import Chats
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.proposals.content import ProposedLine, ProposedOrder
from commerce_agent.domain.entities.proposals.proposal import Proposal
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.catalogue.options import line_amount
from commerce_agent.domain.value_objects.delivery import PICK_UP
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.money import Money

_AGE: Final = timedelta(minutes=15)
_UNITS_BY_SKU: Final = {"KU-GRN": 0.5, "RP-CRO": 2}
_EXCHANGES: Final = (
    ("Teh, granola setengah kilo sama croissant mentega 2 ya", "Ada, Kak. Semuanya {total}"),
    ("Oke jadi, nanti saya ambil", "Siap, saya sisihkan ya"),
)


async def play_phone_sale(
    uow: SqlUnitOfWork, chats: Chats, chat: Conversation, *, currency: str, now: datetime
) -> Proposal:
    """Add the sale's messages to a chat, and return its sample proposal."""
    products = await uow.products.find_listed(skus=list(_UNITS_BY_SKU), names=(), lock=False)
    by_sku = {each.sku: (product, each) for product in products for each in product.variants}
    lines = []
    total = Money(0, currency)
    for sku, units in _UNITS_BY_SKU.items():
        product, variant = by_sku[sku]
        line = ProposedLine(
            name=product.name,
            quantity=variant.unit.to_steps(units),
            product_id=product.id,
            variant_id=variant.id,
            unit=variant.unit,
        )
        lines.append(line)
        total += line_amount(variant.price, line.quantity)

    total_text = format_money(total, "id")
    exchanges = [(message, reply.format(total=total_text)) for message, reply in _EXCHANGES]
    quoted_ids = chats.play_on_phone(chat, exchanges, at=now - _AGE)
    order = ProposedOrder(
        lines=tuple(lines),
        delivery=PICK_UP,
        agreed_at=chat.last_message_at or now,
        stated_total=total,
        is_sample=True,
    )
    return Proposal.create(
        tenant_id=chat.tenant_id,
        conversation_id=chat.id,
        content=order,
        quoted_ids=quoted_ids,
        at=now,
    )
