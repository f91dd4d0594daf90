"""The dialogs in which staff say whose a proposed payment is, or that it pays an old debt."""

from dataclasses import replace
from typing import Annotated, Final
from urllib.parse import urlencode

from fastapi import Query, Response
from pydantic import Field

from commerce_agent.application.queries.customer_queries import CustomerFilter
from commerce_agent.application.queries.order_queries import OrderFilter
from commerce_agent.application.services.proposals.targets import PaymentTarget
from commerce_agent.domain.value_objects.ids import WALK_IN, CustomerId, OrderId, ProposalId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.payments import ManualMethod
from commerce_agent.domain.value_objects.tenants.role import Right
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FormModel, Search
from gateway.interface.console.pricing.fields import parse_positive
from gateway.interface.console.proposals.cards import load_chosen_card
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from shared.kernel import limits
from shared.kernel.money import Money

router = console_router("/console/proposals/{proposal_id:uuid}", Scope.CONVERSATIONS_WRITE)

_MAX_CHOICES: Final = 8


class TargetFields(FormModel):
    """What staff say of a payment, instead of what its chat shows."""

    amount: str = Field(default="", max_length=limits.AMOUNT)
    method: ManualMethod | None = None
    customer: CustomerId | None = None
    order: list[OrderId] = Field(default=[], max_length=limits.PAID_ORDERS)
    is_old_debt: bool = False
    old_debt: str = Field(default="", max_length=limits.AMOUNT)
    """The whole of that debt. By default it is the ``amount``."""

    def money(self, currency: str) -> Money | None:
        return _parse("amount", self.amount, currency)

    def target(self, currency: str) -> PaymentTarget:
        old_debt = _parse("old_debt", self.old_debt, currency)
        if self.is_old_debt and old_debt is None:
            old_debt = Money(parse_positive("amount", self.amount, currency), currency)
        return PaymentTarget(
            customer_id=self.customer, order_ids=tuple(self.order), old_debt=old_debt
        )

    @property
    def kept(self) -> list[tuple[str, object]]:
        """The fields that the next request repeats."""
        fields: list[tuple[str, object]] = [("amount", self.amount), ("customer", self.customer)]
        fields += [("order", order_id) for order_id in self.order]
        return [(name, value) for name, value in fields if value]


@router.get("/payers")
async def payers_dialog(
    view: CurrentView,
    proposal_id: ProposalId,
    search: Search | None = None,
    amount: Annotated[str, Query(max_length=limits.AMOUNT)] = "",
) -> Response:
    """Offer the unpaid orders, or else the customers and all the orders that a search finds."""
    _require_may_choose(view)
    (await view.helpdesk.proposals.get(view.tenant_id, proposal_id)).require_open()
    which = OrderFilter(search=search or "", include_tests=False)
    found = []
    if search:
        page = await view.services.customer_queries.list(
            view.tenant_id, CustomerFilter(search=search, include_tests=False), limit=_MAX_CHOICES
        )
        found = list(page.data)
    else:
        which = replace(which, statuses=[OrderStatus.CONFIRMED])
    orders = await view.services.order_overviews.list(view.tenant_id, which, limit=_MAX_CHOICES)

    template = "payers.html" if search is None else "_payer_choices.html"
    return view.fragment(
        f"console/proposals/{template}",
        url=f"/console/proposals/{proposal_id}",
        query=urlencode({"amount": amount}),
        customers=found,
        rows=[row for row in orders.data if row.order.number],
    )


@router.get("/card")
async def card_dialog(
    view: CurrentView, proposal_id: ProposalId, fields: Annotated[TargetFields, Query()]
) -> Response:
    """Show a payment's card as it is with staff's choice, which only its buttons store."""
    _require_may_choose(view)
    currency = view.shop.currency
    card = await load_chosen_card(
        view,
        view.helpdesk.proposals,
        proposal_id,
        fields.target(currency),
        fields.money(currency),
        fields.method,
    )
    payer_id = card.review.payer_id
    payer = (
        None
        if payer_id == WALK_IN
        else await view.services.customer_queries.get(view.tenant_id, payer_id)
    )
    return view.fragment(
        "console/proposals/chosen.html",
        card=card,
        chosen=fields.kept,
        payer=payer and (payer.name or payer.phone),
    )


def _require_may_choose(view: View) -> None:
    view.caller.require_may_collect(Right.TAKE_CASH)
    view.caller.require_right(Right.MANAGE_ORDERS)


def _parse(field: str, text: str, currency: str) -> Money | None:
    return Money(parse_positive(field, text, currency), currency) if text else None
