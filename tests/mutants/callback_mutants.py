"""Faults of callbacks: their recipients, content, timing and repetition."""

from tests.mutants.job_mutants import JOB_STORE, STATEMENTS
from tests.mutants.mutant import Mutant

AGENT = "services/commerce-agent/src/commerce_agent"
SERVICE = f"{AGENT}/application/services/webhooks.py"
DELIVERIES = f"{AGENT}/infrastructure/persistence/webhooks/deliveries.py"
SENDER = f"{AGENT}/infrastructure/webhooks.py"
TESTS = "tests/integration/gateway/jobs/test_callbacks.py"

CALLBACKS = (
    Mutant(
        name="signature-left-out",
        breaks="a callback is not signed",
        file=SERVICE,
        old="            callback.secrets,\n",
        new="            (),\n",
        tests=(f"{TESTS}::test_a_secret_is_shown_once_and_signs_for_a_day_beside_the_next",),
        says='assert verified(during, old["secret"])',
    ),
    Mutant(
        name="attempt-has-an-id-of-its-own",
        breaks="a receiver cannot detect a duplicate delivery",
        file=SERVICE,
        old="message_id = str(callback.id)",
        new='message_id = f"{callback.id}.{callback.number}"',
        tests=(f"{TESTS}::test_a_receiver_in_trouble_is_told_again_with_the_same_id",),
        says='assert len({got.headers["webhook-id"] for got in callback_env.receiver.got}) == 1',
    ),
    Mutant(
        name="delivery-not-keyed",
        breaks="the database accepts two deliveries for one job result",
        file="shared/persistence/migrations/versions/0004_callbacks.py",
        old="CONSTRAINT uq_webhook_deliveries_tenant_id_job_id UNIQUE (tenant_id, job_id),",
        new="",
        tests=(
            "tests/integration/shared/persistence/test_unique_constraints.py"
            "::test_the_end_of_a_job_has_one_delivery",
        ),
        says="DID NOT RAISE UniqueViolationError",
    ),
    Mutant(
        name="delivered-told-again",
        breaks="a repeated task delivers a callback again",
        file=DELIVERIES,
        old="(job_id = :job OR id = :delivery) AND state <> 'delivered'",
        new="(job_id = :job OR id = :delivery) AND state <> ''",
        tests=(f"{TESTS}::test_work_for_what_was_delivered_tells_nobody_again",),
        says="assert len(callback_env.receiver.got) == 1",
    ),
    Mutant(
        name="private-address-called",
        breaks="a tenant's callback reaches a private address",
        file=SENDER,
        old="open_client(self.allow_hosts, timeout",
        new='open_client((*self.allow_hosts, "127.0.0.1"), timeout',
        tests=(f"{TESTS}::test_an_address_that_is_not_public_is_never_called[127.0.0.1]",),
        says='assert (delivery["state"], delivery["attempts"]) == ("failed", 1)',
    ),
    Mutant(
        name="callback-retry-dropped",
        breaks="a failed callback is not retried",
        file=SERVICE,
        old="if result.error is not None and not result.final:",
        new="if False:",
        tests=(f"{TESTS}::test_a_receiver_in_trouble_is_told_again_with_the_same_id",),
        says='assert (delivery["state"], delivery["last_status"]) == ("pending", 500)',
    ),
    Mutant(
        name="callback-of-a-receiver-that-wants-no-more",
        breaks="a receiver that returned 410 is called again",
        file=SENDER,
        old='error="The receiver answered 410 (Gone)", final=True',
        new='error="The receiver answered 410 (Gone)", final=False',
        tests=(f"{TESTS}::test_a_receiver_that_wants_no_more_gets_no_more",),
        says="assert await callback_env.tell() is None",
    ),
    Mutant(
        name="callback-before-its-commit",
        breaks="a callback is sent before its attempt is recorded",
        file=DELIVERIES,
        old="body = await _body(tx, delivery)\n            await tx.commit()",
        new="body = await _body(tx, delivery)",
        tests=(f"{TESTS}::test_an_attempt_is_kept_before_it_is_made",),
        says="assert [tuple(row) for row in seen] == [(1, None)]",
    ),
    Mutant(
        name="callback-before-the-end",
        breaks="a job that will be retried enqueues its callback",
        file=STATEMENTS,
        old="await DelayedTaskPublisher(tx).schedule_retry(",
        new="await tx.enqueue(callback_task(job.id))\n"
        "            await DelayedTaskPublisher(tx).schedule_retry(",
        tests=(f"{JOB_STORE}::test_ending_a_job_queues_its_callback",),
        says='assert [(row["kind"], row["key"], json.loads(row["payload"])) for row in planned]'
        " == wanted",
    ),
    Mutant(
        name="end-told-to-nobody",
        breaks="a finished job enqueues no callback",
        file=STATEMENTS,
        old="in completions if job.has_callback]",
        new="in completions if False]",
        tests=(f"{JOB_STORE}::test_ending_a_job_queues_its_callback",),
        says='assert [(row["kind"], row["key"], json.loads(row["payload"])) for row in planned]'
        " == wanted",
    ),
    Mutant(
        name="replay-forgotten",
        breaks="an attempt in progress cancels a requested replay",
        file=DELIVERIES,
        old="WHERE tenant_id = :tenant AND id = :id AND round = :round",
        new="WHERE tenant_id = :tenant AND id = :id AND round >= :round",
        tests=(f"{TESTS}::test_a_replay_while_it_is_being_told_is_not_forgotten",),
        says="assert len(callback_env.receiver.got) == 2",
    ),
    Mutant(
        name="attempt-ends-nothing-when-the-next-has-begun",
        breaks="a late response leaves a delivery pending without a task",
        file=DELIVERIES,
        old="WHERE tenant_id = :tenant AND id = :id AND round = :round",
        new="WHERE tenant_id = :tenant AND id = :id AND round = :round AND attempts = :number",
        tests=(f"{TESTS}::test_a_worker_that_wakes_up_ends_what_another_one_has_begun_again",),
        says='assert (delivery["state"], delivery["attempts"]) == ("delivered", 2)',
    ),
    Mutant(
        name="lost-callback-not-swept",
        breaks="a delivery whose task is lost is never sent",
        file=f"{AGENT}/infrastructure/persistence/sweeps.py",
        old="WHERE d.state = 'pending' AND d.next_at <",
        new="WHERE d.state = 'failed' AND d.next_at <",
        tests=(f"{TESTS}::test_work_whose_row_is_gone_is_found_again",),
        says="assert await callback_env.container.sweeper.restore_lost_work() == 1",
    ),
)
