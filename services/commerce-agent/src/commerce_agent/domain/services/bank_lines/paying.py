"""The rules by which a bank line pays an order by itself."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Final

from commerce_agent.domain.entities.bank_line import BankLine
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.payments.unique_codes import coded_amounts
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.payments import PaymentMethod

_READ_BEFORE_ORDER: Final = timedelta(minutes=20)
"""A little more than the time between two of a feed's regular readings."""
_PAID_AFTER_EXPIRY: Final = timedelta(days=1)


@dataclass(frozen=True, slots=True, kw_only=True)
class Claimant:
    """An order or a basket whose customer may transfer a certain amount."""

    id: OrderId
    customer_id: CustomerId
    status: OrderStatus
    confirmed_at: datetime | None


def sole_claimant(claimants: Sequence[Claimant]) -> Claimant | None:
    """Return the only order that awaits an amount, or else the only expired one that did.

    There is none if another customer may have sent the amount.
    """
    confirmed = [each for each in claimants if each.status is OrderStatus.CONFIRMED]
    awaiting = confirmed or [each for each in claimants if each.status is OrderStatus.EXPIRED]
    customers = {each.customer_id for each in claimants}
    return awaiting[0] if len(awaiting) == 1 and len(customers) == 1 else None


def may_be_transfer(line: BankLine) -> bool:
    """Check whether the matcher may take a line for a customer's transfer."""
    is_whole = line.amount == line.whole_amount
    return line.is_open_to_matcher and line.is_credit and is_whole and line.origin is None


def is_not_older(line: BankLine, confirmed_at: datetime | None) -> bool:
    """Check for proof that a line is not older than an order. A bank's times are whole seconds."""
    if line.not_before is None or confirmed_at is None:
        return False
    return line.not_before >= confirmed_at.replace(microsecond=0)


def awaits_transfer(order: Order) -> bool:
    return (
        order.status is OrderStatus.CONFIRMED
        and order.awaits_payment
        and order.payment_method is PaymentMethod.BANK_TRANSFER
    )


def pays_by_itself(
    line: BankLine, order: Order, tenant: Tenant, account_number: str, *, at: datetime
) -> bool:
    """Check a line against the only order that awaits its amount."""
    settings = tenant.payment_settings
    offered = [account.number for account in settings.bank_accounts]
    return (
        may_be_transfer(line)
        and (awaits_transfer(order) or _takes_late_transfer(order, at))
        and account_number in offered
        and line.whole_amount in coded_amounts(order)
        and (is_not_older(line, order.confirmed_at) or _was_just_absent(line, order))
        # A receipt for it may be among what the restore has lost.
        and not tenant.awaits_review(order.confirmed_at)
    )


def _takes_late_transfer(order: Order, at: datetime) -> bool:
    """Check for an order that has just expired. Booking finds out whether its stock is there."""
    if not (order.has_expired and order.is_payable):
        return False
    since = order.expires_at or order.proof_at  # a late proof has reserved the stock again
    is_recent = since is not None and at - since <= _PAID_AFTER_EXPIRY
    return is_recent and order.payment_method is PaymentMethod.BANK_TRANSFER


def _was_just_absent(line: BankLine, order: Order) -> bool:
    """Check that the bank lacked a line shortly before the order, and nothing shows it is older."""
    if line.booked_at or order.confirmed_at is None:
        return False
    is_read_later = line.created_at >= order.confirmed_at
    return is_read_later and is_not_older(line, order.confirmed_at - _READ_BEFORE_ORDER)
