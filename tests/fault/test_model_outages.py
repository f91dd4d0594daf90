"""A model that cannot answer: the health problem, its end, and the return of the chats."""

from datetime import date, timedelta
from functools import partial
from unittest.mock import Mock

import pytest
import pytest_asyncio

from ai_platform.backup.review import begin_review
from commerce_agent.application.services.conversations.hand_over import hand_over_to_staff
from commerce_agent.application.services.tickets.opening import open_ticket
from commerce_agent.domain.entities.conversations.ownership import HandOver
from commerce_agent.domain.entities.ticket import PLATFORM, TicketDraft
from commerce_agent.domain.services.customer_texts.system import hand_over_line, please_wait_line
from commerce_agent.domain.value_objects.ticket_status import TicketPriority
from commerce_agent.domain.value_objects.ticket_texts import SystemText
from commerce_agent.infrastructure.llm import shop_models
from commerce_agent.infrastructure.persistence.conversations.queries import SqlConversationQueries
from commerce_agent.infrastructure.persistence.reports.totals import SqlReportTotals
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from llm_worker.infrastructure.llm.concurrency_limit import ModelAtCapacity, SpareCapacity
from shared.health.checks import read_health
from shared.health.models import ModelFailure
from shared.health.problems import ModelFault, ModelRole, ProblemKind, Severity
from shared.kernel.ids import new_id
from tests.support import rows
from tests.support.fakes.fake_llm import CallTools, FakeLlm, Fault, Hang, Reset, Say
from tests.support.fakes.fake_waha import FakeWaha, Status
from tests.support.fakes.waha_webhooks import CUSTOMER
from tests.support.faults.whole_path import a_model, open_path
from tests.support.gateway.app import a_member

ANSWER = "Siap Kak, ada yang bisa dibantu?"
STAFF_WILL_ANSWER = hand_over_line("id")
PLEASE_WAIT = please_wait_line("id")
NO_CREDIT = Fault(429, message="You have no credits left", code="credit_balance_exhausted")
TYPED, TAKEN, ASKED_FOR = (f"628123000060{number}@c.us" for number in range(3))


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def opened_path(postgres):
    async with (
        postgres.borrow() as database,
        FakeWaha() as waha,
        FakeLlm() as llm,
        open_path(database, waha, llm=llm) as opened,
    ):
        yield opened


@pytest_asyncio.fixture(loop_scope="session")
async def path(opened_path):
    await opened_path.begin_anew()
    await sweep(opened_path)
    return opened_path


def respond(path, step):
    path.llm.rule = lambda request: step


async def write(path, text="halo", chat=CUSTOMER):
    await path.receives(path.shop.hooks.message(text, chat=chat, at=path.now))
    await path.settle()


async def sweep(path, after=0):
    await path.jump(after)
    await path.agent.sweeper.check_models()
    await path.settle()


async def problems(path):
    return (await read_health(path.work.database, None)).models.get(path.shop.id, [])


async def faults(path):
    return [(problem.kind, problem.fault) for problem in await problems(path)]


async def outages(path):
    health = await read_health(path.work.database, None)
    shown = health.of_shop(health.numbers[path.shop.id], path.shop.id)
    return [problem.kind for problem in shown if problem.kind.severity is Severity.OUTAGE]


async def ticket_statuses(path):
    return [row["status"] for row in await path.fetch("SELECT status FROM tickets")]


async def assert_clean(path):
    await path.rest(step=7 * 86_400)  # a ticket's clocks are planned work
    await path.assert_clean()


async def test_a_healthy_model_is_never_probed(path):
    await sweep(path, after=2 * 86_400)

    assert await path.db.fetchval("SELECT model FROM model_health") == path.model
    assert await problems(path) == path.llm.requests == []


async def test_after_a_top_up_the_ai_answers_those_whom_no_person_took(path):
    respond(path, NO_CREDIT)
    for chat in (CUSTOMER, TYPED, TAKEN):
        await write(path, chat=chat)
    await write(path, "masih buka?")
    await path.receives(path.shop.hooks.own("Halo Kak", chat=TYPED, at=path.now + 1))
    taken = await path.conversation_id(TAKEN)
    await path.agent.conversations.take_over(path.shop.id, taken, actor="Ani")
    await sweep(path, after=61)

    assert await faults(path) == [(ProblemKind.MODEL_OUTAGE, ModelFault.NO_CREDIT)]
    assert await ticket_statuses(path) == ["open"]
    assert (await path.conversation())["waiting_since"] is not None
    assert await path.count("domain_events", "name = 'conversation.handed_over'") == 3

    await sweep(path, after=3 * 3600)
    respond(path, Say(ANSWER))
    await sweep(path, after=241)

    assert await problems(path) == []
    assert await ticket_statuses(path) == ["resolved"]
    assert path.said() == [STAFF_WILL_ANSWER, ANSWER]
    assert (await path.answered())["masih buka?"] == "ai"
    assert [await path.owner(chat) for chat in (TYPED, TAKEN)] == ["paused", "person"]
    assert path.said(TAKEN) == [STAFF_WILL_ANSWER]
    await assert_clean(path)


async def test_the_timeline_and_reports_leave_out_the_hand_over_of_an_outage(path):
    respond(path, NO_CREDIT)
    await write(path)

    chat = await path.conversation_id(CUSTOMER)
    timeline = await SqlConversationQueries(path.work.database).activity(path.shop.id, chat)
    assert [event.name for event in timeline.data] == ["conversation.paused"]
    assert await SqlReportTotals(path.work.database).refresh(path.shop.id, seconds=60)
    assert await path.count("report_totals", "metric <> 'hand_overs'") > 0
    assert await path.count("report_totals", "metric = 'hand_overs'") == 0


async def test_probes_back_off_and_a_busy_provider_ends_no_outage(path):
    respond(path, Fault(401))
    await write(path)
    respond(path, Fault(503))

    probes = []
    for seconds in (50, 20, 3600, 200, 50):
        await sweep(path, after=seconds)
        probes.append(len(path.llm.requests) - 1)

    assert probes == [0, 1, 2, 2, 3]
    assert await faults(path) == [(ProblemKind.MODEL_OUTAGE, ModelFault.KEY_REJECTED)]


@pytest.mark.parametrize("change", ["another model", "the same model, saved again"])
async def test_a_saved_model_is_probed_at_once(path, change):
    respond(path, Fault(401))
    await write(path)
    respond(path, Say(ANSWER))

    if change == "another model":
        await path.use_model()
    else:  # its circuit is still open
        await a_model(path.db, path.llm, name=path.model, model=path.model, version=2)
    await sweep(path)

    assert path.said() == [STAFF_WILL_ANSWER, ANSWER]


async def test_an_answer_to_a_new_customer_brings_the_probe_forward(path):
    respond(path, NO_CREDIT)
    await write(path)
    await sweep(path, after=3600)
    respond(path, Say(ANSWER))

    await write(path, chat=TYPED)
    await sweep(path, after=11)

    assert path.said(TYPED) == [ANSWER]
    assert path.said() == [STAFF_WILL_ANSWER, ANSWER]


async def test_credit_that_pays_only_for_probes_repeats_no_notice_and_no_ticket(path):
    path.llm.rule = lambda request: NO_CREDIT if request.tool_names else Say("OK")
    await write(path)
    since = await path.db.fetchval("SELECT failing_since FROM model_health")

    for _ in range(2):
        await sweep(path, after=241)

    assert await path.count("domain_events", "name = 'conversation.returned'") == 2
    assert path.said() == [STAFF_WILL_ANSWER]
    assert await ticket_statuses(path) == ["open"]
    assert await path.db.fetchval("SELECT failing_since FROM model_health") == since


async def test_a_turn_goes_on_from_its_journal(path):
    path.llm.script(CallTools(("search_products", {"query": "kopi"})))
    respond(path, NO_CREDIT)
    await write(path)
    respond(path, Say(ANSWER))
    await sweep(path, after=61)

    assert path.said() == [STAFF_WILL_ANSWER, ANSWER]
    assert await path.count("turns") == await path.count("turn_steps", "kind = 'tool'") == 1
    await assert_clean(path)


async def test_a_message_of_yesterday_is_left_to_staff_and_the_next_is_answered(path):
    respond(path, NO_CREDIT)
    await write(path)
    respond(path, Say(ANSWER))
    await sweep(path, after=23 * 3600 + 60)

    conversation = await path.conversation()
    assert (conversation["owner"], conversation["attention"]) == ("ai", ["not_answered"])
    assert path.said() == [STAFF_WILL_ANSWER]

    await write(path, "halo lagi")
    assert path.said() == [STAFF_WILL_ANSWER, ANSWER]
    await assert_clean(path)


async def test_a_message_from_before_a_restore_is_left_to_staff(path):
    respond(path, NO_CREDIT)
    await write(path)
    await path.jump(60)
    async with path.db.admin() as connection, connection.transaction():
        now = await connection.fetchval("SELECT platform_now()")
        await begin_review(connection, missing_since=now)
    respond(path, Say(ANSWER))
    await sweep(path, after=300)

    conversation = await path.conversation()
    assert (conversation["owner"], conversation["attention"]) == ("ai", ["not_answered"])
    assert path.said() == [STAFF_WILL_ANSWER]


@pytest.mark.parametrize("end", ["raised", "midnight"])
async def test_a_spent_budget_is_an_outage_until_it_is_raised_or_renewed(path, end):
    shop = path.shop.id
    await path.db.execute("DELETE FROM llm_budgets")
    respond(path, Say(ANSWER))
    to_midnight = await path.db.fetchval(
        "SELECT extract(epoch FROM interval '1 day' - (platform_now() AT TIME ZONE timezone)::time"
        "::interval)::float8 FROM tenants"
    )
    await path.jump(to_midnight + 20 * 3600)
    await rows.insert(path.db, "llm_budgets", {"tenant_id": shop, "tokens_per_day": 1000})
    await write(path)
    await path.db.execute("UPDATE llm_usage SET tokens = 1000")
    await write(path, "ada kopi?")
    await sweep(path, after=300)
    assert await faults(path) == [(ProblemKind.MODEL_OUTAGE, ModelFault.BUDGET_SPENT)]
    assert len(path.llm.requests) == 1

    if end == "raised":
        await path.db.execute("UPDATE llm_budgets SET tokens_per_day = 100000")
    await sweep(path, after=0 if end == "raised" else 4 * 3600)

    assert await problems(path) == []
    assert path.said() == [ANSWER, STAFF_WILL_ANSWER, ANSWER]


async def test_chats_handed_over_for_the_model_return_and_its_ticket_is_resolved(path):
    uow = partial(SqlUnitOfWork, path.work.database, path.shop.id)
    respond(path, Fault(503, {"retry-after": "60"}))
    reasons = {CUSTOMER: "model_quota_spent", TAKEN: "model_quota_spent", ASKED_FOR: "complaint"}
    for chat, reason in reasons.items():
        await write(path, chat=chat)
        async with uow() as work:
            conversation = await work.conversations.get(await path.conversation_id(chat))
            await hand_over_to_staff(work, conversation, HandOver(reason=reason, summary=""))
            await work.commit()
    async with uow() as work:
        text = SystemText("model_outage", {"model": path.model})
        key = f"model {path.model} model_quota_spent 2026-12-01"
        draft = TicketDraft.of_system(text, priority=TicketPriority.URGENT, source_key=key)
        await open_ticket(work, draft, opened_by=PLATFORM)
        await work.commit()
    member, _ = await a_member(path.db, path.shop)
    taken = await path.conversation_id(TAKEN)
    await path.agent.conversations.take_over(path.shop.id, taken, actor="Ani", member_id=member)
    await path.db.execute("DELETE FROM model_health")

    respond(path, NO_CREDIT)
    await sweep(path, after=120)
    assert await faults(path) == [(ProblemKind.MODEL_OUTAGE, ModelFault.NO_CREDIT)]

    respond(path, Say(ANSWER))
    await sweep(path, after=61)
    assert path.said()[-2:] == [STAFF_WILL_ANSWER, ANSWER]
    assert [await path.owner(chat) for chat in reasons] == ["ai", "person", "person"]
    assert await ticket_statuses(path) == ["resolved"]
    await assert_clean(path)


async def test_a_fallback_that_answers_makes_it_a_warning(path):
    first = await path.use_model(fallbacks=[path.model])
    path.llm.rule = lambda request: NO_CREDIT if request.body["model"] == first else Say(ANSWER)
    await sweep(path)
    await write(path)
    await sweep(path, after=61)

    assert path.said() == [ANSWER]
    assert await faults(path) == [(ProblemKind.MODEL_FAILING, ModelFault.NO_CREDIT)]
    assert await ticket_statuses(path) == []

    respond(path, Say(ANSWER))
    await sweep(path, after=61)
    assert await problems(path) == []


@pytest.mark.parametrize("failure", [Fault(503), Reset(), Hang()], ids=["errs", "resets", "hangs"])
async def test_an_unreachable_provider_is_one_named_outage_until_it_answers(
    path, failure, monkeypatch
):
    respond(path, Fault(503))
    await write(path)
    await write(path, chat=TYPED)
    path.llm.rule = lambda request: Fault(503) if request.tool_names else failure

    with monkeypatch.context() as patch:
        patch.setattr(shop_models, "_TIMEOUT", timedelta(seconds=0.3))
        for seconds in (61, 300):
            await sweep(path, after=seconds)
            assert await outages(path) == [ProblemKind.MODEL_UNREACHABLE]

    respond(path, Say(ANSWER))
    await path.db.execute("UPDATE model_health SET check_at = platform_now()")
    await sweep(path)

    assert await outages(path) == []
    assert path.said() == path.said(TYPED) == [PLEASE_WAIT, ANSWER]
    await assert_clean(path)


async def test_a_short_failure_of_the_provider_is_no_problem_even_when_busy(path, monkeypatch):
    no_spare_slot = ModelAtCapacity(retry_after=timedelta(seconds=1), circuit="busy")
    monkeypatch.setattr(SpareCapacity, "slot", Mock(side_effect=no_spare_slot))
    respond(path, Fault(503))
    await write(path)
    assert await problems(path) == []

    respond(path, Say(ANSWER))
    await sweep(path, after=61)
    assert await problems(path) == []


async def test_the_ai_answers_after_hours_without_its_provider(path):
    respond(path, Fault(503))
    await write(path)
    await sweep(path, after=61)
    await sweep(path, after=3 * 3600)
    assert await path.owner() == "paused"

    respond(path, Say(ANSWER))
    await sweep(path, after=241)

    assert path.said() == [PLEASE_WAIT, STAFF_WILL_ANSWER, ANSWER]
    await assert_clean(path)


async def test_a_wait_is_a_problem_although_the_probe_passes(path):
    path.llm.rule = lambda request: Fault(503) if request.tool_names else Say("OK")
    await write(path)
    await sweep(path, after=301)

    assert path.said() == [PLEASE_WAIT]
    assert await outages(path) == [ProblemKind.CUSTOMERS_WAITING]

    respond(path, Say(ANSWER))
    await sweep(path, after=241)
    assert await outages(path) == []


@pytest.mark.parametrize(
    ("failure", "warning", "outage"),
    [
        (Fault(503), ProblemKind.MODEL_BYPASSED, ProblemKind.MODEL_UNREACHABLE),
        (NO_CREDIT, ProblemKind.MODEL_FAILING, ProblemKind.MODEL_OUTAGE),
    ],
)
async def test_an_unreachable_fallback_makes_a_warning_an_outage(path, failure, warning, outage):
    first = await path.use_model(fallbacks=[path.model])
    path.llm.rule = lambda request: failure if request.body["model"] == first else Say(ANSWER)
    await sweep(path)
    await write(path)
    await sweep(path, after=61)
    assert [problem.kind for problem in await problems(path)] == [warning]

    path.llm.rule = lambda request: failure if request.body["model"] == first else Fault(503)
    await write(path, "masih buka?")
    await sweep(path, after=61)
    assert await outages(path) == [outage]


@pytest.mark.parametrize(
    ("step", "refused_sends"),
    [(Fault(400), 0), (Say(""), 0), (Say(ANSWER), 3)],
    ids=["rejected", "empty", "not sent"],
)
async def test_three_failed_chats_in_a_row_wait_until_the_ai_answers(path, step, refused_sends):
    respond(path, step)
    path.waha.fault("sendText", *[Status(400)] * refused_sends)
    for chat in (TYPED, TAKEN, ASKED_FOR):
        assert await outages(path) == []
        await write(path, chat=chat)
        await sweep(path, after=301)
    assert await outages(path) == [ProblemKind.CUSTOMERS_WAITING]

    respond(path, Say(ANSWER))
    await write(path)
    assert await outages(path) == []


@pytest.mark.parametrize("end", ["staff", "time"])
async def test_failed_chats_stop_waiting_without_the_ai(path, end):
    chats = (TYPED, TAKEN, ASKED_FOR)
    respond(path, Say(""))
    for chat in chats:
        await write(path, chat=chat)
    await path.jump(301)
    assert await outages(path) == [ProblemKind.CUSTOMERS_WAITING]

    if end == "staff":
        for chat in chats:
            await path.receives(path.shop.hooks.own("Halo Kak", chat=chat, at=path.now))
    await sweep(path, after=6 * 3600 if end == "time" else 0)

    assert await outages(path) == []


async def test_a_checking_model_with_a_rejected_key_is_a_warning(path):
    checker = await a_model(path.db, path.llm)
    await path.db.execute("UPDATE tenants SET checking_model = $1, checking_off = false", checker)
    path.llm.rule = lambda request: Fault(401) if request.body["model"] == checker else Say(ANSWER)
    path.llm.verdicts(Fault(401))
    await sweep(path)
    await write(path)
    await sweep(path, after=61)

    [problem] = await problems(path)
    assert (problem.kind, problem.name) == (ProblemKind.MODEL_FAILING, checker)
    assert problem.wording("en").effect == "Another model checks the AI's replies for now."


async def test_a_retirement_is_advice_then_a_warning_and_names_the_successor(path):
    row = new_id()
    key = await rows.seal(
        path.db, path.shop.id, "sk-own", table="llm_configs", column="api_key_ciphertext", row=row
    )
    own = {"id": row, "tenant_id": path.shop.id, "api_key_ciphertext": key}
    await path.use_model(provider="openai", model="gpt-5.1", **own)
    await sweep(path)
    [stored] = await path.fetch("SELECT retires_on, successor FROM model_health")
    assert tuple(stored) == (date(2027, 4, 1), "gpt-6-luna")

    today = await path.db.fetchval("SELECT (platform_now() AT TIME ZONE 'UTC')::date")
    seen = []
    for days in (100, 60, 10, -1):
        await path.db.execute("UPDATE model_health SET retires_on = $1", today + timedelta(days))
        seen += await problems(path)

    assert [each.kind.severity.name for each in seen] == ["ADVICE", "WARNING", "WARNING"]
    title, _, action = seen[-1].wording("en")
    assert title == f"The AI model gpt-5.1 was retired on {today - timedelta(1)}"
    assert action == "Switch to gpt-6-luna on the AI assistant page."


@pytest.mark.parametrize(
    ("provider", "field", "announced"),
    [
        ("openai", "shutdown_date", "2031-05-06"),
        ("anthropic", "retires_at", "2031-05-06T00:00:00Z"),
    ],
)
async def test_the_providers_retirement_date_holds_until_withdrawn(
    path, provider, field, announced
):
    url = getattr(path.llm, f"{provider}_url")
    own = await path._a_key_of(path.shop)
    await path.use_model(provider=provider, model="new", base_url=url, **own)

    async def stored_after(**facts):
        path.llm.model_facts = facts
        await path.db.execute("UPDATE model_health SET check_at = platform_now()")
        await sweep(path)
        return await path.db.fetchval("SELECT retires_on FROM model_health")

    assert await stored_after(new={field: announced}) == date(2031, 5, 6)
    assert await stored_after() == date(2031, 5, 6)
    assert await stored_after(new={field: "soon"}) == date(2031, 5, 6)
    assert await stored_after(new={field: None}) is None
    assert (await problems(path), path.llm.requests) == ([], [])


@pytest.mark.parametrize("fault", ModelFault)
def test_each_fault_has_its_wording_in_both_languages(fault):
    problem = ModelFailure(ProblemKind.MODEL_OUTAGE, "m", fault=fault, role=ModelRole.CHAT)
    pairs = zip(problem.wording("en"), problem.wording("id"), strict=True)
    assert all(english and indonesian not in ("", english) for english, indonesian in pairs)
