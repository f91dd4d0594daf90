"""The tabs of Orders that hold the orders to make or send."""

from collections.abc import Mapping

from commerce_agent.application.queries.packing_queries import (
    PACKING_GROUPS,
    TODAYS_ORDERS,
    PackingFilter,
    PackingGroup,
    PackingQueries,
)
from commerce_agent.application.queries.tenant_queries import TenantRow


def packing_tabs(shop: TenantRow) -> Mapping[PackingGroup, PackingFilter]:
    """Return each tab's orders. Food is made from one list, however it leaves the shop."""
    if not shop.serves_at_once:
        return PACKING_GROUPS
    return {
        PackingGroup.READY: TODAYS_ORDERS,
        PackingGroup.LATER: PACKING_GROUPS[PackingGroup.LATER],
    }


async def count_packing_tabs(queries: PackingQueries, shop: TenantRow) -> dict[PackingGroup, int]:
    counts = dict(await queries.count(shop.id))
    if PackingGroup.PICK_UP not in packing_tabs(shop):
        counts[PackingGroup.READY] += counts.pop(PackingGroup.PICK_UP)
    return counts
