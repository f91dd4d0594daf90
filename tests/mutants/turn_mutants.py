"""Faults of the turn: lease, fencing, journal, effects, the conditions of its commit."""

from tests.mutants.mutant import Mutant
from tests.mutants.queue_mutants import CLAIM_SEND, MIGRATION, RULES

SERVICES = "services/commerce-agent/src/commerce_agent/application/services"
PERSISTENCE = "services/commerce-agent/src/commerce_agent/infrastructure/persistence"
TURNS = "tests/integration/commerce_agent/turns/test_turns.py"

TURN = (
    Mutant(
        name="return-makes-no-work",
        breaks="returning a conversation to the AI schedules no turn",
        file=f"{SERVICES}/conversations/hand_over.py",
        old="if await uow.messages.first_waiting_since(conversation.id) is not None:",
        new="if False:",
        tests=(f"{RULES}::test_return_makes_the_waiting_message_due_again",),
        says='assert [row["kind"] for row in await platform.queued(CRM)] == [TURN]',
        rule="RETURN",
    ),
    Mutant(
        name="turn-ignores-mode",
        breaks="a message that was stored just before a change of mode is answered",
        file=f"{SERVICES}/turns/context_loader.py",
        old="await apply_mode(uow, conversation, at=snapshot.now)",
        new="pass",
        tests=(f"{RULES}::test_mode_is_read_by_a_turn_whose_message_missed_it",),
        says="assert await platform.bubbles() == []",
        rule="MODE",
    ),
    Mutant(
        name="mode-stops-no-reply",
        breaks="a committed reply is sent after the owner chose to answer herself",
        file=f"{SERVICES}/conversations/ai_modes.py",
        old="for conversation_id in in_progress:",
        new="for conversation_id in ():",
        tests=(f"{RULES}::test_stop_cancels_a_reply_from_before_the_mode",),
        says="assert platform.waha.texts() == []",
        rule="STOP",
    ),
    Mutant(
        name="void-reply-stays-an-answer",
        breaks="the messages of a cancelled reply count as answered",
        file=CLAIM_SEND,
        old="PERFORM take_back_reply(s.tenant_id, s.conversation_id, s.reply_id);",
        new="NULL;",
        tests=(f"{RULES}::test_cancel_makes_the_messages_of_a_void_reply_due_again",),
        says='assert await platform.answered() == {"halo": None}',
        rule="CANCEL",
    ),
    Mutant(
        name="void-reply-makes-no-work",
        breaks="no turn is scheduled for the messages of a cancelled reply",
        file=MIGRATION,
        old="PERFORM enqueue_task(gen_random_uuid(), p_tenant, 'crm_tasks', 'conversation.turn',\n"
        "                             p_conversation::text, '{}', NULL, NULL, 0, NULL, 0);",
        new="NULL;",
        tests=(f"{RULES}::test_cancel_makes_the_messages_of_a_void_reply_due_again",),
        says='assert [row["kind"] for row in await platform.queued(CRM)] == [TURN]',
        rule="CANCEL",
    ),
    Mutant(
        name="stopped-turn-ended",
        breaks="a takeover ends the turn, and its effects happen again in the next one",
        file=f"{SERVICES}/turns/context_loader.py",
        old="await self.close(uow, lease)\n            return None",
        new="await uow.turns.end_open(conversation.id, TurnOutcome.NOTHING_LEFT)\n"
        "            await self.close(uow, lease)\n"
        "            return None",
        tests=(f"{RULES}::test_journal_of_a_turn_that_lost_its_owner_goes_on_with_its_effect",),
        says='assert await platform.count("turns", "state = \'open\'") == 1',
        rule="JOURNAL",
    ),
    Mutant(
        name="void-reply-begun-anew",
        breaks="the turn of a cancelled reply is not opened again",
        file=MIGRATION,
        old="UPDATE turns SET state = 'open', outcome = NULL, reply_id = NULL, ended_at = NULL",
        new="UPDATE turns SET outcome = NULL, reply_id = NULL",
        tests=(f"{RULES}::test_journal_of_a_void_reply_is_reopened_with_its_effect",),
        says='assert await platform.count("turns", "state = \'open\'") == 1',
        rule="JOURNAL",
    ),
    Mutant(
        name="draft-discarded-for-ever",
        breaks="a customer who keeps writing never gets a reply",
        file=f"{SERVICES}/turns/commit.py",
        old="inbound_seq=None if reading.last_draft else reading.inbound_seq,",
        new="inbound_seq=reading.inbound_seq,",
        tests=(f"{RULES}::test_disc_the_third_draft_answers_what_it_has_read",),
        says="assert len(platform.agent.turns) == 3",
        rule="DISC",
    ),
    Mutant(
        name="journal-not-fenced",
        breaks="a worker that lost the conversation goes on writing its journal",
        file=f"{PERSISTENCE}/turns/repository.py",
        old="AND lease_epoch = :epoch FOR NO KEY UPDATE",
        new="FOR NO KEY UPDATE",
        tests=(f"{TURNS}::test_every_write_of_a_stale_worker_raises_fenced",),
        says="DID NOT RAISE Fenced",
        rule="NOFENCE",
    ),
    Mutant(
        name="commit-not-fenced",
        breaks="a worker that lost the conversation commits its reply",
        file=f"{PERSISTENCE}/conversations/repository.py",
        old="    _RELEASE_LEASE.where(",
        new="    _UPDATE_ONE.values(lease_owner=None, lease_until=None).where(",
        tests=(f"{RULES}::test_nofence_the_commit_itself_asks_for_the_lease",),
        says="assert stale is None",
        rule="NOFENCE",
    ),
    Mutant(
        name="effect-not-fenced",
        breaks="a worker that lost the conversation still changes things",
        file=f"{PERSISTENCE}/unit_of_work.py",
        old="or conversation.lease_epoch != effect.lease_epoch",
        new="or False",
        tests=(f"{RULES}::test_nofence_a_stale_workers_tool_has_no_effect",),
        says="assert await platform.effects() == 0",
        rule="NOFENCE",
    ),
    Mutant(
        name="effect-of-the-former-owner",
        breaks="a tool changes things after staff took over",
        file=f"{PERSISTENCE}/unit_of_work.py",
        old="or conversation.owner_epoch != effect.owner_epoch",
        new="or False",
        tests=(f"{RULES}::test_effowner_a_tool_does_nothing_more_after_a_takeover",),
        says="assert await platform.effects() == 0",
        rule="EFFOWNER",
    ),
    Mutant(
        name="effect-key-dropped",
        breaks="a repeated tool call does not get its earlier result",
        file=f"{PERSISTENCE}/unit_of_work.py",
        old="previous = await self.turns.find_result("
        "effect.turn_id, step=effect.step, call=effect.call)",
        new="previous = None",
        tests=(f"{RULES}::test_nokey_an_effect_asked_for_again_says_what_it_said",),
        says="""assert said == ['{"updated":["note"]}'] * 2""",
        rule="NOKEY",
    ),
    Mutant(
        name="effect-without-its-journal",
        breaks="an effect commits without its step, and the next worker repeats it",
        file=f"{PERSISTENCE}/unit_of_work.py",
        old="if self._effect is not None and effect_done is not None:",
        new="if self._effect is not None and effect_done is None:",
        tests=(f"{RULES}::test_nokey_an_effect_whose_worker_died_is_not_repeated",),
        says="assert await platform.effects() == 1",
        rule="NOKEY",
    ),
    Mutant(
        name="effect-key-not-unique",
        breaks="the database would take the same effect twice",
        file=MIGRATION,
        old="CONSTRAINT pk_turn_steps PRIMARY KEY (tenant_id, turn_id, step, call),",
        new="",
        tests=(
            "tests/integration/shared/persistence/test_unique_constraints.py"
            "::test_duplicate_turn_step_is_refused",
        ),
        says="DID NOT RAISE UniqueViolationError",
    ),
    Mutant(
        name="lease-for-ever",
        breaks="the conversation of a worker that died is never taken again",
        file=f"{PERSISTENCE}/conversations/repository.py",
        old="or_(conversations.c.lease_until.is_(None), conversations.c.lease_until <= _NOW)",
        new="or_(conversations.c.lease_until.is_(None))",
        tests=(f"{RULES}::test_leaseforever_a_dead_workers_conversation_is_taken_by_the_next",),
        says='assert await platform.drain() == ["conversation.turn done"]',
        rule="LEASEFOREVER",
    ),
    Mutant(
        name="lease-taken-from-its-holder",
        breaks="two workers answer one conversation at the same time",
        file=f"{PERSISTENCE}/conversations/repository.py",
        old="or_(conversations.c.lease_until.is_(None), conversations.c.lease_until <= _NOW)",
        new="or_(conversations.c.lease_epoch >= 0, conversations.c.lease_until <= _NOW)",
        tests=(f"{TURNS}::test_one_turn_at_a_time_a_taken_lease_postpones",),
        says='assert await chat_env.do(await chat_env.claim(TURN)) == "postponed"',
    ),
    Mutant(
        name="owner-not-asked-at-the-commit",
        breaks="a reply is committed although staff have taken over",
        file=f"{PERSISTENCE}/conversations/repository.py",
        old='conversations.c.owner == bindparam("ai"),\n'
        '        conversations.c.owner_epoch == bindparam("as_owner"),\n',
        new='conversations.c.owner >= func.left(bindparam("ai"), 0),\n'
        '        conversations.c.owner_epoch + 9 > bindparam("as_owner"),\n',
        tests=(
            f"{TURNS}::test_takeover_while_the_model_thinks_sends_nothing_and_keeps_the_turn_open",
        ),
        says="assert await chat_env.bubbles() == []",
    ),
    Mutant(
        name="history-answered",
        breaks="messages from hours ago are answered as if new",
        file="services/commerce-agent/src/commerce_agent/domain/services/turn_rules.py",
        old="return from_history or now - sent_at > MAX_MESSAGE_AGE",
        new="return from_history",
        tests=(
            "tests/unit/commerce_agent/domain/test_turn_rules.py"
            "::test_old_and_history_messages_are_only_kept",
        ),
        says="assert is_recovered(sent_at=NOW - age, now=NOW, from_history=from_history)"
        " is recovered",
    ),
)
