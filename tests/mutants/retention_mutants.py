"""Faults of retention."""

from tests.mutants.money.payment_mutants import AGENT
from tests.mutants.mutant import Mutant

RETENTION = (
    Mutant(
        name="opt-out-forgotten",
        breaks="an opt-out is erased with its quiet chat",
        file=f"{AGENT}/infrastructure/persistence/conversations/quiet_chats.py",
        old=" OR p.opted_out",
        new="",
        tests=(
            "tests/integration/commerce_agent/proposals/test_quiet_chats.py"
            "::test_a_contact_that_she_has_changed_stays_without_the_chat",
        ),
        says="== contact",
    ),
    Mutant(
        name="drafted-reply-keeps-chat",
        breaks="a drafted reply keeps a quiet chat for ever",
        file=f"{AGENT}/infrastructure/persistence/conversations/quiet_chats.py",
        old=" AND kind <> 'reply'",
        new="",
        tests=(
            "tests/integration/commerce_agent/proposals/test_quiet_chats.py"
            "::test_only_the_counts_of_a_quiet_chat_stay",
        ),
        says="tables_with",
    ),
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
