"""Parse what a Cloud API webhook says about the shop's side: sends, templates and the account."""

from collections.abc import Iterator
from typing import Any, Final
from uuid import UUID

from shared.channels.addresses import ChatAddress
from shared.channels.events import (
    ChannelEvent,
    IgnoredEvent,
    SessionStatusEvent,
    StatusEvent,
    TemplatesChangedEvent,
)
from shared.channels.json_fields import as_list, dig, name, text
from shared.whatsapp_cloud.errors import Failure, Remedy, classify

_LEVELS: Final = {"failed": -1, "sent": 1, "delivered": 2, "read": 3, "played": 4}
_ACCOUNT_ENDED: Final = ("ACCOUNT_DELETED", "ACCOUNT_OFFBOARDED", "ACCOUNT_RESTRICTION")
_MAX_ID_LENGTH: Final = 256


def read_account_change(session: str, field: str, value: dict[str, Any]) -> ChannelEvent:
    """Read a change that concerns no single chat. A field that is not used is ignored."""
    match field:
        case "message_template_status_update" | "template_category_update":
            return TemplatesChangedEvent(session=session)
        case "account_update" if _ends_account(value):
            return _failed(session, "account_restricted")
    return IgnoredEvent(session=session, reason="not_used", event=field)


def read_status(
    session: str, status: dict[str, Any], chat: ChatAddress | None
) -> Iterator[ChannelEvent]:
    """Read what became of a send to ``chat``."""
    native_id = text(status.get("id"), _MAX_ID_LENGTH)
    level = _LEVELS.get(name(status.get("status")) or "")
    if native_id is None or level is None or status.get("recipient_type") == "group":
        yield IgnoredEvent(session=session, reason="ack_unknown", event="messages")
        return
    failure = classify(next(iter(as_list(status.get("errors"))), None)) if level < 0 else None
    yield StatusEvent(
        session=session,
        native_id=native_id,
        chat=chat,
        from_me=True,
        level=level,
        send_id=_uuid(status.get("biz_opaque_callback_data")),
        error_code=failure.reason if failure else None,
        error_detail=failure.detail if failure else None,
        is_temporary=failure is not None and failure.is_temporary,
    )
    if failure and _concerns_account(failure):
        yield _failed(session, failure.reason)


def read_error(session: str, error: dict[str, Any]) -> ChannelEvent:
    """Read an error that belongs to no message."""
    failure = classify(error)
    if _concerns_account(failure):
        return _failed(session, failure.reason)
    return IgnoredEvent(session=session, reason=f"meta_error_{failure.meta_code}", event="messages")


def _failed(session: str, problem: str) -> ChannelEvent:
    return SessionStatusEvent(session=session, status="failed", problem=problem)


def _ends_account(update: dict[str, Any]) -> bool:
    is_banned = dig(update, "ban_info", "waba_ban_state") == "DISABLE"
    return is_banned or update.get("event") in _ACCOUNT_ENDED


def _concerns_account(failure: Failure) -> bool:
    return failure.remedy in (Remedy.ALERT, Remedy.HOLD)


def _uuid(value: Any) -> UUID | None:
    try:
        return UUID(value) if isinstance(value, str) else None
    except ValueError:
        return None
