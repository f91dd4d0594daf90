"""The definition of open work. Home, badges, tabs, alerts and reports read only this.

To add a kind, define a `WorkKind` in this package and name it in `KINDS`. Its query runs often, so
an index must find its few rows among all of the shop's. One cause is one item: a chat is of the
first kind that fits it, and a ticket that stands for an item of another kind is left out.
"""

from typing import Final

from commerce_agent.infrastructure.persistence.work.kinds.chats import (
    AGREED_ORDERS,
    ANSWERS,
    CHATS,
    DEALS,
    MODEL_FAILURES,
    PERSONAL_CHATS,
    PROPOSALS,
    STRANGERS,
)
from commerce_agent.infrastructure.persistence.work.kinds.money import (
    CASH,
    DEBTS,
    KEPT_MONEY,
    LATE_PAYOUTS,
    PAYMENT_QUESTIONS,
    PROOFS,
    REFUNDS,
    TRANSFERS,
    UNPAID_SALES,
)
from commerce_agent.infrastructure.persistence.work.kinds.orders import (
    APPROVALS,
    FAILED_BOOKINGS,
    HAND_OVERS,
    LATER_ORDERS,
    PARCELS,
    PICK_UPS,
    REQUESTS,
    RETURNS,
    TO_PREPARE,
    TODAYS_SALES,
)
from commerce_agent.infrastructure.persistence.work.kinds.tickets import (
    checks_besides,
    tickets_besides,
)

_ABOVE_TICKETS: Final = (
    *(MODEL_FAILURES, CHATS, ANSWERS, DEALS, APPROVALS, AGREED_ORDERS),
    *(PROOFS, TRANSFERS, PAYMENT_QUESTIONS, REQUESTS),
    *(FAILED_BOOKINGS, TO_PREPARE, PARCELS, PICK_UPS),
    *(RETURNS, REFUNDS, DEBTS, LATE_PAYOUTS),
)
_BELOW_TICKETS: Final = (
    *(PROPOSALS, HAND_OVERS, PERSONAL_CHATS),
    *(TODAYS_SALES, LATER_ORDERS, CASH, UNPAID_SALES, KEPT_MONEY, STRANGERS),
)
TICKETS: Final = tickets_besides(*_ABOVE_TICKETS, *_BELOW_TICKETS)
CHECKS: Final = checks_besides(*_ABOVE_TICKETS, *_BELOW_TICKETS)
KINDS: Final = (*_ABOVE_TICKETS, TICKETS, CHECKS, *_BELOW_TICKETS)
"""In the order of Home."""
