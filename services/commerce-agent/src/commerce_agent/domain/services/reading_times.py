"""The time at which a chat is read unless it is requested sooner."""

from datetime import datetime, timedelta
from typing import Final

from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.proposals.transcript import Lines
from commerce_agent.domain.services.quiet_hours import evening_of, shop_offset
from commerce_agent.domain.value_objects.tenants.service_rules import DEFAULT_SLA_TARGETS
from commerce_agent.domain.value_objects.ticket_status import TicketPriority

CLOSING_PERIOD: Final = timedelta(days=1)
"""A message that comes later than this after the shop's last one begins a new exchange."""
ENDED_AFTER: Final = timedelta(minutes=15)
"""A chat that the AI answered has ended once it is quiet for this long."""
_LEAD_TIME: Final = timedelta(minutes=10)
"""Lets the readings end before the alert that depends on them."""
_EVENING_SPREAD: Final = timedelta(minutes=10)


def before_evening_alert(tenant: Tenant, at: datetime) -> datetime:
    evening = evening_of(tenant, at)
    if evening <= at:
        evening = evening_of(tenant, at + timedelta(days=1))
    return evening - _LEAD_TIME - shop_offset(tenant, _EVENING_SPREAD)


def before_overdue(tenant: Tenant, waiting_since: datetime) -> datetime:
    sla = tenant.sla
    target = sla.targets.get(TicketPriority.HIGH, DEFAULT_SLA_TARGETS[TicketPriority.HIGH])
    return sla.hours.after(waiting_since, target.first_reply) - _LEAD_TIME


def may_close_chat(recent: Lines) -> bool:
    """Check whether the customer's last messages follow the shop's, without a question or a file.

    Only then is a reading likely to find that they need no reply.
    """
    for line in reversed(recent):
        if line.by != "customer":
            return True
        if line.has_file or "?" in line.text:
            return False
    return False
