"""Product options, such as sugar level or toppings, and those chosen for an order line."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from itertools import groupby

from commerce_agent.domain.value_objects.catalogue.units import Unit
from commerce_agent.domain.value_objects.text import line
from shared.kernel import limits
from shared.kernel.errors import Detail, Invalid
from shared.kernel.exact import Exact
from shared.kernel.money import CurrencyMismatch, Money, Price, divide_half_up

MAX_GROUPS = 30
MAX_CHOICES = 30
MAX_COUNT = limits.OPTION_COUNT
MAX_SURCHARGE = 10**9


class BadOptionGroup(Invalid):
    code = "bad_option_group"
    message = "The option group is not valid."


class OptionNameRepeated(Invalid):
    code = "option_name_repeated"
    message = "Two option groups, or two choices in one group, have the same name."


@dataclass(frozen=True, slots=True, kw_only=True)
class OptionChoice:
    name: str
    surcharge: Money
    """Added to the price of each whole unit, unless its group is charged `OptionGroup.by_count`."""
    active: bool = True


@dataclass(frozen=True, slots=True, kw_only=True)
class OptionGroup:
    """A question about a product and its answers. Options have no stock of their own."""

    name: str
    choices: tuple[OptionChoice, ...]
    required: bool = False
    multiple: bool = False
    """True if several choices can be combined or repeated, as with toppings."""
    exactly: int | None = None
    """The number that the counts must add up to. It implies ``required`` and ``multiple``."""
    by_count: bool = False
    """True if measured goods pay for each choice taken, as for a sachet, instead of by the kilo."""

    @property
    def min_count(self) -> int:
        return self.exactly or int(self.required)

    @property
    def available(self) -> tuple[OptionChoice, ...]:
        return tuple(each for each in self.choices if each.active)

    def per(self, units: Iterable[Unit]) -> str:
        """Return the suffix of its surcharges for goods of these units, such as ``/kg``."""
        suffixes = (unit.per for unit in units if unit.is_measured)
        return "" if self.by_count else next(suffixes, "")


@dataclass(frozen=True, slots=True, kw_only=True)
class ChosenOption:
    """A choice on an order line, with its surcharge."""

    group: str
    choice: str
    surcharge: Price
    """For all of ``count``. It is a part of the price of each step, unless `by_count`."""
    count: int = 1
    by_count: bool = False
    """True if the line pays it once, whatever its weight or length."""

    @classmethod
    def listed(cls, group: OptionGroup, choice: OptionChoice) -> ChosenOption:
        """Return a choice as its product lists it: once, and priced for a whole unit."""
        return cls(
            group=group.name,
            choice=choice.name,
            surcharge=choice.surcharge,
            by_count=group.by_count,
        )

    @property
    def label(self) -> str:
        return counted_name(self.choice, self.count)

    def for_line(self, count: int, unit: Unit) -> ChosenOption:
        """Convert a listed choice for a line of this unit."""
        by_count = self.by_count and unit.is_measured and bool(self.surcharge.amount)
        price = self.surcharge if by_count else unit.step_price(self.surcharge)
        return replace(self, surcharge=price * count, count=count, by_count=by_count)

    def as_listed(self, unit: Unit) -> ChosenOption:
        """Reverse `for_line`."""
        amount = divide_half_up(self.whole_surcharge(unit).amount, self.count)
        return replace(self, surcharge=Money(amount, self.surcharge.currency), count=1)

    def whole_surcharge(self, unit: Unit) -> Money:
        """Return what all of ``count`` adds to a whole unit, or to the line if `by_count`."""
        return self.surcharge.rounded() if self.by_count else unit.whole_price(self.surcharge)


def is_charged_by_count(*, multiple: bool, earlier: OptionGroup | None = None) -> bool:
    """Return `OptionGroup.by_count` where nobody has chosen it. An edited group keeps its own.

    Choices that can be counted, such as sachets, are paid for each. A single choice, such as a
    grade or a cut, describes the goods and follows their weight.
    """
    return earlier.by_count if earlier and earlier.multiple == multiple else multiple


def with_surcharges(price: Price, options: Iterable[ChosenOption]) -> Price:
    """Return the price of a step with its options, but without those that are charged by count."""
    return sum((option.surcharge for option in options if not option.by_count), price)


def line_amount(unit_price: Price, quantity: Exact, options: Iterable[ChosenOption] = ()) -> Money:
    """Return a line's amount, rounded once. ``unit_price`` is `with_surcharges`."""
    amount = unit_price * quantity
    for option in options:
        if option.by_count:
            amount += option.surcharge
    return amount.rounded()


def counted_name(name: str, count: int) -> str:
    """Format a choice as ``Boba`` or ``Boba ×2``."""
    return name if count == 1 else f"{name} ×{count}"


def validate_option_groups(groups: Sequence[OptionGroup], currency: str) -> tuple[OptionGroup, ...]:
    """Validate and normalize a product's groups.

    Raises `BadOptionGroup`, `OptionNameRepeated`, `BadText`, `CurrencyMismatch`.
    """
    if len(groups) > MAX_GROUPS:
        raise BadOptionGroup(
            Detail("a product has at most %(limit)s option groups", limit=MAX_GROUPS)
        )
    cleaned = tuple(_group(each, currency) for each in groups)
    _require_unique(each.name for each in cleaned)
    return cleaned


def validate_exact_number(count: int) -> int:
    """Check the number of choices that a group asks for. Raises `BadOptionGroup`."""
    if not 2 <= count <= MAX_COUNT:
        detail = Detail("an exact number of choices is 2 to %(limit)s", limit=MAX_COUNT)
        raise BadOptionGroup(detail, field="exactly")
    return count


def options_text(options: Iterable[ChosenOption]) -> str:
    """Format chosen options as ``Sugar: Less; Topping: Boba ×2, Jelly``."""
    return "; ".join(
        f"{group}: {', '.join(option.label for option in chosen)}"
        for group, chosen in groupby(options, key=lambda each: each.group)
    )


def _group(group: OptionGroup, currency: str) -> OptionGroup:
    name = line(group.name, field="option group", max_length=limits.OPTION_NAME)
    if not 1 <= len(group.choices) <= MAX_CHOICES:
        raise BadOptionGroup(
            Detail("%(name)s must have 1 to %(limit)s choices", name=name, limit=MAX_CHOICES)
        )
    if group.exactly is not None:
        validate_exact_number(group.exactly)
        group = replace(group, required=True, multiple=True)
    if group.required and not group.available:
        raise BadOptionGroup(
            Detail("%(name)s is required, so one of its choices must be available", name=name)
        )
    choices = tuple(_choice(each, currency) for each in group.choices)
    _require_unique(each.name for each in choices)
    return replace(group, name=name, choices=choices)


def _choice(choice: OptionChoice, currency: str) -> OptionChoice:
    if choice.surcharge.currency != currency:
        raise CurrencyMismatch(Detail("this shop's currency is %(currency)s", currency=currency))
    if not 0 <= choice.surcharge.amount <= MAX_SURCHARGE:
        raise BadOptionGroup("a surcharge must be between 0 and one billion")
    return replace(choice, name=line(choice.name, field="choice", max_length=limits.OPTION_NAME))


def _require_unique(names: Iterable[str]) -> None:
    seen: set[str] = set()
    for name in names:
        if name.casefold() in seen:
            raise OptionNameRepeated(Detail("%(name)s appears twice", name=name), name=name)
        seen.add(name.casefold())
