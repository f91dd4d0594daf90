"""From a configuration to a LangChain model that is ready to be called.

This module loads no provider SDK and not LangChain either: each provider's module is imported when
its first model is made, because they cost seconds and most processes use one of them.
"""

import asyncio
import os
import time
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from hashlib import sha256
from importlib import import_module
from typing import TYPE_CHECKING, Any, NamedTuple, Protocol, cast

import httpx2

from llm_worker.domain.entities.llm_config import InvalidLLMConfig, LLMConfig
from llm_worker.domain.value_objects.provider import ProviderType
from llm_worker.infrastructure.llm.client_pool import ClientPool, Transport
from llm_worker.infrastructure.llm.errors import ModelKeyInvalid
from shared.config.settings import LlmSettings

if TYPE_CHECKING:
    from langchain_core.language_models import BaseChatModel

    from llm_worker.infrastructure.llm.prepared import PreparedModel

_MOST_PER_ACCOUNT = 32
_NO_KEY = "not-needed"
"""What a server that asks for no key is told; the SDKs insist on sending one."""

_PROVIDERS = "llm_worker.infrastructure.llm.providers"
_MODULES = {
    ProviderType.OPENAI: f"{_PROVIDERS}.openai_chat",
    ProviderType.OPENAI_COMPATIBLE: f"{_PROVIDERS}.openai_chat",
    ProviderType.ANTHROPIC: f"{_PROVIDERS}.anthropic_chat",
    ProviderType.OFFLINE: "llm_worker.infrastructure.llm.offline_model",
}
"""Where each provider's models are made; those that leave the process keep `ProviderModule`."""


class ProviderModule(Protocol):
    """What the module of a remote provider offers."""

    def build_client(self, *, base_url: str, api_key: str, http: httpx2.AsyncClient) -> Any:
        """The provider's client on ``http``, its own retries and the environment's settings off."""
        ...

    def build_model(
        self, client: Any, config: LLMConfig, *, timeout_seconds: float
    ) -> "BaseChatModel":
        """The model that ``config`` describes, on a client that others share."""
        ...


@dataclass(frozen=True, slots=True)
class _Account:
    """A provider's client with one key, and the models that are asked through it."""

    client: Any
    prepared: "dict[tuple[Any, ...], PreparedModel]" = field(default_factory=dict)


class CachedModel(NamedTuple):
    """What `LLMFactory.prepare` and `LLMFactory.account_digest` answer."""

    model: "PreparedModel"
    account: str


class LLMFactory:
    """Makes models. One factory lives as long as its process; `aclose` ends its connections.

    ``transport`` makes the HTTP transport of each client and so decides what may be reached.
    ``scripted`` makes the models of provider ``scripted``; without it that provider is refused.
    Every model has the SDK's own retries off, a time limit, and an explicit address: nothing is
    taken from the environment but the key that its configuration names.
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
        self._environment = environment
        self._loaded: set[str] = set()
        self._clients = ClientPool(transport)
        self._offline_model: BaseChatModel | None = None
        self._local: PreparedModel | None = None
        self._ready: dict[int, tuple[LLMConfig, str, CachedModel]] = {}
        """By the configuration's identity, with the key that it had."""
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
        """The model that ``config`` describes, the same as long as it describes the same.

        Raises: as `create`.
        """
        from llm_worker.infrastructure.llm.prepared import PreparedModel

        if not config.provider.is_remote:
            model = self.create(config)
            if self._local is None or self._local.model is not model:
                self._local = PreparedModel(model)
            return self._local
        prepared = self._account(config, self._key(config)).prepared
        as_set = (
            config.model,
            config.preset,
            config.temperature,
            config.reasoning_effort,
            config.max_tokens,
            config.timeout,
        )
        if as_set not in prepared:
            if len(prepared) >= _MOST_PER_ACCOUNT:
                prepared.clear()
            prepared[as_set] = PreparedModel(self.create(config))
        return prepared[as_set]

    def ready(self, config: LLMConfig) -> CachedModel:
        """Both at once, and for a second without working them out again; a new key counts at once.

        Raises: as `create`.
        """
        if not config.provider.is_remote:
            return CachedModel(self.prepare(config), "")
        if (now := time.monotonic()) > self._ready_until:  # the pool must see who is in use
            self._ready, self._ready_until = {}, now + 1
        key, known = self._key(config), self._ready.get(id(config))
        if known is None or known[1] != key:
            made = CachedModel(self.prepare(config), self.account_digest(config))
            known = self._ready[id(config)] = (config, key, made)
        return known[2]

    async def load(self, provider: ProviderType) -> None:
        """Import what ``provider`` needs, in a thread: an SDK takes seconds the loop cannot spare.

        `create` works without it, and blocks for as long.
        """
        module = _MODULES.get(provider)
        # not by `sys.modules`, where it stands from the moment that another call begins to load it
        if module is not None and module not in self._loaded:
            await asyncio.to_thread(import_module, module)
            self._loaded.add(module)

    def account_digest(self, config: LLMConfig) -> str:
        """A short digest that tells accounts apart, by address and key, and gives neither away;
        empty for a model in this process.

        Raises:
            KeyNotAllowed, ModelKeyInvalid: as `create`.
        """
        if not config.provider.is_remote:
            return ""
        return sha256(f"{config.address}\n{self._key(config)}".encode()).hexdigest()[:12]

    async def aclose(self) -> None:
        """Close the connections of the running event loop."""
        self._ready.clear()
        await self._clients.aclose()

    def _offline(self) -> "BaseChatModel":
        from llm_worker.infrastructure.llm.offline_model import OfflineChatModel

        if self._offline_model is None:
            self._offline_model = OfflineChatModel()
        return self._offline_model

    def _account(self, config: LLMConfig, key: str) -> "_Account":
        """Where this configuration's calls go, with that key."""

        def build(**address: Any) -> _Account:
            return _Account(_module(config.provider).build_client(**address))

        return self._clients.get(config.provider, config.address, key, build)

    def _key(self, config: LLMConfig) -> str:
        """Look the key up now, so that a rotated one works with the next call."""
        if config.api_key is not None:
            return config.api_key.get_secret_value()
        if config.api_key_env is None:
            if config.provider.is_self_hosted and not (config.preset and config.needs_key):
                return _NO_KEY
            raise ModelKeyInvalid(f"The model {config.name} has no key")
        config.check_key_variable(self._settings.llm_key_env_allow)
        key = self._variable(config.api_key_env)
        if not key:
            raise ModelKeyInvalid(f"{config.api_key_env} is not set")
        return key

    def _variable(self, name: str) -> str | None:
        own = {
            "OPENAI_API_KEY": self._settings.openai_api_key,
            "ANTHROPIC_API_KEY": self._settings.anthropic_api_key,
        }.get(name)
        return own.get_secret_value() if own is not None else self._environment.get(name)


def _module(provider: ProviderType) -> ProviderModule:
    return cast(ProviderModule, import_module(_MODULES[provider]))


def switch_tracing_off() -> None:
    """Keep prompts in this process: LangSmith would send them to its service if asked to by the
    environment. Called at the start of every process that runs models, before any is made."""
    for name in ("LANGSMITH_TRACING", "LANGSMITH_TRACING_V2", "LANGCHAIN_TRACING_V2"):
        os.environ[name] = "false"
    for name in ("LANGSMITH_GATEWAY", "LANGCHAIN_TRACING"):
        os.environ.pop(name, None)
