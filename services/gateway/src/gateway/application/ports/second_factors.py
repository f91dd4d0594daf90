"""Storage interface for TOTP secrets and recovery codes."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import Protocol

from commerce_agent.domain.value_objects.ids import UserId
from shared.kernel.ids import TenantId


@dataclass(frozen=True, slots=True, kw_only=True)
class SecondFactor:
    """A member's authenticator. Like a password, it belongs to one membership."""

    tenant_id: TenantId
    member_id: UserId
    secret: str = field(repr=False)
    is_confirmed: bool
    recovery_codes_left: int
    created_at: datetime
    read_at: datetime
    """The database's time, so that all gateways accept the same codes."""


class SecondFactors(Protocol):
    """Each write is one conditional statement, and returns whether it applied."""

    async def find(self, tenant_id: TenantId, member_id: UserId) -> SecondFactor | None:
        """Return the member's factor. An unconfirmed one expires after an hour."""
        ...

    async def start(self, tenant_id: TenantId, member_id: UserId, secret: str) -> bool:
        """Store an unconfirmed secret, unless a confirmed one exists."""
        ...

    async def confirm(
        self, factor: SecondFactor, step: int, recovery: Sequence[bytes], *, keep_session: bytes
    ) -> bool:
        """Turn the factor on unless it was replaced, and end other sessions and all alerts."""
        ...

    async def use_step(self, factor: SecondFactor, step: int) -> bool:
        """Use up a TOTP time step, which must be later than every step used before."""
        ...

    async def use_recovery_code(self, factor: SecondFactor, digest: bytes) -> bool: ...

    async def replace_recovery_codes(
        self, factor: SecondFactor, recovery: Sequence[bytes]
    ) -> bool: ...

    async def remove(self, factor: SecondFactor) -> None: ...

    async def reset(self, tenant_id: TenantId, member_id: UserId) -> bool:
        """Remove a confirmed factor, and end the member's sessions and alerts."""
        ...

    async def enrolled(self, tenant_id: TenantId) -> frozenset[UserId]:
        """Return the members who have two-step sign-in."""
        ...

    async def is_required(self, tenant_id: TenantId) -> bool: ...

    async def set_required(self, tenant_id: TenantId, *, required: bool) -> None: ...
