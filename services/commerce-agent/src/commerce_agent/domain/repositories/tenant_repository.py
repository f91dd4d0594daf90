"""Repository interfaces for tenants and their members."""

from collections.abc import Sequence
from typing import Protocol

from commerce_agent.domain.entities.member import Member
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.value_objects.ids import UserId
from shared.kernel.ids import TenantId


class TenantRepository(Protocol):
    """Access to the unit of work's own tenant."""

    async def get(self, tenant_id: TenantId) -> Tenant:
        """Return the tenant. Raises `TenantNotFound`, also for any other tenant's id."""
        ...

    async def is_ai_paused(self) -> bool:
        """Check whether the AI is paused, and keep that from changing until the commit."""
        ...


class TenantRegistry(Protocol):
    """Tenant creation: the only write that is not scoped to an existing tenant."""

    async def add(self, tenant: Tenant) -> None:
        """Store a new tenant and its events immediately, in one transaction.

        Raises:
            SlugTaken: nothing was stored.
        """
        ...


class MemberRepository(Protocol):
    """The members of the unit of work's tenant."""

    async def get(self, user_id: UserId) -> Member:
        """Raises `MemberNotFound`."""
        ...

    async def get_assignable(self, user_id: UserId) -> Member:
        """Return a member to assign. Raises `NotAssignable`, and `MemberNotFound` if inactive."""
        ...

    async def active(self) -> Sequence[Member]:
        """Return the active members."""

    async def all(self) -> Sequence[Member]:
        """Return all members, including inactive ones."""
        ...

    async def owners(self) -> int:
        """Count the active owners, blocking other member changes until the transaction ends."""
        ...

    async def next_round_robin(self, team: str | None = None) -> Member | None:
        """Pick the next online, available member by round robin, and record the assignment time.

        A ``team`` of ``None`` means any team.
        """
        ...

    def add(self, member: Member) -> None:
        """Add a new member."""
        ...
