"""The numbers of journal steps: they are part of the effects' keys."""

from commerce_agent.application.ports.turns.shop_agent import (
    DraftDiscardedStep,
    ModelResponseStep,
    ToolRequest,
    ToolResultStep,
)
from commerce_agent.application.ports.turns.store import JournalEntry
from commerce_agent.application.services.turns.journal import step_after

REQUEST = ToolRequest(id="1", name="search_products", args={})
ASKED = ModelResponseStep(text="", tool_calls=(REQUEST,))
DONE = ToolResultStep(request=REQUEST, result="{}")


def test_empty_journal_starts_at_step_zero() -> None:
    assert step_after([]) == 0


def test_the_step_after_an_answer_with_tool_calls_is_kept_for_their_results() -> None:
    asked = JournalEntry(step=3, call=0, body=ASKED)
    assert step_after([asked]) == 5
    assert step_after([asked, JournalEntry(step=4, call=1, body=DONE)]) == 5
    assert step_after([JournalEntry(step=5, call=0, body=DraftDiscardedStep(draft="")), asked]) == 6


def test_a_plain_answer_takes_one_step() -> None:
    assert step_after([JournalEntry(step=0, call=0, body=ModelResponseStep(text="Halo"))]) == 1
