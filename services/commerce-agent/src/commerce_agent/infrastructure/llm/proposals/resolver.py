"""Turns the arguments of ``propose`` into proposals, and refuses those that the chat lacks."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from datetime import datetime, time
from typing import Final
from uuid import UUID
from zoneinfo import ZoneInfo

from commerce_agent.application.agent_tools.basket_lines import get_variant
from commerce_agent.application.agent_tools.context import AgentContext, as_result
from commerce_agent.application.agent_tools.deals.proposals import deal_terms, to_money
from commerce_agent.application.agent_tools.products.quantities import full_name, to_steps
from commerce_agent.application.ports.readings import ChatToRead, Reading
from commerce_agent.application.queries.product_queries import ProductQueries
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.proposals.content import (
    ProposedLine,
    ProposedOrder,
    ProposedPayment,
)
from commerce_agent.domain.entities.proposals.proposal import Proposal
from commerce_agent.domain.services.catalogue.option_choice import OptionRequest, count_repeats
from commerce_agent.domain.services.orders.changes import require_changeable
from commerce_agent.domain.services.proposals.evidence import (
    Unfounded,
    UnwrittenAmount,
    has_customers_amount,
    require_evidence,
    require_new,
)
from commerce_agent.domain.services.proposals.transcript import TranscriptLine
from commerce_agent.domain.value_objects.catalogue.units import PriceNotInSteps
from commerce_agent.domain.value_objects.delivery import PICK_UP, Delivery, DeliveryMethod
from commerce_agent.domain.value_objects.ids import OrderId, ProposalId
from commerce_agent.domain.value_objects.order_status import ENDED_UNPAID_STATUSES
from commerce_agent.domain.value_objects.payments import ManualMethod, PaymentMethod
from commerce_agent.infrastructure.llm.proposals.arguments import (
    ItemArguments,
    OrderArguments,
    PaymentArguments,
    ProposeArguments,
)
from commerce_agent.infrastructure.llm.proposals.prompt import book_ids
from commerce_agent.infrastructure.llm.tool_calls import error_data
from shared.kernel.errors import Conflict, Invalid, NotFound
from shared.kernel.money import Money

_CUSTOM_FRACTION: Final = (
    "An item by name has no fractions. Put the measure in its name, with quantity 1 and the price"
    " of all of it."
)
_UNEVEN_PRICE: Final = (
    "This price of {name} does not divide into its steps. Leave it out, and give goods_total if"
    " staff named the sum."
)
_END_OF_DAY: Final = time(23, 59)
_UNNAMED_ADDRESS: Final = {"id": "Alamat tidak disebut di chat", "en": "No address in the chat"}


@dataclass(slots=True)
class Resolver:
    """Resolves one call. ``problems`` then says what was left out, and why."""

    chat: ChatToRead
    context: AgentContext
    products: ProductQueries
    has_refused_amount: bool = False
    """Passed on from the call that this one corrects."""
    problems: list[str] = field(default_factory=list)
    _new: dict[str, Proposal] = field(default_factory=dict)
    _withdrawn: dict[UUID, ProposalId | None] = field(default_factory=dict)

    async def resolve(self, arguments: ProposeArguments) -> Reading:
        cancelled = []
        for name in arguments.withdraw:
            with self._noting("withdraw"):
                entry = self._entry(name)
                if isinstance(entry, Proposal):
                    self._withdrawn[entry.id] = None
                elif entry.status not in ENDED_UNPAID_STATUSES:
                    cancelled.append(entry)
        for number, order in enumerate(arguments.orders, 1):
            with self._noting(f"order {number}"):
                self._new[f"new{number}"] = await self._order(order)
        payments = []
        for number, payment in enumerate(arguments.payments, 1):
            with self._noting(f"payment {number}"):
                payments.append(self._payment(payment))
        return Reading(
            proposals=[*self._new.values(), *payments],
            withdrawn=self._withdrawn,
            cancelled=cancelled,
        )

    @contextmanager
    def _noting(self, name: str) -> Iterator[None]:
        try:
            yield
        except Unfounded as error:
            self.has_refused_amount |= isinstance(error, UnwrittenAmount)
            self.problems.append(f"{name}: {error}")
        except (Conflict, Invalid, NotFound) as error:
            self.problems.append(f"{name}: {error.detail} {as_result(error_data(error))}")

    async def _order(self, given: OrderArguments) -> Proposal:
        quoted = self._quoted(given.messages)
        context = self.context
        delivery = self._delivery(given, quoted)
        is_shipped = delivery.method is DeliveryMethod.SHIPPING
        fee = given.shipping_fee if is_shipped else None
        method = PaymentMethod(given.payment) if given.payment else None
        content = ProposedOrder(
            lines=tuple([await self._line(item) for item in given.items]),
            delivery=delivery,
            agreed_at=quoted[-1].at,
            deal=deal_terms(context, given.discount, given.percent, given.goods_total, fee),
            stated_total=to_money(context, given.total or None),
            voucher_code=given.voucher,
            payment_method=PaymentMethod.COD
            if is_shipped and method is PaymentMethod.CASH
            else method,
            deposit=to_money(context, given.deposit or None),
            on_credit=given.on_credit,
            pay_by=self._time(given.pay_by),
            is_handed_over=given.handed_over,
            note=given.note,
        )
        if self.has_refused_amount or has_customers_amount(content, self.chat.transcript):
            content = replace(content, has_unclear_amount=True)
        basket = self.chat.basket
        if basket and {e.variant_id for e in basket.lines} & {e.variant_id for e in content.lines}:
            content = replace(content, basket_id=basket.id, replaces=basket.replaces)
        changed = self._order_entry(given.replaces) if given.replaces else None
        if changed is not None:
            content = _as_change(content, changed)

        proposal = self._checked(content, quoted, changed)
        if isinstance(changed, Proposal):
            self._withdrawn[changed.id] = proposal.id
        self._succeed_withdrawn(proposal)
        return proposal

    def _succeed_withdrawn(self, order: Proposal) -> None:
        """Let an order take the payments of a withdrawn one whose messages it quotes."""
        for earlier in self.chat.proposals:
            is_dropped = earlier.id in self._withdrawn and self._withdrawn[earlier.id] is None
            if is_dropped and set(earlier.quoted_ids) & set(order.quoted_ids):
                self._withdrawn[earlier.id] = order.id

    async def _line(self, item: ItemArguments) -> ProposedLine:
        price = to_money(self.context, item.price)
        if item.product is None:
            if not item.name.strip():
                raise Unfounded("An item needs a product or a name.")
            if item.quantity % 1:
                raise Unfounded(_CUSTOM_FRACTION)
            note = ", ".join(filter(None, (*item.options, item.note)))
            return ProposedLine(
                name=item.name, quantity=int(item.quantity), note=note, agreed_price=price
            )

        product, variant = await get_variant(self.context, self.products, item.product)
        name = full_name(product, variant)
        try:
            step_price = None if price is None else variant.unit.step_price(price)
        except PriceNotInSteps as error:
            raise UnwrittenAmount(_UNEVEN_PRICE.format(name=name)) from error
        return ProposedLine(
            name=name,
            quantity=to_steps(item.quantity, variant.unit, name),
            product_id=product.id,
            variant_id=variant.id,
            options=count_repeats(product.option_groups, map(OptionRequest, item.options)),
            note=item.note,
            agreed_price=step_price,
            unit=variant.unit,
        )

    def _delivery(self, given: OrderArguments, quoted: Sequence[TranscriptLine]) -> Delivery:
        of_basket = self.chat.basket.delivery if self.chat.basket else None
        if given.delivery == "pick_up" and not given.shipping_fee:
            delivery = PICK_UP
        elif given.delivery == "last_address" and self.context.last_delivery:
            delivery = self.context.last_delivery
        elif of_basket and of_basket.address and given.address in ("", of_basket.address):
            delivery = of_basket
        else:
            pin = next((line.location for line in reversed(quoted) if line.location), None)
            address = given.address or _UNNAMED_ADDRESS[self.chat.turn.shop.language]
            delivery = Delivery(method=DeliveryMethod.SHIPPING, address=address, location=pin)
        return replace(delivery, scheduled_for=self._time(given.time) or delivery.scheduled_for)

    def _payment(self, given: PaymentArguments) -> Proposal:
        quoted = self._quoted(given.messages)
        order = self._order_entry(given.order)
        paid = Money(0, self.context.currency)
        amount = to_money(self.context, given.amount or None)
        if isinstance(order, Order):
            if not order.outstanding.amount:
                raise Unfounded("This order is paid already. Leave the payment out.")
            paid = order.amount_paid
            amount = None if amount == order.outstanding else amount
        acknowledged = [line for line in quoted if line.by == "staff"] or quoted
        content = ProposedPayment(
            order_id=OrderId(order.id),
            amount=amount,
            method=ManualMethod(given.method) if given.method else None,
            paid_at=acknowledged[-1].at,
            paid_before=paid,
        )
        return self._checked(content, quoted, None)

    def _checked(
        self,
        content: ProposedOrder | ProposedPayment,
        quoted: Sequence[TranscriptLine],
        changed: Order | Proposal | None,
    ) -> Proposal:
        others = [
            e for e in self.chat.proposals if e is not changed and e.id not in self._withdrawn
        ]
        require_evidence(content, quoted, self.chat.transcript)
        require_new(content, quoted, others, is_change=changed is not None)
        return self.chat.proposal(content, [line.id for line in quoted])

    def _quoted(self, numbers: Sequence[int]) -> list[TranscriptLine]:
        lines = enumerate(self.chat.transcript, 1)
        quoted = [line for number, line in lines if number in numbers and not line.is_deleted]
        if not quoted:
            raise Unfounded("The chat has no such messages.")
        return quoted

    def _entry(self, name: str) -> Order | Proposal:
        ids = book_ids(self.chat)
        entries: dict[str, Order | Proposal] = {
            **{ids[each.id]: each for each in self.chat.proposals if each.is_open},
            **{ids[each.id]: each for each in self.chat.orders},
            **self._new,
        }
        if name not in entries:
            raise Unfounded(f"Its id must be one of {sorted(entries)}.")
        return entries[name]

    def _order_entry(self, name: str) -> Order | Proposal:
        entry = self._entry(name)
        if isinstance(entry, Proposal) and not isinstance(entry.content, ProposedOrder):
            raise Unfounded(f"{name} is no order.")
        return entry

    def _time(self, text: str | None) -> datetime | None:
        """Read a local time. A day alone lasts until its end."""
        if not text:
            return None
        try:
            at = datetime.fromisoformat(text)
        except ValueError as error:
            raise Unfounded("Write a time as YYYY-MM-DD HH:MM.") from error
        if abs(at.year - self.context.now.year) > 1:
            raise Unfounded("The year of a time is wrong.")
        if ":" not in text:
            at = datetime.combine(at, _END_OF_DAY)
        return at.replace(tzinfo=at.tzinfo or ZoneInfo(self.context.timezone))


def _as_change(content: ProposedOrder, changed: Order | Proposal) -> ProposedOrder:
    """Link an order to the one that it changes. A sale keeps the time of its first agreement."""
    if isinstance(changed, Order):
        try:
            require_changeable(changed)
        except Conflict as error:
            raise Unfounded(
                "Only staff can change that order. Propose only added items."
            ) from error
        return replace(content, replaces=changed.id)
    assert isinstance(changed.content, ProposedOrder)
    return replace(content, replaces=changed.content.replaces, agreed_at=changed.content.agreed_at)
