"""A new table or column cannot be added without a decision about the audit log.

Triggers write the log, so an entry commits with its change. To audit a new table:

    CREATE TRIGGER audit_supplier AFTER INSERT OR UPDATE OR DELETE ON suppliers FOR EACH ROW
    EXECUTE FUNCTION audit_row('supplier', 'name', 'name city', 'tenant_id id version created_at')

The arguments are:

- The kind, which needs a text in the console's ``audit_log/sentences.py``.
- The column that names the row.
- The columns whose old and new values are kept. A JSON field that is named like a secret is hidden.
  Arrays are kept whole, so they must hold no secret.
- The ignored columns, or ``*`` for all others.

A column in neither list is recorded by its name only. On a table that workers write, limit the
trigger to some columns or give it a ``WHEN`` condition, so that a message calls no audit function.
No trigger sees an export: call `audit_export` or `record_export` before handing out data.
"""

import re

from gateway.interface.console.audit_log.sentences import ACTIONS, THINGS

NOT_AUDITED = {
    # conversations and customers, which the log must not hold
    "conversations", "conversation_labels", "customer_aliases", "drafts", "messages",
    "message_anomalies", "notes", "participants", "sends", "follow_ups", "turns", "turn_steps",
    "broadcasts", "broadcast_recipients", "simulator_customers", "simulator_messages", "lost_sales",
    "ai_tests", "ai_test_runs", "ai_test_results",
    "reply_corrections", "proposals", "file_readings",
    # everyday work and content, with no effect on access or money
    "labels", "quick_replies", "search_synonyms", "whatsapp_templates",
    "push_subscriptions", "knowledge_entries", "knowledge_passages", "knowledge_questions",
    "knowledge_terms", "knowledge_uploads", "tickets", "ticket_boards", "ticket_comments",
    "ticket_events", "ticket_numbers", "ticket_templates", "jobs", "job_attempts", "job_batches",
    # histories of their own; the payment or price that results is audited
    "order_lines", "order_numbers", "stock_movements", "ledger_entries", "payment_events",
    "unmatched_proofs", "bank_lines", "bank_line_links", "bank_readings",
    "payment_proofs", "sandbox_payments", "reconciliations", "import_runs", "voucher_misses",
    "erased_addresses",
    "activities", "activity_steps", "activity_subjects", "order_versions",
    "import_answers", "earlier_prices", "cost_changes",
    "sale_entries", "import_changes", "shipments", "message_charges", "stock_losses",
    "former_member_names", "supplier_entries",
    # the platform's bookkeeping
    "audit_log", "alert_senders", "dead_letters", "early_events", "embeddings",
    "idempotency_keys", "inbox_events", "llm_usage", "queue_messages", "removed_job_usage",
    "report_changes", "report_facts", "report_totals", "webhook_attempts", "webhook_deliveries",
    "cash_changes", "cash_totals", "llm_caps",
    "image_features", "llm_doubt_tests", "model_health", "service_failures",
}  # fmt: skip

TRIGGERS = """
    SELECT tgrelid::regclass::text AS name, pg_get_triggerdef(oid) AS definition
    FROM pg_trigger WHERE tgname LIKE 'audit%'
"""
COLUMNS = """
    SELECT table_name, array_agg(column_name::text) FROM information_schema.columns
    WHERE table_schema = 'public' GROUP BY 1
"""


async def test_every_table_of_a_shop_is_audited_or_listed_here(gateway_db):
    tables = {name for name, columns in await gateway_db.fetch(COLUMNS) if "tenant_id" in columns}
    audited = {row["name"] for row in await gateway_db.fetch(TRIGGERS)}

    assert tables - audited - NOT_AUDITED == set(), "see this module's docstring"
    assert not audited & NOT_AUDITED


async def test_a_trigger_on_some_columns_names_all_others_as_ignored(gateway_db):
    columns = dict(map(tuple, await gateway_db.fetch(COLUMNS)))
    checked = set()
    for table, definition in await gateway_db.fetch(TRIGGERS):
        if "UPDATE OF" in definition and "audit_row" in definition and "'*'" not in definition:
            assert set(columns[table]) - set(re.findall(r"\w+", definition)) == set(), table
            checked.add(table)

    assert checked >= {"memberships", "api_keys", "channels", "webhook_endpoints"}


async def test_every_trigger_has_a_sentence_in_the_console(gateway_db):
    definitions = " ".join(row["definition"] for row in await gateway_db.fetch(TRIGGERS))

    assert set(re.findall(r"audit_row\('(\w+)'", definitions)) - THINGS.keys() == set()
    assert set(re.findall(r"audit_member_event\('([\w.]+)'", definitions)) - ACTIONS.keys() == set()
