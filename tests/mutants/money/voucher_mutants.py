"""Faults of vouchers: who may use one, and how often."""

from tests.mutants.mutant import DID_NOT_RAISE, Mutant

AGENT = "services/commerce-agent/src/commerce_agent"

DISCOUNTS = (
    Mutant(
        name="voucher-not-rechecked",
        breaks="everybody who saw a recap gets a voucher's last use",
        file=f"{AGENT}/application/services/orders/transitions.py",
        old="    await take_voucher_use(uow, order, at=placed_at or at)\n",
        new="",
        tests=(
            "tests/integration/commerce_agent/vouchers/test_vouchers.py"
            "::test_a_late_payment_takes_the_released_use_again_even_after_the_voucher_ended",
        ),
        says=DID_NOT_RAISE,
    ),
    Mutant(
        name="models-code-counts",
        breaks="the model applies a code that the customer never typed",
        file=f"{AGENT}/application/agent_tools/vouchers.py",
        old="if not (was_typed(code, context.written) or _was_offered(context, code)):",
        new="if not code:",
        tests=(
            "tests/unit/commerce_agent/application/test_voucher_tool.py"
            "::test_a_code_that_the_customer_has_not_typed_is_not_even_looked_up",
        ),
        says=DID_NOT_RAISE,
    ),
)
