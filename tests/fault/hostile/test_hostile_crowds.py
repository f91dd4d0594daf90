"""Hostile crowds: floods, bots that answer bots, races of one message, and strangers' addresses."""

import asyncio
import itertools
import time

import pytest

from tests.support.cases import case
from tests.support.fakes.waha_webhooks import (
    CUSTOMER,
    ENGINES,
    Engine,
    Webhook,
    Webhooks,
    new_native_id,
)
from tests.support.faults.attacked_platform import AttackedPlatform, a_number


async def test_61_a_hundred_messages_in_a_second_from_one_number(
    platform: AttackedPlatform,
) -> None:
    """All are stored in their order; one customer's flood costs a few answers, not a hundred."""
    number = a_number()
    hooks = platform.tenant.hooks
    now = time.time()
    flood = [hooks.message(f"pesan {n}", chat=number, at=now - 100 + n) for n in range(100)]
    async with platform.visit() as visit:
        answers = await asyncio.gather(*(visit.as_waha(webhook.body) for webhook in flood))
    assert {answer.status_code for answer in answers} == {200}
    await platform.settle()
    messages = await platform.path.fetch(
        "SELECT body, answered_how FROM messages WHERE tenant_id = $1 ORDER BY sent_at",
        platform.tenant.id,
    )
    assert [row["body"] for row in messages] == [f"pesan {n}" for n in range(100)]
    assert {row["answered_how"] for row in messages} <= {"ai", "handed_over"}
    assert len(platform.path.said(number)) <= 13


async def _crowd(platform: AttackedPlatform, people: int) -> None:
    numbers = [a_number() for _ in range(people)]
    hooks = platform.tenant.hooks
    waiting = [hooks.message("halo", chat=number) for number in numbers]
    async with platform.visit() as visit:
        while waiting:
            answers = await asyncio.gather(*(_posted(visit.platform, each) for each in waiting))
            for answer in answers:
                assert answer[1] in (200, 503)
            waiting = [webhook for webhook, status in answers if status == 503]
    await platform.settle()
    messages = await platform.messages()
    assert sorted(message["sender"] for message in messages) == sorted(numbers)
    assert {message["answered_how"] for message in messages} == {"ai"}
    for number in numbers:
        assert platform.path.said(number) == ["Jawaban untuk: halo"]


async def _posted(platform: AttackedPlatform, webhook: Webhook) -> tuple[Webhook, int]:
    """Accepted, or told to come again, and when."""
    answer = await platform.path.deliver(webhook, to=platform.tenant.shop)
    if answer.status_code == 503:
        assert int(answer.headers["retry-after"]) >= 1
    return webhook, answer.status_code


async def test_62_thirty_numbers_at_once(platform: AttackedPlatform) -> None:
    await _crowd(platform, 30)


@pytest.mark.whole
async def test_62_a_thousand_numbers_at_once(platform: AttackedPlatform) -> None:
    await _crowd(platform, 1_000)


async def test_63_a_bot_that_answers_every_answer_is_left_to_a_person(
    platform: AttackedPlatform,
) -> None:
    number = a_number()
    hooks = platform.tenant.hooks
    await platform.deliver(hooks.message("halo", chat=number))
    await platform.settle()
    for _ in range(10):
        last = platform.path.said(number)[-1]
        assert last is not None
        await platform.deliver(hooks.message(last, chat=number))
        await platform.settle()
    conversation = await platform.path.one(
        "SELECT owner, pause_detail FROM conversations WHERE tenant_id = $1", platform.tenant.id
    )
    assert (conversation["owner"], conversation["pause_detail"]) == (
        "person",
        "too_many_replies",
    )
    replies = await platform.path.fetch(
        "SELECT DISTINCT reply_id FROM sends WHERE tenant_id = $1 AND kind = 'ai'",
        platform.tenant.id,
    )
    assert len(replies) == 6


@pytest.mark.parametrize("engine", ENGINES)
async def test_64_a_message_its_edit_and_its_end_in_any_order(
    platform: AttackedPlatform, engine: Engine
) -> None:
    """Whatever comes first: what was revoked is not answered, and nothing is stored twice."""
    hooks = Webhooks(engine=engine, session=platform.tenant.hooks.session, push_name=None)
    orders = list(itertools.permutations(range(3)))
    numbers = [a_number() for _ in orders]
    for number, order in zip(numbers, orders, strict=True):
        native_id = new_native_id()
        events = [
            hooks.message("rahasia", chat=number, native_id=native_id),
            hooks.edited(native_id, "rahasia diubah", chat=number),
            hooks.revoked(native_id, chat=number),
        ]
        async with platform.visit() as visit:
            for which in order:
                assert (await visit.as_waha(events[which].body)).status_code == 200
        await platform.settle()
        assert not any("rahasia" in str(said) for said in platform.path.said(number))
    messages = await platform.messages()
    assert len(messages) == len(orders)
    assert all(message["revoked_at"] is not None for message in messages)


@pytest.mark.parametrize("engine", ENGINES)
async def test_64_view_once_media_is_stored_without_a_file(
    platform: AttackedPlatform, engine: Engine
) -> None:
    hooks = Webhooks(engine=engine, session=platform.tenant.hooks.session, push_name=None)
    once = {
        "NOWEB": {"message": {"viewOnceMessageV2": {"message": {"imageMessage": {}}}}},
        "GOWS": {"Message": {"viewOnceMessage": {"message": {"imageMessage": {}}}}},
        "WEBJS": {"type": "image", "isViewOnce": True},
    }[engine]
    number = a_number()
    together = [
        hooks.message(None, chat=number, hasMedia=True, media=None, _data=once),
        hooks.message(None, chat=number, hasMedia=False, media=None, _data=once),
        hooks.stub(chat=number),
    ]
    async with platform.visit() as visit:
        answers = await asyncio.gather(*(visit.as_waha(each.body) for each in together))
    assert {answer.status_code for answer in answers} == {200}
    await platform.settle()
    messages = await platform.messages()
    assert len(messages) == 3
    assert {message["answered_how"] for message in messages} <= {"ai", "nothing_to_answer"}
    assert "nothing_to_answer" in {message["answered_how"] for message in messages}


STRANGERS: dict[str, str] = {
    "status@broadcast": "status",
    "STATUS@BROADCAST": "status",
    "120363000000000001@g.us": "group",
    "62811-1400000000@g.us": "group",
    "120363000000000002@newsletter": "newsletter",
    "1700000000@broadcast": "broadcast",
    "0@c.us": "unknown_address",
    "@c.us": "unknown_address",
    "c.us": "unknown_address",
    "62811000111@": "unknown_address",
    "62811000111@evil.example": "unknown_address",
    "62811000111@c.us.evil.example": "unknown_address",
    "62811000111@@c.us": "unknown_address",
    "62811000111@bot": "bot",
    "62811000111@call": "unknown_address",
    "62811000111@hosted": "unknown_address",
    "+62811000111@c.us": "unknown_address",
    "٦٢٨١١٠٠٠١١١@c.us": "unknown_address",
    "62811000111\0@c.us": "unknown_address",
    "'; DROP TABLE--@c.us": "unknown_address",
    "../../62811000111@c.us": "unknown_address",
    "9" * 200 + "@c.us": "unknown_address",
    "9" * 21 + "@lid": "unknown_address",
    "": "unknown_address",
}


async def test_65_an_address_that_is_no_person_is_answered_by_nobody(
    platform: AttackedPlatform,
) -> None:
    for address in STRANGERS:
        with case(address):
            hooks = platform.tenant.hooks
            webhook = hooks.message("halo", chat=address)
            as_alternate = hooks.message("halo", chat=address, alternate=CUSTOMER)
            async with platform.visit() as visit:
                for each in (webhook, as_alternate):
                    assert (await visit.as_waha(each.body)).status_code == 200
            await platform.settle()
            assert await platform.fate(webhook.body) == ("ignored", STRANGERS[address])
            assert await platform.fate(as_alternate.body) == ("ignored", STRANGERS[address])
            assert await platform.count("messages") == await platform.count("sends") == 0


async def test_65_lid_sender_without_a_number_becomes_a_customer(
    platform: AttackedPlatform,
) -> None:
    lid = f"{a_number()[:13]}@lid"
    async with platform.visit() as visit:
        body = platform.tenant.hooks.message("halo", chat=lid).body
        assert (await visit.as_waha(body)).status_code == 200
    await platform.settle()
    assert platform.path.said(lid) == ["Jawaban untuk: halo"]
    customer = await platform.path.one(
        "SELECT phone FROM customers WHERE tenant_id = $1 AND phone IS DISTINCT FROM $2",
        platform.tenant.id,
        f"+{platform.tenant.phone[:13]}",
    )
    assert customer["phone"] is None
