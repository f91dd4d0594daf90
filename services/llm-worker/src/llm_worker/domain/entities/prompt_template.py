"""Versioned system prompt templates, editable at runtime."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from llm_worker.domain.services.template_renderer import find_placeholders, render
from llm_worker.domain.value_objects.name import checked_name
from shared.kernel import limits
from shared.kernel.errors import Invalid
from shared.kernel.ids import TenantId

MAX_BODY_LENGTH = 50_000


class InvalidPromptTemplate(Invalid, ValueError):
    code = "invalid_prompt_template"
    message = "The prompt template is invalid."


@dataclass(frozen=True, slots=True, kw_only=True)
class PromptTemplate:
    """One version of a named prompt. ``tenant_id`` is ``None`` for a platform default.

    Raises:
        InvalidName, InvalidTemplate: the name or a placeholder is invalid.
        InvalidPromptTemplate: the body is blank or longer than 50000 characters.
    """

    name: str
    body: str
    tenant_id: TenantId | None = None
    description: str = ""
    version: int = 1
    active: bool = True
    """True for the published version."""

    def __post_init__(self) -> None:
        checked_name(self.name)
        if not self.body.strip() or len(self.body) > MAX_BODY_LENGTH:
            raise InvalidPromptTemplate(f"body must have 1 to {MAX_BODY_LENGTH} characters")
        if len(self.description) > limits.PROMPT_DESCRIPTION:
            raise InvalidPromptTemplate(
                f"description must have at most {limits.PROMPT_DESCRIPTION} characters"
            )
        if "\0" in self.body + self.description:
            raise InvalidPromptTemplate("a template must not contain NUL characters")
        find_placeholders(self.body)

    @property
    def names(self) -> frozenset[str]:
        """The names of its placeholders, including optional ones."""
        return frozenset(placeholder.name for placeholder in find_placeholders(self.body))

    def render(self, variables: Mapping[str, Any]) -> str:
        """Return the prompt with its placeholders filled in. See `template_renderer.render`."""
        return render(self.body, variables)
