"""The payment account: where a shop's money arrives."""

from dataclasses import dataclass, field
from datetime import datetime

from commerce_agent.domain.events.payment_account_events import (
    PaymentAccountAdded,
    PaymentAccountUpdated,
)
from commerce_agent.domain.value_objects.ids import PaymentAccountId
from commerce_agent.domain.value_objects.payment_provider import PaymentProvider
from commerce_agent.domain.value_objects.text import line
from shared.kernel.errors import Conflict, Invalid, NotFound
from shared.kernel.events import Aggregate
from shared.kernel.ids import TenantId


class PaymentAccountNotFound(NotFound):
    """There is no such payment account."""

    code = "payment_account_not_found"
    message = "There is no such payment account."


class PaymentAccountNameTaken(Conflict):
    """Another payment account of this shop has this name."""

    code = "payment_account_name_taken"
    message = "Another payment account of this shop has this name."


class PaymentAccountInUse(Conflict):
    """Payments were made through this account: switch it off instead."""

    code = "payment_account_in_use"
    message = "Payments were made through this account: switch it off instead."


class PaymentAccountOff(Conflict):
    """This payment account is switched off."""

    code = "payment_account_off"
    message = "This payment account is switched off."


class BadPaymentAccount(Invalid):
    """These settings do not make a payment account."""

    code = "bad_payment_account"
    message = "These settings do not make a payment account."


@dataclass(eq=False, kw_only=True)
class PaymentAccount(Aggregate):
    """An account at a provider, in its test or its real environment, which it keeps for life: a
    payment begun in the one can never be settled by the other. Secrets are here only sealed."""

    id: PaymentAccountId
    tenant_id: TenantId
    provider: PaymentProvider
    name: str
    is_production: bool
    """Whether real money moves."""
    secret_key_ciphertext: bytes = field(repr=False)
    """What we sign in with."""
    webhook_secret_ciphertext: bytes | None = field(default=None, repr=False)
    """What the provider shows us, where that is another secret."""
    active: bool = True
    """Switched off, it opens no new payments; those that are open come to their end."""
    is_default: bool = False
    """The one that new payments go to; at most one of a shop, and never one that is off."""
    simulated_only: bool = False
    """Only simulated customers get its links: the shop has not asked for this sandbox."""
    version: int = 1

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
        at: datetime,
    ) -> "PaymentAccount":
        """Connect an account. The id is made before, because the secrets are sealed to it.

        Raises:
            BadPaymentAccount: real money in the sandbox.
            BadText: the name.
        """
        if provider is PaymentProvider.SANDBOX and is_production:
            raise BadPaymentAccount("no real money moves in the sandbox")
        account = cls(
            id=account_id,
            tenant_id=tenant_id,
            provider=provider,
            name=line(name, field="name", longest=100),
            is_production=is_production,
            secret_key_ciphertext=secret_key_ciphertext,
            webhook_secret_ciphertext=webhook_secret_ciphertext,
            simulated_only=simulated_only,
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
    ) -> None:
        """Change what is given; ``None`` leaves a field as it is. What is switched off is no
        longer the default.

        Raises:
            PaymentAccountOff: it should become the default and is off.
            BadText: the name.
        """
        will_be_active = self.active if active is None else active
        if is_default and not will_be_active:
            raise PaymentAccountOff
        wanted = {
            "name": None if name is None else line(name, field="name", longest=100),
            "secret_key_ciphertext": secret_key_ciphertext,
            "webhook_secret_ciphertext": webhook_secret_ciphertext,
            "active": active,
            "is_default": is_default if will_be_active else False,
            "simulated_only": simulated_only,
        }
        changes = {
            field: value
            for field, value in wanted.items()
            if value is not None and value != getattr(self, field)
        }
        for changed, value in changes.items():
            setattr(self, changed, value)
        if changes:
            fields = tuple(name.removesuffix("_ciphertext") for name in changes)
            self._record(
                PaymentAccountUpdated(
                    tenant_id=self.tenant_id, occurred_at=at, account_id=self.id, fields=fields
                )
            )
