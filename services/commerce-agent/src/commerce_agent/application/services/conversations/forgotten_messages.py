"""Keeps the messages of a forgotten chat from being recovered from WhatsApp's history."""

from datetime import datetime, timedelta
from typing import Final

from commerce_agent.application.unit_of_work import UnitOfWork

FORGET_AFTER: Final = timedelta(days=30)
"""The quiet time after which an assisted chat without trade is forgotten."""


async def is_forgotten(uow: UnitOfWork, address: str, sent_at: datetime | None) -> bool:
    """Check whether a message was erased with its chat.

    A recent one never counts, because another customer may share the address's checksum.
    """
    if sent_at is None or await uow.now() - sent_at < FORGET_AFTER:
        return False
    erased_at = await uow.history.erased_at([address])
    return erased_at is not None and sent_at <= erased_at
