"""A payment provider's failure is recorded for its account."""

import pytest

from shared.kernel.errors import DomainError
from tests.support.commerce.payments.wired_shop import wire
from tests.support.fakes.fake_midtrans import FakeMidtrans
from tests.support.fakes.fake_waha import Status

FAILURES = "SELECT array_agg(name || ' ' || cause) FROM service_failures WHERE subject_id = $1"


async def test_a_failure_ends_with_a_success_or_a_new_key(payment_env):
    async with wire(payment_env, FakeMidtrans()) as shop:
        db = payment_env.db
        account = shop.payment_env.account
        gateway = await shop.payment_env.gateways.open(account.tenant_id, account.id)
        shop.fake.fault("/status", Status(503))
        with pytest.raises(DomainError):
            await gateway.check_transaction_status("A-1")
        assert await db.fetchval(FAILURES, account.id) == ["Midtrans error"]

        await shop.payment_env.started()
        assert await db.fetchval(FAILURES, account.id) is None

        shop.fake.fault("/status", Status(401))
        with pytest.raises(DomainError):
            await gateway.check_transaction_status("A-1")
        assert await db.fetchval(FAILURES, account.id) == ["Midtrans key_refused"]

        new_key = "UPDATE payment_accounts SET secret_key_ciphertext = 'new' WHERE id = $1"
        await db.execute(new_key, account.id)
        assert await db.fetchval(FAILURES, account.id) is None
