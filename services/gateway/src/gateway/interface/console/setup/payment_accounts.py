"""Midtrans and Xendit accounts: a part of the payment page."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Annotated, Literal

from fastapi import Form, Response
from pydantic import Field

from commerce_agent.application.ports.payments.gateway import AccountRefused, ProviderRefused
from commerce_agent.domain.entities.payments.account import BadPaymentAccount
from commerce_agent.domain.value_objects.ids import PaymentAccountId
from commerce_agent.domain.value_objects.payments import PaymentProvider
from commerce_agent.domain.value_objects.pricing import MAX_AMOUNT
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FieldError, FormModel, done, parse_money
from gateway.interface.console.pricing.fields import parse_percent
from gateway.interface.console.routing import console_router
from gateway.interface.console.setup.steps import errors_by_field
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.errors import DomainError

router = console_router(
    "/console/settings/payment-accounts", Scope.PAYMENT_ACCOUNTS_WRITE, fresh=True
)


class KeysForm(FormModel):
    secret_key: str = Field(default="", max_length=limits.SECRET, repr=False)
    webhook_secret: str = Field(default="", max_length=limits.SECRET, repr=False)


class AccountForm(KeysForm):
    provider: Literal["midtrans", "xendit"]
    is_production: bool = True


class FeeForm(FormModel):
    percent: str = Field(default="", max_length=limits.AMOUNT)
    fee: str = Field(default="", max_length=limits.AMOUNT)


@router.post("")
async def connect_account(view: CurrentView, form: Annotated[AccountForm, Form()]) -> Response:
    provider = PaymentProvider(form.provider)
    is_production = form.is_production
    if not form.secret_key:
        raise FieldError("secret_key", _("Fill in this field."))
    if provider is PaymentProvider.XENDIT:
        if not form.webhook_secret:
            raise FieldError("webhook_secret", _("Fill in this field."))
        is_production = provider.moves_money(form.secret_key) is not False
    view.caller.require_confirmation()
    with _key_errors(form.secret_key):
        problem = await view.services.setup.payments.connect(
            view.tenant_id,
            provider,
            is_production=is_production,
            secret_key=form.secret_key,
            webhook_secret=form.webhook_secret or None,
        )
    return _saved(problem)


@router.post("/{account_id}/keys")
async def replace_keys(
    view: CurrentView, account_id: PaymentAccountId, form: Annotated[KeysForm, Form()]
) -> Response:
    view.caller.require_confirmation()
    with _key_errors(form.secret_key):
        problem = await view.services.setup.payments.replace_keys(
            view.tenant_id,
            account_id,
            secret_key=form.secret_key or None,
            webhook_secret=form.webhook_secret or None,
        )
    return _saved(problem)


@router.get("/{account_id}/keys")
async def keys_dialog(view: CurrentView, account_id: PaymentAccountId) -> Response:
    account = await view.services.payment_accounts.get(view.tenant_id, account_id)
    return view.fragment("console/setup/payment_keys.html", account=account)


@router.get("/{account_id}/fee")
async def fee_dialog(view: CurrentView, account_id: PaymentAccountId) -> Response:
    account = await view.services.payment_accounts.get(view.tenant_id, account_id)
    return view.fragment("console/setup/payment_fee.html", account=account)


@router.post("/{account_id}/fee")
async def set_fee(
    view: CurrentView, account_id: PaymentAccountId, form: Annotated[FeeForm, Form()]
) -> Response:
    fee = parse_money("fee", form.fee or "0", view.shop.currency).amount
    if fee > MAX_AMOUNT:
        raise FieldError("fee", _("Enter an amount, such as 25.000."))
    percent = parse_percent("percent", form.percent).number
    await view.services.payment_accounts.update(
        view.tenant_id, account_id, fee=fee, fee_percent=percent
    )
    return done(_("The fee is booked with each new payment."))


@router.post("/{account_id}/test")
async def check_keys(view: CurrentView, account_id: PaymentAccountId) -> Response:
    with _key_errors(""):
        if problem := await view.services.payment_probe.ask(view.tenant_id, account_id):
            if isinstance(problem, ProviderRefused):
                reason = problem.data.get("reason", "")
                raise FieldError("secret_key", _("The provider refuses: %(reason)s", reason=reason))
            raise problem
    return done(_("The key works"))


@router.post("/{account_id}/use")
async def use_account(view: CurrentView, account_id: PaymentAccountId) -> Response:
    await view.services.payment_accounts.update(
        view.tenant_id, account_id, active=True, is_default=True
    )
    return done(_("New payments go to this account"))


@router.post("/{account_id}/switch-off")
async def switch_off_account(view: CurrentView, account_id: PaymentAccountId) -> Response:
    await view.services.payment_accounts.update(view.tenant_id, account_id, active=False)
    return done(_("Payment account switched off"))


@contextmanager
def _key_errors(key: str) -> Iterator[None]:
    if "-client-" in key or key.startswith("xnd_public_"):
        raise FieldError("secret_key", _("This is the public key. Paste the secret one instead."))
    try:
        with errors_by_field():
            yield
    except AccountRefused as error:
        message = _("The provider does not accept this key. Check it, and its live or test mode.")
        raise FieldError("secret_key", message) from error
    except BadPaymentAccount as error:
        message = _("This key is for the other mode. Live and test mode have different keys.")
        raise FieldError("secret_key", message) from error


def _saved(problem: DomainError | None) -> Response:
    if problem is None:
        return done(_("Saved. The key works."))
    return done(_("Saved, but the provider did not answer. Test the key again later."))
