"""The values with which the order form opens for a proposed order."""

from dataclasses import dataclass, replace

from commerce_agent.application.queries.product_queries import ProductRow
from commerce_agent.application.services.orders.items import OrderItem
from commerce_agent.application.services.orders.new_order import NewOrder
from commerce_agent.application.services.proposals.orders import new_order, usual_fee
from commerce_agent.application.services.proposals.review import OtherTerms
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.proposals.content import ProposedLine, ProposedOrder
from commerce_agent.domain.entities.proposals.proposal import Proposal, ProposalNotFound
from commerce_agent.domain.services.catalogue.option_choice import (
    OptionRequest,
    choose_options,
    requests_for,
)
from commerce_agent.domain.services.orders.agreed_prices import specially_priced
from commerce_agent.domain.value_objects.catalogue.options import line_amount
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId, ProposalId
from gateway.interface.console.orders.order_form import OrderForm
from gateway.interface.console.orders.order_start import continue_basket, starting_form
from gateway.interface.console.view import View
from gateway.interface.formatting.values import money_input, quantity
from gateway.interface.i18n.translations import _
from shared.kernel.errors import DomainError, Invalid
from shared.kernel.exact import with_decimals


@dataclass(frozen=True, slots=True)
class EditedProposal:
    proposal: Proposal
    order: ProposedOrder
    customer_id: CustomerId


async def get_proposed_order(view: View, proposal_id: ProposalId) -> EditedProposal:
    """Raises `ProposalNotFound`, also for a payment or a reply."""
    proposal = await view.helpdesk.proposals.get(view.tenant_id, proposal_id)
    if not isinstance(proposal.content, ProposedOrder):
        raise ProposalNotFound
    chat = await view.helpdesk.conversation_queries.get(view.tenant_id, proposal.conversation_id)
    return EditedProposal(proposal, proposal.content, chat.customer_id)


async def proposal_form(view: View, edited: EditedProposal) -> tuple[OrderForm, list[OrderItem]]:
    """Return the filled form and its items, also if the proposal cannot be priced."""
    offered = await _as_offered(view, edited)
    proposed = replace(offered, lines=await _showable_lines(view, offered))
    form = await starting_form(view, edited.customer_id, proposed.delivery, may_pick_up=True)
    form.order_id = OrderId(edited.proposal.id)
    form.proposal = edited.proposal.id
    if earlier_id := proposed.basket_id or proposed.replaces:
        earlier = await view.services.order_queries.get(view.tenant_id, earlier_id)
        continue_basket(form, earlier)
        form.payment_method = earlier.payment_method
    _fill_terms(view, form, proposed)

    new = new_order(proposed, edited.customer_id, actor=view.caller.name)
    quote = await _try_quote(view, new)
    if quote is None:
        return form, list(new.items)
    # The shop's own amounts are left empty, so that they need no right to give discounts.
    if proposed.deal.shipping_fee == usual_fee(quote) and not earlier_id:
        form.shipping_fee = ""
    special = {line.variant_id for line, _usual in specially_priced(quote)}
    return form, [
        item
        if item.variant_id in special or proposed.replaces
        else replace(item, agreed_price=None)
        for item in new.items
    ]


async def _as_offered(view: View, edited: EditedProposal) -> ProposedOrder:
    """Return the order as its card offers it first: at the total that staff named, if any."""
    reviews = await view.helpdesk.proposals.reviews.of_chat(
        view.tenant_id, edited.proposal.conversation_id
    )
    own = next((each for each in reviews if each.proposal.id == edited.proposal.id), None)
    stated = own.on_terms.get(OtherTerms.STATED) if own else None
    content = stated.proposal.content if stated else None
    return content if isinstance(content, ProposedOrder) else edited.order


def _fill_terms(view: View, form: OrderForm, proposed: ProposedOrder) -> None:
    form.is_recorded = True
    form.starts_silent = True
    form.basket = proposed.basket_id
    form.replaces = proposed.replaces
    form.note = proposed.note
    form.sold_at = proposed.agreed_at.astimezone(view.zone).replace(tzinfo=None)
    form.message_at = proposed.agreed_at
    if time := proposed.delivery.scheduled_for:
        form.scheduled_for = time.astimezone(view.zone).replace(tzinfo=None)

    deal = proposed.deal
    form.discount = f"{deal.percent}%" if deal.percent else money_input(deal.discount)
    form.goods_total = money_input(deal.goods_total)
    form.shipping_fee = money_input(deal.shipping_fee)
    form.reason = _("Agreed in the chat")
    if proposed.voucher_code is not None:
        form.voucher = proposed.voucher_code

    form.payment_method = proposed.payment_method or form.payment_method
    form.deposit = money_input(proposed.deposit) or form.deposit
    form.on_credit = proposed.on_credit
    form.pay_by = proposed.pay_by.astimezone(view.zone).date() if proposed.pay_by else None
    form.is_handed_over = proposed.is_handed_over


async def _try_quote(view: View, new: NewOrder) -> Order | None:
    try:
        return await view.services.staff_orders.quote(view.tenant_id, new, warnings=[])
    except DomainError:
        return None  # the form's summary says why


async def _showable_lines(view: View, proposed: ProposedOrder) -> tuple[ProposedLine, ...]:
    product_ids = list({line.product_id for line in proposed.lines if line.product_id})
    rows = await view.services.product_queries.get_many(view.tenant_id, product_ids)
    products = {variant.id: product for product in rows for variant in product.variants}
    return tuple(
        _showable(line, products.get(line.variant_id) if line.variant_id else None)
        for line in proposed.lines
    )


def _showable(line: ProposedLine, product: ProductRow | None) -> ProposedLine:
    """Keep what the catalogue lacks: a variant as a custom line, and an option in the note."""
    if product is None:
        return _as_custom(line)
    groups = [replace(group, required=False, exactly=None) for group in product.option_groups]
    options: list[OptionRequest] = []
    notes = [line.note]
    for request in line.options:
        try:
            options += requests_for(choose_options(groups, [request]))
        except Invalid:
            notes.append(request.label)
    return replace(line, options=tuple(options), note=", ".join(filter(None, notes)))


def _as_custom(line: ProposedLine) -> ProposedLine:
    """Drop a line's variant. A custom line has no unit, so weighed goods become one item."""
    if not (line.unit.is_divisible or with_decimals(line.quantity)):
        return replace(line, product_id=None, variant_id=None)

    return ProposedLine(
        name=f"{line.name} {quantity(line.quantity, line.unit)}",
        quantity=1,
        options=line.options,
        note=line.note,
        agreed_price=line.agreed_price and line_amount(line.agreed_price, line.quantity),
    )
