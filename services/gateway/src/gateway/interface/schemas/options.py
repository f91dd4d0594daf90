"""Request and response schemas for product options."""

from collections.abc import Sequence
from operator import not_
from typing import Annotated

from pydantic import Field

from commerce_agent.domain.services.catalogue.option_choice import OptionRequest
from commerce_agent.domain.value_objects.catalogue.options import (
    MAX_CHOICES,
    MAX_COUNT,
    MAX_GROUPS,
    OptionChoice,
    OptionGroup,
    is_charged_by_count,
)
from gateway.interface.schemas.common import MoneyAmount, RequestBody, ResponseBody
from gateway.interface.schemas.money import AmountInput
from gateway.interface.schemas.units import PriceAmount
from shared.kernel import limits
from shared.kernel.money import Money

OptionName = Annotated[str, Field(max_length=limits.OPTION_NAME)]


class OptionChoiceBody(RequestBody):
    name: OptionName
    surcharge: AmountInput | None = Field(
        default=None, description="Added to each whole unit's price."
    )
    active: bool = True

    def choice(self, currency: str) -> OptionChoice:
        surcharge = self.surcharge.money() if self.surcharge else Money(0, currency)
        return OptionChoice(name=self.name, surcharge=surcharge, active=self.active)


class OptionGroupBody(RequestBody):
    """A question about a product, such as its sugar level, and the possible answers.

    Groups and choices are identified by name, ignoring case. A choice has no stock: `"active":
    false` marks it as sold out.
    """

    name: OptionName
    required: bool = False
    multiple: bool = Field(default=False, description="Several choices can be combined or counted.")
    exactly: int | None = Field(
        default=None,
        ge=2,
        le=MAX_COUNT,
        description="The counts of a line's choices must add up to this. Sets `required` and "
        "`multiple`.",
    )
    by_count: bool | None = Field(
        default=None,
        description="Goods by weight or length pay a surcharge for each `count`, not per unit. By"
        " default a new group has it if it is `multiple`, and an existing one keeps its own.",
    )
    choices: list[OptionChoiceBody] = Field(min_length=1, max_length=MAX_CHOICES)

    def group(self, currency: str, stored: Sequence[OptionGroup] = ()) -> OptionGroup:
        by_count = self.by_count
        if by_count is None:
            named = (group for group in stored if group.name.casefold() == self.name.casefold())
            multiple = self.multiple or self.exactly is not None
            by_count = is_charged_by_count(multiple=multiple, earlier=next(named, None))
        return self.build(
            OptionGroup,
            choices=tuple(each.choice(currency) for each in self.choices),
            by_count=by_count,
        )


OptionGroups = Annotated[list[OptionGroupBody], Field(max_length=MAX_GROUPS)]


class OptionBody(RequestBody):
    """A choice for an order line, by the names in the product's `option_groups`."""

    group: OptionName
    choice: OptionName
    count: int = Field(
        default=1,
        ge=1,
        le=MAX_COUNT,
        strict=True,
        description="Multiplies the surcharge. Above 1 only in a `multiple` group. The counts of "
        "a choice that is listed twice add up.",
    )

    def request(self) -> OptionRequest:
        return OptionRequest(self.choice, self.group, self.count)


Options = Annotated[list[OptionBody], Field(max_length=MAX_GROUPS * MAX_CHOICES)]


class OptionChoiceResponse(ResponseBody):
    name: str
    surcharge: MoneyAmount
    active: bool


class OptionGroupResponse(ResponseBody):
    name: str
    required: bool
    multiple: bool
    exactly: int | None = None
    by_count: bool = False
    choices: list[OptionChoiceResponse]


class ChosenOptionResponse(ResponseBody):
    group: str
    choice: str
    surcharge: PriceAmount = Field(
        description="For all of `count`. Included in the line's `unit_price`, unless `by_count`."
    )
    count: int = 1
    by_count: bool = Field(
        default=False, exclude_if=not_, description="`surcharge` is added once to the `amount`."
    )
