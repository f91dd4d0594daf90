"""Xendit's invoices are marked, and so are the accounts that made them.

The next migration drops the choice of matching.
"""

from shared.persistence.migrate import migrate
from tests.support import rows
from tests.upgrade.money.remitted_order import TABLES, a_remitted_order
from tests.upgrade.release import RELEASE_0_3

ACCOUNT = """
    INSERT INTO payment_accounts (tenant_id, id, provider, name, is_production,
                                  secret_key_ciphertext, uses_invoices, invoice_fallback_at)
    VALUES ($1, gen_random_uuid(), $2, $3, true, 'key', $4, CASE WHEN $5 THEN now() END)
"""
CHOOSE_MATCHING = """UPDATE tenants SET payment_settings = '{"wider_matching": false, "cod": {}}'"""
PAY_THROUGH = """
    UPDATE payments SET account_id = a.id, provider_id = $2, recorded_by = ''
    FROM payment_accounts a WHERE a.name = $1 AND payments.provider_id = '' AND payments.id = $3
"""


async def test_invoices_and_their_accounts_are_marked(postgres):
    db = await postgres.database_at(RELEASE_0_3.schema)
    try:
        tenant = await rows.a_tenant(db)
        for table in TABLES:
            await db.execute(f"ALTER TABLE {table} DISABLE TRIGGER ALL")
        for _ in range(3):
            await a_remitted_order(db, tenant, "Ani")
        await db.execute("UPDATE payments SET account_id = NULL, recorded_by = 'Ani'")
        await migrate(db.owner_url, "0209")
        await db.execute(ACCOUNT, tenant, "xendit", "invoices", True, False)
        await db.execute(ACCOUNT, tenant, "xendit", "fallback", False, True)
        await db.execute(ACCOUNT, tenant, "xendit", "sessions", False, False)
        await db.execute(ACCOUNT, tenant, "midtrans", "midtrans", False, False)
        pages = [("invoices", "65f0a1"), ("fallback", "ps-65f0a1"), ("midtrans", "0a1b-2c")]
        for page, payment in zip(pages, await db.fetch("SELECT id FROM payments"), strict=True):
            await db.execute(PAY_THROUGH, *page, payment["id"])

        await db.execute(CHOOSE_MATCHING)

        await migrate(db.owner_url)

        accounts = await db.fetch("SELECT name FROM payment_accounts WHERE needs_setup")
        invoices = await db.fetch("SELECT provider_id FROM payments WHERE is_invoice")
        settings = await db.fetchval("SELECT payment_settings::text FROM tenants")
    finally:
        await postgres.drop(db)

    assert {row["name"] for row in accounts} == {"invoices", "fallback"}
    assert [row["provider_id"] for row in invoices] == ["65f0a1"]
    assert settings == '{"cod": {}}'
