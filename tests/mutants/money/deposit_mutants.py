"""Faults of deposits and of the unique amounts that they carry."""

from tests.mutants.mutant import Mutant

AGENT = "services/commerce-agent/src/commerce_agent"
DEBTS = "tests/integration/gateway/console/payments/test_debts.py"

DEPOSITS = (
    Mutant(
        name="opening-balance-is-sale",
        breaks="an old debt counts as a sale and as profit once it is paid",
        file=f"{AGENT}/infrastructure/persistence/reports/order_facts.py",
        old="WHERE id NOT IN (SELECT id FROM sold WHERE NOT counts_as_sale)",
        new="WHERE true",
        tests=(f"{DEBTS}::test_an_old_debt_is_owed_and_paid_but_is_no_sale",),
        says="an old debt counts as an order",
    ),
    Mutant(
        name="opening-balance-paid-last",
        breaks="a payment settles newer orders before an old debt",
        file=f"{AGENT}/domain/services/payments/debts.py",
        old="order.kind.rules.counts_as_sale,",
        new="",
        tests=(f"{DEBTS}::test_a_payment_settles_the_oldest_first_and_is_reversed_whole",),
        says="not oldest first",
    ),
    Mutant(
        name="recorded-sale-not-owed",
        breaks="an unpaid recorded sale is missing from the list of who owes",
        file=f"{AGENT}/infrastructure/persistence/orders/debt_rule.py",
        old="~EXPIRES | orders.c.is_on_credit",
        new="orders.c.is_on_credit",
        tests=(
            "tests/integration/gateway/work/test_who_owes.py"
            "::test_recorded_sales_are_owed_whatever_became_of_their_goods",
        ),
        says="a debt is missing",
    ),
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
