"""Request and response schemas for setting up a shop."""

from datetime import date, datetime, timedelta
from typing import Annotated, Literal

from pydantic import Field, SecretStr

from commerce_agent.application.services.tenants import AiBehaviour
from commerce_agent.domain.entities.tenant import Tenant, Tone
from gateway.application.services.setup.public_address import AddressState
from gateway.interface.schemas.channels import AiModeFields
from gateway.interface.schemas.common import RequestBody, ResponseBody, from_attributes
from gateway.interface.schemas.helpdesk.service import ServiceBody, ShiftBody
from gateway.interface.schemas.llm.models import SeesImages
from shared.kernel import limits
from shared.kernel.clock import utc_now

_MINUTE = timedelta(minutes=1)
TEST_CHAT = r"^[0-9]{1,15}@c\.us$"


class SetupResponse(ResponseBody):
    """The steps of the checklist; true means done."""

    profile: bool
    hours: bool
    model: bool
    catalogue: bool
    payment: bool
    test_order: bool
    whatsapp: bool
    knowledge: bool = False
    alerts: bool = False
    shipping: bool = False
    alert_route: bool = Field(
        default=True, description="An owner or admin can be told that the number is disconnected."
    )


class AddressCheckResponse(ResponseBody):
    url: str
    state: AddressState


class HoursBody(RequestBody):
    week: list[Annotated[list[ShiftBody], Field(max_length=limits.SHIFTS)]] = Field(
        default=[],
        max_length=limits.WEEKDAYS,
        description="Seven days from Monday. Empty means always open.",
    )
    holidays: list[date] = Field(default=[], max_length=limits.HOLIDAYS)


class HoursResponse(ResponseBody):
    week: list[list[ShiftBody]]
    holidays: list[date]
    text: str = Field(description="What the AI tells customers.")

    @classmethod
    def of(cls, tenant: Tenant) -> HoursResponse:
        rules = ServiceBody.of(tenant.service)
        return cls(week=rules.week, holidays=rules.holidays, text=tenant.hours_text(utc_now()))


class AiBehaviourBody(RequestBody):
    """How the AI talks and when it hands over. Omitted fields get their defaults."""

    persona: str = Field(default="", max_length=limits.PERSONA)
    tone: Tone = Tone.POLITE
    hand_over_rules: list[Annotated[str, Field(max_length=limits.HAND_OVER_RULE)]] = Field(
        default=[],
        max_length=limits.HAND_OVER_RULES,
        description="Situations in which the model calls a person.",
    )
    hand_over_words: list[Annotated[str, Field(max_length=limits.HAND_OVER_WORD)]] = Field(
        default=[],
        max_length=limits.HAND_OVER_WORDS,
        description="Words that call a person, whatever the model.",
    )
    ai_returns_after: int | None = Field(
        default=720, strict=True, ge=5, le=43_200, description="Minutes, as in the service rules."
    )
    instructions: list[Annotated[str, Field(max_length=limits.INSTRUCTION)]] | None = Field(
        default=None,
        max_length=limits.INSTRUCTIONS,
        description="Standing instructions on manner. If omitted, the saved ones are kept.",
    )
    explains_lost_sales: bool | None = Field(
        default=None, description="Ask the model why a sale was lost. If omitted, it is kept."
    )
    gives_advice: bool | None = Field(
        default=None,
        description="The AI may give trade advice, marked as advice. If omitted, it is kept.",
    )

    def behaviour(self) -> AiBehaviour:
        return self.build(
            AiBehaviour,
            but=("ai_returns_after",),
            hand_over_rules=tuple(self.hand_over_rules),
            hand_over_words=tuple(self.hand_over_words),
            returns_after=self.ai_returns_after * _MINUTE if self.ai_returns_after else None,
            instructions=None if self.instructions is None else tuple(self.instructions),
        )

    @classmethod
    def of(cls, tenant: Tenant) -> AiBehaviourBody:
        behaviour = AiBehaviour.of(tenant)
        pause = behaviour.returns_after
        return from_attributes(
            cls,
            behaviour,
            hand_over_rules=list(behaviour.hand_over_rules),
            hand_over_words=list(behaviour.hand_over_words),
            ai_returns_after=pause // _MINUTE if pause else None,
            instructions=list(tenant.profile.instructions),
        )


class ModelConnection(RequestBody):
    provider: Literal[
        "openai", "anthropic", "gemini", "deepseek", "groq", "openrouter", "azure", "ollama",
        "llama_cpp", "openai_compatible",
    ]  # fmt: skip
    api_key: SecretStr = Field(default=SecretStr(""), max_length=limits.SECRET)
    model: str = Field(
        default="", max_length=limits.MODEL_NAME, description="Empty: a low-cost default."
    )
    base_url: str = Field(default="", max_length=limits.BASE_URL)
    sees_images: SeesImages = None


class HostedNumberCreate(AiModeFields):
    name: str = Field(default="WhatsApp", max_length=limits.CHANNEL_NAME)


class PlaygroundMessage(RequestBody):
    chat: str | None = Field(default=None, pattern=TEST_CHAT, description="Omit for a new chat.")
    text: str = Field(min_length=1, max_length=limits.MESSAGE, pattern=r"^[^\x00]*$")


class PlaygroundLine(ResponseBody):
    from_customer: bool
    text: str
    created_at: datetime


class PlaygroundChat(ResponseBody):
    chat: str
    messages: list[PlaygroundLine]
