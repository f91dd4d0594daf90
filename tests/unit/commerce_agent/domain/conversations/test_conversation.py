"""The verbs of a conversation."""

from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.conversations.ownership import HandOver, NotOwnedByPerson
from commerce_agent.domain.value_objects.conversation_state import Owner
from commerce_agent.domain.value_objects.ids import CustomerId, ReplyId, TurnId, UserId
from shared.kernel.ids import ChannelId, ConversationId, TenantId, new_id

NOW = datetime(2026, 3, 1, 9, 30, tzinfo=UTC)
LATER = NOW + timedelta(minutes=5)


def a_conversation(**fields: Any) -> Conversation:
    return Conversation(
        id=ConversationId(new_id()),
        tenant_id=TenantId(new_id()),
        channel_id=ChannelId(new_id()),
        customer_id=CustomerId(new_id()),
        address="6281230000001@c.us",
        **fields,
    )


def events(conversation: Conversation) -> list[str]:
    return [event.name for event in conversation.pull_events()]


def test_inbound_messages_are_counted_and_start_the_wait() -> None:
    conversation = a_conversation()
    assert conversation.record_inbound(sent_at=NOW, now=NOW) == 1
    assert conversation.record_inbound(sent_at=LATER, now=LATER) == 2
    assert conversation.first_unanswered_at == NOW
    assert conversation.last_message_at == LATER


def test_an_older_message_does_not_move_the_conversation_down() -> None:
    conversation = a_conversation(last_message_at=LATER)
    conversation.record_activity(NOW)
    assert conversation.last_message_at == LATER


def test_every_change_of_owner_raises_the_epoch_and_is_told() -> None:
    conversation = a_conversation()
    conversation.pause(at=NOW)
    conversation.take_over(actor="rina", at=NOW)
    conversation.return_to_ai(actor="rina", at=NOW)
    conversation.hand_over(HandOver(reason="r", summary="s"), at=NOW)
    assert conversation.owner_epoch == 5
    assert conversation.owner is Owner.PERSON
    assert events(conversation) == [
        "conversation.paused",
        "conversation.taken_over",
        "conversation.returned",
        "conversation.handed_over",
    ]


def test_takeover_assigns_only_an_unassigned_conversation() -> None:
    rina = UserId(new_id())
    sari = UserId(new_id())
    conversation = a_conversation()
    conversation.take_over(actor="rina", at=NOW, member=rina)
    conversation.take_over(actor="sari", at=NOW, member=sari)
    assert conversation.assignee == rina
    assert events(conversation) == ["conversation.assigned", "conversation.taken_over"]


@pytest.mark.parametrize("owner", [Owner.PERSON, Owner.PAUSED])
def test_pause_changes_nothing_unless_the_ai_owns_the_conversation(owner: Owner) -> None:
    conversation = a_conversation(owner=owner)
    conversation.pause(at=NOW)
    assert (conversation.owner, conversation.owner_epoch) == (owner, 1)
    assert events(conversation) == []


def test_conversation_owned_by_the_ai_cannot_be_returned() -> None:
    conversation = a_conversation()
    with pytest.raises(NotOwnedByPerson):
        conversation.return_to_ai(actor="rina", at=NOW)
    assert conversation.owner_epoch == 1


def test_returning_begins_with_a_clean_record_and_the_wait_begins_anew() -> None:
    conversation = a_conversation(
        owner=Owner.PERSON,
        failed_turns=2,
        incident_since=NOW,
        trouble="circuit_open",
        first_unanswered_at=NOW,
    )
    conversation.return_to_ai(actor="rina", at=LATER)
    assert conversation.first_unanswered_at == LATER
    assert conversation.failed_turns == 0
    assert conversation.incident_since is None
    assert conversation.trouble is None


def test_settling_never_moves_the_waiting_time_back() -> None:
    conversation = a_conversation(first_unanswered_at=LATER)
    conversation.settle(oldest_waiting=NOW)
    assert conversation.first_unanswered_at == LATER
    conversation.settle(oldest_waiting=LATER + timedelta(minutes=1))
    assert conversation.first_unanswered_at == LATER + timedelta(minutes=1)
    conversation.settle(oldest_waiting=None)
    assert conversation.first_unanswered_at is None


def test_an_incident_begins_once_and_ends_with_the_first_success() -> None:
    conversation = a_conversation()
    assert conversation.delay(cause="circuit_open", at=NOW) is True
    assert conversation.delay(cause="circuit_open", at=LATER) is False
    assert conversation.delay(cause="rate_limit", at=LATER) is False
    assert (conversation.incident_since, conversation.trouble) == (NOW, "rate_limit")
    assert events(conversation) == ["conversation.answer_delayed"] * 2
    _reply(conversation, real=True)
    assert conversation.delay(cause="circuit_open", at=LATER) is True


def test_template_reply_ends_the_incident_but_keeps_the_failure_count() -> None:
    conversation = a_conversation(failed_turns=2, incident_since=NOW, trouble="x")
    _reply(conversation, real=False)
    assert (conversation.failed_turns, conversation.incident_since) == (2, None)
    _reply(conversation, real=True)
    assert conversation.failed_turns == 0


def _reply(conversation: Conversation, *, real: bool) -> None:
    conversation.reply(
        turn_id=TurnId(new_id()),
        reply_id=ReplyId(new_id()),
        part_count=1,
        lease_epoch=1,
        real=real,
        at=NOW,
    )
