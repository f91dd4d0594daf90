"""The later recaps for which a customer's yes still holds."""

from dataclasses import replace

from commerce_agent.domain.services.orders.recap_content import recap_content
from commerce_agent.domain.value_objects.payments import PaymentMethod
from shared.kernel.ids import new_id
from tests.support.commerce.entities import AT, HOME, RULE, a_draft


def shown_draft():
    order = a_draft()
    order.set_note("tanpa es")
    order.show(RULE, at=AT)
    return order


def test_a_yes_covers_no_higher_total_and_no_larger_first_payment():
    agreed = replace(recap_content(shown_draft()), total=63_000, deposit=30_000)

    assert agreed.covers(replace(agreed, total=62_000, payment_method=PaymentMethod.CASH))
    assert not agreed.covers(replace(agreed, total=63_001))
    assert not agreed.covers(replace(agreed, deposit=30_001))
    assert not agreed.covers(replace(agreed, deposit=0))


def test_a_yes_covers_no_other_goods_delivery_or_order_and_no_lost_note():
    order = shown_draft()
    agreed = recap_content(order)

    def is_covered(**changes):
        return agreed.covers(recap_content(replace(order, **changes)))

    assert is_covered(note="tanpa es, tanpa gula")
    assert not is_covered(note="")
    assert not is_covered(lines=(replace(order.lines[0], quantity=1),))
    assert not is_covered(delivery=replace(HOME, address="Jl. Mawar 1, Bandung"))
    assert not is_covered(delivery=replace(HOME, recipient_name="Budi"))
    assert not is_covered(delivery=replace(HOME, scheduled_for=AT))
    assert not is_covered(replaces=new_id())
