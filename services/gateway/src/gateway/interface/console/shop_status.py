"""The status shown on every page: the counts in the navigation, and the banners."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Final

from commerce_agent.application.queries.channel_queries import ChannelRow
from commerce_agent.domain.entities.channels.channel import ChannelState
from gateway.application.ports.setup import DemoParts
from gateway.domain.entities.api_key import Caller, Right, Scope
from gateway.wiring.container import Container
from shared.kernel.ids import TenantId

_NOT_DOWN: Final = (ChannelState.WORKING, ChannelState.STARTING, ChannelState.UNKNOWN)


@dataclass(frozen=True, slots=True, kw_only=True)
class ShopStatus:
    counts: Mapping[str, int]
    """What waits for a person, by section."""
    disconnected: Sequence[ChannelRow]
    demo_parts: DemoParts = field(default_factory=DemoParts)
    """What real customers get. Nothing, while no number is connected."""
    backup_overdue: bool = False
    unused_features: frozenset[str] = frozenset()


async def load_status(container: Container, caller: Caller, tenant_id: TenantId) -> ShopStatus:
    """Load the status with the member's visibility."""
    helpdesk = container.desk_for(caller.viewer)
    counts = {}
    if caller.may(Scope.CONVERSATIONS_READ):
        counts["inbox"] = await helpdesk.inbox_queries.needs_person(tenant_id)
    if caller.may(Scope.TICKETS_READ):
        counts["tickets"] = await helpdesk.ticket_queries.unsolved(
            tenant_id, without_duplicates=True
        )
    if caller.may_collect(Right.CHECK_PROOFS):
        counts["orders"] = await container.payment_checks.count_to_check(tenant_id)
    channels = await container.channel_queries.list(tenant_id)
    is_live = any(
        each.active and not each.capabilities.simulated and each.state in _NOT_DOWN
        for each in channels.data
    )
    return ShopStatus(
        demo_parts=await container.setup.queries.demo_parts(tenant_id) if is_live else DemoParts(),
        counts=counts,
        unused_features=await container.setup.queries.unused_features(tenant_id),
        backup_overdue=caller.may(Scope.TENANT_WRITE)
        and await container.setup.queries.is_backup_overdue(tenant_id),
        disconnected=[channel for channel in channels.data if is_disconnected(channel)],
    )


def is_disconnected(channel: ChannelRow) -> bool:
    """Check whether a number that is switched on cannot send or receive."""
    return channel.active and not channel.capabilities.simulated and channel.state not in _NOT_DOWN
