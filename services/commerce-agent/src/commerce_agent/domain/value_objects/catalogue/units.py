"""The unit in which a variant is sold, and the conversions between its steps and whole units.

Stored quantities count steps, and stored prices are those of one step. Both can have decimals.
People and the model read and write whole units.
"""

import re
import unicodedata
from dataclasses import dataclass
from decimal import Decimal
from typing import Final, TypeAlias

from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.tenants.locale import Language
from commerce_agent.domain.value_objects.text import optional_line
from shared.kernel import limits
from shared.kernel.errors import Detail, Invalid
from shared.kernel.exact import Exact, exact, json_number, with_decimals
from shared.kernel.money import Money, Price

Units: TypeAlias = int | float
"""A quantity in whole units as a JSON number. It is a float only if it has a fraction."""

MAX_STEPS: Final = 1000
"""The steps of a unit divide this, so every quantity has at most three decimals."""
DEFAULT_STEPS: Final = 20
"""The fewest steps that give both a quarter and a tenth."""
USUAL_STEPS: Final = (2, 4, 10, 20, 100, 200, 1000)
_MEASURES: Final = ("kg", "kilo", "kilogram", "m", "meter", "metre")
"""The units that are measured, even if customers order only whole ones."""

_SWAPPED_SIGNS: Final = str.maketrans(",.", ".,")
_DECIMAL: Final = re.compile(r"[0-9]{1,10}|[0-9]{0,10}[.,][0-9]{1,10}")
_FRACTION: Final = re.compile(r"(?:([0-9]{1,10}) +)?([0-9]{1,4})[/\u2044]([1-9][0-9]{0,3})")
_THOUSANDS: Final = re.compile(r"[1-9][0-9]{0,2}([.,])[0-9]{3}")


class BadUnit(Invalid):
    code = "bad_unit"
    message = "The unit is not valid."


class UnreadableQuantity(Invalid):
    code = "unreadable_quantity"
    message = "Write a quantity such as 2, 1.5 or 1/4, without a thousands separator."


class QuantityNotInSteps(Invalid):
    code = "quantity_not_in_steps"
    message = "This product is sold only in whole numbers."


@dataclass(frozen=True, slots=True)
class Unit:
    """A selling unit, such as "dus", or "kg" that customers order in steps of 0.05."""

    name: str = ""
    steps: int = 1
    """The steps in one whole unit. Programs count in them, so a variant's never change."""
    order_steps: int | None = None
    """The smallest quantities that a customer can order in one whole unit, if not `steps`."""

    def validated(self) -> Unit:
        """Check and normalize the unit. Raises `BadUnit`, `BadText`."""
        name = optional_line(self.name, field="unit", max_length=limits.UNIT_NAME)
        if any(steps < 1 or MAX_STEPS % steps for steps in (self.steps, self.orderable_steps)):
            raise BadUnit("the number of steps in a unit must divide 1000, as 4, 10 and 20 do")
        if self.is_divisible and not name:
            raise BadUnit("goods that are sold in fractions need a unit, such as kg")
        return Unit(name, self.steps, None if self.order_steps == self.steps else self.order_steps)

    @property
    def orderable_steps(self) -> int:
        return self.steps if self.order_steps is None else self.order_steps

    @property
    def is_divisible(self) -> bool:
        """True if it is sold in fractions, or was when its variant was made."""
        return self.steps > 1 or self.orderable_steps > 1

    @property
    def is_measured(self) -> bool:
        """True if staff can record any quantity with up to three decimals."""
        return self.is_divisible or self.key in _MEASURES

    @property
    def key(self) -> str:
        """The name by which two variants have the same unit, whatever their steps."""
        return self.name.casefold()

    @property
    def step(self) -> Decimal:
        """The smallest quantity that a customer can order, in whole units."""
        return Decimal(1) / self.orderable_steps

    @property
    def smallest_order(self) -> Exact:
        """`step`, in steps."""
        return exact(self.step * self.steps)

    @property
    def smallest_record(self) -> Exact:
        """The smallest quantity that staff can record, in steps."""
        return exact(Decimal(self.steps) / MAX_STEPS) if self.is_measured else 1

    @property
    def per(self) -> str:
        """The suffix of a price, such as ``/kg``. Empty without a name."""
        return f"/{self.name}" if self.name else ""

    @property
    def grams(self) -> int:
        """The weight of a whole unit that is named by its metric symbol; otherwise 0."""
        return {"kg": 1000, "g": 1}.get(self.key, 0)

    def can_replace(self, other: Unit) -> bool:
        """Check that a number of steps means the same quantity in both units."""
        return self.steps == other.steps and (self.key == other.key or not self.is_divisible)

    def to_units(self, steps: Exact) -> Decimal:
        return Decimal(exact(Decimal(steps) / self.steps))

    def to_number(self, steps: Exact) -> Units:
        return json_number(self.to_units(steps))

    def to_steps(self, units: Decimal | Units) -> Exact:
        """Convert a quantity that staff record. Raises `QuantityNotInSteps`."""
        steps = exact(exact(units) * self.steps)
        self.require_recordable(steps)
        return steps

    def require_recordable(self, steps: Exact) -> None:
        """Raise `QuantityNotInSteps` for a part of a piece, or for less than a gram of a kilo."""
        if isinstance(steps, int) or not with_decimals(steps / self.smallest_record):
            return
        if self.is_measured:
            raise QuantityNotInSteps("A quantity can have at most three decimals, such as 1.238.")
        raise QuantityNotInSteps

    def ordered_steps(self, units: Decimal | Units) -> Exact:
        """Convert a quantity that a customer asks for. Raises `QuantityNotInSteps`."""
        if not with_decimals(exact(units) * self.orderable_steps):
            return self.to_steps(units)
        if self.orderable_steps == 1:
            raise QuantityNotInSteps

        below, above = self.orderable_around(units)
        raise QuantityNotInSteps(
            Detail(
                "This product is sold in steps of %(step)s, such as %(below)s or %(above)s.",
                step=self.detail(self.smallest_order),
                below=self.detail(below),
                above=self.detail(above),
            )
        )

    def orderable_within(self, steps: Exact) -> Exact:
        """Return the most that a customer can order of these steps."""
        return exact(steps - steps % self.smallest_order)

    def orderable_around(self, units: Decimal | Units) -> tuple[Exact, Exact]:
        """Return the steps of the two nearest quantities that a customer can order."""
        below = max(self.orderable_within(exact(units) * self.steps), self.smallest_order)
        return below, exact(below + self.smallest_order)

    def whole_price(self, step_price: Price) -> Money:
        if self.steps == 1 and isinstance(step_price, Money):  # most goods, many times in a turn
            return step_price
        return (step_price * self.steps).rounded()

    def step_price(self, whole_price: Price) -> Price:
        """Convert a price or a cost exactly."""
        return Price.of(Decimal(whole_price.amount) / self.steps, whole_price.currency)

    def step_weight(self, whole_grams: int) -> int:
        """Convert a weight, rounding up so that a parcel is never declared too light."""
        return -(-whole_grams // self.steps)

    def number(self, steps: Exact, language: str, *, grouped: bool = False) -> str:
        """Format a quantity without its unit. `parse_quantity` reads it, unless ``grouped``."""
        text = format(self.to_units(steps), ",f" if grouped else "f")
        return text.translate(_SWAPPED_SIGNS) if _decimal_sign(language) == "," else text

    def format(self, steps: Exact, language: str, *, grouped: bool = False) -> str:
        """Format a quantity: ``2``, ``2 dus``, ``0,25 kg``, or ``grouped`` ``1.200 pcs``."""
        return f"{self.number(steps, language, grouped=grouped)} {self.name}".rstrip()

    def format_price(self, step_price: Price, language: str) -> str:
        """Format the price of a whole unit: ``Rp28.000/kg``."""
        return format_money(self.whole_price(step_price), language) + self.per

    def detail(self, steps: Exact) -> str:
        """Format a quantity for an error, whose translation chooses the decimal sign."""
        text = self.format(steps, Language.ENGLISH)
        if steps % self.steps == 0:
            return text
        whole, _, rest = text.partition(".")
        return Detail("%(whole)s.%(decimals)s", whole=whole, decimals=rest)


NO_UNIT: Final = Unit()


@dataclass(frozen=True, slots=True)
class Pack:
    """The content of a variant that holds another variant of its product, such as a carton."""

    sku: str
    count: Exact
    """In steps of the variant that it holds."""


def parse_quantity(text: str, language: str = Language.INDONESIAN) -> Decimal:
    """Read ``2``, ``1,5``, ``1.5``, ``1/4`` or ``1½``. Raises `UnreadableQuantity`.

    A phone's keypad may have only one of the decimal signs, so both are read. A number that the
    language could also read as thousands is refused.
    """
    spaced = re.sub("(?=[¼-¾⅐-⅞])", " ", text)
    plain = unicodedata.normalize("NFKC", spaced).strip()
    if fraction := _FRACTION.fullmatch(plain):
        whole, numerator, denominator = map(Decimal, fraction.groups("0"))
        return whole + numerator / denominator

    if not _DECIMAL.fullmatch(plain):
        raise UnreadableQuantity
    sign = _decimal_sign(language)
    thousands = _THOUSANDS.fullmatch(plain)
    if thousands and thousands[1] != sign:
        detail = Detail(
            "%(text)s can mean %(large)s or %(small)s. Write one of these.",
            text=plain,
            large=plain.replace(thousands[1], ""),
            small=plain.replace(thousands[1], sign),
        )
        raise UnreadableQuantity(detail)
    return Decimal(plain.replace(",", "."))


def _decimal_sign(language: str) -> str:
    return "," if language == Language.INDONESIAN else "."
