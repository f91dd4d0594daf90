"""A scratch database changes nothing of the real one."""

import pytest
from sqlalchemy import text

from commerce_agent.domain.entities.ai_test import AiTestRun
from commerce_agent.infrastructure.ai_tests.chat import scratch_chat
from shared.persistence.database import DatabaseUnavailable, open_database
from shared.persistence.scratch import scratch_database
from shared.persistence.unit_of_work import Transaction
from tests.support import rows

RENAME = "UPDATE tenants SET name = 'Coba' RETURNING name"
HIDDEN = """
    account_entries
    ai_test_results ai_tests alert_preferences broadcast_recipients broadcasts channels
    conversation_labels conversations customer_aliases customers domain_events drafts expenses
    file_readings follow_ups knowledge_questions labels ledger_entries llm_usage lost_sales
    memberships messages model_health
    notes order_lines order_numbers order_versions orders participants password_links
    payment_accounts payment_events payment_proofs payments price_list_customers proposals
    push_subscriptions queue_messages reply_corrections returns sale_entries sandbox_payments
    second_factors sends shipments simulator_customers simulator_messages stock_movements
    supplier_entries
    tenants ticket_boards ticket_comments ticket_events ticket_numbers tickets turn_steps turns
    unmatched_proofs voucher_misses vouchers whatsapp_templates
"""


async def test_only_private_tables_can_be_written_and_only_on_their_connection(test_database):
    tenant, _ = [await rows.a_tenant(test_database) for _ in range(2)]
    await rows.a_customer(test_database, tenant)

    async def run(sql):
        async with Transaction(scratch, tenant) as tx:
            found = list(await tx.connection.scalars(text(sql)))
            await tx.commit()
        return found

    async with (
        open_database(test_database.settings) as real,
        scratch_database(real, tenant, empty=["customers"], copied=["tenants"]) as scratch,
    ):
        assert await run(RENAME) == ["Coba"]
        assert await run("SELECT count(*) FROM customer_aliases") == [0]
        with pytest.raises(DatabaseUnavailable):
            await run("DELETE FROM products RETURNING id")
        await scratch.engine.dispose()
        with pytest.raises(DatabaseUnavailable):
            await run(RENAME)

    assert not await test_database.fetch("SELECT FROM tenants WHERE name = 'Coba'")


async def test_each_table_that_an_ai_test_hides_is_a_decision(test_database):
    """A new foreign key can hide a table that turns read. List that one in ``_COPIED``."""
    tenant = await rows.a_tenant(test_database)
    private = text("SELECT relname FROM pg_class WHERE relpersistence = 't' AND relkind = 'r'")

    async with (
        open_database(test_database.settings) as real,
        scratch_chat(real, tenant, AiTestRun()) as chat,
        Transaction(chat.database, tenant) as tx,
    ):
        assert set(await tx.connection.scalars(private)) == set(HIDDEN.split())
