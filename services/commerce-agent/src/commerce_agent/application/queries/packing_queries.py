"""Read model of the orders that wait to be packed."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from enum import StrEnum
from typing import Final, Protocol

from commerce_agent.application.queries.order_queries import OrderOverview
from commerce_agent.application.queries.page import Page
from commerce_agent.domain.value_objects.ids import OrderId
from shared.kernel.ids import TenantId


@dataclass(frozen=True, slots=True, kw_only=True)
class PackingFilter:
    """Filters for the orders to pack. ``None`` matches all."""

    is_pick_up: bool | None = None
    is_later: bool | None = None
    """Due on a day after today."""
    due_day: date | None = None
    """As in `OrderFilter`."""


class PackingGroup(StrEnum):
    READY = "ready"
    LATER = "later"
    PICK_UP = "pick_up"


PACKING_GROUPS: Final[Mapping[PackingGroup, PackingFilter]] = {
    PackingGroup.READY: PackingFilter(is_pick_up=False, is_later=False),
    PackingGroup.LATER: PackingFilter(is_later=True),
    PackingGroup.PICK_UP: PackingFilter(is_pick_up=True, is_later=False),
}
TODAYS_ORDERS: Final = PackingFilter(is_later=False)
"""The groups ``ready`` and ``pick_up`` together."""


class PackingQueries(Protocol):
    """The orders that are still in the shop and are paid, cash, COD or on credit.

    Recorded sales never expire, so they are included before their first payment too.
    Test orders and those that await their deposit are left out. An order with another
    `packing_blocker` is included, and so is one that is marked shipped although its booking came to
    nothing, until another courier has it.
    """

    async def list(
        self, tenant_id: TenantId, which: PackingFilter, *, limit: int, cursor: str | None = None
    ) -> Page[OrderOverview]:
        """List orders by their due date. Raises `BadCursor`, `BadLimit`."""
        ...

    async def list_in_shop(
        self, tenant_id: TenantId, day: date | None, *, limit: int, cursor: str | None = None
    ) -> Page[OrderOverview]:
        """List every order that is agreed and not handed over, whatever it waits for.

        ``day`` leaves out most orders of other days, and `packing_days` the rest.
        """
        ...

    async def count(self, tenant_id: TenantId) -> Mapping[PackingGroup, int]:
        """Count each group's orders, up to `MAX_COUNT`."""
        ...

    async def find_by_numbers(
        self, tenant_id: TenantId, numbers: Collection[str], waybills: Collection[str]
    ) -> Sequence[tuple[OrderId, str, str]]:
        """Return the id, number and tracking of any order with such a number or waybill.

        Both are given in upper case.
        """
        ...
