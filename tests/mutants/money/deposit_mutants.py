"""Faults of deposits and of the unique amounts that they carry."""

from tests.mutants.mutant import Mutant

AGENT = "services/commerce-agent/src/commerce_agent"

DEPOSITS = (
    Mutant(
        name="code-unique-for-deposit-only",
        breaks="two orders that are collected later wait for the same unique amount",
        file=f"{AGENT}/infrastructure/persistence/orders/repository.py",
        old="awaited = (orders.c.due_now, orders.c.outstanding, rest)",
        new="awaited = (orders.c.due_now, rest)",
        tests=(
            "tests/integration/commerce_agent/payments/test_derived_columns.py"
            "::test_orders_that_are_collected_later_wait_for_different_amounts",
        ),
        says="two orders wait for the same amount",
    ),
    Mutant(
        name="fee-missing-from-deposit",
        breaks="a customer is asked again for what a bank kept of her deposit",
        file=f"{AGENT}/domain/entities/orders/settlement.py",
        old="max(self.deposit - self.settled, 0)",
        new="max(self.deposit - self.paid, 0)",
        tests=(
            "tests/integration/commerce_agent/payments/test_deposits.py"
            "::test_a_banks_fee_is_no_missing_part_of_the_deposit",
        ),
        says="assert dues_of(order) == (65_000, 65_000, 65_000)",
    ),
    Mutant(
        name="deposit-rounded-above-total",
        breaks="a rounded deposit is more than the order costs",
        file=f"{AGENT}/domain/value_objects/deposits.py",
        old="return min(max(steps, 1) * self.round_to, total)",
        new="return max(steps, 1) * self.round_to",
        tests=(
            "tests/unit/commerce_agent/domain/payments/test_deposit_rules.py"
            "::test_a_computed_deposit_is_rounded_within_the_total",
        ),
        says="assert terms.of(order.lines, total, by_staff) == deposit",
    ),
)
