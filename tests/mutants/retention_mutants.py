"""Faults of retention."""

from tests.mutants.money.payment_mutants import AGENT
from tests.mutants.mutant import Mutant

RETENTION = (
    Mutant(
        name="parked-event-emptied",
        breaks="retention empties an event that was never processed",
        file=f"{AGENT}/infrastructure/persistence/retention.py",
        old="r.state IN ('stored', 'ignored') AND",
        new="r.state <> 'received' AND",
        tests=(
            "tests/integration/ai_platform/data/test_retention.py"
            "::test_unfinished_work_and_parked_events_stay",
        ),
        says='assert kept == ["parked", "received"]',
    ),
)
