"""A shop's payment accounts and their credentials."""

import asyncio
from datetime import UTC, datetime
from functools import partial
from typing import Any

import pytest

from commerce_agent.application.services.payments.payment_account_service import (
    PaymentAccountService,
)
from commerce_agent.domain.entities.payments.account import (
    BadPaymentAccount,
    PaymentAccount,
    PaymentAccountNameTaken,
    PaymentAccountNotFound,
    PaymentAccountOff,
)
from commerce_agent.domain.services.optimistic_lock import VersionConflict
from commerce_agent.domain.value_objects.payments import PaymentProvider
from commerce_agent.domain.value_objects.text import BadText
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.ids import TenantId
from shared.persistence.database import Database
from shared.security.crypto import KeyRing
from tests.support import rows
from tests.support.servers.postgres import TestDatabase

NOW = datetime(2026, 3, 1, 9, 30, tzinfo=UTC)
KEYS = KeyRing(rows.MASTER_KEY)
MIDTRANS: dict[str, Any] = {
    "provider": PaymentProvider.MIDTRANS,
    "name": "Midtrans",
    "is_production": False,
    "secret_key": "SB-Mid-server-rahasia",
}


@pytest.fixture
def accounts(database: Database) -> PaymentAccountService:
    return PaymentAccountService(partial(SqlUnitOfWork, database), KEYS, lambda: NOW)


async def stored(database: Database, account: PaymentAccount) -> PaymentAccount:
    async with SqlUnitOfWork(database, account.tenant_id) as uow:
        return await uow.payment_accounts.get(account.id)


async def test_every_field_comes_out_as_it_went_in_and_secrets_are_sealed(
    accounts: PaymentAccountService, database: Database, test_database: TestDatabase
) -> None:
    tenant = await rows.a_tenant(test_database)

    made = await accounts.create(tenant, **MIDTRANS | {"webhook_secret": "kunci kedua"})
    read = await stored(database, made)

    assert vars(read) | {"_events": []} == vars(made) | {"_events": []}
    assert (read.provider, read.name, read.is_production) == (
        PaymentProvider.MIDTRANS,
        "Midtrans",
        False,
    )
    assert b"rahasia" not in read.secret_key_ciphertext
    keys = await accounts.keys_of(tenant, made.id)
    assert (keys.secret_key, keys.webhook_secret) == ("SB-Mid-server-rahasia", "kunci kedua")
    assert "rahasia" not in repr(keys)
    assert "ciphertext" not in repr(read)


async def test_the_first_account_takes_the_payments_until_another_is_chosen(
    accounts: PaymentAccountService, database: Database, test_database: TestDatabase
) -> None:
    tenant = await rows.a_tenant(test_database)
    first = await accounts.create(tenant, **MIDTRANS)
    second = await accounts.create(tenant, **MIDTRANS | {"name": "Kedua"})
    before = await accounts.default(tenant)

    await accounts.update(tenant, second.id, is_default=True)
    chosen = await accounts.default(tenant)
    await accounts.update(tenant, first.id, is_default=True)  # back to the one with the lower id

    assert before is not None
    assert before.id == first.id
    assert chosen is not None
    assert chosen.id == second.id
    assert (await stored(database, first)).is_default
    assert not (await stored(database, second)).is_default


async def test_deactivated_default_account_is_not_replaced_by_the_sandbox(
    accounts: PaymentAccountService, test_database: TestDatabase
) -> None:
    tenant = await rows.a_tenant(test_database)
    sandbox = await accounts.ensure_sandbox(tenant)
    real = await accounts.create(tenant, **MIDTRANS | {"is_default": True})

    await accounts.update(tenant, real.id, active=False)

    assert sandbox is not None
    assert await accounts.default(tenant) is None
    assert await accounts.ensure_sandbox(tenant) is None
    with pytest.raises(PaymentAccountOff):
        await accounts.update(tenant, real.id, is_default=True)


async def test_a_shop_gets_one_sandbox_however_many_ask(
    accounts: PaymentAccountService, test_database: TestDatabase
) -> None:
    tenant = await rows.a_tenant(test_database)

    made = await asyncio.gather(*(accounts.ensure_sandbox(tenant) for _ in range(5)))

    assert len({account.id for account in made if account}) == 1
    assert None not in made
    assert [tuple(row) for row in await _accounts_of(test_database, tenant)] == [
        ("sandbox", False, True)
    ]


async def _accounts_of(db: TestDatabase, tenant: TenantId) -> list[Any]:
    query = "SELECT provider, is_production, is_default FROM payment_accounts WHERE tenant_id = $1"
    return list(await db.fetch(query, tenant))


async def test_invalid_account_is_refused_and_not_stored(
    accounts: PaymentAccountService,
    test_database: TestDatabase,
) -> None:
    tenant = await rows.a_tenant(test_database)

    cases = [
        ({"provider": PaymentProvider.SANDBOX, "is_production": True}, BadPaymentAccount),
        ({"is_production": True}, BadPaymentAccount),  # the key is one of the test environment
        (
            {"provider": PaymentProvider.XENDIT, "secret_key": "xnd_production_x"},
            BadPaymentAccount,
        ),
        ({"name": " "}, BadText),
        ({"secret_key": ""}, BadText),
        ({"secret_key": "kunci\r\nx-evil: 1"}, BadText),
        ({"webhook_secret": "é"}, BadText),
    ]
    for fields, error in cases:
        with pytest.raises(error):
            await accounts.create(tenant, **MIDTRANS | fields)

        assert await _accounts_of(test_database, tenant) == [], fields


async def test_an_account_is_the_shops_own_and_its_name_used_once(
    accounts: PaymentAccountService, test_database: TestDatabase
) -> None:
    ours, theirs = [await rows.a_tenant(test_database) for _ in range(2)]
    made = await accounts.create(theirs, **MIDTRANS)
    await accounts.create(ours, **MIDTRANS)

    with pytest.raises(PaymentAccountNameTaken):
        await accounts.create(ours, **MIDTRANS)
    with pytest.raises(PaymentAccountNotFound):
        await accounts.update(ours, made.id, name="Milik kami")
    with pytest.raises(PaymentAccountNotFound):
        await accounts.delete(ours, made.id)


async def test_a_change_of_an_older_version_is_refused_and_an_unused_account_can_go(
    accounts: PaymentAccountService, test_database: TestDatabase
) -> None:
    tenant = await rows.a_tenant(test_database)
    made = await accounts.create(tenant, **MIDTRANS)
    await accounts.update(tenant, made.id, name="Baru", expected_version=1)

    with pytest.raises(VersionConflict):
        await accounts.update(tenant, made.id, name="Lama", expected_version=1)
    await accounts.delete(tenant, made.id)

    assert await _accounts_of(test_database, tenant) == []
