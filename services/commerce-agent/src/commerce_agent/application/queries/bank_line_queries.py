"""Read model of bank lines."""

from dataclasses import dataclass
from datetime import date
from typing import Protocol
from uuid import UUID

from commerce_agent.application.queries.page import Page
from commerce_agent.domain.entities.bank_line import BankLine, LineOrigin
from shared.kernel.ids import TenantId


@dataclass(frozen=True, slots=True, kw_only=True)
class BankLineFilter:
    """``None`` matches everything. A line that is not posted yet comes after every day."""

    account_id: UUID | None = None
    is_explained: bool | None = None
    is_private: bool | None = None
    is_credit: bool | None = None
    origin: LineOrigin | None = None
    amount: int | None = None
    """Signed, and rounded as the books count it."""
    first_day: date | None = None
    last_day: date | None = None
    api_id: str | None = None


class BankLineQueries(Protocol):
    async def list(
        self, tenant_id: TenantId, which: BankLineFilter, *, limit: int, cursor: str | None = None
    ) -> Page[BankLine]:
        """List lines, newest first. Raises `BadCursor`, `BadLimit`."""
        ...
