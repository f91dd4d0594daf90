"""Identifiers: UUID version 7, unique everywhere and sorted by the time they were made."""

import os
import struct
import threading
import time
from typing import NewType
from uuid import UUID

TenantId = NewType("TenantId", UUID)
ChannelId = NewType("ChannelId", UUID)
ConversationId = NewType("ConversationId", UUID)
SendId = NewType("SendId", UUID)
InboxId = NewType("InboxId", UUID)

_62_BITS = (1 << 62) - 1
_VERSION_7 = 0x7 << 76 | 0b10 << 62
"""With the variant."""

_lock = threading.Lock()
_last = 0
_chance: list[int] = []
"""Random bits in store: the kernel is asked for many ids at once. No child gets its parent's."""
_IN_STORE = 256
if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_chance.clear)


def new_id() -> UUID:
    """Return a UUIDv7 (RFC 9562) that is greater than every one this process made before."""
    return UUID(int=new_id_numbers(1)[0])


def new_ids(count: int) -> list[UUID]:
    """So many rising ids, for less than the price of asking for each."""
    return [UUID(int=number) for number in new_id_numbers(count)]


def new_id_texts(count: int) -> list[str]:
    """The same as 32 hexadecimal digits each, for who only passes them on to the database."""
    return [f"{number:032x}" for number in new_id_numbers(count)]


def new_id_numbers(count: int) -> list[int]:
    """The same as integers."""
    global _last
    with _lock:
        # 48 bits of milliseconds and 12 bits of sub-millisecond fraction, as RFC 9562 method 3
        milliseconds, rest = divmod(time.time_ns(), 1_000_000)
        stamp = max((milliseconds << 12) | (rest * 4096 // 1_000_000), _last + 1)
        _last = stamp + count - 1
        if len(_chance) < count:
            more = max(count, _IN_STORE)
            _chance.extend(struct.unpack(f"={more}Q", os.urandom(8 * more)))
        return [
            (each >> 12) << 80 | (each & 0xFFF) << 64 | _VERSION_7 | _chance.pop() & _62_BITS
            for each in range(stamp, stamp + count)
        ]
