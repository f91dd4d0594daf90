"""An upgraded shop gets its money accounts, also one that an earlier release adds afterwards."""

from commerce_agent.infrastructure.persistence.reports.cash_book import SqlCashBookQueries
from shared.persistence.database import open_database
from shared.persistence.migrate import migrate
from tests.support import rows
from tests.upgrade.money.remitted_order import TABLES, a_remitted_order
from tests.upgrade.release import RELEASE_0_3

SET_BANK = """
    UPDATE tenants SET payment_settings = jsonb_build_object('bank_accounts', jsonb_build_array(
        jsonb_build_object('bank', $1::text, 'number', $2::text, 'holder', 'Dewi')))
"""


async def test_earlier_entries_count_in_the_accounts_that_they_named(postgres):
    db = await postgres.database_at(RELEASE_0_3.schema)
    try:
        tenant = await rows.a_tenant(db)
        for table in TABLES:
            await db.execute(f"ALTER TABLE {table} DISABLE TRIGGER ALL")
        await db.execute(SET_BANK, "Bank BCA", "12345")
        for paid_into in ("BCA 12345", "Bank BCA 12345", "BRI 00777", ""):
            await a_remitted_order(db, tenant, "Ani")
            await db.execute(
                "UPDATE payments SET account_id = NULL, recorded_by = 'Ani', paid_into = $1,"
                " method = 'bank_transfer', is_production = true WHERE recorded_by = ''",
                paid_into,
            )

        await migrate(db.owner_url)
        await db.execute(SET_BANK, "Jago", "55555")

        async with open_database(db.settings) as database:
            balances = await SqlCashBookQueries(database).balances(tenant)
        audited = await db.fetch("SELECT FROM audit_log WHERE action LIKE 'money_account.%'")
    finally:
        await postgres.drop(db)

    assert {held.account.label: held.balance.amount for held in balances.shown} == {
        "Bank BCA 12345": 2 * 96_640,
        "BRI 00777": 96_640,
        "Jago 55555": 0,
        "cash": 0,
        "courier_balance": -4 * 12_000,
    }
    assert balances.without_account.amount == 96_640
    assert audited == []
