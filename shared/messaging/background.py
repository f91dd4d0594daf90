"""The slots of a worker's background tasks, which decide what it may claim next."""

import time
from collections import Counter
from collections.abc import Callable, Mapping
from typing import Final
from uuid import UUID

from shared.kernel.ids import TenantId
from shared.kernel.tasks import Claim
from shared.messaging.port import Route

BACKGROUND_SLOTS: Final = 32
BACKGROUND_SLOTS_PER_TENANT: Final = 5
"""For each kind, so that long tasks of one kind do not hold up another."""
SLOW_AFTER_SECONDS: Final = 8.0
"""An older task waits for another system. It then keeps only its tenant's and its kind's slot."""


class BackgroundSlots:
    """Counts the background tasks that run in one worker."""

    def __init__(
        self, routes: Mapping[str, Route], monotonic: Callable[[], float] = time.monotonic
    ) -> None:
        self._limits = {
            kind: route.max_at_once for kind, route in routes.items() if route.is_background
        }
        self.kinds = frozenset(self._limits)
        self._monotonic = monotonic
        self._running: dict[tuple[UUID, UUID], tuple[Claim, float]] = {}

    def __len__(self) -> int:
        return len(self._running)

    def take(self, claim: Claim) -> None:
        self._running[claim.id, claim.lease_id] = (claim, self._monotonic())

    def free(self, claim: Claim) -> None:
        del self._running[claim.id, claim.lease_id]

    def open_kinds(self) -> list[str]:
        """List the kinds of which another task may start."""
        slow_before = self._monotonic() - SLOW_AFTER_SECONDS
        if sum(at > slow_before for _, at in self._running.values()) >= BACKGROUND_SLOTS:
            return []
        counts = Counter(claim.kind for claim, _ in self._running.values())
        return [
            kind for kind, limit in self._limits.items() if limit is None or counts[kind] < limit
        ]

    def full_tenants(self) -> list[tuple[TenantId, str]]:
        """List each tenant that has no slot left for a kind, with that kind."""
        counts = Counter((claim.tenant_id, claim.kind) for claim, _ in self._running.values())
        return [each for each, count in counts.items() if count >= BACKGROUND_SLOTS_PER_TENANT]
