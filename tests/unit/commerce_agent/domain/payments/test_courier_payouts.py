"""Which parcels a courier's payout settles."""

import pytest

from commerce_agent.domain.entities.payments.courier_payout import (
    BadPayout,
    PayoutTooHigh,
    PayoutTooLow,
)
from commerce_agent.domain.services.payments.courier_payouts import (
    CodParcel,
    CourierPosition,
    find_parcels,
    plan_payout,
    require_whole_parcels,
)
from shared.kernel.ids import new_id
from shared.kernel.money import Money


def parcel(number, amount, tracking=""):
    return CodParcel(
        order_id=new_id(),
        number=number,
        tracking=tracking,
        customer_name=None,
        amount=Money(amount, "IDR"),
        courier_account_id=None,
        collected_at=None,
    )


HELD = [parcel("A", 100), parcel("B", 300), parcel("C", 50)]
BY_NUMBER = {each.number: each for each in (*HELD, parcel("X", 70))}


def planned(paid, named="", balance=450):
    position = CourierPosition(HELD, balance)
    plan = plan_payout(position, [BY_NUMBER[each] for each in named], Money(paid, "IDR"))
    return "".join(each.number for each in plan.parcels), plan.left_over


@pytest.mark.parametrize(
    ("paid", "settled", "left"),
    [(99, "", 99), (100, "A", 0), (160, "A", 60), (400, "AB", 0), (450, "ABC", 0)],
)
def test_the_oldest_parcels_are_settled_as_far_as_each_is_covered(paid, settled, left):
    assert planned(paid) == (settled, left)


def test_what_was_left_over_counts():
    assert planned(40, balance=390) == ("A", 0)
    assert planned(240, "B", balance=390) == ("B", 0)


def test_an_opening_balance_is_paid_before_the_parcels_unless_they_are_named():
    assert planned(150, balance=650) == ("", 0)
    assert planned(310, balance=650) == ("A", 10)
    assert planned(50, "C", balance=650) == ("C", 0)


def test_named_parcels_come_first_and_may_be_another_couriers():
    assert planned(50, "C") == ("C", 0)
    assert planned(160, "C") == ("CA", 10)
    assert planned(520, "X") == ("XABC", 0)


def test_more_than_the_courier_holds_is_refused():
    with pytest.raises(PayoutTooHigh) as refused:
        planned(391, balance=390)
    assert refused.value.data == {"held": 390}


def test_less_than_the_named_parcels_is_refused():
    with pytest.raises(PayoutTooLow) as refused:
        planned(349, "BC")
    assert refused.value.data == {"missing": 1}


def test_a_parcel_is_found_by_any_of_its_numbers_and_counts_once():
    first = parcel("KB-0001", 1, "JNE CGK012345678")
    second = parcel("KB-0002", 1, "J&T JP99887766")
    names = ["jp99887766", "kb-0001", "JNE CGK012345678", str(first.order_id)]

    assert find_parcels([first, second], names) == [second, first]


@pytest.mark.parametrize("name", ["KB-0003", "", "JNE", "012345678"])
def test_a_name_that_fits_none_or_several_is_refused(name):
    parcels = [parcel("KB-0001", 1, "JNE 012345678"), parcel("KB-0002", 1, "TIKI 012345678")]
    with pytest.raises(BadPayout):
        find_parcels(parcels, [name])


def holding(count, ahead):
    parcels = [parcel(str(number), 112_000) for number in range(count)]
    return CourierPosition(parcels, count * 112_000 - ahead)


@pytest.mark.parametrize(
    ("held", "ahead", "paid", "fee", "settled"),
    [
        (3, 0, 325_920, 10_080, 3),
        (5, 0, 438_000, 10_000, 4),
        (45, 0, 4_345_600, 134_400, 40),
        (2, 41_000, 108_640, 3_360, 1),
        (2, 41_000, 180_000, 3_000, 2),
    ],
)
def test_a_shortfall_names_its_likeliest_fee(held, ahead, paid, fee, settled):
    with pytest.raises(PayoutTooLow) as refusal:
        require_whole_parcels(holding(held, ahead), [], Money(paid, "IDR"))

    assert refusal.value.data == {"missing": fee, "parcels": settled}
