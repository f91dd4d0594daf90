"""Faults of the work queue: rows, hints, attempts, dead letters."""

from tests.mutants.mutant import Mutant
from tests.mutants.scratch import ROOT

MIGRATION = "shared/persistence/migrations/versions/0001_foundation.py"
CLAIM_SEND = max(
    each.relative_to(ROOT).as_posix()
    for each in (ROOT / MIGRATION).parent.glob("*.py")
    if "FUNCTION claim_send" in each.read_text()
)
"""The newest migration that defines ``claim_send``. A change to an older one has no effect."""
RULES = "tests/fault/test_model_rules.py"

QUEUE = (
    Mutant(
        name="backlog-claimed-by-age",
        breaks="a backlog's oldest rows bypass the fair claim order",
        file="shared/messaging/rows.py",
        old='only_if="(SELECT count(*) FROM candidates) <= :limit"',
        new='only_if="true"',
        tests=(
            "tests/integration/shared/messaging/test_query_plans.py"
            "::test_a_claim_says_that_it_emptied_the_queue_only_when_nothing_is_left",
        ),
        says="assert (len(picked.claims), picked.emptied) == (claimed, emptied)",
    ),
    Mutant(
        name="generation-ignored",
        breaks="work that arrived meanwhile is deleted with the finished task",
        file=MIGRATION,
        old="DELETE FROM queue_messages WHERE id = p_id AND generation = p_generation;",
        new="DELETE FROM queue_messages WHERE id = p_id;",
        tests=(f"{RULES}::test_nogen_a_bubble_after_the_last_look_is_not_lost",),
        says='assert [row["generation"] for row in await platform.queued(CRM)] == [2]',
        rule="NOGEN",
    ),
    Mutant(
        name="row-id-used-again",
        breaks="an old claim finishes a new row of the same key",
        file="shared/persistence/outbox.py",
        old="SELECT id, :tenant, queue, kind, key, payload,",
        new="SELECT md5(queue || kind || key)::uuid, :tenant, queue, kind, key, payload,",
        tests=(f"{RULES}::test_rowid_an_old_claim_never_finishes_a_new_entry_of_the_same_key",),
        says='assert await platform.do(stale) == "lost"',
        rule="ROWID",
    ),
    Mutant(
        name="row-deleted-before-the-handlers-commit",
        breaks="the turn's task is deleted when leased, not with the reply",
        file="services/commerce-agent/src/commerce_agent/application/services/turns/context_loader.py",
        old="await uow.commit()\n        return context",
        new="uow.tx.finish_with_commit(self.claim)\n        await uow.commit()\n"
        "        return context",
        tests=(f"{RULES}::test_earlydelete_work_lives_until_the_transaction_that_did_it",),
        says='assert [row["kind"] for row in await platform.queued(CRM)] == [TURN]',
        rule="EARLYDELETE",
    ),
    Mutant(
        name="attempts-never-forgiven",
        breaks="a clean finish does not reset the attempt count",
        file="shared/messaging/rows.py",
        old="lease_until = NULL, attempts = 0, published_at = NULL,",
        new="lease_until = NULL, published_at = NULL,",
        tests=(f"{RULES}::test_att_an_orderly_end_forgives_failed_tries",),
        says='assert await platform.count("dead_letters") == 0',
        rule="ATT",
    ),
    Mutant(
        name="attempts-inherited-by-later-work",
        breaks="new work inherits the failed attempts of earlier work",
        file=MIGRATION,
        old="SET lease_id = NULL, lease_until = NULL, attempts = 0, published_at = NULL",
        new="SET lease_id = NULL, lease_until = NULL, published_at = NULL",
        tests=(f"{RULES}::test_att_work_that_came_meanwhile_begins_with_no_attempts",),
        says='assert (row["id"], row["attempts"]) == (claim.id, 0)',
        rule="ATT",
    ),
    Mutant(
        name="order-ignored",
        breaks="several messages of one conversation can be claimed at once",
        file="shared/messaging/fair_pick.py",
        old="AND (q.ordering_key IS NULL OR NOT EXISTS (",
        new="AND (true OR NOT EXISTS (",
        tests=(f"{RULES}::test_pick_of_one_conversation_only_the_oldest_bubble_is_claimable",),
        says="assert len(claims) == 1",
        rule="PICK",
    ),
    Mutant(
        name="published-mark-kept",
        breaks="a rescheduled task stays marked as published",
        file=MIGRATION,
        old="published_at = NULL,\n            -- a relay",
        new="published_at = q.published_at,\n            -- a relay",
        tests=(f"{RULES}::test_pub_moving_the_due_time_clears_the_mark",),
        says='assert moved["published_at"] is None',
        rule="PUB",
    ),
    Mutant(
        name="early-mark-counts",
        breaks="a wake-up message sent before the due time counts as published",
        file="shared/messaging/relay.py",
        old="q.published_at IS NULL OR q.published_at < q.available_at OR",
        new="q.published_at IS NULL OR",
        tests=(f"{RULES}::test_pub_a_hint_sent_ahead_and_lost_is_given_again_when_its_time_comes",),
        says="assert [again.id for again in await platform.follow(CRM, broker.take(CRM))]",
        rule="PUB",
    ),
    Mutant(
        name="sweep-blind",
        breaks="wake-up messages that the broker lost are not republished",
        file="shared/messaging/relay.py",
        old="missing = settled - ready",
        new="missing = 0",
        tests=(f"{RULES}::test_repost_a_lost_hint_is_given_again",),
        says="assert [claim.kind for claim in claims] == [TURN]",
        rule="REPOST",
    ),
    Mutant(
        name="transient-publish",
        breaks="a confirmed wake-up message does not survive a broker restart",
        file="shared/messaging/topology.py",
        old="delivery_mode=DeliveryMode.PERSISTENT",
        new="delivery_mode=DeliveryMode.NOT_PERSISTENT",
        tests=(
            "tests/unit/shared/messaging/test_topology.py"
            "::test_a_hint_says_version_kind_tenant_and_id",
        ),
        says="assert message.delivery_mode is DeliveryMode.PERSISTENT",
    ),
    Mutant(
        name="dead-turn-forgotten",
        breaks="a dead-lettered turn does not hand the conversation over",
        file="services/commerce-agent/src/commerce_agent/wiring/routes.py",
        old="_route(turns, deadline=",
        new="Route(handle=turns.handle, deadline=",
        tests=(f"{RULES}::test_dead_a_turn_that_is_given_up_hands_the_conversation_over",),
        says='assert (await platform.conversation())["owner"] == "person"',
        rule="DEAD",
    ),
    Mutant(
        name="dead-bubble-stays-pending",
        breaks="a dead-lettered message blocks all later ones",
        file="services/messenger/src/messenger/bootstrap.py",
        old="handle=handler.handle, give_up=give_up,",
        new="handle=handler.handle,",
        tests=(f"{RULES}::test_dead_a_bubble_that_is_given_up_fails_and_frees_its_line",),
        says='assert (await platform.bubble(first))["state"] == "failed"',
        rule="DEAD",
    ),
)
