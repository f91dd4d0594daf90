"""Storage interface for one-time password links."""

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Protocol
from uuid import UUID

from commerce_agent.domain.value_objects.ids import UserId


class PasswordLinkStore(Protocol):
    """One shop's links, within the caller's transaction.

    The database deletes a member's links when they are deactivated, become an owner or get a new
    password, and the links that a member issued when that member is deactivated, is demoted or
    gets a new password. A link that a key issued is valid only as long as the key.
    """

    async def add(
        self, digest: bytes, member_id: UserId, *, issued_by: UUID | None, valid_for: timedelta
    ) -> datetime:
        """Store a link and return when it expires."""
        ...

    async def find(self, digest: bytes, *, consume: bool = False) -> UserId | None:
        """Return the member of a link that has not expired. ``consume`` also deletes the link."""
        ...

    async def revoke(self, member_id: UserId) -> None:
        """Delete all links of a member."""
        ...

    async def count_requested(self, member_id: UserId) -> int:
        """Count the unexpired links that were requested with "forgot password"."""
        ...

    async def issued_last_hour(self, *, requested: bool) -> Sequence[UserId]:
        """Return the member of each recent link, ended ones included.

        ``requested`` selects the links of "forgot password" instead of those that staff issued.
        """
        ...

    async def expiries(self) -> Mapping[UserId, datetime]:
        """Return, by member, when the last unexpired link ends."""
        ...
