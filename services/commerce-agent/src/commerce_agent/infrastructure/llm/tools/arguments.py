"""Base class and shared types of tool arguments, and the binding of a tool to its executor."""

from collections.abc import Mapping
from typing import Annotated, Any, ClassVar

from langchain_core.tools import BaseTool, StructuredTool
from pydantic import AfterValidator, BaseModel, ConfigDict, Field

from commerce_agent.application.agent_tools.context import ToolExecutor
from commerce_agent.application.ports.turns.tool_names import REPLY
from commerce_agent.domain.value_objects.catalogue.units import Units
from shared.kernel import limits
from shared.kernel.errors import NotFound


class UnknownTool(NotFound):
    """The model called a tool that does not exist."""

    code = "unknown_tool"
    message = "There is no such tool in this state of the conversation."


class ToolArguments(BaseModel):
    """Only the fields that are declared, each of its own type: whatever else a model makes up
    (a price, a tenant, a customer) is refused, not ignored."""

    model_config = ConfigDict(extra="forbid", strict=True)

    clearable: ClassVar[tuple[str, ...]] = ()
    """The arguments, also nested ones, whose empty value deletes what is stored."""
    read_from_journal: ClassVar[tuple[str, ...]] = ()
    """The arguments that the executor does not get, because other code reads them."""

    def given(self) -> dict[str, object]:
        """Return the arguments that the call gave, as the tool's executor takes them."""
        names = self.model_fields_set.difference(self.read_from_journal)
        return {name: getattr(self, name) for name in names}


def text(description: str, max_length: int) -> Any:
    """Describe a text argument for the model, and limit its length."""
    return Field(description=description, max_length=max_length)


class WithReply(ToolArguments):
    read_from_journal: ClassVar[tuple[str, ...]] = (REPLY,)

    reply: Annotated[str | None, text("Your message to them", limits.AGENT_REPLY)] = None


def bound_tool(
    executors: Mapping[str, ToolExecutor],
    name: str,
    arguments: type[ToolArguments],
    description: str,
) -> BaseTool:
    """Build a tool that calls the executor of the same name."""

    async def execute(*context: Any, **given: Any) -> Any:
        return await executors[name](*context, **given)

    return StructuredTool(
        name=name, description=description, args_schema=arguments, coroutine=execute
    )


def _int_if_whole(quantity: float) -> Units:
    return quantity if quantity % 1 else int(quantity)


Quantity = Annotated[float, Field(gt=0, le=100_000), AfterValidator(_int_if_whole)]
"""In whole units, such as 0.25 of a kilo. The executor checks it against the variant's step."""
QuantityOrZero = Annotated[float, Field(ge=0, le=100_000), AfterValidator(_int_if_whole)]

Handle = Annotated[
    str, Field(min_length=1), text("Its code, or its listed name", limits.AGENT_PRODUCT)
]
"""A code that was shown (p1 is a product, p1a a variant of it), or a small catalogue's name."""

Region = Annotated[
    str | None, text("District, city: their answer or your guess", limits.PLACE_NAME)
]

OrderNumber = Annotated[
    str,
    Field(pattern=r"^[A-Za-z0-9]{1,8}-\d{4}-\d{4,9}$"),
    text("Its number, if not the latest", limits.ORDER_NUMBER),
]
