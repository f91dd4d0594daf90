"""Port that opens the payment provider client for a shop's account."""

from dataclasses import dataclass, field
from typing import Protocol

from commerce_agent.application.ports.payments.gateway import PaymentGateway
from commerce_agent.domain.entities.payments.account import PaymentAccount
from commerce_agent.domain.value_objects.ids import PaymentAccountId
from commerce_agent.domain.value_objects.payments import PaymentProvider
from shared.kernel.ids import TenantId


@dataclass(frozen=True, slots=True, kw_only=True)
class AccountKeys:
    """A payment account's decrypted credentials. Never stored, logged or cached for long."""

    tenant_id: TenantId
    account_id: PaymentAccountId
    provider: PaymentProvider
    is_production: bool
    secret_key: str = field(repr=False)
    webhook_secret: str | None = field(default=None, repr=False)


def webhook_path(
    provider: PaymentProvider, tenant_id: TenantId, account_id: PaymentAccountId
) -> str:
    """Return the gateway's path for this account's notifications."""
    return f"/v1/crm/webhook/payments/{provider}/{tenant_id}/{account_id}"


class PaymentGateways(Protocol):
    """Opens provider clients. Never called inside a unit of work.

    Each call reloads the account in a short transaction, so a changed key takes effect at once.
    """

    async def default(self, tenant_id: TenantId) -> PaymentAccount | None:
        """Return the account that new payments go to, or ``None`` if the shop has none.

        If the sandbox is enabled, a shop without any account gets a sandbox account, for simulated
        customers only.
        """
        ...

    async def for_tests(self, tenant_id: TenantId) -> PaymentAccount:
        """Return the sandbox account that test orders are paid into, creating it if needed."""
        ...

    def connect(self, keys: AccountKeys) -> PaymentGateway:
        """Open the provider's client with keys that need not be stored."""
        ...

    async def open(self, tenant_id: TenantId, account_id: PaymentAccountId) -> PaymentGateway:
        """Open the provider's client with this account's key.

        An inactive account still works, because its open payments have to finish.

        Raises:
            PaymentAccountNotFound: the shop has no such account.
            DecryptionFailed: its key was encrypted under another MASTER_KEY.
        """
        ...
