"""The status shown on every page: the counts in the navigation, and the banners."""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace

from commerce_agent.application.queries.channel_queries import ChannelRow
from commerce_agent.domain.entities.channels.channel import Channel
from commerce_agent.domain.services.ai_modes import may_demo_model_answer
from commerce_agent.domain.value_objects.ai_mode import AiMode
from commerce_agent.infrastructure.persistence.work.kinds import KINDS
from commerce_agent.infrastructure.persistence.work.model import WorkKind
from gateway.application.ports.setup import DemoParts
from gateway.domain.entities.api_key import Caller, Scope
from gateway.domain.value_objects.features import hidden_features
from gateway.wiring.container import Container
from shared.health.checks import is_disconnected, is_linked
from shared.health.problems import Problem, Severity
from shared.health.standby import standby_problems
from shared.kernel.ids import TenantId
from shared.standby.gate import current_state


@dataclass(frozen=True, slots=True, kw_only=True)
class ShopStatus:
    counts: Mapping[str, int]
    """What waits for a person, by section."""
    disconnected: Sequence[ChannelRow]
    demo_parts: DemoParts = field(default_factory=DemoParts)
    """What real customers get. Nothing, while no number is connected."""
    problems: Sequence[Problem] = ()
    """The health problems that the member may see, worst first."""
    has_banner: bool = True
    unused_features: frozenset[str] = frozenset()
    """The features that the console hides."""

    def notices(self, *, is_ai_paused: bool) -> list[str]:
        """Name the shop's notices, most urgent first. Only the first is shown as a banner."""
        parts = self.demo_parts
        worst = self.problems[0].kind.severity if self.problems else None
        by_urgency = (
            ("health", worst is Severity.OUTAGE),
            ("ai-paused", is_ai_paused),
            ("play-money", parts.play_money),
            ("demo-model", parts.demo_model and not is_ai_paused),
            ("health", worst is Severity.WARNING),
            ("no-delivery-fee", parts.lacks_delivery_fee),
            ("needs-real-model", parts.needs_real_model and not is_ai_paused),
            ("health", worst is Severity.ADVICE),
        )
        return [name for name, applies in by_urgency if applies]


def work_of(caller: Caller) -> list[WorkKind]:
    """List the kinds of open work that a member may open."""
    reads_bank = caller.may(Scope.BANK_READ)
    return [
        k for k in KINDS if k.is_for(caller.viewer, caller.denied_rights, reads_bank=reads_bank)
    ]


async def load_status(container: Container, caller: Caller, tenant_id: TenantId) -> ShopStatus:
    """Load the status with the member's visibility."""
    with_badge = (kind for kind in work_of(caller) if kind.badge)
    work = await container.helpdesk_for(caller.viewer).open_work.count(tenant_id, *with_badge)
    counts: Counter[str] = Counter()
    for kind, count in work.items():
        counts[kind.badge or ""] += count
    channels = await container.channel_queries.list(tenant_id)
    is_live = any(
        each.active and is_linked(each) and not is_disconnected(each) for each in channels.data
    )
    problems = container.health.latest.of_shop(channels.data, tenant_id)
    # not from the last reading, which a gateway that has just started lacks
    problems = standby_problems(current_state()) or problems
    may_change_shop = caller.may(Scope.TENANT_WRITE)
    demo_parts = await container.setup.queries.demo_parts(tenant_id) if is_live else DemoParts()
    if demo_parts.demo_model and any(each.ai_mode for each in channels.data):
        demo_parts = _with_modes(demo_parts, await container.channels.list(tenant_id))
    facts = await container.setup.queries.shop_facts(tenant_id)
    with_work = {section for section, count in counts.items() if count}
    return ShopStatus(
        demo_parts=demo_parts,
        counts=dict(counts),
        unused_features=hidden_features(facts, with_work),
        problems=[each for each in problems if each.is_shown(may_change_shop=may_change_shop)],
        disconnected=[channel for channel in channels.data if is_disconnected(channel)],
    )


def _with_modes(parts: DemoParts, channels: Sequence[Channel]) -> DemoParts:
    """Say whether the demo model answers a real number, and whether one goes without replies."""
    linked = (each for each in channels if each.active and is_linked(each))
    allowed = [may_demo_model_answer(each) for each in linked if each.ai_mode is not AiMode.ASSIST]
    return replace(parts, demo_model=any(allowed), needs_real_model=not all(allowed))
