"""Faults of sending: the claim and what it checks, outcomes, echoes, repeats."""

from tests.mutants.mutant import Mutant
from tests.mutants.queue_mutants import CLAIM_SEND, RULES

MESSENGER = "services/messenger/src/messenger"
CLAIMNO = f"{RULES}::test_claimno_the_outcome_of_an_older_claim_ends_nothing"
STILL_SENDING = (
    'assert (running["state"], running["claim_no"], running["resent"]) == ("sending", 2, True)'
)
POSTPONED = 'assert await platform.send(await platform.claim_bubble()) == "postponed"'
BROADCASTS = "tests/integration/commerce_agent/broadcasts/test_runner.py"
LATE_FAILURES = "tests/integration/whatsapp_cloud/test_late_failures.py"
AGENT = "services/commerce-agent/src/commerce_agent"

SENDING = (
    Mutant(
        name="resend-overtakes",
        breaks="a failed message is sent again after a later one went out",
        file=f"{AGENT}/infrastructure/persistence/conversations/send_status_sql.py",
        old="AND l.seq > s.seq AND",
        new="AND false AND",
        tests=(f"{LATE_FAILURES}::test_nothing_is_sent_again_after_a_later_message",),
        says='assert shop.meta.texts() == [reply.text, "Pesanan siap"]',
    ),
    Mutant(
        name="late-failure-calls-no-person",
        breaks="a reply that fails after it was accepted is lost in silence",
        file=f"{AGENT}/application/services/inbound/send_statuses.py",
        old="if has_failed and send.id in undelivered:",
        new="if False:",
        tests=(f"{LATE_FAILURES}::test_a_final_failure_needs_a_person_while_the_ai_goes_on",),
        says="assert await audit_database(connection) == []",
    ),
    Mutant(
        name="follow-up-unchecked-at-the-claim",
        breaks="a queued follow-up is sent after a purchase, a takeover or an opt-out",
        file=CLAIM_SEND,
        old="refusal := follow_up_obstacle(s.tenant_id, s.reply_id);",
        new="refusal := NULL;",
        tests=(
            "tests/integration/commerce_agent/follow_ups/test_basket_reminders.py"
            "::test_an_obstacle_stops_it_until_the_messenger_has_claimed_it",
        ),
        says="assert await shop.after(minutes=31) == []",
    ),
    Mutant(
        name="claim-without-the-lock",
        breaks="a takeover that commits during the claim is not seen by it",
        file=CLAIM_SEND,
        old="WHERE b.id = p_send FOR NO KEY UPDATE OF v;",
        new="WHERE b.id = p_send;",
        tests=(f"{RULES}::test_lock_a_claim_waits_for_the_takeover_that_is_being_committed",),
        says='assert await claiming == "cancelled"',
        rule="LOCK",
    ),
    Mutant(
        name="owner-check-dropped",
        breaks="the AI's message is sent after a takeover",
        file=CLAIM_SEND,
        old="AND (c.owner <> 'ai' OR c.owner_epoch <> s.owner_epoch) THEN",
        new="AND false THEN",
        tests=(f"{RULES}::test_owneratcommit_a_takeover_after_the_commit_is_seen_by_the_claim",),
        says='assert await platform.claim_send(send) == "cancelled"',
        rule="OWNERATCOMMIT",
    ),
    Mutant(
        name="owner-epoch-ignored",
        breaks="a reply from before a takeover is sent after the return to the AI",
        file=CLAIM_SEND,
        old="AND (c.owner <> 'ai' OR c.owner_epoch <> s.owner_epoch) THEN",
        new="AND (c.owner <> 'ai') THEN",
        tests=(f"{RULES}::test_owneratcommit_a_reply_stays_cancelled_after_a_takeover_and_return",),
        says='assert await platform.claim_send(send) == "cancelled"',
    ),
    Mutant(
        name="revoke-check-dropped",
        breaks="an answer to messages that were all deleted is sent",
        file=CLAIM_SEND,
        old="refusal := 'all_revoked';",
        new="refusal := NULL;",
        tests=(f"{RULES}::test_revoke_a_reply_goes_unless_everything_it_answers_was_revoked",),
        says='assert await platform.claim_send(send) == "cancelled"',
        rule="REVOKE",
    ),
    Mutant(
        name="one-revoked-refuses-all",
        breaks="a reply is dropped because one of its messages was deleted",
        file=CLAIM_SEND,
        old="ELSIF s.kind = 'ai' AND NOT EXISTS (\n"
        "            SELECT FROM messages m WHERE m.tenant_id = s.tenant_id\n"
        "            AND m.answered_by = s.reply_id AND m.revoked_at IS NULL",
        new="ELSIF s.kind = 'ai' AND EXISTS (\n"
        "            SELECT FROM messages m WHERE m.tenant_id = s.tenant_id\n"
        "            AND m.answered_by = s.reply_id AND m.revoked_at IS NOT NULL",
        tests=(f"{RULES}::test_revoke_a_reply_goes_unless_everything_it_answers_was_revoked",),
        says='assert await connection.fetchval(claims, send) == "claimed"',
        rule="REVOKE",
    ),
    Mutant(
        name="head-of-line-not-asked",
        breaks="a message is sent while an earlier one is still open",
        file=CLAIM_SEND,
        old="outcome := 'blocked';\n            RETURN;",
        new="NULL;",
        tests=(
            f"{RULES}::test_pick_nothing_is_claimed_past_an_open_bubble_even_if_its_entry_is_held",
        ),
        says='assert await platform.claim_send(notice[0]) == "blocked"',
    ),
    Mutant(
        name="no-bubble-too-old",
        breaks="a restored backup sends its old pending messages",
        file=CLAIM_SEND,
        old="IF s.created_at < platform_now() - interval '1 hour' AND s.released_by IS NULL THEN",
        new="IF false THEN",
        tests=(
            "tests/integration/messenger/test_claims.py"
            "::test_the_claim_itself_refuses_what_is_too_old",
        ),
        says='assert claimed["outcome"] == "failed"',
    ),
    Mutant(
        name="unknown-names-no-claim",
        breaks="a stalled messenger marks another's call as unknown",
        file=f"{MESSENGER}/infrastructure/send_sql.py",
        old="AND claim_no = :number AND state = 'sending'",
        new="AND claim_no >= :number AND state = 'sending'",
        tests=(f"{CLAIMNO}[unclear]",),
        says=STILL_SENDING,
        rule="CLAIMNO",
    ),
    Mutant(
        name="outcome-names-no-claim",
        breaks="a stalled messenger ends another's call",
        file=f"{MESSENGER}/infrastructure/send_sql.py",
        old="AND claim_no = :number\n"
        "      AND state IN ('sending', 'unknown')\n    RETURNING ended_at",
        new="AND claim_no >= :number\n"
        "      AND state IN ('sending', 'unknown')\n    RETURNING ended_at",
        tests=(f"{CLAIMNO}[refused]",),
        says=STILL_SENDING,
        rule="CLAIMNO",
    ),
    Mutant(
        name="put-back-names-no-claim",
        breaks="a stalled messenger resets a message that another is sending",
        file=f"{MESSENGER}/infrastructure/send_sql.py",
        old="AND claim_no = :number\n      AND state IN ('sending', 'unknown')\n    RETURNING id",
        new="AND claim_no >= :number\n      AND state IN ('sending', 'unknown')\n    RETURNING id",
        tests=(f"{CLAIMNO}[put-back]",),
        says=STILL_SENDING,
        rule="CLAIMNO",
    ),
    Mutant(
        name="old-claim-used",
        breaks="a call is made on an expired claim",
        file=f"{MESSENGER}/application/send_handler.py",
        old="late = self.monotonic() - claimed_at >= self.windows.claim.total_seconds()",
        new="late = False",
        tests=(f"{RULES}::test_late_no_call_is_made_on_an_old_claim",),
        says=POSTPONED,
        rule="LATE",
    ),
    Mutant(
        name="unknown-ended-too-soon",
        breaks="a message is failed while its call may still arrive",
        file=f"{MESSENGER}/application/send_handler.py",
        old="if send.since_claim < self.windows.unknown and not send.is_confirmed:",
        new="if False:",
        tests=(f"{RULES}::test_late_unknown_is_not_ended_while_a_call_may_be_running",),
        says=POSTPONED,
        rule="LATE",
    ),
    Mutant(
        name="call-outlasts-unknown",
        breaks="with short settings a call is still running when unknown ends",
        file=f"{MESSENGER}/domain.py",
        old="call=min(call, timedelta(seconds=30), unknown / 2),",
        new="call=min(call, timedelta(seconds=30)),",
        tests=(f"{RULES}::test_late_unknown_outlasts_every_call_whatever_is_set",),
        says="assert windows.claim + windows.call < windows.unknown",
        rule="LATE",
    ),
    Mutant(
        name="dead-messengers-bubble-forgotten",
        breaks="the task of a message whose messenger died is deleted",
        file=f"{MESSENGER}/application/send_handler.py",
        old="await self._mark_unknown(\n"
        '                    send, send.claim_no, "the messenger that claimed it is gone"\n'
        "                )",
        new="await self.sends.finish(claim)",
        tests=(
            f"{RULES}"
            "::test_sending_a_bubble_whose_messenger_died_becomes_unknown_and_keeps_its_entry",
        ),
        says=POSTPONED,
        rule="SENDING",
    ),
    Mutant(
        name="blind-re-send",
        breaks="a reply with an unknown outcome is sent again",
        file=f"{MESSENGER}/domain.py",
        old='return self.kind == "notice" and not self.resent',
        new="return not self.resent",
        tests=(f"{RULES}::test_blindresend_an_unclear_reply_is_called_once",),
        says='assert platform.waha.paths("sendText") == ["sendText"]',
        rule="BLINDRESEND",
    ),
    Mutant(
        name="cloud-notification-resent-blindly",
        breaks="a Cloud API notification with an unknown outcome is sent a second time",
        file=f"{MESSENGER}/domain.py",
        old=" and self.capabilities.read_back",
        new="",
        tests=(
            "tests/integration/whatsapp_cloud/test_sending.py"
            "::test_an_unknown_send_is_never_repeated_and_a_late_status_corrects_it",
        ),
        says='("failed", "unknown_outcome")',
    ),
    Mutant(
        name="old-recap-button-confirms",
        breaks="the Confirm button of an outdated recap places the changed order",
        file="services/commerce-agent/src/commerce_agent/domain/services/customer_texts/orders.py",
        old='return f"{_CONFIRM}{question.order_id}:{question.recap.digest}"',
        new='return f"{_CONFIRM}{question.order_id}"',
        tests=(
            "tests/integration/whatsapp_cloud/test_buttons.py"
            "::test_only_the_confirm_button_of_the_current_recap_places_the_order",
        ),
        says='== ["draft"]',
    ),
    Mutant(
        name="server-error-taken-for-not-sent",
        breaks="after a 500 the message is sent again, although it may have left",
        file="shared/waha/send.py",
        old="raise SendUnknown(detail, status=status)",
        new="raise NotSent(detail, status=status)",
        tests=(f"{RULES}::test_blindresend_an_unclear_reply_is_called_once",),
        says='assert platform.waha.paths("sendText") == ["sendText"]',
        rule="BLINDRESEND",
    ),
    Mutant(
        name="echo-ends-a-running-call",
        breaks="the next message is sent while this call still runs",
        file="services/commerce-agent/src/commerce_agent/infrastructure/persistence/conversations/outbound_messages.py",
        old="claimed_at < platform_now() - CAST(:window AS interval)",
        new="CAST(:window AS interval) IS NOT NULL",
        tests=(f"{RULES}::test_echo_ends_nothing_while_its_call_is_running",),
        says='assert (during["state"], during["echoed_id"]) == ("sending", sent.native_id)',
        rule="ECHO",
    ),
    Mutant(
        name="window-not-enforced",
        breaks="text is sent to Meta more than 24 hours after the customer's last message",
        file=f"{MESSENGER}/infrastructure/service_window.py",
        old="    if row.is_allowed:\n",
        new="    if row:\n",
        tests=(
            "tests/integration/messenger/test_service_window.py"
            "::test_text_outside_the_window_fails_without_a_call[notice]",
        ),
        says='assert (row["state"], row["error_code"]) == ("failed", "window_closed")',
    ),
    Mutant(
        name="broadcast-ignores-stop",
        breaks="a queued broadcast message is sent after the customer's STOP",
        file=CLAIM_SEND,
        old="refusal := broadcast_obstacle(s.tenant_id, s.id);",
        new="refusal := NULL;",
        tests=(f"{BROADCASTS}::test_stop_cancels_a_queued_message_and_skips_a_waiting_one",),
        says='assert await shop.claim_send(queued["id"]) == "cancelled"',
    ),
    Mutant(
        name="online-without-duty",
        breaks="a crash during the nightly presence leaves the owner's phone without notifications",
        file=f"{AGENT}/domain/entities/channels/session_upkeep.py",
        old="self.online_since = at",
        new="self.online_since = None",
        tests=(
            "tests/integration/commerce_agent/inbound/test_staying_linked.py"
            "::test_after_a_crash_the_next_check_goes_offline",
        ),
        says="her phone stays silent",
    ),
)
