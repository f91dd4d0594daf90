"""A payment account's secrets: sealed to their row and column, opened where they are used."""

from dataclasses import dataclass
from typing import Final

from commerce_agent.application.ports.payment_accounts import AccountKeys
from commerce_agent.domain.entities.payment_account import PaymentAccount
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.value_objects.ids import PaymentAccountId
from shared.security.crypto import KeyRing, TenantCipher

TABLE: Final = "payment_accounts"
SECRET_KEY: Final = "secret_key_ciphertext"  # noqa: S105 - a column's name
WEBHOOK_SECRET: Final = "webhook_secret_ciphertext"  # noqa: S105 - a column's name


@dataclass(frozen=True, slots=True)
class PaymentAccountSecrets:
    """Seals for the table ``payment_accounts`` under the names of its columns."""

    cipher: TenantCipher

    @classmethod
    def of(cls, tenant: Tenant, keys: KeyRing) -> "PaymentAccountSecrets":
        """Raises `Undecipherable` under another master key."""
        return cls(keys.tenant(tenant.id, tenant.wrapped_key))

    def seal(self, secret: str, *, column: str, account_id: PaymentAccountId) -> bytes:
        return self.cipher.seal(secret, table=TABLE, column=column, row=account_id)

    def opened(self, account: PaymentAccount) -> AccountKeys:
        """Raises `Undecipherable` for what was sealed elsewhere."""
        return AccountKeys(
            tenant_id=account.tenant_id,
            account_id=account.id,
            provider=account.provider,
            is_production=account.is_production,
            secret_key=self._open(account.secret_key_ciphertext, SECRET_KEY, account.id),
            webhook_secret=None
            if account.webhook_secret_ciphertext is None
            else self._open(account.webhook_secret_ciphertext, WEBHOOK_SECRET, account.id),
        )

    def _open(self, ciphertext: bytes, column: str, account_id: PaymentAccountId) -> str:
        return self.cipher.open(ciphertext, table=TABLE, column=column, row=account_id)
