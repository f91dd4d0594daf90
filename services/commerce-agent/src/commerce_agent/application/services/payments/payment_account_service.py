"""A shop's payment provider accounts: connecting, checking and managing them."""

import secrets
from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import timedelta
from itertools import chain, count
from typing import Final

from commerce_agent.application.ports.payments.accounts import AccountKeys, PaymentGateways
from commerce_agent.application.ports.payments.gateway import (
    AccountRefused,
    PaymentGateway,
    PaymentPage,
    ProviderRefused,
    ProviderUnavailable,
)
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.payments.account import (
    BadPaymentAccount,
    PaymentAccount,
    PaymentAccountNameTaken,
)
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.optimistic_lock import VersionConflict, expect_version
from commerce_agent.domain.value_objects.ids import PaymentAccountId
from commerce_agent.domain.value_objects.payments import PaymentProvider
from commerce_agent.domain.value_objects.pricing import Percent
from commerce_agent.domain.value_objects.text import require_secret
from shared.kernel.clock import Clock
from shared.kernel.errors import DomainError
from shared.kernel.ids import TenantId, new_id
from shared.kernel.money import Money
from shared.security.crypto import KeyRing, TenantCipher

TABLE: Final = "payment_accounts"
SECRET_KEY: Final = "secret_key_ciphertext"  # noqa: S105 - a column's name
WEBHOOK_SECRET: Final = "webhook_secret_ciphertext"  # noqa: S105 - a column's name


@dataclass(frozen=True, slots=True)
class PaymentAccountSecrets:
    """Encrypts and decrypts the secret columns of the ``payment_accounts`` table."""

    cipher: TenantCipher

    @classmethod
    def of(cls, tenant: Tenant, keys: KeyRing) -> PaymentAccountSecrets:
        """Create the cipher for a tenant. Raises `DecryptionFailed` if the master key is wrong."""
        return cls(keys.tenant(tenant.id, tenant.wrapped_key))

    def encrypt(self, secret: str, *, column: str, account_id: PaymentAccountId) -> bytes:
        return self.cipher.encrypt(secret, table=TABLE, column=column, row=account_id)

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
        )

    def _decrypt(self, ciphertext: bytes, column: str, account_id: PaymentAccountId) -> str:
        return self.cipher.decrypt(ciphertext, table=TABLE, column=column, row=account_id)


SANDBOX_NAME = "Sandbox"
_TEST_AMOUNT: Final = 10_000
_TEST_PAGE_LIFETIME: Final = timedelta(minutes=30)


@dataclass(frozen=True, slots=True)
class PaymentAccountService:
    """Manages payment accounts. Secrets are passed as plain text and stored encrypted."""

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
        fee: int = 0,
        fee_percent: float = 0,
    ) -> PaymentAccount:
        """Connect a payment account.

        Unless ``is_default`` says otherwise, the shop's first account becomes the default, and so
        does a sandbox that replaces the automatic one. The account for test orders does not count.

        Raises:
            BadPaymentAccount, BadText: the settings are invalid.
            PaymentAccountNameTaken: the shop has an account with this name.
        """
        _expect_environment(provider, secret_key, is_production=is_production)
        account_id = PaymentAccountId(new_id())
        async with self.uow(tenant_id) as uow:
            cipher = PaymentAccountSecrets.of(await uow.tenants.get(tenant_id), self.keys)
            account = PaymentAccount.create(
                account_id=account_id,
                tenant_id=tenant_id,
                provider=provider,
                name=name,
                is_production=is_production,
                secret_key_ciphertext=_encrypt(cipher, SECRET_KEY, secret_key, account_id),
                webhook_secret_ciphertext=None
                if webhook_secret is None
                else _encrypt(cipher, WEBHOOK_SECRET, webhook_secret, account_id),
                simulated_only=simulated_only,
                fee=fee,
                fee_basis_points=Percent.parse(fee_percent).basis_points,
                at=self.now(),
            )
            others = [each for each in await uow.payment_accounts.all() if not each.is_for_tests]
            if provider is PaymentProvider.SANDBOX and not simulated_only:
                others = [other for other in others if not other.simulated_only]
            uow.payment_accounts.add(account)
            if is_default or (is_default is None and not others):
                await self._make_default(uow, account)
            await uow.commit()
        return account

    async def ensure_sandbox(self, tenant_id: TenantId) -> PaymentAccount | None:
        """Create a sandbox account for simulated customers if the shop has no account.

        Returns:
            The account that new payments go to, if there is one.
        """
        async with self.uow(tenant_id) as uow:
            existing = await uow.payment_accounts.all()
        if not existing:
            try:
                return await self._create_sandbox(tenant_id, SANDBOX_NAME, is_default=None)
            except PaymentAccountNameTaken, VersionConflict:  # created concurrently
                return await self.default(tenant_id)
        return _default_of(existing)

    async def sandbox_for_tests(self, tenant_id: TenantId) -> PaymentAccount:
        """Return the sandbox account for test orders, creating it if needed."""
        accounts = await self.list(tenant_id)
        for account in accounts:
            if account.provider is PaymentProvider.SANDBOX and account.active:
                return account
        names = chain([SANDBOX_NAME], (f"{SANDBOX_NAME} {number}" for number in count(2)))
        name = next(name for name in names if all(each.name != name for each in accounts))
        try:
            return await self._create_sandbox(tenant_id, name, is_default=False)
        except PaymentAccountNameTaken:  # created concurrently
            return await self.sandbox_for_tests(tenant_id)

    async def default(self, tenant_id: TenantId) -> PaymentAccount | None:
        """Return the account that new payments go to."""
        async with self.uow(tenant_id) as uow:
            return _default_of(await uow.payment_accounts.all())

    async def get(self, tenant_id: TenantId, account_id: PaymentAccountId) -> PaymentAccount:
        """Raises `PaymentAccountNotFound`."""
        async with self.uow(tenant_id) as uow:
            return await uow.payment_accounts.get(account_id)

    async def list(self, tenant_id: TenantId) -> tuple[PaymentAccount, ...]:
        """List the shop's accounts, oldest first."""
        async with self.uow(tenant_id) as uow:
            return tuple(await uow.payment_accounts.all())

    async def keys_of(self, tenant_id: TenantId, account_id: PaymentAccountId) -> AccountKeys:
        """Return the account's decrypted credentials.

        Raises:
            PaymentAccountNotFound: there is no such account.
            DecryptionFailed: they were encrypted under another master key.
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
        fee: int | None = None,
        fee_percent: float | None = None,
    ) -> PaymentAccount:
        """Update an account.

        ``None`` leaves a field unchanged. A new default replaces the previous one, and serves all
        customers unless ``simulated_only`` is given.

        Raises:
            PaymentAccountNotFound, PaymentAccountNameTaken, PaymentAccountOff, BadPaymentAccount,
            BadText, VersionConflict: nothing is changed.
        """
        async with self.uow(tenant_id) as uow:
            account = await uow.payment_accounts.get(account_id)
            expect_version(account.version, expected_version)
            if secret_key is not None:
                _expect_environment(
                    account.provider, secret_key, is_production=account.is_production
                )
            cipher = PaymentAccountSecrets.of(await uow.tenants.get(tenant_id), self.keys)
            account.update(
                at=self.now(),
                name=name,
                secret_key_ciphertext=None
                if secret_key is None
                else _encrypt(cipher, SECRET_KEY, secret_key, account_id),
                webhook_secret_ciphertext=None
                if webhook_secret is None
                else _encrypt(cipher, WEBHOOK_SECRET, webhook_secret, account_id),
                active=active,
                is_default=False if is_default is False else None,
                simulated_only=False if is_default and simulated_only is None else simulated_only,
                fee=fee,
                fee_rate=None if fee_percent is None else Percent.parse(fee_percent),
            )
            if is_default:
                await self._make_default(uow, account)
            await uow.commit()
        return account

    async def delete(self, tenant_id: TenantId, account_id: PaymentAccountId) -> None:
        """Delete an account that has no payments.

        Raises:
            PaymentAccountNotFound: it does not exist.
            PaymentAccountInUse: payments were made through it.
        """
        async with self.uow(tenant_id) as uow:
            await uow.payment_accounts.remove(await uow.payment_accounts.get(account_id))
            await uow.commit()

    async def _create_sandbox(
        self, tenant_id: TenantId, name: str, *, is_default: bool | None
    ) -> PaymentAccount:
        return await self.create(
            tenant_id,
            provider=PaymentProvider.SANDBOX,
            name=name,
            is_production=False,
            secret_key=secrets.token_urlsafe(32),
            is_default=is_default,
            simulated_only=True,
        )

    async def _make_default(self, uow: UnitOfWork, account: PaymentAccount) -> None:
        for other in await uow.payment_accounts.all():
            if other.id != account.id:
                other.update(is_default=False, at=self.now())
        account.update(is_default=True, at=self.now())


def _default_of(accounts: Iterable[PaymentAccount]) -> PaymentAccount | None:
    return next((account for account in accounts if account.is_default), None)


def _expect_environment(provider: PaymentProvider, key: str, *, is_production: bool) -> None:
    if provider.moves_money(key) not in (None, is_production):
        raise BadPaymentAccount(
            "this key is for the test environment"
            if is_production
            else "this key is for real payments"
        )


def _encrypt(
    cipher: PaymentAccountSecrets, column: str, secret: str, account_id: PaymentAccountId
) -> bytes:
    require_secret(secret, field=column.removesuffix("_ciphertext"))
    return cipher.encrypt(secret, column=column, account_id=account_id)


def _test_reference() -> str:
    return f"test-{secrets.token_hex(8)}"


@dataclass(frozen=True, slots=True)
class PaymentAccountProbe:
    gateways: PaymentGateways
    uow: UnitOfWorkFactory

    async def ask(self, tenant_id: TenantId, account_id: PaymentAccountId) -> DomainError | None:
        """Test the key and return the provider's error, or ``None`` if the key works.

        The test requests the status of a nonexistent payment, which requires authentication. An
        account that `PaymentAccount.needs_setup` must also make a page, which ends that state.

        Raises:
            PaymentAccountNotFound: there is no such account.
        """
        gateway = await self.gateways.open(tenant_id, account_id)
        async with self.uow(tenant_id) as uow:
            account = await uow.payment_accounts.get(account_id)
            tenant = await uow.tenants.get(tenant_id)
            at = await uow.now()
        if not account.needs_setup:
            return await self._ask(gateway)

        page = PaymentPage(
            reference=_test_reference(),
            amount=Money(_TEST_AMOUNT, tenant.currency),
            items=(),
            description="Test",
            opens_at=at,
            closes_at=at + _TEST_PAGE_LIFETIME,
        )
        try:
            made = await gateway.create_transaction(page)
            await gateway.cancel(page.reference, made.provider_id)
        except (AccountRefused, ProviderRefused, ProviderUnavailable) as problem:
            return problem

        async with self.uow(tenant_id) as uow:
            await uow.payment_accounts.confirm_setup(account_id)
            await uow.commit()
        return None

    async def admit(self, keys: AccountKeys) -> DomainError | None:
        """Test keys before they are stored. Raises `AccountRefused` instead of returning it."""
        _expect_environment(keys.provider, keys.secret_key, is_production=keys.is_production)
        require_secret(keys.secret_key, field="secret_key")
        problem = await self._ask(self.gateways.connect(keys))
        if isinstance(problem, AccountRefused):
            raise problem
        return problem

    async def _ask(self, gateway: PaymentGateway) -> DomainError | None:
        try:
            await gateway.check_transaction_status(_test_reference())
        except (AccountRefused, ProviderRefused, ProviderUnavailable) as problem:
            return problem
        return None


@dataclass(frozen=True, slots=True)
class PaymentAccountConnection:
    """Each method returns the error that kept the provider from confirming the keys, if any.

    They raise `AccountRefused` if it rejects them, and the errors of `PaymentAccountService`.
    """

    accounts: PaymentAccountService
    probe: PaymentAccountProbe

    async def connect(
        self,
        tenant_id: TenantId,
        provider: PaymentProvider,
        *,
        is_production: bool,
        secret_key: str,
        webhook_secret: str | None,
    ) -> DomainError | None:
        """Add an account. It becomes the default unless that one takes real money."""
        keys = AccountKeys(
            tenant_id=tenant_id,
            account_id=PaymentAccountId(new_id()),
            provider=provider,
            is_production=is_production,
            secret_key=secret_key,
        )
        problem = await self.probe.admit(keys)
        others = await self.accounts.list(tenant_id)
        title = provider.value.title()
        names = chain([title], (f"{title} {number}" for number in count(2)))
        await self.accounts.create(
            tenant_id,
            provider=provider,
            name=next(name for name in names if all(each.name != name for each in others)),
            is_production=is_production,
            secret_key=secret_key,
            webhook_secret=webhook_secret,
            is_default=not any(each.is_default and each.is_production for each in others),
        )
        return problem

    async def replace_keys(
        self,
        tenant_id: TenantId,
        account_id: PaymentAccountId,
        *,
        secret_key: str | None,
        webhook_secret: str | None,
    ) -> DomainError | None:
        """Replace the given keys, unless the provider rejects them."""
        old = await self.accounts.keys_of(tenant_id, account_id)
        problem = await self.probe.admit(replace(old, secret_key=secret_key or old.secret_key))
        await self.accounts.update(
            tenant_id, account_id, secret_key=secret_key, webhook_secret=webhook_secret
        )
        return problem
