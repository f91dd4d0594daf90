"""``/console/settings/payment-methods``: the ways in which customers can pay."""

from dataclasses import replace
from datetime import timedelta
from itertools import zip_longest
from typing import Annotated, Final, Literal

from fastapi import Form, Response, UploadFile
from pydantic import Field

from commerce_agent.domain.value_objects.deposits import (
    MAX_DUE_DAYS,
    ROUNDING_STEP,
    BadDeposit,
    DepositSettings,
)
from commerce_agent.domain.value_objects.orders.shipping_rule import MAX_FEE
from commerce_agent.domain.value_objects.payment_settings import (
    MAX_BANK_ACCOUNTS,
    BadPaymentSettings,
    BankAccount,
    CodRule,
    PaymentSettings,
)
from commerce_agent.domain.value_objects.payments import (
    VIRTUAL_ACCOUNTS,
    PaymentMethod,
    PaymentProvider,
)
from commerce_agent.domain.value_objects.text import BadText
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FieldError, FormModel, errors_on, parse_money
from gateway.interface.console.pricing.deposits import deposit_input, parse_deposit
from gateway.interface.console.pricing.fields import parse_percent
from gateway.interface.console.routing import console_router
from gateway.interface.console.setup.steps import read_area, step_done
from gateway.interface.console.view import CurrentView, View
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.money import Money
from shared.media.conversion import BadImage
from shared.persistence.unit_of_work import all_or_nothing

router = console_router(
    "/console/settings/payment-methods", Scope.PAYMENT_ACCOUNTS_WRITE, fresh=True
)

_HOLD_MINUTES: Final = (15, 30, 60, 120, 180, 360, 720, 1440, 2880, 4320, 10_080)
_PROVIDERS: Final = (PaymentProvider.MIDTRANS, PaymentProvider.XENDIT)
_MINUTE: Final = timedelta(minutes=1)


class MethodsForm(FormModel):
    methods: list[PaymentMethod] = []
    first: PaymentMethod | None = None
    hold_method: list[PaymentMethod] = []
    hold_minutes: list[Annotated[int, Field(ge=5, le=10_080)]] = []
    virtual_account_minutes: int | None = Field(default=None, ge=5, le=10_080)
    bank: list[str] = Field(default=[], max_length=MAX_BANK_ACCOUNTS)
    number: list[str] = Field(default=[], max_length=MAX_BANK_ACCOUNTS)
    holder: list[str] = Field(default=[], max_length=MAX_BANK_ACCOUNTS)
    qris_image: UploadFile | str | None = None
    unique_amount: bool = False
    unique_amount_qris: bool = False
    cash_rounding: int = 0
    cod_percent: str = Field(default="", max_length=limits.AMOUNT)
    cod_fee: str = Field(default="", max_length=limits.AMOUNT)
    cod_limit: str = Field(default="", max_length=limits.AMOUNT)
    cod_area: str = Field(default="", max_length=limits.RAW_TEXT)
    deposit: str = Field(default="", max_length=limits.AMOUNT)
    deposit_from: str = Field(default="", max_length=limits.AMOUNT)
    due_days: int | None = Field(default=None, ge=1, le=MAX_DUE_DAYS)
    deposit_scope: Literal["made_to_order", "all"] | None = None
    rounds_deposit: bool = False
    approval_above: str = Field(default="", max_length=limits.AMOUNT)


@router.get("")
async def methods_page(view: CurrentView) -> Response:
    settings = await view.services.payment_settings.get(view.tenant_id)
    accounts = await view.services.payment_accounts.list(view.tenant_id)
    provider = next((each for each in accounts if each.is_default), None)
    if provider and provider.provider is PaymentProvider.SANDBOX and not view.is_demo:
        provider = None
    limit = settings.deposits.approval_above
    return await view.page(
        "console/setup/payment_methods.html",
        settings=settings,
        deposit=deposit_input(settings.deposits.rule, view.shop.currency),
        deposit_scope=await _deposit_scope(view, settings.deposits),
        suggested_limit=await view.services.order_overviews.suggested_approval_limit(
            view.tenant_id
        ),
        provider=provider,
        provider_accounts=[each for each in accounts if each.provider in _PROVIDERS],
        webhook_of=view.services.addresses.payment_webhook,
        is_https=view.services.setup.address.is_https,
        all_methods=list(PaymentMethod),
        virtual_accounts=VIRTUAL_ACCOUNTS,
        switched_on=() if settings.is_link_only and provider is None else settings.methods,
        accounts=[*settings.bank_accounts, None][:MAX_BANK_ACCOUNTS],
        minutes={method: hold // _MINUTE for method, hold in settings.holds.items()},
        approval_above=None if limit is None else Money(limit, view.shop.currency),
        hold_options=_hold_options,
        amount=lambda value: Money(value, view.shop.currency) if value else None,
    )


@router.post("/upload")
async def save_methods(view: CurrentView, form: Annotated[MethodsForm, Form()]) -> Response:
    if not form.methods:
        raise FieldError("", _("Switch on at least one payment method."))
    accounts = _bank_accounts(form)
    if PaymentMethod.BANK_TRANSFER in form.methods and not accounts:
        raise FieldError("number", _("Enter the account that customers transfer to."))
    deposits = _deposit_terms(
        form, await view.services.deposits.settings(view.tenant_id), view.shop.currency
    )
    image = await _qris_image(view, form)
    if PaymentMethod.QRIS in form.methods and not image:
        raise FieldError("qris_image", _("Add a photo of your QRIS code."))
    holds = list(zip(form.hold_method, form.hold_minutes, strict=False))
    if form.virtual_account_minutes:
        holds += [(method, form.virtual_account_minutes) for method in VIRTUAL_ACCOUNTS]
    current = await view.services.payment_settings.get(view.tenant_id)
    settings = PaymentSettings(
        methods=tuple(sorted(form.methods, key=lambda each: each is not form.first)),
        holds={method: minutes * _MINUTE for method, minutes in holds},
        bank_accounts=accounts,
        qris_image=image,
        unique_amount=form.unique_amount,
        unique_amount_qris=form.unique_amount_qris,
        cash_rounding=form.cash_rounding,
        cod=_cod_rule(form, view.shop.currency),
    )
    if accounts != current.bank_accounts:
        view.caller.require_confirmation()
    async with all_or_nothing():
        await view.services.payment_settings.save(view.tenant_id, settings)
        await view.services.deposits.save_settings(view.tenant_id, deposits)
    return step_done(view, _("Payment methods saved"))


def _hold_options(current: int) -> list[tuple[int, str]]:
    return [(each, _duration(each)) for each in sorted({*_HOLD_MINUTES, current})]


def _duration(minutes: int) -> str:
    if minutes > 1440 and minutes % 1440 == 0:
        return _("%(count)s days", count=minutes // 1440)
    if minutes > 60 and minutes % 60 == 0:
        return _("%(count)s hours", count=minutes // 60)
    return _("%(count)s minutes", count=minutes)


def _bank_accounts(form: MethodsForm) -> tuple[BankAccount, ...]:
    rows = zip_longest(form.bank, form.number, form.holder, fillvalue="")
    try:
        return tuple(BankAccount(bank=b, number=n, holder=h) for b, n, h in rows if b or n or h)
    except (BadText, BadPaymentSettings) as error:
        message = _("Give each account its bank, its number in digits and its holder's name.")
        raise FieldError("number", message) from error


async def _qris_image(view: View, form: MethodsForm) -> str:
    """Store a newly chosen image, or return the saved one."""
    upload = form.qris_image
    if upload is None or isinstance(upload, str) or not upload.filename:
        return (await view.services.payment_settings.get(view.tenant_id)).qris_image
    view.caller.require_confirmation()
    with errors_on("qris_image", BadImage):
        return await view.services.product_images.save(view.tenant_id, await upload.read())


async def _deposit_scope(view: View, terms: DepositSettings) -> str:
    """Return the saved choice, or propose made-to-order products to a shop that has any."""
    if terms.rule is None:
        is_limited = await view.services.product_queries.has_made_to_order(view.tenant_id)
    else:
        is_limited = terms.made_to_order_only
    return "made_to_order" if is_limited else "all"


def _deposit_terms(form: MethodsForm, terms: DepositSettings, currency: str) -> DepositSettings:
    """Return the form's terms, and the saved ones for a section that it does not have."""
    rule = parse_deposit("deposit", form.deposit, currency)
    if form.approval_above:
        limit = parse_money("approval_above", form.approval_above, currency)
        with errors_on("approval_above", BadDeposit):
            terms = replace(terms, approval_above=limit.amount)
    elif form.deposit_scope is not None:
        terms = replace(terms, approval_above=None)
    if form.deposit_scope is not None:
        terms = replace(
            terms,
            made_to_order_only=rule is not None and form.deposit_scope == "made_to_order",
            round_to=ROUNDING_STEP if form.rounds_deposit else 0,
        )
    elif rule is None and form.due_days is None:
        return terms
    min_total = parse_money("deposit_from", form.deposit_from or "0", currency).amount
    with errors_on("deposit_from", BadDeposit):
        return replace(terms, rule=rule, min_total=min_total, due_days=form.due_days)


def _cod_rule(form: MethodsForm, currency: str) -> CodRule:
    fee = parse_money("cod_fee", form.cod_fee or "0", currency).amount
    if fee > MAX_FEE:
        raise FieldError("cod_fee", _("This fee is too high."))
    limit = parse_money("cod_limit", form.cod_limit or "0", currency).amount
    rate = parse_percent("cod_percent", form.cod_percent)
    area = read_area("cod_area", form.cod_area)
    return CodRule(fee=fee, rate=rate, limit=limit or None, area=area)
