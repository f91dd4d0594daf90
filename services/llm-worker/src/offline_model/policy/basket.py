"""The basket as read from this turn's tool results, before and after changes."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Final

from offline_model.dialogue import Result
from offline_model.parsing.items import Item
from offline_model.policy.measures import tidy
from offline_model.policy.naming import matches_name
from offline_model.policy.tools import Call

ADD: Final = "add_to_order"
UPDATE: Final = "update_order_item"
REMOVE: Final = "remove_from_order"
CREATE: Final = "create_order"
CHANGE_ORDER: Final = "change_order"
CHANGES: Final = frozenset({ADD, UPDATE, REMOVE})


@dataclass(frozen=True, slots=True)
class Line:
    code: str
    name: str
    quantity: float
    options: tuple[str, ...] = ()
    line: str = ""
    """The line's own code, if its variant is on several lines."""


@dataclass(frozen=True, slots=True)
class Basket:
    lines: tuple[Line, ...] = ()
    delivery: Mapping[str, Any] | None = None
    until_free_shipping: str | int | None = None
    """The formatted amount still needed; 0 if reached, ``None`` if shipping is never free."""
    note: str = ""

    def quantity(self, code: str) -> float:
        return sum(line.quantity for line in self.lines if line.code == code)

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
            )
            for each in (lines if isinstance(lines, list) else [])
        ),
        delivery=order.get("delivery"),
        until_free_shipping=order.get("until_free_shipping"),
        note=order.get("note") or "",
    )


def now(results: Sequence[Result]) -> Basket:
    """Return the basket according to the newest result."""
    for result in reversed(results):
        if (basket := basket_of(result)) is not None:
            return basket
        if result.data.get("confirmed") or result.data.get("cancelled"):
            return Basket()
    return Basket()


def expected(results: Sequence[Result], call: Call) -> Result:
    """Return the result that a basket tool will have if it succeeds."""
    basket = now(results)
    units = {line.code: basket.quantity(line.code) for line in basket.lines}
    for each in call.args.get("items", [call.args]) if call.name in CHANGES else ():
        before = units.get(each["product"], 0) if call.name == ADD else 0
        if "line" in each:  # the variant's other lines stay
            lines_before = (line for result in results for line in _lines_of(result))
            own = next(line.quantity for line in lines_before if line.line == each["line"])
            before = units.get(each["product"], 0) - own
        units[each["product"]] = tidy(before + each.get("quantity", 0))
    lines = [{"product": code, "name": "", "quantity": n} for code, n in units.items() if n]
    order = {"lines": lines, "delivery": basket.delivery}
    return Result(call.name, call.args, {"order": order, "block": "[[order]]" if lines else ""})


def _lines_of(result: Result) -> tuple[Line, ...]:
    return (basket_of(result) or Basket()).lines


def quantity_before(results: Sequence[Result], code: str) -> float:
    """Return the quantity at the start of the turn: the first result's, minus what it added."""
    for result in results:
        if (basket := basket_of(result)) is not None:
            added = result.args.get("items", [result.args]) if result.name == ADD else ()
            return basket.quantity(code) - sum(
                float(e["quantity"]) for e in added if e["product"] == code
            )
    return 0


def last_change(results: Sequence[Result]) -> int:
    """Return the index after the last result that changed the basket; 0 if none did."""
    made = (each.name in (*CHANGES, CREATE, CHANGE_ORDER) and not each.failed for each in results)
    positions = (at for at, is_made in enumerate(made, start=1) if is_made)
    return max(positions, default=0)
