"""The accounts that made Xendit's invoices are marked.

The next migration drops the choice of matching.
"""

from shared.persistence.migrate import migrate
from tests.support import rows
from tests.upgrade.release import RELEASE_0_3

ACCOUNT = """
    INSERT INTO payment_accounts (tenant_id, id, provider, name, is_production,
                                  secret_key_ciphertext, uses_invoices, invoice_fallback_at)
    VALUES ($1, gen_random_uuid(), $2, $3, true, 'key', $4, CASE WHEN $5 THEN now() END)
"""
CHOOSE_MATCHING = """UPDATE tenants SET payment_settings = '{"wider_matching": false, "cod": {}}'"""


async def test_accounts_that_made_invoices_are_marked(postgres):
    db = await postgres.database_at(RELEASE_0_3.schema)
    try:
        tenant = await rows.a_tenant(db)
        await migrate(db.owner_url, "0209")
        await db.execute(ACCOUNT, tenant, "xendit", "invoices", True, False)
        await db.execute(ACCOUNT, tenant, "xendit", "fallback", False, True)
        await db.execute(ACCOUNT, tenant, "xendit", "sessions", False, False)
        await db.execute(ACCOUNT, tenant, "midtrans", "midtrans", False, False)
        await db.execute(CHOOSE_MATCHING)

        await migrate(db.owner_url)

        accounts = await db.fetch("SELECT name FROM payment_accounts WHERE needs_setup")
        settings = await db.fetchval("SELECT payment_settings::text FROM tenants")
    finally:
        await postgres.drop(db)

    assert {row["name"] for row in accounts} == {"invoices", "fallback"}
    assert "wider_matching" not in settings
