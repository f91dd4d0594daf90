"""``/console/ai/tests``: the shop's tests of its AI, and the latest run."""

from dataclasses import replace
from typing import Annotated
from uuid import UUID

from fastapi import Form, Response
from pydantic import Field

from commerce_agent.application.services.ai_tests.ai_test_service import AiTestService
from commerce_agent.domain.entities.ai_test import AiTestNotFound, AiTestRun, Ending
from gateway.application.services.setup.chat_cost import cost_of_messages
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FormModel, done, parse_money
from gateway.interface.console.routing import console_router
from gateway.interface.console.setup.ai import TESTS_PAGE, require_working
from gateway.interface.console.setup.model_costs import (
    estimate_100_chats,
    estimate_prices,
    model_rates,
)
from gateway.interface.console.view import CurrentView, View
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.ids import ConversationId

router = console_router(TESTS_PAGE, Scope.TENANT_WRITE)


class ExpectationForm(FormModel):
    words: str = Field(default="", max_length=limits.RAW_TEXT)
    order_placed: bool | None = None
    total: str = Field(default="", max_length=limits.AMOUNT)
    handed_over: bool | None = None


@router.get("")
async def tests_page(view: CurrentView) -> Response:
    tests = view.helpdesk.ai_tests
    every = await tests.sync_and_list(view.tenant_id)
    trial = await _trial(view, tests)
    run = trial or await tests.latest_run(view.tenant_id)
    settings = AiTestRun().settings(view.shop.profile, view.shop.llm_config_name)
    async with view.services.open_models(view.tenant_id) as work:
        models = {each.name: each for each in await work.models.list()}
    saved = models.get(view.shop.llm_config_name)
    tried = models.get(trial.model) if trial and trial.model else saved
    plays = [(tried, each) for each in every]
    plays += [(saved, each) for each in every if trial and not each.baseline_with(settings)]
    paid = [(model, test) for model, test in plays if model and model.provider.is_remote]
    counts = [(await estimate_prices(model), len(test.messages)) for model, test in paid]
    compared = [saved, tried] if trial and trial.model and saved and tried else []

    results = run.results if run else ()
    outcomes = (outcome for result in results for outcome in (result.before, result.outcome))
    endings = [test.expected for test in every] + [outcome.found for outcome in outcomes if outcome]
    return await view.page(
        "console/ai_tests/page.html",
        tests=every,
        run=run,
        results={result.test_id: result for result in results},
        units=await tests.units_in(view.tenant_id, endings),
        trial=trial,
        tried=tried,
        compared=[(model, await estimate_100_chats(view, model)) for model in compared],
        estimate=cost_of_messages(counts, model_rates(view)),
    )


@router.post("/runs")
async def start_run(view: CurrentView, trial: UUID | None = None) -> Response:
    run = AiTestRun()
    if trial:
        tried = await _require_trial(view, view.helpdesk.ai_tests, trial)
        run = AiTestRun(model=tried.model, profile=tried.profile, replaces=tried.replaces)
    await view.helpdesk.ai_tests.save_run(view.tenant_id, run, start=True)
    return done()


@router.post("/runs/{run_id}/save")
async def save_trial(view: CurrentView, run_id: UUID) -> Response:
    run = await _require_trial(view, view.helpdesk.ai_tests, run_id)
    if run.model:
        view.require(Scope.MODELS_WRITE)
        require_working(await view.services.setup.models.choose(view.tenant_id, run.model))
    await view.helpdesk.ai_tests.apply_run(view.tenant_id, run)
    return done(_("Saved. The AI follows this from its next reply."))


@router.post("/runs/{run_id}/discard")
async def discard_trial(view: CurrentView, run_id: UUID) -> Response:
    run = await _require_trial(view, view.helpdesk.ai_tests, run_id)
    await view.helpdesk.ai_tests.discard_trial(view.tenant_id)
    await view.services.setup.models.discard_unused(view.tenant_id, run.model or "")
    return done()


@router.post("/of-chat/{conversation_id}")
async def add_test(view: CurrentView, conversation_id: ConversationId) -> Response:
    test = await view.helpdesk.ai_tests.add_from_chat(view.tenant_id, conversation_id)
    return view.fragment("console/ai_tests/edit.html", test=test, is_new=True)


@router.get("/{test_id}")
async def edit_dialog(view: CurrentView, test_id: UUID) -> Response:
    test = await view.helpdesk.ai_tests.get(view.tenant_id, test_id)
    return view.fragment("console/ai_tests/edit.html", test=test, is_new=False)


@router.post("/{test_id}")
async def edit_test(
    view: CurrentView, test_id: UUID, form: Annotated[ExpectationForm, Form()]
) -> Response:
    test = await view.helpdesk.ai_tests.get(view.tenant_id, test_id)
    expected = Ending(**form.model_dump(exclude={"total"}))
    if form.order_placed:
        total = parse_money("total", form.total, view.shop.currency).amount if form.total else None
        expected = replace(expected, lines=test.expected.lines, total=total)
    if expected != test.expected:
        await view.helpdesk.ai_tests.save(
            view.tenant_id, replace(test, expected=expected, baseline=None)
        )
    return done(_("Test saved."))


@router.post("/{test_id}/delete")
async def delete_test(view: CurrentView, test_id: UUID) -> Response:
    await view.helpdesk.ai_tests.remove(view.tenant_id, test_id)
    return done()


async def _trial(view: View, tests: AiTestService) -> AiTestRun | None:
    """Return the unsaved settings, unless they would overwrite what was saved since."""
    trial = await tests.latest_run(view.tenant_id, trial=True)
    saved = view.shop.profile
    return trial if trial and replace(saved, **trial.replaces or {}) == saved else None


async def _require_trial(view: View, tests: AiTestService, run_id: UUID) -> AiTestRun:
    if (trial := await _trial(view, tests)) is None or trial.id != run_id:
        raise AiTestNotFound
    return trial
