"""Triggers that write the audit log in the transaction of each change."""

from typing import NamedTuple

from alembic import op

revision = "0071"
down_revision = "0070"

COLUMNS = {
    "actor_kind": "text DEFAULT 'system' NOT NULL",
    "actor_id": "uuid",
    "via": "text",
    "address": "text",
    "subject_id": "uuid",
}
TRIGGER = "() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp"
# A plan made while a table was small would otherwise scan it for every row of an import.
# JIT compilation of the recursive query would take half a second on every call.
TRIGGER += " SET enable_seqscan = off SET jit = off"

FUNCTIONS = {
    # `app.actor` is hex-encoded JSON, which `shared.persistence.database.connection` sets.
    "audit_write": """(uuid, text, uuid, text, jsonb) RETURNS void LANGUAGE plpgsql AS $$
    DECLARE
        who jsonb := nullif(
            convert_from(decode(current_setting('app.actor', true), 'hex'), 'UTF8'), '');
    BEGIN
        INSERT INTO audit_log (tenant_id, id, action, subject_id, subject, data,
                               actor_kind, actor_id, actor, via, address)
        VALUES ($1, gen_random_uuid(), $2, $3, coalesce($4, ''), $5,
                coalesce(who->>'kind', 'system'), CAST(who->>'id' AS uuid),
                coalesce(who->>'name', ''), who->>'via', who->>'address');
    END $$""",
    # Credentials can stand in a URL's user part, path or query.
    "audit_value": r"""(field text, value jsonb) RETURNS jsonb LANGUAGE sql IMMUTABLE AS $$
        SELECT CASE WHEN field ~ 'url$' THEN to_jsonb(regexp_replace(
            value #>> '{}', '^([a-zA-Z]+://)?([^/?#]*@)?([^/?#]*).*$', '\1\3')) ELSE value END
    $$""",
    "audit_fields": """(document jsonb) RETURNS TABLE (field text, value jsonb)
    LANGUAGE sql IMMUTABLE AS $$
        WITH RECURSIVE walk AS (
            SELECT key AS field, value FROM jsonb_each(document)
            UNION ALL
            SELECT walk.field || '.' || part.key, part.value FROM walk, jsonb_each(
                CASE jsonb_typeof(walk.value) WHEN 'object' THEN walk.value END) part
        )
        SELECT field, value FROM walk
        WHERE jsonb_typeof(value) <> 'object' AND value NOT IN ('null', '""', '[]')
    $$""",
    # Values are kept only for the columns in `shown`, so a new column cannot leak a secret.
    "audit_changes": """(old_row jsonb, new_row jsonb, shown text[]) RETURNS jsonb
    LANGUAGE sql IMMUTABLE AS $$
        SELECT jsonb_agg(
            CASE WHEN split_part(field, '.', 1) = ANY (shown)
                      AND field !~ 'ciphertext|secret|password|digest|(key|token)$'
            THEN jsonb_build_object(
                'field', field, 'old', audit_value(field, o.value), 'new', audit_value(field, n.value))
            ELSE jsonb_build_object(
                'field', regexp_replace(field, '_(ciphertext|hash)$', ''), 'hidden', true)
            END ORDER BY array_position(shown, split_part(field, '.', 1)), field)
        FROM audit_fields(old_row) o FULL JOIN audit_fields(new_row) n USING (field)
        WHERE o.value IS DISTINCT FROM n.value
    $$""",
    # Arguments: kind, the column that names a row, shown columns, ignored columns or * for the rest.
    "audit_row": TRIGGER
    + """ AS $$
    DECLARE
        whole jsonb := coalesce(to_jsonb(NEW), to_jsonb(OLD));
        tenant uuid := coalesce(
            whole->>'tenant_id', CASE TG_TABLE_NAME WHEN 'tenants' THEN whole->>'id' END);
        shown text[] := string_to_array(TG_ARGV[2], ' ');
        ignored text[] := string_to_array(TG_ARGV[3], ' ');
        changes jsonb;
    BEGIN
        IF tenant IS NULL OR TG_OP = 'DELETE' AND NOT audit_is_active(tenant) THEN
            RETURN NULL;
        END IF;
        IF TG_ARGV[3] = '*' THEN
            ignored := ARRAY(SELECT jsonb_object_keys(whole - shown));
        END IF;
        changes := audit_changes(to_jsonb(OLD) - ignored, to_jsonb(NEW) - ignored, shown);
        IF changes IS NOT NULL OR TG_OP <> 'UPDATE' THEN
            PERFORM audit_write(
                tenant,
                TG_ARGV[0] || CASE TG_OP
                    WHEN 'INSERT' THEN '.created' WHEN 'UPDATE' THEN '.updated' ELSE '.deleted' END,
                CAST(whole->>'id' AS uuid), audit_value(TG_ARGV[1], whole->TG_ARGV[1]) #>> '{}',
                jsonb_build_object('changes', coalesce(changes, '[]')));
        END IF;
        RETURN NULL;
    END $$""",
    # Deleting a shop must not write new entries for it.
    "audit_is_active": """(uuid) RETURNS boolean LANGUAGE sql STABLE AS $$
        SELECT EXISTS (SELECT FROM tenants WHERE id = $1 AND status = 'active')
    $$""",
    # Arguments: the action, and the column that holds the member's id.
    "audit_member_event": TRIGGER
    + """ AS $$
    DECLARE
        whole jsonb := coalesce(to_jsonb(NEW), to_jsonb(OLD));
    BEGIN
        PERFORM audit_write(m.tenant_id, TG_ARGV[0], m.id, m.name, '{}') FROM memberships m
        WHERE m.tenant_id = CAST(whole->>'tenant_id' AS uuid)
          AND m.id = CAST(whole->>TG_ARGV[1] AS uuid)
          AND (TG_OP <> 'DELETE' OR audit_is_active(m.tenant_id));
        RETURN NULL;
    END $$""",
    "audit_price": TRIGGER
    + """ AS $$
    BEGIN
        PERFORM audit_write(
            NEW.tenant_id, CASE TG_OP WHEN 'INSERT' THEN 'price.created' ELSE 'price.updated' END,
            NEW.product_id, concat_ws(' ', p.name, nullif(NEW.name, ''), '(' || NEW.sku || ')'),
            jsonb_build_object('currency', NEW.currency, 'changes', jsonb_build_array(
                jsonb_build_object('field', 'price', 'old', OLD.price, 'new', NEW.price))))
        FROM products p WHERE p.tenant_id = NEW.tenant_id AND p.id = NEW.product_id;
        RETURN NULL;
    END $$""",
    # Reasons and notes are left out here and below: staff write about customers in them.
    "audit_staff_adjustments": """(jsonb) RETURNS jsonb LANGUAGE sql IMMUTABLE AS $$
        SELECT jsonb_build_object(
            'basis_points', $1#>'{discount,basis_points}', 'amount_off', $1#>'{discount,amount_off}',
            'max_discount', $1#>'{discount,max_discount}',
            'free_shipping', nullif($1#>'{discount,free_shipping}', 'false'),
            'shipping_fee', $1#>'{shipping_fee,amount}')
    $$""",
    "audit_order_discount": TRIGGER
    + """ AS $$
    DECLARE
        given jsonb := audit_staff_adjustments(NEW.adjustments);
        changes jsonb := audit_changes(
            audit_staff_adjustments(OLD.adjustments), given, ARRAY(SELECT jsonb_object_keys(given)));
    BEGIN
        IF changes IS NOT NULL THEN
            PERFORM audit_write(NEW.tenant_id, 'order_discount.updated', NEW.id, NEW.number,
                                jsonb_build_object('currency', NEW.currency, 'changes', changes));
        END IF;
        RETURN NULL;
    END $$""",
    "audit_payment": TRIGGER
    + """ AS $$
    BEGIN
        PERFORM audit_write(NEW.tenant_id, step.action, o.id, o.number, jsonb_build_object(
            'payment_id', NEW.id, 'amount', step.amount, 'method', NEW.method,
            'currency', coalesce(NEW.paid_currency, NEW.currency)))
        FROM orders o, (VALUES
            ('payment.recorded', NEW.captured - coalesce(OLD.captured, 0), NEW.recorded_by <> ''),
            ('payment.reversed', OLD.captured - OLD.refunded,
             NEW.status = 'reversed' AND OLD.status <> 'reversed'),
            ('refund.dropped', OLD.refund_asked - OLD.refunded,
             NEW.refunds_dropped > OLD.refunds_dropped),
            ('refund.requested', NEW.refund_asked - NEW.refunded,
             NEW.refund_asked <> OLD.refund_asked),
            ('refund.recorded', NEW.by_hand - OLD.by_hand, true),
            ('refund.completed', NEW.refunded - NEW.by_hand - OLD.refunded + OLD.by_hand,
             NEW.status <> 'reversed')
        ) step (action, amount, applies)
        WHERE o.tenant_id = NEW.tenant_id AND o.id = NEW.order_id
          AND step.applies AND step.amount > 0;
        RETURN NULL;
    END $$""",
}


class Audited(NamedTuple):
    """A table whose rows `audit_row` records. Columns in neither list are recorded by name only."""

    table: str
    kind: str
    name_column: str
    shown: str
    ignored: str = ""
    events: str = "INSERT OR UPDATE OR DELETE"


ALWAYS_IGNORED = "tenant_id id version created_at"
SHOP_SECTIONS = {"tax": "tax", "delivery": "delivery", "payment_settings": "payment_methods"}
ROWS = (
    Audited(
        "tenants",
        "shop",
        "name",
        "name slug status currency timezone language profile llm_config_name checking_model"
        " selling service agent_rights follow_up_rules ai_paused_at",
        f"wrapped_key ai_paused_by deleting_since {' '.join(SHOP_SECTIONS)}",
        "UPDATE",
    ),
    Audited("tenants", "shop", "name", "name slug", "*", "INSERT"),
    *(
        Audited("tenants", kind, "name", column, "*", f"UPDATE OF {column}")
        for column, kind in SHOP_SECTIONS.items()
    ),
    # `UPDATE OF` on tables that the message path writes: its statements then fire no trigger
    Audited(
        "memberships",
        "member",
        "name",
        "name email role team sees active",
        "available seen_at given_at language",
        "INSERT OR DELETE OR UPDATE OF name, email, role, team, sees, active, password_hash",
    ),
    Audited(
        "api_keys",
        "api_key",
        "name",
        "name prefix scopes expires_at",
        "digest last_used_at revoked_at",
        "INSERT OR DELETE OR UPDATE OF name, prefix, scopes, expires_at",
    ),
    Audited(
        "channels",
        "channel",
        "name",
        "name kind session base_url phone active is_test business_account_id",
        "state next_send_at history_watermark gap_repair restored_at webhook_verified_at problem"
        " previous_webhook_secret_ciphertext",
        "INSERT OR DELETE OR UPDATE OF name, kind, session, base_url, phone, active, is_test,"
        " business_account_id, api_key_ciphertext, webhook_secret_ciphertext,"
        " verify_token_ciphertext",
    ),
    Audited(
        "webhook_endpoints",
        "webhook",
        "url",
        "url description events active stopped_because",
        "seen_tx seen_id asked_tx asked_id failures failing_since rests_until removed_event_id"
        " previous_secret_ciphertext previous_valid_until",
        "INSERT OR DELETE OR UPDATE OF url, description, events, active, stopped_because,"
        " secret_ciphertext",
    ),
    Audited(
        "webhook_secrets",
        "signing_secret",
        "",
        "",
        "previous_secret_ciphertext previous_valid_until",
        "UPDATE",
    ),
    Audited(
        "payment_accounts",
        "payment_account",
        "name",
        "name provider is_production active is_default simulated_only uses_invoices",
    ),
    Audited(
        "llm_configs",
        "model",
        "name",
        "provider model base_url api_key_env temperature max_tokens timeout_seconds active"
        " min_answer_length price_in_per_million price_out_per_million structured_output"
        " context_tokens sees_images reasoning_effort preset price_cache_read_per_million"
        " price_cache_write_per_million omit_temperature",
        "name",
    ),
    Audited("prompt_templates", "prompt", "name", "description active", "name"),
    Audited(
        "agent_configs",
        "agent",
        "name",
        "type llm_config_name template_name temperature max_tokens max_retries active",
        "name",
    ),
    Audited(
        "llm_budgets", "budget", "", "tokens_per_day cost_nanos_per_day concurrency over_budget"
    ),
    Audited("notice_templates", "notification", "occasion", "language text is_sent", "occasion"),
    Audited(
        "vouchers",
        "voucher",
        "code",
        "code discount starts_at ends_at max_uses max_uses_per_customer active",
    ),
)

OPTIONS = "audit_row('product_options', 'name', 'option_groups', '*')"
STAFF_ADJUSTED = "NEW.adjustments ?| '{discount,shipping_fee}'"
# name, table, events, condition, function
EVENTS = (
    ("sign_in", "login_sessions", "INSERT", "true", "audit_member_event('session.created', 'user_id')"),
    ("link", "password_links", "INSERT", "true", "audit_member_event('password_link.created', 'member_id')"),
    ("enabled", "second_factors", "UPDATE OF confirmed_at", "OLD.confirmed_at IS NULL AND NEW.confirmed_at IS NOT NULL", "audit_member_event('two_factor.enabled', 'member_id')"),
    ("disabled", "second_factors", "DELETE", "OLD.confirmed_at IS NOT NULL", "audit_member_event('two_factor.disabled', 'member_id')"),
    ("code_used", "second_factors", "UPDATE OF recovery_digests", "NEW.recovery_digests <@ OLD.recovery_digests", "audit_member_event('recovery_code.used', 'member_id')"),
    ("codes_renewed", "second_factors", "UPDATE OF recovery_digests", "OLD.confirmed_at IS NOT NULL AND NOT NEW.recovery_digests <@ OLD.recovery_digests", "audit_member_event('recovery_code.renewed', 'member_id')"),
    ("revoked", "api_keys", "UPDATE OF revoked_at", "OLD.revoked_at IS NULL", "audit_row('api_key', 'name', 'revoked_at', '*')"),
    ("new_price", "variants", "INSERT", "true", "audit_price()"),
    ("price", "variants", "UPDATE OF price, currency", "(OLD.price, OLD.currency) <> (NEW.price, NEW.currency)", "audit_price()"),
    ("new_options", "products", "INSERT", "NEW.option_groups <> '[]'", OPTIONS),
    ("options", "products", "UPDATE OF option_groups", "OLD.option_groups <> NEW.option_groups", OPTIONS),
    ("new_discount", "orders", "INSERT", f"NEW.replaces IS NULL AND {STAFF_ADJUSTED}", "audit_order_discount()"),
    ("discount", "orders", "UPDATE OF adjustments", "OLD.adjustments IS DISTINCT FROM NEW.adjustments", "audit_order_discount()"),
    ("recorded", "payments", "INSERT", "NEW.recorded_by <> ''", "audit_payment()"),
    ("money", "payments", "UPDATE OF status, captured, refunded, refund_asked, refunds_dropped", "NEW.recorded_by <> '' OR NEW.status = 'reversed' OR NEW.refunded + NEW.refund_asked + NEW.refunds_dropped > 0", "audit_payment()"),
)  # fmt: skip


def upgrade() -> None:
    for column, definition in COLUMNS.items():
        op.execute(f"ALTER TABLE audit_log ADD COLUMN {column} {definition}")
    op.execute(
        "CREATE INDEX ix_audit_log_tenant_id_created_at_id ON audit_log (tenant_id, created_at, id)"
    )
    for name, definition in FUNCTIONS.items():
        op.execute(f"CREATE FUNCTION {name}{definition}")
    for row in ROWS:
        ignored = "*" if row.ignored == "*" else f"{ALWAYS_IGNORED} {row.ignored}".strip()
        name = f"audit_{row.kind}" + ("_created" if row.events == "INSERT" else "")
        op.execute(
            f"CREATE TRIGGER {name} AFTER {row.events} ON {row.table} FOR EACH ROW EXECUTE FUNCTION"
            f" audit_row('{row.kind}', '{row.name_column}', '{row.shown}', '{ignored}')"
        )
    for name, table, events, condition, function in EVENTS:
        op.execute(
            f"CREATE TRIGGER audit_{name} AFTER {events} ON {table} FOR EACH ROW"
            f" WHEN ({condition}) EXECUTE FUNCTION {function}"
        )


def downgrade() -> None:
    for name in FUNCTIONS:
        op.execute(f"DROP FUNCTION {name} CASCADE")
    op.execute("DROP INDEX ix_audit_log_tenant_id_created_at_id")
    for column in COLUMNS:
        op.execute(f"ALTER TABLE audit_log DROP COLUMN {column}")
