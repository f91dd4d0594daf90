"""Units and packs, and the prices and quantities that count their steps.

Those can have decimals. A released field then has the nearest whole number, and ``exact_`` before
its name has the number itself. Sending back only the rounded number keeps the exact one.
"""

from collections.abc import Iterable, Mapping
from decimal import Decimal
from typing import Annotated, Any, Protocol, Self, cast
from uuid import UUID

from pydantic import (
    AfterValidator,
    AliasChoices,
    BeforeValidator,
    ConfigDict,
    Field,
    ModelWrapValidatorHandler,
    model_validator,
)

from commerce_agent.domain.value_objects.catalogue.units import MAX_STEPS, Pack, Unit
from gateway.interface.schemas.common import MoneyAmount, RequestBody, ResponseBody
from gateway.interface.schemas.money import MoneyInput
from shared.kernel import limits
from shared.kernel.exact import Exact, exact, nearest, nearest_count, rounds_to, with_decimals
from shared.kernel.money import Price


def _rounded(value: object) -> object:
    return nearest(value) if isinstance(value, Decimal) else value


def _rounded_steps(value: object) -> object:
    return nearest_count(value) if isinstance(value, Decimal) else value


def _rounded_down(value: object) -> object:
    return int(value) if isinstance(value, Decimal) else value


def at_least(least: int) -> AfterValidator:
    """Keep a `Rounded` field at a value that a request can send back."""
    return AfterValidator(lambda value: max(value, least))


def _unless_whole(value: Exact | float | None) -> Decimal | None:
    return None if value is None else with_decimals(exact(value))


def _with_three_decimals(value: float) -> float:
    if with_decimals(exact(value) * 1000):
        raise ValueError("must have at most three decimals")
    return value


Rounded = Annotated[int, BeforeValidator(_rounded)]
RoundedSteps = Annotated[int, BeforeValidator(_rounded_steps)]
"""A line's quantity. It is 0 only if there is nothing, because 0 in a request removes a line."""
RoundedDown = Annotated[int, BeforeValidator(_rounded_down)]
"""Stock for sale, all of which a program must be able to order."""
ExactOutput = Annotated[float | None, BeforeValidator(_unless_whole)]
ExactInput = Annotated[
    float, Field(strict=True, ge=0, le=10**12), AfterValidator(_with_three_decimals)
]


def _is_none(value: object) -> bool:
    return value is None


def exact_of(name: str) -> Any:
    """Declare a response's `ExactOutput` for its `Rounded` field of this name."""
    return Field(
        default=None,
        validation_alias=AliasChoices(f"exact_{name}", name),
        exclude_if=_is_none,
        description=f"`{name}` with its decimals. Absent if it is whole.",
    )


def exact_or[R: Exact | None](given: float | None, released: R) -> Exact | R:
    """Return an ``exact_`` field that takes the place of its released one, or else that one."""
    return released if given is None else exact(given)


def unrounded(sent: Exact, stored: Exact | None, *, least: int = 0) -> Exact:
    """Return the stored number if it `rounds_to` the one that was sent, or else that one."""
    return stored if stored and rounds_to(stored, sent, least=least) else sent


def exact_beside(
    given: float | None, released: int, *, least: int = 0, stored: Exact | None = None
) -> Exact:
    """Use a number only if it rounds to its released field, which a program may have changed."""
    if given is not None and rounds_to(exact(given), released, least=least):
        return exact(given)
    return unrounded(released, stored, least=least)


class PriceAmount(MoneyAmount):
    """The price or cost of one item or step, in the currency's minor units."""

    exact_amount: ExactInput | None = Field(
        default=None,
        exclude_if=_is_none,
        description="`amount` with its decimals, absent if it is whole. In a request it counts"
        " only if it rounds to `amount`.",
    )

    @model_validator(mode="wrap")
    @classmethod
    def _show_any_money(cls, value: object, validate: ModelWrapValidatorHandler[Self]) -> Self:
        if not isinstance(value, Price):
            return validate(value)
        decimals = with_decimals(value.amount)
        shown = cls.model_construct(
            amount=nearest(value.amount),
            currency=value.currency,
            exact_amount=None if decimals is None else float(decimals),
        )
        return cast(Self, shown)

    def price(self, stored: Price | None = None) -> Price:
        return price_of(self.amount, self.exact_amount, self.currency, stored)


def _rounded_price(value: object) -> object:
    return value.rounded() if isinstance(value, Price) else value


RoundedPrice = Annotated[MoneyAmount, BeforeValidator(_rounded_price)]
"""A price in a field that was released without ``exact_amount``."""
PriceInput = Annotated[PriceAmount, MoneyInput()]


def price_of(amount: int, exact_amount: float | None, currency: str, stored: Price | None) -> Price:
    earlier = None if stored is None else stored.amount
    return Price.of(exact_beside(exact_amount, amount, stored=earlier), currency)


class QuantityBody(RequestBody):
    """A body with a ``quantity`` in steps, which a program can also give with decimals."""

    exact_quantity: ExactInput | None = Field(
        default=None,
        description="In place of `quantity`: steps with decimals, for goods by weight or length.",
    )

    @model_validator(mode="before")
    @classmethod
    def _needs_no_quantity(cls, value: Any) -> Any:
        is_exact = isinstance(value, dict) and value.get("exact_quantity") is not None
        return {"quantity": 1} | value if is_exact else value


def capped_steps(quantity: Exact, left: Exact) -> Exact:
    """Take all that is ``left`` for a quantity that it rounds to, or is less than a step below.

    Of 24.76 steps, a quantity of 25 takes all and 24 takes 24. Of 24.4 steps, both take all.
    """
    return left if left < quantity < left + 1 else unrounded(quantity, left, least=1)


class LineQuantity(Protocol):
    """A `QuantityBody` that names a line."""

    exact_quantity: float | None

    @property
    def line_id(self) -> UUID: ...
    @property
    def quantity(self) -> int: ...


def cap_items(items: Iterable[LineQuantity], left: Mapping[Any, Exact]) -> None:
    """Apply `capped_steps` to the items without an ``exact_quantity``. ``left`` is by line id."""
    for item in items:
        if item.exact_quantity is None:
            item.exact_quantity = float(capped_steps(item.quantity, left.get(item.line_id, 0)))


class UnitBody(RequestBody):
    """A selling unit. Quantities and stock count its steps, and prices are those of one step."""

    model_config = ConfigDict(from_attributes=True, frozen=True)

    name: str = Field(default="", max_length=limits.UNIT_NAME, examples=["kg"])
    steps: int = Field(
        default=1,
        strict=True,
        ge=1,
        le=MAX_STEPS,
        description="The steps in a whole unit: 20 counts a kilo in 0.05 kg. It divides 1000.",
    )
    order_steps: int | None = Field(
        default=None,
        strict=True,
        ge=1,
        le=MAX_STEPS,
        exclude_if=_is_none,
        description="4 lets customers order quarters, whatever `steps` is. It divides 1000, and can"
        " change. Absent if it equals `steps`.",
    )

    def unit(self) -> Unit:
        return Unit(self.name, self.steps, self.order_steps)


ShownUnit = Annotated[
    UnitBody,
    Field(exclude_if=lambda unit: not unit.name, description="Absent if there is no unit."),
]


class PackBody(RequestBody):
    """The content of a pack: another variant of its product, whose stock and cost it shares."""

    model_config = ConfigDict(from_attributes=True)

    sku: str = Field(max_length=limits.SKU)
    count: int = Field(
        strict=True, ge=1, le=limits.PACK_COUNT, description="In steps of that variant's unit."
    )
    exact_count: ExactInput | None = Field(
        default=None, description="`count` with its decimals. It counts only if it rounds to that."
    )

    def pack(self, stored: Pack | None = None) -> Pack:
        count = stored.count if stored and stored.sku == self.sku else None
        return Pack(self.sku, exact_beside(self.exact_count, self.count, least=1, stored=count))


class PackResponse(ResponseBody):
    """The content of a pack: another variant of its product, whose stock and cost it shares."""

    sku: str
    count: Annotated[Rounded, at_least(1)] = Field(description="In steps of that variant's unit.")
    exact_count: ExactOutput = exact_of("count")


ShownPack = Annotated[
    PackResponse | None,
    Field(exclude_if=lambda pack: pack is None, description="Absent if it is not a pack."),
]
