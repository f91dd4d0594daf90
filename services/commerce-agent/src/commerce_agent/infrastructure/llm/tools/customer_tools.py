"""Customer profile tools. Their docstrings are prompt text."""

from typing import Annotated, Literal

from pydantic import Field

from commerce_agent.infrastructure.llm.tools.arguments import (
    ToolArguments,
    text,
)
from shared.kernel import limits


class GetCustomerProfile(ToolArguments):
    """Read what is saved about them."""


class UpdateCustomerProfile(ToolArguments):
    """Save what they say of themselves. An order's address goes to update_basket."""

    clearable = ("name", "address", "note")

    name: Annotated[str | None, Field(max_length=limits.NAME)] = None
    language: Literal["id", "en"] | None = None
    address: Annotated[str | None, text("Their home", limits.ADDRESS)] = None
    note: Annotated[str | None, text("A lasting preference", limits.AGENT_NOTE)] = None


class StopMessages(ToolArguments):
    """Stop offers, or all messages, if they ask for that."""

    scope: Literal["marketing", "all"]
