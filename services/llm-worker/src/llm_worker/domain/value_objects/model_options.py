"""Options of a model call: reasoning effort, and how structured output is requested."""

from enum import StrEnum


class ReasoningEffort(StrEnum):
    """The levels that providers know; each model supports some of them."""

    NONE = "none"
    MINIMAL = "minimal"
    LOW = "low"
    MEDIUM = "medium"
    HIGH = "high"
    XHIGH = "xhigh"
    MAX = "max"


class StructuredOutput(StrEnum):
    """A structured output method. Values are used in the database and the REST API."""

    AUTO = "auto"
    """Use the best method for the provider."""
    JSON_SCHEMA = "json_schema"
    """The provider enforces a JSON schema, which the prompt also describes."""
    TOOL = "tool"
    """The schema is a tool that the model must call."""
    JSON_TEXT = "json_text"
    """Only the prompt describes the schema; for models that support nothing else."""
