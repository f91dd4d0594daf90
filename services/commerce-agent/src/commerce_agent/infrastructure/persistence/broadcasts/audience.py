"""The SQL that selects an audience from ``customers k``."""

from dataclasses import asdict
from typing import Any, Final

from commerce_agent.domain.services.broadcasts.limits import Reach
from commerce_agent.domain.value_objects.audience import Audience
from commerce_agent.domain.value_objects.order_status import PAID_STATUSES
from shared.channels.capabilities import kinds_with
from shared.kernel.ids import ChannelId
from shared.persistence.current_number import FROM_CURRENT_NUMBER
from shared.persistence.metadata import sql_list

HAS_CONSENT: Final = "(k.marketing_consent_at IS NOT NULL AND NOT k.opted_out AND NOT k.blocked)"
IS_PAID: Final = f"o.status IN ({sql_list(PAID_STATUSES)}) AND NOT o.is_test"

_CHATS: Final = "conversations c WHERE c.tenant_id = :tenant AND c.customer_id = k.id"


def _wrote(*, within: str | None = None, on_channel: bool = False) -> str:
    """Build the condition that the customer has written, perhaps within an SQL interval."""
    # a message is received after it was sent, and only received_at is indexed
    recently = (
        f"AND m.received_at > (SELECT platform_now() - {within})"
        f" AND m.sent_at > (SELECT platform_now() - {within})"
    )
    return f"""EXISTS (
        SELECT FROM {_CHATS} {"AND c.channel_id = :channel" if on_channel else ""} AND EXISTS (
            SELECT FROM messages m WHERE m.tenant_id = :tenant AND m.conversation_id = c.id
              {f"AND {FROM_CURRENT_NUMBER}" if on_channel else ""}
              AND m.direction = 'in' AND m.kind = 'message' {recently if within else ""}))
    """  # noqa: S608 - constants


_FILTERS: Final = {
    "label_ids": f"""EXISTS (
        SELECT FROM {_CHATS} AND EXISTS (
            SELECT FROM conversation_labels l
            WHERE l.tenant_id = :tenant AND l.conversation_id = c.id AND l.removed_at IS NULL
              AND l.label_id = ANY(CAST(:label_ids AS uuid[]))))
    """,  # noqa: S608 - constants
    "product_ids": f"""EXISTS (
        SELECT FROM orders o JOIN order_lines l ON l.tenant_id = :tenant AND l.order_id = o.id
        WHERE o.tenant_id = :tenant AND o.customer_id = k.id AND {IS_PAID}
          AND l.product_id = ANY(CAST(:product_ids AS uuid[])))
    """,
    "min_orders": "k.total_orders >= :min_orders",
    "max_orders": "k.total_orders <= :max_orders",
    "min_spent": "k.total_spent >= :min_spent",
    "wrote_within_days": _wrote(within="make_interval(days => :wrote_within_days)"),
    "silent_for_days": "NOT " + _wrote(within="make_interval(days => :silent_for_days)"),
}
_HAS_ADDRESS: Final = (
    f"(k.phone IS NOT NULL OR EXISTS (SELECT FROM {_CHATS} AND c.channel_id = :channel))"
)
# A simulated customer's number is made up, and may belong to a stranger.
_IS_REAL: Final = f"""NOT EXISTS (
    SELECT FROM {_CHATS} HAVING bool_and(c.channel_id IN (
        SELECT id FROM channels WHERE tenant_id = :tenant AND kind = ANY(:simulated))))
"""  # noqa: S608 - constants


def audience_sql(
    channel_id: ChannelId, audience: Audience, reach: Reach
) -> tuple[str, str, dict[str, Any]]:
    """Build the conditions for matching and for being reachable, and their parameters."""
    values = {name: value for name, value in asdict(audience).items() if value not in (None, ())}
    matches = " AND ".join(["k.tenant_id = :tenant", *(_FILTERS[name] for name in values)])
    values["channel"] = channel_id
    if not reach.needs_prior_message:
        values["simulated"] = kinds_with(lambda capabilities: capabilities.simulated)
        return matches, f"({_HAS_ADDRESS} AND {_IS_REAL})", values
    if reach.within is None:
        return matches, _wrote(on_channel=True), values
    values["window"] = reach.within
    return matches, _wrote(within="CAST(:window AS interval)", on_channel=True), values
