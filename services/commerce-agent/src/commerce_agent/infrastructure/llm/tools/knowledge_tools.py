"""The tools that ask the shop's knowledge or its staff. Their docstrings are prompt text."""

from typing import Annotated

from pydantic import Field

from commerce_agent.domain.value_objects.pricing import MAX_AMOUNT
from commerce_agent.infrastructure.llm.tools.arguments import (
    ToolArguments,
    WithReply,
    text,
)
from shared.kernel import limits

Amount = Annotated[int | None, Field(ge=0, le=MAX_AMOUNT)]
_SEND_IMAGE = "Attach the best match's image (size chart, menu) if they need it"


class SearchKnowledge(ToolArguments):
    """Search the shop's FAQ and documents. If it finds nothing, it asks staff by itself."""

    query: Annotated[
        str, Field(min_length=1), text("In the shop's language", limits.KNOWLEDGE_QUERY)
    ]
    send_image: Annotated[bool | None, Field(description=_SEND_IMAGE)] = None


class AskStaff(WithReply):
    """Ask staff what the shop's texts leave open. A block says that you asked."""

    question: Annotated[str, Field(min_length=1, max_length=limits.AGENT_TICKET_TEXT)]
    topic: Annotated[str, text("2 to 5 words, for the block", limits.AGENT_TICKET_TEXT)] = ""

    def given(self) -> dict[str, object]:
        return super().given() | {"question": self.question[: limits.KNOWLEDGE_TITLE]}


class DealAmounts(ToolArguments):
    discount: Annotated[Amount, Field(description="An amount off the goods")] = None
    percent: Annotated[int | None, Field(ge=0, le=100, description="Off the goods")] = None
    goods_total: Annotated[Amount, Field(description="For all items, without shipping")] = None
    shipping_fee: Annotated[Amount, Field(description="0 if free")] = None


class ProposeDeal(DealAmounts, WithReply):
    """Ask staff to approve terms that staff agreed here or a shop text promises. Announce no
    recap."""

    pay_on: Annotated[str | None, Field(description="YYYY-MM-DD")] = None
    deposit: Annotated[Amount, Field(description="DP")] = None
    deposit_percent: Annotated[int | None, Field(ge=0, le=100, description="DP")] = None
    rest_on_delivery: Annotated[bool | None, Field(description="Or pick-up")] = None
    source: Annotated[str | None, text("Quote that text", limits.AGENT_TICKET_TEXT)] = None


class CreateTicket(ToolArguments):
    """Open a ticket for a problem that staff must follow up."""

    subject: Annotated[str, Field(min_length=1, max_length=limits.AGENT_TICKET_SUBJECT)]
    description: Annotated[str, Field(min_length=1, max_length=limits.AGENT_TICKET_TEXT)]


class GetTicketStatus(ToolArguments):
    """List their tickets."""
