"""Open proposals as a bank line sees them: sales and payments that are not in the books yet."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import NamedTuple, Self
from uuid import UUID

from commerce_agent.domain.entities.catalogue.variant import Variant
from commerce_agent.domain.entities.proposals.content import (
    ProposalKind,
    ProposedOrder,
    ProposedPayment,
)
from commerce_agent.domain.entities.proposals.proposal import Proposal
from commerce_agent.domain.value_objects.catalogue.prices import offer
from commerce_agent.domain.value_objects.ids import VariantId
from commerce_agent.domain.value_objects.payments import ManualMethod, PaymentMethod


class CustomersProposal(NamedTuple):
    proposal: Proposal
    customer_id: UUID
    name: str


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenProposal:
    """The fields of a proposed order or payment that the search compares."""

    id: UUID
    kind: ProposalKind
    conversation_id: UUID
    payer_id: UUID
    payer: str
    at: datetime
    """When the sale was agreed, or the money was mentioned."""
    amounts: frozenset[int]
    """What the customer may have transferred for it. Empty if only her name can point to it."""
    expects_cash: bool

    @classmethod
    def of(cls, found: CustomersProposal, dues: Mapping[UUID, frozenset[int]]) -> Self:
        """``dues`` has what each recorded or proposed order asks for."""
        proposal = found.proposal
        content = proposal.content
        if isinstance(content, ProposedOrder):
            at = content.agreed_at
            amounts = dues[proposal.id]
            expects_cash = content.payment_method is PaymentMethod.CASH
        else:
            assert isinstance(content, ProposedPayment)
            at = content.paid_at
            due = dues.get(content.order_id or proposal.id, frozenset())
            amounts = frozenset([content.amount.amount]) if content.amount else due
            expects_cash = content.method is ManualMethod.CASH
        return cls(
            id=proposal.id,
            kind=content.kind,
            conversation_id=proposal.conversation_id,
            payer_id=found.customer_id,
            payer=found.name,
            at=at,
            amounts=amounts,
            expects_cash=expects_cash,
        )


def asked_amounts(order: ProposedOrder, variants: Mapping[VariantId, Variant]) -> frozenset[int]:
    """Return a proposed order's deposit, and the total that the shop named or else an estimate."""
    total = order.stated_total.amount if order.stated_total else _estimate(order, variants)
    deposit = order.deposit.amount if order.deposit else 0
    return frozenset(amount for amount in (total, deposit) if amount > 0)


def _estimate(order: ProposedOrder, variants: Mapping[VariantId, Variant]) -> int:
    """Add up what a customer can work out from the chat and the catalogue.

    It only leads staff to the proposal, whose own price is the one that is booked.
    """
    goods = 0
    for line in order.lines:
        variant = variants.get(line.variant_id) if line.variant_id else None
        listed = offer(variant, None, line.quantity).price if variant else None
        price = line.agreed_price or listed
        if price is None:
            return 0
        goods += price.amount * line.quantity

    deal = order.deal
    if deal.goods_total:
        goods = deal.goods_total.amount
    elif deal.discount:
        goods -= deal.discount.amount
    elif deal.percent:
        goods -= goods * deal.percent // 100
    return goods + (deal.shipping_fee.amount if deal.shipping_fee else 0)
