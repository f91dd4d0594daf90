"""The rule that says which parcels a courier's payout settles."""

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime
from itertools import accumulate
from typing import Final

from commerce_agent.domain.entities.payments.courier_payout import (
    BadPayout,
    PayoutTooHigh,
    PayoutTooLow,
)
from commerce_agent.domain.services.delivery.couriers import split_tracking
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.ids import MoneyAccountId, OrderId
from shared.kernel.errors import Detail
from shared.kernel.money import Money

_LIKELY_FEE_PERCENT: Final = 25
_RATE_STEPS: Final = 200
"""A round rate is a multiple of half a percent."""


@dataclass(frozen=True, slots=True, kw_only=True)
class CodParcel:
    """A COD parcel that has left the shop, and whose money has not reached it."""

    order_id: OrderId
    number: str
    tracking: str
    customer_name: str | None
    amount: Money
    """What the courier holds, or will collect."""
    courier_account_id: MoneyAccountId | None
    collected_at: datetime | None
    """``None``, like the courier's account, while it is on the road."""


@dataclass(frozen=True, slots=True)
class CourierPosition:
    """A courier's parcels, the oldest first, and the balance of its account at the same moment."""

    parcels: Sequence[CodParcel]
    balance: int

    @property
    def paid_ahead(self) -> int:
        """What earlier payouts have left over.

        It is negative if the courier owes more than its parcels, such as an opening balance.
        """
        return total_of(self.parcels) - self.balance


@dataclass(frozen=True, slots=True)
class PayoutPlan:
    parcels: Sequence[CodParcel]
    left_over: int


def plan_payout(courier: CourierPosition, named: Sequence[CodParcel], paid: Money) -> PayoutPlan:
    """Choose the parcels that ``paid``, the amount plus the fee, settles.

    These are the named ones, then the oldest as far as each is fully covered. A named parcel may be
    another courier's, because some services pay out for several.

    Raises `PayoutTooHigh`, `PayoutTooLow`.
    """
    named_ids = {parcel.order_id for parcel in named}
    unnamed = [parcel for parcel in courier.parcels if parcel.order_id not in named_ids]
    held = max(total_of(named) + total_of(unnamed) - courier.paid_ahead, 0)
    if paid.amount > held:
        message = Detail(
            "The courier holds only %(held)s, which is less than the amount plus the fee. If"
            " parcels are not yet marked as delivered, name them.",
            held=format_money(Money(held, paid.currency), "en"),
        )
        raise PayoutTooHigh(message, held=held)

    missing = total_of(named) - paid.amount - max(courier.paid_ahead, 0)
    if missing > 0:
        message = Detail(
            "The named parcels hold %(missing)s more than this. Add it to the fee if the courier"
            " kept it, or name fewer parcels.",
            missing=format_money(Money(missing, paid.currency), "en"),
        )
        raise PayoutTooLow(message, missing=missing)

    settled = list(named)
    left = paid.amount + courier.paid_ahead - total_of(named)
    for parcel in unnamed:
        if parcel.amount.amount > left:
            break
        settled.append(parcel)
        left -= parcel.amount.amount
    return PayoutPlan(settled, left_over=max(left, 0))


def require_whole_parcels(
    courier: CourierPosition, named: Sequence[CodParcel], paid: Money
) -> None:
    """Refuse a payout that would leave money over, and name the fee that best explains it.

    That is the smallest fee with a round rate, or else the smallest. The fee of many parcels can
    be more than one parcel holds.

    Raises `PayoutTooLow`.
    """
    fees = _completing_fees(courier, named, paid.amount)
    if not fees or 0 in fees:
        return
    round_fees = [fee for fee in fees if _has_round_rate(fee, paid.amount, parcels=fees[fee])]
    missing = min(round_fees or fees)
    message = Detail(
        "This is %(missing)s short of whole parcels. Enter what the courier kept as the fee.",
        missing=format_money(Money(missing, paid.currency), "en"),
    )
    raise PayoutTooLow(message, missing=missing, parcels=fees[missing])


def is_likely_fee(fee: int, gross: int) -> bool:
    """Check whether a shortfall is small enough to be offered as a fee. Staff can type any."""
    return fee * 100 <= gross * _LIKELY_FEE_PERCENT


def find_parcels(parcels: Iterable[CodParcel], names: Iterable[str]) -> list[CodParcel]:
    """Return the parcels with these order ids, order numbers or tracking numbers, each once.

    Raises:
        BadPayout: a name fits none, or several.
    """
    by_name: dict[str, set[CodParcel]] = {}
    for parcel in parcels:
        _, waybill = split_tracking(parcel.tracking)
        for name in filter(None, (str(parcel.order_id), parcel.number, parcel.tracking, waybill)):
            by_name.setdefault(_compact(name), set()).add(parcel)

    found: list[CodParcel] = []
    for name in names:
        matches = by_name.get(_compact(name), set())
        if not matches:
            message = Detail(
                "%(name)s is no COD parcel that awaits a payout. Check the number, and whether it"
                " is already paid.",
                name=name,
            )
            raise BadPayout(message, field="parcels")
        if len(matches) > 1:
            message = Detail("Several parcels have the number %(name)s. Name the order.", name=name)
            raise BadPayout(message, field="parcels")
        found += matches
    return list(dict.fromkeys(found))


def total_of(parcels: Iterable[CodParcel]) -> int:
    return sum(parcel.amount.amount for parcel in parcels)


def _completing_fees(
    courier: CourierPosition, named: Sequence[CodParcel], paid: int
) -> dict[int, int]:
    """Map each fee with which ``paid`` covers whole parcels to their number.

    The courier may or may not have deducted what it paid ahead.
    """
    parcels = list(dict.fromkeys((*named, *courier.parcels)))
    max_amount = total_of(parcels) - courier.paid_ahead - paid
    totals = accumulate(parcel.amount.amount for parcel in parcels)
    return {
        fee: count
        for count, total in enumerate(totals, start=1)
        for fee in (total - paid, total - paid - courier.paid_ahead)
        if count >= len(named) and 0 <= fee <= max_amount
    }


def _has_round_rate(fee: int, paid: int, *, parcels: int) -> bool:
    gross = paid + fee
    steps = round(fee * _RATE_STEPS / gross)
    rounding = abs(fee - gross * steps / _RATE_STEPS)
    return rounding < parcels and is_likely_fee(fee, gross)


def _compact(name: str) -> str:
    return re.sub(r"\s", "", name).casefold()
