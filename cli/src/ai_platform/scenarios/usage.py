"""The model calls, tokens and cost of a scenario's conversation."""

from dataclasses import astuple, dataclass
from operator import add
from typing import Final

import asyncpg

from shared.kernel.ids import TenantId

_USAGE: Final = """
    SELECT count(*), coalesce(sum((body ->> 'tokens_in')::bigint), 0),
           coalesce(sum((body ->> 'tokens_out')::bigint), 0),
           coalesce(sum((body ->> 'cost_nanos')::bigint), 0),
           (SELECT count(*) FROM orders WHERE tenant_id = $1 AND number IS NOT NULL)
    FROM turn_steps WHERE tenant_id = $1 AND kind = 'model' AND body ->> 'model' <> ''
"""
"""Steps that code wrote have no model and are not calls."""


@dataclass(frozen=True, slots=True)
class Usage:
    """The model usage of one or more runs, and the orders that they placed."""

    calls: int = 0
    tokens_in: int = 0
    tokens_out: int = 0
    cost_nanos: int = 0
    """Billionths of a US dollar. Cached tokens count at their own price."""
    orders: int = 0

    @classmethod
    async def read(cls, owner: asyncpg.Connection, tenant_id: TenantId) -> "Usage":
        [row] = await owner.fetch(_USAGE, tenant_id)
        return cls(*map(int, row))

    def __add__(self, other: "Usage") -> "Usage":
        return Usage(*map(add, astuple(self), astuple(other)))

    @property
    def dollars(self) -> float:
        return self.cost_nanos / 1e9
