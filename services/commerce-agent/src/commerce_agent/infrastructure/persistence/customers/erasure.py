"""A customer's rows go, and what the books need of them stays without a word of theirs."""

from collections.abc import Sequence
from typing import Final

from sqlalchemy import text
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.value_objects.ids import CustomerId
from shared.kernel.ids import ConversationId, TenantId
from shared.media.kinds import is_private

_BUSY: Final = text(
    """
    SELECT EXISTS (SELECT FROM orders WHERE tenant_id = :tenant AND customer_id = :customer
                   AND status IN ('confirmed', 'paid', 'processing', 'shipped'))
        OR EXISTS (SELECT FROM sends WHERE tenant_id = :tenant
                   AND conversation_id = ANY(:conversations)
                   AND state IN ('pending', 'sending', 'unknown'))
    """
)
_FILES: Final = text(
    """
    SELECT content->'file'->>'path' AS path FROM messages
    WHERE tenant_id = :tenant AND conversation_id = ANY(:conversations)
      AND content->'file'->>'path' IS NOT NULL
    UNION
    SELECT media->>'path' FROM sends
    WHERE tenant_id = :tenant AND conversation_id = ANY(:conversations)
      AND media->>'path' IS NOT NULL
    ORDER BY path
    """
)
# What came in is known again by its hash, which stays.
_RAW: Final = """
    UPDATE inbox_events SET body = '' WHERE tenant_id = :tenant AND state <> 'received'
      AND (id IN (SELECT inbox_id FROM messages WHERE tenant_id = :tenant
                  AND conversation_id = ANY(:conversations))
           OR EXISTS (SELECT FROM unnest(CAST(:numbers AS text[])) AS n
                      WHERE position(convert_to(n, 'UTF8') IN body) > 0))
"""
_WORDS: Final = """
    WITH theirs AS (
        UPDATE tickets SET subject = 'Forgotten', description = '', checklist = '[]',
                           customer_id = NULL, conversation_id = NULL, version = version + 1
        WHERE tenant_id = :tenant
          AND (customer_id = :customer OR conversation_id = ANY(:conversations))
        RETURNING id
    ), bought AS (
        UPDATE orders SET delivery = NULL, note = '', tracking = '', version = version + 1
        WHERE tenant_id = :tenant AND customer_id = :customer
        RETURNING id
    )
    SELECT forget_words(ARRAY(SELECT id FROM theirs), ARRAY(SELECT id FROM bought))
"""
_THEIRS: Final = "conversation_id = ANY(:conversations)"
_ROWS: Final = tuple(
    f"DELETE FROM {table} WHERE tenant_id = :tenant AND {which}"  # noqa: S608 - our own names
    for table, which in (
        (
            "turn_steps",
            "turn_id IN (SELECT id FROM turns WHERE tenant_id = :tenant"
            " AND conversation_id = ANY(:conversations))",
        ),
        ("turns", _THEIRS),
        ("notes", _THEIRS),
        ("drafts", _THEIRS),
        ("participants", _THEIRS),
        ("conversation_labels", _THEIRS),
        ("messages", _THEIRS),
        ("sends", _THEIRS),
        ("queue_messages", "key = ANY(:keys)"),
        ("dead_letters", "key = ANY(:keys)"),
        ("conversations", "id = ANY(:conversations)"),
        ("simulator_messages", "address = ANY(:addresses)"),
        ("simulator_customers", "address = ANY(:addresses)"),
        ("customer_aliases", "customer_id = :customer"),
    )
)
_SHELL: Final = """
    UPDATE customers SET name = NULL, phone = NULL, address = NULL, language = NULL, note = NULL,
                         version = version + 1
    WHERE tenant_id = :tenant AND id = :customer
"""
_GONE: Final = """
    DELETE FROM customers WHERE tenant_id = :tenant AND id = :customer
      AND NOT EXISTS (SELECT FROM orders WHERE tenant_id = :tenant AND customer_id = :customer)
"""
_FORGET: Final = [text(each) for each in (_RAW, _WORDS, *_ROWS, _SHELL, _GONE)]


async def erase_customer_data(
    connection: AsyncConnection,
    tenant_id: TenantId,
    customer_id: CustomerId,
    *,
    conversations: Sequence[ConversationId],
    addresses: Sequence[str],
) -> Sequence[str] | None:
    """Delete what a customer and staff said to each other, and the customer too where no order
    needs them. Their conversations are locked.

    Returns:
        Where the files of the conversations lie; ``None`` when something is under way, and nothing
        has happened.
    """
    names = {
        "tenant": tenant_id,
        "customer": customer_id,
        "conversations": list(conversations),
        "keys": [str(each) for each in conversations],
        "addresses": list(addresses),
        "numbers": [address.partition("@")[0] for address in addresses],
    }
    if (await connection.execute(_BUSY, names)).scalar_one():
        return None
    files = (await connection.execute(_FILES, names)).scalars().all()
    for statement in _FORGET:
        await connection.execute(statement, names)
    return [path for path in files if is_private(path)]
