"""The kinds of sale, and the one table of their rules."""

from dataclasses import dataclass
from enum import StrEnum
from typing import Final


@dataclass(frozen=True, slots=True)
class SaleRules:
    expires: bool
    """Unpaid, it loses its stock at a deadline."""
    notifies: bool
    """The customer gets messages about it from the start, unless staff make it silent."""
    is_packed: bool
    """It is work for packing as soon as it may be sent, and can become overdue."""
    counts_as_sale: bool
    """It has goods, and counts in sales, profit and the customer's purchases."""
    takes_limits: bool
    """The shop's limit on the quantity of a line applies."""
    takes_charges: bool
    """The shop's payment methods, fees and limit of unpaid orders apply, except at the counter."""


class SaleKind(StrEnum):
    """The origin of an order, which `Order.kind` derives from its stored fields.

    Selling at the counter is no kind: it is a `Checkout` of a staff order or a recorded sale.

    A new kind is also derived in SQL, in ``persistence/orders/sale_kinds.py``. One that does not
    expire needs a migration of the constraint ``hold_ends``.
    """

    CHAT = "chat"
    """The customer said yes to a recap in the chat."""
    STAFF = "staff"
    """Staff or a program placed it, on the shop's terms."""
    RECORDED = "recorded"
    """Staff agreed it with the customer themselves, on their own terms."""
    OPENING_BALANCE = "opening_balance"
    """A debt from before the shop's books."""

    @property
    def rules(self) -> SaleRules:
        return _RULES[self]


# fmt: off
_RULES: Final = {
    #                                   expires notifies packed sale   limits charges
    SaleKind.CHAT:            SaleRules(True,   True,    True,  True,  True,  True),
    SaleKind.STAFF:           SaleRules(True,   True,    True,  True,  True,  True),
    SaleKind.RECORDED:        SaleRules(False,  True,    False, True,  False, False),
    SaleKind.OPENING_BALANCE: SaleRules(False,  False,   False, False, False, False),
}
# fmt: on
