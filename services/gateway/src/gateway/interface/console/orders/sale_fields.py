"""The order form's fields for a sale that staff agreed: its time, its credit and its origin."""

from dataclasses import replace
from datetime import date, datetime, timedelta
from typing import Annotated, Final, TypeAlias

from fastapi import Query
from pydantic import Field, NaiveDatetime

from commerce_agent.application.services.orders.new_order import NewOrder
from commerce_agent.application.services.orders.recorded_sales import RecordedSale
from commerce_agent.domain.value_objects.deposits import DUE_TIME
from commerce_agent.domain.value_objects.ids import OrderId, ProposalId
from commerce_agent.domain.value_objects.orders.deals import NO_DEAL, BadDeal, DealTerms
from gateway.domain.entities.api_key import Right, Scope
from gateway.interface.console.forms import (
    MAX_TYPED_AMOUNT,
    FieldError,
    FormModel,
    errors_on,
    parse_money,
)
from gateway.interface.console.view import View
from gateway.interface.i18n.translations import _
from gateway.interface.schemas.common import Moment
from shared.kernel import limits
from shared.kernel.clock import utc_now

_YEAR: Final = timedelta(days=366)
_CLOCK_SKEW: Final = timedelta(minutes=5)

Tendered: TypeAlias = Annotated[int | None, Query(ge=0, lt=MAX_TYPED_AMOUNT)]
"""The cash given for a sale that was just made, in minor units."""


class SaleTerms(FormModel):
    """When a sale was made and is to be paid, whoever its customer is."""

    sold_at: NaiveDatetime | None = None
    """In the shop's time zone."""
    on_credit: bool = False
    pay_by: date | None = None
    is_handed_over: bool = False


class SaleFields(SaleTerms):
    proposal: ProposalId | None = None
    basket: OrderId | None = None
    """The basket whose recap the customer has seen."""
    is_recorded: bool = False
    """The form began with a proposal or a recorded order."""
    starts_silent: bool = False
    message_at: Moment | None = None
    """The exact time of a proposal, since ``sold_at`` has only minutes."""
    goods_total: str = Field(default="", max_length=limits.AMOUNT)

    def recorded_sale(self, view: View) -> RecordedSale:
        """Raises `FieldError`, `RightMissing`."""
        sold_at = self.sold_at.replace(tzinfo=view.zone) if self.sold_at else None
        now = utc_now()
        if sold_at and not now - _YEAR <= sold_at <= now + _CLOCK_SKEW:
            raise FieldError("sold_at", _("Enter a time in the past year."))
        deal = NO_DEAL
        if self.goods_total:
            view.caller.require_right(Right.DISCOUNT)
            goods_total = parse_money("goods_total", self.goods_total, view.shop.currency)
            with errors_on("goods_total", BadDeal):
                deal = DealTerms(goods_total=goods_total)
        return RecordedSale(
            actor=view.caller.name,
            agreed_at=sold_at,
            priced_at=sold_at and self._priced_at(sold_at),
            deal=deal,
            basket_id=self.basket,
        )

    def _priced_at(self, sold_at: datetime) -> datetime:
        """Return the proposal's time, or the end of the typed minute: a price just set counts."""
        minute_end = sold_at + timedelta(minutes=1)
        if self.message_at and sold_at <= self.message_at < minute_end:
            return self.message_at
        return minute_end

    def with_credit(self, view: View, new: NewOrder) -> NewOrder:
        """Add when the order is to be paid. Raises `FieldError`, `Forbidden`."""
        if self.on_credit or self.is_handed_over:
            view.require(Scope.PAYMENTS_RECORD)
        if self.pay_by and abs(self.pay_by - utc_now().date()) > _YEAR:
            raise FieldError("pay_by", _("Enter a day within a year of today."))
        pay_by = datetime.combine(self.pay_by, DUE_TIME, view.zone) if self.pay_by else None
        return replace(
            new, on_credit=self.on_credit, pay_by=pay_by, is_handed_over=self.is_handed_over
        )
