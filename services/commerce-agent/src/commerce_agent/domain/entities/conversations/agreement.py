"""A customer's yes that has not yet become an order."""

from dataclasses import dataclass
from datetime import datetime

from commerce_agent.domain.entities.conversations.base import latest


@dataclass(eq=False, kw_only=True)
class Agreement:
    """The part of `Conversation` that remembers an order which the customer expects."""

    agreed_at: datetime | None = None
    """Since when an order that the customer has agreed to waits for one more answer of theirs."""
    is_agreed_in_words: bool = False
    """True if only the chat's words show that order, so that it waits without a basket."""

    def follow_agreement(self, *, is_new: bool, has_same_basket: bool, at: datetime) -> None:
        """Note an AI reply. A yes that placed nothing stays open as long as its basket."""
        if self.is_agreed_in_words and not is_new:
            return
        is_open = is_new or (has_same_basket and self.agreed_at is not None)
        self.agreed_at = at if is_open else None
        self.is_agreed_in_words = False

    def agree_in_words(self, *, at: datetime) -> None:
        """Note that the customer may expect an order. It stays open until one is placed."""
        self.agreed_at = at
        self.is_agreed_in_words = True

    def end_agreement(self) -> None:
        self.agreed_at = None
        self.is_agreed_in_words = False

    def _absorb_agreement(self, gone: Agreement) -> None:
        self.agreed_at = latest(self.agreed_at, gone.agreed_at)
        self.is_agreed_in_words |= gone.is_agreed_in_words
