"""Encryption of a channel's secrets, bound to their row and column."""

from dataclasses import dataclass

from commerce_agent.domain.entities.channels.channel import Channel
from commerce_agent.domain.entities.channels.errors import BadChannel
from commerce_agent.domain.entities.tenant import Tenant
from shared.kernel.ids import ChannelId
from shared.security.crypto import KeyRing, TenantCipher
from shared.whatsapp_cloud.graph import CloudAccount

WEBHOOK_SECRET = "webhook_secret_ciphertext"  # noqa: S105 - a column's name
PREVIOUS_WEBHOOK_SECRET = "previous_webhook_secret_ciphertext"  # noqa: S105 - a column's name
API_KEY = "api_key_ciphertext"
VERIFY_TOKEN = "verify_token_ciphertext"  # noqa: S105 - a column's name


@dataclass(frozen=True, slots=True)
class ChannelSecrets:
    """Encrypts and decrypts the secret columns of the ``channels`` table.

    Code that reads the table without this class (the messenger, the webhook route) must decrypt
    with the same context: the table ``channels``, the column name and the channel id.
    """

    cipher: TenantCipher

    @classmethod
    def of(cls, tenant: Tenant, keys: KeyRing) -> ChannelSecrets:
        """Create the cipher for a tenant. Raises `DecryptionFailed` if the master key is wrong."""
        return cls(keys.tenant(tenant.id, tenant.wrapped_key))

    def encrypt(self, secret: str, *, column: str, channel_id: ChannelId) -> bytes:
        return self.cipher.encrypt(secret, table="channels", column=column, row=channel_id)

    def webhook_secret(self, channel: Channel) -> str:
        """Decrypt the current webhook signing secret."""
        return self._decrypt(channel.webhook_secret_ciphertext, WEBHOOK_SECRET, channel.id)

    def api_key(self, channel: Channel) -> str | None:
        """Decrypt the API key of the channel's server, if it has one."""
        if channel.api_key_ciphertext is None:
            return None
        return self._decrypt(channel.api_key_ciphertext, API_KEY, channel.id)

    def verify_token(self, channel: Channel) -> str | None:
        """Decrypt the token of Meta's webhook handshake, if the channel has one."""
        if channel.verify_token_ciphertext is None:
            return None
        return self._decrypt(channel.verify_token_ciphertext, VERIFY_TOKEN, channel.id)

    def cloud_account(self, channel: Channel) -> CloudAccount:
        """Return a channel's ids and token for the Graph API. Raises `BadChannel`."""
        token = self.api_key(channel)
        if channel.business_account_id is None or token is None:
            raise BadChannel("this is not a Cloud API number")
        return CloudAccount(
            phone_number_id=channel.session,
            business_account_id=channel.business_account_id,
            access_token=token,
            base_url=channel.base_url,
        )

    def _decrypt(self, ciphertext: bytes, column: str, channel_id: ChannelId) -> str:
        return self.cipher.decrypt(ciphertext, table="channels", column=column, row=channel_id)
