"""The list of a shop's vouchers, and the form for one."""

from collections.abc import Sequence
from datetime import date, datetime, time, timedelta
from typing import Annotated, Final, Literal
from zoneinfo import ZoneInfo

from fastapi import Form, Response
from pydantic import Field

from commerce_agent.application.queries.voucher_queries import VoucherOverview
from commerce_agent.domain.entities import voucher
from commerce_agent.domain.value_objects.ids import ProductId, VoucherId
from commerce_agent.domain.value_objects.pricing import MAX_PRODUCTS, BadDiscount, Discount
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import (
    FieldError,
    FormModel,
    Search,
    done,
    errors_on,
    parse_money,
)
from gateway.interface.console.pricing.fields import parse_percent, parse_positive
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.money import Money

router = console_router("/console/vouchers", Scope.PRODUCTS_READ)

_MAX_FOUND: Final = 20
_NEW_FORM_VALUES: Final = {
    "kind": "percent",
    "covers": "all",
    "max_uses_per_customer": 1,
    "active": True,
}

Day = Annotated[date, Field(ge=date(2000, 1, 1), le=date(2999, 1, 1))]


class VoucherForm(FormModel):
    code: str = Field(default="", max_length=limits.VOUCHER_CODE)
    kind: Literal["percent", "amount", "shipping"]
    percent: str = Field(default="", max_length=limits.PERCENTAGE)
    amount: str = Field(default="", max_length=limits.AMOUNT)
    max_discount: str = Field(default="", max_length=limits.AMOUNT)
    min_spend: str = Field(default="", max_length=limits.AMOUNT)
    covers: Literal["all", "some"] = "all"
    product: list[ProductId] = Field(default=[], max_length=MAX_PRODUCTS)
    first_day: Day | None = None
    last_day: Day | None = None
    max_uses: int | None = Field(default=None, ge=1, le=voucher.MAX_USES)
    max_uses_per_customer: int | None = Field(default=None, ge=1, le=voucher.MAX_USES)
    active: bool = False
    public: bool = False
    version: int | None = None

    def terms(self, view: View, old: voucher.VoucherTerms | None = None) -> voucher.VoucherTerms:
        """Build the terms. A time of day that the API set stays while its day does."""
        first, last = days_of(old, view.zone)
        starts_at = old.starts_at if old and first == self.first_day else None
        ends_at = old.ends_at if old and last == self.last_day else None
        with errors_on("last_day", voucher.BadVoucherDates), errors_on(self.kind, BadDiscount):
            return voucher.VoucherTerms(
                discount=self._discount(view.shop.currency),
                starts_at=starts_at or _midnight(self.first_day, view.zone),
                ends_at=ends_at or _midnight(self.last_day, view.zone, days_later=1),
                max_uses=self.max_uses,
                max_uses_per_customer=self.max_uses_per_customer,
                active=self.active,
                public=self.public,
            )

    def _discount(self, currency: str) -> Discount:
        if self.covers == "some" and not self.product:
            raise FieldError("covers", _("Tick at least one product."))
        is_percent = self.kind == "percent"
        is_amount = self.kind == "amount"
        if is_percent and not parse_percent("percent", self.percent):
            raise FieldError("percent", _("Enter more than zero."))
        cap = "" if is_amount else self.max_discount
        return Discount(
            percent_off=parse_percent("percent", self.percent) if is_percent else None,
            amount_off=parse_positive("amount", self.amount, currency) if is_amount else None,
            free_shipping=self.kind == "shipping",
            max_discount=parse_positive("max_discount", cap, currency) if cap else None,
            min_spend=parse_money("min_spend", self.min_spend or "0", currency).amount,
            product_ids=frozenset(self.product if self.covers == "some" else ()),
        )


@router.get("")
async def vouchers_page(view: CurrentView, q: Search = "", cursor: str | None = None) -> Response:
    vouchers = await view.services.voucher_queries.list(view.tenant_id, cursor=cursor, search=q)
    return await view.page(
        "console/vouchers/vouchers.html", vouchers=vouchers, search=q, days_of=days_of
    )


@router.get("/new")
async def new_voucher_page(view: CurrentView) -> Response:
    return await _form_page(view, None)


@router.post("/products")
async def find_products(
    view: CurrentView,
    search: Annotated[str, Form(max_length=limits.SEARCH)] = "",
    product: Annotated[list[ProductId] | None, Form(max_length=MAX_PRODUCTS)] = None,
) -> Response:
    """Draw the product list again after a search. Ticked products stay in it."""
    choices = await _product_choices(view, product or [], search)
    return view.fragment("console/vouchers/_products.html", choices=choices)


@router.post("")
async def create_voucher(view: CurrentView, form: Annotated[VoucherForm, Form()]) -> Response:
    view.require(Scope.PRODUCTS_WRITE)
    with errors_on("code", voucher.BadVoucherCode, voucher.VoucherCodeTaken):
        await view.services.vouchers.create(view.tenant_id, form.code, form.terms(view))
    return done(_("The voucher is ready. Share its code."), go_to="/console/vouchers")


@router.get("/{voucher_id:uuid}")
async def voucher_page(view: CurrentView, voucher_id: VoucherId) -> Response:
    overview = await view.services.voucher_queries.get(view.tenant_id, voucher_id)
    return await _form_page(view, overview)


@router.post("/{voucher_id:uuid}")
async def update_voucher(
    view: CurrentView, voucher_id: VoucherId, form: Annotated[VoucherForm, Form()]
) -> Response:
    view.require(Scope.PRODUCTS_WRITE)
    with errors_on("max_uses", voucher.BadVoucherLimit):
        await view.services.vouchers.change(
            view.tenant_id,
            voucher_id,
            lambda old: form.terms(view, old),
            expected_version=form.version,
        )
    return done(_("Saved"), go_to="/console/vouchers")


@router.post("/{voucher_id:uuid}/delete")
async def delete_voucher(view: CurrentView, voucher_id: VoucherId) -> Response:
    view.require(Scope.PRODUCTS_WRITE)
    await view.services.vouchers.remove(view.tenant_id, voucher_id)
    return done(_("Voucher deleted."), go_to="/console/vouchers")


def days_of(terms: voucher.VoucherTerms | None, zone: ZoneInfo) -> tuple[date | None, date | None]:
    """Return the first and the last day on which a voucher is valid."""
    starts_at, ends_at = (terms.starts_at, terms.ends_at) if terms else (None, None)
    return (
        starts_at.astimezone(zone).date() if starts_at else None,
        (ends_at - timedelta.resolution).astimezone(zone).date() if ends_at else None,
    )


def _midnight(day: date | None, zone: ZoneInfo, *, days_later: int = 0) -> datetime | None:
    return datetime.combine(day + timedelta(days=days_later), time(), zone) if day else None


async def _form_page(view: View, overview: VoucherOverview | None) -> Response:
    view.require(Scope.PRODUCTS_WRITE)
    terms = overview.voucher.terms if overview else None
    return await view.page(
        "console/vouchers/voucher.html",
        voucher=overview.voucher if overview else None,
        uses=overview.uses if overview else 0,
        form=_form_values(view, terms) if terms else _NEW_FORM_VALUES,
        choices=await _product_choices(view, sorted(terms.discount.product_ids) if terms else []),
    )


def _form_values(view: View, terms: voucher.VoucherTerms) -> dict[str, object]:
    """Return what the fields of `VoucherForm` show for a voucher."""
    discount = terms.discount
    first_day, last_day = days_of(terms, view.zone)
    kind = "amount" if discount.amount_off else "percent"

    def money(amount: int | None) -> Money | None:
        return Money(amount, view.shop.currency) if amount else None

    return {
        "kind": "shipping" if discount.free_shipping else kind,
        "percent": str(discount.percent_off).rstrip("%") if discount.percent_off else None,
        "amount": money(discount.amount_off),
        "max_discount": money(discount.max_discount),
        "min_spend": money(discount.min_spend),
        "covers": "some" if discount.product_ids else "all",
        "first_day": first_day,
        "last_day": last_day,
        "max_uses": terms.max_uses,
        "max_uses_per_customer": terms.max_uses_per_customer,
        "active": terms.active,
        "public": terms.public,
    }


async def _product_choices(
    view: View, ticked: Sequence[ProductId], search: str = ""
) -> list[tuple[ProductId, str, bool]]:
    """List the ticked products, and then the others that the search finds."""
    chosen = await view.services.product_queries.get_many(view.tenant_id, ticked)
    found = await view.services.catalogue_search.search(view.tenant_id, search, limit=_MAX_FOUND)
    return [
        *((each.id, each.name, True) for each in chosen),
        *((each.id, each.name, False) for each in found.products if each.id not in ticked),
    ]
