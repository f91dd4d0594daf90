"""The factory that builds LangChain chat models from model configurations.

Provider SDKs and LangChain are imported on first use, because each takes seconds to load and most
processes need only one provider.
"""

import asyncio
import os
import time
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from functools import partial
from hashlib import sha256
from importlib import import_module
from typing import TYPE_CHECKING, Any, NamedTuple, Protocol, cast

import httpx2

from llm_worker.domain.entities.llm_budget import LLMCapReached
from llm_worker.domain.entities.llm_config import InvalidLLMConfig, LLMConfig
from llm_worker.domain.value_objects.provider import ProviderType
from llm_worker.infrastructure.llm.errors import ModelKeyInvalid
from llm_worker.infrastructure.llm.providers.client_pool import ClientPool, Transport
from shared.config.settings import LlmSettings

if TYPE_CHECKING:
    from langchain_core.language_models import BaseChatModel

    from llm_worker.infrastructure.llm.prepared import PreparedModel

_MAX_MODELS_PER_ACCOUNT = 32
_NO_KEY = "not-needed"
"""A dummy key for servers that need none; the SDKs require one."""

_MODULES = {
    ProviderType.OPENAI: "llm_worker.infrastructure.llm.providers.openai_chat",
    ProviderType.OPENAI_COMPATIBLE: "llm_worker.infrastructure.llm.providers.openai_chat",
    ProviderType.ANTHROPIC: "llm_worker.infrastructure.llm.providers.anthropic_chat",
    ProviderType.OFFLINE: "llm_worker.infrastructure.llm.offline_model",
}
"""The adapter module of each provider. Those of remote providers implement `ProviderModule`."""


class ProviderModule(Protocol):
    """The interface of a remote provider's adapter module."""

    def build_client(self, *, base_url: str, api_key: str, http: httpx2.AsyncClient) -> Any:
        """Return an SDK client on ``http``, with SDK retries and environment settings disabled."""
        ...

    def build_model(
        self, client: Any, config: LLMConfig, *, timeout_seconds: float
    ) -> "BaseChatModel":
        """Return the chat model for ``config`` on a shared client."""
        ...


@dataclass(frozen=True, slots=True)
class _Account:
    """A provider client for one API key, and the models cached for it."""

    client: Any
    prepared: "dict[tuple[Any, ...], PreparedModel]" = field(default_factory=dict)


class CachedModel(NamedTuple):
    """The results of `LLMFactory.prepare` and `LLMFactory.account_digest`."""

    model: "PreparedModel"
    account: str


class LLMFactory:
    """Builds chat models. One per process; `aclose` closes its connections.

    ``transport`` builds each client's HTTP transport, which restricts the reachable addresses.
    ``scripted`` builds the models of provider ``scripted``, which is rejected without it. Every
    model has SDK retries disabled, a timeout and an explicit address. Only the key that the
    configuration names is read from the environment.
    """

    def __init__(
        self,
        settings: LlmSettings,
        *,
        transport: Transport,
        scripted: "Callable[[LLMConfig], BaseChatModel] | None" = None,
        environment: Mapping[str, str] = os.environ,
    ) -> None:
        self._settings = settings
        self._scripted = scripted
        self._key = partial(resolve_key, settings=settings, environment=environment)
        self._loaded: set[str] = set()
        self._clients = ClientPool(transport)
        self._offline_model: BaseChatModel | None = None
        self._local: PreparedModel | None = None
        self._ready: dict[int, tuple[LLMConfig, str, CachedModel]] = {}
        """Keyed by ``id(config)``; each entry holds the API key that it was built with."""
        self._ready_until = 0.0

    def create(self, config: LLMConfig) -> "BaseChatModel":
        """Make the model that ``config`` describes. Needs a running event loop.

        Raises:
            KeyNotAllowed: LLM_KEY_ENV_ALLOW does not list the configuration's variable.
            ModelKeyInvalid: that variable is empty, or the provider needs a key and has none.
            InvalidLLMConfig: provider ``scripted`` without a script.
        """
        if config.provider.is_offline:
            return self._offline()
        if config.provider.is_scripted:
            if self._scripted is None:
                raise InvalidLLMConfig("scripted models exist in tests only")
            return self._scripted(config)
        account = self._account(config, self._key(config))
        timeout = config.timeout or self._settings.llm_default_timeout_seconds
        return _module(config.provider).build_model(
            account.client, config, timeout_seconds=timeout.total_seconds()
        )

    def prepare(self, config: LLMConfig) -> "PreparedModel":
        """Return the model for ``config``, cached by account and settings.

        Raises: as `create`.
        """
        from llm_worker.infrastructure.llm.prepared import PreparedModel

        if not config.provider.is_remote:
            model = self.create(config)
            if self._local is None or self._local.model is not model:
                self._local = PreparedModel(model)
            return self._local
        prepared = self._account(config, self._key(config)).prepared
        cache_key = (
            config.model,
            config.preset,
            config.temperature,
            config.reasoning_effort,
            config.max_tokens,
            config.timeout,
        )
        if cache_key not in prepared:
            if len(prepared) >= _MAX_MODELS_PER_ACCOUNT:
                prepared.clear()
            prepared[cache_key] = PreparedModel(self.create(config))
        return prepared[cache_key]

    def ready(self, config: LLMConfig) -> CachedModel:
        """Return the model and account digest, cached for a second or until the key changes.

        Raises: as `create`.
        """
        if not config.provider.is_remote:
            return CachedModel(self.prepare(config), "")
        # expire, so that the client pool's LRU order stays current
        if (now := time.monotonic()) > self._ready_until:
            self._ready = {}
            self._ready_until = now + 1
        key = self._key(config)
        cached = self._ready.get(id(config))
        if cached is None or cached[1] != key:
            entry = CachedModel(self.prepare(config), self.account_digest(config))
            cached = self._ready[id(config)] = (config, key, entry)
        return cached[2]

    async def load(self, provider: ProviderType) -> None:
        """Import the provider's SDK in a thread, so that the event loop is not blocked.

        Without this call, `create` imports it synchronously.
        """
        module = _MODULES.get(provider)
        # not `sys.modules`: a module is listed there while another call is still importing it
        if module is not None and module not in self._loaded:
            await asyncio.to_thread(import_module, module)
            self._loaded.add(module)

    def account_digest(self, config: LLMConfig) -> str:
        """Return a short hash of the address and key; empty for an in-process model.

        Raises:
            KeyNotAllowed, ModelKeyInvalid: as `create`.
        """
        if not config.provider.is_remote:
            return ""
        return config.account_prefix + sha256(self._key(config).encode()).hexdigest()[:4]

    def client(self, config: LLMConfig) -> Any:
        """Return the SDK client of a remote model. Raises: as `create`."""
        return self._account(config, self._key(config)).client

    async def aclose(self) -> None:
        """Close the connections of the running event loop."""
        self._ready.clear()
        await self._clients.aclose()

    def _offline(self) -> "BaseChatModel":
        from llm_worker.infrastructure.llm.offline_model import OfflineChatModel

        if self._offline_model is None:
            self._offline_model = OfflineChatModel()
        return self._offline_model

    def _account(self, config: LLMConfig, key: str) -> _Account:
        """Return the pooled account for this configuration and key."""

        def build(**address: Any) -> _Account:
            if config.provider not in _MODULES:  # `create` builds this provider's model itself
                return _Account(address["http"])
            return _Account(_module(config.provider).build_client(**address))

        return self._clients.get(config.provider, config.address, key, build)


def resolve_key(
    config: LLMConfig, settings: LlmSettings, environment: Mapping[str, str] = os.environ
) -> str:
    """Look the key up now, so that a rotated one works with the next call.

    Raises:
        KeyNotAllowed, ModelKeyInvalid, LLMCapReached: the key may not or cannot be used.
    """
    if config.is_capped:
        raise LLMCapReached
    if config.api_key is not None:
        return config.api_key.get_secret_value()
    if (name := config.api_key_env) is None:
        if config.provider.is_self_hosted and not (config.preset and config.needs_key):
            return _NO_KEY
        raise ModelKeyInvalid(f"The model {config.name} has no key")
    config.check_key_variable(settings.llm_key_env_allow)
    own = {
        "OPENAI_API_KEY": settings.openai_api_key,
        "ANTHROPIC_API_KEY": settings.anthropic_api_key,
    }.get(name)
    if not (key := own.get_secret_value() if own is not None else environment.get(name)):
        raise ModelKeyInvalid(f"{name} is not set")
    return key


def _module(provider: ProviderType) -> ProviderModule:
    return cast(ProviderModule, import_module(_MODULES[provider]))


def switch_tracing_off() -> None:
    """Disable LangSmith tracing, which environment variables could enable to upload prompts.

    Call this at process start, before any model is built.
    """
    for name in ("LANGSMITH_TRACING", "LANGSMITH_TRACING_V2", "LANGCHAIN_TRACING_V2"):
        os.environ[name] = "false"
    for name in ("LANGSMITH_GATEWAY", "LANGCHAIN_TRACING"):
        os.environ.pop(name, None)
