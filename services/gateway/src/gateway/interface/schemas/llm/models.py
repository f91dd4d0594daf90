"""Request and response schemas for LLM configurations, templates, agents and budgets."""

from datetime import date, datetime, timedelta
from decimal import Decimal
from typing import Annotated, Any, Literal

from pydantic import AfterValidator, ConfigDict, Field, SecretStr, WithJsonSchema, model_validator

from gateway.interface.schemas.common import Cost, RequestBody, ResponseBody, from_attributes
from llm_worker.application.probe import ProbeOutcome
from llm_worker.domain.entities.agent_config import AgentConfig, AgentType
from llm_worker.domain.entities.llm_budget import LLMBudget, LLMUsage, OverBudget
from llm_worker.domain.entities.llm_config import DEFAULT_MAX_TOKENS, LLMConfig
from llm_worker.domain.entities.prompt_template import MAX_BODY_LENGTH, PromptTemplate
from llm_worker.domain.repositories.llm_config_repository import LLMConfigVersion
from llm_worker.domain.services.known_models import reads_images
from llm_worker.domain.value_objects.api_key import ApiKey
from llm_worker.domain.value_objects.model_name import ModelName
from llm_worker.domain.value_objects.model_options import ReasoningEffort, StructuredOutput
from llm_worker.domain.value_objects.preset import Preset
from llm_worker.domain.value_objects.prices import Prices
from llm_worker.domain.value_objects.provider import ProviderType
from llm_worker.domain.value_objects.temperature import Temperature
from llm_worker.infrastructure.price_list import prices_of, retires_on
from shared.kernel import limits
from shared.kernel.ids import TenantId

NewName = Annotated[
    str,
    Field(
        pattern=rf"^[A-Za-z0-9][A-Za-z0-9._-]{{0,{limits.CONFIG_NAME - 1}}}$",
        description="Letters, digits, `.`, `_` and `-`, because the name is used in URLs.",
        examples=["cashier"],
    ),
]
TemperatureValue = Annotated[float, Field(ge=0, le=2, allow_inf_nan=False)]
Tokens = Annotated[int, Field(strict=True, ge=1, le=10_000_000)]
Version = Annotated[int, Field(strict=True, ge=1, le=2**31 - 1)]
SeesImages = Annotated[
    bool | None, Field(description="Show it customers' images. Null: as before, or by its name.")
]
Price = Annotated[
    Decimal, Field(ge=0, lt=1_000_000, max_digits=12, decimal_places=6, allow_inf_nan=False)
]


def _reject_scripted(provider: ProviderType) -> ProviderType:
    if provider.is_scripted:
        raise ValueError("scripted models exist in tests only")
    return provider


Provider = Annotated[
    ProviderType,
    AfterValidator(_reject_scripted),
    WithJsonSchema(
        {"type": "string", "enum": [kind.value for kind in ProviderType if not kind.is_scripted]}
    ),
]


def _provider_is_optional(schema: dict[str, Any]) -> None:
    """Mark ``provider`` as optional for generated clients, since a preset can supply it."""
    schema["required"].remove("provider")


class LLMConfigBody(RequestBody):
    """An LLM configuration. Omitted fields get their defaults, except the key and `sees_images`.

    `max_tokens` includes reasoning. A job whose output is cut off fails, and is still billed. A
    `reasoning_effort` that the model lacks is an error; Anthropic gets `low` for `none` and
    `minimal`, and a `temperature` of at most 1. `structured_output` says how moderation and routing
    get their JSON: `auto` sends a JSON schema and also describes it in the prompt.
    """

    model_config = ConfigDict(json_schema_extra=_provider_is_optional)

    provider: Provider = Field(description="Optional if `preset` is given.")
    preset: Preset | None = Field(
        default=None, description="A well-known service; it sets `provider` and `base_url`."
    )
    model: str = Field(min_length=1, max_length=limits.MODEL_NAME, examples=["gpt-5.4-mini"])
    base_url: str | None = Field(default=None, max_length=limits.BASE_URL)
    api_key: SecretStr | None = Field(
        default=None,
        min_length=1,
        max_length=limits.SECRET,
        description=(
            "Write-only. If omitted, the current key is kept as long as the URL is unchanged."
        ),
    )
    api_key_env: str | None = Field(
        default=None,
        pattern=r"^[A-Z][A-Z0-9_]{0,99}$",
        description=(
            "For platform configurations: the workers' environment variable that holds the key."
        ),
    )
    temperature: TemperatureValue | None = Field(
        default=None,
        description="Null uses the model's default. Not sent to models that reject it.",
    )
    reasoning_effort: ReasoningEffort | None = Field(
        default=None, description="For reasoning models. Null uses the model's default."
    )
    max_tokens: Tokens = DEFAULT_MAX_TOKENS
    timeout_seconds: float | None = Field(default=None, gt=0, le=3600, allow_inf_nan=False)
    min_answer_length: int = Field(default=1, strict=True, ge=1, le=10_000)
    price_in_per_million: Price | None = Field(
        default=None,
        description="US dollars per million input tokens. Null uses the provider's list price.",
    )
    price_out_per_million: Price | None = None
    price_cache_read_per_million: Price | None = Field(
        default=None, description="Null: `price_in_per_million` if set, else the list price."
    )
    price_cache_write_per_million: Price | None = None
    fallbacks: list[Annotated[str, Field(min_length=1, max_length=limits.CONFIG_NAME)]] = Field(
        default=[],
        max_length=limits.FALLBACKS,
        description="Configurations to fall back to, in order.",
    )
    structured_output: StructuredOutput = StructuredOutput.AUTO
    context_tokens: Tokens | None = Field(
        default=None, description="The model's maximum prompt size."
    )
    sees_images: SeesImages = None

    @model_validator(mode="before")
    @classmethod
    def _apply_preset(cls, given: Any) -> Any:
        """Fill in a preset's provider and base URL. Invalid input is left to field validation."""
        if not isinstance(given, dict) or given.get("preset") not in list(Preset):
            return given
        preset = Preset(given["preset"])
        base_url = given.get("base_url")
        if isinstance(base_url, str | None):
            base_url = preset.base_url(base_url)
        return {"provider": preset.service.provider, **given, "base_url": base_url}

    @property
    def keeps_key(self) -> bool:
        return self.model_fields_set.isdisjoint({"api_key", "api_key_env"})

    def config(
        self, tenant_id: TenantId | None, name: str, present: LLMConfig | None = None
    ) -> LLMConfig:
        """Build the configuration, keeping the key of ``present`` unless the body sets one.

        Raises:
            InvalidLLMConfig, KeyNotAllowed, InvalidModelName: from the domain's validation.
        """
        key = None if self.api_key is None else ApiKey(self.api_key.get_secret_value())
        variable = self.api_key_env
        if self.keeps_key and present is not None:
            key = present.api_key
            variable = present.api_key_env
        timeout = self.timeout_seconds
        kept = present if present and str(present.model) == self.model else None
        default = kept.sees_images if kept else reads_images(self.model)
        return self.build(
            LLMConfig,
            but=("timeout_seconds",),
            name=name,
            tenant_id=tenant_id,
            model=ModelName(self.model),
            api_key=key,
            api_key_env=variable,
            temperature=None if self.temperature is None else Temperature(self.temperature),
            timeout=None if timeout is None else timedelta(seconds=timeout),
            fallbacks=tuple(self.fallbacks),
            sees_images=default if self.sees_images is None else self.sees_images,
        )


class LLMConfigCreate(LLMConfigBody):
    name: NewName


class EffectivePrices(ResponseBody):
    """The prices currently used to calculate costs, in US dollars per million tokens."""

    known: bool = Field(description="If false, costs and budgets count the missing price as 0.")
    input: str | None
    output: str | None
    cache_read: str | None = Field(description="Null: same as `input`.")
    cache_write: str | None = Field(description="Null: same as `input`.")

    @classmethod
    def of(cls, prices: Prices) -> EffectivePrices:
        return cls(
            known=prices.is_known,
            input=_format_price(prices.input),
            output=_format_price(prices.output),
            cache_read=_format_price(prices.cache_read),
            cache_write=_format_price(prices.cache_write),
        )


class LLMConfigResponse(ResponseBody):
    name: str
    version: int
    platform: bool = Field(description="Shared by all shops. Save your own to override it.")
    provider: str
    model: str
    base_url: str | None
    has_key: bool = Field(description="An API key of yours is stored for it.")
    temperature: float | None
    reasoning_effort: ReasoningEffort | None = None
    preset: Preset | None = None
    max_tokens: int
    timeout_seconds: float | None
    min_answer_length: int
    price_in_per_million: str | None
    price_out_per_million: str | None
    price_cache_read_per_million: str | None = None
    price_cache_write_per_million: str | None = None
    effective_prices: EffectivePrices | None = None
    retires_on: date | None = Field(
        default=None, description="The date on which the provider retires the model, if known."
    )
    fallbacks: list[str]
    structured_output: StructuredOutput
    context_tokens: int | None
    sees_images: bool
    judges_doubts: bool | None = Field(
        default=None,
        description="The model passed the planted doubts of the model test. Null if untested.",
    )
    active: bool

    @classmethod
    def of(cls, config: LLMConfig) -> LLMConfigResponse:
        return from_attributes(
            cls,
            config,
            platform=config.tenant_id is None,
            provider=config.provider.value,
            model=str(config.model),
            has_key=config.api_key is not None,
            temperature=None if config.temperature is None else float(config.temperature),
            timeout_seconds=None if config.timeout is None else config.timeout.total_seconds(),
            price_in_per_million=_format_price(config.price_in_per_million),
            price_out_per_million=_format_price(config.price_out_per_million),
            price_cache_read_per_million=_format_price(config.price_cache_read_per_million),
            price_cache_write_per_million=_format_price(config.price_cache_write_per_million),
            effective_prices=EffectivePrices.of(prices_of(config)),
            retires_on=retires_on(config),
            fallbacks=list(config.fallbacks),
        )


class LLMConfigVersionResponse(LLMConfigResponse):
    created_at: datetime

    @classmethod
    def of_version(cls, saved: LLMConfigVersion) -> LLMConfigVersionResponse:
        return cls(**vars(LLMConfigResponse.of(saved.config)), created_at=saved.created_at)


class PresetResponse(ResponseBody):
    name: Preset
    title: str
    provider: str
    base_url: str | None = Field(description="Null: you must supply your own resource's URL.")
    needs_key: bool

    @classmethod
    def of(cls, preset: Preset) -> PresetResponse:
        service = preset.service
        return from_attributes(cls, service, name=preset, provider=service.provider.value)


class ProbeError(ResponseBody):
    code: str
    detail: str


class ProbeResponse(ResponseBody):
    config: str
    ok: bool = Field(description="The test succeeded.")
    model: str = Field(description="The provider's name for the model.")
    milliseconds: int
    tokens_in: int
    tokens_out: int
    sees_images: bool | None = Field(
        default=None, description="The model read the test image. Null if none was sent."
    )
    judges_doubts: bool | None = Field(
        default=None,
        description="The model judged three planted doubts correctly. Null if it did not respond.",
    )
    error: ProbeError | None

    @classmethod
    def of(cls, outcome: ProbeOutcome) -> ProbeResponse:
        error = None
        if outcome.code is not None:
            error = ProbeError(code=outcome.code, detail=outcome.detail or "")
        return from_attributes(cls, outcome, error=error)


class PromptTemplateBody(RequestBody):
    body: str = Field(
        max_length=MAX_BODY_LENGTH,
        description=(
            "`{{ name }}` and `{{ order.total }}` are placeholders; `{{ note? }}` is an optional "
            "one."
        ),
    )
    description: str = Field(default="", max_length=limits.PROMPT_DESCRIPTION)
    publish: bool = Field(default=True, description="Publish this version at once.")

    def template(self, tenant_id: TenantId | None, name: str) -> PromptTemplate:
        """Build the template. Raises `InvalidTemplate`, `InvalidPromptTemplate`."""
        return self.build(PromptTemplate, but=("publish",), name=name, tenant_id=tenant_id)


class PromptTemplateCreate(PromptTemplateBody):
    name: NewName


class PublishBody(RequestBody):
    version: Version


class RenderBody(RequestBody):
    variables: dict[str, Any] = {}
    version: Version | None = Field(default=None, description="Defaults to the published version.")


class RenderedTemplateResponse(ResponseBody):
    text: str


class PromptTemplateResponse(ResponseBody):
    name: str
    version: int
    platform: bool = Field(description="Shared by all shops. Save your own to override it.")
    body: str
    description: str
    variables: list[str] = Field(description="The variables that the template uses.")
    published: bool

    @classmethod
    def of(cls, template: PromptTemplate) -> PromptTemplateResponse:
        return from_attributes(
            cls,
            template,
            platform=template.tenant_id is None,
            variables=sorted(template.names),
            published=template.active,
        )


class AgentConfigBody(RequestBody):
    """An agent's settings. Null fields fall back to the LLM configuration."""

    template_name: str = Field(min_length=1, max_length=limits.CONFIG_NAME)
    llm_config_name: str | None = Field(
        default=None,
        min_length=1,
        max_length=limits.CONFIG_NAME,
        description="The LLM configuration. Defaults to the job's.",
    )
    temperature: TemperatureValue | None = None
    max_tokens: Tokens | None = None
    max_retries: int | None = Field(default=None, strict=True, ge=0, le=20)
    publish: bool = Field(default=True, description="Publish this version at once.")

    def agent(self, tenant_id: TenantId | None, name: str, kind: AgentType) -> AgentConfig:
        """Build the agent configuration. Raises `InvalidName`."""
        return self.build(
            AgentConfig,
            but=("publish",),
            name=name,
            type=kind,
            tenant_id=tenant_id,
            temperature=None if self.temperature is None else Temperature(self.temperature),
        )


class AgentConfigResponse(ResponseBody):
    name: str
    type: AgentType
    version: int
    platform: bool = Field(description="Shared by all shops. Save your own to override it.")
    template_name: str
    llm_config_name: str | None
    temperature: float | None
    max_tokens: int | None
    max_retries: int | None
    published: bool

    @classmethod
    def of(cls, agent: AgentConfig) -> AgentConfigResponse:
        return from_attributes(
            cls,
            agent,
            platform=agent.tenant_id is None,
            temperature=None if agent.temperature is None else float(agent.temperature),
            published=agent.active,
        )


class CostLimit(RequestBody):
    amount: str = Field(
        pattern=r"^[0-9]{1,9}(\.[0-9]{1,9})?$",
        description="An exact decimal amount.",
        examples=["2.50"],
    )
    currency: Literal["USD"]

    def nanos(self) -> int:
        return int(Decimal(self.amount).scaleb(9))


class BudgetBody(RequestBody):
    """The complete daily budget. Null means unlimited."""

    tokens_per_day: int | None = Field(default=None, strict=True, ge=0, le=2**53)
    cost_per_day: CostLimit | None = None
    concurrency: int | None = Field(
        default=None,
        strict=True,
        ge=1,
        le=10_000,
        description="Maximum number of jobs running at once.",
    )
    over_budget: OverBudget = Field(
        default=OverBudget.REFUSE,
        description=(
            "`refuse`: new jobs get 429 until the next day. `queue`: they wait for the next day. "
            "In both cases, conversations are handed over to staff."
        ),
    )

    def budget(self) -> LLMBudget:
        return LLMBudget(
            tokens_per_day=self.tokens_per_day,
            cost_nanos_per_day=None if self.cost_per_day is None else self.cost_per_day.nanos(),
            concurrency=self.concurrency,
            over_budget=self.over_budget,
        )


class UsageResponse(ResponseBody):
    day: date = Field(description="In the shop's time zone.")
    tokens: int
    cost: Cost
    calls: int
    ends_at: datetime


class BudgetResponse(ResponseBody):
    tokens_per_day: int | None
    cost_per_day: Cost | None
    concurrency: int | None
    over_budget: OverBudget
    today: UsageResponse

    @classmethod
    def of(cls, budget: LLMBudget, used: LLMUsage) -> BudgetResponse:
        nanos = budget.cost_nanos_per_day
        return from_attributes(
            cls,
            budget,
            cost_per_day=None if nanos is None else Cost.of(nanos),
            today=from_attributes(UsageResponse, used, cost=Cost.of(used.cost_nanos)),
        )


def _format_price(price: Decimal | None) -> str | None:
    return None if price is None else f"{price.normalize():f}"
