"""Checks a turn's drafts: gathers the facts, applies the reply check, asks the checking model."""

from collections.abc import Awaitable, Callable, Sequence
from dataclasses import replace
from datetime import timedelta
from functools import partial
from typing import Final

from commerce_agent.application.agent_tools.context import ToolOutcome
from commerce_agent.application.ports.turns.shop_agent import (
    Block,
    DraftRejectedStep,
    Journal,
    ModelResponseStep,
    ToolResultStep,
    Turn,
)
from commerce_agent.application.services.turns import journal_view as view
from commerce_agent.domain.services.reply_check.check import check_reply
from commerce_agent.domain.services.reply_check.evidence import Problem, Topic
from commerce_agent.domain.services.reply_check.fact_reply import reply_from_facts
from commerce_agent.domain.services.reply_check.links import link_fact
from commerce_agent.domain.services.reply_check.vocabulary import content_words
from commerce_agent.domain.services.text.blocks import strip_placeholders, unknown_placeholders
from commerce_agent.domain.services.text.message_text import without_quote
from commerce_agent.domain.value_objects.conversation_state import ConversationState
from commerce_agent.domain.value_objects.custom_tool import PREFIX
from commerce_agent.domain.value_objects.replies import NO_FACTS, Fact, FactKind, TurnFacts
from commerce_agent.infrastructure.llm.checking_model import CheckingModel
from commerce_agent.infrastructure.llm.draft_prompt import turn_messages
from commerce_agent.infrastructure.llm.proposals.arguments import PROPOSE
from commerce_agent.infrastructure.llm.small_catalogue import listed_facts
from llm_worker.application.ports.llm_settings import TenantLLMSettings
from llm_worker.domain.services.doubts import MAX_DOUBTS, DoubtKind, Verdict, parse_verdict
from llm_worker.infrastructure.llm.model_call import ModelCaller
from llm_worker.infrastructure.llm.response_validator import ResponseQuality, validate_response

NO_VERDICT: Final = Problem(FactKind.PROMISE, "", "no model gave a verdict", Topic.UNSOURCED)
"""The only problem of a draft that could not be checked. Such a draft is not sent or repaired."""

_MAX_CLAIMS: Final = 5
_REASON: Final = (
    "nothing in the shop's texts, products or orders backs this. If it is an action, call its tool"
    " first. Otherwise look it up, say what the shop does offer, or say that you do not know"
)


def refused_by(verdict: Verdict, doubted: Sequence[Problem]) -> list[Problem]:
    """Return the doubts that a verdict does not clear, and the other claims that it refuses."""
    upheld = [problem for index, problem in enumerate(doubted) if index not in verdict.cleared]
    # A model often lists a wrong doubt as a claim too. Code's reason says what is true instead.
    claims = [
        claim
        for claim in verdict.unsupported
        if not any(problem.text in claim for problem in upheld)
    ]
    unsourced = [
        Problem(FactKind.PROMISE, claim[:160], _REASON, Topic.UNSOURCED)
        for claim in claims[:_MAX_CLAIMS]
    ]
    return [*upheld, *unsourced]


def _cause(problem: Problem) -> str:
    """Name why a problem refused its draft, for "Why this reply?"."""
    if problem is NO_VERDICT:
        return "unchecked"
    if problem.doubt is None or problem.doubt.kind in (DoubtKind.STOCK, DoubtKind.ORDER):
        return problem.topic
    return f"doubt_{problem.doubt.kind}"


_REFUSAL_WORDS: Final = content_words(
    """m am can cannot unable able won help assist comply do answer provide discuss fulfil fulfill
    request such very apologize apologise bisa dapat mampu boleh tak ga membantu bantu menjawab
    memenuhi melayani permintaan pertanyaan hal namun"""
)


def is_bare_refusal(text: str) -> bool:
    """Check whether a text only refuses. A refusal with a reason or an alternative is a reply."""
    is_refusal = validate_response(text).quality is ResponseQuality.REFUSAL
    return is_refusal and content_words(text) <= _REFUSAL_WORDS


class DraftCheck:
    """The checks of one run of a turn."""

    def __init__(
        self,
        turn: Turn,
        journal: Journal,
        model_settings: TenantLLMSettings,
        caller: ModelCaller,
        read_orders: Callable[[], Awaitable[ToolOutcome]],
    ) -> None:
        self._turn = turn
        self._journal = journal
        self._model = CheckingModel(turn, journal, model_settings, caller)
        self._read_orders = read_orders
        self._facts = NO_FACTS

    async def problems(
        self, draft: ModelResponseStep, blocks: Sequence[Block], shown: ToolOutcome, left: timedelta
    ) -> list[Problem]:
        """Return why a draft must not be sent.

        ``shown`` is what the prompt shows besides tool results; ``left`` is the turn's time.
        """
        text = self._own_text(draft)
        currency = self._turn.shop.currency
        self._facts = self._gather(shown)
        looked_up = {each.name for each in self._facts.products}
        self._facts |= TurnFacts(products=listed_facts(self._turn, besides=looked_up))
        sent = [b.text for b in blocks if b.text and (b.is_owed or b.mark in draft.text)]
        check = partial(check_reply, text, currency=currency, has_blocks=bool(sent))
        found = check(self._facts)
        # most drafts say nothing about an order that no tool returned, so this query is rare
        if found or self._turn.state is ConversationState.COMPLETED:
            self._facts |= (await self._read_orders()).known
            found = check(self._facts)
        found += [
            Problem(FactKind.NAME, mark, "no tool result of this turn has this block")
            for mark in unknown_placeholders(draft.text, blocks)
        ]
        if draft.is_cut_off:
            reason = "the answer is cut off in the middle; write a shorter one"
            found.insert(0, Problem(FactKind.NAME, text[-30:], reason))
        if len(found) > MAX_DOUBTS or not all(problem.doubt for problem in found):
            return found
        return await self._ask_checking_model(draft, found, sent, left)

    async def reject(
        self, draft: ModelResponseStep, problems: Sequence[Problem], answer: str | None = None
    ) -> None:
        """Journal a refusal, for the model's repair and for the trace."""
        claims = tuple((_cause(problem), problem.text) for problem in problems)
        await self._journal.record_rejection(
            DraftRejectedStep(
                problems=tuple(map(str, problems)), draft=draft.text, claims=claims, answer=answer
            )
        )

    def answer(
        self, draft: ModelResponseStep, problems: Sequence[Problem], language: str
    ) -> str | None:
        """Answer from the facts of the draft checked last; ``None`` if staff have to."""
        text = self._own_text(draft)
        currency = self._turn.shop.currency
        return reply_from_facts(text, problems, self._facts, language=language, currency=currency)

    def _own_text(self, draft: ModelResponseStep) -> str:
        text = strip_placeholders(draft.text)
        asked = self._turn.asked  # a reply may repeat the recap's own code
        return text.replace(asked.question.recap.code, "YA") if asked else text

    def _gather(self, shown: ToolOutcome) -> TurnFacts:
        """Build the facts of both checks from all that the agent's prompt was built from."""
        shop = self._turn.shop
        history = self._turn.history
        steps = self._journal.steps
        sent = "\n".join(each.text for each in history if each.by == "ai")
        blocks = self._turn.background.blocks
        # a passage and a custom tool's result have stricter rules, and their own facts
        done = (each for each in view.tool_result_steps(steps) if not each.known.knowledge)
        # the refusal of a proposal repeats the model's own words
        given = (each for each in done if not each.request.name.startswith((PREFIX, PROPOSE)))
        facts = TurnFacts(
            shop=(
                *(shop.name, shop.about, shop.address, shop.hours, *shop.policies),
                *(each.text for each in history if each.by == "staff"),
            ),
            values=(
                *map(link_fact, filter(None, (*shop.links, shop.storefront_url))),
                *(Fact(FactKind.ACCOUNT, e.number) for e in shop.payment_settings.bank_accounts),
            ),
            results=(*shown.result.split("\n"), *(each.result for each in given)),
            blocks=tuple(e for e in blocks if all(line.strip() in sent for line in e.splitlines())),
        )
        results: list[ToolOutcome | ToolResultStep] = [shown, *view.tool_result_steps(steps)]
        for result in results:
            facts = facts | result.known | TurnFacts(values=result.facts)
        earlier = (each.text for each in history if each.by == "customer")
        new = "\n".join(without_quote(each.text) for each in view.customer_messages(steps))
        # a saved name or address goes first, because rules read the last few as recent messages
        return replace(facts, customer=(*facts.customer, *earlier, new))

    async def _ask_checking_model(
        self,
        draft: ModelResponseStep,
        doubted: Sequence[Problem],
        sent: Sequence[str],
        left: timedelta,
    ) -> list[Problem]:
        """Return the doubts that the checking model does not clear, and the claims it refuses.

        It is asked once per draft that has words of the model's own.
        """
        text = self._own_text(draft)
        if not self._model.is_on(draft.config_name) or not any(map(str.isalnum, text)):
            return list(doubted)
        if doubted and not self._model.may_be_believed():
            return list(doubted)

        steps = self._journal.steps
        doubts = [problem.doubt for problem in doubted if problem.doubt]
        # A journaled verdict names doubts by number, so it holds only for the same doubts.
        subject = f"draft {view.model_calls(steps)}: {text}" + "".join(map(repr, doubts))
        verdict = await self._model.verdict(
            subject,
            turn_messages(self._turn, text, self._facts, steps, sent, doubts),
            parse_verdict,
            left,
            # a hand-over goes ahead without its words
            may_defer=not any(each.pending() for each in view.exchanges(steps)),
            needs_trust=bool(doubts),
        )
        if verdict is None:
            return list(doubted) or [NO_VERDICT]
        return refused_by(verdict, doubted)
