"""A call reaches its executor with its arguments, and its step says what happened."""

from dataclasses import replace
from unittest.mock import AsyncMock

import pytest

from commerce_agent.application.agent_tools.basket_lines import WantedChange
from commerce_agent.application.agent_tools.context import ToolOutcome, error_result
from commerce_agent.application.ports.turns.shop_agent import (
    ModelResponseStep,
    ToolRequest,
    ToolResultStep,
)
from commerce_agent.application.services.turns.code_steps import is_answered_by_block
from commerce_agent.domain.value_objects.conversation_state import ConversationState
from commerce_agent.domain.value_objects.replies import Block
from commerce_agent.infrastructure.llm.tool_calls import ToolCalls
from commerce_agent.infrastructure.llm.tools.decoding import decode_arguments
from commerce_agent.infrastructure.llm.tools.tool_registry import ToolRegistry
from commerce_agent.infrastructure.persistence.turns.journal_codec import from_json, to_json
from tests.support.commerce.agent_shop import a_turn, customer_step
from tests.support.fakes.memory_journal import MemoryJournal

NUMBER = "KB-2611-0041"
ORDER = {"order": NUMBER}
KOPI = {"category": "Kopi"}
P1 = {"product": "p1"}
AGAIN = {"new_order": True}
THREE = {"product": "p1", "quantity": 3}
CHANGED = {"items": [WantedChange("p1", 3, None, None)]}
QUARTER = WantedChange("p1", 0.25, None, None, unit="kg")
TICKET = {"subject": "Paket", "description": "Bocor"}
EXECUTORS = {}
REGISTRY = ToolRegistry(EXECUTORS)


async def run(tool, args, returns="ok"):
    """Execute a call. Returns its stored step, and the arguments that its executor got."""
    execute = AsyncMock(return_value=returns)
    EXECUTORS.clear()
    EXECUTORS[tool] = execute
    turn = a_turn(state=ConversationState.CHECKOUT)
    journal = MemoryJournal(turn, [customer_step("tolong ya")])
    request = ToolRequest(id="1", name=tool, args=args)
    await journal.record_response(ModelResponseStep(text="", tool_calls=(request,)))

    await ToolCalls(turn, journal, REGISTRY, "id").execute_call(0, request)

    step = from_json("tool", to_json(journal.steps[-1]))
    return step, execute.await_args.kwargs if execute.await_args else None


@pytest.mark.parametrize(
    ("tool", "args", "action", "received"),
    [
        ("update_basket", {"repeat": NUMBER}, "fill_basket", None),
        ("update_basket", {"items": [THREE], "agreed": True}, "change_basket", CHANGED),
        ("update_basket", {"delivery": "pick_up"}, "quote_total", None),
        ("change_order", ORDER | {"items": [THREE]}, "change_order", ORDER | CHANGED),
        ("change_order", ORDER | {"withdraw": True}, "withdraw_request", None),
        ("cancel_order", ORDER | {"reply": "Baik"}, "cancel_order", ORDER),
        ("stay_silent", {"reason": "closing"}, "stay_silent", {}),
    ],
)
async def test_a_tool_calls_the_executor_of_its_name(tool, args, action, received):
    step, arguments = await run(tool, args)

    assert arguments == (args if received is None else received)
    assert (step.action, step.outcome) == (action, "done")


@pytest.mark.parametrize("tool", ["add_to_order", "quote_total", "check_stock"])
async def test_a_removed_tool_does_not_run(tool):
    step, arguments = await run(tool, {"items": [THREE]})

    assert (step.error, arguments) == ("unknown_tool", None)


def test_only_a_step_without_a_model_is_codes_own():
    request = ToolRequest(id="agreed", name="cancel_order", args={})
    done = ToolResultStep(request=request, result="{}", blocks=(Block(name="o", text="Batal"),))
    call = ModelResponseStep(text="", tool_calls=(request,))

    assert is_answered_by_block([customer_step("ya"), call, done])
    assert not is_answered_by_block([customer_step("ya"), replace(call, model="gpt"), done])


@pytest.mark.parametrize(
    ("returns", "outcome", "error"),
    [
        (ToolOutcome(result=error_result("not_agreed", "No.")), "refused", "not_agreed"),
        (ToolOutcome(result=error_result("tool_failed", "No.")), "failed", "tool_failed"),
        (ToolOutcome(result="no JSON"), "done", None),
        ({"error": "a plain value"}, "done", None),
    ],
)
async def test_every_kind_of_result_has_an_outcome(returns, outcome, error):
    step, _ = await run("get_order_status", {}, returns=returns)

    assert (step.outcome, step.error) == (outcome, error)


@pytest.mark.parametrize(
    ("tool", "args", "received"),
    [
        ("update_basket", {"items": '[{"product": "p1", "quantity": 3}]'}, CHANGED),
        ("update_basket", {"items": ['{"product": "p1", "quantity": "3.0"}']}, CHANGED),
        (
            "update_basket",
            {"items": [P1 | {"quantity": "3", "options": "", "note": None}]},
            CHANGED,
        ),
        ("update_basket", {"items": [THREE], "repeat": ""}, CHANGED),
        (
            "search_knowledge",
            {"query": "12", "send_image": "True"},
            {"query": "12", "send_image": True},
        ),
        ("get_order_status", {"order": ""}, {}),
        ("update_basket", {"items": [P1 | {"quantity": "1/4 kg"}]}, {"items": [QUARTER]}),
        ("update_basket", {"items": None, "more_follows": "false"}, {}),
        # an empty note deletes the old one, unless the model fills every field so
        ("update_basket", {"note": "", "address": None, "reply": ""}, {"note": ""}),
        (
            "update_basket",
            {"items": [P1 | {"note": "", "options": []}]},
            {"items": [WantedChange("p1", None, None, None, [], "")]},
        ),
        ("update_basket", {"note": "", "sender": "", "address": "", "time": ""}, {}),
        ("update_basket", {"items": [THREE | {"line": "", "note": "", "options": []}]}, CHANGED),
    ],
)
async def test_harmless_spellings_are_decoded(tool, args, received):
    _, arguments = await run(tool, args)

    assert arguments == received


@pytest.mark.parametrize(
    "args",
    [
        {"items": [THREE], "price": ""},
        {"items": [THREE | {"price": None}]},
        {"items": '[{"product": "p1", "quantity": 3, "price": 1}]'},
        {"items": '[{"product": "p1\\u0000", "quantity": 3}]'},
        {"items": "[" * 200 + "]" * 200},
        {"items": "[{"},
        *({"items": [P1 | {"quantity": text}]} for text in ("1.000", "1,5", "", "-1", True)),
    ],
)
async def test_unknown_and_ambiguous_arguments_are_refused(args):
    step, arguments = await run("update_basket", args)

    assert (step.error, arguments) == ("bad_arguments", None)


def test_a_shops_own_tool_keeps_its_empty_texts():
    schema = {"properties": {"code": {"type": "string"}, "kg": {"type": "number"}}}

    assert decode_arguments({"code": "", "kg": "1.5"}, schema) == {"code": "", "kg": 1.5}
