"""Chooses the shop's models that can read a price list."""

from dataclasses import dataclass
from typing import Final

from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.tenant import Tenant
from llm_worker.application.ports.llm_settings import LLMSettingsSource
from llm_worker.domain.entities.llm_config import LLMConfig
from shared.kernel.errors import DomainError, Invalid
from shared.kernel.ids import TenantId

_PROMPT_TOKENS: Final = 4000


class ImagesNeedModel(Invalid):
    code = "pictures_need_model"
    message = (
        "Photos and scans are read by your shop's AI model, and none is connected yet. "
        "Connect a model, or paste the list as text."
    )


class ModelReadsNoImages(Invalid):
    code = "model_sees_no_pictures"
    message = (
        "Your AI model is not set to see photos. "
        "Switch that on in the AI settings, or paste the list as text."
    )


@dataclass(frozen=True, slots=True)
class ReadingModels:
    """The chat model and its fallbacks, without the offline demo model."""

    tenant: Tenant
    for_text: tuple[LLMConfig, ...]

    @property
    def for_images(self) -> tuple[LLMConfig, ...]:
        return tuple(config for config in self.for_text if config.sees_images)

    def require_vision(self) -> None:
        """Raises `ImagesNeedModel`, `ModelReadsNoImages`."""
        if not self.for_text:
            raise ImagesNeedModel
        if not self.for_images:
            raise ModelReadsNoImages


@dataclass(frozen=True, slots=True)
class ReadingModelSource:
    uow: UnitOfWorkFactory
    settings: LLMSettingsSource

    async def of(self, tenant_id: TenantId) -> ReadingModels:
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)

        settings = await self.settings.of(tenant_id, fresh=True)
        try:
            chain = settings.chain(tenant.llm_config_name, prompt_tokens=_PROMPT_TOKENS)
        except DomainError:  # the model's health check tells the owner
            chain = ()
        return ReadingModels(tenant, tuple(config for config in chain if config.provider.is_remote))
