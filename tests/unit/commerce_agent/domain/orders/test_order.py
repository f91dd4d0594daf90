"""The `Order` entity."""

from collections.abc import Callable
from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.basket import MAX_LINES, MAX_QUANTITY, RECAP_TTL
from commerce_agent.domain.entities.orders.errors import (
    BadOrder,
    BadQuantity,
    IllegalOrderTransition,
    LineNotFound,
    NotForSale,
    OrderIncomplete,
    OrderNotOpen,
    OrderTooLarge,
    RecapOutdated,
)
from commerce_agent.domain.entities.orders.line import PriceChange
from commerce_agent.domain.events.order_events import (
    OrderCancelled,
    OrderConfirmed,
    OrderExpired,
    OrderLineSet,
    OrderPaid,
    OrderRefunded,
    OrderRepriced,
    OrderShipped,
    OrderStarted,
)
from commerce_agent.domain.services.pricing import Charge, ChargeKind
from commerce_agent.domain.value_objects.delivery import PICK_UP, Delivery, DeliveryMethod
from commerce_agent.domain.value_objects.ids import VariantId
from commerce_agent.domain.value_objects.order_status import TRANSITIONS, OrderStatus
from commerce_agent.domain.value_objects.orders.selling import Recap
from shared.kernel.errors import DomainError
from shared.kernel.ids import new_id
from shared.kernel.money import CurrencyMismatch, Money
from tests.support.commerce.entities import (
    AT,
    CUSTOMER,
    HOLD,
    MAJORITY,
    RULE,
    TENANT,
    a_draft,
    a_product,
    confirmed,
)


def paid() -> Order:
    order = confirmed()
    order.pay(at=AT)
    order.pull_events()
    return order


def state(order: Order) -> dict[str, Any]:
    return {name: value for name, value in vars(order).items() if name != "_events"}


def refuses(order: Order, error: type[DomainError], verb: Callable[[], object]) -> DomainError:
    """The verb raises this and changes nothing."""
    before = state(order)
    with pytest.raises(error) as caught:
        verb()
    assert state(order) == before
    assert order.pull_events() == []
    return caught.value


def test_new_basket_is_empty_and_records_an_event() -> None:
    order = Order.start(tenant_id=TENANT, customer_id=CUSTOMER, currency="IDR", at=AT)

    assert (order.status, order.lines, order.number) == (OrderStatus.DRAFT, (), None)
    assert order.total == Money(0, "IDR")
    assert order.pull_events() == [
        OrderStarted(tenant_id=TENANT, occurred_at=AT, order_id=order.id, customer_id=CUSTOMER)
    ]


def test_the_same_variant_twice_is_one_line_of_the_sum() -> None:
    product = a_product("KS-1", "KS-2")
    first, second = (variant.id for variant in product.variants)
    order = a_draft(product, quantity=2)

    order.add(product, first, 3, max_quantity=MAJORITY, at=AT)
    order.add(product, second, 1, max_quantity=MAJORITY, at=AT)

    assert [(line.sku, line.quantity) for line in order.lines] == [("KS-1", 5), ("KS-2", 1)]
    assert order.subtotal == Money(150_000, "IDR")
    assert [(e.variant_id, e.quantity) for e in order.pull_events()] == [(first, 5), (second, 1)]


def test_a_line_keeps_the_name_and_price_of_when_it_was_added() -> None:
    product = a_product("KS-1")
    order = a_draft(product)
    variant = product.variants[0].id

    product.rename("Kopi Hitam", at=AT)
    product.set_price(variant, Money(99_000, "IDR"), at=AT)
    order.add(product, variant, 1, max_quantity=MAJORITY, at=AT)

    assert [(line.name, line.unit_price.amount, line.quantity) for line in order.lines] == [
        ("Kopi Susu KS-1", 25_000, 3)
    ]


@pytest.mark.parametrize("quantity", [0, -1, MAJORITY + 1])
def test_a_quantity_out_of_bounds_is_refused(quantity: int) -> None:
    product = a_product()
    order = a_draft(product)
    variant = product.variants[0].id

    error = refuses(
        order,
        BadQuantity,
        lambda: order.set_quantity(variant, quantity, max_quantity=MAJORITY, at=AT),
    )
    assert error.data == {"most": MAJORITY}
    refuses(
        order,
        BadQuantity,
        lambda: order.add(product, variant, quantity, max_quantity=MAJORITY, at=AT),
    )


def test_adding_may_not_go_round_the_largest_quantity() -> None:
    product = a_product()
    order = a_draft(product, quantity=MAJORITY)

    refuses(
        order,
        BadQuantity,
        lambda: order.add(product, product.variants[0].id, 1, max_quantity=MAJORITY, at=AT),
    )


def test_shop_limit_cannot_exceed_the_maximum_quantity() -> None:
    product = a_product()
    order = a_draft(product)

    refuses(
        order,
        BadQuantity,
        lambda: order.set_quantity(
            product.variants[0].id, MAX_QUANTITY + 1, max_quantity=10**9, at=AT
        ),
    )


def test_a_basket_has_a_bound_of_lines() -> None:
    product = a_product(*(f"K-{number}" for number in range(MAX_LINES)))
    order = a_draft(product)
    for variant in product.variants[1:]:
        order.add(product, variant.id, 1, max_quantity=MAJORITY, at=AT)
    order.pull_events()
    other = a_product("X-1")

    refuses(
        order,
        BadOrder,
        lambda: order.add(other, other.variants[0].id, 1, max_quantity=MAJORITY, at=AT),
    )


def test_product_off_sale_or_in_another_currency_cannot_be_added() -> None:
    order = a_draft()
    retired = a_product("R-1")
    retired.retire(at=AT)
    switched_off = a_product("S-1")
    switched_off.change_variant(switched_off.variants[0].id, active=False, at=AT)
    dollars = a_product("D-1", currency="USD")

    for product, error in (
        (retired, NotForSale),
        (switched_off, NotForSale),
        (dollars, CurrencyMismatch),
    ):
        variant = product.variants[0].id
        refuses(
            order,
            error,
            lambda p=product, v=variant: order.add(p, v, 1, max_quantity=MAJORITY, at=AT),
        )


def test_a_line_can_be_changed_and_taken_out() -> None:
    product = a_product()
    order = a_draft(product)
    variant = product.variants[0].id

    order.set_quantity(variant, 7, max_quantity=MAJORITY, at=AT)
    order.set_quantity(variant, 7, max_quantity=MAJORITY, at=AT)
    order.remove(variant, at=AT)

    assert order.lines == ()
    assert [event.quantity for event in order.pull_events() if isinstance(event, OrderLineSet)] == [
        7,
        0,
    ]
    refuses(order, LineNotFound, lambda: order.remove(variant, at=AT))


def test_the_total_is_lines_and_fees() -> None:
    order = a_draft(quantity=2)

    order.show(RULE, at=AT)

    assert order.charges == (
        Charge(ChargeKind.SHIPPING, Money(12_000, "IDR")),
        Charge(ChargeKind.SERVICE, Money(1_000, "IDR")),
    )
    assert order.total == Money(63_000, "IDR")


def test_the_largest_sums_are_exact() -> None:
    product = a_product("KS-1")
    product.set_price(product.variants[0].id, Money(999_999_999_999, "IDR"), at=AT)

    order = a_draft(product, quantity=1)
    order.lines = (replace(order.lines[0], quantity=99_999),)  # as an earlier release allowed

    assert order.subtotal.amount == 99_998_999_999_900_001


def test_a_basket_cannot_exceed_a_trillion() -> None:
    product = a_product("KS-1")
    product.set_price(product.variants[0].id, Money(999_999_999_999, "IDR"), at=AT)

    order = a_draft(product, quantity=1)

    refuses(
        order,
        OrderTooLarge,
        lambda: order.add(product, product.variants[0].id, 1, max_quantity=9, at=AT),
    )
    assert order.subtotal.amount == 999_999_999_999


@pytest.mark.parametrize("missing", ["lines", "delivery"])
def test_nothing_is_shown_while_something_is_missing(missing: str) -> None:
    product = a_product()
    order = a_draft(product)
    if missing == "lines":
        order.remove(product.variants[0].id, at=AT)
    else:
        order.delivery = None
    order.pull_events()

    error = refuses(order, OrderIncomplete, lambda: order.show(RULE, at=AT))
    assert error.data == {"missing": missing}


def test_prices_that_changed_are_taken_over_all_at_once_and_told() -> None:
    product = a_product("KS-1", "KS-2")
    first, second = product.variants
    order = a_draft(product)
    order.add(product, second.id, 1, max_quantity=MAJORITY, at=AT)
    order.show(RULE, at=AT)
    order.pull_events()
    line = order.line(first.id)

    changes = order.reprice({first.id: Money(27_000, "IDR"), second.id: second.price}, at=AT)

    assert changes == (PriceChange(line=line, price=Money(27_000, "IDR")),)
    assert order.subtotal == Money(2 * 27_000 + 25_000, "IDR")
    assert order.shown is None
    assert order.pull_events() == [
        OrderRepriced(
            tenant_id=TENANT,
            occurred_at=AT,
            order_id=order.id,
            customer_id=CUSTOMER,
            variant_ids=(first.id,),
        )
    ]


def test_prices_that_are_the_same_change_nothing_that_was_shown() -> None:
    product = a_product()
    order = a_draft(product)
    shown = order.show(RULE, at=AT)

    assert order.reprice({product.variants[0].id: Money(25_000, "IDR")}, at=AT) == ()
    assert order.shown == shown


def test_a_yes_to_what_was_shown_confirms() -> None:
    order = a_draft()
    shown = order.show(RULE, at=AT)
    later = AT + RECAP_TTL

    order.confirm(shown, number="KB-2603-0042", hold=HOLD, at=later)

    assert (order.status, order.number) == (OrderStatus.CONFIRMED, "KB-2603-0042")
    assert (order.confirmed_at, order.expires_at) == (later, later + HOLD)
    assert order.pull_events() == [
        OrderConfirmed(
            tenant_id=TENANT,
            occurred_at=later,
            order_id=order.id,
            customer_id=CUSTOMER,
            number="KB-2603-0042",
            amount=63_000,
            currency="IDR",
            expires_at=later + HOLD,
        )
    ]


def change_quantity(order: Order) -> None:
    order.set_quantity(order.lines[0].variant_id, 3, max_quantity=MAJORITY, at=AT)


CHANGES: dict[str, Callable[[Order], object]] = {
    "quantity": change_quantity,
    "line gone": lambda order: order.remove(order.lines[0].variant_id, at=AT),
    "address": lambda order: order.set_delivery(
        Delivery(method=DeliveryMethod.SHIPPING, address="Jl. Mawar 1")
    ),
    "pick up": lambda order: order.set_delivery(PICK_UP),
    "note": lambda order: order.set_note("tanpa gula"),
    "price": lambda order: order.reprice({order.lines[0].variant_id: Money(1, "IDR")}, at=AT),
}


@pytest.mark.parametrize("change", CHANGES.values(), ids=CHANGES.keys())
def test_a_yes_counts_for_nothing_after_any_change(change: Callable[[Order], object]) -> None:
    order = a_draft()
    shown = order.show(RULE, at=AT)
    change(order)
    order.pull_events()

    assert order.recap != shown
    refuses(order, RecapOutdated, lambda: order.confirm(shown, number="KB-1", hold=HOLD, at=AT))


def test_a_yes_after_half_an_hour_or_to_something_else_counts_for_nothing() -> None:
    order = a_draft()
    shown = order.show(RULE, at=AT)
    late = AT + RECAP_TTL + timedelta(seconds=1)

    refuses(order, RecapOutdated, lambda: order.confirm(shown, number="KB-1", hold=HOLD, at=late))
    refuses(
        order,
        RecapOutdated,
        lambda: order.confirm(a_draft().recap, number="KB-1", hold=HOLD, at=AT),
    )


def test_order_cannot_be_confirmed_before_its_recap_is_shown() -> None:
    order = a_draft()

    refuses(
        order,
        RecapOutdated,
        lambda: order.confirm(order.recap, number="KB-1", hold=HOLD, at=AT),
    )


def test_a_recaps_code_is_short_readable_and_the_recaps_own() -> None:
    codes = {Recap.of(str(number)).code for number in range(2_000)}

    assert all(len(code) == 4 and code[:2].isalpha() and code[2:].isdigit() for code in codes)
    assert not {"I", "O", "0", "1"} & set("".join(codes))
    assert len(codes) > 1_900
    assert Recap.of("a").code == Recap.of("a").code


def test_a_confirmed_order_is_no_basket_any_more() -> None:
    order = confirmed()
    product = a_product()
    held = order.lines[0].variant_id

    for verb in (
        lambda: order.add(product, product.variants[0].id, 1, max_quantity=MAJORITY, at=AT),
        lambda: order.set_quantity(held, 1, max_quantity=MAJORITY, at=AT),
        lambda: order.remove(held, at=AT),
        lambda: order.set_delivery(PICK_UP),
        lambda: order.set_note("x"),
        lambda: order.reprice({held: Money(1, "IDR")}, at=AT),
        lambda: order.show(RULE, at=AT),
    ):
        error = refuses(order, OrderNotOpen, verb)
        assert error.data == {"status": "confirmed"}


def test_an_order_expires_at_its_time_and_no_sooner() -> None:
    order = confirmed()
    assert order.expires_at is not None

    refuses(
        order,
        IllegalOrderTransition,
        lambda: order.expire(at=AT + HOLD - timedelta(microseconds=1)),
    )
    order.expire(at=AT + HOLD)

    assert order.status is OrderStatus.EXPIRED
    assert [type(event) for event in order.pull_events()] == [OrderExpired]


def test_order_life_cycle_records_its_events() -> None:
    order = confirmed()

    order.pay(at=AT)
    assert order.expires_at is None
    order.prepare(at=AT)
    order.ship(tracking=" JNE  123 ", at=AT)
    order.deliver(at=AT)
    order.refund(at=AT)

    events = order.pull_events()
    assert [event.name for event in events] == [
        "order.paid",
        "order.processing",
        "order.shipped",
        "order.delivered",
        "order.refunded",
    ]
    about = {
        "tenant_id": TENANT,
        "occurred_at": AT,
        "order_id": order.id,
        "customer_id": CUSTOMER,
        "number": "KB-2603-0001",
    }
    assert events[0] == OrderPaid(**about, amount=63_000, currency="IDR")
    assert events[2] == OrderShipped(**about, tracking="JNE 123")
    assert events[4] == OrderRefunded(**about, amount=63_000, currency="IDR")


def test_calling_off_says_who_and_why() -> None:
    order = confirmed()

    order.cancel(actor="customer", reason="salah pesan", at=AT)

    assert order.pull_events() == [
        OrderCancelled(
            tenant_id=TENANT,
            occurred_at=AT,
            order_id=order.id,
            customer_id=CUSTOMER,
            actor="customer",
            reason="salah pesan",
        )
    ]


VERBS: dict[OrderStatus, Callable[[Order], object]] = {
    OrderStatus.CONFIRMED: lambda order: order.confirm(
        order.recap, number="KB-1", hold=HOLD, at=AT
    ),
    OrderStatus.PAID: lambda order: order.pay(at=AT),
    OrderStatus.PROCESSING: lambda order: order.prepare(at=AT),
    OrderStatus.SHIPPED: lambda order: order.ship(at=AT),
    OrderStatus.DELIVERED: lambda order: order.deliver(at=AT),
    OrderStatus.CANCELLED: lambda order: order.cancel(actor="staff", reason="", at=AT),
    OrderStatus.EXPIRED: lambda order: order.expire(at=AT + HOLD),
    OrderStatus.REFUNDED: lambda order: order.refund(at=AT),
}


@pytest.mark.parametrize("source", OrderStatus)
@pytest.mark.parametrize("target", VERBS)
def test_only_listed_transitions_are_allowed(source: OrderStatus, target: OrderStatus) -> None:
    order = a_draft()
    order.show(RULE, at=AT)
    order.status = source
    order.number = "KB-1"
    order.expires_at = AT + HOLD

    if target in TRANSITIONS[source]:
        VERBS[target](order)
        assert order.status is target
    else:
        refuses(order, IllegalOrderTransition, lambda: VERBS[target](order))


def test_transitions_and_final_statuses_are_as_specified() -> None:
    assert {
        (source.value, target.value) for source in TRANSITIONS for target in TRANSITIONS[source]
    } == {
        ("draft", "confirmed"),
        ("draft", "cancelled"),
        ("confirmed", "paid"),
        ("confirmed", "cancelled"),
        ("confirmed", "expired"),
        ("expired", "paid"),
        ("paid", "processing"),
        ("paid", "shipped"),
        ("paid", "refunded"),
        ("processing", "shipped"),
        ("processing", "refunded"),
        ("shipped", "delivered"),
        ("shipped", "refunded"),
        ("delivered", "refunded"),
    }
    assert {status for status in OrderStatus if status.is_final} == {
        OrderStatus.CANCELLED,
        OrderStatus.REFUNDED,
    }
    assert [status for status in OrderStatus if status.holds_stock] == [OrderStatus.CONFIRMED]


def test_an_unknown_line_is_not_found() -> None:
    with pytest.raises(LineNotFound):
        a_draft().line(VariantId(new_id()))
