"""The table that translates the agent tools of earlier releases into calls of today's tools.

Stored turns, the offline model and released imports use the old names. No model is offered them.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, Final


@dataclass(frozen=True, slots=True)
class Replacement:
    """The offered call that does what an old tool did."""

    tool: str
    fixed: Mapping[str, Any] = field(default_factory=dict)
    """The arguments that the call gains."""
    renamed: Mapping[str, str | None] = field(default_factory=dict)
    """The new names of arguments. ``None`` drops one."""
    when: Mapping[str, Any] = field(default_factory=dict)
    """The old arguments that select this row. They are not passed on."""
    line: tuple[str, ...] = ()
    """The arguments that become one entry of ``items``."""

    def arguments(self, old: Mapping[str, Any]) -> dict[str, Any]:
        """Translate the arguments. Unknown ones are kept, so that the tool refuses them."""
        new = dict(self.fixed)
        for name, value in old.items():
            new_name = self.renamed.get(name, name)
            if new_name and name not in self.when and value is not None:
                new[new_name] = value

        items = new.get("items", [])
        if isinstance(items, list):
            line = {name: new.pop(name) for name in self.line if name in new}
            is_listed = any(
                isinstance(item, dict) and line.items() <= item.items() for item in items
            )
            if line and not is_listed:
                new["items"] = [line, *items]
        return new


_LINE: Final = ("product", "quantity", "replace_with", "line", "options", "note")

OLD_TOOLS: Final[Mapping[str, tuple[Replacement, ...]]] = {
    "get_product_details": (Replacement("search_products"),),
    "check_stock": (
        Replacement("search_products", {"action": "notify_when_back"}, when={"notify": True}),
        Replacement("search_products", renamed={"notify": None}),
    ),
    "send_product_image": (Replacement("search_products", {"action": "send_photo"}),),
    "create_order": (
        Replacement("add_to_order", {"repeat": "cart"}, {"order": None}, when={"source": "cart"}),
        # the first line opens a basket, so an empty one is only looked up
        Replacement("get_order_status", when={"source": None, "order": None}),
        Replacement("add_to_order", {"repeat": "last"}, {"source": None, "order": "repeat"}),
    ),
    "update_order_item": (Replacement("quote_total", line=_LINE),),
    "remove_from_order": (Replacement("quote_total", {"quantity": 0}, line=_LINE),),
    "request_order_change": (
        Replacement("change_order", {"action": "withdraw_request"}, when={"withdraw": True}),
        Replacement("change_order", renamed={"withdraw": None}),
    ),
    "cancel_order": (Replacement("change_order", {"action": "cancel"}),),
    "get_customer_orders": (Replacement("get_order_status", {"about": "all_orders"}),),
    "initiate_payment": (Replacement("get_order_status", {"about": "how_to_pay"}),),
    "check_payment_status": (Replacement("get_order_status", {"about": "they_paid"}),),
    "get_ticket_status": (Replacement("get_order_status", {"about": "tickets"}),),
    "create_ticket": (
        Replacement("ask_staff", renamed={"subject": "ticket", "description": "question"}),
    ),
    "get_customer_profile": (Replacement("update_customer_profile"),),
    "stop_messages": (Replacement("update_customer_profile", renamed={"scope": "stop_messages"}),),
    # offered tools that had further arguments
    "add_to_order": (Replacement("add_to_order", line=("product", "quantity")),),
    "get_order_status": (
        Replacement("get_order_status", {"about": "all_orders"}, when={"list_all": True}),
        Replacement("get_order_status", renamed={"list_all": None}),
    ),
}
"""The first row whose ``when`` fits applies."""
REMOVED_TOOLS: Final = {
    name: rows[-1].tool for name, rows in OLD_TOOLS.items() if rows[-1].tool != name
}
"""The tool that has taken the place of each removed one."""


def offered_call(name: str, args: Mapping[str, Any]) -> tuple[str, Mapping[str, Any]]:
    """Return the offered tool and arguments for a call of any release."""
    for row in OLD_TOOLS.get(name, ()):
        if all(args.get(argument) == value for argument, value in row.when.items()):
            return row.tool, row.arguments(args)
    return name, args
