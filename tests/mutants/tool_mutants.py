"""Faults of custom tools: a call that happens twice, and a result that is trusted."""

from tests.mutants.money.payment_mutants import AGENT
from tests.mutants.mutant import Mutant

CUSTOM_TOOLS = (
    Mutant(
        name="tool-key-changes-on-resume",
        breaks="a resumed turn books the same table under a second idempotency key",
        file=f"{AGENT}/application/services/custom_tools.py",
        old='f"{key.step}.{key.call}"',
        new='f"{key.step}.{key.call}.{key.lease_epoch}"',
        tests=(
            "tests/integration/commerce_agent/agent/test_custom_tools.py"
            "::test_a_resumed_turn_repeats_only_the_open_call_with_its_key",
        ),
        says="assert again == second != first",
    ),
)
