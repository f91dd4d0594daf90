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
    Mutant(
        name="private-webhook-kept",
        breaks="the raw webhook of a private contact's message stays in the inbox",
        file=f"{AGENT}/infrastructure/persistence/inbound/events.py",
        old="ELSE '' END",
        new="ELSE body END",
        tests=(
            "tests/integration/commerce_agent/inbound/test_private_contacts.py"
            "::test_nothing_of_a_private_chat_is_kept",
        ),
        says="inbox_events",
    ),
)
