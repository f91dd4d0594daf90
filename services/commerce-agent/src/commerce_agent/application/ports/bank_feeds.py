"""The service that reads a shop's bank accounts, and the storage of the connection to it."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime
from typing import Final, Protocol

from commerce_agent.domain.entities.bank_feeds.feed import BankFeed
from commerce_agent.domain.value_objects.bank_readings import BankReading, IncomingLine
from shared.kernel.errors import Conflict, Invalid, Unavailable

WEBHOOK_PREFIX: Final = "/v1/crm/webhook/bank-feeds/moota/"
"""Followed by the ids of the shop and of its feed."""


class FeedTokenRefused(Invalid):
    code = "bank_feed_token_refused"
    message = "Moota does not accept this token. Create one that has all permissions."


class FeedUnavailable(Unavailable):
    code = "bank_feed_unavailable"
    message = "Moota does not answer. Try again in a few minutes."


class FeedRequestRefused(Conflict):
    """``data['status']`` is the HTTP status of the refusal."""

    code = "bank_feed_request_refused"
    message = "Moota refused the request."


class FeedOutOfPoints(FeedRequestRefused):
    code = "bank_feed_out_of_points"
    message = "Your Moota points are used up."


class BadFeedWebhook(Invalid):
    code = "bad_bank_feed_webhook"
    message = "The body must be a JSON array of Moota's mutations."


@dataclass(frozen=True, slots=True, kw_only=True)
class FeedBank:
    """A bank account as the feed has it, without its sign-in details."""

    id: str
    number: str
    is_active: bool
    read_at: datetime | None
    """When the feed last read it; ``None`` while a reading is under way or has failed."""


@dataclass(frozen=True, slots=True)
class FeedLines:
    """An account's lines, oldest first."""

    lines: Sequence[IncomingLine]
    is_complete: bool
    has_unreadable_line: bool = False


class FeedClient(Protocol):
    """The feed's API. Each call raises `FeedTokenRefused` and `FeedUnavailable`."""

    async def banks(self, token: str) -> list[FeedBank]:
        """List the real accounts, without those for testing."""
        ...

    async def lines(
        self, token: str, bank: FeedBank, *, first_day: date, at: datetime
    ) -> FeedLines:
        """List an account's lines from a day on. ``at`` is the present time."""
        ...

    async def refresh(self, token: str, bank: FeedBank) -> None:
        """Have the feed read the bank now. Raises `FeedOutOfPoints`, `FeedRequestRefused`."""
        ...

    async def set_webhook(self, token: str, url: str, secret: str | None) -> None:
        """Replace the webhooks to this address by one for all lines, or without a secret by none.

        Raises `FeedRequestRefused`.
        """
        ...

    def is_genuine(self, secret: str, body: bytes, signature: str | None) -> bool: ...

    def parse_webhook(self, body: bytes, *, at: datetime) -> list[BankReading]:
        """Return each account's lines, without the unreadable ones. Raises `BadFeedWebhook`."""
        ...


class BankFeedStore(Protocol):
    """The feed of the unit of work's tenant."""

    async def find(self) -> BankFeed | None:
        """Return the feed, locked until the transaction ends."""
        ...

    async def needs_refresh(self) -> bool:
        """Check for a new proof or order for which the feed should read the bank now."""
        ...

    async def save(self, feed: BankFeed) -> None: ...

    async def delete(self) -> None: ...
