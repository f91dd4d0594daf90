"""Playing one case of the exam in a new shop."""

import time
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import timedelta
from typing import Final

from ai_platform.scenarios.environment import ScenarioEnvironment
from ai_platform.scenarios.exam.candidate import Candidate
from ai_platform.scenarios.exam.cases import Case, ReadingCase, SellingCase
from ai_platform.scenarios.exam.customer import NAME, Customer
from ai_platform.scenarios.exam.endings import Ending, Verdict, judge_reading, judge_selling
from ai_platform.scenarios.exam.facts import StoredChat, Topic
from ai_platform.scenarios.play import ScenarioPlayer, TranscriptLine
from ai_platform.scenarios.scenario import Scenario, Step
from ai_platform.scenarios.shop_builder import ShopBuilder
from ai_platform.scenarios.shops import EXAM_FOLDER, shop_of
from commerce_agent.application.services.proposals.requests import ReadingRequests
from commerce_agent.domain.value_objects.ai_mode import AiMode
from gateway.application.ports.simulated_phone import SimulatedShop

_GO_QUIET: Final = Step(wait=timedelta(minutes=30))
"""Long enough for all that follows a chat's last message, such as its reading."""
_GET_ORDER: Final = (Step(ships="PIKAP1"), Step(staff="delivers"), Step(wait=timedelta(days=7)))
_TESTED: Final = "INSERT INTO llm_doubt_tests (tenant_id, model_digest, passed) VALUES ($1, $2, $3)"
_SPENT: Final = """
    SELECT coalesce(sum(calls), 0), coalesce(sum(tokens), 0), coalesce(sum(cost_nanos), 0)
    FROM llm_usage WHERE tenant_id = $1
"""
"""Unlike the journals of turns, it includes readings."""


@dataclass(frozen=True, slots=True, kw_only=True)
class CaseResult:
    case: Case
    verdict: Verdict
    lines: Sequence[TranscriptLine] = ()
    seconds: float = 0
    has_order: bool = False
    repeats: Sequence[Topic] = ()
    """What the customer had to say again."""
    calls: int = 0
    tokens: int = 0
    cost_nanos: int = 0


async def play_case(
    stage: ScenarioEnvironment, case: Case, candidate: Candidate, *, slug: str = "exam"
) -> CaseResult:
    """Play a case, let its chat go quiet, and judge it."""
    started = time.monotonic()
    shop = await _open_shop(stage, case, candidate, slug)
    player = ScenarioPlayer(stage, shop, Scenario(title=case.title, name=NAME, chat=(_GO_QUIET,)))
    chat = StoredChat(stage, shop.tenant_id)
    has_order = False
    repeats: Sequence[Topic] = ()
    if isinstance(case, SellingCase):
        customer = await _sell(player, chat, case)
        has_order = bool(customer.facts.orders)
        repeats = customer.repeats
        verdict = judge_selling(customer)
    else:
        await player.run(case.steps)
        await ReadingRequests(stage.uow).read_when_quiet(shop.tenant_id, drafts_reply=False)
        await player.run([_GO_QUIET])
        verdict = judge_reading(
            case, await chat.proposals(), has_failed=await chat.has_failed_reading()
        )

    [(calls, tokens, cost_nanos)] = await stage.owner.fetch(_SPENT, shop.tenant_id)
    return CaseResult(
        case=case,
        verdict=verdict,
        lines=player.played.lines,
        seconds=time.monotonic() - started,
        has_order=has_order,
        repeats=repeats,
        calls=int(calls),
        tokens=int(tokens),
        cost_nanos=int(cost_nanos),
    )


async def _open_shop(
    stage: ScenarioEnvironment, case: Case, candidate: Candidate, slug: str
) -> SimulatedShop:
    config = candidate.config
    mode = AiMode.ASSIST if isinstance(case, ReadingCase) else AiMode.ANSWER
    builder = ShopBuilder(stage, config.name, config if config.provider.is_remote else None, mode)
    shop = await builder.open(shop_of(case.shop, EXAM_FOLDER), slug)
    if candidate.passes_doubts is not None:
        await stage.owner.execute(
            _TESTED, shop.tenant_id, config.model_digest, candidate.passes_doubts
        )
    return shop


async def _sell(player: ScenarioPlayer, chat: StoredChat, case: SellingCase) -> Customer:
    """Return the customer after her chat, or after the one before it if that went wrong."""
    customer = Customer(case, shop_of(case.shop, EXAM_FOLDER).language)
    if case.last_time:
        first_visit = SellingCase(title=case.title, shop=case.shop, wishes=(case.last_time,))
        before = await _sell(player, chat, first_visit)
        if judge_selling(before).ending is not Ending.RIGHT:
            return before
        await player.run(_GET_ORDER)
        chat = replace(chat, past=frozenset(each.id for each in before.facts.placed))
        customer.repeats = before.repeats
    phone = await player.customer()

    async def take(step: Step) -> None:
        seen = phone.seen
        await player.run([step])
        customer.facts = await chat.facts(seen=seen, was_answered=bool(phone.reply))

    for message in customer.messages():
        await take(Step(customer=(message,)))
    await player.run([_GO_QUIET])
    await chat.stage.sweeper.review_quiet_chats()
    await take(_GO_QUIET)
    return customer
