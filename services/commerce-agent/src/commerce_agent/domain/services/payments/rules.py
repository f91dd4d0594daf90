"""Payment rules: which methods fit an order, and whether received money can be applied to it."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from enum import StrEnum

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.delivery.rules import Coverage
from commerce_agent.domain.value_objects.delivery import Delivery, DeliveryMethod
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.payment_settings import CodRule, PaymentSettings
from commerce_agent.domain.value_objects.payments import PaymentMethod
from shared.kernel.errors import Conflict, Detail
from shared.kernel.money import Money


class PaymentMethodUnavailable(Conflict):
    """``data['reason']`` is an `Obstacle`, and ``data['choices']`` lists the other methods."""

    code = "payment_method_unavailable"
    message = "This payment method cannot be used for this order."


class Obstacle(StrEnum):
    """Why an order cannot be paid by a method."""

    SWITCHED_OFF = "switched_off"
    NO_PROVIDER = "no_provider_account"
    PICK_UP_ONLY = "pick_up_only"
    SHIPPING_ONLY = "shipping_only"
    OVER_LIMIT = "over_cod_limit"
    OUTSIDE_AREA = "outside_cod_area"
    UNCLEAR_ADDRESS = "address_lacks_city_or_district"
    COURIER_TAKES_NO_CASH = "courier_service_collects_no_cash"
    NEEDS_DEPOSIT = "deposit_must_be_paid_first"


@dataclass(frozen=True, slots=True)
class PaymentChoices:
    """The shop's methods, in its order, each with what keeps it from one order."""

    obstacles: Mapping[PaymentMethod, Obstacle | None]

    @classmethod
    def of(
        cls,
        settings: PaymentSettings,
        delivery: Delivery,
        total: Money,
        *,
        has_provider: bool,
        needs_deposit: bool = False,
    ) -> PaymentChoices:
        """Assess the methods for an order whose ``total`` has no payment fee or unique amount."""
        obstacles = {each: _obstacle(each, settings, delivery, total) for each in settings.methods}
        has_other = any(not (each.needs_provider or found) for each, found in obstacles.items())
        if has_other and not has_provider:  # without another, staff are asked to collect
            obstacles |= {each: Obstacle.NO_PROVIDER for each in obstacles if each.needs_provider}
        matching = [each for each, found in obstacles.items() if found is None]
        if needs_deposit and not all(each.is_paid_at_hand_over for each in matching):
            obstacles |= {
                each: Obstacle.NEEDS_DEPOSIT for each in matching if each.is_paid_at_hand_over
            }
        return cls(obstacles)

    @property
    def available(self) -> list[PaymentMethod]:
        return [method for method, obstacle in self.obstacles.items() if obstacle is None]

    def obstacle(self, method: PaymentMethod) -> Obstacle | None:
        return self.obstacles.get(method, Obstacle.SWITCHED_OFF)

    def choose(self, wanted: PaymentMethod | None) -> PaymentMethod:
        """Return the wanted method if it fits, or else the shop's first that does.

        Raises:
            PaymentMethodUnavailable: none fits.
        """
        if not self.available:
            raise self.unavailable_error(next(iter(self.obstacles)))
        return wanted if wanted in self.available else self.available[0]

    def unavailable_error(self, method: PaymentMethod) -> PaymentMethodUnavailable:
        obstacle = str(self.obstacle(method))
        return PaymentMethodUnavailable(
            Detail(
                "This order cannot be paid by %(method)s: %(obstacle)s.",
                method=method,
                obstacle=obstacle.replace("_", " "),
            ),
            reason=obstacle,
            choices=[each.value for each in self.available],
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class PaymentOffer:
    """What a recap says about paying, beside the order's own method."""

    settings: PaymentSettings
    alternatives: tuple[PaymentMethod, ...] = ()
    refused: tuple[PaymentMethod, Obstacle] | None = None
    """The method that the customer wanted, and why the order has another."""


def switched_off(settings: PaymentSettings) -> PaymentMethodUnavailable:
    """Build the error for a method that the shop does not offer."""
    return PaymentMethodUnavailable(
        "The shop does not offer this way to pay.",
        reason=Obstacle.SWITCHED_OFF.value,
        choices=[each.value for each in settings.methods],
    )


def for_delivery(method: PaymentMethod | None, delivery: Delivery) -> PaymentMethod | None:
    """Turn cash into COD for a parcel, and the reverse: customers use either word for both."""
    if method is None or not method.is_paid_at_hand_over:
        return method
    return PaymentMethod.CASH if delivery.method is DeliveryMethod.PICK_UP else PaymentMethod.COD


def max_unique_amount(currency: str) -> int:
    return 999 if currency == "IDR" else 99


def unique_amount(total: Money, taken: Collection[int], *, seed: int) -> int:
    """Return a suffix that gives a total outside ``taken``, or zero if all are in use.

    The search starts at ``seed``, so a recap that is shown again keeps its suffix.
    """
    count = max_unique_amount(total.currency)
    suffixes = ((seed + step) % count + 1 for step in range(count))
    return next((each for each in suffixes if total.amount + each not in taken), 0)


def _obstacle(
    method: PaymentMethod, settings: PaymentSettings, delivery: Delivery, total: Money
) -> Obstacle | None:
    if for_delivery(method, delivery) is not method:
        return Obstacle.PICK_UP_ONLY if method is PaymentMethod.CASH else Obstacle.SHIPPING_ONLY
    return _cod_obstacle(settings.cod, delivery, total) if method is PaymentMethod.COD else None


def _cod_obstacle(rule: CodRule, delivery: Delivery, total: Money) -> Obstacle | None:
    if rule.limit is not None and total.amount > rule.limit:
        return Obstacle.OVER_LIMIT
    if not delivery.can_collect_cash:
        return Obstacle.COURIER_TAKES_NO_CASH
    coverage = rule.area.match(delivery) if rule.area else Coverage.INSIDE
    if coverage is Coverage.INSIDE:
        return None
    return Obstacle.OUTSIDE_AREA if coverage is Coverage.OUTSIDE else Obstacle.UNCLEAR_ADDRESS


class PaymentIssue(StrEnum):
    """A payment problem that staff must handle. The values appear in tickets' source keys."""

    UNDERPAID = "underpaid"
    OVERPAID = "overpaid"
    SURPLUS = "surplus"
    """Staff recorded more than the total: the order is paid, and the rest is owed."""
    UNAPPLIED = "unapplied"
    """Staff recorded money that pays no order, or took it off one."""
    WRONG_CURRENCY = "wrong_currency"
    PAID_TWICE = "paid_twice"
    COUNTED_TWICE = "counted_twice"
    """Money without an order equals a later receipt of another customer."""
    PAID_AFTER_CANCELLATION = "paid_after_cancellation"
    """Also for an order that expired and was then replaced by a changed one."""
    PAID_THOUGH_CALLED_OFF = "paid_though_called_off"
    """The payment arrived before a pending cancellation completed."""
    PAID_AFTER_EXPIRY = "paid_after_expiry"
    """Paid after the order expired, and its stock is sold out."""
    VOUCHER_USED_UP = "voucher_used_up"
    """Paid after the order expired, and another order has taken its voucher's use."""
    WRONG_ENVIRONMENT = "wrong_environment"
    """A test payment for a production order, or the reverse."""
    UNKNOWN_REFERENCE = "unknown_reference"
    REVERSED = "reversed"
    REFUNDED_ELSEWHERE = "refunded_elsewhere"
    REFUNDED_TWICE = "refunded_twice"
    """Refunded manually and then also by the provider."""
    DISPUTED = "disputed"
    PROVIDER_SILENT = "provider_silent"
    PROVIDER_REFUSES = "provider_refuses"
    REFUND_REFUSED = "refund_refused"
    REFUND_WITHOUT_AMOUNT = "refund_without_amount"
    """The provider reports a partial refund without an amount."""
    UNCONFIRMED = "unconfirmed"
    """The provider reported money, and its status does not confirm it."""
    UNREADABLE = "unreadable"
    """The provider answered something that could not be interpreted."""


def find_payment_issue(
    order: Order, money: Money, asked: Money | None = None
) -> PaymentIssue | None:
    """Return the reason a payment cannot be applied to the order, or ``None`` if it can.

    Only exactly what was ``asked`` is accepted, by default the total. An expired order may still be
    paid; the caller checks its stock.
    """
    if money.currency != order.total.currency:
        return PaymentIssue.WRONG_CURRENCY
    expected = (order.total if asked is None else asked).amount
    if money.amount != expected:
        return PaymentIssue.UNDERPAID if money.amount < expected else PaymentIssue.OVERPAID
    if order.status in (OrderStatus.CONFIRMED, OrderStatus.EXPIRED):
        return PaymentIssue.OVERPAID if money.amount > order.outstanding.amount else None
    if order.status in (OrderStatus.CANCELLED, OrderStatus.REFUNDED):
        return PaymentIssue.PAID_AFTER_CANCELLATION
    return PaymentIssue.PAID_TWICE
