"""Parse WAHA webhooks from the WEBJS, NOWEB and GOWS engines into typed events.

The input is untrusted and must not stop other events from being processed, so the only exception
raised is `Unreadable`.
"""

from collections.abc import Callable, Iterator
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any

from shared.channels import events
from shared.channels.addresses import AddressKind, phone_of
from shared.channels.json_fields import (
    Unreadable,
    as_dict,
    dig,
    name,
    number,
    read_json,
    read_timestamp,
    text,
)
from shared.channels.lockouts import Lockout
from shared.waha.broadcast_lists import list_chats
from shared.waha.contents import has_download, read_content
from shared.waha.identity import (
    ChatTarget,
    MessageId,
    OwnAddresses,
    alternate,
    find_chat,
    native_of,
    push_name,
    read_id,
)
from shared.waha.quotes import with_post_author
from shared.waha.raw_message import RawMessage, is_encrypted_edit, is_protocol_traffic
from shared.waha.session_config import ENGINE_EVENT

_HISTORY = "history"
_ENGINE_EVENT_BYTES = ENGINE_EVENT.encode()
_NO_ADDRESSES = OwnAddresses()
_LOCKOUTS = {"events.TemporaryBan": Lockout.BANNED, "events.ClientOutdated": Lockout.OUTDATED}
_MAX_BAN_SECONDS = 366 * 86400


def parse_event(body: bytes) -> events.ChannelEvent:
    """Read one webhook body.

    Raises:
        Unreadable: not JSON, or not an event of WAHA.
    """
    envelope = read_json(body)
    event = name(envelope.get("event"))
    session = name(envelope.get("session"))
    if event is None or session is None:
        raise Unreadable("The event has no name or no session")
    reader = _READERS.get(event)
    if reader is None:
        return events.IgnoredEvent(session=session, reason="not_used", event=event)
    payload = envelope.get("payload")
    if not isinstance(payload, dict):
        raise Unreadable(f"{event} has no payload")
    context = _Context(session, event, OwnAddresses.read(envelope), envelope.get("timestamp"))
    found = reader(context, payload)
    if isinstance(found, events.IgnoredEvent) and found.reason == AddressKind.BROADCAST.value:
        return replace(found, copies=tuple(_list_copies(context, payload)))
    if isinstance(found, events.SessionStatusEvent):
        return _with_restriction(found, as_dict(envelope.get("me")) | as_dict(payload.get("data")))
    return found


def is_unused_engine_event(body: bytes) -> bool:
    """Check whether a webhook is one of the many engine events that are not worth storing."""
    if _ENGINE_EVENT_BYTES not in body:  # so that other events are not parsed in the gateway
        return False
    try:
        event = parse_event(body)
    except Unreadable:
        return False
    return isinstance(event, events.IgnoredEvent) and event.event == ENGINE_EVENT


def parse_message(
    payload: dict[str, Any], *, session: str, me: OwnAddresses = _NO_ADDRESSES
) -> events.MessageEvent | events.IgnoredEvent:
    """Read a message of a chat's history.

    Raises:
        Unreadable: it has no id.
    """
    context = _Context(session, _HISTORY, me, None)
    found = _message(context, payload)
    assert isinstance(found, events.MessageEvent | events.IgnoredEvent)
    return found


class _Context:
    """The envelope fields that apply to every payload."""

    def __init__(self, session: str, event: str, me: OwnAddresses, timestamp: Any) -> None:
        self.session = session
        self.event = event
        self.me = me
        self.timestamp = timestamp

    def ignored(self, reason: str) -> events.IgnoredEvent:
        return events.IgnoredEvent(session=self.session, reason=reason, event=self.event)


def _required_id(payload: dict[str, Any], context: _Context) -> MessageId:
    found = read_id(payload.get("id"))
    if found is None:
        raise Unreadable(f"{context.event} has no id")
    return found


def _message(context: _Context, payload: dict[str, Any]) -> events.ChannelEvent:
    message = _required_id(payload, context)
    chat_target = find_chat(payload, message, context.me)
    if chat_target.chat is None:
        return context.ignored(chat_target.refusal or "unknown_address")
    # The history also keeps the envelopes of edits that were decrypted when they arrived.
    if is_encrypted_edit(payload) and context.event != _HISTORY:
        return _edited(context, payload)
    if is_protocol_traffic(payload):
        return context.ignored("protocol")
    kind, body, content = read_content(payload)
    content = with_post_author(content, payload, chat_target, context.me)
    quoted = content.get("quoted")
    return events.MessageEvent(
        session=context.session,
        native_id=message.native,
        chat=chat_target.chat,
        sender=_sender(chat_target, context.me),
        from_me=chat_target.own,
        source_is_api=chat_target.own and payload.get("source") == "api",
        text=body,
        content_type=kind,
        content=content,
        reply_to=quoted["id"] if quoted else None,
        sent_at=read_timestamp(payload.get("timestamp")) or read_timestamp(context.timestamp),
        alternate=alternate(payload, chat_target.chat, own=chat_target.own, me=context.me),
        push_name=None if chat_target.own else push_name(payload),
        recovered_hint=context.event == _HISTORY,
        is_withheld=RawMessage.read(payload).kind == "placeholderMessage",
    )


def _list_copies(context: _Context, payload: dict[str, Any]) -> Iterator[events.ChannelEvent]:
    """Read a broadcast list's message, edit or deletion once for each of its private chats."""
    part = next((key for key in ("after", "before") if isinstance(payload.get(key), dict)), None)
    source = payload[part] if part else payload
    own = find_chat(source, read_id(source.get("id")), context.me).own

    for chat, other in list_chats(source, own=own, me=context.me).items():
        moved = source | {
            "id": native_of(source.get("id")),
            "from": chat,
            "to": None,
            "fromMe": own,
        }
        copy = _READERS[context.event](context, payload | ({part: moved} if part else moved))
        match copy:
            case events.MessageEvent(answerable=True):
                copy = replace(
                    copy, content={**copy.content, events.BROADCAST_LIST: copy.native_id}
                )
            case events.EditedEvent(text=str()) | events.RevokedEvent():
                pass
            case _:
                return
        # An id is stored once per number, so it gets the recipient as WAHA's participant part.
        native_id = f"{copy.native_id}_{chat}" if own else copy.native_id
        yield replace(copy, native_id=native_id, alternate=other)


def _engine_event(context: _Context, payload: dict[str, Any]) -> events.ChannelEvent:
    """Read the events of GOWS that tell what WAHA's own events do not."""
    data = as_dict(payload.get("data"))
    if lockout := _LOCKOUTS.get(name(payload.get("event")) or ""):
        until = _end_of_ban(context, data)
        return events.LockoutEvent(session=context.session, lockout=lockout, until=until)
    info = as_dict(data.get("Info"))
    if native_of(info.get("ID")) is None:
        return context.ignored("not_used")
    message = {
        "id": info["ID"],
        "from": info.get("Chat"),
        "fromMe": info.get("IsFromMe"),
        "timestamp": _unix_time(info.get("Timestamp")),
        "_data": data,
    }
    found = _message(context, message)
    if not isinstance(found, events.MessageEvent):
        return context.ignored("not_used")

    match payload.get("event"):
        case "events.Message" if has_download(message) and not found.from_me:
            return events.DownloadStartedEvent(
                session=context.session,
                native_id=found.native_id,
                chat=found.chat,
                alternate=found.alternate,
            )
        case "events.UndecryptableMessage" if found.content_type is events.ContentType.VIEW_ONCE:
            return found
        # WhatsApp hides the failure of a reaction or a vote. An own message is not replaced later.
        case "events.UndecryptableMessage" if data.get("DecryptFailMode") != "hide":
            return context.ignored("not_used") if found.from_me else found
    return context.ignored("not_used")


def _end_of_ban(context: _Context, data: dict[str, Any]) -> datetime | None:
    seconds = (number(data.get("Expire")) or 0) / 1e9  # Go writes a duration in nanoseconds
    began_at = read_timestamp(context.timestamp)
    if began_at is None or not 0 < seconds <= _MAX_BAN_SECONDS:
        return None
    return began_at + timedelta(seconds=seconds)


def _unix_time(value: Any) -> float | None:
    """Convert a time as Go writes it."""
    try:
        return datetime.fromisoformat(value).timestamp()
    except TypeError, ValueError, OverflowError:
        return None


def _sender(chat_target: ChatTarget, me: OwnAddresses) -> str:
    if not chat_target.own:
        return str(chat_target.chat)
    return me.number or next(iter(sorted(me.addresses)), "me")


def _edited(context: _Context, payload: dict[str, Any]) -> events.ChannelEvent:
    message = _required_id(payload, context)
    chat_target = find_chat(payload, message, context.me)
    if chat_target.chat is None:
        return context.ignored(chat_target.refusal or "unknown_address")

    raw = RawMessage.read(payload).message
    protocol = dig(dig(raw, "editedMessage", "message") or raw, "protocolMessage")
    targets = (
        payload.get("editedMessageId"),
        dig(protocol, "key", "id|ID"),
        dig(raw, "secretEncryptedMessage", "targetMessageKey", "id|ID"),
    )
    target = next((found for value in targets if (found := native_of(value))), message.native)

    # WEBJS sends the edited message itself, with the id and the time that it always had.
    has_own_id = target != message.native
    edited_at = (
        payload.get("timestamp")
        if has_own_id
        else dig(payload, "_data", "latestEditSenderTimestampMs")
    )
    return events.EditedEvent(
        session=context.session,
        native_id=target,
        edit_id=message.native if has_own_id else None,
        chat=chat_target.chat,
        from_me=chat_target.own,
        text=text(payload.get("body")) or _edited_text(protocol),
        sent_at=read_timestamp(edited_at) or read_timestamp(context.timestamp),
        alternate=alternate(payload, chat_target.chat, own=chat_target.own, me=context.me),
    )


def _edited_text(protocol: Any) -> str | None:
    """Read the new text or caption from the engine's own message."""
    edited = RawMessage.read({"_data": {"message": dig(protocol, "editedMessage")}})
    return text(edited.message.get("conversation")) or text(dig(edited.fields, "text|caption"))


def _revoked(context: _Context, payload: dict[str, Any]) -> events.ChannelEvent:
    after = payload.get("after")
    before = payload.get("before")
    raw = dig(after, "_data", "message|Message")
    # each engine puts the deleted message's id in a different field; use the first one found
    target = (
        payload.get("revokedMessageId"),
        dig(before, "id"),
        dig(after, "_data", "protocolMessageKey", "id|ID"),
        dig(raw, "protocolMessage", "key", "id|ID"),
        dig(after, "id"),
    )
    native_id = next((found for value in target if (found := native_of(value))), None)
    if native_id is None:
        return context.ignored("target_unknown")
    source = after if isinstance(after, dict) else before if isinstance(before, dict) else payload
    chat_target = find_chat(source, read_id(source.get("id")), context.me)
    if chat_target.chat is None and chat_target.refusal not in ("unknown_address", "own_chat"):
        return context.ignored(chat_target.refusal or "unknown_address")
    return events.RevokedEvent(
        session=context.session,
        native_id=native_id,
        chat=chat_target.chat,
        from_me=chat_target.own,
        alternate=alternate(source, chat_target.chat, own=chat_target.own, me=context.me)
        if chat_target.chat
        else None,
    )


def _reaction(context: _Context, payload: dict[str, Any]) -> events.ChannelEvent:
    message = _required_id(payload, context)
    chat_target = find_chat(payload, message, context.me)
    target = native_of(dig(payload, "reaction", "messageId"))
    if chat_target.chat is None:
        return context.ignored(chat_target.refusal or "unknown_address")
    if target is None:
        return context.ignored("target_unknown")
    return events.ReactionEvent(
        session=context.session,
        native_id=message.native,
        target_id=target,
        chat=chat_target.chat,
        from_me=chat_target.own,
        emoji=text(dig(payload, "reaction", "text"), 64),
        sent_at=read_timestamp(payload.get("timestamp")) or read_timestamp(context.timestamp),
        alternate=alternate(payload, chat_target.chat, own=chat_target.own, me=context.me),
    )


_ACK_NAMES = {"ERROR": -1, "PENDING": 0, "SERVER": 1, "DEVICE": 2, "READ": 3, "PLAYED": 4}


def _ack(context: _Context, payload: dict[str, Any]) -> events.ChannelEvent:
    message = _required_id(payload, context)
    chat_target = find_chat(payload, message, context.me)
    if chat_target.chat is None and chat_target.refusal not in ("unknown_address", "own_chat"):
        return context.ignored(chat_target.refusal or "unknown_address")
    level = number(payload.get("ack"))
    if level is None:
        named = payload.get("ackName")
        level = _ACK_NAMES.get(named) if isinstance(named, str) else None
    if level is None or level not in _ACK_NAMES.values():
        return context.ignored("ack_unknown")
    return events.AckEvent(
        session=context.session,
        native_id=message.native,
        chat=chat_target.chat,
        from_me=chat_target.own,
        level=int(level),
    )


def _session_status(context: _Context, payload: dict[str, Any]) -> events.ChannelEvent:
    status = name(payload.get("status"))
    if status is None:
        return context.ignored("status_unknown")
    return events.SessionStatusEvent(
        session=context.session,
        status=status.lower()[:64],
        phone=phone_of(context.me.number) if context.me.number else None,
    )


def _with_restriction(
    event: events.SessionStatusEvent, data: dict[str, Any]
) -> events.SessionStatusEvent:
    """Add WhatsApp's time lock (error 463) and its cap (error 475), which a warning precedes."""
    lock = as_dict(data.get("reachoutTimelock"))
    cap = as_dict(data.get("messageCapping"))
    if not (lock or cap):
        return event
    ends = [lock.get("timeEnforcementEnds")] if lock.get("isActive") is True else []
    if name(cap.get("cappingStatus")) not in (None, "NONE"):
        ends.append(cap.get("cycleEnd"))
    until = max(filter(None, map(read_timestamp, ends)), default=None)
    return replace(event, is_restricted=bool(ends), until=until)


_READERS: dict[str, Callable[[_Context, dict[str, Any]], events.ChannelEvent]] = {
    "message": _message,
    "message.any": _message,
    "message.edited": _edited,
    "message.revoked": _revoked,
    "message.reaction": _reaction,
    "message.ack": _ack,
    "session.status": _session_status,
    ENGINE_EVENT: _engine_event,
}
