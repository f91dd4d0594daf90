"""Asks a provider for the day on which it switches a model off."""

import asyncio
from datetime import date, datetime
from typing import Final

from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.domain.services.known_models import ModelService, service_of
from llm_worker.domain.value_objects.provider import ProviderType
from llm_worker.infrastructure.llm.errors import as_platform_error
from llm_worker.infrastructure.llm.llm_factory import LLMFactory

_TIMEOUT_SECONDS: Final = 5
_DATE_FIELDS: Final[dict[ModelService, str]] = {
    ProviderType.OPENAI: "shutdown_date",
    ProviderType.ANTHROPIC: "retires_at",
}


async def fetch_retirement_date(factory: LLMFactory, config: LLMConfig) -> date | None:
    """Return the announced day, if any. Raises a `DomainError` without a readable answer."""
    field = _DATE_FIELDS.get(service_of(config.provider, config.preset, config.base_url))
    if field is None:
        return None

    await factory.load(config.provider)
    try:
        async with asyncio.timeout(_TIMEOUT_SECONDS):
            model = await factory.client(config).models.retrieve(str(config.model))
        announced = getattr(model, field)
        return datetime.fromisoformat(str(announced)).date() if announced else None
    except Exception as error:
        raise as_platform_error(error) from error
