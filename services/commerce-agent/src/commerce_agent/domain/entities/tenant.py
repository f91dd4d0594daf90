"""Tenant entity: a shop with its language, currency, profile and rules."""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from enum import StrEnum
from urllib.parse import urlsplit
from uuid import UUID
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

from commerce_agent.domain.events.tenant_events import (
    AiPaused,
    AiResumed,
    TenantCreated,
    TenantResumed,
    TenantSuspended,
    TenantUpdated,
)
from commerce_agent.domain.services.customer_texts.hours import describe_hours
from commerce_agent.domain.services.delivery.rules import DeliveryRules
from commerce_agent.domain.services.sla import Sla
from commerce_agent.domain.value_objects.custom_tool import (
    MAX_TOOLS,
    CustomTool,
    CustomToolNotFound,
    ToolNameTaken,
    TooManyTools,
)
from commerce_agent.domain.value_objects.deposits import DepositSettings
from commerce_agent.domain.value_objects.follow_up_rules import DEFAULT_RULES, FollowUpRules
from commerce_agent.domain.value_objects.orders.selling import SellingRules, initials
from commerce_agent.domain.value_objects.payment_settings import PaymentSettings
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.pricing import TaxRule
from commerce_agent.domain.value_objects.reports.cost_rates import CostRates, EarlierRates
from commerce_agent.domain.value_objects.return_policy import ReturnPolicy
from commerce_agent.domain.value_objects.tenants.locale import Language
from commerce_agent.domain.value_objects.tenants.locale import currency as read_currency
from commerce_agent.domain.value_objects.tenants.restore_review import NeverRestored, RestoreReview
from commerce_agent.domain.value_objects.tenants.role import Right
from commerce_agent.domain.value_objects.tenants.service_rules import BusinessHours, ServiceRules
from commerce_agent.domain.value_objects.tenants.storefront import StorefrontSettings
from commerce_agent.domain.value_objects.text import line, lines, paragraph
from shared.kernel import limits
from shared.kernel.errors import Conflict, Invalid, NotFound
from shared.kernel.events import Aggregate
from shared.kernel.ids import TenantId


class TenantNotFound(NotFound):
    code = "tenant_not_found"
    message = "There is no such tenant."


class SlugTaken(Conflict):
    code = "slug_taken"
    message = "Another tenant has this slug."


class RecoveryKeyShown(Conflict):
    code = "recovery_key_shown"
    message = (
        "A shop's owner has the key of this server's backups, which would open a new shop's too. "
        "Set RECOVERY_KEY to the output of `ai-platform recovery-key --new`, and restart."
    )


class TenantBeingDeleted(Conflict):
    code = "tenant_being_deleted"
    message = "This shop is being deleted and cannot be resumed."


class BadSlug(Invalid):
    code = "bad_slug"
    message = (
        "A slug must be 1 to 63 lower-case letters, digits or hyphens, and not start with a hyphen."
    )


class UnknownTimezone(Invalid):
    code = "unknown_timezone"
    message = "Unknown time zone. Use an IANA name such as Asia/Jakarta."


class BadLink(Invalid):
    code = "bad_link"
    message = "A link must be an https:// or http:// URL with a host and no spaces or backslashes."


class TenantStatus(StrEnum):
    ACTIVE = "active"
    SUSPENDED = "suspended"


class Tone(StrEnum):
    """How the agent sounds."""

    POLITE = "polite"
    FRIENDLY = "friendly"
    CASUAL = "casual"
    FORMAL = "formal"


@dataclass(frozen=True, slots=True, kw_only=True)
class ShopProfile:
    """Validated shop details that prompts and templates may use.

    Raises:
        BadText: a field is too long or contains control characters.
        BadLink: a link is invalid.
    """

    about: str = ""
    address: str = ""
    hours: str = ""
    """Opening hours as free text. If empty, the business hours are described instead."""
    persona: str = ""
    """The agent's tone of voice."""
    instructions: tuple[str, ...] = ()
    """Standing instructions on the agent's manner. They are no source of facts."""
    policies: tuple[str, ...] = ()
    links: tuple[str, ...] = ()
    """URLs that the agent may send."""
    tone: Tone = Tone.POLITE
    hand_over_rules: tuple[str, ...] = ()
    """Situations, in the shop's words, in which the model is told to call a person."""
    hand_over_words: tuple[str, ...] = ()
    """Words and phrases that call a person without asking the model."""
    explains_lost_sales: bool = True
    gives_advice: bool = True
    """The agent may give ordinary trade advice, such as how much of a product a job needs."""

    def __post_init__(self) -> None:
        checked = {
            "about": paragraph(self.about, field="about", max_length=limits.SHOP_ABOUT),
            "address": paragraph(self.address, field="address", max_length=limits.PROFILE_LINE),
            "hours": paragraph(self.hours, field="hours", max_length=limits.PROFILE_LINE),
            "persona": paragraph(self.persona, field="persona", max_length=limits.PERSONA),
            "instructions": lines(
                self.instructions,
                field="instructions",
                max_count=limits.INSTRUCTIONS,
                max_length=limits.INSTRUCTION,
            ),
            "policies": lines(
                self.policies,
                field="policies",
                max_count=limits.SHOP_POLICIES,
                max_length=limits.PROFILE_LINE,
            ),
            "links": _links(self.links),
            "tone": Tone(self.tone),
            "hand_over_rules": lines(
                self.hand_over_rules,
                field="hand_over_rules",
                max_count=limits.HAND_OVER_RULES,
                max_length=limits.HAND_OVER_RULE,
            ),
            "hand_over_words": lines(
                self.hand_over_words,
                field="hand_over_words",
                max_count=limits.HAND_OVER_WORDS,
                max_length=limits.HAND_OVER_WORD,
            ),
        }
        for name, value in checked.items():
            object.__setattr__(self, name, value)


class Tenant(Aggregate):
    """A shop. All other data belongs to exactly one tenant."""

    id: TenantId
    slug: str
    name: str
    wrapped_key: bytes = field(repr=False)
    """The tenant's data encryption key, wrapped by the master key."""
    currency: str = "IDR"
    timezone: str = "Asia/Jakarta"
    language: Language = Language.INDONESIAN
    profile: ShopProfile = field(default_factory=ShopProfile)
    llm_config_name: str = "offline"
    checking_model: str | None = None
    """The configuration that the owner chose to check replies. By default the chat model does."""
    checking_off: bool = False
    """True if the owner has declined the checking model."""
    selling: SellingRules = field(default_factory=SellingRules)
    service: ServiceRules = field(default_factory=ServiceRules)
    status: TenantStatus = TenantStatus.ACTIVE
    version: int = 1
    tax: TaxRule = field(default_factory=TaxRule)
    ai_paused_at: datetime | None = None
    """Set while the AI is paused for the whole shop."""
    ai_paused_by: str | None = None
    proposals_off: bool = False
    forgets_quiet_chats: bool | None = None
    """``None`` until the owner has answered, which counts as off."""
    agent_rights: frozenset[Right] = frozenset()
    """What members with the role ``agent`` may do beyond their daily work."""
    delivery: DeliveryRules = field(default_factory=DeliveryRules)
    follow_ups: FollowUpRules = field(default_factory=lambda: DEFAULT_RULES)
    payment_settings: PaymentSettings = field(default_factory=PaymentSettings)
    custom_tools: tuple[CustomTool, ...] = ()
    is_being_deleted: bool = False
    storefront_enabled: bool = False
    """Whether the catalogue has a public page."""
    storefront: StorefrontSettings = field(default_factory=StorefrontSettings)
    return_policy: ReturnPolicy = field(default_factory=ReturnPolicy)
    cost_rates: Mapping[str, str] = field(default_factory=dict)
    """The stored form of `rates`."""
    earlier_cost_rates: EarlierRates = field(default_factory=dict)
    restore: RestoreReview | None = None

    @classmethod
    def create(
        cls,
        *,
        tenant_id: TenantId,
        slug: str,
        name: str,
        wrapped_key: bytes,
        at: datetime,
        currency: str = "IDR",
        timezone: str = "Asia/Jakarta",
        language: str = "id",
        profile: ShopProfile | None = None,
        llm_config_name: str = "offline",
        forgets_quiet_chats: bool | None = None,
    ) -> Tenant:
        """Create a tenant. The caller generates the id because the key is wrapped for it.

        Raises:
            BadSlug, BadText, UnknownCurrency, UnknownTimezone, UnknownLanguage: a field is invalid.
        """
        tenant = cls(
            id=tenant_id,
            slug=_slug(slug),
            name=line(name, field="name"),
            wrapped_key=wrapped_key,
            currency=read_currency(currency),
            timezone=_timezone(timezone),
            language=Language.of(language),
            profile=profile or ShopProfile(),
            forgets_quiet_chats=forgets_quiet_chats,
            llm_config_name=line(
                llm_config_name, field="llm_config_name", max_length=limits.CONFIG_NAME
            ),
        )
        tenant._record(TenantCreated(tenant_id=tenant.id, occurred_at=at, slug=tenant.slug))
        return tenant

    @property
    def is_active(self) -> bool:
        return self.status is TenantStatus.ACTIVE

    def update(
        self,
        *,
        at: datetime,
        name: str | None = None,
        timezone: str | None = None,
        language: str | None = None,
        profile: ShopProfile | None = None,
        llm_config_name: str | None = None,
    ) -> None:
        """Update the given fields; ``None`` leaves a field unchanged.

        The currency cannot change, because prices and the ledger are stored in it.
        """
        self._change(
            at,
            name=self.name if name is None else line(name, field="name"),
            timezone=self.timezone if timezone is None else _timezone(timezone),
            language=self.language if language is None else Language.of(language),
            profile=self.profile if profile is None else profile,
            llm_config_name=self.llm_config_name
            if llm_config_name is None
            else line(llm_config_name, field="llm_config_name", max_length=limits.CONFIG_NAME),
        )

    def _change(self, at: datetime, **values: object) -> None:
        if fields := self._assign(**values):
            self._record(TenantUpdated(tenant_id=self.id, occurred_at=at, fields=fields))

    @property
    def checker(self) -> str | None:
        """The configuration that checks replies; ``None`` if the owner has declined."""
        return self.checking_model or (None if self.checking_off else self.llm_config_name)

    def set_checking_model(self, name: str | None, *, at: datetime, default: bool = False) -> None:
        """Choose the checking model. ``None`` means off, or the chat model if ``default``."""
        chosen = (name, name is None and not default)
        if chosen != (self.checking_model, self.checking_off):
            self.checking_model, self.checking_off = chosen
            fields = ("checking_model",)
            self._record(TenantUpdated(tenant_id=self.id, occurred_at=at, fields=fields))

    def switch_proposals(self, *, is_on: bool, at: datetime) -> None:
        self._change(at, proposals_off=not is_on)

    def switch_forgetting(self, *, is_on: bool, at: datetime) -> None:
        self._change(at, forgets_quiet_chats=is_on)

    def set_tax(self, rule: TaxRule, *, at: datetime) -> None:
        """Replace the tax and service charge. Confirmed orders keep their totals."""
        self._change(at, tax=rule)

    def set_return_policy(self, policy: ReturnPolicy, *, at: datetime) -> None:
        self._change(at, return_policy=policy)

    @property
    def rates(self) -> CostRates:
        return CostRates.from_json(self.currency, self.cost_rates)

    def set_rates(self, rates: CostRates, *, at: datetime) -> None:
        """Set the rates from the shop's present day on. Earlier days keep theirs."""
        if rates != self.rates:
            today = at.astimezone(ZoneInfo(self.timezone)).date().isoformat()
            self.earlier_cost_rates = {today: self.cost_rates, **self.earlier_cost_rates}
            self.cost_rates = rates.to_json()
            self._record(TenantUpdated(tenant_id=self.id, occurred_at=at, fields=("cost_rates",)))

    def set_storefront(
        self, *, enabled: bool, at: datetime, settings: StorefrontSettings | None = None
    ) -> None:
        """Switch the public catalogue on or off, and replace its settings if they are given."""
        wanted = enabled, settings or self.storefront
        if wanted != (self.storefront_enabled, self.storefront):
            self.storefront_enabled, self.storefront = wanted
            self._record(TenantUpdated(tenant_id=self.id, occurred_at=at, fields=("storefront",)))

    def set_selling_rules(self, rules: SellingRules, *, at: datetime) -> None:
        """Replace the selling rules. Confirmed orders keep their terms."""
        self._change(at, selling=rules)

    def set_delivery_rules(self, rules: DeliveryRules, *, at: datetime) -> None:
        """Replace the delivery rules. Confirmed orders keep their fees."""
        self._change(at, delivery=rules)

    def set_payment_settings(self, settings: PaymentSettings, *, at: datetime) -> None:
        """Replace the payment methods. Confirmed orders keep theirs."""
        self._change(at, payment_settings=settings)

    def get_tool(self, tool_id: UUID) -> CustomTool:
        """Return a custom tool. Raises `CustomToolNotFound`."""
        for tool in self.custom_tools:
            if tool.id == tool_id:
                return tool
        raise CustomToolNotFound

    def save_tool(self, tool: CustomTool, *, at: datetime) -> None:
        """Add or replace a custom tool. Raises `ToolNameTaken` or `TooManyTools`."""
        tools = {each.id: each for each in (*self.custom_tools, tool)}.values()
        if len({each.definition.name for each in tools}) < len(tools):
            raise ToolNameTaken
        if len(tools) > MAX_TOOLS:
            raise TooManyTools
        self._change(at, custom_tools=tuple(tools))

    def remove_tool(self, tool_id: UUID, *, at: datetime) -> None:
        """Remove a custom tool. Raises `CustomToolNotFound`."""
        removed = self.get_tool(tool_id)
        self._change(
            at, custom_tools=tuple(each for each in self.custom_tools if each is not removed)
        )

    def hold(self, method: PaymentMethod | None) -> timedelta:
        """Return how long an unpaid order with this payment method reserves its stock."""
        return self.payment_settings.hold(method, self.selling.hold)

    def set_service_rules(self, rules: ServiceRules, *, at: datetime) -> None:
        """Replace the customer service rules. Running SLA timers keep their due times."""
        self._change(at, service=rules)

    def set_follow_up_rules(self, rules: FollowUpRules, *, at: datetime) -> None:
        """Replace the rules of the automatic follow-ups."""
        self._change(at, follow_ups=rules)

    def set_agent_rights(self, rights: frozenset[Right], *, at: datetime) -> None:
        """Replace the rights of the shop's agents."""
        self._change(at, agent_rights=rights)

    @property
    def business_hours(self) -> BusinessHours:
        """The staff's working hours, in the shop's time zone."""
        rules = self.service
        return BusinessHours(week=rules.week, holidays=rules.holidays, zone=ZoneInfo(self.timezone))

    def hours_text(self, at: datetime | None = None) -> str:
        """Return the hours that customers are told; with ``at``, also the next holidays."""
        return self.profile.hours or describe_hours(self.business_hours, self.language.value, at)

    @property
    def sla(self) -> Sla:
        """The SLA policy for the shop's tickets."""
        rules = self.service
        return Sla(
            hours=self.business_hours, targets=rules.targets, reopen_within=rules.reopen_within
        )

    def order_number(self, sequence: int, *, at: datetime) -> str:
        """Format the number of a month's ``sequence``-th order, such as ``KB-2611-0042``."""
        prefix = self.selling.order_prefix or initials(self.name)
        return f"{prefix}-{self.month(at)}-{sequence:04d}"

    def month(self, at: datetime) -> str:
        """Return ``yymm`` in the shop's time zone. Order numbers restart each month."""
        return at.astimezone(ZoneInfo(self.timezone)).strftime("%y%m")

    def pause_ai(self, *, actor: str, at: datetime) -> None:
        """Stop the AI from answering in any conversation. Idempotent."""
        if self.ai_paused_at is None:
            self.ai_paused_at = at
            self.ai_paused_by = actor
            self._record(AiPaused(tenant_id=self.id, occurred_at=at, actor=actor))

    def resume_ai(self, *, actor: str, at: datetime) -> None:
        """Let the AI answer again. Idempotent."""
        if self.ai_paused_at is not None:
            self.ai_paused_at = self.ai_paused_by = None
            self._record(AiResumed(tenant_id=self.id, occurred_at=at, actor=actor))

    @property
    def is_unreviewed(self) -> bool:
        """True from a restore until the owner ends its review."""
        return self.restore is not None and self.restore.is_open

    def awaits_review(self, since: datetime | None) -> bool:
        """Check whether automatic steps must wait, for an order or a message of this time."""
        if self.restore is None or since is None:
            return False
        return self.restore.is_open and since < self.restore.restored_at

    def get_restore(self) -> RestoreReview:
        """Return the last restore. Raises `NeverRestored`."""
        if self.restore is None:
            raise NeverRestored
        return self.restore

    def end_review(self, *, actor: str, at: datetime) -> None:
        """Record who has reviewed the last restore. Raises `NeverRestored`."""
        self.restore = replace(self.get_restore(), reviewed_at=at, reviewed_by=actor)
        self._record(TenantUpdated(tenant_id=self.id, occurred_at=at, fields=("restore",)))

    def suspend(self, *, at: datetime) -> None:
        """Suspend the shop without deleting anything. Idempotent."""
        if self.is_active:
            self.status = TenantStatus.SUSPENDED
            self._record(TenantSuspended(tenant_id=self.id, occurred_at=at))

    def resume(self, *, at: datetime) -> None:
        """Reactivate a suspended shop. Idempotent. Raises `TenantBeingDeleted`."""
        if self.is_being_deleted:
            raise TenantBeingDeleted
        if not self.is_active:
            self.status = TenantStatus.ACTIVE
            self._record(TenantResumed(tenant_id=self.id, occurred_at=at))

    def start_rounding_deposits(self, step: int) -> None:
        """Give a new shop deposits that are rounded to ``step``. There is no event."""
        deposits = DepositSettings(round_to=step)
        self.payment_settings = replace(self.payment_settings, deposits=deposits)

    def prepare_for_ai_test(self, profile: ShopProfile, model: str | None) -> None:
        """Let a scratch copy of the shop answer with the profile and the model under test."""
        self.profile = profile
        self.llm_config_name = model or self.llm_config_name
        self.ai_paused_at = None


_SLUG = re.compile(rf"[a-z0-9][a-z0-9-]{{0,{limits.SLUG - 1}}}")


def _slug(text: str) -> str:
    if not _SLUG.fullmatch(text):
        raise BadSlug
    return text


def _timezone(name: str) -> str:
    try:
        return ZoneInfo(name).key
    except (ZoneInfoNotFoundError, ValueError, OSError) as error:
        raise UnknownTimezone from error


def _links(addresses: Iterable[str]) -> tuple[str, ...]:
    cleaned = lines(
        addresses, field="links", max_count=limits.SHOP_LINKS, max_length=limits.PROFILE_LINE
    )
    for address in cleaned:
        try:
            parts = urlsplit(address)
        except ValueError as error:
            raise BadLink from error
        if (
            parts.scheme not in ("http", "https")
            or not parts.hostname
            or re.search(r"[ \\]", address)
        ):
            raise BadLink
    return cleaned
