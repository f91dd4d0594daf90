"""Payment account entity: a shop's credentials at a payment provider."""

from dataclasses import field
from datetime import datetime

from commerce_agent.domain.events.payment_events import PaymentAccountAdded, PaymentAccountUpdated
from commerce_agent.domain.value_objects.ids import PaymentAccountId
from commerce_agent.domain.value_objects.payments import PaymentProvider
from commerce_agent.domain.value_objects.pricing import Percent
from commerce_agent.domain.value_objects.text import line
from shared.kernel import limits
from shared.kernel.errors import Conflict, Invalid, NotFound
from shared.kernel.events import Aggregate
from shared.kernel.ids import TenantId


class PaymentAccountNotFound(NotFound):
    code = "payment_account_not_found"
    message = "There is no such payment account."


class PaymentAccountNameTaken(Conflict):
    code = "payment_account_name_taken"
    message = "Another payment account of this shop has this name."


class PaymentAccountInUse(Conflict):
    code = "payment_account_in_use"
    message = "This account has payments and cannot be deleted. Deactivate it instead."


class PaymentAccountOff(Conflict):
    code = "payment_account_off"
    message = "This payment account is inactive."


class BadPaymentAccount(Invalid):
    code = "bad_payment_account"
    message = "The payment account settings are not valid."


class PaymentAccount(Aggregate):
    """An account at a payment provider. Secrets are held only in encrypted form.

    Its environment (test or production) never changes, so a payment started in one cannot be
    settled in the other.
    """

    id: PaymentAccountId
    tenant_id: TenantId
    provider: PaymentProvider
    name: str
    is_production: bool
    """True if the account moves real money."""
    secret_key_ciphertext: bytes = field(repr=False)
    """The API key for requests to the provider."""
    webhook_secret_ciphertext: bytes | None = field(default=None, repr=False)
    """The secret that verifies the provider's webhooks, if it differs from the API key."""
    active: bool = True
    """An inactive account starts no new payments; open ones run to completion."""
    is_default: bool = False
    """New payments use the default account. A shop has at most one, and it is active."""
    simulated_only: bool = False
    """Only simulated customers get its links, because the shop did not request this sandbox."""
    version: int = 1
    needs_setup: bool = False
    """A Xendit account that made invoices, and is not yet known to work with payment sessions."""
    fee: int = 0
    """The provider's fee for each payment, in minor units, besides `fee_basis_points` of it."""
    fee_basis_points: int = 0

    @classmethod
    def create(
        cls,
        *,
        account_id: PaymentAccountId,
        tenant_id: TenantId,
        provider: PaymentProvider,
        name: str,
        is_production: bool,
        secret_key_ciphertext: bytes,
        webhook_secret_ciphertext: bytes | None = None,
        simulated_only: bool = False,
        fee: int = 0,
        fee_basis_points: int = 0,
        at: datetime,
    ) -> PaymentAccount:
        """Create an account. The caller generates the id because the secrets are encrypted for it.

        Raises:
            BadPaymentAccount: a sandbox account is marked as production.
            BadText: the name is invalid.
        """
        if provider is PaymentProvider.SANDBOX and is_production:
            raise BadPaymentAccount("a sandbox account cannot be a production account")
        account = cls(
            id=account_id,
            tenant_id=tenant_id,
            provider=provider,
            name=line(name, field="name", max_length=limits.PAYMENT_ACCOUNT_NAME),
            is_production=is_production,
            secret_key_ciphertext=secret_key_ciphertext,
            webhook_secret_ciphertext=webhook_secret_ciphertext,
            simulated_only=simulated_only,
            fee=fee,
            fee_basis_points=fee_basis_points,
        )
        account._record(
            PaymentAccountAdded(
                tenant_id=tenant_id,
                occurred_at=at,
                account_id=account_id,
                provider=provider.value,
                is_production=is_production,
            )
        )
        return account

    @property
    def is_for_tests(self) -> bool:
        """True for a sandbox that only test orders are paid into."""
        return (
            self.provider is PaymentProvider.SANDBOX and self.simulated_only and not self.is_default
        )

    @property
    def fee_rate(self) -> Percent:
        return Percent(self.fee_basis_points)

    def fee_for(self, amount: int) -> int:
        """Return what the provider keeps of a payment, by the rate that the shop entered."""
        return self.fee + self.fee_rate.of(amount)

    def update(
        self,
        *,
        at: datetime,
        name: str | None = None,
        secret_key_ciphertext: bytes | None = None,
        webhook_secret_ciphertext: bytes | None = None,
        active: bool | None = None,
        is_default: bool | None = None,
        simulated_only: bool | None = None,
        fee: int | None = None,
        fee_rate: Percent | None = None,
    ) -> None:
        """Update the given fields, skipping ``None``. Deactivation also clears ``is_default``.

        Raises:
            PaymentAccountOff: an inactive account would become the default.
            BadText: the name is invalid.
        """
        will_be_active = self.active if active is None else active
        if is_default and not will_be_active:
            raise PaymentAccountOff
        wanted = {
            "name": None
            if name is None
            else line(name, field="name", max_length=limits.PAYMENT_ACCOUNT_NAME),
            "secret_key_ciphertext": secret_key_ciphertext,
            "webhook_secret_ciphertext": webhook_secret_ciphertext,
            "active": active,
            "is_default": is_default if will_be_active else False,
            "simulated_only": simulated_only,
            "fee": fee,
            "fee_basis_points": None if fee_rate is None else fee_rate.basis_points,
        }
        if changes := self._assign(
            **{k: value for k, value in wanted.items() if value is not None}
        ):
            fields = tuple(name.removesuffix("_ciphertext") for name in changes)
            self._record(
                PaymentAccountUpdated(
                    tenant_id=self.tenant_id, occurred_at=at, account_id=self.id, fields=fields
                )
            )
