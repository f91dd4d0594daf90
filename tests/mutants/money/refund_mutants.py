"""Faults of refunds: a kept fee, the way out of the shop, and a reversal."""

from tests.mutants.mutant import Mutant

AGENT = "services/commerce-agent/src/commerce_agent"
TESTS = "tests/integration/gateway/payments"

REFUNDS = (
    Mutant(
        name="kept-fee-lowers-the-credit",
        breaks="the customer pays the courier's fee out of her refund",
        file=f"{AGENT}/domain/entities/orders/settlement.py",
        old="return self.paid + self.kept_fee",
        new="return self.paid",
        tests=(
            f"{TESTS}/test_kept_fees.py::test_a_return_refunds_the_price_and_the_shipping_can_follow",
        ),
        says='assert done["amounts"]["credit"] == 100_000',
    ),
    Mutant(
        name="reversed-refund-keeps-the-stock",
        breaks="a reversed refund leaves its units on the shelf",
        file=f"{AGENT}/application/services/payments/refund_reversal.py",
        old="restocked[each.item] += each.restocked",
        new="restocked[each.item] += 0",
        tests=(
            f"{TESTS}/test_recorded_refunds.py::test_units_that_were_sold_since_stop_the_reversal",
        ),
        says='assert response.json().get("code") == "cannot_reverse_refund"',
    ),
)
