"""The messenger's worker runs until it is stopped, and releases its leases."""

import asyncio
from datetime import timedelta
from pathlib import Path
from random import Random

from messenger.worker import serve
from shared.config.settings import ObservabilitySettings, PlatformSettings, WahaSettings
from shared.kernel.tasks import Claim, Queue
from tests.support import rows
from tests.support.fakes.fake_waha import Delay, Hang
from tests.support.fakes.waha_webhooks import CUSTOMER
from tests.support.messenger import SenderEnv
from tests.support.waiting import until


def at_full_speed(sender_env: SenderEnv, **observability: Path) -> PlatformSettings:
    """The messenger's settings without pace and typing."""
    return sender_env.settings.model_copy(
        update={
            "observability": ObservabilitySettings(**observability),
            "waha": WahaSettings(
                send_pace_seconds=timedelta(0), typing_seconds_per_character=timedelta(0)
            ),
        }
    )


async def test_it_sends_what_comes_and_stops_when_asked(
    sender_env: SenderEnv, tmp_path: Path
) -> None:
    settings = at_full_speed(sender_env, run_dir=tmp_path)
    stop = asyncio.Event()
    async with asyncio.TaskGroup() as group:
        group.create_task(serve(settings, stop))
        for body in ("satu", "dua", "tiga"):
            await rows.a_send(sender_env.db, sender_env.conversation, body=body)
        await until(lambda: len(sender_env.waha.sent[CUSTOMER]) == 3)
        assert (tmp_path / "messenger.heartbeat").exists()
        stop.set()

    assert sender_env.waha.texts(CUSTOMER) == ["satu", "dua", "tiga"]
    assert await sender_env.queued() == []
    assert not (tmp_path / "messenger.heartbeat").exists()


async def test_three_messengers_keep_every_order_and_repeat_nothing(sender_env: SenderEnv) -> None:
    """Four customers, five bubbles each, and a server whose answers take their time."""
    random = Random(11)
    conversations = [sender_env.conversation] + [
        await rows.a_conversation(
            sender_env.db,
            sender_env.conversation.tenant_id,
            sender_env.conversation.channel_id,
            address=f"62812400010{number:02}@c.us",
        )
        for number in range(3)
    ]
    for number in range(5):
        for conversation in conversations:
            await rows.a_send(sender_env.db, conversation, body=str(number))
    sender_env.waha.fault("/api/sendText", *(Delay(random.uniform(0, 0.05)) for _ in range(20)))

    stop = asyncio.Event()
    async with asyncio.TaskGroup() as group:
        for _ in range(3):
            group.create_task(serve(at_full_speed(sender_env), stop))
        await until(lambda: len(sender_env.waha.texts()) == 20)
        stop.set()

    for conversation in conversations:
        assert sender_env.waha.texts(conversation.address) == ["0", "1", "2", "3", "4"]
    assert len(sender_env.waha.paths("sendText")) == 20
    assert await sender_env.queued() == []


async def test_a_messenger_that_dies_during_the_call_leaves_one_bubble(
    sender_env: SenderEnv,
) -> None:
    send = await rows.a_send(sender_env.db, sender_env.conversation)
    after = await rows.a_send(sender_env.db, sender_env.conversation, body="sesudahnya")
    sender_env.waha.fault("/api/sendText", Hang(done=True))
    (claim,) = await sender_env.queue.claim(Queue.WA_MESSAGES, 1, wait=timedelta(0))
    dying = asyncio.create_task(_handle(sender_env, claim))
    await until(lambda: len(sender_env.waha.sent[CUSTOMER]) == 1)
    dying.cancel()
    await asyncio.gather(dying, return_exceptions=True)
    assert await sender_env.states(send, after) == ["sending", "pending"]

    for jump in (31, 100, 110):  # its lease, the wait for an echo, the next bubble's pace
        await sender_env.db.jump(jump)
        await sender_env.work()

    assert await sender_env.states(send, after) == ["sent", "sent"]
    assert sender_env.waha.texts(CUSTOMER) == ["Halo juga", "sesudahnya"]
    assert await sender_env.queued() == []


async def _handle(sender_env: SenderEnv, claim: Claim) -> None:
    await sender_env.routes["send"].handle(claim)
