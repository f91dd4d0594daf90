"""Public URLs of this gateway."""

from dataclasses import dataclass

from commerce_agent.application.ports.payments.accounts import webhook_path
from commerce_agent.domain.entities.payments.account import PaymentAccount
from gateway.application.ports.simulated_phone import SimulatedShop
from shared.channels.capabilities import ChannelKind
from shared.kernel.ids import ChannelId, TenantId

WAHA_WEBHOOK_PREFIX = "/v1/crm/webhook/whatsapp/"
CLOUD_WEBHOOK_PREFIX = "/v1/crm/webhook/whatsapp-cloud/"
BITESHIP_WEBHOOK_PREFIX = "/v1/crm/webhook/couriers/biteship/"


@dataclass(frozen=True, slots=True)
class PublicAddresses:
    """A builder of public URLs from the configured base URL, never from the Host header."""

    base_url: str

    def webhook(self, tenant_id: TenantId, channel_id: ChannelId, kind: str = "waha") -> str:
        """Return the URL that a channel's provider posts its events to."""
        if kind == ChannelKind.WHATSAPP_CLOUD:
            return f"{self.base_url}{CLOUD_WEBHOOK_PREFIX}{tenant_id}/{channel_id}"
        return f"{self.base_url}{WAHA_WEBHOOK_PREFIX}{tenant_id}/{channel_id}"

    def payment_webhook(self, account: PaymentAccount) -> str:
        """Return the URL that the account's provider posts notifications to."""
        return self.base_url + webhook_path(account.provider, account.tenant_id, account.id)

    def courier_webhook(self, tenant_id: TenantId) -> str:
        """Return the URL that Biteship posts a shop's status changes to."""
        return f"{self.base_url}{BITESHIP_WEBHOOK_PREFIX}{tenant_id}"

    def media(self, shop: SimulatedShop, native_id: str) -> str:
        """Return the URL of an attachment in a simulated chat."""
        return f"{self.base_url}/simulator/api/tenants/{shop.slug}/media/{native_id}"
