"""Listing and redrive of a tenant's dead letters."""

from collections.abc import Mapping
from dataclasses import dataclass
from uuid import UUID

from commerce_agent.application.queries.page import Page, Paging
from shared.kernel.ids import TenantId
from shared.messaging import dead_letters
from shared.messaging.dead_letters import DeadLetter, RedriveHandler
from shared.persistence.database import Database


@dataclass(frozen=True, slots=True)
class DeadLetterService:
    database: Database
    anew: Mapping[str, RedriveHandler]

    async def list(
        self, tenant_id: TenantId, *, limit: int = 50, cursor: str | None = None
    ) -> Page[DeadLetter]:
        """Return a page of dead letters, newest first. Raises `BadCursor`, `BadLimit`."""
        paging = Paging(limit, cursor, id=UUID)
        before = paging.after.get("id")
        rows = await dead_letters.list_dead_letters(
            self.database, tenant_id=tenant_id, before=before, limit=paging.fetch_limit
        )
        return paging.page(rows, lambda row: [row.id])

    async def redrive(self, tenant_id: TenantId, letter: UUID) -> None:
        """Requeue or recreate a dead task. Raises `DeadLetterNotFound`, `AlreadyRedriven`."""
        await dead_letters.redrive(self.database, tenant_id, letter, anew=self.anew)
