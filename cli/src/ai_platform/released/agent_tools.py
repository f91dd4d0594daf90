"""Argument models, executors and readers of agent tools that the platform no longer uses."""

from collections.abc import Iterable, Mapping, Sequence
from functools import partial
from typing import Annotated, Any, Literal, Self
from uuid import UUID

import orjson
from langchain_core.tools import BaseTool
from pydantic import Field, model_validator

from commerce_agent.application.agent_tools import order_results
from commerce_agent.application.agent_tools.basket_lines import CustomItem, find_line, find_variant
from commerce_agent.application.agent_tools.basket_sources import BasketSources
from commerce_agent.application.agent_tools.context import AgentContext, ToolExecutor, ToolOutcome
from commerce_agent.application.agent_tools.free_text import validate_free_text
from commerce_agent.application.agent_tools.handles import HandleRegistry
from commerce_agent.application.agent_tools.orders import OrderTools
from commerce_agent.application.ports.turns.tool_names import CHECK_PAYMENT, PAY
from commerce_agent.application.queries.conversation_queries import SourceRow
from commerce_agent.domain.services.catalogue.option_choice import OptionRequest
from commerce_agent.domain.value_objects.conversation_state import ConversationState
from commerce_agent.domain.value_objects.replies import FactKind
from commerce_agent.infrastructure.llm.tools.arguments import (
    Handle,
    OrderNumber,
    Quantity,
    ToolArguments,
)
from commerce_agent.infrastructure.llm.tools.catalogue_tools import OneProduct
from commerce_agent.infrastructure.llm.tools.order_tools import (
    BasketChange,
    Item,
    LineCode,
    LineNote,
    Options,
)
from commerce_agent.infrastructure.llm.tools.tool_registry import ToolRegistry
from shared.kernel.exact import Exact


class CheckStock(OneProduct):
    notify: bool = False


class NoArguments(ToolArguments):
    pass


class CreateOrder(ToolArguments):
    source: Literal["last_order", "cart"] | None = None
    order: OrderNumber | None = None


class UpdateOrderItem(BasketChange):
    product: Handle
    quantity: Annotated[int, Field(ge=0, le=100_000)]
    replace_with: Handle | None = None
    line: LineCode = None
    options: Annotated[Options | None, Field(description="All of them")] = None
    note: LineNote | None = None


class RemoveFromOrder(BasketChange):
    product: Handle
    line: LineCode = None


class AddToOrder(BasketChange):
    items: list[Item] = []
    product: Handle | None = None
    quantity: Quantity | None = None

    @model_validator(mode="after")
    def _has_lines(self) -> Self:
        has_lines = bool(self.items or self.product)
        if (self.product is None) != (self.quantity is None) or not has_lines:
            raise ValueError("give items, or product and quantity")
        return self


def payment_tools(executors: Mapping[str, ToolExecutor]) -> list[BaseTool]:
    """Build the payment tools, bound to their executors."""
    registry = ToolRegistry(executors)
    tools = (registry.find(name, ConversationState.PAYMENT) for name in (PAY, CHECK_PAYMENT))
    return [tool for tool in tools if tool is not None]


async def fill_basket(
    self: BasketSources, context: AgentContext, *, source: str, order: str | None = None
) -> ToolOutcome:
    """Raises as `BasketSources.repeat`."""
    return await self.repeat(context, source if source == "cart" else order or "last")


async def create_order(self: OrderTools, context: AgentContext) -> None:
    """Raises `Fenced`."""
    await self.orders.open_draft(
        context.tenant_id,
        context.customer_id,
        effect=context.change(partial(order_results.basket, context)),
    )


async def update_order_item(
    self: OrderTools,
    context: AgentContext,
    *,
    product: str,
    quantity: int,
    replace_with: str | None = None,
    line: str | None = None,
    options: Sequence[str] | None = None,
    note: str | None = None,
) -> None:
    """Raises `NoOrder`, `UnknownHandle`, `VariantRequired`, and as
    `OrderService.set_quantity`."""
    draft = await self._draft(context)
    found = find_line(context, draft, product, line)
    if found.is_custom and quantity:  # its price may hold only for the quantity that staff set
        raise CustomItem
    effect = context.change(partial(order_results.basket, context))
    if (replace_with, options, note) == (None, None, None):
        await self.orders.set_quantity(
            context.tenant_id, draft.id, found.id, quantity, effect=effect
        )
        return
    code = replace_with
    other = await find_variant(context, self.products, code) if code else (None, None)
    await self.orders.exchange(
        context.tenant_id,
        draft.id,
        found.id,
        product_id=other[0],
        by=other[1],
        quantity=quantity,
        effect=effect,
        options=None if options is None else [OptionRequest(each) for each in options],
        note=note and validate_free_text(context, note),
    )


async def remove_from_order(
    self: OrderTools, context: AgentContext, *, product: str, line: str | None = None
) -> None:
    """Raises `NoOrder`, `UnknownHandle`, `LineNotFound`, `LineAmbiguous`."""
    draft = await self._draft(context)
    await self.orders.set_quantity(
        context.tenant_id,
        draft.id,
        find_line(context, draft, product, line).id,
        0,
        effect=context.change(partial(order_results.basket, context)),
    )


def sources_of(tool_steps: Iterable[tuple[Mapping[str, Any], str | None]]) -> list[SourceRow]:
    """Pair the passages in each tool step's result with the entry ids in its stored body."""
    sources: dict[SourceRow, None] = {}
    for body, result in tool_steps:
        ids = [value for kind, value in body.get("facts", ()) if kind == FactKind.SOURCE]
        if not ids:
            continue
        shown = orjson.loads(result or body["result"])
        for entry_id, passage in zip(ids, shown.get("related") or shown["passages"], strict=True):
            texts = {"title": passage["title"], "text": passage["text"]}
            sources[SourceRow(entry_id=UUID(entry_id), relevant=shown["found"], **texts)] = None
    return list(sources)


def stock_of(self: HandleRegistry, name: str) -> Exact | None:
    """Return the stock of the one variant that a listed name means, if it is counted."""
    variants = self._variants_named(name)
    return variants[0].stock if len(variants) == 1 else None
