"""Routes that change who answers a chat and its status, and that pause the shop's AI."""

from datetime import UTC, datetime, time, timedelta
from enum import StrEnum
from typing import Annotated, Final
from uuid import UUID

from fastapi import Form, Request, Response
from pydantic import NaiveDatetime

from commerce_agent.application.services.conversations.inbox_service import (
    InboxChanges,
)
from commerce_agent.domain.entities.conversation import ConversationNotFound
from commerce_agent.domain.entities.member import MemberNotFound
from commerce_agent.domain.value_objects.conversation_state import ConversationStatus
from commerce_agent.domain.value_objects.ids import UserId
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FieldError, done
from gateway.interface.console.inbox.page import CurrentInboxPage
from gateway.interface.console.routing import console_router
from gateway.interface.console.sign_in.login import read_form
from gateway.interface.console.view import CurrentView, View
from gateway.interface.i18n.translations import _
from shared.kernel.clock import utc_now
from shared.kernel.ids import ConversationId

router = console_router("/console/inbox", Scope.CONVERSATIONS_WRITE)

_MORNING: Final = time(9)
_MAX_SNOOZE: Final = timedelta(days=366)


class SnoozeChoice(StrEnum):
    """When a snooze ends, unless the customer writes first."""

    REPLY = "reply"
    HOUR = "hour"
    TOMORROW = "tomorrow"
    NEXT_WEEK = "next_week"
    CUSTOM = "custom"


@router.post("/ai/pause")
async def pause_ai(view: CurrentView) -> Response:
    view.require(Scope.TENANT_WRITE)
    await view.services.ai_pause.pause(view.tenant_id, actor=view.caller.name)
    return done(_("The AI is paused."))


@router.post("/ai/resume")
async def resume_ai(view: CurrentView) -> Response:
    view.require(Scope.TENANT_WRITE)
    await view.services.ai_pause.resume(view.tenant_id, actor=view.caller.name)
    return done(_("The AI is answering again."))


@router.post("/{conversation_id}/take-over")
async def take_over(conversation_id: ConversationId, view: CurrentView) -> Response:
    await view.helpdesk.conversations.take_over(
        view.tenant_id, conversation_id, actor=view.caller.name, member_id=view.member_id
    )
    return done()


@router.post("/{conversation_id}/return-to-ai")
async def return_to_ai(conversation_id: ConversationId, view: CurrentView) -> Response:
    await view.helpdesk.conversations.return_to_ai(
        view.tenant_id, conversation_id, actor=view.caller.name
    )
    return done()


@router.post("/{conversation_id}/resolve")
async def resolve(conversation_id: ConversationId, view: CurrentView) -> Response:
    """Resolve the conversation, which returns it to the AI."""
    await _change(view, conversation_id, InboxChanges(status=ConversationStatus.RESOLVED))
    return done()


@router.post("/{conversation_id}/reopen")
async def reopen(conversation_id: ConversationId, view: CurrentView) -> Response:
    await _change(view, conversation_id, InboxChanges(status=ConversationStatus.OPEN))
    return done()


@router.post("/{conversation_id}/snooze")
async def snooze(
    conversation_id: ConversationId,
    view: CurrentView,
    choice: Annotated[SnoozeChoice, Form()] = SnoozeChoice.REPLY,
    until: Annotated[NaiveDatetime | None, Form()] = None,
) -> Response:
    """Snooze the conversation. ``until`` is a custom time, in the shop's time zone."""
    end = _snooze_end(choice, until, now=utc_now().astimezone(view.zone))
    changes = InboxChanges(
        status=ConversationStatus.SNOOZED, snoozed_until=end and end.astimezone(UTC)
    )
    await _change(view, conversation_id, changes)
    return done()


@router.post("/{conversation_id}/assignee")
async def assign(
    request: Request, conversation_id: ConversationId, read: CurrentInboxPage, view: CurrentView
) -> Response:
    """Assign the conversation to a member, who replies from then on, or unassign it."""
    member = (await read_form(request)).get("member")
    changes = InboxChanges(assignee=_parse_member_id(member) if member else None, unassign=True)
    await _change(view, conversation_id, changes)
    try:
        await read.conversation(conversation_id)
    except ConversationNotFound:  # an agent who sees only their own chats gave it away
        return done(_("The chat has been passed on."), go_to="/console/inbox")
    return done()


@router.post("/{conversation_id}/seen")
async def mark_read(conversation_id: ConversationId, view: CurrentView) -> Response:
    """Mark the customer's messages, and a mention of this member, as read."""
    await _change(view, conversation_id, InboxChanges(read=True, reader=view.member_id))
    return done()


async def _change(view: View, chat_id: ConversationId, changes: InboxChanges) -> None:
    await view.helpdesk.inbox.change(view.tenant_id, chat_id, changes, actor=view.caller.name)


def _snooze_end(choice: SnoozeChoice, custom: datetime | None, *, now: datetime) -> datetime | None:
    morning = datetime.combine(now, _MORNING, now.tzinfo)
    match choice:
        case SnoozeChoice.REPLY:
            return None
        case SnoozeChoice.HOUR:
            return now + timedelta(hours=1)
        case SnoozeChoice.TOMORROW:
            return morning + timedelta(days=1)
        case SnoozeChoice.NEXT_WEEK:
            return morning + timedelta(days=7 - now.weekday())
        case SnoozeChoice.CUSTOM:
            end = custom and custom.replace(tzinfo=now.tzinfo)
            if end is None or not now < end < now + _MAX_SNOOZE:
                raise FieldError("until", _("Choose a time in the future, at most a year away."))
            return end


def _parse_member_id(raw: str) -> UserId:
    """Parse a member id. Raises `MemberNotFound`."""
    try:
        return UserId(UUID(raw))
    except ValueError as error:
        raise MemberNotFound from error
