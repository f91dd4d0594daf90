"""Model configuration: provider, address, API key, limits and prices."""

from collections.abc import Iterable
from dataclasses import dataclass, field
from datetime import timedelta
from decimal import Decimal
from fnmatch import fnmatchcase
from hashlib import sha256
from urllib.parse import urlsplit

from llm_worker.domain.value_objects.api_key import ApiKey
from llm_worker.domain.value_objects.model_name import ModelName
from llm_worker.domain.value_objects.model_options import ReasoningEffort, StructuredOutput
from llm_worker.domain.value_objects.name import InvalidName, checked_name
from llm_worker.domain.value_objects.preset import Preset
from llm_worker.domain.value_objects.prices import Prices
from llm_worker.domain.value_objects.provider import ProviderType
from llm_worker.domain.value_objects.temperature import Temperature
from shared.kernel import limits
from shared.kernel.errors import Detail, Forbidden, Invalid
from shared.kernel.ids import TenantId


class InvalidLLMConfig(Invalid, ValueError):
    code = "invalid_llm_config"
    message = "The model configuration is invalid."


class KeyNotAllowed(Forbidden):
    code = "llm_key_not_allowed"
    message = "This configuration may not use that key."


DEFAULT_MAX_TOKENS = 4096
"""Enough for a long completion, while leaving space for the prompt in small context windows."""
_MAX_MIN_ANSWER_LENGTH = 10_000
_PRICE_LIMIT = Decimal(1_000_000)
_PRICE_STEP = Decimal("0.000001")


@dataclass(frozen=True, slots=True, kw_only=True)
class LLMConfig:
    """A named model configuration. ``tenant_id`` is ``None`` for the operator's platform rows.

    The constructor enforces these API key rules:

    - Only platform rows may name an environment variable.
    - OPENAI_API_KEY and ANTHROPIC_API_KEY are sent only to their provider's own address.
    - A tenant's row stores its own key.

    Raises:
        InvalidLLMConfig: the address is not an http(s) URL, or a number is out of range.
        KeyNotAllowed: a key rule is violated.
    """

    name: str
    provider: ProviderType
    model: ModelName
    tenant_id: TenantId | None = None
    base_url: str | None = None
    api_key_env: str | None = None
    api_key: ApiKey | None = None
    temperature: Temperature | None = None
    """``None`` uses the model's default. Omitted for models that reject it."""
    reasoning_effort: ReasoningEffort | None = None
    """``None`` uses the model's default."""
    preset: Preset | None = None
    """The well-known service behind the address."""
    max_tokens: int = DEFAULT_MAX_TOKENS
    timeout: timedelta | None = None
    """Timeout for the whole completion; ``None`` uses LLM_DEFAULT_TIMEOUT_SECONDS."""
    active: bool = True
    min_answer_length: int = 1
    """A completion with fewer visible characters is rejected."""
    price_in_per_million: Decimal | None = None
    """US dollars for a million tokens of prompt; ``None``: the provider's list price."""
    price_out_per_million: Decimal | None = None
    price_cache_read_per_million: Decimal | None = None
    """``None``: ``price_in_per_million`` if that is set, else the list price; also for writes."""
    price_cache_write_per_million: Decimal | None = None
    fallbacks: tuple[str, ...] = ()
    """Names of the models to try, in order, when this one fails."""
    structured_output: StructuredOutput = StructuredOutput.AUTO
    context_tokens: int | None = None
    """The maximum prompt size; ``None`` if unknown, in which case any prompt is tried."""
    sees_images: bool = False
    """True if customers' images are included in its prompts."""
    judges_doubts: bool | None = field(default=None, compare=False)
    """Whether it passed the planted doubts of the tenant's model test; ``None`` if untested."""
    is_capped: bool = field(default=False, compare=False)
    """True for a platform model on which the tenant has spent all that the operator allows."""
    version: int = field(default=1, compare=False)
    """Incremented each time a configuration is saved under this name."""

    def __post_init__(self) -> None:
        if self.max_tokens < 1:
            raise InvalidLLMConfig("max_tokens must be at least 1")
        if not 1 <= self.min_answer_length <= _MAX_MIN_ANSWER_LENGTH:
            raise InvalidLLMConfig("min_answer_length must be between 1 and 10000")
        if self.context_tokens is not None and self.context_tokens < 1:
            raise InvalidLLMConfig("context_tokens must be at least 1")
        _check_price("price_in_per_million", self.price_in_per_million)
        _check_price("price_out_per_million", self.price_out_per_million)
        _check_price("price_cache_read_per_million", self.price_cache_read_per_million)
        _check_price("price_cache_write_per_million", self.price_cache_write_per_million)
        self._check_fallbacks()
        if self.timeout is not None and self.timeout <= timedelta(0):
            raise InvalidLLMConfig("timeout must be more than 0 seconds")
        if self.preset is not None:
            self._check_preset(self.preset)
        if self.provider.is_remote:
            _check_address(self.address)
            self._check_key_source()

    @property
    def model_name(self) -> ModelName:
        """An alias of ``model``."""
        return self.model

    @property
    def address(self) -> str:
        """The base URL for calls: ``base_url`` if set, otherwise the provider's.

        Raises:
            InvalidLLMConfig: neither exists.
        """
        address = self.base_url or self.provider.own_base_url
        if address is None:
            raise InvalidLLMConfig(Detail("%(provider)s needs a base_url", provider=self.provider))
        return address.rstrip("/")

    @property
    def account_prefix(self) -> str:
        """A short hash of the address and the key's source, which needs no environment."""
        if not self.provider.is_remote:
            return ""
        key = self.api_key.get_secret_value() if self.api_key else f"${self.api_key_env}"
        return sha256(f"{self.address}\n{key}".encode()).hexdigest()[:8]

    @property
    def model_digest(self) -> str:
        """A hash of the provider, the address and the model, for which a test's result holds."""
        address = self.address if self.provider.is_remote else ""
        return sha256(f"{self.provider}\n{address}\n{self.model}".encode()).hexdigest()

    @property
    def failed_doubts(self) -> bool:
        """True if its verdict may not clear a doubt. An untested model is tested first."""
        return self.judges_doubts is False

    @property
    def breaker_prefix(self) -> str:
        """What the names of this model's circuit breakers begin with."""
        return f"{self.provider}:{self.model}:{self.account_prefix}"

    @property
    def has_inline_reasoning(self) -> bool:
        """True for a compatible server. OpenAI and Anthropic send reasoning apart from the text."""
        if self.provider.is_openai:
            return self.address != self.provider.own_base_url and self.preset is not Preset.AZURE
        return not self.provider.is_anthropic

    @property
    def needs_key(self) -> bool:
        """False for the presets of servers that run without a key."""
        return self.preset is None or self.preset.service.needs_key

    @property
    def own_prices(self) -> Prices:
        """The prices that override the provider's list."""
        return Prices(
            input=self.price_in_per_million,
            output=self.price_out_per_million,
            cache_read=self.price_cache_read_per_million,
            cache_write=self.price_cache_write_per_million,
        )

    @property
    def has_price(self) -> bool:
        """True if input and output prices are both set, so no price list is needed."""
        return self.price_in_per_million is not None and self.price_out_per_million is not None

    def fits(self, prompt_tokens: int) -> bool:
        """Return whether a prompt of this size fits the context window, if that is known."""
        return self.context_tokens is None or prompt_tokens <= self.context_tokens

    def check_key_variable(self, allow: Iterable[str]) -> None:
        """Check that the operator allows ``api_key_env`` to be used as a model key.

        ``allow`` holds variable names or patterns with ``*``.

        Raises:
            KeyNotAllowed: the variable is not allowed.
        """
        name = self.api_key_env
        if name is not None and name.upper().startswith(_PLATFORM_SECRETS):
            raise KeyNotAllowed(Detail("%(name)s is not a model's key", name=name))
        if name is not None and not any(fnmatchcase(name, pattern) for pattern in allow):
            raise KeyNotAllowed(Detail("LLM_KEY_ENV_ALLOW does not list %(name)s", name=name))

    def _check_fallbacks(self) -> None:
        if len(self.fallbacks) > limits.FALLBACKS:
            raise InvalidLLMConfig(
                Detail("at most %(limit)s fallbacks are allowed", limit=limits.FALLBACKS)
            )
        if len({self.name, *self.fallbacks}) <= len(self.fallbacks):
            raise InvalidLLMConfig("fallbacks must be other models, without duplicates")
        try:
            for name in self.fallbacks:
                checked_name(name)
        except InvalidName as error:
            raise InvalidLLMConfig("each fallback must be a valid model name") from error

    def _check_preset(self, preset: Preset) -> None:
        if self.provider is not preset.service.provider:
            raise InvalidLLMConfig(
                Detail(
                    "the preset %(preset)s uses provider %(provider)s",
                    preset=preset,
                    provider=preset.service.provider,
                )
            )
        if self.base_url is None:
            raise InvalidLLMConfig(Detail("the preset %(preset)s needs a base_url", preset=preset))

    def _check_key_source(self) -> None:
        if self.tenant_id is not None and self.api_key is None and self.needs_key:
            raise KeyNotAllowed("a tenant's model needs its own api_key")
        if self.api_key_env is None:
            return
        if self.tenant_id is not None:
            raise KeyNotAllowed("only the operator may set api_key_env")
        if self.api_key is not None:
            raise InvalidLLMConfig("give api_key or api_key_env, not both")
        if self.api_key_env in _RESERVED and self.api_key_env != self.provider.own_key_variable:
            raise KeyNotAllowed(
                Detail("%(name)s belongs to another provider", name=self.api_key_env)
            )
        if self.preset is not None and self.api_key_env not in _RESERVED:
            return  # Azure: OpenAI's adapter with an address and a key of its own
        own = self.provider.own_base_url
        if own is not None and self.address != own:
            raise KeyNotAllowed(
                Detail("%(name)s is sent to %(address)s only", name=self.api_key_env, address=own)
            )


_PLATFORM_SECRETS = ("RECOVERY_KEY", "BACKUP_S3_", "MASTER_KEY", "API_KEY_PEPPER")
"""Variables that are never sent to a model's server, even if ``*`` is allowed."""
_RESERVED = frozenset(
    variable for provider in ProviderType if (variable := provider.own_key_variable) is not None
)


def _check_price(field: str, price: Decimal | None) -> None:
    if price is None:
        return
    if not price.is_finite() or not 0 <= price < _PRICE_LIMIT:
        raise InvalidLLMConfig(
            Detail("%(field)s must be between 0 and 999999.999999 US dollars", field=field)
        )
    if price != price.quantize(_PRICE_STEP):
        raise InvalidLLMConfig(Detail("%(field)s must have at most 6 decimals", field=field))


def _check_address(address: str) -> None:
    try:
        parts = urlsplit(address)
        host = parts.hostname
        _ = parts.port
    except ValueError as error:
        raise InvalidLLMConfig("base_url is not a valid URL") from error
    if parts.scheme not in ("http", "https") or not host:
        raise InvalidLLMConfig("base_url must start with http:// or https:// and name a host")
    if parts.username is not None or parts.query or parts.fragment:
        raise InvalidLLMConfig("base_url must not contain a user, query or fragment")
