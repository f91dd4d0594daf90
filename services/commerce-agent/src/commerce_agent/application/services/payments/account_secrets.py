"""Encryption of a payment account's secrets, bound to their row and column."""

from dataclasses import dataclass
from typing import Final

from commerce_agent.application.ports.payments.accounts import AccountKeys
from commerce_agent.domain.entities.payment_account import PaymentAccount
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.value_objects.ids import PaymentAccountId
from shared.security.crypto import KeyRing, TenantCipher

TABLE: Final = "payment_accounts"
SECRET_KEY: Final = "secret_key_ciphertext"  # noqa: S105 - a column's name
WEBHOOK_SECRET: Final = "webhook_secret_ciphertext"  # noqa: S105 - a column's name


@dataclass(frozen=True, slots=True)
class PaymentAccountSecrets:
    """Encrypts and decrypts the secret columns of the ``payment_accounts`` table."""

    cipher: TenantCipher

    @classmethod
    def of(cls, tenant: Tenant, keys: KeyRing) -> "PaymentAccountSecrets":
        """Create the cipher for a tenant. Raises `DecryptionFailed` if the master key is wrong."""
        return cls(keys.tenant(tenant.id, tenant.wrapped_key))

    def seal(self, secret: str, *, column: str, account_id: PaymentAccountId) -> bytes:
        return self.cipher.seal(secret, table=TABLE, column=column, row=account_id)

    def opened(self, account: PaymentAccount) -> AccountKeys:
        """Decrypt the account's keys. Raises `DecryptionFailed` for another key, row or column."""
        return AccountKeys(
            tenant_id=account.tenant_id,
            account_id=account.id,
            provider=account.provider,
            is_production=account.is_production,
            secret_key=self._decrypt(account.secret_key_ciphertext, SECRET_KEY, account.id),
            webhook_secret=None
            if account.webhook_secret_ciphertext is None
            else self._decrypt(account.webhook_secret_ciphertext, WEBHOOK_SECRET, account.id),
            uses_invoices=account.uses_invoices,
        )

    def _decrypt(self, ciphertext: bytes, column: str, account_id: PaymentAccountId) -> str:
        return self.cipher.open(ciphertext, table=TABLE, column=column, row=account_id)
