"""Request and response schemas for payment accounts. Keys are write-only."""

from pydantic import Field

from commerce_agent.domain.entities.payment_account import PaymentAccount
from commerce_agent.domain.value_objects.ids import PaymentAccountId
from commerce_agent.domain.value_objects.payment_provider import PaymentProvider
from gateway.interface.schemas.common import RequestBody, ResponseBody, read_fields

_KEY = "The Midtrans server key, the Xendit secret key, or any text for the sandbox. Write-only."
_WEBHOOK = (
    "For Xendit, the webhook verification token; its webhooks are rejected without it. For "
    "Midtrans, an optional second signing key besides the server key. Write-only."
)
_SIMULATED = (
    "Only simulator customers get its payment links. True for the sandbox account that a "
    "shop gets automatically."
)
_INVOICES = (
    "Xendit only: payment links are legacy invoices instead of payment sessions. Open payments "
    "are not affected by a change."
)


class PaymentAccountCreate(RequestBody):
    provider: PaymentProvider
    name: str = Field(max_length=100)
    is_production: bool = Field(description="The account moves real money. Cannot be changed.")
    secret_key: str = Field(max_length=500, description=_KEY)
    webhook_secret: str | None = Field(default=None, max_length=500, description=_WEBHOOK)
    is_default: bool | None = Field(
        default=None,
        description=(
            "Use this account for new payments. Defaults to true for the shop's first account."
        ),
    )
    simulated_only: bool = Field(default=False, description=_SIMULATED)
    uses_invoices: bool = Field(default=True, description=_INVOICES)


class PaymentAccountUpdate(RequestBody):
    """Changes to a payment account. Omitted fields keep their values."""

    name: str | None = Field(default=None, max_length=100)
    secret_key: str | None = Field(default=None, max_length=500, description=_KEY)
    webhook_secret: str | None = Field(default=None, max_length=500, description=_WEBHOOK)
    active: bool | None = Field(
        default=None, description="An inactive account starts no new payments."
    )
    is_default: bool | None = Field(default=None, description="Use this account for new payments.")
    simulated_only: bool | None = Field(
        default=None, description=f"{_SIMULATED} If left out, `is_default: true` turns it off."
    )
    uses_invoices: bool | None = Field(default=None, description=_INVOICES)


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
    uses_invoices: bool = Field(default=False, description=_INVOICES)

    @classmethod
    def of(cls, account: PaymentAccount, webhook_url: str) -> "PaymentAccountResponse":
        computed = {"has_webhook_secret", "webhook_url"}
        return cls(
            **read_fields(account, cls, but=computed),
            has_webhook_secret=account.webhook_secret_ciphertext is not None,
            webhook_url=webhook_url,
        )


class AccountTestResponse(ResponseBody):
    ok: bool = Field(description="The provider accepts the key.")
    code: str | None = None
    detail: str | None = None
