"""Request and response bodies for a shop's custom tools."""

from dataclasses import asdict
from typing import Annotated, Any, Self
from uuid import UUID

from pydantic import BaseModel, Field

from commerce_agent.application.ports.custom_tools import ToolFailure, ToolResponse
from commerce_agent.domain.services.custom_tools import parse_schema, read_result
from commerce_agent.domain.value_objects.custom_tool import (
    DEFAULT_TIMEOUT_SECONDS,
    MAX_TIMEOUT_SECONDS,
    CustomTool,
    ToolDefinition,
)
from commerce_agent.domain.value_objects.text import line, lines
from gateway.interface.schemas.common import RequestBody, from_attributes
from shared.kernel import limits
from shared.kernel.json_codec import decode_json

TimeoutSeconds = Annotated[int, Field(ge=1, le=MAX_TIMEOUT_SECONDS)]


class CustomToolBody(RequestBody):
    """A tool that the shop's agent may call."""

    name: str = Field(
        max_length=limits.TYPED_TOOL_NAME, description="Lower-case letters, digits and underscores."
    )
    description: str = Field(
        max_length=limits.TOOL_DESCRIPTION, description="Tells the model when to use the tool."
    )
    url: str = Field(
        max_length=limits.URL, description="The HTTPS endpoint that receives each call."
    )
    parameters: dict[str, Any] = Field(
        default={"type": "object"}, description="The JSON schema of the arguments."
    )
    timeout_seconds: TimeoutSeconds = DEFAULT_TIMEOUT_SECONDS
    active: bool = True
    auth_header: str | None = Field(
        default=None, max_length=limits.HEADER, examples=["Authorization"]
    )
    auth_value: str | None = Field(
        default=None,
        max_length=limits.TOOL_CREDENTIAL,
        repr=False,
        description="Stored encrypted and never returned. Omit it to keep the saved value.",
    )
    amount_words: list[str] = Field(
        default=[],
        max_length=limits.AMOUNT_WORDS,
        description="A reply may state an amount from a result only beside one of these words.",
    )
    link_hosts: list[str] = Field(
        default=[],
        max_length=limits.LINK_HOSTS,
        description="A reply may pass on a link from a result only if it leads to one of these.",
    )

    def definition(self) -> ToolDefinition:
        return self.build(
            ToolDefinition,
            but=("auth_value",),
            description=line(
                " ".join(self.description.split()),
                field="description",
                max_length=limits.TOOL_DESCRIPTION,
            ),
            parameters=parse_schema(self.parameters),
            auth_header=self.auth_header or None,
            amount_words=lines(
                self.amount_words,
                field="amount_words",
                max_count=limits.AMOUNT_WORDS,
                max_length=limits.AMOUNT_WORD,
            ),
            link_hosts=lines(
                map(str.lower, self.link_hosts),
                field="link_hosts",
                max_count=limits.LINK_HOSTS,
                max_length=limits.LINK_HOST,
            ),
        )


class CustomToolResponse(BaseModel):
    """A tool, without its secrets."""

    id: UUID
    name: str
    description: str
    url: str
    parameters: dict[str, Any]
    timeout_seconds: int
    active: bool
    auth_header: str | None
    amount_words: list[str]
    link_hosts: list[str]

    @classmethod
    def of(cls, tool: CustomTool, **more: str) -> Self:
        parameters = {"parameters": decode_json(tool.definition.parameters)}
        return cls(id=tool.id, **(asdict(tool.definition) | parameters | more))


class NewCustomToolResponse(CustomToolResponse):
    """A tool with its new signing secret."""

    secret: str = Field(description="Shown only in this response.")


class ToolTrialBody(RequestBody):
    """The arguments of a test call."""

    arguments: dict[str, Any] = {}


class ToolTrialResponse(BaseModel):
    """The outcome of a test call."""

    failure: ToolFailure | None
    status: int | None = Field(description="The endpoint's HTTP status, if it responded.")
    milliseconds: int
    data: Any = Field(description="The result as the model would get it. Null after a failure.")

    @classmethod
    def of(cls, response: ToolResponse) -> Self:
        return from_attributes(
            cls, response, data=None if response.failure else read_result(response.body)
        )
