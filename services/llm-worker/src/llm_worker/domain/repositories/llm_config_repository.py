"""The repository interface for model configurations."""

import builtins
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Protocol

from llm_worker.domain.entities.llm_config import LLMConfig
from shared.kernel.errors import Conflict, NotFound


class LLMConfigNotFound(NotFound):
    code = "llm_config_not_found"
    message = "No active model has this name."


class LLMConfigChanged(Conflict):
    code = "llm_config_changed"
    message = "This model was changed by another request. Try again."


@dataclass(frozen=True, slots=True, kw_only=True)
class LLMConfigVersion:
    """One saved version of a model configuration."""

    version: int
    created_at: datetime
    config: LLMConfig


class LLMConfigRepository(Protocol):
    """One tenant's model configurations. Its rows override platform rows of the same name."""

    async def get(self, name: str) -> LLMConfig:
        """Return the latest active version. Raises `LLMConfigNotFound`."""
        ...

    async def list(self, *, inactive: bool = False) -> builtins.list[LLMConfig]:
        """Return the latest active version of every model available to the tenant, by name.

        ``inactive`` adds the latest version of each model that has no active one. Invalid rows
        are left out.
        """
        ...

    async def versions(self, name: str) -> Sequence[LLMConfigVersion]:
        """Return the tenant's versions, or the platform's if it has none, newest first.

        Raises `LLMConfigNotFound`.
        """
        ...

    async def save(self, config: LLMConfig) -> int:
        """Save the next version of a tenant's model, with its key encrypted; return the version.

        Raises:
            KeyNotAllowed: the configuration does not belong to this tenant.
            LLMConfigChanged: another writer saved the same version.
        """
        ...

    async def deactivate(self, name: str, *, use_platform: bool = False) -> None:
        """Deactivate a tenant's model. Only ``use_platform`` lets the platform's apply again.

        Raises:
            LLMConfigNotFound: the tenant has no model of this name that this would change.
        """
        ...
