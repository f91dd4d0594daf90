"""From a shop to the provider that takes its payments."""

from dataclasses import dataclass, field
from typing import Protocol

from commerce_agent.application.ports.payment_gateway import PaymentGateway
from commerce_agent.domain.entities.payment_account import PaymentAccount
from commerce_agent.domain.value_objects.ids import PaymentAccountId
from commerce_agent.domain.value_objects.payment_provider import PaymentProvider
from shared.kernel.ids import TenantId


@dataclass(frozen=True, slots=True, kw_only=True)
class AccountKeys:
    """A payment account with its secrets opened: never stored, logged or cached for long."""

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
    """Each call reads the account anew, in a short transaction of its own: a changed key works at
    once. Never called inside a unit of work."""

    async def default(self, tenant_id: TenantId) -> PaymentAccount | None:
        """The account that new payments go to; ``None``: the shop takes none.

        Where the sandbox is switched on, a shop without any account gets one there, for
        simulated customers only.
        """
        ...

    async def open(self, tenant_id: TenantId, account_id: PaymentAccountId) -> PaymentGateway:
        """The provider, asked with this account's key. One that is switched off still answers:
        payments that it began have to end.

        Raises:
            PaymentAccountNotFound: the shop has no such account.
            Undecipherable: its key was sealed under another MASTER_KEY.
        """
        ...
