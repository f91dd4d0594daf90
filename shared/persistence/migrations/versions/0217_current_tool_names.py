"""Rewrite the stored calls of removed agent tools as calls of the tools that replaced them.

``add_to_order`` with goods stays, because no tool adds to a quantity. If such a call is still
pending, the model is told that there is no such tool, and sets the total instead.
"""

import json
from typing import Any

import sqlalchemy as sa
from alembic import op

revision = "0217"
down_revision = "0216"

_REMOVED = """(@.name like_regex
    "^(quote_total|check_stock|create_order|update_order_item|remove_from_order|request_order_change)$"
    || @.name like_regex "^(search_products|change_order|get_order_status|add_to_order)$"
    && (exists(@.args.action) || exists(@.args.about) || exists(@.args.repeat)))"""
_KEY = "(tenant_id, turn_id, step, call)"
_NEXT_STEPS = sa.text(
    f"""
    SELECT tenant_id, turn_id, step, call, name, CAST(body AS text) AS body FROM turn_steps
    WHERE {_KEY} > (:tenant_id, :turn_id, :step, :call)
      AND (body @? '$.request ? {_REMOVED}' OR body @? '$.tool_calls[*] ? {_REMOVED}')
    ORDER BY tenant_id, turn_id, step, call LIMIT 1000
    """  # noqa: S608 - constants
)
_SAVE = sa.text(
    "UPDATE turn_steps SET name = :name, body = CAST(CAST(:body AS text) AS jsonb)"  # noqa: S608 - constants
    f" WHERE {_KEY} = (:tenant_id, :turn_id, :step, :call)"
)
_NO_ID = "00000000-0000-0000-0000-000000000000"
_RENAMED = {"quote_total": "update_basket", "request_order_change": "change_order"}
_SELECTED = {
    "send_photo": "send_product_image",
    "send_price_list": "send_price_list",
    "notify_when_back": "notify_when_back",
    "cancel": "cancel_order",
    "how_to_pay": "initiate_payment",
    "they_paid": "check_payment_status",
    "tickets": "get_ticket_status",
    "all_orders": "get_customer_orders",
}
"""The tools that 0.6.0 selected with the argument ``action`` or ``about``."""


def upgrade() -> None:
    connection = op.get_bind()
    last: dict[str, Any] = {"tenant_id": _NO_ID, "turn_id": _NO_ID, "step": 0, "call": 0}
    while steps := [dict(row) for row in connection.execute(_NEXT_STEPS, last).mappings()]:
        for step in steps:
            _rewrite(step)
        connection.execute(_SAVE, steps)
        last = steps[-1]


def downgrade() -> None:
    """Nothing changes, because 0.8.0 has the new names too."""


def _rewrite(step: dict[str, Any]) -> None:
    body = json.loads(step["body"])
    for call in [body["request"]] if "request" in body else body["tool_calls"]:
        call["name"], call["args"] = _current(call["name"], call.get("args", {}))
    step["body"] = json.dumps(body)
    if "request" in body:
        step["name"] = body["request"]["name"]


def _current(name: str, args: dict[str, Any]) -> tuple[str, dict[str, Any]]:
    def without(*names: str) -> dict[str, Any]:
        return {key: value for key, value in args.items() if key not in names and value is not None}

    match name, args:
        case "check_stock", _:
            tool = "notify_when_back" if args.get("notify") else "get_product_details"
            return tool, without("notify")
        case "create_order", {"source": "cart"}:
            return "update_basket", without("source", "order") | {"repeat": "cart"}
        case "create_order", _ if args.get("source") or args.get("order"):
            again = {"repeat": args.get("order") or "last", "new_order": True}
            return "update_basket", without("source", "order") | again
        case "create_order", _:
            return "get_order_status", {}
        case "add_to_order", _ if args.get("repeat"):
            return "update_basket", without() | (
                {} if args["repeat"] == "cart" else {"new_order": True}
            )
        case "update_order_item" | "remove_from_order", _:
            removal = {"quantity": 0} if name == "remove_from_order" else {}
            reply = {"reply": args["reply"]} if args.get("reply") else {}
            return "update_basket", {"items": [without("reply") | removal]} | reply
        case "change_order", {"action": "withdraw_request"}:
            return name, without("action") | {"withdraw": True}
        case "search_products" | "change_order" | "get_order_status", _:
            if selected := _SELECTED.get(str(args.get("action") or args.get("about"))):
                return selected, without("action", "about", "query", "queries")
    return _RENAMED.get(name, name), args
