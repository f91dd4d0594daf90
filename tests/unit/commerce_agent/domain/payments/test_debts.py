"""A customer's debts: the order in which they are paid, and those from before the books."""

from datetime import timedelta

import pytest

from commerce_agent.domain.entities.orders.opening_balance import BadOpeningBalance
from commerce_agent.domain.services.payments.debts import oldest_first, reached_by
from commerce_agent.domain.value_objects.order_status import OrderStatus
from tests.support.commerce.entities import AT, an_old_debt, placed, rp, sent_cod

DAY = timedelta(days=1)


def test_money_pays_an_old_debt_and_then_the_oldest_sale_but_not_a_couriers_parcel():
    newer = placed(30_000, at=AT + DAY)
    older = placed(20_000)
    old_debt = an_old_debt(50_000, at=AT + 2 * DAY)

    debts = oldest_first([newer, sent_cod(10_000), older, old_debt])

    assert debts == [old_debt, older, newer]
    assert reached_by(70_000, debts) == [old_debt, older]
    assert reached_by(70_001, debts) == debts


def test_the_customer_gets_no_message_about_an_old_debt():
    assert not an_old_debt(50_000).notifies()


def test_an_old_debt_is_corrected_no_lower_than_what_was_paid():
    debt = an_old_debt(50_000)
    debt.receive(20_000, at=AT)

    with pytest.raises(BadOpeningBalance):
        debt.correct_opening_balance(rp(19_999), actor="Ani", at=AT)
    assert debt.outstanding == rp(30_000)

    debt.correct_opening_balance(rp(25_000), actor="Ani", at=AT)
    assert debt.outstanding == rp(5_000)


def test_an_old_debt_of_nothing_is_refused_or_cancelled():
    with pytest.raises(BadOpeningBalance):
        an_old_debt(0)

    debt = an_old_debt(50_000)
    debt.correct_opening_balance(rp(0), actor="Ani", at=AT)
    assert debt.status is OrderStatus.CANCELLED
