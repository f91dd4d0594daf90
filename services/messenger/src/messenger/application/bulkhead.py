"""A per-channel bulkhead, so that one hanging WhatsApp server cannot block the whole process."""

from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import timedelta

from shared.kernel.ids import ChannelId
from shared.messaging.port import Postpone

_RETRY_DELAY = timedelta(seconds=1)


class ChannelBulkhead:
    """Limits each channel to ``places`` concurrent sends in this process."""

    def __init__(self, places: int) -> None:
        self._limit = places
        self._in_flight: Counter[ChannelId] = Counter()

    @contextmanager
    def slot(self, channel_id: ChannelId) -> Iterator[None]:
        """Hold one of the channel's slots. Raises `Postpone` if none is free."""
        if self._in_flight[channel_id] >= self._limit:
            raise Postpone(_RETRY_DELAY)
        self._in_flight[channel_id] += 1
        try:
            yield
        finally:
            self._in_flight[channel_id] -= 1
            if not self._in_flight[channel_id]:
                del self._in_flight[channel_id]
