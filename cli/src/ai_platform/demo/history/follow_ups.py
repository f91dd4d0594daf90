"""Chooses the history's sales that follow a basket reminder, and those that are rated."""

from datetime import datetime, timedelta
from itertools import cycle
from typing import Any, Final

from ai_platform.demo.history.plan import Visit
from ai_platform.demo.shop import kopi_braga
from commerce_agent.domain.services.customer_texts.follow_ups import DEFAULT_TEXTS, render_follow_up
from commerce_agent.domain.value_objects.follow_up_rules import DEFAULT_RULES, FollowUpKind
from commerce_agent.domain.value_objects.order_status import OrderStatus

BASKET_PAUSE: Final = timedelta(minutes=70)
"""How much earlier the chat of a recovered sale begins."""


class FollowUpPlan:
    def __init__(self) -> None:
        self._recovered = cycle((True, False, False, False, False))
        self._scores = cycle((5, 5, None, 4, 5, 3, 5, None, 4, 5, 5, 2, 4))

    def is_recovered(self, visit: Visit, now: datetime) -> bool:
        return _fits_follow_ups(visit, now) and next(self._recovered)

    def rating(self, visit: Visit, now: datetime) -> int | None:
        return next(self._scores) if _fits_follow_ups(visit, now) else None

    def row(self, visit: Visit, kind: FollowUpKind, *, sent_at: datetime) -> dict[str, Any]:
        """Return the columns of a follow-up that was sent for the visit's order."""
        assert visit.order is not None
        values = {
            "name": visit.customer.name,
            "shop": kopi_braga().name,
            "number": visit.order.number,
            "items": "\n".join(f"{line.quantity} × {line.name}" for line in visit.order.lines),
        }
        return {
            "kind": kind.value,
            "state": "queued",
            "order_id": visit.order.id,
            "text": render_follow_up(kind, DEFAULT_TEXTS[kind]["id"], values, "id"),
            **dict.fromkeys(("created_at", "planned_at"), sent_at - DEFAULT_RULES[kind].delay),
            **dict.fromkeys(("due_at", "queued_at"), sent_at),
            **dict.fromkeys(("rating", "rated_at")),
        }


def _fits_follow_ups(visit: Visit, now: datetime) -> bool:
    """Check for a delivered sale whose follow-ups fall outside quiet hours and later visits."""
    is_past = now - visit.at > timedelta(days=2)
    return visit.outcome is OrderStatus.DELIVERED and is_past and 9 <= visit.at.hour < 18
