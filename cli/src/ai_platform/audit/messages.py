"""Audit rules for customer messages: each is stored once and answered once."""

from ai_platform.audit.rules import Rule
from shared.channels.attention import AWAITED_SEND_SQL

RULES = (
    Rule(
        name="message-twice",
        invariant="A WhatsApp message id is unique per channel, direction and kind. A WAHA event"
        " creates at most one message.",
        query="""
            SELECT tenant_id, array_agg('message:' || id ORDER BY id) AS ids,
                   'one native id was stored ' || count(*) || ' times' AS detail
            FROM messages WHERE tenant_id = ANY(:tenants)
            GROUP BY tenant_id, channel_id, direction, kind, native_id HAVING count(*) > 1
            UNION ALL
            SELECT tenant_id, array_agg('message:' || id ORDER BY id),
                   'one inbox row made ' || count(*) || ' messages'
            FROM messages
            WHERE tenant_id = ANY(:tenants) AND inbox_id IS NOT NULL
              AND channel_id NOT IN (SELECT id FROM channels WHERE kind = 'whatsapp_cloud')
            GROUP BY tenant_id, inbox_id HAVING count(*) > 1
            """,
    ),
    Rule(
        name="message-private",
        invariant="Nothing is stored for a contact, or sent to them, after they became private.",
        query="""
            WITH private AS (
                SELECT c.tenant_id, c.id AS conversation_id, k.private_since FROM customers k
                JOIN conversations c ON c.tenant_id = k.tenant_id AND c.customer_id = k.id
                WHERE k.tenant_id = ANY(:tenants) AND k.ai_mode = 'private'
            )
            SELECT tenant_id, ARRAY['message:' || id] AS ids,
                   'stored for a private contact' AS detail
            FROM private JOIN messages USING (tenant_id, conversation_id)
            WHERE received_at > private_since
            UNION ALL
            SELECT tenant_id, ARRAY['send:' || id], 'queued or sent to a private contact'
            FROM private JOIN sends USING (tenant_id, conversation_id)
            WHERE greatest(created_at, claimed_at) > private_since
            """,
    ),
    Rule(
        name="message-unanswered",
        invariant="A message waiting for the AI has a task, and ends up answered, merged, handed"
        " over, revoked or refused.",
        query="""
            SELECT m.tenant_id, ARRAY['message:' || m.id, 'conversation:' || c.id] AS ids,
                   CASE WHEN q.id IS NULL THEN 'waits for the AI and no turn is planned'
                        ELSE 'waits for the AI' END AS detail
            FROM messages m
            JOIN conversations c ON c.tenant_id = m.tenant_id AND c.id = m.conversation_id
            LEFT JOIN queue_messages q ON q.tenant_id = c.tenant_id AND q.queue = 'crm_tasks'
                 AND q.kind = 'conversation.turn' AND q.key = c.id::text
            WHERE m.tenant_id = ANY(:tenants) AND c.owner = 'ai'
              AND m.direction = 'in' AND m.answered_how IS NULL
              AND (:settled
                   OR greatest(m.received_at, q.available_at, q.lease_until, c.lease_until, :since)
                      + :late < platform_now())
            """,
    ),
    Rule(
        name="message-answered-by-nothing",
        invariant="A message marked as answered has the matching reply or hand-over.",
        query="""
            SELECT m.tenant_id, ARRAY['message:' || m.id] AS ids,
                   'answered (' || m.answered_how || ') by nothing that leaves' AS detail
            FROM messages m
            WHERE m.tenant_id = ANY(:tenants)
              AND m.answered_how IN ('ai', 'person', 'handed_over')
              AND NOT EXISTS (
                  SELECT FROM sends s WHERE s.tenant_id = m.tenant_id
                  AND s.reply_id = m.answered_by
                  AND (s.state <> 'cancelled' OR s.error_code = 'outdated'))
              AND NOT EXISTS (
                  SELECT FROM messages o WHERE o.tenant_id = m.tenant_id
                  AND o.id = m.answered_by AND o.direction = 'out')
              AND NOT EXISTS (  -- staff resolved the chat without a reply
                  SELECT FROM conversations c WHERE c.tenant_id = m.tenant_id
                  AND c.id = m.conversation_id AND c.attended_at >= m.received_at
                  AND m.answered_how = 'person' AND m.answered_by IS NULL)
            """,
    ),
    Rule(
        name="message-lost",
        invariant="A customer's message ends in a delivered reply, in a chat that needs a person,"
        " or in a recorded reason why it needs neither.",
        query=f"""
            WITH unattended AS (
                SELECT * FROM conversations
                WHERE tenant_id = ANY(:tenants) AND attention IS NULL
            )
            SELECT m.tenant_id, ARRAY['message:' || m.id, 'send:' || s.id] AS ids,
                   'its reply failed, and the chat does not need a person' AS detail
            FROM messages m
            JOIN unattended c ON c.tenant_id = m.tenant_id AND c.id = m.conversation_id
            JOIN sends s ON s.tenant_id = m.tenant_id AND s.reply_id = m.answered_by
            WHERE s.state = 'failed' AND (c.attended_at IS NULL OR c.attended_at < s.ended_at)
            UNION ALL
            SELECT c.tenant_id, ARRAY['conversation:' || c.id, 'send:' || s.id],
                   'a message to the customer failed, and the chat does not need a person'
            FROM unattended c
            JOIN sends s ON s.tenant_id = c.tenant_id AND s.conversation_id = c.id
            WHERE s.state = 'failed' AND (c.attended_at IS NULL OR c.attended_at < s.ended_at)
              AND {AWAITED_SEND_SQL}
              AND NOT EXISTS (SELECT FROM messages m WHERE m.tenant_id = s.tenant_id
                              AND m.answered_by = s.reply_id)
            UNION ALL
            SELECT m.tenant_id, ARRAY['message:' || m.id, 'conversation:' || c.id],
                   'it arrived too late for the AI, and the chat does not need a person'
            FROM messages m
            JOIN unattended c ON c.tenant_id = m.tenant_id AND c.id = m.conversation_id
            WHERE m.direction = 'in' AND m.answered_how = 'recovered' AND m.revoked_at IS NULL
              AND m.content->>'needs_no_reply' IS NULL
              AND (c.attended_at IS NULL OR c.attended_at < m.received_at)
              AND NOT EXISTS (
                  SELECT FROM messages o WHERE o.tenant_id = m.tenant_id
                  AND o.conversation_id = c.id AND o.direction = 'out' AND o.sent_at > m.sent_at)
            UNION ALL
            SELECT m.tenant_id, ARRAY['message:' || m.id, 'conversation:' || c.id],
                   CASE m.answered_how WHEN 'handed_over' THEN 'no member answered its hand-over'
                        ELSE 'it could not be read' END || ', and the chat does not need a person'
            FROM messages m
            JOIN unattended c ON c.tenant_id = m.tenant_id AND c.id = m.conversation_id
            WHERE m.direction = 'in' AND m.revoked_at IS NULL
              AND (m.answered_how = 'handed_over' AND (c.owner = 'ai' OR c.waiting_since IS NULL)
                   OR m.answered_how = 'nothing_to_answer' AND m.kind = 'message'
                      AND m.content_type = 'unknown' AND m.body IS NULL)
              AND (c.attended_at IS NULL OR c.attended_at < m.received_at)
              AND NOT EXISTS (
                  SELECT FROM sends s WHERE s.tenant_id = m.tenant_id
                  AND s.conversation_id = c.id AND s.created_at >= m.received_at
                  AND (s.kind = 'staff' OR m.answered_how <> 'handed_over'))
              AND NOT EXISTS (
                  SELECT FROM messages o WHERE o.tenant_id = m.tenant_id
                  AND o.conversation_id = c.id AND o.id <> m.id AND o.sent_at >= m.sent_at
                  AND (o.direction = 'out' OR m.answered_how <> 'handed_over'))
            UNION ALL
            SELECT m.tenant_id, ARRAY['message:' || m.id, 'conversation:' || c.id],
                   'it waits for staff, and the chat does not need a person'
            FROM messages m
            JOIN unattended c ON c.tenant_id = m.tenant_id AND c.id = m.conversation_id
            WHERE m.direction = 'in' AND m.answered_how IS NULL AND c.owner <> 'ai'
              AND coalesce(c.waiting_since, c.first_unanswered_at) IS NULL
              AND (c.attended_at IS NULL OR c.attended_at < m.received_at)
            """,  # noqa: S608 - a constant
    ),
    Rule(
        name="message-place-twice",
        invariant="Each customer message has a unique sequence number, at most the conversation's"
        " counter.",
        query="""
            SELECT tenant_id, array_agg('message:' || id ORDER BY id) AS ids,
                   count(*) || ' messages at position ' || seq AS detail
            FROM messages WHERE tenant_id = ANY(:tenants) AND seq IS NOT NULL
            GROUP BY tenant_id, conversation_id, seq HAVING count(*) > 1
            UNION ALL
            SELECT m.tenant_id, ARRAY['message:' || m.id, 'conversation:' || c.id],
                   'at position ' || m.seq || ' of ' || c.inbound_seq
            FROM messages m
            JOIN conversations c ON c.tenant_id = m.tenant_id AND c.id = m.conversation_id
            WHERE m.tenant_id = ANY(:tenants) AND m.seq > c.inbound_seq
            """,
    ),
    Rule(
        name="message-answered-twice",
        invariant="No two sent replies cover the same message.",
        query="""
            SELECT t.tenant_id,
                   array_agg(DISTINCT 'reply:' || t.reply_id)
                   || ('message:' || (s.body->>'message_id')) AS ids,
                   count(DISTINCT t.reply_id) || ' replies were made from one message' AS detail
            FROM turns t
            JOIN turn_steps s ON s.tenant_id = t.tenant_id AND s.turn_id = t.id AND s.kind = 'read'
            WHERE t.tenant_id = ANY(:tenants) AND t.outcome = 'replied'
              AND EXISTS (SELECT FROM sends b WHERE b.tenant_id = t.tenant_id
                          AND b.reply_id = t.reply_id AND b.state <> 'cancelled')
            GROUP BY t.tenant_id, s.body->>'message_id' HAVING count(DISTINCT t.reply_id) > 1
            """,
    ),
    Rule(
        name="reply-without-message",
        invariant="A claimed AI reply covers the messages that its turn read.",
        query="""
            SELECT s.tenant_id, ARRAY['reply:' || s.reply_id] AS ids,
                   'left, and no message counts as answered by it' AS detail
            FROM sends s
            WHERE s.tenant_id = ANY(:tenants) AND s.kind = 'ai' AND s.claimed_at IS NOT NULL
              AND s.state NOT IN ('pending', 'cancelled')
              AND NOT EXISTS (SELECT FROM messages m WHERE m.tenant_id = s.tenant_id
                              AND m.answered_by = s.reply_id)
            GROUP BY s.tenant_id, s.reply_id
            UNION ALL
            SELECT m.tenant_id, ARRAY['message:' || m.id, 'reply:' || m.answered_by],
                   'counts as answered by a reply whose turn never read it'
            FROM messages m
            JOIN turns t ON t.tenant_id = m.tenant_id AND t.reply_id = m.answered_by
            WHERE m.tenant_id = ANY(:tenants) AND m.answered_how = 'ai'
              AND NOT EXISTS (SELECT FROM turn_steps s WHERE s.tenant_id = t.tenant_id
                              AND s.turn_id = t.id AND s.kind = 'read'
                              AND s.body->>'message_id' = m.id::text)
            """,
    ),
)
