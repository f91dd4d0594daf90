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
P1 = {"product": "p1"}
THREE = {"product": "p1", "quantity": 3}
ADDED = {"items": [WantedLine("p1", 3, [])]}
CHANGED = {"items": [WantedChange("p1", 3, None, None)]}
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
    ("tool", "args", "action", "executor", "received"),
    [
        ("search_products", P1, "get_product_details", None, P1),
        ("search_products", P1 | {"action": "send_photo"}, "send_product_image", None, P1),
        (
            "search_products",
            P1 | {"action": "notify_when_back"},
            "notify_when_back",
            "check_stock",
            P1 | {"notify": True},
        ),
        (
            "search_products",
            {"action": "send_price_list", "category": "Kopi"},
            "send_price_list",
            "price_list",
            {"category": "Kopi"},
        ),
        ("add_to_order", {"repeat": NUMBER}, "fill_basket", None, ORDER | {"source": "last_order"}),
        ("quote_total", {"items": [THREE]}, "change_basket", "quote_total", CHANGED),
        ("change_order", ORDER | {"items": [THREE]}, "change_order", None, ORDER | CHANGED),
        ("change_order", ORDER | {"action": "cancel"}, "cancel_order", None, ORDER),
        (
            "change_order",
            ORDER | {"action": "withdraw_request"},
            "withdraw_request",
            "request_order_change",
            ORDER | {"withdraw": True},
        ),
        ("get_order_status", ORDER, "get_order_status", None, ORDER),
        ("get_order_status", {"about": "all_orders"}, "get_customer_orders", None, {}),
        ("get_order_status", ORDER | {"about": "how_to_pay"}, "initiate_payment", None, ORDER),
        ("get_order_status", ORDER | {"about": "they_paid"}, "check_payment_status", None, ORDER),
        ("get_order_status", {"about": "tickets"}, "get_ticket_status", None, {}),
        ("ask_staff", {"question": "Bocor", "ticket": "Paket"}, "create_ticket", None, TICKET),
        ("ask_staff", {"question": "Ada?", "deal": "{}"}, "ask_staff", None, {"question": "Ada?"}),
        ("update_customer_profile", {}, "get_customer_profile", None, {}),
        (
            "update_customer_profile",
            {"stop_messages": "all"},
            "stop_messages",
            None,
            {"scope": "all"},
        ),
    ],
)
async def test_an_action_reaches_its_executor(tool, args, action, executor, received):
    step, arguments = await run(tool, args, executor or action)

    assert arguments == received
    assert (step.action, step.outcome) == (action, "done")


@pytest.mark.parametrize(
    ("tool", "args", "executor", "received"),
    [
        ("get_product_details", P1, None, P1),
        ("check_stock", P1 | {"notify": False}, "get_product_details", P1),
        ("check_stock", P1 | {"notify": True}, None, P1 | {"notify": True}),
        ("send_product_image", P1, None, P1),
        ("create_order", {}, "get_order_status", {"order": None}),
        ("create_order", {"source": "cart"}, "fill_basket", {"source": "cart"}),
        (
            "create_order",
            {"source": "last_order"},
            "fill_basket",
            {"source": "last_order", "order": None},
        ),
        ("create_order", ORDER, "fill_basket", ORDER | {"source": "last_order"}),
        ("add_to_order", THREE, None, ADDED),
        ("add_to_order", THREE | {"items": [THREE]}, None, ADDED),
        ("update_order_item", THREE | {"reply": "Baik"}, "quote_total", CHANGED),
        ("remove_from_order", P1, "quote_total", {"items": [WantedChange("p1", 0, None, None)]}),
        ("request_order_change", ORDER | {"items": [THREE]}, "change_order", ORDER | CHANGED),
        ("request_order_change", ORDER | {"withdraw": True}, None, ORDER | {"withdraw": True}),
        ("cancel_order", ORDER, None, ORDER),
        ("get_customer_orders", {}, None, {}),
        ("get_order_status", {"list_all": True}, "get_customer_orders", {}),
        ("initiate_payment", ORDER, None, ORDER),
        ("check_payment_status", ORDER, None, ORDER),
        ("create_ticket", TICKET, None, TICKET),
        ("get_ticket_status", {}, None, {}),
        ("get_customer_profile", {}, None, {}),
        ("stop_messages", {"scope": "all"}, None, {"scope": "all"}),
    ],
)
async def test_a_call_of_an_earlier_release_still_runs(tool, args, executor, received):
    step, arguments = await run(tool, args, executor)

    assert arguments == received
    assert step.request.name == tool  # the audit compares it with the model's step


async def test_a_removed_tool_has_no_schema_but_a_program_can_still_find_it():
    EXECUTORS["cancel_order"] = cancel = AsyncMock()

    await REGISTRY.find("cancel_order", ConversationState.PAYMENT).coroutine("context", **ORDER)

    cancel.assert_awaited_once_with("context", **ORDER)
    assert not {schema["function"]["name"] for schema in REGISTRY.all_schemas} & {*REMOVED_TOOLS}


async def test_a_resumed_turn_shows_the_model_only_offered_calls():
    shop = AgentShop(ScriptedModel(says("Baik.")))
    journal = shop.journal("siapa nama saya?")
    pending = ToolRequest(id="1", name="get_customer_profile", args={})
    await journal.record_response(ModelResponseStep(text="", tool_calls=(pending,)))

    await shop.run(journal)

    *_, call, result = shop.seen()
    assert call.tool_calls[0]["name"] == "update_customer_profile"
    assert "Sari" in result.text


def test_codes_own_step_is_recognised_under_its_old_name():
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
        ("get_order_status", {"order": "", "about": "null"}, {"order": None}),
        ("quote_total", {"items": None, "more_follows": "false"}, {}),
        # an empty note deletes the old one, unless the model fills every field so
        ("quote_total", {"note": "", "address": None, "reply": ""}, {"note": ""}),
        (
            "quote_total",
            {"items": [P1 | {"note": "", "options": []}]},
            {"items": [WantedChange("p1", None, None, None, [], "")]},
        ),
        ("quote_total", {"note": "", "sender": "", "address": "", "time": ""}, {}),
        ("quote_total", {"items": [THREE | {"line": "", "note": "", "options": []}]}, CHANGED),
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
