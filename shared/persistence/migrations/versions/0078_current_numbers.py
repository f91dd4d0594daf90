"""Move chats to their customer's current number. Earlier releases kept former addresses.

A customer with several numbers may also be the result of a merge, and then keeps them all.
"""

from alembic import op

revision = "0078"
down_revision = "0077"

# Staff changed the number if no address has it, if an event says so, or if the customer wrote only
# from it. Numbers are stored without the trunk prefix 0 that an address may have.
EDITED = """
    INSERT INTO moves
    SELECT k.tenant_id, k.id, n.address, true
    FROM customers k, LATERAL (SELECT ltrim(k.phone, '+') || '@c.us' AS address) n, LATERAL (
        SELECT bool_or(a.address = n.address) AS has_it, count(*) AS numbers,
               bool_or(regexp_replace(a.address, '^(..)0', '\\1') = n.address) AS is_same
        FROM customer_aliases a
        WHERE a.tenant_id = k.tenant_id AND a.customer_id = k.id AND a.address LIKE '%@c.us') own
    WHERE CASE
        WHEN k.phone IS NULL OR own.numbers = 0 THEN false
        WHEN own.numbers = 1 THEN NOT (own.has_it OR own.is_same)
        ELSE NOT own.has_it OR (k.tenant_id, k.id::text) IN (
            SELECT tenant_id, body->>'customer_id' FROM domain_events
            WHERE name = 'customer.updated' AND body->'fields' @> '"phone"'
        ) OR (
            SELECT bool_and(m.sender = n.address) FROM conversations c
            JOIN messages m ON m.tenant_id = c.tenant_id AND m.conversation_id = c.id
            WHERE c.tenant_id = k.tenant_id AND c.customer_id = k.id AND m.direction = 'in')
    END
"""
# Meta reported a change: the chat had the new number, and the profile kept the former one.
REPORTED = """
    WITH changes AS MATERIALIZED (
        SELECT tenant_id, received_at, encode(body, 'escape') AS body FROM inbox_events
        WHERE source = 'whatsapp_cloud' AND position('_changed_'::bytea IN body) > 0
    )
    INSERT INTO moves
    SELECT DISTINCT ON (k.tenant_id, k.id) k.tenant_id, k.id, a.address, false
    FROM changes e,
        regexp_matches(e.body, '"system"[^}]*wa_id" *: *"([0-9]+)"', 'g') AS found,
        customer_aliases a, customers k
    WHERE a.tenant_id = e.tenant_id AND a.address = found[1] || '@c.us'
      AND k.tenant_id = a.tenant_id AND k.id = a.customer_id
      AND EXISTS (SELECT FROM customer_aliases p WHERE p.tenant_id = k.tenant_id
                  AND p.customer_id = k.id AND p.address = ltrim(k.phone, '+') || '@c.us')
      AND EXISTS (SELECT FROM customer_aliases p WHERE p.tenant_id = k.tenant_id
                  AND p.customer_id = k.id AND p.address LIKE '%@c.us' AND p.address <> a.address)
    ORDER BY k.tenant_id, k.id, e.received_at DESC
"""
STATEMENTS = (
    "ALTER TABLE conversations ADD COLUMN redirected_at timestamptz",
    "CREATE TABLE moves (tenant_id uuid, customer_id uuid, address text,"
    " by_staff boolean, PRIMARY KEY (tenant_id, customer_id))",
    REPORTED,
    f"{EDITED} ON CONFLICT DO NOTHING",
    """
    DELETE FROM customer_aliases a USING moves v
    WHERE a.tenant_id = v.tenant_id AND a.customer_id = v.customer_id AND a.address <> v.address
    """,
    # If another customer has the address, messages still go to it, and replies arrive in that chat.
    """
    INSERT INTO customer_aliases (tenant_id, address, customer_id)
    SELECT tenant_id, address, customer_id FROM moves ORDER BY customer_id ON CONFLICT DO NOTHING
    """,
    """
    UPDATE conversations c
    SET address = v.address, redirected_at = CASE WHEN v.by_staff THEN platform_now() END
    FROM moves v
    WHERE c.tenant_id = v.tenant_id AND c.customer_id = v.customer_id AND c.address <> v.address
    """,
    """
    UPDATE customers k SET phone = '+' || split_part(v.address, '@', 1), version = k.version + 1
    FROM moves v WHERE k.tenant_id = v.tenant_id AND k.id = v.customer_id AND NOT v.by_staff
    """,
    """
    UPDATE customers k
    SET marketing_consent_source = NULL, marketing_consent_at = NULL, version = k.version + 1
    FROM conversations c
    WHERE c.tenant_id = k.tenant_id AND c.customer_id = k.id AND c.redirected_at IS NOT NULL
      AND k.marketing_consent_source = 'chat'
    """,
    "DROP TABLE moves",
)


def upgrade() -> None:
    for statement in STATEMENTS:
        op.execute(statement)


def downgrade() -> None:
    op.execute("ALTER TABLE conversations DROP COLUMN redirected_at")
