"""The stages of an order, the actions on it, and the rights that they need."""

from enum import Flag, StrEnum, auto


class Stage(StrEnum):
    """An order's progress, from its status, its goods and its money together."""

    BASKET = "basket"
    AWAITING_PAYMENT = "awaiting_payment"
    AWAITING_DEPOSIT = "awaiting_deposit"
    CHECKING_PROOF = "checking_proof"
    TO_PREPARE = "to_prepare"
    PREPARING = "preparing"
    READY_FOR_PICK_UP = "ready_for_pick_up"
    SHIPPED = "shipped"
    DELIVERED_UNPAID = "delivered_unpaid"
    RETURN_RECEIVED = "return_received"
    """A return has covered what was due, and is not completed yet."""
    COMPLETED = "completed"
    CANCELLING = "cancelling"
    """Cancelled as soon as it is certain that nothing was paid."""
    CANCELLED = "cancelled"
    EXPIRED = "expired"
    RETURNED = "returned"
    """Refused or never collected."""
    REFUNDED = "refunded"
    REVERSED = "reversed"

    @property
    def is_to_pack(self) -> bool:
        return self in (Stage.TO_PREPARE, Stage.PREPARING)

    @property
    def goes_ahead(self) -> bool:
        """True once the shop may work on the order, unless it has been called off or undone."""
        has_left = (Stage.SHIPPED, Stage.DELIVERED_UNPAID, Stage.RETURN_RECEIVED, Stage.COMPLETED)
        return self.is_to_pack or self is Stage.READY_FOR_PICK_UP or self in has_left


class Action(StrEnum):
    """Something that staff, a program or the customer can do to an order."""

    EDIT_BASKET = "edit_basket"
    APPROVE_PROOF = "approve_proof"
    REJECT_PROOF = "reject_proof"
    DISMISS_PROOF = "dismiss_proof"
    RECORD_PAYMENT = "record_payment"
    REQUEST_PAYMENT = "request_payment"
    REQUEST_REST = "request_rest"
    PREPARE = "prepare"
    SHIP = "ship"
    DELIVER = "deliver"
    HAND_OVER = "hand_over"
    COLLECT_LATER = "collect_later"
    WAIVE = "waive"
    CHANGE = "change"
    CORRECT = "correct"
    APPROVE_REQUEST = "approve_request"
    DECLINE_REQUEST = "decline_request"
    REQUEST_RETURN = "request_return"
    COMPLETE_RETURN = "complete_return"
    REFUND = "refund"
    TAKE_BACK = "take_back"
    CANCEL = "cancel"
    REQUEST_CHANGE = "request_change"
    REQUEST_CANCELLATION = "request_cancellation"


class Rights(Flag):
    """A caller's rights on orders."""

    NONE = 0
    FULFIL = auto()
    MANAGE = auto()
    WRITE = FULFIL | MANAGE
    RECORD_MONEY = auto()
    TAKE_CASH = auto()
    CHECK_PROOFS = auto()
    REFUND = auto()
    STAFF = WRITE | RECORD_MONEY | TAKE_CASH | CHECK_PROOFS | REFUND
    CUSTOMER = auto()
