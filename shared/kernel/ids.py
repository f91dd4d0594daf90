"""Identifiers: UUID version 7, globally unique and sorted by creation time."""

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
"""The version and variant bits."""

_lock = threading.Lock()
_last = 0
_random_pool: list[int] = []
"""Random numbers fetched in bulk to save system calls. Cleared in a forked child."""
_POOL_SIZE = 256
if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_random_pool.clear)


def new_id() -> UUID:
    """Return a UUIDv7 (RFC 9562) that is greater than every one this process made before."""
    return UUID(int=new_id_numbers(1)[0])


def new_ids(count: int) -> list[UUID]:
    """Return ``count`` ascending ids. Cheaper than calling `new_id` for each."""
    return [UUID(int=number) for number in new_id_numbers(count)]


def new_id_texts(count: int) -> list[str]:
    """Return ascending ids as 32 hex digits each, for passing straight to the database."""
    return [f"{number:032x}" for number in new_id_numbers(count)]


def new_id_numbers(count: int) -> list[int]:
    """Return ascending ids as integers."""
    global _last
    with _lock:
        # 48 bits of milliseconds and 12 bits of sub-millisecond fraction, as RFC 9562 method 3
        milliseconds, rest = divmod(time.time_ns(), 1_000_000)
        stamp = max((milliseconds << 12) | (rest * 4096 // 1_000_000), _last + 1)
        _last = stamp + count - 1
        if len(_random_pool) < count:
            more = max(count, _POOL_SIZE)
            _random_pool.extend(struct.unpack(f"={more}Q", os.urandom(8 * more)))
        return [
            (each >> 12) << 80 | (each & 0xFFF) << 64 | _VERSION_7 | _random_pool.pop() & _62_BITS
            for each in range(stamp, stamp + count)
        ]
