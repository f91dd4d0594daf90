"""Routes for a shop's payment provider accounts. Responses never include keys."""

from typing import Annotated

from fastapi import APIRouter, Depends, Response
from pydantic import Field

from commerce_agent.application.services.payments.payment_account_service import (
    PaymentAccountProbe,
    PaymentAccountService,
)
from commerce_agent.domain.entities.payments.account import PaymentAccount
from commerce_agent.domain.value_objects.ids import PaymentAccountId
from commerce_agent.domain.value_objects.payments import PaymentProvider
from commerce_agent.domain.value_objects.pricing import MAX_AMOUNT
from gateway.application.public_urls import PublicAddresses
from gateway.crm.dependencies import CallerTenant, CurrentCaller, Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.errors import errors
from gateway.interface.http.api_route import ApiRoute
from gateway.interface.http.fresh_caller import FRESH_CALLER
from gateway.interface.schemas.common import (
    ExpectedVersion,
    PageOf,
    RequestBody,
    ResponseBody,
    from_attributes,
    with_etag,
)
from gateway.interface.schemas.money import MoneyInput
from shared.kernel import limits
from shared.kernel.ids import TenantId

_KEY = "The Midtrans server key, the Xendit secret key, or any text for the sandbox. Write-only."
_WEBHOOK = (
    "For Xendit, the webhook verification token; its webhooks are rejected without it. For "
    "Midtrans, an optional second signing key besides the server key. Write-only."
)
_SIMULATED = (
    "Only simulator customers get its payment links. True for the sandbox account that a "
    "shop gets automatically."
)
_NEEDS_SETUP = (
    "A Xendit account that made invoices. Have payment sessions switched on and their webhooks "
    "sent to `webhook_url`, then test the account."
)
_FEE = (
    "The provider keeps `fee`, in minor units, plus `fee_percent` of each payment. This is booked "
    "as an expense, unless the provider reports its fee."
)

Fee = Annotated[int, Field(strict=True, ge=0, le=MAX_AMOUNT, description=_FEE), MoneyInput()]
FeePercent = Annotated[float, Field(strict=True, ge=0, le=100, examples=[0.7])]


class PaymentAccountCreate(RequestBody):
    provider: PaymentProvider
    name: str = Field(max_length=limits.PAYMENT_ACCOUNT_NAME)
    is_production: bool = Field(description="The account moves real money. Cannot be changed.")
    secret_key: str = Field(max_length=limits.SECRET, description=_KEY)
    webhook_secret: str | None = Field(default=None, max_length=limits.SECRET, description=_WEBHOOK)
    is_default: bool | None = Field(
        default=None,
        description=(
            "Use this account for new payments. Defaults to true for the shop's first account."
        ),
    )
    simulated_only: bool = Field(default=False, description=_SIMULATED)
    fee: Fee = 0
    fee_percent: FeePercent = 0


class PaymentAccountUpdate(RequestBody):
    """Changes to a payment account. Omitted fields keep their values."""

    name: str | None = Field(default=None, max_length=limits.PAYMENT_ACCOUNT_NAME)
    secret_key: str | None = Field(default=None, max_length=limits.SECRET, description=_KEY)
    webhook_secret: str | None = Field(default=None, max_length=limits.SECRET, description=_WEBHOOK)
    active: bool | None = Field(
        default=None, description="An inactive account starts no new payments."
    )
    is_default: bool | None = Field(default=None, description="Use this account for new payments.")
    simulated_only: bool | None = Field(
        default=None, description=f"{_SIMULATED} If left out, `is_default: true` turns it off."
    )
    fee: Fee | None = None
    fee_percent: FeePercent | None = None


class PaymentAccountResponse(ResponseBody):
    id: PaymentAccountId
    provider: str
    name: str
    is_production: bool
    has_webhook_secret: bool
    active: bool
    is_default: bool
    version: int
    webhook_url: str = Field(description="Where the provider sends its notifications.")
    simulated_only: bool = Field(default=False, description=_SIMULATED)
    needs_setup: bool = Field(description=_NEEDS_SETUP)
    fee: Fee = 0
    fee_percent: FeePercent = 0

    @classmethod
    def of(cls, account: PaymentAccount, addresses: PublicAddresses) -> PaymentAccountResponse:
        return from_attributes(
            cls,
            account,
            has_webhook_secret=account.webhook_secret_ciphertext is not None,
            webhook_url=addresses.payment_webhook(account),
            fee_percent=account.fee_rate.number,
        )


class AccountTestResponse(ResponseBody):
    ok: bool = Field(description="The provider accepts the key.")
    code: str | None = None
    detail: str | None = None


router = APIRouter(
    prefix="/v1/crm/payment-accounts",
    tags=["payment accounts"],
    route_class=ApiRoute,
    dependencies=FRESH_CALLER,
)

Reader = Annotated[TenantId, Depends(CallerTenant(Scope.PAYMENT_ACCOUNTS_READ))]
Writer = Annotated[TenantId, Depends(CallerTenant(Scope.PAYMENT_ACCOUNTS_WRITE))]


@router.post("", status_code=201, responses=errors(409))
async def create_payment_account(
    body: PaymentAccountCreate,
    tenant: Writer,
    accounts: Service[PaymentAccountService],
    addresses: Service[PublicAddresses],
    response: Response,
    caller: CurrentCaller,
) -> PaymentAccountResponse:
    """Connect a payment account.

    For Xendit, copy `webhook_url` into its dashboard. Returns 409 `payment_account_name_taken` if
    the shop already uses the name and 422 `bad_payment_account` for settings that do not fit the
    provider. Returns 403 `confirmation_required` to a session.
    """
    caller.require_confirmation()
    account = await accounts.create(tenant, **body.model_dump())
    response.headers["location"] = f"/v1/crm/payment-accounts/{account.id}"
    return PaymentAccountResponse.of(with_etag(response, account), addresses)


@router.get("")
async def list_payment_accounts(
    tenant: Reader, accounts: Service[PaymentAccountService], addresses: Service[PublicAddresses]
) -> PageOf[PaymentAccountResponse]:
    """List all payment accounts, oldest first."""
    found = await accounts.list(tenant)
    return PageOf(data=[PaymentAccountResponse.of(account, addresses) for account in found])


@router.get("/{account_id}")
async def get_payment_account(
    account_id: PaymentAccountId,
    tenant: Reader,
    accounts: Service[PaymentAccountService],
    addresses: Service[PublicAddresses],
    response: Response,
) -> PaymentAccountResponse:
    """Get a payment account."""
    account = await accounts.get(tenant, account_id)
    return PaymentAccountResponse.of(with_etag(response, account), addresses)


@router.patch("/{account_id}", responses=errors(409, 412))
async def update_payment_account(
    account_id: PaymentAccountId,
    body: PaymentAccountUpdate,
    tenant: Writer,
    accounts: Service[PaymentAccountService],
    addresses: Service[PublicAddresses],
    expected: ExpectedVersion,
    response: Response,
    caller: CurrentCaller,
) -> PaymentAccountResponse:
    """Update a payment account's name, keys, active state or default flag.

    Returns 409 `payment_account_name_taken` if the shop already uses the name and 409
    `payment_account_off` if an inactive account would become the default. Returns 403
    `confirmation_required` to a session that changes a key.
    """
    if body.secret_key or body.webhook_secret:
        caller.require_confirmation()
    account = await accounts.update(tenant, account_id, **body.changes(), expected_version=expected)
    return PaymentAccountResponse.of(with_etag(response, account), addresses)


@router.delete("/{account_id}", status_code=204, responses=errors(409))
async def delete_payment_account(
    account_id: PaymentAccountId, tenant: Writer, accounts: Service[PaymentAccountService]
) -> None:
    """Delete a payment account and its keys.

    Returns 409 `payment_account_in_use` if it has payments.
    """
    await accounts.delete(tenant, account_id)


@router.post("/{account_id}/test")
async def test_payment_account(
    account_id: PaymentAccountId, tenant: Writer, probe: Service[PaymentAccountProbe]
) -> AccountTestResponse:
    """Test a payment account's key with the provider. No money is moved.

    If the account `needs_setup`, a payment session is made and cancelled. Success ends that state.
    """
    problem = await probe.ask(tenant, account_id)
    if problem is None:
        return AccountTestResponse(ok=True)
    detail = problem.data.get("reason") or problem.detail
    return AccountTestResponse(ok=False, code=problem.code, detail=detail)
