from shared.kernel.ids import new_id
from tests.integration.ai_platform.audit.plants.inbox_and_queue import LONG_AGO
from tests.integration.ai_platform.audit.plants.planting import plant


async def a_broadcast(story, **columns):
    broadcast = new_id()
    values = {"channel_id": story.conversation.channel_id, "name": "P", "text": "P"}
    await story.insert("broadcasts", id=broadcast, created_by="Ani", **values, **columns)
    return broadcast


async def a_recipient(story, broadcast, **columns):
    customer = story.conversation.customer_id
    await story.insert(
        "broadcast_recipients", broadcast_id=broadcast, customer_id=customer, **columns
    )


async def a_sent_message(story):
    times = {"claimed_at": story.at(58), "ended_at": story.at(59)}
    return await story.one_more_bubble(
        kind="broadcast", state="sent", claim_no=1, queued=False, **times
    )


@plant("broadcast-without-consent")
async def the_customer_never_agreed(story):
    send = await a_sent_message(story)
    await a_recipient(story, await a_broadcast(story), send_id=send, released_at=story.at(50))
    return {f"send:{send}", f"customer:{story.conversation.customer_id}"}


@plant("broadcast-without-consent")
async def the_customer_opted_out_while_it_was_queued(story):
    ids = await the_customer_never_agreed(story)
    await story.db.execute("UPDATE customers SET opted_out = true")
    body = {"customer_id": str(story.conversation.customer_id)}
    event = {"name": "customer.opted_out", "version": 1, "body": body}
    await story.insert("domain_events", id=new_id(), occurred_at=story.at(52), **event)
    return ids


@plant("broadcast-sent-twice")
async def a_message_has_no_recipient(story):
    await story.db.execute("UPDATE customers SET marketing_consent_at = $1", story.at(0))
    return {f"send:{await a_sent_message(story)}"}


@plant("broadcast-recipient-left")
async def it_finished_too_early(story):
    broadcast = await a_broadcast(story, status="finished", ended_at=story.at(50))
    await a_recipient(story, broadcast)
    return {f"broadcast:{broadcast}"}


@plant("broadcast-stalled")
async def its_task_is_gone(story):
    broadcast = await a_broadcast(story, status="running", next_at=story.at(LONG_AGO))
    return {f"broadcast:{broadcast}"}
