"""The basket as read from this turn's tool results, before and after changes."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any, Final, TypeAlias

from offline_model.dialogue import Result
from offline_model.parsing.items import Item
from offline_model.policy.naming import matches_name
from offline_model.policy.tools import Call

BASKET: Final = "update_basket"
CHANGE_ORDER: Final = "change_order"
_ERRORS_OF_RECAP: Final = ("order_incomplete", "not_their_words", "out_of_stock", "line_open")
"""The items are saved before a call fails with one of these, or with a block."""

ItemArguments: TypeAlias = dict[str, Any]
"""One of the ``items`` of ``update_basket``. Its quantity is the line's new total."""


@dataclass(frozen=True, slots=True)
class Line:
    code: str
    name: str
    quantity: float
    options: tuple[str, ...] = ()
    line: str = ""
    """The line's own code, if its variant is on several lines."""
    note: str = ""


@dataclass(frozen=True, slots=True)
class Basket:
    lines: tuple[Line, ...] = ()
    delivery: Mapping[str, Any] | None = None
    until_free_shipping: str | int | None = None
    """The formatted amount still needed; 0 if reached, ``None`` if shipping is never free."""
    note: str = ""

    def quantity(self, code: str) -> float:
        return sum(line.quantity for line in self.lines if line.code == code)

    def with_items(self, items: Sequence[ItemArguments]) -> Basket:
        """Return the basket with these items' quantities."""
        replaced = {each.get("line", each["product"]) for each in items}
        kept = (line for line in self.lines if replaced.isdisjoint((line.code, line.line)))
        new = (Line(each["product"], "", each["quantity"]) for each in items if each["quantity"])
        return replace(self, lines=(*kept, *new))

    def named(self, item: Item) -> list[Line]:
        """Return the lines that match an item; the last line if the item has no name or size."""
        if item.ordinal is not None:
            at = item.ordinal if item.ordinal < 0 else item.ordinal - 1
            return list(self.lines[at:][:1]) if at < len(self.lines) else []
        if not (item.words or item.sizes):
            return list(self.lines[-1:])
        return [line for line in self.lines if matches_name(line.name, item)]


def basket_of(result: Result) -> Basket | None:
    """Return the open basket in a result; ``None`` for an error or a placed order."""
    order = result.data.get("order")
    if result.failed or not isinstance(order, Mapping) or order.get("number"):
        return None
    lines = order.get("lines")
    return Basket(
        lines=tuple(
            Line(
                str(each["product"]),
                str(each["name"]),
                each["quantity"],  # a fraction from the public page is passed on as it is
                tuple(each.get("options", ())),
                each.get("line", ""),
                each.get("note", ""),
            )
            for each in (lines if isinstance(lines, list) else [])
        ),
        delivery=order.get("delivery"),
        until_free_shipping=order.get("until_free_shipping"),
        note=order.get("note") or "",
    )


def has_saved_items(result: Result) -> bool:
    """Check for a call whose items are in the basket, even if its recap has failed."""
    if result.name != BASKET or "items" not in result.args or "also_short" in result.details:
        return False
    return not result.failed or bool(result.block) or result.error in _ERRORS_OF_RECAP


def now(results: Sequence[Result]) -> Basket:
    """Return the basket after these results."""
    basket = Basket()
    for result in results:
        if (shown := basket_of(result)) is not None:
            basket = shown
        elif has_saved_items(result):
            basket = basket.with_items(result.args["items"])
        elif result.data.get("confirmed") or result.data.get("cancelled"):
            basket = Basket()
    return basket


def expected(results: Sequence[Result], call: Call) -> Result:
    """Return the result that a call of ``update_basket`` will have if it succeeds."""
    basket = now(results).with_items(call.args.get("items", ()))
    lines = [{"product": each.code, "name": "", "quantity": each.quantity} for each in basket.lines]
    order = {"lines": lines, "delivery": basket.delivery}
    return Result(call.name, call.args, {"order": order, "block": "[[order]]" if lines else ""})


def last_change(results: Sequence[Result]) -> int:
    """Return the index after the last result that changed the basket's goods; 0 if none did."""
    positions = (at for at, each in enumerate(results, start=1) if _has_changed_goods(each))
    return max(positions, default=0)


def _has_changed_goods(result: Result) -> bool:
    is_start = result.name == CHANGE_ORDER or "repeat" in result.args
    return has_saved_items(result) or (is_start and not result.failed)


def find_recap(results: Sequence[Result], details: Mapping[str, Any]) -> Result | None:
    """Find the newest result for these details and today's goods. Its call may have set both."""
    for result in reversed(results[max(last_change(results) - 1, 0) :]):
        own = {
            name: each for name, each in result.args.items() if name not in ("items", "new_order")
        }
        shows_only_goods = basket_of(result) is not None and not result.data.get("asks")
        is_recap = "items" not in result.args or (has_saved_items(result) and not shows_only_goods)
        if result.name == BASKET and own == details and is_recap:
            return result
    return None
