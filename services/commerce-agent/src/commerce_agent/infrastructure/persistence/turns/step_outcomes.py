"""Reads a stored tool step's action and outcome, in Python and in SQL.

Releases up to 0.5.0 store neither, also after a rollback. Only this module derives them, from the
result that was written for the model.
"""

from collections.abc import Mapping
from contextlib import suppress
from typing import Any, Final, TypedDict

from commerce_agent.application.ports.turns.actions import CallOutcome, action_of
from commerce_agent.application.ports.turns.tool_names import CHECK_PAYMENT, ORDER_STATUS, PAY
from shared.kernel.json_codec import decode_json
from shared.persistence.metadata import sql_list

IS_EMPTY_SEARCH: Final = """
    (name = 'search_products' AND CASE WHEN body -> 'outcome' IS NULL
        THEN strpos(result, '"products":[]') > 0
        ELSE body ->> 'action' = 'search_products' AND body ->> 'outcome' = 'nothing'
             OR body #> '{details,not_found}' IS NOT NULL END)
"""
"""The condition on a tool's row of ``turn_steps`` that a query, or a list's line, found nothing."""
MISSED_QUERIES: Final = """jsonb_array_elements_text(
    coalesce(body #> '{details,not_found}', jsonb_build_array(body #> '{request,args,query}')))"""
"""One row for each such query. A step without a query gives one null."""
ORDER_LOOKUPS: Final = (ORDER_STATUS, "get_customer_orders", CHECK_PAYMENT, PAY)
# Code asks how to pay after every order, which must not keep that order in view.
_LOOKUPS: Final = sorted({*ORDER_LOOKUPS, "search_knowledge", "create_ticket"} - {PAY})
IS_LOOKUP: Final = f"""
    CASE WHEN s.body -> 'outcome' IS NULL
        THEN s.name IN ('search_knowledge', 'get_order_status', 'create_ticket')
             OR s.result ~ '"(rates|ticket|if_approved|untrusted_data)":'
        ELSE s.body ->> 'action' IN ({sql_list(_LOOKUPS)})
             OR s.body -> 'details' ?| ARRAY['rates', 'if_approved', 'untrusted_data'] END
"""
"""The condition that later turns may cite the tool step ``s``."""

_DETAILS: Final = ("rates", "if_approved", "untrusted_data")
_FINDINGS: Final = ("products", "found", "sent_with_reply", "listed", "applied", "removed")


class StepOutcome(TypedDict):
    """The fields of a `ToolResultStep` that say what happened."""

    action: str
    outcome: CallOutcome
    error: str | None
    details: Mapping[str, Any]


def outcome_of(body: Mapping[str, Any]) -> StepOutcome:
    """Read the body of a tool step that any release has stored."""
    if "outcome" not in body:
        return _derive(body)
    return StepOutcome(
        action=body["action"],
        outcome=CallOutcome(body["outcome"]),
        error=body.get("error"),
        details=body.get("details", {}),
    )


def _derive(body: Mapping[str, Any]) -> StepOutcome:
    request = body.get("request", {})  # retention leaves only the query of an empty search
    action = action_of(request.get("name", "search_products"), request.get("args", {}))
    data = _parse(body.get("result", ""))
    if "error" not in data:
        outcome = _outcome(action, data, body)
        return StepOutcome(action=action, outcome=outcome, error=None, details=_details(data))

    error = data["error"] if isinstance(data["error"], dict) else {}
    code = str(error.pop("code", "error"))
    error.pop("message", None)
    return StepOutcome(action=action, outcome=CallOutcome.of_error(code), error=code, details=error)


def _parse(result: str) -> dict[str, Any]:
    with suppress(ValueError):
        if isinstance(data := decode_json(result), dict):
            return data
    return {}


def _outcome(action: str, data: Mapping[str, Any], body: Mapping[str, Any]) -> CallOutcome:
    blocks = [block for block in body.get("blocks", ()) if block["text"]]
    is_request = any(block["name"].startswith(("change ", "return ", "deal")) for block in blocks)
    if data.get("confirmed"):
        return CallOutcome.PLACED
    if data.get("staff_asked") or (is_request and not data.get("withdrawn")):
        return CallOutcome.ASKED_STAFF
    if "cancelled" in data and data.get("order"):
        return CallOutcome.CANCELLED
    if data.get("asks") or "needs" in data:
        return CallOutcome.SHOWED_RECAP if "order" in data else CallOutcome.ASKED_CUSTOMER
    if action == "notify_when_back":
        return CallOutcome.done_if(data.get("recorded"))
    return CallOutcome.done_if(all(data[key] for key in _FINDINGS if key in data))


def _details(data: Mapping[str, Any]) -> dict[str, Any]:
    match data:
        case {"available": False, "name": name, "variants": [{"name": variant}]}:
            return {"sold_out": f"{name} {variant}"}
        case {"found": _, "passages": passages}:
            return {"passages": data.get("related") or passages}
        case {"if_approved": prices, "order": number}:
            return {"order": number, "if_approved": prices}
    return {key: data[key] for key in _DETAILS if key in data}
