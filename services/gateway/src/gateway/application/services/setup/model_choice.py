"""Choosing the model that answers a shop's customers: it is tested before it is used."""

import secrets
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Final

from commerce_agent.application.services.tenants import TenantService
from gateway.application.services.llm.configs import LLMConfigs
from llm_worker.application.probe import ProbeOutcome
from llm_worker.domain.entities.llm_config import KeyNotAllowed, LLMConfig
from llm_worker.domain.repositories.llm_config_repository import LLMConfigNotFound
from llm_worker.domain.services.known_models import (
    OFFERED,
    ModelFacts,
    ModelService,
    default_model,
    facts_of,
)
from llm_worker.domain.value_objects.api_key import ApiKey
from llm_worker.domain.value_objects.model_name import ModelName
from llm_worker.domain.value_objects.preset import Preset
from llm_worker.domain.value_objects.provider import ProviderType
from shared.kernel.errors import Invalid
from shared.kernel.ids import TenantId

_NAME_PREFIX: Final = "shop-model-"


class ModelFieldMissing(Invalid):
    """``data['field']`` names the field."""

    code = "model_field_missing"
    message = "This provider needs this field."


@dataclass(frozen=True, slots=True, kw_only=True)
class ModelProvider:
    """A provider that an owner can pick."""

    title: str
    kind: ProviderType = ProviderType.OPENAI_COMPATIBLE
    preset: Preset | None = None
    model: str = ""
    """The model to use unless the owner names one."""
    keys_url: str = ""
    """Where its customers create a key."""
    asks_address: bool = False

    @property
    def needs_key(self) -> bool:
        return self.preset is None or self.preset.service.needs_key


def _default_of(service: ModelService) -> str:
    default = default_model(service)
    return default.name if default else ""


def _of(preset: Preset, keys_url: str = "") -> ModelProvider:
    return ModelProvider(
        title=preset.service.title,
        kind=preset.service.provider,
        preset=preset,
        model=_default_of(preset),
        keys_url=keys_url,
        asks_address=not keys_url,
    )


PROVIDERS: Final = {
    "openai": ModelProvider(
        title="OpenAI",
        kind=ProviderType.OPENAI,
        model=_default_of(ProviderType.OPENAI),
        keys_url="https://platform.openai.com/api-keys",
    ),
    "anthropic": ModelProvider(
        title="Anthropic Claude",
        kind=ProviderType.ANTHROPIC,
        model=_default_of(ProviderType.ANTHROPIC),
        keys_url="https://console.anthropic.com/settings/keys",
    ),
    "gemini": _of(Preset.GEMINI, "https://aistudio.google.com/apikey"),
    "deepseek": _of(Preset.DEEPSEEK, "https://platform.deepseek.com/api_keys"),
    "groq": _of(Preset.GROQ, "https://console.groq.com/keys"),
    "openrouter": _of(Preset.OPENROUTER, "https://openrouter.ai/keys"),
    "azure": _of(Preset.AZURE),
    "ollama": _of(Preset.OLLAMA),
    "llama_cpp": _of(Preset.LLAMA_CPP),
    "openai_compatible": ModelProvider(title="OpenAI-compatible", asks_address=True),
}
RECOMMENDED: Final = OFFERED[0].service.value
"""The provider that the console offers first. The page's steps to a key are written for it."""


def config_of(offered: ModelFacts) -> LLMConfig:
    """Return an offered model at its provider's address, without a key: enough for its price."""
    provider = PROVIDERS[offered.service]
    return LLMConfig(
        name=offered.service.value,
        provider=provider.kind,
        preset=provider.preset,
        base_url=provider.preset.base_url(None) if provider.preset else None,
        model=ModelName(offered.name),
    )


def alternatives_to(current: LLMConfig) -> list[ModelFacts]:
    """Return the other offered models at her provider, then the recommended and the small ones."""
    at_her_provider = [row for row in OFFERED if row.service == provider_of(current)]
    small = {row.successor for row in OFFERED if isinstance(row.service, ProviderType)}
    for_everyone = [OFFERED[0], *(row for row in OFFERED if row.name in small)]
    rows = dict.fromkeys(at_her_provider + for_everyone)
    return [row for row in rows if row.name != str(current.model)]


def has_key_for(current: LLMConfig, offered: ModelFacts) -> bool:
    """Check whether the shop's own key also pays for an offered model. The operator's does not."""
    return current.tenant_id is not None and provider_of(current) == offered.service


def provider_of(config: LLMConfig) -> str:
    """Return the key in `PROVIDERS` that a remote model belongs to."""
    return (config.preset or config.provider).value


@dataclass(frozen=True, slots=True)
class ModelChoice:
    """Switches a shop's model. A model that fails its test never replaces the current one."""

    tenants: TenantService
    configs: LLMConfigs

    async def current(self, tenant_id: TenantId) -> LLMConfig | None:
        """Return the shop's model, or ``None`` if its configuration is gone or invalid."""
        name = (await self.tenants.get(tenant_id)).llm_config_name
        try:
            return await self.configs.get(tenant_id, name)
        except LLMConfigNotFound, Invalid, KeyNotAllowed:
            return None

    async def connect(
        self,
        tenant_id: TenantId,
        provider: ModelProvider,
        *,
        api_key: str = "",
        model: str = "",
        base_url: str = "",
        sees_images: bool | None = None,
        on_trial: bool = False,
    ) -> ProbeOutcome:
        """Test a provider's model and use it if it works.

        Without ``api_key``, the current model's key is used, if it goes to the same address.
        Without ``sees_images``, a new model gets images if its name or the test shows that it sees.
        With ``on_trial``, another model than the current one is kept for `choose`, but not used.

        Raises:
            ModelFieldMissing, InvalidLLMConfig, ProbeTimedOut: the shop keeps its model.
        """
        address = _address_of(provider, base_url)
        current = await self.current(tenant_id)
        key = ApiKey(api_key) if api_key else None
        if current and current.tenant_id == tenant_id:
            is_same_address = (current.provider, current.base_url) == (provider.kind, address)
            if is_same_address:
                key = key or current.api_key
        model = model or provider.model
        _require_fields(provider, address, key, model)

        config = LLMConfig(
            name=_NAME_PREFIX + secrets.token_hex(4),
            tenant_id=tenant_id,
            provider=provider.kind,
            preset=provider.preset,
            model=ModelName(model),
            base_url=address,
            api_key=key,
            reasoning_effort=facts_of(model).effort,
        )
        if current and (current.model, current.base_url) == (config.model, address):
            # a new key for the same model keeps its prices, limits and fallbacks
            config = replace(
                current, name=config.name, tenant_id=tenant_id, api_key=key, api_key_env=None
            )
            sees_images = current.sees_images if sees_images is None else sees_images
            on_trial = False

        return await self._store_and_test(
            tenant_id, config, sees_images=sees_images, on_trial=on_trial
        )

    async def try_offered(
        self, tenant_id: TenantId, offered: ModelFacts, *, api_key: str = ""
    ) -> ProbeOutcome:
        """Connect an offered model on trial: with the shop's key and address, unless it gets a key.

        Raises: as `connect`.
        """
        provider = PROVIDERS[offered.service]
        address = ""
        current = await self.current(tenant_id)
        if not api_key and current and current.base_url and has_key_for(current, offered):
            provider = replace(provider, asks_address=True)
            address = current.base_url
        return await self.connect(
            tenant_id,
            provider,
            api_key=api_key,
            model=offered.name,
            base_url=address,
            on_trial=True,
        )

    async def set_sees_images(self, tenant_id: TenantId, sees_images: bool, name: str = "") -> None:
        """Switch images on or off for the shop's model. Raises `KeyNotAllowed` for a shared one."""
        name = name or (await self.tenants.get(tenant_id)).llm_config_name
        new = replace(await self.configs.get(tenant_id, name), sees_images=sees_images)
        await self.configs.update(tenant_id, name, lambda _: new, expected_version=new.version)

    async def choose(self, tenant_id: TenantId, name: str) -> ProbeOutcome:
        """Test a configured model and use it if it works.

        Raises:
            LLMConfigNotFound, ProbeTimedOut: the shop keeps its model.
        """
        outcome = await self.configs.test(tenant_id, name)
        if outcome.ok:
            previous = (await self.tenants.get(tenant_id)).llm_config_name
            await self.tenants.update(tenant_id, llm_config_name=name)
            await self.discard_unused(tenant_id, previous)
        return outcome

    async def discard_unused(self, tenant_id: TenantId, name: str) -> None:
        """Deactivate a configuration made by `connect`, unless the shop uses it."""
        is_used = (await self.tenants.get(tenant_id)).llm_config_name == name
        if name.startswith(_NAME_PREFIX) and not is_used:
            with suppress(LLMConfigNotFound):
                await self.configs.deactivate(tenant_id, name)

    async def _store_and_test(
        self, tenant_id: TenantId, config: LLMConfig, *, sees_images: bool | None, on_trial: bool
    ) -> ProbeOutcome:
        """Store a configuration and test it. It is discarded unless the test passes."""
        sees = facts_of(str(config.model)).reads_images if sees_images is None else sees_images
        await self.configs.create(tenant_id, replace(config, sees_images=sees))

        test = self.configs.test if on_trial else self.choose
        is_kept = False
        try:
            outcome = await test(tenant_id, config.name)
            if outcome.sees_images and sees_images is None and not sees:
                await self.set_sees_images(tenant_id, True, config.name)
            is_kept = outcome.ok
            return outcome
        finally:
            if not is_kept:
                await self.discard_unused(tenant_id, config.name)


def _address_of(provider: ModelProvider, base_url: str) -> str | None:
    """Return the provider's address. The owner's counts only if the provider asks for one."""
    given = (base_url or None) if provider.asks_address else None
    return provider.preset.base_url(given) if provider.preset else given


def _require_fields(
    provider: ModelProvider, address: str | None, key: ApiKey | None, model: str
) -> None:
    if provider.asks_address and address is None:
        raise ModelFieldMissing(field="base_url")
    if provider.needs_key and key is None:
        raise ModelFieldMissing(field="api_key")
    if not model:
        raise ModelFieldMissing(field="model")
