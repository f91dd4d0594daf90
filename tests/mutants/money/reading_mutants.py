"""Faults of the rules by which a model reads an assisted chat."""

from tests.mutants.money.payment_mutants import AGENT
from tests.mutants.mutant import Mutant

_SERVICES = f"{AGENT}/application/services/conversations"
_RULES = "tests/integration/commerce_agent/proposals/test_reading_rules.py"

READING_RULES = (
    Mutant(
        name="one-sided-chat-is-read",
        breaks="a chat in which only one side has written reaches the model",
        file=f"{_SERVICES}/assisted_chats.py",
        old="if await uow.reading_facts.have_both_written(conversation.id):",
        new="if True:",
        tests=(f"{_RULES}::test_a_one_sided_chat_reaches_no_model",),
        says="assert not await chat.is_outdated()",
    ),
    Mutant(
        name="personal-chat-is-read-again",
        breaks="a chat that looks personal goes on reaching the model",
        file=f"{_SERVICES}/assisted_chats.py",
        old="conversation.pause_as_personal(at=await uow.now())",
        new="pass",
        tests=(f"{_RULES}::test_a_personal_chat_reaches_the_model_once",),
        says="assert await calls_after(chat, 25 * HOUR, proposes()) == 0",
    ),
)
