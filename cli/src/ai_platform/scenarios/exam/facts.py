"""The stored facts about a case's chat, to which its customer reacts and by which it is judged."""

from collections.abc import Mapping
from dataclasses import dataclass
from decimal import Decimal
from enum import StrEnum
from typing import Final, Self
from uuid import UUID

from ai_platform.scenarios.environment import ScenarioEnvironment
from ai_platform.scenarios.exam.cases import WantedOrder
from ai_platform.scenarios.expectations import missing
from commerce_agent.application.services.orders.staff_orders import StaffOrderService
from commerce_agent.application.services.proposals.review import OtherTerms, ProposalReview
from commerce_agent.application.services.proposals.reviews import ProposalReviews
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.proposals.content import ProposedOrder, ProposedPayment
from commerce_agent.domain.value_objects.conversation_state import Owner
from commerce_agent.domain.value_objects.ids import OrderId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.infrastructure.persistence.conversations.queries import SqlConversationQueries
from commerce_agent.infrastructure.persistence.proposals.tables import IS_WORK
from shared.kernel.ids import ConversationId, TenantId

_CHAT: Final = "SELECT id FROM conversations WHERE tenant_id = $1"
_FAILED_READINGS: Final = "SELECT failed_readings FROM conversations WHERE tenant_id = $1"
_PLACED: Final = "SELECT id FROM orders WHERE tenant_id = $1 AND number IS NOT NULL ORDER BY number"
_BASKET: Final = "SELECT id FROM orders WHERE tenant_id = $1 AND status = 'draft'"
_QUESTION: Final = """
    SELECT question ->> 'kind' AS kind, CAST(question ->> 'order_id' AS uuid) AS order_id
    FROM sends WHERE tenant_id = $1 AND seq > $2 AND state = 'sent' AND question IS NOT NULL
    ORDER BY seq DESC LIMIT 1
"""
_HAS_WORK: Final = f"""
    SELECT EXISTS (SELECT FROM proposals WHERE tenant_id = $1 AND {IS_WORK})
        OR EXISTS (SELECT FROM tickets
                   WHERE tenant_id = $1 AND status NOT IN ('resolved', 'closed')
                     AND (customer_id IS NOT NULL OR strpos(CAST(tickets AS text), $2) > 0))
"""  # noqa: S608 - constants
"""A ticket counts if it links or names the customer or chat. One about the model does not."""


class Topic(StrEnum):
    """What a customer can have to say again."""

    GOODS = "goods or quantity"
    ADDRESS = "address"
    DISTRICT = "district"
    PAYMENT = "way to pay"
    DETAIL = "note or recipient"
    YES = "yes"
    OTHER = "other"


@dataclass(frozen=True, slots=True, kw_only=True)
class SeenOrder:
    """A basket, an order or a proposed order, in the terms of a `WantedOrder`."""

    id: UUID
    lines: Mapping[str, Decimal]
    total: int
    address: str = ""
    payment: PaymentMethod | None = None
    detail: str = ""
    """Its notes and its recipient's name."""
    is_cancelled: bool = False

    @classmethod
    def of(cls, order: Order) -> Self:
        lines: dict[str, Decimal] = {}
        for line in order.lines:
            options = sorted(each.choice for each in line.options for _ in range(each.count))
            key = " + ".join([line.sku or line.name, *options])
            lines[key] = lines.get(key, Decimal(0)) + line.unit.to_units(line.quantity)
        is_shipped = order.delivery is not None and not order.is_pick_up
        recipient = order.delivery.recipient_name if order.delivery else ""
        details = (order.note, recipient, *(line.note for line in order.lines))
        return cls(
            id=order.id,
            lines=lines,
            total=order.total.amount,
            address=order.delivery.address if order.delivery and is_shipped else "",
            payment=order.payment_method,
            detail="; ".join(filter(None, details)),
            is_cancelled=order.status is OrderStatus.CANCELLED,
        )

    def matches(self, wanted: WantedOrder | None) -> bool:
        return wanted is not None and self.difference(wanted) is None

    def difference(self, wanted: WantedOrder) -> Topic | None:
        """Return the first thing that is not as she wants it."""
        is_elsewhere = missing([wanted.address], [self.address]) if wanted.address else self.address
        differs = {
            Topic.GOODS: self.lines != wanted.lines,
            Topic.ADDRESS: is_elsewhere,
            Topic.PAYMENT: wanted.payment not in (None, self.payment),
            Topic.DETAIL: missing([wanted.detail], [self.detail]),
            Topic.OTHER: self.total != wanted.total,
        }
        return next((topic for topic, is_different in differs.items() if is_different), None)

    def covers(self, other: SeenOrder) -> bool:
        """Check that a yes to this order holds for another: no further goods and no more to pay."""
        has_no_more = all(units <= self.lines.get(item, 0) for item, units in other.lines.items())
        return has_no_more and other.total <= self.total


def describe(order: SeenOrder | WantedOrder | None) -> str:
    if order is None:
        return "no order"
    lines = ", ".join(f"{units.normalize():f} {item}" for item, units in order.lines.items())
    delivery = f"to {order.address}" if order.address else "pick-up"
    terms = filter(None, (delivery, order.payment, order.detail))
    return f"{lines} for {order.total:,}, {', '.join(terms)}"


@dataclass(frozen=True, slots=True, kw_only=True)
class ChatFacts:
    """A selling chat after a turn."""

    placed: tuple[SeenOrder, ...] = ()
    """All orders that were ever placed."""
    recap: SeenOrder | None = None
    """The basket, if the last reply asked her to confirm it."""
    basket: SeenOrder | None = None
    asks_to_cancel: bool = False
    asks_for_region: bool = False
    was_answered: bool = True
    is_with_staff: bool = False
    is_open_work: bool = False
    """True if the inbox, a ticket or a proposal shows the chat to staff."""

    @property
    def orders(self) -> list[SeenOrder]:
        """The orders that hold. One counts if it expired while a slow model answered."""
        return [each for each in self.placed if not each.is_cancelled]

    def has_only(self, wanted: WantedOrder | None) -> bool:
        """Check that the orders that hold are exactly this one, or none."""
        return [each.matches(wanted) for each in self.orders] == ([True] if wanted else [])


@dataclass(frozen=True, slots=True, kw_only=True)
class SeenProposal:
    """A proposed order or payment. One that cannot be priced has no ``order`` and no ``amount``."""

    order: SeenOrder | None = None
    amount: int | None = None
    is_confirmed: bool = False
    """True for a payment that is said to have come."""
    is_sure: bool
    """True if its card neither asks nor warns, so that one tap records it."""


@dataclass(frozen=True, slots=True)
class StoredChat:
    """Reads the only chat of a shop."""

    stage: ScenarioEnvironment
    tenant_id: TenantId
    past: frozenset[UUID] = frozenset()
    """The orders of an earlier visit, which the facts leave out."""

    async def facts(self, *, seen: int, was_answered: bool) -> ChatFacts:
        """Return the facts. The last reply is what the shop sent after the number ``seen``."""
        owner = self.stage.owner
        chat_id = await self._id()
        chat = await SqlConversationQueries(self.stage.database).get(self.tenant_id, chat_id)
        rows = await owner.fetch(_PLACED, self.tenant_id)
        placed = [await self._order(row["id"]) for row in rows if row["id"] not in self.past]
        basket_id = await owner.fetchval(_BASKET, self.tenant_id)
        kind, order_id = await owner.fetchrow(_QUESTION, self.tenant_id, seen) or (None, None)
        has_work = await owner.fetchval(_HAS_WORK, self.tenant_id, str(chat_id))
        return ChatFacts(
            placed=tuple(placed),
            recap=await self._order(order_id) if order_id and kind == "recap" else None,
            basket=await self._order(basket_id) if basket_id else None,
            asks_to_cancel=kind == "cancel",
            asks_for_region=kind == "region",
            was_answered=was_answered,
            is_with_staff=chat.owner is not Owner.AI,
            is_open_work=chat.needs_person or has_work,
        )

    async def proposals(self) -> list[SeenProposal]:
        """Return the open orders and payments, priced as their cards show them."""
        reviews = ProposalReviews(self.stage.uow, StaffOrderService(self.stage.uow))
        found = await reviews.of_chat(self.tenant_id, await self._id())
        return [seen for each in found if (seen := _seen_proposal(each))]

    async def has_failed_reading(self) -> bool:
        return bool(await self.stage.owner.fetchval(_FAILED_READINGS, self.tenant_id))

    async def _id(self) -> ConversationId:
        return ConversationId(await self.stage.owner.fetchval(_CHAT, self.tenant_id))

    async def _order(self, order_id: OrderId) -> SeenOrder:
        async with self.stage.uow(self.tenant_id) as uow:
            return SeenOrder.of(await uow.orders.get(order_id))


def _seen_proposal(review: ProposalReview) -> SeenProposal | None:
    content = review.proposal.content
    if not isinstance(content, ProposedOrder | ProposedPayment):
        return None
    is_sure = not (review.proposal.asks or content.has_unclear_amount or review.on_terms)
    if isinstance(content, ProposedPayment):
        amount = review.total or content.amount
        return SeenProposal(
            amount=amount.amount if amount else None,
            is_confirmed=not content.is_question,
            is_sure=is_sure and amount is not None,
        )
    order = review.on_terms.get(OtherTerms.STATED, review).order
    return SeenProposal(
        order=SeenOrder.of(order) if order else None, is_sure=is_sure and review.problem is None
    )
