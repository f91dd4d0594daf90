"""The engine's own message under ``_data``: its wrappers, its kind, and protocol traffic.

WAHA normalises text, media, locations and contact cards only. Everything else has to be read from
WhatsApp's protobuf (``message`` on NOWEB, ``Message`` on GOWS) or from WEBJS' ``type``.
"""

from dataclasses import dataclass
from typing import Any, Final

from shared.channels.json_fields import as_dict, dig, name, text

_MAX_NESTING: Final = 5
_WRAPPERS: Final = (
    "ephemeralMessage|viewOnceMessage|viewOnceMessageV2|viewOnceMessageV2Extension"
    "|documentWithCaptionMessage|deviceSentMessage|lottieStickerMessage|associatedChildMessage"
)
_METADATA: Final = frozenset({"messageContextInfo", "senderKeyDistributionMessage", "call"})
"""These travel beside the content, or alone: to set up encryption, or for a call
(https://github.com/devlikeapro/waha/issues/840)."""
_PROTOCOL_KINDS: Final = frozenset(
    {
        # NOWEB and GOWS. An album only announces images, which follow as messages of their own.
        "albumMessage",
        "callLogMesssage",  # spelled so in WhatsApp's schema
        "editedMessage",
        "encEventResponseMessage",
        "encReactionMessage",
        "keepInChatMessage",
        "pinInChatMessage",
        "pollUpdateMessage",
        "protocolMessage",
        "reactionMessage",
        "secretEncryptedMessage",
        "stickerSyncRmrMessage",
        # WEBJS
        "album",
        "broadcast_notification",
        "call_log",
        "debug",
        "e2e_notification",
        "gp2",
        "keep_in_chat",
        "notification",
        "notification_template",
        "pin_message",
        "protocol",
        "reaction",
        "revoked",
    }
)
_CIPHERTEXT_STUBS: Final = (2, "2", "CIPHERTEXT")
"""NOWEB's ``messageStubType`` of a message that was not decrypted; the others are notices."""
_ENCRYPTED_EDIT: Final = (2, "2", "MESSAGE_EDIT")
"""The ``secretEncType`` of an edited message; the others are about calendar events and polls."""


@dataclass(frozen=True, slots=True)
class RawMessage:
    """A message as its engine delivered it, without wrappers."""

    message: dict[str, Any]
    """The innermost protobuf message; empty on WEBJS."""
    kind: str | None
    """The protobuf field that holds the content (``orderMessage``), or WEBJS' type (``order``).
    ``None`` for plain text in a protobuf."""
    fields: dict[str, Any]
    """The content's own fields."""
    is_wrapped: bool
    is_view_once: bool

    @classmethod
    def read(cls, payload: dict[str, Any]) -> RawMessage:
        data = as_dict(payload.get("_data"))
        outer = message = as_dict(dig(data, "message|Message"))
        view_once = _is_flagged_view_once(data)
        for _ in range(_MAX_NESTING):
            view_once = view_once or any(key.startswith("viewOnce") for key in message)
            inner = dig(message, _WRAPPERS, "message")
            if not isinstance(inner, dict):
                break
            message = inner
        present = (key for key, value in message.items() if isinstance(value, dict))
        kind = next((key for key in present if key not in _METADATA), None)
        fields = message[kind] if kind else {} if message else data
        return cls(
            message=message,
            kind=name(kind or data.get("type")),
            fields=fields,
            is_wrapped=message is not outer,
            is_view_once=view_once or fields.get("viewOnce") is True,
        )


def is_protocol_traffic(payload: dict[str, Any]) -> bool:
    """Detect non-user messages: key exchanges, calls, system notifications, pins, albums."""
    raw = RawMessage.read(payload)
    if raw.message.get("conversation"):
        return False
    if raw.kind is not None:
        return raw.kind in _PROTOCOL_KINDS
    if raw.is_view_once or text(payload.get("body")) or payload.get("hasMedia") is True:
        return False
    stub = dig(payload, "_data", "messageStubType")
    if stub:
        return stub not in _CIPHERTEXT_STUBS
    return any(raw.message.get(key) is not None for key in _METADATA)


def is_encrypted_edit(payload: dict[str, Any]) -> bool:
    """Detect an edit in WhatsApp's encrypted envelope, which some versions send as a message.

    See https://github.com/devlikeapro/waha/issues/2089.
    """
    envelope = dig(RawMessage.read(payload).message, "secretEncryptedMessage")
    return dig(envelope, "secretEncType") in _ENCRYPTED_EDIT


def _is_flagged_view_once(data: dict[str, Any]) -> bool:
    """WhatsApp withholds view-once media from linked devices, which get only a flag."""
    flags = (dig(data, "key", "isViewOnce"), dig(data, "isViewOnce|IsViewOnce"))
    reason = name(dig(data, "subtype|UnavailableType")) or ""
    return any(flag is True for flag in flags) or reason.startswith("view_once")
