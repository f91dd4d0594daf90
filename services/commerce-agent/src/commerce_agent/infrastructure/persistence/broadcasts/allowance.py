"""The SQL that counts customers against Meta's messaging limit.

Meta does not report the count. All Cloud API numbers of a shop are taken to share one limit.
"""

from typing import Final

from sqlalchemy import text

from shared.channels.capabilities import kinds_with

LIMITED_KINDS: Final = kinds_with(lambda capabilities: capabilities.templates)

# A queued message counts as sent now, and expires after an hour. One whose outcome is unknown
# may have gone out.
_COUNTED: Final = """
    SELECT c.customer_id, max(went.at) AS at
    FROM sends s
    JOIN channels h ON h.tenant_id = :tenant AND h.id = s.channel_id AND h.kind = ANY(:kinds)
    JOIN conversations c ON c.tenant_id = :tenant AND c.id = s.conversation_id,
    LATERAL (SELECT coalesce(s.claimed_at, (SELECT platform_now())) AS at) went
    WHERE s.tenant_id = :tenant AND s.media ->> 'type' = 'template'
      AND s.created_at > (SELECT platform_now() - interval '25 hours')
      AND went.at > (SELECT platform_now() - interval '24 hours')
      AND (s.state NOT IN ('failed', 'cancelled') OR s.error_code = 'unknown_outcome')
      AND NOT EXISTS (
          SELECT FROM messages m WHERE m.tenant_id = :tenant AND m.conversation_id = c.id
          AND m.direction = 'in' AND m.kind = 'message'
          AND m.received_at > went.at - interval '24 hours' AND m.received_at <= went.at
          AND m.sent_at > went.at - interval '24 hours')
    GROUP BY c.customer_id
"""
USE: Final = text(
    f"""
    SELECT count(*) AS used,
           (array_agg(at ORDER BY at DESC))[CAST(:share AS integer)] + interval '24 hours'
               AS frees_at
    FROM ({_COUNTED}) counted
    """  # noqa: S608 - constants
)
IS_FREE: Final = f"""(
    r.customer_id IN (SELECT customer_id FROM ({_COUNTED}) counted)
    OR r.customer_id IN (
        SELECT c.customer_id FROM conversations c
        JOIN messages m ON m.tenant_id = :tenant AND m.conversation_id = c.id
        WHERE c.tenant_id = :tenant AND c.channel_id = :channel
          AND m.direction = 'in' AND m.kind = 'message'
          AND m.received_at > (SELECT platform_now() - interval '23 hours')
          AND m.sent_at > (SELECT platform_now() - interval '23 hours')))
"""  # noqa: S608 - constants
"""Recipient ``r`` is counted already, or their window stays open while a message may be queued."""
