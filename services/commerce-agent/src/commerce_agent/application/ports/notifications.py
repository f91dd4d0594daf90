"""Port for a shop's custom notification templates."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Protocol

from commerce_agent.domain.services.customer_texts.order_notifications import NotificationKind


@dataclass(frozen=True, slots=True, kw_only=True)
class NotificationTemplate:
    """A notification's text. ``is_usual`` marks the built-in default."""

    occasion: NotificationKind
    language: str
    text: str
    is_sent: bool = True
    """False switches this notification off."""
    is_usual: bool = False


class NotificationTemplateStore(Protocol):
    """The custom templates of one tenant."""

    async def find(
        self, occasion: NotificationKind, language: str
    ) -> NotificationTemplate | None: ...

    async def all(self) -> Sequence[NotificationTemplate]: ...

    async def put(self, template: NotificationTemplate) -> None:
        """Save a template, replacing the previous one."""
        ...

    async def remove(self, occasion: NotificationKind, language: str) -> None:
        """Delete a custom template, which restores the default. Idempotent."""
        ...
