"""Base class and shared types of tool arguments."""

from typing import Annotated, ClassVar

from pydantic import AfterValidator, BaseModel, ConfigDict, Field

from commerce_agent.application.ports.turns.tool_names import REPLY
from commerce_agent.domain.value_objects.catalogue.units import Units
from shared.kernel import limits


class ToolArguments(BaseModel):
    """Only the fields that are declared, each of its own type: whatever else a model makes up
    (a price, a tenant, a customer) is refused, not ignored."""

    model_config = ConfigDict(extra="forbid", strict=True)

    clearable: ClassVar[tuple[str, ...]] = ()
    """The arguments, also nested ones, whose empty value deletes what is stored."""

    def given(self) -> dict[str, object]:
        """Return the arguments that the call gave, as the tool's function takes them."""
        names = self.model_fields_set - ({REPLY} if isinstance(self, WithReply) else set())
        return {name: getattr(self, name) for name in names}


class WithReply(ToolArguments):
    """Arguments that may carry the turn's reply, which saves a model call."""

    reply: Annotated[str | None, Field(max_length=limits.AGENT_REPLY)] = None


def _int_if_whole(quantity: float) -> Units:
    return quantity if quantity % 1 else int(quantity)


Quantity = Annotated[float, Field(gt=0, le=100_000), AfterValidator(_int_if_whole)]
"""In whole units, such as 0.25 of a kilo. The executor checks it against the variant's step."""
QuantityOrZero = Annotated[float, Field(ge=0, le=100_000), AfterValidator(_int_if_whole)]

Handle = Annotated[str, Field(min_length=1, max_length=limits.AGENT_PRODUCT)]
"""A code that was shown (p1 is a product, p1a a variant of it), or a small catalogue's name."""

Region = Annotated[
    str | None,
    Field(max_length=limits.PLACE_NAME, description="District, city: their answer or your guess"),
]

OrderNumber = Annotated[
    str, Field(max_length=limits.ORDER_NUMBER, pattern=r"^[A-Za-z0-9]{1,8}-\d{4}-\d{4,9}$")
]
