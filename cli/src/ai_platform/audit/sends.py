"""Audit rules for outgoing messages: in order, one at a time, and only while allowed."""

from ai_platform.audit.rules import OWNER_EVENTS, Rule

RULES = (
    Rule(
        name="send-place-twice",
        invariant="Each send has a unique sequence number in its conversation.",
        query="""
            SELECT tenant_id, array_agg('send:' || id ORDER BY id) AS ids,
                   count(*) || ' messages at position ' || seq AS detail
            FROM sends WHERE tenant_id = ANY(:tenants)
            GROUP BY tenant_id, conversation_id, seq HAVING count(*) > 1
            """,
    ),
    Rule(
        name="send-missing",
        invariant="The number of sends matches the conversation's counter.",
        query="""
            SELECT c.tenant_id, ARRAY['conversation:' || c.id] AS ids,
                   count(s.id) || ' messages of ' || c.out_seq AS detail
            FROM conversations c
            LEFT JOIN sends s ON s.tenant_id = c.tenant_id AND s.conversation_id = c.id
            WHERE c.tenant_id = ANY(:tenants)
            GROUP BY c.tenant_id, c.id HAVING count(s.id) <> c.out_seq
            """,
    ),
    Rule(
        name="send-open",
        invariant="Every unfinished send has a task, and none is unfinished once the system"
        " is idle.",
        query="""
            SELECT s.tenant_id, ARRAY['send:' || s.id] AS ids,
                   s.state || CASE WHEN q.id IS NULL THEN ' without a queue task' ELSE '' END
                   AS detail
            FROM sends s
            LEFT JOIN queue_messages q ON q.tenant_id = s.tenant_id AND q.queue = 'wa_messages'
                 AND q.kind = 'send' AND q.key = s.id::text
            WHERE s.tenant_id = ANY(:tenants) AND s.state IN ('pending', 'sending', 'unknown')
              AND (:settled
                   OR q.id IS NULL AND greatest(s.created_at, :since) + :late < platform_now())
            """,
    ),
    Rule(
        name="send-overtaken",
        invariant="A send is claimed only after all earlier ones in its conversation"
        " have finished.",
        query="""
            SELECT s.tenant_id, ARRAY['send:' || e.id, 'send:' || s.id] AS ids,
                   'message ' || s.seq || ' was claimed before ' || e.seq || ' ended' AS detail
            FROM sends s
            JOIN sends e ON e.tenant_id = s.tenant_id AND e.conversation_id = s.conversation_id
                 AND e.seq < s.seq AND (e.ended_at IS NULL OR e.ended_at > s.claimed_at)
            WHERE s.tenant_id = ANY(:tenants) AND s.claimed_at IS NOT NULL
              AND (e.failed_ids = '{}' OR s.state IN ('sending', 'unknown', 'sent'))
              AND NOT EXISTS (
                  SELECT FROM domain_events d WHERE d.tenant_id = s.tenant_id
                  AND d.name = 'conversation.merged' AND d.occurred_at >= s.claimed_at
                  AND d.body->>'conversation_id' = s.conversation_id::text)
            """,
    ),
    Rule(
        name="send-after-owner-change",
        invariant="No AI message is claimed after the conversation's owner changed.",
        query=f"""
            SELECT s.tenant_id, ARRAY['send:' || s.id, 'event:' || d.id] AS ids,
                   'claimed after ' || d.name AS detail
            FROM sends s
            JOIN domain_events d ON d.tenant_id = s.tenant_id
                 AND d.name IN {OWNER_EVENTS}
                 AND d.body->>'conversation_id' = s.conversation_id::text
                 AND (d.body->>'owner_epoch')::bigint > s.owner_epoch
                 AND d.occurred_at < s.claimed_at
            WHERE s.tenant_id = ANY(:tenants) AND s.kind IN ('ai', 'holding')
              AND NOT EXISTS (
                  SELECT FROM domain_events g WHERE g.tenant_id = s.tenant_id
                  AND g.name = 'conversation.merged' AND g.occurred_at >= s.claimed_at
                  AND g.body->>'conversation_id' = s.conversation_id::text)
            """,  # noqa: S608 - constants
    ),
    Rule(
        name="send-against-mode",
        invariant="No AI message is claimed while the number or contact only assists.",
        # Earlier modes are not stored, so only sends since the last change are checked.
        query="""
            SELECT s.tenant_id, ARRAY['send:' || s.id] AS ids,
                   'claimed against the AI mode' AS detail
            FROM sends s
            JOIN conversations c ON c.tenant_id = s.tenant_id AND c.id = s.conversation_id
            JOIN channels n ON n.tenant_id = c.tenant_id AND n.id = c.channel_id
            JOIN customers k ON k.tenant_id = c.tenant_id AND k.id = c.customer_id
            WHERE s.tenant_id = ANY(:tenants) AND s.kind IN ('ai', 'holding')
              AND s.claimed_at IS NOT NULL
              AND (coalesce(k.ai_mode, n.ai_mode) = 'assist'
                   OR n.awaits_private_contacts)
              AND NOT EXISTS (
                  SELECT FROM domain_events d WHERE d.tenant_id = s.tenant_id
                  AND d.occurred_at > s.claimed_at - interval '1 minute'
                  AND d.name = 'channel.updated' AND d.body->>'channel_id' = n.id::text)
              AND NOT EXISTS (
                  SELECT FROM domain_events d WHERE d.tenant_id = s.tenant_id
                  AND d.occurred_at > s.claimed_at - interval '1 minute'
                  AND d.name IN ('customer.updated', 'customer.forgotten')
                  AND d.body->>'customer_id' = k.id::text)
              AND NOT EXISTS (
                  SELECT FROM domain_events d WHERE d.tenant_id = s.tenant_id
                  AND d.occurred_at >= s.claimed_at AND d.name = 'conversation.merged'
                  AND d.body->>'conversation_id' = c.id::text)
            """,
    ),
    Rule(
        name="send-after-revocation",
        invariant="No AI message is claimed after all the messages it answers were revoked.",
        query="""
            SELECT s.tenant_id, ARRAY['send:' || s.id] AS ids,
                   'claimed after all that it answers was revoked' AS detail
            FROM sends s
            WHERE s.tenant_id = ANY(:tenants) AND s.kind = 'ai' AND s.claimed_at IS NOT NULL
              AND EXISTS (
                  SELECT FROM messages m WHERE m.tenant_id = s.tenant_id
                  AND m.answered_by = s.reply_id)
              AND NOT EXISTS (
                  SELECT FROM messages m WHERE m.tenant_id = s.tenant_id
                  AND m.answered_by = s.reply_id
                  AND (m.revoked_at IS NULL OR m.revoked_at > s.claimed_at))
            """,
    ),
    Rule(
        name="send-repeated",
        invariant="After an unknown outcome, only notifications are sent again.",
        query="""
            SELECT tenant_id, ARRAY['send:' || id] AS ids,
                   'a message of kind ' || kind || ' was repeated' AS detail
            FROM sends WHERE tenant_id = ANY(:tenants) AND resent AND kind <> 'notice'
            """,
    ),
    Rule(
        name="send-repeated-blindly",
        invariant="Nothing is sent again through the Cloud API, which cannot be asked for"
        " a message.",
        query="""
            SELECT s.tenant_id, ARRAY['send:' || s.id] AS ids,
                   'repeated after an unknown outcome' AS detail
            FROM sends s JOIN channels h ON h.tenant_id = s.tenant_id AND h.id = s.channel_id
            WHERE s.tenant_id = ANY(:tenants) AND s.resent AND h.kind = 'whatsapp_cloud'
            """,
    ),
    Rule(
        name="send-against-status",
        invariant="A finished Cloud API send has the state that Meta's status reported.",
        query="""
            SELECT s.tenant_id, ARRAY['send:' || s.id] AS ids,
                   s.state || ' although its status is ' || s.ack AS detail
            FROM sends s JOIN channels h ON h.tenant_id = s.tenant_id AND h.id = s.channel_id
            WHERE s.tenant_id = ANY(:tenants) AND h.kind = 'whatsapp_cloud'
              AND (s.state = 'sent' AND s.ack < 0 OR s.state = 'failed' AND s.ack >= 2)
            """,
    ),
    Rule(
        name="send-outside-window",
        invariant="A Cloud API number sends only templates 24 hours after the customer last wrote.",
        query="""
            SELECT s.tenant_id, ARRAY['send:' || s.id] AS ids,
                   'claimed outside the 24-hour window' AS detail
            FROM sends s
            JOIN channels h ON h.tenant_id = s.tenant_id AND h.id = s.channel_id
            WHERE s.tenant_id = ANY(:tenants) AND h.kind = 'whatsapp_cloud'
              AND s.claimed_at IS NOT NULL AND s.media->>'type' IS DISTINCT FROM 'template'
              AND NOT EXISTS (
                  SELECT FROM messages m WHERE m.tenant_id = s.tenant_id
                  AND m.conversation_id = s.conversation_id AND m.direction = 'in'
                  AND m.sent_at > s.claimed_at - interval '24 hours'
                  AND m.received_at < s.claimed_at + interval '1 minute')
            """,
    ),
    Rule(
        name="send-template-unknown",
        invariant="Every template that is sent is one of its number's templates.",
        query="""
            SELECT s.tenant_id, ARRAY['send:' || s.id] AS ids,
                   'the number has no such template' AS detail
            FROM sends s
            WHERE s.tenant_id = ANY(:tenants) AND s.media->>'type' = 'template'
              AND NOT EXISTS (
                  SELECT FROM whatsapp_templates t WHERE t.tenant_id = s.tenant_id
                  AND t.channel_id = s.channel_id AND t.name = s.media->>'name'
                  AND t.language = s.media->>'language')
            """,
    ),
    Rule(
        name="send-to-no-person",
        invariant="Nothing is sent to groups, status updates, newsletters or the shop's"
        " own number.",
        query="""
            SELECT s.tenant_id, ARRAY['send:' || s.id, 'conversation:' || c.id] AS ids,
                   'the conversation is with no person' AS detail
            FROM sends s
            JOIN conversations c ON c.tenant_id = s.tenant_id AND c.id = s.conversation_id
            JOIN channels h ON h.tenant_id = s.tenant_id AND h.id = s.channel_id
            WHERE s.tenant_id = ANY(:tenants)
              AND (c.address !~ '^([0-9]+@(c[.]us|lid)|[A-Z]{2}[.][0-9A-Za-z.]+@user)$'
                   OR split_part(c.address, '@', 1) = ltrim(h.phone, '+'))
            """,
    ),
)
