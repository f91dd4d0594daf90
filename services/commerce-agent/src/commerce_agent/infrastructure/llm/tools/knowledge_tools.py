"""Knowledge tools. Their docstrings are prompt text."""

from collections.abc import Mapping
from typing import Annotated, Self

from langchain_core.tools import BaseTool, tool
from pydantic import Field, model_validator

from commerce_agent.application.agent_tools.context import AgentContext, ToolExecutor, ToolOutcome
from commerce_agent.application.ports.turns.tool_names import ASK_STAFF, SEARCH_KNOWLEDGE
from commerce_agent.domain.value_objects.pricing import MAX_AMOUNT
from commerce_agent.infrastructure.llm.tools.arguments import ToolArguments, WithReply
from shared.kernel import limits

Amount = Annotated[int | None, Field(ge=0, le=MAX_AMOUNT)]
_SOURCE = "Quote the shop's text, if any"
_SEND_IMAGE = "Attach the best match's image (size chart, menu) if they need it"


class SearchKnowledge(ToolArguments):
    query: Annotated[str, Field(min_length=1, max_length=limits.KNOWLEDGE_QUERY)]
    send_image: Annotated[bool | None, Field(description=_SEND_IMAGE)] = None


class DealAmounts(ToolArguments):
    discount: Amount = None
    percent: Annotated[int | None, Field(ge=0, le=100)] = None
    goods_total: Annotated[Amount, Field(description="For all items, without shipping")] = None
    shipping_fee: Annotated[Amount, Field(description="0 if free")] = None


class Deal(DealAmounts):
    pay_on: Annotated[str | None, Field(description="YYYY-MM-DD")] = None
    source: Annotated[
        str | None, Field(max_length=limits.AGENT_TICKET_TEXT, description=_SOURCE)
    ] = None

    @property
    def names_terms(self) -> bool:
        return any(value is not None for name, value in self if name != "source")


class AskStaff(WithReply):
    question: Annotated[str, Field(max_length=limits.AGENT_TICKET_TEXT)] = ""
    ticket: Annotated[
        str | None, Field(max_length=limits.AGENT_TICKET_SUBJECT, description="Its subject")
    ] = None
    deal: Deal | None = None

    @model_validator(mode="after")
    def _says_something(self) -> Self:
        if not (self.question or (self.deal and self.deal.names_terms)):
            raise ValueError("give question or deal")
        return self


def knowledge_tools(executors: Mapping[str, ToolExecutor]) -> list[BaseTool]:
    """Build the knowledge tools, bound to their executors."""

    @tool(args_schema=SearchKnowledge)
    async def search_knowledge(
        context: AgentContext, query: str, send_image: bool | None = None
    ) -> ToolOutcome | None:
        """Search the shop's FAQ and documents, in its language. If it finds nothing, it asks staff
        by itself."""
        return await executors[SEARCH_KNOWLEDGE](context, query=query, send_image=bool(send_image))

    @tool(args_schema=AskStaff)
    async def ask_staff(
        context: AgentContext,
        question: str = "",
        ticket: str | None = None,
        deal: Deal | None = None,
    ) -> ToolOutcome | None:
        """Ask staff what the passages leave open, or open a ticket. A block says that you asked.
        deal: a price or day to pay that staff agreed here, or a shop text promises. They
        approve it first, so announce no recap."""
        if deal and deal.names_terms:
            return await executors["propose_deal"](context, **dict(deal))
        if ticket:
            return await executors["create_ticket"](context, subject=ticket, description=question)
        return await executors[ASK_STAFF](context, question=question[: limits.KNOWLEDGE_TITLE])

    return [search_knowledge, ask_staff]
