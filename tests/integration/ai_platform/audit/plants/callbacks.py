from shared.kernel.ids import new_id
from tests.integration.ai_platform.audit.plants.inbox_and_queue import LONG_AGO
from tests.integration.ai_platform.audit.plants.planting import drop_keys, plant
from tests.support.audit.story import Story


@plant("callback-missing")
async def nobody_tells_of_its_end(story: Story) -> set[str]:
    await story.db.execute("DELETE FROM webhook_deliveries")
    return {f"job:{story.told_job}"}


@plant("callback-missing")
async def the_dead_letter_of_its_work_was_put_back_and_did_nothing(story: Story) -> set[str]:
    await story.db.execute("DELETE FROM webhook_deliveries")
    await story.insert(
        "dead_letters",
        id=new_id(),
        queue="crm_tasks",
        kind="webhook.deliver",
        key=f"job:{story.told_job}",
        payload={},
        attempts=3,
        code="attempts_spent",
        redriven_at=story.at(30),
    )
    return {f"job:{story.told_job}"}


@plant("callback-missing")
async def two_workers_made_a_delivery_each(story: Story) -> set[str]:
    await drop_keys(story.db, "webhook_deliveries")
    other = new_id()
    await story.a_delivery(
        at=21,
        id=other,
        job_id=story.told_job,
        state="delivered",
        last_status=204,
        next_at=None,
        finished_at=story.at(22),
    )
    await story.db.execute(
        "ALTER TABLE webhook_attempts DROP CONSTRAINT IF EXISTS"
        " fk_webhook_attempts_tenant_id_delivery_id_webhook_deliveries"
    )
    await story.callback_attempt(1, delivery_id=other, started_at=story.at(21))
    return {f"job:{story.told_job}", f"delivery:{story.delivery}", f"delivery:{other}"}


@plant("callback-of-no-end")
async def it_was_told_before_the_job_had_ended(story: Story) -> set[str]:
    await story.change_job(story.told_job, finished_at=story.at(24))
    return _told(story)


@plant("callback-of-no-end")
async def the_attempt_came_before_the_end(story: Story) -> set[str]:
    await story.db.execute(
        "UPDATE webhook_attempts SET started_at = $1 WHERE number = 1", story.at(19)
    )
    return _told(story)


@plant("callback-of-no-end")
async def it_told_of_another_end(story: Story) -> set[str]:
    await story.db.execute("UPDATE webhook_deliveries SET type = 'job.completed'")
    return _told(story)


@plant("callback-of-no-end")
async def it_told_of_a_job_that_goes_on(story: Story) -> set[str]:
    await story.change_job(story.told_job, status="QUEUED", finished_at=None)
    await story.work("job.run", story.told_job)
    await story.db.execute("DELETE FROM domain_events WHERE name = 'job.cancelled'")
    return _told(story)


@plant("callback-of-no-end")
async def it_went_to_another_address(story: Story) -> set[str]:
    await story.db.execute("UPDATE webhook_deliveries SET url = 'https://lain.example/'")
    return _told(story)


def _told(story: Story) -> set[str]:
    return {f"delivery:{story.delivery}", f"job:{story.told_job}"}


@plant("callback-open")
async def it_is_due_and_nobody_has_work_for_it(story: Story) -> set[str]:
    _, delivery = await story.one_more_callback(next_at=story.at(LONG_AGO))
    return {f"delivery:{delivery}"}


@plant("callback-open")
async def it_waits_for_longer_than_any_rung(story: Story) -> set[str]:
    job, delivery = await story.one_more_callback(next_at=story.at(10 * 3600))
    await story.work("webhook.deliver", f"job:{job}", available_at=story.at(10 * 3600))
    return {f"delivery:{delivery}"}


@plant("callback-open")
async def it_is_tried_when_its_schedule_is_over(story: Story) -> set[str]:
    job, delivery = await story.one_more_callback(attempts=9, failures=9)
    for number in range(2, 10):
        await story.callback_attempt(number, delivery_id=delivery, status=500, error="500")
    await story.work("webhook.deliver", f"job:{job}", available_at=story.at(120))
    return {f"delivery:{delivery}"}


@plant("callback-attempts-wrong")
async def an_attempt_was_never_counted(story: Story) -> set[str]:
    await story.db.execute("UPDATE webhook_deliveries SET attempts = 1")
    return {f"delivery:{story.delivery}"}


@plant("callback-attempts-wrong")
async def an_attempt_is_gone(story: Story) -> set[str]:
    await story.db.execute("DELETE FROM webhook_attempts WHERE number = 1")
    await story.db.execute("UPDATE webhook_deliveries SET attempts = 1, failures = 0")
    return {f"delivery:{story.delivery}"}


@plant("callback-attempts-wrong")
async def it_was_called_again_after_it_had_been_taken(story: Story) -> set[str]:
    await story.callback_attempt(3, status=500, error="500")
    await story.db.execute("UPDATE webhook_deliveries SET attempts = 3, failures = 2")
    return {f"delivery:{story.delivery}"}


@plant("callback-attempts-wrong")
async def it_is_called_again_although_it_has_been_taken(story: Story) -> set[str]:
    await story.callback_attempt(3, milliseconds=None, status=None)
    await story.db.execute("UPDATE webhook_deliveries SET attempts = 3")
    return {f"delivery:{story.delivery}"}


@plant("callback-attempts-wrong")
async def it_was_taken_twice_and_nobody_replayed_it(story: Story) -> set[str]:
    await story.callback_attempt(3)
    await story.db.execute("UPDATE webhook_deliveries SET attempts = 3")
    return {f"delivery:{story.delivery}"}


@plant("callback-attempts-wrong")
async def it_counts_as_delivered_and_nobody_took_it(story: Story) -> set[str]:
    await story.db.execute("UPDATE webhook_attempts SET status = 302 WHERE number = 2")
    return {f"delivery:{story.delivery}"}


@plant("callback-attempts-wrong")
async def it_was_taken_and_counts_as_failed(story: Story) -> set[str]:
    await story.db.execute("UPDATE webhook_deliveries SET state = 'failed'")
    return {f"delivery:{story.delivery}"}


@plant("callback-attempts-wrong")
async def a_failure_was_forgotten(story: Story) -> set[str]:
    await story.db.execute("UPDATE webhook_deliveries SET failures = 0")
    return {f"delivery:{story.delivery}"}


@plant("event-untold")
async def an_endpoint_was_served_past_what_it_asked_for(story: Story) -> set[str]:
    event = await story.old_event("ticket.opened", 50)
    return {f"endpoint:{await story.an_endpoint('ticket.*', served=11)}", f"event:{event}"}


@plant("event-untold")
async def nobody_looks_for_an_endpoints_news(story: Story) -> set[str]:
    event = await story.old_event("ticket.opened", LONG_AGO)
    return {f"endpoint:{await story.an_endpoint('*', asked=9, served=9)}", f"event:{event}"}
