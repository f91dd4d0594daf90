"""Turns one order of ``propose`` into a sale on staff's terms."""

from dataclasses import dataclass, replace
from datetime import datetime
from typing import Final, cast
from zoneinfo import ZoneInfo

from commerce_agent.application.agent_tools.basket_lines import get_variant
from commerce_agent.application.agent_tools.context import AgentContext
from commerce_agent.application.agent_tools.deals.proposals import deal_terms, to_money
from commerce_agent.application.agent_tools.products.quantities import full_name
from commerce_agent.application.ports.readings import ChatToRead
from commerce_agent.application.queries.product_queries import ProductQueries
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.proposals.content import (
    ProposedLine,
    ProposedOrder,
)
from commerce_agent.domain.entities.proposals.proposal import Proposal
from commerce_agent.domain.services.catalogue.option_choice import (
    OptionRequest,
    cheapest_options,
    count_repeats,
)
from commerce_agent.domain.services.orders.agreed_prices import specially_priced
from commerce_agent.domain.services.orders.changes import require_changeable
from commerce_agent.domain.services.proposals.evidence import (
    Unfounded,
)
from commerce_agent.domain.services.proposals.terms import Favour, TermsCheck
from commerce_agent.domain.services.proposals.transcript import Lines
from commerce_agent.domain.services.text import measures
from commerce_agent.domain.value_objects.catalogue.options import with_surcharges
from commerce_agent.domain.value_objects.catalogue.units import Unit, Units
from commerce_agent.domain.value_objects.delivery import (
    END_OF_DAY,
    PICK_UP,
    Delivery,
    DeliveryMethod,
)
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.infrastructure.llm.proposals.arguments import (
    ItemArguments,
    OrderArguments,
)
from commerce_agent.infrastructure.llm.proposals.prompt import numbered
from shared.kernel.errors import Conflict
from shared.kernel.exact import exact
from shared.kernel.money import Money, Price

_CUSTOM_FRACTION: Final = (
    "An item by name has no fractions. Put the measure in its name, with quantity 1 and the price"
    " of all of it."
)
_UNNAMED_ADDRESS: Final = {"id": "Alamat tidak disebut di chat", "en": "No address in the chat"}


@dataclass(frozen=True, slots=True)
class OrderReader:
    """Looks up an order's goods, delivery and times, and has its terms checked."""

    chat: ChatToRead
    context: AgentContext
    products: ProductQueries
    has_refused_amount: bool

    async def read(
        self, given: OrderArguments, quoted: Lines, changed: Order | Proposal | None
    ) -> tuple[ProposedOrder, Lines]:
        """Return the sale with its messages. Raises `Unfounded`, and as the catalogue does."""
        priced = [await self._line(item, quoted) for item in given.items]
        content = self._content(given, quoted, tuple(line for line, _ in priced))
        if changed is not None:
            content = _as_change(content, changed)

        transcript = self.chat.transcript
        said_in = {
            cast("Favour", favour): line
            for favour, number in given.said_in
            for line in numbered(transcript, [number])
        }
        check = TermsCheck(
            reported=content,
            quoted=quoted,
            transcript=transcript,
            said_in=said_in,
            list_prices=[listed for _, listed in priced],
            usual_fee=self._usual_fee(content.delivery),
            before=None if changed is None else _terms_of(changed),
        )
        return check.run()

    def _content(
        self, given: OrderArguments, quoted: Lines, lines: tuple[ProposedLine, ...]
    ) -> ProposedOrder:
        context = self.context
        delivery = self._delivery(given, quoted)
        is_shipped = delivery.method is DeliveryMethod.SHIPPING
        fee = given.shipping_fee if is_shipped else None
        method = PaymentMethod(given.payment) if given.payment else None
        content = ProposedOrder(
            lines=lines,
            delivery=delivery,
            agreed_at=quoted[-1].at,
            deal=deal_terms(context, given.discount, given.percent, given.goods_total, fee),
            stated_total=to_money(context, given.total or None),
            has_unclear_amount=self.has_refused_amount,
            voucher_code=given.voucher,
            payment_method=PaymentMethod.COD
            if is_shipped and method is PaymentMethod.CASH
            else method,
            deposit=to_money(context, given.deposit or None),
            on_credit=given.on_credit,
            pay_by=local_time(context, given.pay_by),
            is_handed_over=given.handed_over,
            has_open_day=given.day_open and not (given.handed_over or given.time),
            note=given.note,
        )
        basket = self.chat.basket
        if basket and {e.variant_id for e in basket.lines} & {e.variant_id for e in content.lines}:
            content = replace(content, basket_id=basket.id, replaces=basket.replaces)
        return content

    async def _line(self, item: ItemArguments, quoted: Lines) -> tuple[ProposedLine, Price | None]:
        """Return a line, and the shop's price of its step."""
        price = to_money(self.context, item.price)
        if item.product is None:
            if not item.name.strip():
                raise Unfounded("An item needs a product or a name.")
            if item.quantity % 1:
                raise Unfounded(_CUSTOM_FRACTION)
            note = ", ".join(filter(None, (*item.options, item.note)))
            quantity = int(item.quantity)
            line = ProposedLine(name=item.name, quantity=quantity, note=note, agreed_price=price)
            return line, None

        product, variant = await get_variant(self.context, self.products, item.product)
        name = full_name(product, variant)
        _require_written_weight(item.quantity, variant.unit, quoted)
        line = ProposedLine(
            name=name,
            quantity=variant.unit.to_steps(item.quantity),
            product_id=product.id,
            variant_id=variant.id,
            options=count_repeats(product.option_groups, map(OptionRequest, item.options)),
            note=item.note,
            agreed_price=price and variant.unit.step_price(price),
            unit=variant.unit,
        )
        options = cheapest_options(product.option_groups, line.options, unit=variant.unit)
        return line, with_surcharges(variant.offer(line.quantity).price, options)

    def _delivery(self, given: OrderArguments, quoted: Lines) -> Delivery:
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
        time = local_time(self.context, given.time)
        return replace(delivery, scheduled_for=time or delivery.scheduled_for)

    def _usual_fee(self, delivery: Delivery) -> Money | None:
        """Return the shop's flat fee. ``None`` if it has none, or charges by distance."""
        rule = self.context.shipping
        if delivery.method is not DeliveryMethod.SHIPPING:
            return Money(0, self.context.currency)
        if rule.tiers or rule.flat_fee is None:
            return None
        return Money(rule.flat_fee, self.context.currency)


def _require_written_weight(quantity: Units, unit: Unit, quoted: Lines) -> None:
    """Raise `Unfounded` for a slip such as 250 kg for "250 gram"."""
    text = "\n".join(line.text for line in quoted)
    weights = measures.written(text, unit) if measures.is_metric(unit.key) else set()
    if exact(quantity) not in weights and measures.is_shifted(quantity, weights, text):
        raise Unfounded(f"The chat has no {quantity:g} {unit.name}. Convert it to {unit.name}.")


def local_time(context: AgentContext, text: str | None) -> datetime | None:
    """Read a local time. A day alone lasts until its end."""
    if not text:
        return None
    try:
        at = datetime.fromisoformat(text)
    except ValueError as error:
        raise Unfounded("Write a time as YYYY-MM-DD HH:MM.") from error
    if abs(at.year - context.now.year) > 1:
        raise Unfounded("The year of a time is wrong.")
    if ":" not in text:
        at = datetime.combine(at, END_OF_DAY)
    return at.replace(tzinfo=at.tzinfo or ZoneInfo(context.timezone))


def _as_change(content: ProposedOrder, changed: Order | Proposal) -> ProposedOrder:
    """Link an order to the one that it changes. A sale keeps the time of its first agreement."""
    if isinstance(changed, Order):
        try:
            require_changeable(changed)
        except Conflict as error:
            raise Unfounded(
                "Only staff can change that order. Propose only added items."
                " Give a day to pay in paydays."
            ) from error
        return replace(content, replaces=changed.id)
    assert isinstance(changed.content, ProposedOrder)
    return replace(content, replaces=changed.content.replaces, agreed_at=changed.content.agreed_at)


def _terms_of(changed: Order | Proposal) -> ProposedOrder:
    if isinstance(changed, Proposal):
        assert isinstance(changed.content, ProposedOrder)
        return changed.content
    special = [line for line, _ in specially_priced(changed)]
    lines = tuple(
        ProposedLine(
            name=line.name,
            quantity=line.quantity,
            variant_id=None if line.is_custom else line.variant_id,
            agreed_price=line.unit_price,
        )
        for line in changed.lines
        if line.is_custom or line in special
    )
    return ProposedOrder(
        lines=lines,
        delivery=changed.delivery or PICK_UP,
        agreed_at=changed.created_at,
        on_credit=changed.collect_later,
        pay_by=changed.due_at,
    )
