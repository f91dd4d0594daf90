"""``/console/ai``: how the AI talks, its model and budget, and the playground."""

from dataclasses import asdict, replace
from datetime import timedelta
from decimal import Decimal
from typing import Annotated, Any, Final

from fastapi import Form, Query, Response
from pydantic import Field

from commerce_agent.application.services.tenants import AiBehaviour
from commerce_agent.domain.entities.ai_test import AiTestRun
from commerce_agent.domain.entities.tenant import Tenant, Tone
from commerce_agent.domain.value_objects.reports.cost_rates import CostRates
from gateway.application.services.llm.configs import (
    BadCheckingModel,
    checking_model_in_effect,
    choose_checking_model,
)
from gateway.application.services.setup.model_choice import (
    PROVIDERS,
    RECOMMENDED,
    alternatives_to,
    config_of,
    has_key_for,
    provider_of,
)
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FieldError, FormModel, done, errors_on, parse_money
from gateway.interface.console.routing import console_router
from gateway.interface.console.setup.model_costs import estimate_100_chats, model_rates
from gateway.interface.console.setup.steps import (
    errors_by_field,
    is_from_setup,
    read_lines,
    step_done,
)
from gateway.interface.console.view import CurrentView, View
from gateway.interface.i18n.errors import message_for_code
from gateway.interface.i18n.translations import N_, _
from gateway.interface.schemas.setup import TEST_CHAT
from gateway.interface.simulator.delivery import Delivery
from llm_worker.application.probe import ProbeOutcome
from llm_worker.domain.entities.llm_budget import InvalidLLMBudget, LLMBudget
from llm_worker.domain.entities.llm_config import InvalidLLMConfig
from llm_worker.domain.services.known_models import (
    OFFERED,
    ModelFacts,
    find_offered,
    reads_images,
    transcription_model,
)
from shared.kernel import limits
from shared.persistence.unit_of_work import all_or_nothing

router = console_router("/console/ai", Scope.TENANT_WRITE)

TESTS_PAGE: Final = "/console/ai/tests"
_MINUTE: Final = timedelta(minutes=1)
_NANOS: Final = 10**9
_CHAT_MODEL: Final = "*"
"""The default checking model in the form. No configuration can have this name."""
_FAILURES: Final = {
    "model_key_invalid": ("api_key", N_("The provider does not accept this key.")),
    "model_quota_spent": ("api_key", N_("This key has no credit left. Top it up at the provider.")),
    "model_context_too_long": (
        "api_key",
        N_("A chat is too large for this account or model. A free plan is often too small."),
    ),
    "address_refused": (
        "base_url",
        N_(
            "Use a public https address, or ask whoever runs the server to add it to"
            " OUTBOUND_ALLOW_HOSTS."
        ),
    ),
    "model_not_found": ("model", N_("The provider has no model with this name.")),
    "model_unavailable": ("provider", N_("The provider did not answer. Try again in a moment.")),
}
"""The field and the message for a failed test, by its code."""


class BehaviourForm(FormModel):
    persona: str = Field(default="", max_length=limits.RAW_TEXT)
    instructions: str = ""
    has_instructions: bool = False
    """The page had that field. Without this, an emptied field looks like a missing one."""
    tone: Tone = Tone.POLITE
    hand_over_rules: str = ""
    hand_over_words: str = ""
    returns_after: int = Field(default=720, ge=0, le=43_200)
    """Minutes; 0 for never."""
    explains_lost_sales: bool | None = None
    gives_advice: bool | None = None


class OfferedModelForm(FormModel):
    api_key: str = Field(default="", max_length=limits.SECRET, pattern=r"^[!-~]*$", repr=False)
    model: str = Field(default="", max_length=limits.MODEL_NAME)


class ModelForm(OfferedModelForm):
    provider: str
    base_url: str = Field(default="", max_length=limits.BASE_URL)


class ExistingModelForm(FormModel):
    name: str = Field(max_length=limits.CONFIG_NAME)


class CheckingModelForm(FormModel):
    checker: str = Field(default="", max_length=limits.CONFIG_NAME)
    """Empty to switch the check off."""


class BudgetForm(FormModel):
    dollars: Decimal | None = Field(default=None, ge=0, le=1_000_000, allow_inf_nan=False)
    tokens: int | None = Field(default=None, ge=0, le=2**53)


class SettingsForm(BehaviourForm, CheckingModelForm):
    budget: str = Field(default="", max_length=limits.AMOUNT)
    in_dollars: bool = False
    """The page showed dollars, because the shop had no rate for them."""
    tokens: int | None = Field(default=None, ge=0, le=2**53)


class MessageForm(FormModel):
    chat: str | None = Field(default=None, pattern=TEST_CHAT)
    text: str = Field(min_length=1, max_length=limits.MESSAGE)


@router.get("")
async def ai_page(view: CurrentView) -> Response:
    tenant = await view.services.tenants.get(view.tenant_id)
    behaviour = AiBehaviour.of(tenant)
    model = await view.services.setup.models.current(view.tenant_id)
    async with view.services.open_models(view.tenant_id) as work:
        budget = await work.budget.get()
        usage = await work.budget.today()
        cap = await work.budget.cap()
        configured = await work.models.list(inactive=False)
    judge = await checking_model_in_effect(view.services.llm_configs, tenant)
    real = model if model and model.provider.is_remote else None
    shown = real or config_of(OFFERED[0])
    offers = [
        {
            "model": row,
            "estimate": await estimate_100_chats(view, config_of(row)),
            "has_key": has_key_for(shown, row),
        }
        for row in alternatives_to(shown)
    ]
    rates = model_rates(view)
    limit = budget.cost_nanos_per_day
    return await view.page(
        "console/setup/ai.html",
        behaviour=behaviour,
        returns_after=behaviour.returns_after // _MINUTE if behaviour.returns_after else 0,
        configured=configured,
        checker=_checker_of(tenant),
        judge=next((config for config in configured if config.name == judge), None),
        chat_model=_CHAT_MODEL,
        providers=PROVIDERS,
        provider_of=provider_of,
        model=model,
        real=real,
        offers_images=real and not real.sees_images and reads_images(str(real.model)),
        transcription_model=transcription_model,
        chosen=provider_of(real) if real else "openai",
        recommended=RECOMMENDED,
        estimate=await estimate_100_chats(view, shown),
        offers=offers,
        budget=budget,
        limit=None if limit is None else rates.from_nanos(limit),
        spent=rates.from_nanos(usage.cost_nanos),
        usage=usage,
        cap=None if cap.limit_nanos is None else rates.from_nanos(cap.limit_nanos),
        spent_of_cap=rates.from_nanos(cap.spent_nanos),
        forgets_quiet_chats=tenant.forgets_quiet_chats,
        proposals_off=tenant.proposals_off,
        proposal_record=await view.helpdesk.proposal_queries.record(view.tenant_id),
        **await _playground(view, None),
    )


@router.post("")
async def save_settings(view: CurrentView, form: Annotated[SettingsForm, Form()]) -> Response:
    """Save the behaviour, and the checking model and the budget if they were changed."""
    async with view.services.open_models(view.tenant_id) as work:
        before = await work.budget.get()
    budget = _read_budget(form, before, CostRates("USD") if form.in_dollars else view.shop.rates)
    if budget != before:
        view.require(Scope.MODELS_WRITE)
    async with all_or_nothing():
        if form.checker != _checker_of(await view.services.tenants.get(view.tenant_id)):
            await save_checking_model(view, form)
        if budget != before:
            await _set_limits(view, budget.cost_nanos_per_day, budget.tokens_per_day)
        return await save_behaviour(view, form)


@router.post("/behaviour")
async def save_behaviour(view: CurrentView, form: Annotated[BehaviourForm, Form()]) -> Response:
    with errors_by_field():
        await view.services.tenants.set_behaviour(view.tenant_id, _read_behaviour(form))
    return done(_("Saved. The AI follows this from its next reply."))


@router.post("/try")
async def try_behaviour(view: CurrentView, form: Annotated[BehaviourForm, Form()]) -> Response:
    saved = asdict(view.shop.profile)
    wanted = asdict(_read_behaviour(form))
    changes = {name: wanted[name] for name in saved if wanted.get(name) not in (None, saved[name])}
    run = AiTestRun(profile=changes, replaces={name: saved[name] for name in changes})
    with errors_by_field():
        return await _offer_run(view, run) if changes else done(go_to=TESTS_PAGE)


@router.get("/model/fields")
async def provider_fields(view: CurrentView, provider: str = "openai") -> Response:
    """Render the fields that a provider needs."""
    return view.fragment(
        "console/setup/provider_fields.html",
        providers=PROVIDERS,
        provider_of=provider_of,
        chosen=provider if provider in PROVIDERS else "openai",
        model=await view.services.setup.models.current(view.tenant_id),
    )


@router.post("/model")
async def connect_model(view: CurrentView, form: Annotated[ModelForm, Form()]) -> Response:
    view.require(Scope.MODELS_WRITE)
    if form.provider not in PROVIDERS:
        raise FieldError("provider", _("Choose one of the options."))
    fields = form.model_dump(exclude={"provider"})
    fields["on_trial"] = await _needs_trial(view)
    with errors_by_field(), errors_on("base_url", InvalidLLMConfig):
        outcome = await view.services.setup.models.connect(
            view.tenant_id, PROVIDERS[form.provider], **fields
        )
    return await _respond(view, outcome)


@router.get("/model/try")
async def key_dialog(view: CurrentView, model: str = OFFERED[0].name) -> Response:
    """Ask for the key of an offered model."""
    offered = _require_offered(model)
    current = await view.services.setup.models.current(view.tenant_id)
    return view.fragment(
        "console/setup/model_key.html",
        offered=offered,
        provider=PROVIDERS[offered.service],
        is_trial=current and current.provider.is_remote,
    )


@router.post("/model/try")
async def try_model(view: CurrentView, form: Annotated[OfferedModelForm, Form()]) -> Response:
    """Start the shop's tests on an offered model. Customers keep the saved one."""
    view.require(Scope.MODELS_WRITE)
    offered = _require_offered(form.model)
    with errors_by_field():
        outcome = await view.services.setup.models.try_offered(
            view.tenant_id, offered, api_key=form.api_key
        )
    return await _respond(view, outcome, start=True)


@router.post("/model/existing")
async def choose_model(view: CurrentView, form: Annotated[ExistingModelForm, Form()]) -> Response:
    view.require(Scope.MODELS_WRITE)
    check = (
        view.services.llm_configs.test
        if await _needs_trial(view)
        else view.services.setup.models.choose
    )
    return await _respond(view, await check(view.tenant_id, form.name))


@router.post("/model/images")
async def switch_images(
    view: CurrentView, sees_images: Annotated[bool, Form()] = False
) -> Response:
    view.require(Scope.MODELS_WRITE)
    await view.services.setup.models.set_sees_images(view.tenant_id, sees_images)
    return done(_("Saved. The AI follows this from its next reply."), reload=True)


@router.post("/check")
async def save_checking_model(
    view: CurrentView, form: Annotated[CheckingModelForm, Form()]
) -> Response:
    tenants = view.services.tenants
    models = view.services.llm_configs
    with errors_on("checker", BadCheckingModel):
        if form.checker == _CHAT_MODEL:
            await tenants.set_checking_model(view.tenant_id, None, default=True)
        else:
            await choose_checking_model(tenants, models, view.tenant_id, form.checker or None)
    return done(_("Saved. The AI follows this from its next reply."))


@router.post("/check/test")
async def try_checking_model(
    view: CurrentView, form: Annotated[ExistingModelForm, Form()]
) -> Response:
    view.require(Scope.MODELS_WRITE)
    outcome = await view.services.llm_configs.test(view.tenant_id, form.name)
    require_working(outcome)
    if outcome.judges_doubts is None:
        return done(_("The model did not finish the test. Try again later."))
    return done(_("The test is finished."), reload=True)


@router.post("/budget")
async def save_budget(view: CurrentView, form: Annotated[BudgetForm, Form()]) -> Response:
    view.require(Scope.MODELS_WRITE)
    nanos = None if form.dollars is None else int(form.dollars * _NANOS)
    await _set_limits(view, nanos, form.tokens)
    return done(_("Budget saved"))


@router.get("/playground")
async def playground(
    view: CurrentView, chat: Annotated[str | None, Query(pattern=TEST_CHAT)] = None
) -> Response:
    """Render a test chat, or an empty one."""
    return await view.page("console/setup/playground.html", **await _playground(view, chat))


@router.post("/playground")
async def write_in_playground(
    view: CurrentView, form: Annotated[MessageForm, Form()], deliver: Delivery
) -> Response:
    view.require(Scope.SIMULATOR)
    chat = await view.services.setup.playground.send(
        view.tenant_id, form.chat, form.text, name=view.caller.name, deliver=deliver
    )
    return view.fragment("console/setup/playground.html", **await _playground(view, chat))


def _read_behaviour(form: BehaviourForm) -> AiBehaviour:
    words = form.hand_over_words.replace(",", "\n")
    instructions = read_lines(
        "instructions",
        form.instructions,
        max_count=limits.INSTRUCTIONS,
        max_length=limits.INSTRUCTION,
    )
    return AiBehaviour(
        persona=form.persona,
        instructions=instructions if instructions or form.has_instructions else None,
        tone=form.tone,
        hand_over_rules=read_lines(
            "hand_over_rules",
            form.hand_over_rules,
            max_count=limits.HAND_OVER_RULES,
            max_length=limits.HAND_OVER_RULE,
        ),
        hand_over_words=read_lines(
            "hand_over_words",
            words,
            max_count=limits.HAND_OVER_WORDS,
            max_length=limits.HAND_OVER_WORD,
        ),
        returns_after=form.returns_after * _MINUTE or None,
        explains_lost_sales=form.explains_lost_sales,
        gives_advice=form.gives_advice,
    )


def _require_offered(model: str) -> ModelFacts:
    offered = find_offered(model)
    if offered is None:
        raise FieldError("model", _("Choose one of the options."))
    return offered


async def _needs_trial(view: View) -> bool:
    """Check whether another model should be tested first: it would replace a real one."""
    current = await view.services.setup.models.current(view.tenant_id)
    is_change = current and current.provider.is_remote and not is_from_setup(view)
    return bool(is_change and await view.helpdesk.ai_tests.sync_and_list(view.tenant_id))


async def _offer_run(view: View, run: AiTestRun, *, start: bool = False) -> Response:
    """Open the tests page with unsaved settings, in place of those that were tried last."""
    last = await view.helpdesk.ai_tests.latest_run(view.tenant_id, trial=True)
    await view.helpdesk.ai_tests.save_run(view.tenant_id, run, start=start)
    if last and last.model and last.model != run.model:
        await view.services.setup.models.discard_unused(view.tenant_id, last.model)
    return done(go_to=TESTS_PAGE)


def _checker_of(tenant: Tenant) -> str:
    return tenant.checking_model or ("" if tenant.checking_off else _CHAT_MODEL)


def _read_budget(form: SettingsForm, before: LLMBudget, rates: CostRates) -> LLMBudget:
    """Read the limits. An amount that is as the page showed it keeps its exact dollars."""
    nanos = before.cost_nanos_per_day if form.budget else None
    if form.budget:
        amount = parse_money("budget", form.budget, rates.currency)
        if nanos is None or amount != rates.from_nanos(nanos):
            nanos = rates.to_nanos(amount)
        if nanos is None:
            raise FieldError("budget", _("Enter the dollar rate to use your own currency."))
    with errors_on("budget", InvalidLLMBudget):
        return replace(before, cost_nanos_per_day=nanos, tokens_per_day=form.tokens)


async def _set_limits(view: View, nanos: int | None, tokens: int | None) -> None:
    async with view.services.open_models(view.tenant_id) as work:
        budget = await work.budget.get()
        await work.budget.save(replace(budget, cost_nanos_per_day=nanos, tokens_per_day=tokens))
        await work.commit()


async def _playground(view: View, address: str | None) -> dict[str, Any]:
    chat = await view.services.setup.playground.read(view.tenant_id, address) if address else None
    return {"address": address, "chat": chat}


async def _respond(view: View, outcome: ProbeOutcome, *, start: bool = False) -> Response:
    require_working(outcome)
    if outcome.config != (await view.services.tenants.get(view.tenant_id)).llm_config_name:
        return await _offer_run(view, AiTestRun(model=outcome.config, replaces={}), start=start)
    lines = [_("The test passed. This model now answers your customers.")]
    if outcome.sees_images is not None:
        image = {True: _("It read the test photo."), False: _("It could not read the test photo.")}
        lines.append(image[outcome.sees_images])
    if outcome.judges_doubts is False:
        lines.append(
            _("It checks unreliably: customers must type a plain YES, and staff get more chats.")
        )
    return step_done(view, " ".join(lines))


def require_working(outcome: ProbeOutcome) -> None:
    """Raise a `FieldError` that explains a model's failed test."""
    if not outcome.ok:
        code = outcome.code or ""
        field, message = _FAILURES.get(code, ("provider", ""))
        cause = _(message) if message else message_for_code(code, outcome.detail or "")
        raise FieldError(field, _("%(cause)s Your model was not changed.", cause=cause))
