"""Faults of couriers' payouts: the wrong parcels are settled, or money is lost between two."""

from tests.mutants.mutant import DID_NOT_RAISE, Mutant

RULE = "services/commerce-agent/src/commerce_agent/domain/services/payments/courier_payouts.py"
TESTS = "tests/unit/commerce_agent/domain/payments/test_courier_payouts.py"
OLDEST = f"{TESTS}::test_the_oldest_parcels_are_settled_as_far_as_each_is_covered"

PAYOUTS = (
    Mutant(
        name="payout-offers-the-smallest-fee",
        breaks="a fee that is more than one parcel holds leaves that parcel unpaid",
        file=RULE,
        old="min(round_fees or fees)",
        new="min(fees)",
        tests=(f"{TESTS}::test_a_shortfall_names_its_likeliest_fee",),
        says="refusal.value.data ==",
    ),
    Mutant(
        name="payout-skips-a-parcel",
        breaks="a newer parcel is settled before an older one",
        file=RULE,
        old="            break\n",
        new="            continue\n",
        tests=(OLDEST,),
        says="planned(paid) == (settled, left)",
    ),
    Mutant(
        name="payout-needs-a-surplus",
        breaks="a parcel that is covered exactly stays unpaid",
        file=RULE,
        old="parcel.amount.amount > left",
        new="parcel.amount.amount >= left",
        tests=(OLDEST,),
        says="planned(paid) == (settled, left)",
    ),
    Mutant(
        name="payout-forgets-the-rest",
        breaks="what a payout left over does not count towards the next",
        file=RULE,
        old="left = paid.amount + courier.paid_ahead -",
        new="left = paid.amount -",
        tests=(f"{TESTS}::test_what_was_left_over_counts",),
        says="planned(40, balance=390)",
    ),
    Mutant(
        name="payout-exceeds-the-debt",
        breaks="a courier pays out the same money twice",
        file=RULE,
        old="total_of(unnamed) - courier.paid_ahead, 0)",
        new="total_of(unnamed), 0)",
        tests=(f"{TESTS}::test_more_than_the_courier_holds_is_refused",),
        says=DID_NOT_RAISE,
    ),
)
