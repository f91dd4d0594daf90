"""A shop's own words for what its customers are told."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Protocol

from commerce_agent.domain.services.customer_texts.order_notifications import Occasion


@dataclass(frozen=True, slots=True, kw_only=True)
class NoticeTemplate:
    """``is_usual``: the platform's words, because the shop has none of its own."""

    occasion: Occasion
    language: str
    text: str
    is_sent: bool = True
    """Whether customers are told of this at all."""
    is_usual: bool = False


class NoticeTemplates(Protocol):
    """Those that the unit of work's tenant has written itself."""

    async def find(self, occasion: Occasion, language: str) -> NoticeTemplate | None: ...

    async def all(self) -> Sequence[NoticeTemplate]: ...

    async def put(self, template: NoticeTemplate) -> None:
        """Keep it in place of the one before."""
        ...

    async def remove(self, occasion: Occasion, language: str) -> None:
        """Go back to the usual words. Twice changes nothing."""
        ...
