"""Errors of the order entity."""

from typing import Any

from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Unit
from shared.kernel.errors import Conflict, Detail, Invalid, NotFound
from shared.kernel.exact import Exact


class OrderNotFound(NotFound):
    code = "order_not_found"
    message = "There is no such order."


class BadOrder(Invalid):
    code = "bad_order"
    message = "The order is not valid."


class OrderTooLarge(BadOrder):
    code = "order_too_large"
    message = "An order can be worth at most one trillion. Split it into several orders."


class BadQuantity(Invalid):
    """Quantity out of range; ``data['most']`` is the limit."""

    code = "bad_quantity"
    message = "The quantity must be at least 1 and within the shop's limit."


class BelowMinimum(Conflict):
    """``data`` holds the product's ``name``, its ``minimum`` and the order's ``quantity``."""

    code = "below_minimum"
    message = "The order has less of a product than its minimum quantity."

    def __init__(
        self, detail: str = "", /, *, unit: Unit = NO_UNIT, steps: Exact = 0, **data: Any
    ) -> None:
        super().__init__(detail, **data)
        self.unit = unit
        self.steps: Exact = steps or data.get("quantity", 0)
        """The order's exact quantity, in steps of ``unit``. That in ``data`` has no fraction."""


class LineNotFound(NotFound):
    code = "order_line_not_found"
    message = "This item is not in the order."


class NotForSale(Conflict):
    code = "not_for_sale"
    message = "This product is not for sale."


class OrderNotOpen(Conflict):
    """The order is not a draft; ``data['status']`` is its status."""

    code = "order_not_open"
    message = "This order can no longer be changed."


class OrderIncomplete(Conflict):
    """``data['missing']`` names the missing part."""

    code = "order_incomplete"
    message = "The order is incomplete and cannot be confirmed yet."


class RecapOutdated(Conflict):
    code = "recap_outdated"
    message = "The order has changed since the customer saw the recap, or the recap has expired."


class IllegalOrderTransition(Conflict):
    code = "illegal_order_transition"
    message = "The order cannot move from its current status to the requested one."


class LineAmbiguous(Conflict):
    """``data['lines']`` lists the ids of the variant's lines."""

    code = "which_line"
    message = "This item is on several lines of the order. Name one of the lines."


class OrderNotChangeable(Conflict):
    """``data['reason']`` names the cause."""

    code = "order_not_changeable"
    message = "The order can no longer be changed."


class AdvanceUnpaid(Conflict):
    code = "advance_unpaid"
    message = (
        "Some of this order's money was refunded or used for a replacement before it came."
        " Record that money first."
    )


class CustomerStillOwes(Conflict):
    code = "customer_still_owes"
    message = (
        "The customer still owes a part of this order that the courier did not collect."
        " Record the courier's remittance first."
    )


class RestUnpaid(IllegalOrderTransition):
    """``data['due']`` is the rest, in minor units."""

    code = "rest_unpaid"
    message = (
        "A part of this order is still due."
        " The owner or an admin can record it, or collect it later."
    )


class NoRequestWaiting(Conflict):
    code = "no_request_waiting"
    message = "No request to correct this order is waiting."


class CorrectionWaiting(Conflict):
    code = "correction_waiting"
    message = "The customer has asked for a change. Approve or decline it first."


class CancellationWaiting(CorrectionWaiting):
    message = "The customer has asked to cancel. Cancel or refund the order, or decline it."


def illegal_transition(status: str, target: str) -> IllegalOrderTransition:
    text = Detail(
        "an order that is %(status)s cannot become %(target)s", status=status, target=target
    )
    return IllegalOrderTransition(text, status=status, target=target)


class NoApprovalWaiting(Conflict):
    code = "no_approval_waiting"
    message = "This order no longer waits for approval. It has been decided or changed."
