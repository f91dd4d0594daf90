"""Real customers whom a chat on a test channel had hidden."""

from datetime import timedelta

from shared.kernel.clock import utc_now
from shared.persistence.migrate import migrate
from tests.support import rows


async def test_only_the_simulators_own_customers_stay_test_customers(postgres):
    db = await postgres.database_at("0209")
    try:
        tenant = await rows.a_tenant(db)
        channel = await rows.a_channel(db, tenant, kind="simulator", is_test=True)

        async def a_chat(address, **columns):
            customer = await rows.a_customer(db, tenant, address=address, **columns)
            await rows.a_conversation(db, tenant, channel, customer, address=address)
            return customer

        simulated = await a_chat("999812000001@c.us", phone=None)
        await a_chat("62812000002@c.us", phone="+62812000002")  # written to through REST
        yesterday = utc_now() - timedelta(days=1)
        await a_chat("999812000003@c.us", phone=None, created_at=yesterday)  # merged
        await rows.a_channel(
            db, tenant, name="Off", active=False, keeps_session=True, shut_down_at=yesterday
        )

        await migrate(db.owner_url)

        found = await db.fetchval("SELECT array_agg(id) FROM customers WHERE is_from_test_chat")
        assert found == [simulated]
        assert await db.fetchval("SELECT count(shut_down_at) FROM channels") == 0
    finally:
        await postgres.drop(db)
