"""The events of a channel. Each kind of channel parses its webhooks into these types."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from enum import StrEnum
from typing import Any, Final
from uuid import UUID

from shared.channels.addresses import ChatAddress
from shared.channels.lockouts import Lockout

BROADCAST_LIST: Final = "broadcast_list"
"""Content key that marks a message sent through a broadcast list. Its value is WhatsApp's id."""


class ContentType(StrEnum):
    """The type of a message's content."""

    TEXT = "text"
    IMAGE = "image"
    VOICE = "voice"
    VIDEO = "video"
    DOCUMENT = "document"
    LOCATION = "location"
    CONTACT = "contact"
    LIST_REPLY = "list_reply"
    STICKER = "sticker"
    ORDER = "order"
    """A cart from the WhatsApp Business catalogue. Not every channel lists its items."""
    PRODUCT = "product"
    """A product shared from a catalogue."""
    VIEW_ONCE = "view_once"
    """Media that WhatsApp shows only on the phone."""
    UNSUPPORTED = "unsupported"
    """Any other kind, such as a poll or a payment request."""
    UNKNOWN = "unknown"
    """Not decrypted or not available. The readable message may follow under the same id."""


@dataclass(frozen=True, kw_only=True, slots=True)
class ChannelEvent:
    """Base class of all channel events."""

    session: str
    """The WAHA session or Meta's phone number id, by which the channel is found.

    An event about a whole business account carries that account's id.
    """


@dataclass(frozen=True, kw_only=True, slots=True)
class MessageEvent(ChannelEvent):
    """A message in a one-to-one chat."""

    native_id: str
    """The last segment of the message id, which is the same in all events about the message."""
    chat: ChatAddress
    """The customer's address, even if the shop sent the message."""
    sender: str
    """The author: ``chat``, or the shop's own address."""
    from_me: bool
    source_is_api: bool
    """True if sent through WAHA's API rather than typed on the phone. Only set with ``from_me``."""
    text: str | None
    """Body or caption; never empty or blank."""
    content_type: ContentType
    content: Mapping[str, Any] = field(default_factory=dict)
    """``media {path, mimetype, filename, size}``, ``latitude longitude name address``,
    ``contacts [{name, phones}]``, ``row_id title``, ``order {id, item_count, total, currency}``,
    ``kind title``, ``quoted {id, text, type, status}``, ``quoted_media``,
    ``referral {source_url, headline, …}``; plain JSON."""
    reply_to: str | None = None
    """Native id of the quoted message."""
    sent_at: datetime | None = None
    """WhatsApp's time; ``None`` when nothing usable was given."""
    alternate: str | None = None
    """The same person's other address (``@lid`` or phone), where the engine names it."""
    push_name: str | None = None
    """The customer's display name: one line, at most 100 characters. Unset with ``from_me``."""
    recovered_hint: bool = False
    """True if read from the chat history. The platform does not use it: a message's age counts."""
    is_withheld: bool = False
    """True if WhatsApp shows it only on the phone, as it does a business's login code."""

    @property
    def answerable(self) -> bool:
        """False for an undecrypted placeholder, which has no content to reply to."""
        return self.content_type is not ContentType.UNKNOWN or self.text is not None


@dataclass(frozen=True, kw_only=True, slots=True)
class DownloadStartedEvent(ChannelEvent):
    """A customer's message has arrived, and WAHA reports it once it has downloaded its file."""

    native_id: str
    chat: ChatAddress | None = field(default=None, compare=False)
    alternate: str | None = field(default=None, compare=False)


@dataclass(frozen=True, kw_only=True, slots=True)
class EditedEvent(ChannelEvent):
    """A message was edited."""

    native_id: str
    """The message that was edited, not the edit."""
    chat: ChatAddress
    from_me: bool
    text: str | None
    """The new body or caption; ``None`` if the edit could not be read."""
    sent_at: datetime | None = None
    """The time of the edit."""
    alternate: str | None = None
    edit_id: str | None = None
    """The id of the edit itself, if the channel gives it one."""


@dataclass(frozen=True, kw_only=True, slots=True)
class RevokedEvent(ChannelEvent):
    """A message was deleted for everyone."""

    native_id: str
    """The id of the deleted message."""
    chat: ChatAddress | None
    """``None`` if the engine does not name the chat."""
    from_me: bool
    alternate: str | None = None


@dataclass(frozen=True, kw_only=True, slots=True)
class ReactionEvent(ChannelEvent):
    """A reaction to a message."""

    native_id: str
    """The reaction itself."""
    target_id: str
    """The message reacted to."""
    chat: ChatAddress
    from_me: bool
    emoji: str | None
    """``None`` if the reaction was removed."""
    sent_at: datetime | None = None
    alternate: str | None = None


@dataclass(frozen=True, kw_only=True, slots=True)
class AckEvent(ChannelEvent):
    """A delivery or read receipt. The highest level wins, whatever the order of arrival."""

    native_id: str
    chat: ChatAddress | None
    from_me: bool
    level: int
    """-1 error, 0 pending, 1 server, 2 device, 3 read, 4 played."""


@dataclass(frozen=True, kw_only=True, slots=True)
class Pricing:
    """The ``pricing`` of a Meta status. A billable message is charged once it is delivered."""

    billable: bool
    category: str | None = None
    type: str | None = None
    subtype: str | None = None


@dataclass(frozen=True, kw_only=True, slots=True)
class StatusEvent(AckEvent):
    """A receipt that settles a send: it proves that the message went out, or that it failed."""

    send_id: UUID | None = None
    """The send, if the provider returned the id that it was given."""
    error_code: str | None = None
    """The reason for level -1."""
    error_detail: str | None = None
    is_temporary: bool = False
    """It failed, and the same message may succeed if it is sent again."""
    pricing: Pricing | None = None
    """Only some of a message's statuses carry it."""
    occurred_at: datetime | None = None


@dataclass(frozen=True, kw_only=True, slots=True)
class AddressChangedEvent(ChannelEvent):
    """A customer moved their WhatsApp account to a new number or user id."""

    chat: ChatAddress
    """The new address."""
    alternate: str
    """The previous address."""
    user_id: str | None = None
    """The new user id, if ``chat`` is a phone address."""
    previous_user_id: str | None = None
    """The previous user id, if ``alternate`` is a phone address."""
    sent_at: datetime | None = None


@dataclass(frozen=True, kw_only=True, slots=True)
class MarketingPreferenceEvent(ChannelEvent):
    """A customer stopped or resumed the shop's marketing messages in WhatsApp itself."""

    chat: ChatAddress
    allowed: bool
    alternate: str | None = None
    sent_at: datetime | None = None


@dataclass(frozen=True, kw_only=True, slots=True)
class TemplatesChangedEvent(ChannelEvent):
    """The provider approved, rejected, paused or reclassified a message template."""


@dataclass(frozen=True, kw_only=True, slots=True)
class SessionStatusEvent(ChannelEvent):
    """A session's status changed. WAHA may deliver an old status after a newer one."""

    status: str
    """Lower case: ``working``, ``scan_qr_code``, ``starting``, ``stopped``, ``failed``…"""
    phone: str | None = None
    """The shop's own number in E.164, where it is known."""
    problem: str | None = None
    """The reason for ``failed``, as a stable code."""
    detail: str | None = None
    """The provider's explanation of the problem."""
    until: datetime | None = None
    """When the problem ends by itself."""
    cause: StatusEvent | None = None
    """The failed send that showed the problem."""
    ends: tuple[str, ...] = ()
    """The problems of a Cloud API number that ``working`` ends. Any other one remains."""
    is_restricted: bool | None = None
    """True if WhatsApp limits a working session's messages to new contacts, or warns of that,
    up to ``until``. ``None`` if the event does not say."""


@dataclass(frozen=True, kw_only=True, slots=True)
class LockoutEvent(ChannelEvent):
    """WhatsApp refused to connect the session."""

    lockout: Lockout
    until: datetime | None = None


@dataclass(frozen=True, kw_only=True, slots=True)
class MessagingLimitEvent(ChannelEvent):
    """The provider changed how many customers the business may write to first in 24 hours."""

    limit: int


@dataclass(frozen=True, kw_only=True, slots=True)
class IgnoredEvent(ChannelEvent):
    """An event that needs no processing."""

    reason: str
    """A stable code: ``group``, ``status``, ``newsletter``, ``broadcast``, ``own_chat``,
    ``unknown_address``, ``protocol``, ``ack_unknown``, ``status_unknown``, ``target_unknown``,
    ``not_used``."""
    event: str
    copies: tuple[ChannelEvent, ...] = field(default=(), compare=False)
    """An event of a broadcast list, as it appears in each private chat. Only a mode keeps these."""
