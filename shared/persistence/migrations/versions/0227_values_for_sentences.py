"""Store as values what was read from a sentence, a key or two columns.

These are why the AI does not answer a chat, a ticket's issue, the problem of a health alert, a
model's fault, and that goods were sold elsewhere.
"""

from alembic import op

revision = "0227"
down_revision = "0226"

_TABLES = ("conversations", "tickets", "stock_movements")
_PAUSES = """
    UPDATE conversations SET pause_cause = cause, pause_detail = substr(owner_reason, length(sentence) + 1)
    FROM (VALUES ('taken_over', 'taken over by '),
                 ('handed_over', 'handed over: '),
                 ('typed_on_phone', 'typed on the phone'),
                 ('shop_pause', 'the AI was paused for the whole shop'),
                 ('model_outage', 'the AI''s model cannot answer'),
                 ('assisted', 'the AI only assists')) causes (cause, sentence)
    WHERE starts_with(owner_reason, sentence)
"""
_FAULTS = (
    "model_quota_spent|model_key_invalid|llm_key_not_allowed|undecipherable|model_not_found"
    "|llm_config_not_found|invalid_llm_config|address_refused|llm_budget_spent|llm_cap_reached"
)
# The key comes first, because a ticket loses its system text when it is reworded or erased.
_ISSUES = f"""
    UPDATE tickets SET issue = CASE
        WHEN source_key ~ '^model .* ({_FAULTS}) ' THEN 'model_outage'
        WHEN source_key ~ '^model ' THEN 'model_failing'
        WHEN source_key ~ '^payment account ' THEN
            CASE WHEN payment_id IS NULL THEN system_text ->> 'code' ELSE 'provider_refuses' END
        WHEN source_key ~ '^shipments? ' THEN 'shipment_' || substring(source_key, '[^ ]+$')
        WHEN source_key ~ '^(payment|order|proof|conversation) .* [a-z_]+$' THEN
            substring(source_key, '[^ ]+$')
        ELSE system_text ->> 'code' END
    WHERE source_key IS NOT NULL
"""  # noqa: S608 - constants
# A key is that of its report, followed by its target.
_ALERTS = """
    UPDATE alert_senders SET health_alerts = (
        SELECT jsonb_object_agg(key, jsonb_build_object(
            'at', value, 'report_key', regexp_replace(key, ' [^ ]*$', ''),
            'is_outage', key ~ '^(OUTAGE|WARNING service_failing)'))
        FROM jsonb_each(health_alerts))
    WHERE health_alerts <> '{}'
"""
_MOVEMENT_KINDS = """
    ALTER TABLE stock_movements DROP CONSTRAINT ck_stock_movements_kind,
    ADD CONSTRAINT ck_stock_movements_kind CHECK (
        (kind in ('counted', 'imported', 'received', 'repacked', 'sold_elsewhere')
            and reserved = 0 and order_id is null)
        or (kind = 'made_to_order' and on_hand = 0 and reserved = 0 and order_id is not null)
        or (kind = 'reserved' and on_hand = 0 and reserved > 0 and order_id is not null)
        or (kind = 'released' and on_hand = 0 and reserved < 0 and order_id is not null)
        or (kind = 'consumed' and on_hand = reserved and reserved < 0 and order_id is not null)
        or (kind = 'returned' and on_hand > 0 and reserved = 0 and order_id is not null))
"""
_STATEMENTS = (
    _MOVEMENT_KINDS,
    "UPDATE stock_movements SET kind = 'sold_elsewhere'"
    " WHERE kind = 'counted' AND receipt_id IS NOT NULL",
    "ALTER TABLE conversations ADD pause_cause text, ADD pause_detail text NOT NULL DEFAULT ''",
    _PAUSES,
    "ALTER TABLE conversations DROP owner_reason",
    "ALTER TABLE tickets ADD issue text",
    _ISSUES,
    _ALERTS,
    "UPDATE model_health SET fault = 'unreachable'"
    " WHERE fault IS NULL AND is_unreachable AND is_suspect",
    "ALTER TABLE model_health DROP is_unreachable",
    # 0.4.0 stored a failure without its time, and it was reported at once.
    "UPDATE off_server_backup SET failing_since = platform_now() - interval '1 hour'"
    " WHERE failure IS NOT NULL AND failing_since IS NULL",
)


def upgrade() -> None:
    # Nobody has changed these rows, so the audit log and the reports must not notice.
    op.execute("SET CONSTRAINTS ALL IMMEDIATE")  # a table with pending triggers cannot be altered
    op.execute("SET CONSTRAINTS ALL DEFERRED")
    for table in _TABLES:
        op.execute(f"ALTER TABLE {table} DISABLE TRIGGER USER")
    for statement in _STATEMENTS:
        op.execute(statement)
    for table in _TABLES:
        op.execute(f"ALTER TABLE {table} ENABLE TRIGGER USER")


def downgrade() -> None:
    raise NotImplementedError("Restore the backup from before the upgrade.")
