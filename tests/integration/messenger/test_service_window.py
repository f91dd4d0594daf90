"""The 24-hour window of a Cloud API number, as the messenger enforces it at the claim."""

from datetime import timedelta

import pytest
import pytest_asyncio

from commerce_agent.application.services.notifications.send import queue_proactive
from commerce_agent.domain.entities.channels.template import FilledTemplate
from commerce_agent.domain.value_objects.whatsapp_templates import WindowClosed
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.ids import new_id
from tests.support import rows
from tests.support.fakes.fake_meta_templates import FakeMetaTemplates

TEMPLATE = FilledTemplate(
    text="Pesanan sudah siap.",
    payload={"type": "template", "name": "ready", "language": "id", "components": []},
)
ALMOST_A_DAY = timedelta(hours=23, minutes=50)


@pytest_asyncio.fixture(loop_scope="session")
async def waha():
    """Put Meta in the place of the fake WAHA."""
    async with FakeMetaTemplates() as meta:
        meta.add("ready", [{"type": "BODY", "text": TEMPLATE.text}])
        yield meta


@pytest_asyncio.fixture(loop_scope="session")
async def chat(sender_env):
    tenant = await rows.a_tenant(sender_env.db)
    channel = await rows.a_cloud_channel(sender_env.db, tenant, base_url=sender_env.waha.url)
    return await rows.a_conversation(sender_env.db, tenant, channel)


async def customer_wrote(sender_env, chat, ago):
    message = await rows.an_inbound(sender_env.db, chat)
    await sender_env.db.execute(
        "UPDATE messages SET sent_at = platform_now() - $2::interval, native_id = 'wamid.' || id"
        " WHERE id = $1",
        message,
        ago,
    )
    return message


async def queue(sender_env, chat, text, template):
    async with SqlUnitOfWork(sender_env.database, chat.tenant_id) as uow:
        conversation = await uow.conversations.get(chat.id)
        sent = await queue_proactive(
            uow, conversation, text=text, template=template, reply_id=new_id(), author="platform"
        )
        await uow.commit()
    return sent


def kinds_sent(sender_env):
    return [message.json["type"] for message in sender_env.waha.sent]


@pytest.mark.parametrize("kind", ["ai", "staff", "notice"])
async def test_text_outside_the_window_fails_without_a_call(sender_env, chat, kind):
    message = await customer_wrote(sender_env, chat, timedelta(hours=24, seconds=1))
    send = await rows.a_send(
        sender_env.db, chat, kind=kind, answers=[message] if kind == "ai" else None
    )

    await sender_env.work()

    row = await sender_env.send(send)
    assert (row["state"], row["error_code"]) == ("failed", "window_closed")
    assert (row["claim_no"], row["claimed_at"], sender_env.waha.sent) == (0, None, [])
    assert await sender_env.events() == ["send.failed", "conversation.attention_needed"]


async def test_inside_the_window_the_text_goes_and_outside_it_the_template(sender_env, chat):
    await queue(sender_env, chat, "Siap!", TEMPLATE)
    await sender_env.work()
    await customer_wrote(sender_env, chat, ALMOST_A_DAY)
    await queue(sender_env, chat, "Siap!", TEMPLATE)
    await sender_env.db.jump(5)
    await sender_env.work()

    assert kinds_sent(sender_env) == ["template", "text"]


async def test_a_window_that_closes_before_the_claim_sends_the_template_once(sender_env, chat):
    await customer_wrote(sender_env, chat, ALMOST_A_DAY)
    first, *rest = await queue(sender_env, chat, "Kalimat yang panjang. " * 300, TEMPLATE)

    await sender_env.db.jump(11 * 60)
    await sender_env.work()

    assert kinds_sent(sender_env) == ["template"]
    assert (await sender_env.send(first))["body"] == TEMPLATE.text
    assert set(await sender_env.states(*rest)) == {"cancelled"}


async def test_without_a_template_nothing_is_queued_outside_the_window(sender_env, chat):
    with pytest.raises(WindowClosed):
        await queue(sender_env, chat, "Siap!", None)

    assert await sender_env.queued() == []
