"""The parser of each source of channel webhooks in the inbox."""

from collections.abc import Callable, Mapping, Sequence
from typing import Final

from shared.channels.capabilities import ChannelKind
from shared.channels.events import ChannelEvent
from shared.waha.parsing import parse_event
from shared.whatsapp_cloud.parsing import parse_events

_PARSERS: Final[Mapping[str, Callable[[bytes], Sequence[ChannelEvent]]]] = {
    ChannelKind.WAHA: lambda body: [parse_event(body)],
    ChannelKind.WHATSAPP_CLOUD: parse_events,
}
SOURCES: Final = [str(source) for source in _PARSERS]
"""The values of ``inbox_events.source`` for channels. The simulator posts WAHA's format."""


def parse_webhook(source: str, body: bytes) -> Sequence[ChannelEvent]:
    """Return the events of a stored body, at least one. Raises `Unreadable`."""
    return _PARSERS[source](body)
