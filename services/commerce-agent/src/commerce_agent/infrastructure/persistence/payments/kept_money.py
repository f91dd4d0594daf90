"""The SQL condition for money that staff keep for a customer's next purchase."""

from typing import Final

from sqlalchemy import ColumnElement, Text, and_, cast, exists

from commerce_agent.application.services.payments.escalations import KEPT
from commerce_agent.domain.services.payments.rules import PaymentIssue
from commerce_agent.domain.value_objects.ticket_status import UNSOLVED
from commerce_agent.infrastructure.persistence.payments.tables import payments
from commerce_agent.infrastructure.persistence.tickets.tables import tickets


def _has_ticket(cause: str, *where: ColumnElement[bool]) -> ColumnElement[bool]:
    """Match a payment that has the ticket of this cause."""
    key = "payment " + cast(payments.c.id, Text) + f" {cause}"
    is_own = (tickets.c.tenant_id == payments.c.tenant_id) & (tickets.c.source_key == key)
    return exists().where(is_own, *where).correlate(payments)


IS_KEPT: Final = and_(
    payments.c.refund_asked <= payments.c.refunded,
    _has_ticket(KEPT, tickets.c.status.not_in(UNSOLVED)),
    ~_has_ticket(PaymentIssue.UNAPPLIED),
)
"""The SQL form of `is_kept`."""
