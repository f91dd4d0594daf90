-- Claim a message for sending, or say why it may not be sent now. Locks the conversation first, so
-- that a takeover, a revocation or a reply's commit happens wholly before or wholly after the
-- check.
CREATE FUNCTION claim_send(p_send uuid, OUT outcome text, OUT claim integer)
LANGUAGE plpgsql AS $$
DECLARE
    s sends%ROWTYPE;
    c conversations%ROWTYPE;
    refusal text;
BEGIN
    SELECT v.* INTO c FROM conversations v
    JOIN sends b ON b.tenant_id = v.tenant_id AND b.conversation_id = v.id
    WHERE b.id = p_send FOR NO KEY UPDATE OF v;
    IF NOT FOUND THEN
        outcome := 'gone';
        RETURN;
    END IF;
    SELECT * INTO c FROM conversations WHERE tenant_id = c.tenant_id AND id = c.id;
    SELECT * INTO s FROM sends WHERE tenant_id = c.tenant_id AND id = p_send FOR UPDATE;
    IF s.state <> 'pending' THEN
        outcome := s.state;
        claim := s.claim_no;
        RETURN;
    END IF;
    IF EXISTS (
        SELECT FROM sends e WHERE e.tenant_id = s.tenant_id
        AND e.conversation_id = s.conversation_id AND e.seq < s.seq
        AND e.state IN ('pending', 'sending', 'unknown')
    ) THEN
        outcome := 'blocked';
        RETURN;
    END IF;
    IF is_private_chat(c.tenant_id, c.id) THEN
        PERFORM cancel_private_sends(c.tenant_id, c.id);
        outcome := 'cancelled';
        RETURN;
    END IF;
    IF s.created_at < platform_now() - interval '1 hour' AND s.released_by IS NULL THEN
        UPDATE sends SET state = 'failed', error_code = 'too_old', ended_at = platform_now()
        WHERE tenant_id = s.tenant_id AND id = s.id;
        outcome := 'failed';
        RETURN;
    END IF;
    IF s.kind IN ('ai', 'holding')
       AND (c.owner <> 'ai' OR c.owner_epoch <> s.owner_epoch) THEN
        refusal := 'owner_changed';
    ELSIF s.kind = 'ai' AND NOT EXISTS (
        SELECT FROM messages m WHERE m.tenant_id = s.tenant_id
        AND m.answered_by = s.reply_id AND m.revoked_at IS NULL
    ) THEN
        refusal := 'all_revoked';
    ELSIF s.kind = 'follow_up' THEN
        refusal := follow_up_obstacle(s.tenant_id, s.reply_id);
    ELSIF s.kind = 'broadcast' THEN
        refusal := broadcast_obstacle(s.tenant_id, s.id);
    END IF;
    IF refusal IS NULL AND s.quiet_from <= platform_now() THEN
        refusal := 'quiet_hours';
    END IF;
    IF refusal IS NULL THEN
        UPDATE sends SET state = 'sending', claim_no = claim_no + 1,
                         claimed_at = platform_now()
        WHERE tenant_id = s.tenant_id AND id = s.id RETURNING claim_no INTO claim;
        outcome := 'claimed';
        RETURN;
    END IF;
    UPDATE sends SET state = 'cancelled', error_code = refusal, ended_at = platform_now()
    WHERE tenant_id = s.tenant_id AND id = s.id;
    outcome := 'cancelled';
    IF s.kind = 'ai' AND NOT EXISTS (
        SELECT FROM sends e WHERE e.tenant_id = s.tenant_id
        AND e.reply_id = s.reply_id AND e.id <> s.id AND e.claim_no > 0
    ) THEN
        PERFORM take_back_reply(s.tenant_id, s.conversation_id, s.reply_id);
    ELSIF s.kind = 'broadcast' AND refusal <> 'opted_out' THEN
        -- The recipient waits for a new message, unless the broadcast was cancelled.
        UPDATE broadcast_recipients r SET send_id = NULL, released_at = NULL,
            skip_reason = CASE WHEN t.ended_at IS NOT NULL THEN 'cancelled' END
        FROM broadcasts t
        WHERE r.tenant_id = s.tenant_id AND r.send_id = s.id
        AND t.tenant_id = r.tenant_id AND t.id = r.broadcast_id;
    END IF;
END
$$;

-- Undo a reply of which nothing was sent: the messages that it answered wait again, and its turn
-- reopens with its journal. If the next turn has begun, that one gets the journal, so that no
-- effect in it is repeated, and its worker is fenced.
CREATE FUNCTION take_back_reply(p_tenant uuid, p_conversation uuid, p_reply uuid) RETURNS void
LANGUAGE plpgsql AS $$
DECLARE
    waiting_again integer;
    taken_back uuid;
    begun uuid;
BEGIN
    UPDATE messages SET answered_by = NULL, answered_how = 'revoked'
    WHERE tenant_id = p_tenant AND answered_by = p_reply AND answered_how = 'ai'
      AND revoked_at IS NOT NULL;
    UPDATE messages SET answered_by = NULL, answered_how = NULL
    WHERE tenant_id = p_tenant AND answered_by = p_reply AND answered_how = 'ai';
    GET DIAGNOSTICS waiting_again = ROW_COUNT;
    IF waiting_again = 0 THEN
        UPDATE turns SET outcome = 'nothing_left'
        WHERE tenant_id = p_tenant AND reply_id = p_reply;
        RETURN;
    END IF;
    SELECT id INTO taken_back FROM turns
    WHERE tenant_id = p_tenant AND conversation_id = p_conversation AND reply_id = p_reply;
    SELECT id INTO begun FROM turns
    WHERE tenant_id = p_tenant AND conversation_id = p_conversation AND state = 'open';
    IF taken_back IS NOT NULL THEN
        INSERT INTO turn_steps (tenant_id, turn_id, step, kind, body, lease_epoch)
        SELECT p_tenant, taken_back, coalesce(max(step), -1) + 1, 'discard',
               jsonb_build_object('draft', coalesce((
                   SELECT string_agg(body, E'\n\n' ORDER BY seq) FROM sends
                   WHERE tenant_id = p_tenant AND reply_id = p_reply), '')),
               coalesce(max(lease_epoch), 0)
        FROM turn_steps WHERE tenant_id = p_tenant AND turn_id = taken_back;
        IF begun IS NULL THEN
            UPDATE turns SET state = 'open', outcome = NULL, reply_id = NULL, ended_at = NULL
            WHERE tenant_id = p_tenant AND id = taken_back;
        ELSE
            UPDATE turn_steps SET turn_id = begun, step = step + 2 + coalesce((
                SELECT max(step) FROM turn_steps
                WHERE tenant_id = p_tenant AND turn_id = begun), -2)
            WHERE tenant_id = p_tenant AND turn_id = taken_back;
            UPDATE turns SET outcome = 'merged', reply_id = NULL
            WHERE tenant_id = p_tenant AND id = taken_back;
            UPDATE conversations SET lease_epoch = lease_epoch + 1, lease_owner = NULL,
                                     lease_until = NULL
            WHERE tenant_id = p_tenant AND id = p_conversation;
        END IF;
    END IF;
    UPDATE conversations
    SET first_unanswered_at = coalesce(first_unanswered_at, platform_now())
    WHERE tenant_id = p_tenant AND id = p_conversation;
    PERFORM enqueue_task(gen_random_uuid(), p_tenant, 'crm_tasks', 'conversation.turn',
                         p_conversation::text, '{}', NULL, NULL, 0, NULL, 0);
END
$$;
