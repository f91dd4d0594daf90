"""Voucher entity: a code that gives a discount, within dates and limits."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum
from typing import Final, NamedTuple

from commerce_agent.domain.entities.orders.line import OrderLine
from commerce_agent.domain.value_objects.ids import VoucherId
from commerce_agent.domain.value_objects.pricing import AppliedVoucher, Discount
from shared.kernel import limits
from shared.kernel.errors import Conflict, Invalid, NotFound
from shared.kernel.events import Aggregate
from shared.kernel.ids import TenantId

MAX_USES: Final = 10**9
_CODE: Final = re.compile(rf"[A-Z0-9][A-Z0-9_-]{{0,{limits.VOUCHER_CODE - 2}}}[A-Z0-9]")


class VoucherNotFound(NotFound):
    code = "voucher_not_found"
    message = "There is no such voucher."


class BadVoucherCode(Invalid):
    code = "bad_voucher_code"
    message = "A code has 2 to 32 letters or digits, with hyphens or underscores only between them."


class BadVoucherDates(Invalid):
    code = "bad_voucher_dates"
    message = "A voucher must end after it starts."


class BadVoucherLimit(Invalid):
    code = "bad_voucher_limit"
    message = "A limit must be at least 1, and not below the uses so far."


class VoucherCodeTaken(Conflict):
    code = "voucher_code_taken"
    message = "The shop already has a voucher with this code."


class VoucherInUse(Conflict):
    code = "voucher_in_use"
    message = "Orders were placed with this voucher. Switch it off instead."


class VoucherRefused(Conflict):
    """The voucher exists, but this order cannot use it. Each subclass is one reason."""

    code = "voucher_refused"
    message = "This voucher cannot be used for this order."


class VoucherNotStarted(VoucherRefused):
    code = "voucher_not_started"
    message = "This voucher is not valid yet."


class VoucherEnded(VoucherRefused):
    code = "voucher_ended"
    message = "This voucher is no longer valid."


class VoucherUsedUp(VoucherRefused):
    code = "voucher_used_up"
    message = "This voucher has been used up."


class VoucherAlreadyUsed(VoucherRefused):
    code = "voucher_already_used"
    message = "This customer has already used this voucher as often as allowed."


class VoucherNotForProducts(VoucherRefused):
    code = "voucher_not_for_products"
    message = "This voucher is not valid for any product in the order."


class BelowMinimumSpend(VoucherRefused):
    """``data['min_spend']`` and ``data['missing']`` are in minor units."""

    code = "voucher_min_spend"
    message = "The order is below this voucher's minimum spend."


class VoucherStatus(StrEnum):
    ACTIVE = "active"
    SCHEDULED = "scheduled"
    ENDED = "ended"
    USED_UP = "used_up"
    OFF = "off"


class Uses(NamedTuple):
    """The number of orders that hold a use of a voucher."""

    total: int = 0
    by_customer: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class VoucherTerms:
    """What a voucher gives, when and how often. Raises `BadVoucherDates`, `BadVoucherLimit`."""

    discount: Discount
    starts_at: datetime | None = None
    ends_at: datetime | None = None
    """The first moment at which it is no longer valid."""
    max_uses: int | None = None
    max_uses_per_customer: int | None = None
    active: bool = True
    public: bool = False
    """True if the agent may offer it to any customer."""

    def __post_init__(self) -> None:
        if self.starts_at and self.ends_at and self.ends_at <= self.starts_at:
            raise BadVoucherDates
        uses = (self.max_uses, self.max_uses_per_customer)
        if any(each is not None and not 1 <= each <= MAX_USES for each in uses):
            raise BadVoucherLimit

    def limit_error(self, uses: Uses) -> type[VoucherRefused] | None:
        """Return the error for one more use, if a limit is reached."""
        if _is_reached(self.max_uses, uses.total):
            return VoucherUsedUp
        if _is_reached(self.max_uses_per_customer, uses.by_customer):
            return VoucherAlreadyUsed
        return None


class Voucher(Aggregate):
    """A shop's voucher. Its code never changes, because orders and reports name it."""

    id: VoucherId
    tenant_id: TenantId
    code: str
    terms: VoucherTerms
    version: int = 1

    @property
    def applied(self) -> AppliedVoucher:
        """What an order keeps of this voucher."""
        return AppliedVoucher(id=self.id, code=self.code, discount=self.terms.discount)

    def change(self, terms: VoucherTerms, *, uses: int) -> None:
        """Replace the terms. Placed orders keep theirs. Raises `BadVoucherLimit`."""
        if terms.max_uses is not None and terms.max_uses < uses:
            raise BadVoucherLimit(uses=uses)
        self.terms = terms

    def status(self, uses: int, at: datetime) -> VoucherStatus:
        terms = self.terms
        if not terms.active:
            return VoucherStatus.OFF
        if terms.ends_at and at >= terms.ends_at:
            return VoucherStatus.ENDED
        if terms.starts_at and at < terms.starts_at:
            return VoucherStatus.SCHEDULED
        return VoucherStatus.USED_UP if _is_reached(terms.max_uses, uses) else VoucherStatus.ACTIVE

    def require_valid(self, uses: Uses, at: datetime) -> None:
        """Check the dates and the limits for one more use. Raises `VoucherRefused`."""
        status = self.status(uses.total, at)
        if status is VoucherStatus.SCHEDULED:
            raise VoucherNotStarted
        if status in (VoucherStatus.OFF, VoucherStatus.ENDED):
            raise VoucherEnded
        self.require_use_left(uses)

    def require_use_left(self, uses: Uses) -> None:
        """Check the limits alone. Raises `VoucherUsedUp`, `VoucherAlreadyUsed`."""
        if error := self.terms.limit_error(uses):
            raise error

    def require_earned_by(self, lines: Sequence[OrderLine]) -> None:
        """Check the basket. Raises `VoucherNotForProducts`, `BelowMinimumSpend`."""
        discount = self.terms.discount
        if discount.product_ids and not any(map(discount.covers, lines)):
            raise VoucherNotForProducts
        if (missing := discount.min_spend - discount.spend(lines)) > 0:
            raise BelowMinimumSpend(min_spend=discount.min_spend, missing=missing)


def normalize_code(typed: str) -> str:
    """Return a code in capitals and without spaces, so that ``kopi 20`` finds ``KOPI20``."""
    return "".join(typed.split()).upper()


def parse_code(typed: str) -> str:
    """Return the code for a new voucher. Raises `BadVoucherCode`."""
    code = typed.strip().upper()
    if not _CODE.fullmatch(code):
        raise BadVoucherCode
    return code


def _is_reached(limit: int | None, uses: int) -> bool:
    return limit is not None and uses >= limit
