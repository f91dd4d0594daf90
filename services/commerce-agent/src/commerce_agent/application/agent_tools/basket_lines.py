"""Basket lines and product options as the model sees and names them."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from commerce_agent.application.agent_tools.context import AgentContext
from commerce_agent.domain.entities.order import LineNotFound, Order, OrderLine
from commerce_agent.domain.entities.order_errors import LineAmbiguous
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.options import OptionChoice, OptionGroup

_LINE_CODE_LENGTH = 6


@dataclass(frozen=True, slots=True)
class WantedLine:
    """A line that the model asks for. Options are in the customer's words."""

    product: str
    quantity: int
    options: Sequence[str] = ()
    note: str = ""


def line_code(line: OrderLine) -> str:
    """Return a short code that stays the same while other lines come and go."""
    return line.id.hex[-_LINE_CODE_LENGTH:]


def line_details(order: Order, line: OrderLine) -> dict[str, Any]:
    """Describe a line's options and note, with its code if its variant has other lines."""
    details = {
        "line": line_code(line) if order.units_of(line.variant_id) > line.quantity else "",
        "options": [f"{each.group}: {each.choice}" for each in line.options],
        "note": line.note,
    }
    return {name: value for name, value in details.items() if value}


def choose_line(lines: Sequence[OrderLine], code: str | None) -> OrderLine:
    """Pick one of a variant's lines. Raises `LineNotFound`, `LineAmbiguous`."""
    if code and len(code) == _LINE_CODE_LENGTH:  # a model may pass "1" where it has no code
        lines = [each for each in lines if line_code(each) == code.lower()]
    if not lines:
        raise LineNotFound
    if len(lines) > 1:
        choices = [{"line": line_code(each), "name": each.label} for each in lines]
        raise LineAmbiguous("It is on several lines. Give one of these as line.", lines=choices)
    return lines[0]


def options_data(context: AgentContext, groups: Sequence[OptionGroup]) -> dict[str, Any]:
    """Describe a product's option groups, or nothing if it has none."""
    options = [
        {
            "group": group.name,
            "choices": [_choice(context, each) for each in group.available],
            **({"required": True} if group.required else {}),
            **({"several": True} if group.multiple else {}),
        }
        for group in groups
        if group.available
    ]
    return {"options": options} if options else {}


def surcharge_facts(groups: Sequence[OptionGroup]) -> tuple[tuple[str, int], ...]:
    """List the priced choices for the reply check."""
    choices = (each for group in groups for each in group.available)
    return tuple((each.name, each.surcharge.amount) for each in choices if each.surcharge.amount)


def _choice(context: AgentContext, choice: OptionChoice) -> str:
    if not choice.surcharge.amount:
        return choice.name
    return f"{choice.name} (+{format_money(choice.surcharge, context.language)})"
