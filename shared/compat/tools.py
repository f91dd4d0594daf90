"""The table that translates the agent tools of earlier releases into calls of today's tools.

Stored turns, the offline model and released imports use the old names. No model is offered them.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, Final

ADD_TO_ORDER: Final = "add_to_order"
"""The old tool that still runs as it did, because no offered one adds to a quantity."""
ONE_LINE_TOOLS: Final = ("update_order_item", "remove_from_order")
RENAMED_EXECUTORS: Final = {"update_basket": "quote_total", "send_price_list": "price_list"}
"""The names under which a released program may have registered the executor of a tool."""


@dataclass(frozen=True, slots=True)
class Replacement:
    """The offered call that does what an old call did."""

    tool: str
    fixed: Mapping[str, Any] = field(default_factory=dict)
    """The arguments that the call gains."""
    renamed: Mapping[str, str] = field(default_factory=dict)
    """The new names of arguments."""
    when: Mapping[str, Any] = field(default_factory=dict)
    """The old arguments that select this row, by a value or a test. A value is not passed on."""
    dropped: tuple[str, ...] = ()
    """The old arguments that are not passed on."""
    line: tuple[str, ...] = ()
    """The arguments that become one entry of ``items``."""
    spread: str = ""
    """The argument whose fields become arguments."""

    def fits(self, old: Mapping[str, Any]) -> bool:
        return all(
            value(old.get(name)) if callable(value) else old.get(name) == value
            for name, value in self.when.items()
        )

    def arguments(self, old: Mapping[str, Any]) -> dict[str, Any]:
        """Translate the arguments. Unknown ones are kept, so that the tool refuses them."""
        new = {**self.fixed, **(old[self.spread] if self.spread else {})}
        selectors = (name for name, value in self.when.items() if not callable(value))
        left_out = {*selectors, *self.dropped, self.spread}
        for name, value in old.items():
            if name not in left_out and value is not None:
                new[self.renamed.get(name, name)] = value

        items = new.get("items", [])
        if isinstance(items, list):
            line = {name: new.pop(name) for name in self.line if name in new}
            is_listed = any(
                isinstance(item, dict) and line.items() <= item.items() for item in items
            )
            if line and not is_listed:
                new["items"] = [line, *items]
        return new


def _names_terms(deal: object) -> bool:
    terms = deal.items() if isinstance(deal, Mapping) else ()
    return any(value is not None for name, value in terms if name != "source")


_AGAIN: Final = {"new_order": True}
"""An old call that repeats an order may also repeat one that is still unpaid."""
_LINE: Final = ("product", "quantity", "replace_with", "line", "options", "note")
_QUERY: Final = ("query", "queries")
_SEARCH: Final = (*_QUERY, "category")
_REPLY: Final = ("reply",)
_LOOKUP: Final = ("order", "reply")
_PROFILE: Final = ("name", "language", "address", "note")

OLD_TOOLS: Final[Mapping[str, tuple[Replacement, ...]]] = {
    "check_stock": (
        Replacement("notify_when_back", when={"notify": True}),
        Replacement("get_product_details", dropped=("notify",)),
    ),
    "create_order": (
        Replacement(
            "update_basket", {"repeat": "cart"}, when={"source": "cart"}, dropped=("order",)
        ),
        # the first line opens a basket, so an empty one is only looked up
        Replacement("get_order_status", when={"source": None, "order": None}),
        Replacement(
            "update_basket", {"repeat": "last"} | _AGAIN, {"order": "repeat"}, dropped=("source",)
        ),
    ),
    "quote_total": (Replacement("update_basket"),),
    "update_order_item": (Replacement("update_basket", line=_LINE),),
    "remove_from_order": (Replacement("update_basket", {"quantity": 0}, line=_LINE),),
    "request_order_change": (Replacement("change_order"),),
    # tools that had further arguments
    ADD_TO_ORDER: (
        Replacement("update_basket", _AGAIN, when={"repeat": bool}),
        Replacement(ADD_TO_ORDER, dropped=("repeat",), line=("product", "quantity")),
    ),
    "search_products": (
        Replacement("send_price_list", when={"action": "send_price_list"}, dropped=_QUERY),
        Replacement("send_product_image", when={"action": "send_photo"}, dropped=_SEARCH),
        Replacement(
            "notify_when_back", when={"action": "notify_when_back"}, dropped=_SEARCH + _REPLY
        ),
        Replacement("get_product_details", when={"product": bool}, dropped=_SEARCH + _REPLY),
        Replacement("search_products", dropped=_REPLY),
    ),
    "change_order": (
        Replacement("cancel_order", when={"action": "cancel"}),
        Replacement("change_order", {"withdraw": True}, when={"action": "withdraw_request"}),
        Replacement("change_order"),
    ),
    "get_order_status": (
        Replacement("initiate_payment", when={"about": "how_to_pay"}),
        Replacement("check_payment_status", when={"about": "they_paid"}),
        Replacement("get_ticket_status", when={"about": "tickets"}, dropped=_LOOKUP),
        Replacement("get_customer_orders", when={"about": "all_orders"}, dropped=_LOOKUP),
        Replacement("get_customer_orders", when={"list_all": True}, dropped=_LOOKUP),
        Replacement("get_order_status", dropped=("list_all", "reply")),
    ),
    "ask_staff": (
        Replacement(
            "propose_deal",
            when={"deal": _names_terms},
            dropped=("question", "ticket"),
            spread="deal",
        ),
        Replacement(
            "create_ticket",
            renamed={"ticket": "subject", "question": "description"},
            when={"ticket": bool},
            dropped=("deal", "reply"),
        ),
        Replacement("ask_staff", dropped=("deal",)),
    ),
    "update_customer_profile": (
        Replacement(
            "stop_messages",
            renamed={"stop_messages": "scope"},
            when={"stop_messages": bool},
            dropped=_PROFILE,
        ),
        Replacement("get_customer_profile", when=dict.fromkeys(_PROFILE)),
        Replacement("update_customer_profile"),
    ),
}
"""The first row whose ``when`` fits applies."""
REMOVED_TOOLS: Final = {
    name: rows[-1].tool for name, rows in OLD_TOOLS.items() if rows[-1].tool != name
}
"""The tool that has taken the place of each removed one."""


def offered_call(name: str, args: Mapping[str, Any]) -> tuple[str, Mapping[str, Any]]:
    """Return the tool and the arguments that run a call of any release."""
    for row in OLD_TOOLS.get(name, ()):
        if row.fits(args):
            return row.tool, row.arguments(args)
    return name, args
