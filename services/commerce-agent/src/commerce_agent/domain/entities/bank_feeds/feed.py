"""A shop's connection to Moota, which reads its bank accounts, and the state of that connection."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Final
from uuid import UUID

from shared.health.problems import ProblemKind
from shared.kernel.errors import Invalid, NotFound
from shared.kernel.ids import TenantId

POLL_INTERVAL: Final = timedelta(minutes=5)
REFRESH_INTERVAL: Final = timedelta(minutes=1)
"""The least time between two requests to read the bank at once. Each one signs in there."""
PROOF_ALERT_DELAY: Final = timedelta(minutes=3)
"""Time for a refresh and its lines, before staff are asked to check a proof."""
_RETRY_DELAY: Final = timedelta(minutes=1)
_MIN_POLL_DELAY: Final = timedelta(seconds=2)
_OVERLAP: Final = timedelta(days=3)
"""Days that are read again, because a bank can list a line late, as after a weekend."""
_MAX_OUTAGE: Final = _RETRY_DELAY
"""One failed poll is no problem, but a failed retry is."""
_MAX_READING_AGE: Final = timedelta(hours=6)
"""Longer than the banks' nightly maintenance."""
_BAD_SIGNATURE_MEMORY: Final = timedelta(days=1)


class BankFeedNotFound(NotFound):
    code = "bank_feed_not_found"
    message = "Moota is not connected."


class BadBankFeed(Invalid):
    code = "bad_bank_feed"
    message = "Moota cannot be connected."


@dataclass(frozen=True, slots=True, kw_only=True)
class FeedAccount:
    """One of the shop's bank accounts that the feed has."""

    number: str
    added_at: datetime
    """Lines from before this day are not fetched."""
    is_active: bool = True
    read_at: datetime | None = None
    """When the feed last read the bank, as far as all those lines are stored."""
    has_unreadable_line: bool = False

    def poll_from(self) -> datetime:
        return max(self.added_at, (self.read_at or self.added_at) - _OVERLAP)

    def is_stopped(self, at: datetime) -> bool:
        last_sign = max(self.added_at, self.read_at or self.added_at)
        return not self.is_active or at - last_sign > _MAX_READING_AGE

    def has_read_since(self, moment: datetime) -> bool:
        return self.read_at is not None and self.read_at >= moment.replace(microsecond=0)


@dataclass(kw_only=True)
class BankFeed:
    """A shop has at most one."""

    id: UUID
    """Part of the webhook's address, so a stranger cannot report bad signatures."""
    tenant_id: TenantId
    token_ciphertext: bytes = field(repr=False)
    webhook_secret_ciphertext: bytes | None = field(default=None, repr=False)
    """Without it, every webhook is refused."""
    is_webhook_registered: bool = False
    """The platform has created the webhook at the feed, so the owner need not."""
    refreshes: bool = True
    """The feed is asked to read the bank when a transfer's proof comes."""
    accounts: tuple[FeedAccount, ...] = ()
    poll_at: datetime
    polled_at: datetime | None = None
    """The last poll that succeeded."""
    refreshed_at: datetime | None = None
    is_out_of_points: bool = False
    failing_since: datetime | None = None
    is_token_refused: bool = False
    bad_signature_at: datetime | None = None
    problem: ProblemKind | None = None

    def account(self, number: str, *, at: datetime) -> FeedAccount:
        """Return the account with this number, or a new one."""
        known = (account for account in self.accounts if account.number == number)
        return next(known, FeedAccount(number=number, added_at=at))

    def reads(self, number: str) -> bool:
        return any(account.number.lstrip("0") == number.lstrip("0") for account in self.accounts)

    def record_connection(self, accounts: Sequence[FeedAccount], *, at: datetime) -> None:
        """Start afresh with credentials that the feed has just accepted."""
        self.bad_signature_at = None
        self.is_out_of_points = False
        self._record_answer(accounts, at)
        self.poll_at = at

    def record_refresh(self, *, is_out_of_points: bool, at: datetime) -> None:
        self.refreshed_at = at
        self.is_out_of_points = is_out_of_points

    def record_poll(self, accounts: Sequence[FeedAccount], *, at: datetime) -> None:
        """Plan the next poll. While a refresh has no result, the delay starts short and doubles."""
        self.polled_at = at
        delay = POLL_INTERVAL
        asked_at = self.refreshed_at
        active = [account for account in accounts if account.is_active]
        if asked_at and not all(account.has_read_since(asked_at) for account in active):
            delay = min(max(at - asked_at, _MIN_POLL_DELAY), POLL_INTERVAL)
        else:
            self.is_out_of_points = False
        self.poll_at = at + delay
        self._record_answer(accounts, at)

    def record_failure(self, *, is_token_refused: bool, at: datetime) -> None:
        self.failing_since = self.failing_since or at
        self.is_token_refused = self.is_token_refused or is_token_refused
        self.poll_at = at + (POLL_INTERVAL if self.is_token_refused else _RETRY_DELAY)
        self.problem = self._worst_problem(at)

    def record_webhook(self, *, is_genuine: bool, at: datetime) -> None:
        self.bad_signature_at = None if is_genuine else at
        self.problem = self._worst_problem(at)

    def replace_token(self, ciphertext: bytes) -> None:
        self.token_ciphertext = ciphertext

    def enter_webhook_secret(self, ciphertext: bytes) -> None:
        """Use the secret of a webhook that the owner has set up by hand."""
        self.webhook_secret_ciphertext = ciphertext
        self.is_webhook_registered = False

    def record_registration(self, *, is_registered: bool, new_secret: bytes | None) -> None:
        """Record whether the platform registered the webhook, and its secret if that changed."""
        self.is_webhook_registered = is_registered
        if new_secret is not None:
            self.webhook_secret_ciphertext = new_secret

    def switch_refreshes(self, *, on: bool) -> None:
        self.refreshes = on

    def _record_answer(self, accounts: Sequence[FeedAccount], at: datetime) -> None:
        self.accounts = tuple(accounts)
        self.failing_since = None
        self.is_token_refused = False
        self.problem = self._worst_problem(at)

    def _worst_problem(self, at: datetime) -> ProblemKind | None:
        if self.is_token_refused:
            return ProblemKind.FEED_REFUSED
        if self.failing_since is not None and at - self.failing_since >= _MAX_OUTAGE:
            return ProblemKind.FEED_UNREACHABLE
        if not self.accounts:
            return ProblemKind.FEED_WITHOUT_ACCOUNT
        if self.is_out_of_points or any(account.is_stopped(at) for account in self.accounts):
            return ProblemKind.FEED_STOPPED
        if any(account.has_unreadable_line for account in self.accounts):
            return ProblemKind.FEED_UNREADABLE_LINE
        if self.bad_signature_at and at - self.bad_signature_at < _BAD_SIGNATURE_MEMORY:
            return ProblemKind.FEED_BAD_SIGNATURE
        return None
