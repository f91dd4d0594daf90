"""Send messages through the Cloud API. An import contract restricts this module to the messenger.

The API has no idempotency key and no history. Each message carries its send id as callback data,
which comes back in every status webhook and settles a call whose outcome is unknown.
"""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any

from shared.channels.addresses import phone_of, user_id_of
from shared.channels.choices import Choice, Choices
from shared.channels.errors import (
    AccountProblem,
    NotSent,
    SendHeld,
    SendRefused,
    SendUnknown,
    SessionNotReady,
)
from shared.channels.json_fields import as_list, dig, name
from shared.kernel.errors import DomainError
from shared.whatsapp_cloud.errors import Failure, MetaRefused, MetaUnavailable, Remedy
from shared.whatsapp_cloud.graph import GraphClient

_PRODUCT = {"messaging_product": "whatsapp"}
_HELD = ("held_for_quality_assessment", "paused")


@dataclass(frozen=True, slots=True)
class CloudSender:
    """Sends from one number. Every method raises the errors of `shared.channels.errors`."""

    graph: GraphClient

    async def send(
        self,
        chat: str,
        content: Mapping[str, Any],
        *,
        reply_to: str | None = None,
        callback_data: str | None = None,
    ) -> str:
        """Send the result of one of the ``*_content`` functions and return the message's id."""
        body: dict[str, Any] = _PRODUCT | {
            "recipient_type": "individual",
            **_recipient(chat),
            **content,
        }
        if reply_to:
            body["context"] = {"message_id": reply_to}
        if callback_data:
            body["biz_opaque_callback_data"] = callback_data
        response = await self._post("messages", json=body)
        for message in as_list(response.get("messages")):
            if message_id := name(dig(message, "id")):
                if dig(message, "message_status") in _HELD:
                    raise SendHeld(message_id)
                return message_id
        raise SendUnknown("Meta's response has no message id", has_response=True)

    async def mark_read(self, message_id: str, *, typing: bool = False) -> None:
        """Mark a message and all earlier ones as read. Typing lasts until the reply, or 25 s."""
        body: dict[str, Any] = _PRODUCT | {"status": "read", "message_id": message_id}
        if typing:
            body["typing_indicator"] = {"type": "text"}
        await self._post("messages", json=body)

    async def ping(self) -> None:
        """Raise `NotSent` if Meta fails in a way that would leave a send's outcome unknown."""
        try:
            await self.graph.request("GET", self.graph.account.phone_number_id)
        except (MetaRefused, MetaUnavailable) as error:
            if error.failure.remedy is Remedy.UNKNOWN:
                raise _not_sent(error.failure) from error

    async def upload(self, data: bytes, mimetype: str, filename: str) -> str:
        """Upload a file and return its media id. An upload alone reaches no customer."""
        form = _PRODUCT | {"type": mimetype}
        files = {"file": (filename, data, mimetype)}
        try:
            response = await self._post("media", data=form, files=files)
        except SendUnknown as error:
            raise NotSent(error.detail, **error.data) from error
        if media_id := name(response.get("id")):
            return media_id
        raise NotSent("Meta's response has no media id", has_response=True)

    async def _post(self, edge: str, **request: Any) -> dict[str, Any]:
        with _as_send_errors():
            path = f"{self.graph.account.phone_number_id}/{edge}"
            return await self.graph.request("POST", path, **request)


def text_content(text: str) -> dict[str, Any]:
    return _content("text", {"body": text, "preview_url": "https://" in text})


def media_content(
    kind: str, source: Mapping[str, str], *, caption: str = "", filename: str = ""
) -> dict[str, Any]:
    """Build an ``image``, ``audio``, ``video`` or ``document`` from an ``id`` or a ``link``."""
    media = dict(source)
    if caption and kind != "audio":
        media["caption"] = caption
    if filename and kind == "document":
        media["filename"] = filename
    return _content(kind, media)


def location_content(latitude: float, longitude: float, title: str) -> dict[str, Any]:
    point = {"latitude": str(latitude), "longitude": str(longitude)}
    return _content("location", point | ({"name": title} if title else {}))


def choices_content(
    text: str, choices: Choices, *, header: Mapping[str, Any] | None = None
) -> dict[str, Any]:
    """Build reply buttons if the choices fit, otherwise a list. Buttons may have a media header."""
    rows = [_row(option) for option in choices.options]
    action: dict[str, Any]
    if choices.fit_buttons:
        kind = "button"
        action = {"buttons": [{"type": "reply", "reply": row} for row in rows]}
    else:
        kind = "list"
        action = {"button": choices.list_label, "sections": [{"rows": rows}]}
    content = {"type": kind, "body": {"text": text}, "action": action}
    return _content("interactive", content | ({"header": header} if header else {}))


def template_content(template: str, language: str, components: list[Any]) -> dict[str, Any]:
    """Build a template message. ``components`` holds its values, in Meta's format."""
    content = {"name": template, "language": {"policy": "deterministic", "code": language}}
    return _content("template", content | ({"components": components} if components else {}))


def _content(kind: str, value: Mapping[str, Any]) -> dict[str, Any]:
    return {"type": kind, kind: value}


def _row(option: Choice) -> dict[str, str]:
    description = {"description": option.description} if option.description else {}
    return {"id": option.id, "title": option.title} | description


def _recipient(chat: str) -> dict[str, str]:
    if phone := phone_of(chat):
        return {"to": phone}  # without the plus sign, Meta may prepend the shop's country code
    if user_id := user_id_of(chat):
        return {"recipient": user_id}
    raise SendRefused("The customer has no phone number or user id", reason="undeliverable")


@contextmanager
def _as_send_errors() -> Iterator[None]:
    try:
        yield
    except (MetaRefused, MetaUnavailable) as error:
        raise _send_error(error.failure) from error


def _send_error(failure: Failure) -> DomainError:
    detail = failure.detail
    reason = failure.reason
    match failure.remedy:
        case Remedy.RETRY:
            return _not_sent(failure)
        case Remedy.HOLD:
            return SessionNotReady(detail, status="failed", reason=reason)
        case Remedy.ALERT:
            return AccountProblem(detail, reason=reason)
        case Remedy.FAIL:
            return SendRefused(detail, reason=reason)
        case Remedy.UNKNOWN:
            return SendUnknown(detail, has_response=failure.has_response)


def _not_sent(failure: Failure) -> NotSent:
    return NotSent(
        failure.detail,
        retry_after=failure.retry_after,
        reason=failure.reason,
        has_response=failure.has_response,
    )
