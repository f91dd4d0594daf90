"""A request to cancel an order."""

from dataclasses import dataclass
from datetime import datetime


@dataclass(frozen=True, slots=True, kw_only=True)
class CancellationRequest:
    """A cancellation that is pending until the order's payment status is known."""

    actor: str
    reason: str
    at: datetime
    notify: bool = False
    """Tell the customer that the shop cancelled the order, once it is cancelled."""
    keep_deposit: bool = False
    """The shop keeps what the order has received."""
