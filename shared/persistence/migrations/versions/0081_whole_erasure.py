"""Erase the free text that a customer's erasure left in events and payments.

Customers who were erased earlier lose it too, except for the providers' responses, which the
earlier releases promised to keep.
"""

from alembic import op

revision = "0081"
down_revision = "0080"

TENANT = "nullif(current_setting('app.tenant', true), '')::uuid"
# Runs as the owner of the tables, because the services cannot change history.
ERASE_HISTORY = f"""
    CREATE FUNCTION erase_history(p_conversations uuid[], p_orders uuid[]) RETURNS void
    LANGUAGE sql SECURITY DEFINER SET search_path = public, pg_temp AS $$
        WITH RECURSIVE merges AS MATERIALIZED (
            SELECT conversation_key AS kept, body->>'merged_id' AS merged FROM domain_events
            WHERE tenant_id = {TENANT} AND name = 'conversation.merged'
        ), chats (key) AS (
            SELECT unnest(p_conversations::text[])
            UNION SELECT merged FROM merges JOIN chats ON kept = key
        )
        UPDATE domain_events e SET body = body || jsonb_build_object(personal.field, '')
        FROM (VALUES ('conversation.handed_over', 'reason'),
                     ('conversation.message_changed', 'native_id'),
                     ('conversation.returned', 'note'),
                     ('order.cancelled', 'reason'),
                     ('order.shipped', 'tracking'),
                     ('payment.refunded', 'reason')) personal (name, field)
        WHERE e.tenant_id = {TENANT} AND e.name = personal.name AND body->>personal.field <> ''
          AND (conversation_key IN (TABLE chats) OR order_key IN (SELECT unnest(p_orders::text[])));
    $$
"""  # noqa: S608 - constants
ERASE_RESPONSES = f"""
    CREATE FUNCTION erase_provider_responses(p_payments uuid[]) RETURNS void
    LANGUAGE sql SECURITY DEFINER SET search_path = public, pg_temp AS $$
        UPDATE payment_events SET raw = '{{}}'
        WHERE tenant_id = {TENANT} AND payment_id = ANY(p_payments)
    $$
"""  # noqa: S608 - constants
# Only erasure takes the delivery from a placed order, or deletes a conversation without merging it.
ERASED_EARLIER = """
    DO $$
    DECLARE
        shop uuid;
        bought uuid[];
        chats uuid[];
    BEGIN
        FOR shop IN SELECT id FROM tenants LOOP
            bought := ARRAY(SELECT id FROM orders
                            WHERE tenant_id = shop AND number IS NOT NULL AND delivery IS NULL);
            chats := ARRAY(
                SELECT conversation_key::uuid FROM domain_events
                WHERE tenant_id = shop AND name LIKE 'conversation.%'
                EXCEPT SELECT id FROM conversations WHERE tenant_id = shop
                EXCEPT SELECT (body->>'merged_id')::uuid FROM domain_events
                WHERE tenant_id = shop AND name = 'conversation.merged');
            CONTINUE WHEN bought = '{}' AND chats = '{}';
            PERFORM set_config('app.tenant', shop::text, true);
            PERFORM erase_history(chats, bought);
            UPDATE payments SET refund_reason = ''
            WHERE tenant_id = shop AND order_id = ANY(bought) AND refund_reason <> '';
            UPDATE orders SET called_off = called_off || '{"reason": ""}'
            WHERE tenant_id = shop AND id = ANY(bought) AND called_off->>'reason' <> '';
        END LOOP;
        PERFORM set_config('app.tenant', '', true);
    END $$
"""


def upgrade() -> None:
    op.execute(ERASE_HISTORY)
    op.execute(ERASE_RESPONSES)
    op.execute("REVOKE ALL ON FUNCTION erase_history, erase_provider_responses FROM PUBLIC")
    op.execute("GRANT EXECUTE ON FUNCTION erase_history, erase_provider_responses TO platform_app")
    op.execute(ERASED_EARLIER)


def downgrade() -> None:
    op.execute("DROP FUNCTION erase_history, erase_provider_responses")
