"""Connecting a shop's accounts at payment providers, and the one in the sandbox."""

import secrets
from collections.abc import Iterable
from dataclasses import dataclass

from commerce_agent.application.ports.payment_accounts import AccountKeys
from commerce_agent.application.services.payments.account_secrets import (
    SECRET_KEY,
    WEBHOOK_SECRET,
    PaymentAccountSecrets,
)
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.payment_account import (
    BadPaymentAccount,
    PaymentAccount,
    PaymentAccountNameTaken,
)
from commerce_agent.domain.services.optimistic_lock import VersionConflict, expect_version
from commerce_agent.domain.value_objects.ids import PaymentAccountId
from commerce_agent.domain.value_objects.payment_provider import PaymentProvider
from commerce_agent.domain.value_objects.text import BadText
from shared.kernel.clock import Clock
from shared.kernel.ids import TenantId, new_id
from shared.security.crypto import KeyRing

SANDBOX_NAME = "Sandbox"


@dataclass(frozen=True, slots=True)
class PaymentAccountService:
    """Secrets come in as text, are stored sealed, and never go out again."""

    uow: UnitOfWorkFactory
    keys: KeyRing
    now: Clock

    async def create(
        self,
        tenant_id: TenantId,
        *,
        provider: PaymentProvider,
        name: str,
        is_production: bool,
        secret_key: str,
        webhook_secret: str | None = None,
        is_default: bool | None = None,
        simulated_only: bool = False,
    ) -> PaymentAccount:
        """Connect an account. Unless ``is_default`` says otherwise, the shop's first one takes its
        payments, and so does a sandbox that replaces the automatic one.

        Raises:
            BadPaymentAccount, BadText: the settings do not make an account.
            PaymentAccountNameTaken: the shop has an account of this name.
        """
        _expect_environment(provider, secret_key, is_production=is_production)
        account_id = PaymentAccountId(new_id())
        async with self.uow(tenant_id) as uow:
            sealed = PaymentAccountSecrets.of(await uow.tenants.get(tenant_id), self.keys)
            account = PaymentAccount.create(
                account_id=account_id,
                tenant_id=tenant_id,
                provider=provider,
                name=name,
                is_production=is_production,
                secret_key_ciphertext=_sealed(sealed, SECRET_KEY, secret_key, account_id),
                webhook_secret_ciphertext=None
                if webhook_secret is None
                else _sealed(sealed, WEBHOOK_SECRET, webhook_secret, account_id),
                simulated_only=simulated_only,
                at=self.now(),
            )
            others = await uow.payment_accounts.all()
            if provider is PaymentProvider.SANDBOX and not simulated_only:
                others = [other for other in others if not other.simulated_only]
            uow.payment_accounts.add(account)
            if is_default or (is_default is None and not others):
                await self._make_default(uow, account)
            await uow.commit()
        return account

    async def ensure_sandbox(self, tenant_id: TenantId) -> PaymentAccount | None:
        """Give a shop without any account a sandbox for its simulated customers.

        Returns:
            The account that new payments go to, if there is one.
        """
        async with self.uow(tenant_id) as uow:
            present = await uow.payment_accounts.all()
        if not present:
            try:
                return await self.create(
                    tenant_id,
                    provider=PaymentProvider.SANDBOX,
                    name=SANDBOX_NAME,
                    is_production=False,
                    secret_key=secrets.token_urlsafe(32),
                    simulated_only=True,
                )
            except (PaymentAccountNameTaken, VersionConflict):  # somebody else was faster
                return await self.default(tenant_id)
        return _default_of(present)

    async def default(self, tenant_id: TenantId) -> PaymentAccount | None:
        """The account that new payments go to."""
        async with self.uow(tenant_id) as uow:
            return _default_of(await uow.payment_accounts.all())

    async def get(self, tenant_id: TenantId, account_id: PaymentAccountId) -> PaymentAccount:
        """Raises `PaymentAccountNotFound`."""
        async with self.uow(tenant_id) as uow:
            return await uow.payment_accounts.get(account_id)

    async def list(self, tenant_id: TenantId) -> tuple[PaymentAccount, ...]:
        """Every account of the shop, oldest first."""
        async with self.uow(tenant_id) as uow:
            return tuple(await uow.payment_accounts.all())

    async def keys_of(self, tenant_id: TenantId, account_id: PaymentAccountId) -> AccountKeys:
        """What its provider is asked with.

        Raises:
            PaymentAccountNotFound: there is none.
            Undecipherable: it was sealed under another master key.
        """
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            account = await uow.payment_accounts.get(account_id)
        return PaymentAccountSecrets.of(tenant, self.keys).opened(account)

    async def update(
        self,
        tenant_id: TenantId,
        account_id: PaymentAccountId,
        *,
        name: str | None = None,
        secret_key: str | None = None,
        webhook_secret: str | None = None,
        active: bool | None = None,
        is_default: bool | None = None,
        simulated_only: bool | None = None,
        expected_version: int | None = None,
    ) -> PaymentAccount:
        """Change what is given; ``None`` leaves a field as it is. Becoming the default takes that
        from the account that was it, and is for all customers unless ``simulated_only`` is given.

        Raises:
            PaymentAccountNotFound, PaymentAccountNameTaken, PaymentAccountOff, BadPaymentAccount,
            BadText, VersionConflict: as they say.
        """
        async with self.uow(tenant_id) as uow:
            account = await uow.payment_accounts.get(account_id)
            expect_version(account.version, expected_version)
            if secret_key is not None:
                _expect_environment(
                    account.provider, secret_key, is_production=account.is_production
                )
            sealed = PaymentAccountSecrets.of(await uow.tenants.get(tenant_id), self.keys)
            account.update(
                at=self.now(),
                name=name,
                secret_key_ciphertext=None
                if secret_key is None
                else _sealed(sealed, SECRET_KEY, secret_key, account_id),
                webhook_secret_ciphertext=None
                if webhook_secret is None
                else _sealed(sealed, WEBHOOK_SECRET, webhook_secret, account_id),
                active=active,
                is_default=False if is_default is False else None,
                simulated_only=False if is_default and simulated_only is None else simulated_only,
            )
            if is_default:
                await self._make_default(uow, account)
            await uow.commit()
        return account

    async def delete(self, tenant_id: TenantId, account_id: PaymentAccountId) -> None:
        """Forget an account that never took a payment.

        Raises:
            PaymentAccountNotFound: there is none.
            PaymentAccountInUse: payments were made through it.
        """
        async with self.uow(tenant_id) as uow:
            await uow.payment_accounts.remove(await uow.payment_accounts.get(account_id))
            await uow.commit()

    async def _make_default(self, uow: UnitOfWork, account: PaymentAccount) -> None:
        for other in await uow.payment_accounts.all():
            if other.id != account.id:
                other.update(is_default=False, at=self.now())
        account.update(is_default=True, at=self.now())


def _default_of(accounts: Iterable[PaymentAccount]) -> PaymentAccount | None:
    return next((account for account in accounts if account.is_default), None)


def _expect_environment(provider: PaymentProvider, key: str, *, is_production: bool) -> None:
    if provider.moves_money(key) not in (None, is_production):
        meant = "the test environment" if is_production else "real payments"
        raise BadPaymentAccount(f"this key is one for {meant}")


def _sealed(
    sealed: PaymentAccountSecrets, column: str, secret: str, account_id: PaymentAccountId
) -> bytes:
    # it becomes part of an HTTP header: nothing but printable ASCII can be meant
    if not 1 <= len(secret) <= 500 or not secret.isascii() or not secret.isprintable():
        field = column.removesuffix("_ciphertext")
        raise BadText(f"{field} is 1 to 500 printable characters", field=field)
    return sealed.seal(secret, column=column, account_id=account_id)
