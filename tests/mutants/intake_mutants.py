"""Faults that store what an owner's number must not keep."""

from tests.mutants.money.payment_mutants import AGENT
from tests.mutants.mutant import Mutant

_TESTS = "tests/integration/commerce_agent/inbound/test_not_kept.py"

INTAKE = (
    Mutant(
        name="own-chat-stored",
        breaks="a note to herself is stored if its webhook does not name her address",
        file=f"{AGENT}/application/handlers/wa_message_handler.py",
        old="if channel.is_own(addresses):",
        new="if False:",
        tests=(f"{_TESTS}::test_her_own_chat_is_stored_by_no_route",),
        says="assert",
    ),
    Mutant(
        name="code-kept-in-webhook",
        breaks="a one-time code stays in the raw webhook",
        file=f"{AGENT}/application/services/inbound/privacy.py",
        old='return masked if is_parked else b""',
        new="return None",
        tests=(f"{_TESTS}::test_a_code_is_stored_by_no_route",),
        says="inbox_events",
    ),
)
