"""The repository interface for prompt templates."""

import builtins
from collections.abc import Sequence
from typing import Protocol

from llm_worker.domain.entities.prompt_template import PromptTemplate
from shared.kernel.errors import NotFound


class PromptTemplateNotFound(NotFound):
    code = "prompt_template_not_found"
    message = "No published template has this name."


class PromptTemplateRepository(Protocol):
    """One tenant's templates. Its published version overrides the platform's.

    Each name has at most one published version. Writes affect only the tenant's rows, and raise
    `VersionTaken` on a concurrent write.
    """

    async def get(self, name: str) -> PromptTemplate:
        """Return the published version. Raises `PromptTemplateNotFound`."""
        ...

    async def get_version(self, name: str, version: int) -> PromptTemplate:
        """Return one of `versions`. Raises `VersionNotFound`."""
        ...

    async def list(self) -> builtins.list[PromptTemplate]:
        """Return the published version of every template, sorted by name."""
        ...

    async def versions(self, name: str) -> Sequence[PromptTemplate]:
        """Return the tenant's versions, or the platform's if it has none, newest first.

        Raises `PromptTemplateNotFound`.
        """
        ...

    async def save(self, template: PromptTemplate, *, publish: bool = True) -> PromptTemplate:
        """Save the next version of the tenant's template, and publish it by default.

        Raises:
            PlatformRowsAreReadOnly: the template does not belong to this tenant.
        """
        ...

    async def publish(self, name: str, version: int) -> None:
        """Publish one of the tenant's versions. Raises `VersionNotFound`."""
        ...

    async def roll_back(self, name: str) -> int:
        """Publish the previous version and return its number.

        Raises:
            PromptTemplateNotFound: the tenant has no published version.
            NoEarlierVersion: the first version is published.
        """
        ...

    async def withdraw(self, name: str) -> None:
        """Unpublish the tenant's version, so that the platform's applies again.

        Raises:
            PromptTemplateNotFound: the tenant has published none of that name.
        """
        ...
