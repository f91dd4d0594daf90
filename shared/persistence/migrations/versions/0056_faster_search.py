"""Stop reading every order in each inbox search, and prepare the planner for the report totals.

The application looks for order numbers itself, and only if the text can be one.
"""

from alembic import op

revision = "0056"
down_revision = "0055"

MINE = "tenant_id = (SELECT nullif(current_setting('app.tenant', true), '')::uuid)"
WORDS = "to_tsvector('simple', translate(body, '/._&+-', '      '))"
FUNCTION = f"""
    CREATE OR REPLACE FUNCTION conversations_found(p_like text, p_words text) RETURNS uuid[]
    LANGUAGE sql STABLE SECURITY DEFINER SET search_path = public, pg_temp AS $$
        SELECT array_agg(id) FROM (
            SELECT id FROM conversations WHERE {MINE} AND customer_id {{customers}}
            UNION
            SELECT conversation_id FROM messages
            WHERE {MINE} AND {WORDS} @@ to_tsquery('simple', p_words)
            UNION
            SELECT conversation_id FROM sends
            WHERE {MINE} AND {WORDS} @@ to_tsquery('simple', p_words)
        ) AS found
    $$
"""  # noqa: S608 - constants
CUSTOMERS = f"SELECT id FROM customers WHERE {MINE} AND (name ILIKE p_like OR phone LIKE p_like)"  # noqa: S608
BUYERS = f"SELECT customer_id FROM orders WHERE {MINE} AND number ILIKE p_like"  # noqa: S608
REPORTED_TABLES = ("orders", "order_lines", "payments", "ledger_entries", "conversations")


def upgrade() -> None:
    op.execute(FUNCTION.format(customers=f"= ANY (ARRAY({CUSTOMERS}))"))
    # Without statistics, computing the totals reads all of a shop's rows for each order. Empty
    # tables are left alone: the planner assumes more rows in one that was never analysed.
    for table in REPORTED_TABLES:
        op.execute(
            f"DO $$ BEGIN IF pg_relation_size('{table}') > 0 THEN ANALYZE {table}; END IF; END $$"
        )


def downgrade() -> None:
    op.execute(FUNCTION.format(customers=f"IN ({CUSTOMERS} UNION ALL {BUYERS})"))
