"""The repository interface for prompt templates."""

from typing import Protocol

from llm_worker.domain.entities.prompt_template import PromptTemplate
from llm_worker.domain.repositories.published import PublishedRepository
from shared.kernel.errors import NotFound


class PromptTemplateNotFound(NotFound):
    code = "prompt_template_not_found"
    message = "No published template has this name."


class PromptTemplateRepository(PublishedRepository[PromptTemplate, str], Protocol):
    """Templates, by name."""

    async def get_version(self, name: str, version: int) -> PromptTemplate:
        """Return one of `versions`. Raises `VersionNotFound`."""
        ...
