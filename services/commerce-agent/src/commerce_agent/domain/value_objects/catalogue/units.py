"""The unit in which a variant is sold, and the conversions between its steps and whole units.

Stored quantities are whole numbers of steps, and stored prices are those of one step, so price
times quantity is exact. People and the model read and write whole units.
"""

import re
import unicodedata
from dataclasses import dataclass, replace
from decimal import Decimal
from fractions import Fraction
from typing import Final, TypeAlias

from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.tenants.locale import Language
from commerce_agent.domain.value_objects.text import optional_line
from shared.kernel import limits
from shared.kernel.errors import Detail, Invalid
from shared.kernel.money import Money, divide_half_up

Units: TypeAlias = int | float
"""A quantity in whole units as a JSON number. It is a float only if it has a fraction."""

MAX_STEPS: Final = 1000
"""The steps of a unit divide this, so every quantity has at most three decimals."""
DEFAULT_STEPS: Final = 20
"""The fewest steps that give both a quarter and a tenth."""
_USUAL_STEPS: Final = (2, 4, 10, 20, 100, 200, 1000)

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


class PriceNotInSteps(Invalid):
    code = "price_not_in_steps"
    message = "The smallest quantity would not have a whole price."


@dataclass(frozen=True, slots=True)
class Unit:
    """A selling unit, such as "dus", or "kg" in 20 steps of 0.05."""

    name: str = ""
    steps: int = 1
    """The steps in one whole unit."""

    def validated(self) -> "Unit":
        """Check and normalize the unit. Raises `BadUnit`, `BadText`."""
        name = optional_line(self.name, field="unit", longest=limits.UNIT_NAME)
        if self.steps < 1 or MAX_STEPS % self.steps:
            raise BadUnit("the number of steps in a unit must divide 1000, as 4, 10 and 20 do")
        if self.is_divisible and not name:
            raise BadUnit("goods that are sold in fractions need a unit, such as kg")
        return replace(self, name=name)

    @property
    def is_divisible(self) -> bool:
        return self.steps > 1

    @property
    def key(self) -> str:
        """The name by which two variants have the same unit, whatever their steps."""
        return self.name.casefold()

    @property
    def step(self) -> Decimal:
        """The smallest quantity, in whole units."""
        return self.to_units(1)

    @property
    def per(self) -> str:
        """The suffix of a price, such as ``/kg``. Empty without a name."""
        return f"/{self.name}" if self.name else ""

    @property
    def grams(self) -> int:
        """The weight of a whole unit that is named by its metric symbol; otherwise 0."""
        return {"kg": 1000, "g": 1}.get(self.key, 0)

    def can_replace(self, other: "Unit") -> bool:
        """Check that a number of steps means the same quantity in both units."""
        return self.steps == other.steps and (self.key == other.key or not self.is_divisible)

    def to_units(self, steps: int) -> Decimal:
        return Decimal(steps) / self.steps

    def to_number(self, steps: int) -> Units:
        return steps / self.steps if steps % self.steps else steps // self.steps

    def to_steps(self, units: Decimal | Units) -> int:
        """Convert a quantity exactly. Raises `QuantityNotInSteps`."""
        steps = Fraction(str(units)) * self.steps
        if steps.denominator == 1:
            return int(steps)
        if not self.is_divisible:
            raise QuantityNotInSteps

        below = max(int(steps), 1)
        raise QuantityNotInSteps(
            Detail(
                "This product is sold in steps of %(step)s, such as %(below)s or %(above)s.",
                step=self.detail(1),
                below=self.detail(below),
                above=self.detail(below + 1),
            )
        )

    def whole_price(self, step_price: Money) -> Money:
        return step_price * self.steps

    def step_price(self, whole_price: Money) -> Money:
        """Convert a price exactly. Raises `PriceNotInSteps`."""
        amount, rest = divmod(whole_price.amount, self.steps)
        if not rest:
            return replace(whole_price, amount=amount)

        below = replace(whole_price, amount=amount * self.steps)
        above = replace(whole_price, amount=below.amount + self.steps)
        raise PriceNotInSteps(
            Detail(
                "%(step)s would not have a whole price. Use %(below)s or %(above)s.",
                step=self.detail(1),
                below=format_money(below, Language.ENGLISH),
                above=format_money(above, Language.ENGLISH),
            )
        )

    def step_cost(self, whole_cost: Money) -> Money:
        """Convert a cost to the nearest minor unit: unlike a price, the shop cannot choose it."""
        return replace(whole_cost, amount=divide_half_up(whole_cost.amount, self.steps))

    def step_weight(self, whole_grams: int) -> int:
        """Convert a weight, rounding up so that a parcel is never declared too light."""
        return -(-whole_grams // self.steps)

    def number(self, steps: int, language: str, *, grouped: bool = False) -> str:
        """Format a quantity without its unit. `parse_quantity` reads it, unless ``grouped``."""
        text = format(self.to_units(steps), ",f" if grouped else "f")
        return text.translate(_SWAPPED_SIGNS) if _decimal_sign(language) == "," else text

    def format(self, steps: int, language: str, *, grouped: bool = False) -> str:
        """Format a quantity: ``2``, ``2 dus``, ``0,25 kg``, or ``grouped`` ``1.200 pcs``."""
        return f"{self.number(steps, language, grouped=grouped)} {self.name}".rstrip()

    def format_price(self, step_price: Money, language: str) -> str:
        """Format the price of a whole unit: ``Rp28.000/kg``."""
        return format_money(self.whole_price(step_price), language) + self.per

    def detail(self, steps: int) -> str:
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
    count: int
    """In steps of the variant that it holds."""


def offered_steps(*whole_prices: Money) -> tuple[int, ...]:
    """Return the usual numbers of steps at which each of these prices stays whole."""
    return tuple(
        steps for steps in _USUAL_STEPS if all(price.amount % steps == 0 for price in whole_prices)
    )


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

    thousands = _THOUSANDS.fullmatch(plain)
    if not _DECIMAL.fullmatch(plain) or (thousands and thousands[1] != _decimal_sign(language)):
        raise UnreadableQuantity
    return Decimal(plain.replace(",", "."))


def _decimal_sign(language: str) -> str:
    return "," if language == Language.INDONESIAN else "."
