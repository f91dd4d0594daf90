"""Open proposals as a bank line sees them: sales and payments that are not in the books yet."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import NamedTuple, Self
from uuid import UUID

from commerce_agent.domain.entities.catalogue.variant import Variant
from commerce_agent.domain.entities.proposals.content import (
    ProposalKind,
    ProposedLine,
    ProposedOrder,
    ProposedPayment,
)
from commerce_agent.domain.entities.proposals.proposal import Proposal
from commerce_agent.domain.services.proposals.estimates import estimate_goods, estimate_total
from commerce_agent.domain.value_objects.catalogue.prices import offer
from commerce_agent.domain.value_objects.ids import VariantId
from commerce_agent.domain.value_objects.payments import ManualMethod, PaymentMethod
from shared.kernel.money import Price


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
    """The amounts that the customer may have sent. Empty if only her name can point to it."""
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
    """Return a proposed order's deposit, and the total that the shop named or else an estimate.

    The estimate has the agreed or catalogue prices, without options, vouchers or tax.
    """
    goods = estimate_goods(order.lines, [_list_price(line, variants) for line in order.lines])
    total = order.stated_total or estimate_total(goods, order.deal)
    return frozenset(asked.amount for asked in (total, order.deposit) if asked and asked.amount > 0)


def _list_price(line: ProposedLine, variants: Mapping[VariantId, Variant]) -> Price | None:
    variant = variants.get(line.variant_id) if line.variant_id else None
    return offer(variant, None, line.quantity).price if variant else None
