"""A call reaches its executor with its arguments, and its step says what happened."""

from dataclasses import replace
from unittest.mock import AsyncMock

import pytest

from commerce_agent.application.agent_tools.basket_lines import WantedChange, WantedLine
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
from shared.compat.tools import REMOVED_TOOLS
from tests.support.commerce.agent_shop import AgentShop, a_turn, customer_step
from tests.support.fakes.memory_journal import MemoryJournal
from tests.support.fakes.scripted_model import ScriptedModel, says

NUMBER = "KB-2611-0041"
ORDER = {"order": NUMBER}
KOPI = {"category": "Kopi"}
P1 = {"product": "p1"}
AGAIN = {"new_order": True}
THREE = {"product": "p1", "quantity": 3}
ADDED = {"items": [WantedLine("p1", 3, [])]}
CHANGED = {"items": [WantedChange("p1", 3, None, None)]}
QUARTER = WantedChange("p1", 0.25, None, None, unit="kg")
TICKET = {"subject": "Paket", "description": "Bocor"}
EXECUTORS = {}
REGISTRY = ToolRegistry(EXECUTORS)


async def run(tool, args, executor=None, returns="ok"):
    """Execute a call. Returns its stored step, and the arguments that ``executor`` got."""
    execute = AsyncMock(return_value=returns)
    EXECUTORS.clear()
    EXECUTORS[executor or tool] = execute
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


@pytest.mark.parametrize(
    ("tool", "args", "executor", "received"),
    [
        ("search_products", P1, "get_product_details", P1),
        ("search_products", P1 | {"action": "send_photo"}, "send_product_image", P1),
        ("search_products", P1 | {"action": "notify_when_back"}, "notify_when_back", P1),
        ("search_products", KOPI | {"action": "send_price_list"}, "send_price_list", KOPI),
        ("search_products", KOPI | {"reply": "Ada"}, None, KOPI | {"query": ""}),
        ("check_stock", P1 | {"notify": False}, "get_product_details", P1),
        ("check_stock", P1 | {"notify": True}, "notify_when_back", P1),
        ("create_order", {}, "get_order_status", {}),
        ("create_order", {"source": "cart"}, "update_basket", {"repeat": "cart"}),
        ("create_order", {"source": "last_order"}, "update_basket", {"repeat": "last"} | AGAIN),
        ("create_order", ORDER, "update_basket", {"repeat": NUMBER} | AGAIN),
        ("add_to_order", {"repeat": NUMBER}, "update_basket", {"repeat": NUMBER} | AGAIN),
        ("add_to_order", THREE, None, ADDED),
        ("add_to_order", THREE | {"items": [THREE]}, None, ADDED),
        ("quote_total", {"items": [THREE]}, "update_basket", CHANGED),
        ("update_basket", {"items": [THREE]}, "quote_total", CHANGED),
        ("update_order_item", THREE | {"reply": "Baik"}, "update_basket", CHANGED),
        ("remove_from_order", P1, "update_basket", {"items": [WantedChange("p1", 0, None, None)]}),
        ("request_order_change", ORDER | {"items": [THREE]}, "change_order", ORDER | CHANGED),
        ("change_order", ORDER | {"action": "cancel"}, "cancel_order", ORDER),
        ("change_order", {"action": "withdraw_request"}, None, {"withdraw": True}),
        ("get_order_status", {"list_all": True}, "get_customer_orders", {}),
        ("get_order_status", {"about": "all_orders"}, "get_customer_orders", {}),
        ("get_order_status", ORDER | {"about": "how_to_pay"}, "initiate_payment", ORDER),
        ("get_order_status", ORDER | {"about": "they_paid"}, "check_payment_status", ORDER),
        ("get_order_status", {"about": "tickets"}, "get_ticket_status", {}),
        ("ask_staff", {"question": "Bocor", "ticket": "Paket"}, "create_ticket", TICKET),
        ("ask_staff", {"question": "Ada?", "deal": {"source": "x"}}, None, {"question": "Ada?"}),
        ("ask_staff", {"question": "Ya?", "deal": {"percent": 5}}, "propose_deal", {"percent": 5}),
        ("update_customer_profile", {}, "get_customer_profile", {}),
        ("update_customer_profile", {"stop_messages": "all"}, "stop_messages", {"scope": "all"}),
    ],
)
async def test_a_call_or_an_executor_of_an_earlier_release_still_runs(
    tool, args, executor, received
):
    step, arguments = await run(tool, args, executor)

    assert arguments == received
    assert step.request.name == tool  # the audit compares it with the model's step


async def test_a_removed_tool_has_no_schema_but_a_program_can_still_find_it():
    EXECUTORS["get_product_details"] = read = AsyncMock()

    await REGISTRY.find("check_stock", ConversationState.PAYMENT).coroutine("context", **P1)

    read.assert_awaited_once_with("context", **P1)
    offered = {schema["function"]["name"] for schema in REGISTRY.all_schemas}
    assert offered.isdisjoint({*REMOVED_TOOLS, "add_to_order"})


async def test_a_resumed_turn_shows_the_model_only_offered_calls():
    shop = AgentShop(ScriptedModel(says("Baik.")))
    journal = shop.journal("siapa nama saya?")
    pending = ToolRequest(id="1", name="update_customer_profile", args={})
    await journal.record_response(ModelResponseStep(text="", tool_calls=(pending,)))

    await shop.run(journal)

    *_, call, result = shop.seen()
    assert call.tool_calls[0]["name"] == "get_customer_profile"
    assert "Sari" in result.text


def test_codes_own_step_is_recognised_under_its_old_name():
    request = ToolRequest(id="agreed", name="change_order", args={"action": "cancel"})
    done = ToolResultStep(request=request, result="{}", blocks=(Block(name="o", text="Batal"),))
    call = ModelResponseStep(text="", tool_calls=(request,))

    assert is_answered_by_block([customer_step("ya"), call, done])
    assert not is_answered_by_block([customer_step("ya"), replace(call, model="gpt"), done])


@pytest.mark.parametrize(
    ("returns", "outcome", "error"),
    [
        (ToolOutcome(result=error_result("not_agreed", "No.")), "refused", "not_agreed"),
        (ToolOutcome(result=error_result("tool_failed", "No.")), "failed", "tool_failed"),
        (ToolOutcome(result='{"error":"by hand"}'), "refused", "error"),
        (ToolOutcome(result="no JSON"), "done", None),
        ({"error": "a plain value"}, "done", None),
    ],
)
async def test_the_results_of_released_executors_have_an_outcome(returns, outcome, error):
    step, _ = await run("get_order_status", {}, returns=returns)

    assert (step.outcome, step.error) == (outcome, error)


@pytest.mark.parametrize(
    ("tool", "args", "received"),
    [
        ("add_to_order", {"items": '[{"product": "p1", "quantity": 3}]'}, ADDED),
        ("add_to_order", {"items": ['{"product": "p1", "quantity": "3.0"}']}, ADDED),
        ("add_to_order", {"items": [P1 | {"quantity": "3", "options": "", "note": None}]}, ADDED),
        ("add_to_order", {"items": [THREE], "repeat": ""}, ADDED),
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
        *({"items": [P1 | {"quantity": text}]} for text in ("1.000", "1,5", "0", "", "-1", True)),
    ],
)
async def test_unknown_and_ambiguous_arguments_are_refused(args):
    step, arguments = await run("add_to_order", args)

    assert (step.error, arguments) == ("bad_arguments", None)


def test_a_shops_own_tool_keeps_its_empty_texts():
    schema = {"properties": {"code": {"type": "string"}, "kg": {"type": "number"}}}

    assert decode_arguments({"code": "", "kg": "1.5"}, schema) == {"code": "", "kg": 1.5}
