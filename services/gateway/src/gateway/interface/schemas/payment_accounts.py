"""Accounts at payment providers over HTTP. Keys come in and never go out."""

from pydantic import Field

from commerce_agent.domain.entities.payment_account import PaymentAccount
from commerce_agent.domain.value_objects.ids import PaymentAccountId
from commerce_agent.domain.value_objects.payment_provider import PaymentProvider
from gateway.interface.schemas.common import RequestBody, ResponseBody, read_fields

_KEY = "Midtrans' server key, Xendit's secret key, anything for the sandbox. Write-only."
_WEBHOOK = (
    "Xendit's webhook verification token, without which none of its webhooks is accepted; for"
    " Midtrans a key that signs beside the server key, if there is one. Write-only."
)
_SIMULATED = (
    "Only customers of the simulator get its links. True for the sandbox that a shop gets"
    " automatically."
)


class PaymentAccountCreate(RequestBody):
    provider: PaymentProvider
    name: str = Field(max_length=100)
    is_production: bool = Field(description="Real money; stays as it is for the account's life.")
    secret_key: str = Field(max_length=500, description=_KEY)
    webhook_secret: str | None = Field(default=None, max_length=500, description=_WEBHOOK)
    is_default: bool | None = Field(
        default=None, description="New payments go here; by default the shop's first account."
    )
    simulated_only: bool = Field(default=False, description=_SIMULATED)


class PaymentAccountUpdate(RequestBody):
    """Fields that are left out stay as they are."""

    name: str | None = Field(default=None, max_length=100)
    secret_key: str | None = Field(default=None, max_length=500, description=_KEY)
    webhook_secret: str | None = Field(default=None, max_length=500, description=_WEBHOOK)
    active: bool | None = Field(default=None, description="Switched off it opens no new payments.")
    is_default: bool | None = Field(default=None, description="New payments go here.")
    simulated_only: bool | None = Field(
        default=None, description=f"{_SIMULATED} If left out, `is_default: true` turns it off."
    )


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

    @classmethod
    def of(cls, account: PaymentAccount, webhook_url: str) -> "PaymentAccountResponse":
        made = {"has_webhook_secret", "webhook_url"}
        return cls(
            **read_fields(account, cls, but=made),
            has_webhook_secret=account.webhook_secret_ciphertext is not None,
            webhook_url=webhook_url,
        )


class AccountTestResponse(ResponseBody):
    ok: bool = Field(description="The provider accepts the key.")
    code: str | None = None
    detail: str | None = None
