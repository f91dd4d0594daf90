"""Ports for incoming events: the webhook inbox, out-of-order events, locations and voice notes."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from enum import StrEnum
from typing import Any, Final, Literal, Protocol, TypeAlias, runtime_checkable

from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.customer import Customer
from commerce_agent.domain.services.text.map_links import ShortLink
from commerce_agent.domain.value_objects.delivery import Location
from commerce_agent.domain.value_objects.ids import CustomerId
from commerce_agent.domain.value_objects.tenants.locale import Language
from shared.kernel.errors import Invalid, Unavailable
from shared.kernel.ids import ChannelId, ConversationId, InboxId, TenantId

ORIGIN_HEADER: Final = "x-origin"
GAP_REPAIR: Final = "gap-repair"
"""Marks an event that was backfilled from the channel's history instead of delivered."""


class InboxState(StrEnum):
    """The final state of an inbox event."""

    STORED = "stored"
    IGNORED = "ignored"
    PARKED = "parked"


@dataclass(frozen=True, slots=True, kw_only=True)
class ReceivedEvent:
    """A raw event, as it was received."""

    id: InboxId
    sequence: int
    """Orders events that have the same WhatsApp timestamp."""
    endpoint_id: ChannelId
    body: bytes
    headers: Mapping[str, str] = field(default_factory=dict)
    received_at: datetime
    is_settled: bool
    """True if it was already stored, ignored or parked."""
    source: str = "waha"
    may_be_private: bool = False
    """True if the shop has or had a private contact. Only `Intake.find_event` sets it."""

    @property
    def from_gap_repair(self) -> bool:
        return self.headers.get(ORIGIN_HEADER) == GAP_REPAIR


class Inbox(Protocol):
    """The inbox events of one tenant.

    Once a shop has had a private contact, settling a channel's event erases its body: any body may
    hold their words, also under an unknown address. A parked one stays unless it names them.
    An ignored one is always erased. Otherwise ``body``, if given, replaces the stored body.
    """

    async def find(self, inbox_id: InboxId) -> ReceivedEvent | None: ...

    async def settle(
        self,
        inbox_id: InboxId,
        state: InboxState,
        reason: str | None = None,
        *,
        body: bytes | None = None,
    ) -> bool:
        """Set an event's final state. Returns ``False`` if it was already settled."""
        ...

    async def settle_with_commit(
        self, inbox_id: InboxId, state: InboxState, reason: str | None, *, body: bytes | None = None
    ) -> None:
        """Set an event's final state when the unit of work commits, unless it has one."""
        ...

    async def unsettled_of(self, customer_id: CustomerId) -> Sequence[tuple[str, bytes]]:
        """List source and body of the unsettled channel events that mention this customer."""
        ...

    async def put(self, endpoint_id: ChannelId, body: bytes) -> bool:
        """Insert a backfilled event with its task. Returns ``False`` if it exists already."""
        ...


@dataclass(frozen=True, slots=True, kw_only=True)
class IncomingChat:
    """What is stored about an arriving message and its sender."""

    now: datetime
    is_known_id: bool
    """Whether a customer's message with this id is stored."""
    has_early_events: bool
    """Whether an edit, deletion or reaction arrived before the message."""
    customers: tuple[Customer, ...]
    """The owners of the sender's addresses, oldest first."""
    conversation: Conversation | None
    """The sender's locked conversation, if there is exactly one owner and it has one."""
    shop_language: Language = Language.INDONESIAN


class Intake(Protocol):
    """Loads entities into the unit of work, whose repositories then return and save them."""

    async def find_event(self, inbox_id: InboxId) -> ReceivedEvent | None:
        """Find an inbox event, and load the channel that it was addressed to."""
        ...

    async def lock_chat(
        self, channel_id: ChannelId, addresses: tuple[str, ...], native_id: str
    ) -> IncomingChat:
        """Lock a message's id, its sender's addresses and their conversation, and read them."""
        ...


OutOfOrderKind: TypeAlias = Literal["revoked", "edited", "ack", "reaction", "broadcast"]
"""A ``broadcast`` is the shop's message through a list, which waits for its recipient's chat."""
OUT_OF_ORDER_RETENTION: Final = timedelta(days=7)
"""Events that have waited this long are discarded."""


@dataclass(frozen=True, slots=True, kw_only=True)
class OutOfOrderEvent:
    """An event about a message that has not arrived yet."""

    kind: OutOfOrderKind
    body: Mapping[str, Any]
    chat: str = ""
    """The originating chat, needed because senders choose message ids. Empty if unknown."""


class OutOfOrderEventStore(Protocol):
    """Events of one tenant that wait for their message."""

    async def lock(self, channel_id: ChannelId, native_id: str) -> None:
        """Lock this message id until the transaction ends, so that no concurrent `take` runs."""
        ...

    async def add(self, channel_id: ChannelId, native_id: str, event: OutOfOrderEvent) -> None:
        """Store an event until its message arrives.

        The last one per kind and chat wins; of acks the highest, and of edits the newest.
        """
        ...

    async def take(self, channel_id: ChannelId, native_id: str) -> list[OutOfOrderEvent]:
        """Remove and return a message's waiting events, excluding concurrent `lock` calls."""
        ...

    async def take_broadcasts(
        self, addresses: Sequence[str], channel_id: ChannelId | None = None
    ) -> list[Mapping[str, Any]]:
        """Remove and return the broadcasts that wait for a person, by default on all numbers."""
        ...

    async def forget(self, channel_id: ChannelId, *, older_than: timedelta) -> None:
        """Delete events whose message never arrived."""
        ...


@dataclass(frozen=True, slots=True)
class SharedLocation:
    """A location that a customer shared in the chat."""

    location: Location | ShortLink
    name: str = ""
    """The place's name in WhatsApp. Empty for a bare pin."""


@dataclass(frozen=True, slots=True)
class ChatPart:
    """A customer's text or pin. Those that were answered together have the same ``turn``."""

    turn: int
    text: str
    pin: SharedLocation | None = None


class LocationFinder(Protocol):
    """Finds locations in customers' messages. The model's output is never a source."""

    async def recent(self, tenant_id: TenantId, conversation_id: ConversationId) -> list[ChatPart]:
        """Return the customer's last texts and pins within a day, the oldest first."""
        ...


class MapLinkResolver(Protocol):
    """Follows short links of map services."""

    async def follow(self, link: ShortLink) -> Location | None:
        """Resolve a link to coordinates, or ``None`` if it has none or the request times out.

        Makes network calls, so no transaction may be open.
        """
        ...


TRANSCRIPTION_TIMEOUT: Final = timedelta(seconds=60)


class TranscriberUnavailable(Unavailable):
    code = "transcriber_unavailable"
    message = "The transcription model is not responding."


class TranscriptionRefused(Invalid):
    """Another attempt would fail too: the format, the key or the model name is wrong."""

    code = "transcription_refused"
    message = "The voice message cannot be transcribed."


class Transcriber(Protocol):
    async def transcribe(self, audio: bytes, *, filename: str, mimetype: str) -> str:
        """Return the spoken words, or an empty string if there are none.

        Raises:
            TranscriberUnavailable: a later attempt may succeed.
            TranscriptionRefused: it will not.
        """
        ...


@dataclass(frozen=True, slots=True, kw_only=True)
class SpeechHints:
    """What a shop's customer is likely to say."""

    languages: tuple[str, ...] = ()
    """ISO 639-1 codes."""
    product_names: tuple[str, ...] = ()


NO_HINTS: Final = SpeechHints()


@runtime_checkable
class HintedTranscriber(Transcriber, Protocol):
    """A transcriber whose model may take hints."""

    def with_hints(self, hints: SpeechHints) -> Transcriber: ...
