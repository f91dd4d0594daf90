"""A shop's own words for what its customers are told."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Protocol

from commerce_agent.domain.services.customer_texts.order_notifications import NotificationKind


@dataclass(frozen=True, slots=True, kw_only=True)
class NotificationTemplate:
    """``is_usual``: the platform's words, because the shop has none of its own."""

    occasion: NotificationKind
    language: str
    text: str
    is_sent: bool = True
    """Whether customers are told of this at all."""
    is_usual: bool = False


class NotificationTemplateStore(Protocol):
    """Those that the unit of work's tenant has written itself."""

    async def find(
        self, occasion: NotificationKind, language: str
    ) -> NotificationTemplate | None: ...

    async def all(self) -> Sequence[NotificationTemplate]: ...

    async def put(self, template: NotificationTemplate) -> None:
        """Keep it in place of the one before."""
        ...

    async def remove(self, occasion: NotificationKind, language: str) -> None:
        """Go back to the usual words. Twice changes nothing."""
        ...
