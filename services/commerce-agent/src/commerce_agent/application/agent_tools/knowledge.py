"""Agent tools that search the shop's knowledge and pass questions on to staff."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Any, Final

from commerce_agent.application.agent_tools.context import (
    NO_ROOM_FOR_IMAGE,
    AgentContext,
    Consent,
    ToolOutcome,
    as_result,
)
from commerce_agent.application.ports.turns.actions import CallOutcome
from commerce_agent.application.ports.turns.shop_agent import Block
from commerce_agent.application.services.knowledge.questions import QuestionService
from commerce_agent.application.services.knowledge.search import KnowledgeHit, KnowledgeSearch
from commerce_agent.domain.services.customer_texts.system import staff_asked_text
from commerce_agent.domain.services.intents import safety
from commerce_agent.domain.services.knowledge.question_subject import (
    question_subject,
    topic_subject,
)
from commerce_agent.domain.services.knowledge.ranking import words_in
from commerce_agent.domain.services.knowledge.terms import query_words, topic_of
from commerce_agent.domain.value_objects.replies import STAFF_NOTIFIED, Fact, FactKind, TurnFacts

MAX_PASSAGES: Final = 3
NEEDS_PERSON: Final = "staff asked"
"""The name of the block that tells the customer that staff have their question."""
SOURCE_BLOCK: Final = "source"
"""The name of an optional block: the passage that has all words of a safety question."""

_SAFETY_CANDIDATES: Final = 30
_MAX_SAFETY_PASSAGES: Final = 5
_STAFF_ASKED: Final = "Say what you do not know and have asked the team about, then carry on."
_SEARCH_AGAIN: Final = "Search again in the shop's language. Without a passage, call ask_staff."
_UNLESS_RELATED: Final = f"If `related` clearly answers it, use that. Otherwise: {_STAFF_ASKED}"


@dataclass(frozen=True, slots=True)
class KnowledgeTools:
    """Executors of the knowledge tools. Without their services they find and record nothing."""

    search: KnowledgeSearch | None = None
    questions: QuestionService | None = None

    async def search_knowledge(
        self, context: AgentContext, *, query: str, send_image: bool = False
    ) -> ToolOutcome | None:
        """Return the relevant passages. A question that has none is passed on to staff."""
        earlier = context.written.removesuffix(context.customer_text)
        if safety.is_safety_question(query, earlier=earlier) and safety.is_safety_question(
            context.customer_text, earlier=earlier
        ):
            return await self._search_safety(context, query, earlier, send_image)
        hits = await self._search(context, query, MAX_PASSAGES + 1)
        if relevant := [hit for hit in hits if hit.relevant]:
            return _found(context, relevant, MAX_PASSAGES, send_image)
        hits = hits[:MAX_PASSAGES]
        if not (topic_of(query) and safety.is_question(f"{context.customer_text}\n{query}")):
            return _outcome([], related=hits)
        note = _UNLESS_RELATED if hits else _STAFF_ASKED
        if context.background.corrections:  # one may answer it in other words
            note = f"If one of the owner's corrections answers it, use that. Otherwise: {note}"
        outcome = _outcome([], related=hits, staff_asked=True, note=note)
        return await self._ask(context, query, outcome)

    async def ask_staff(
        self, context: AgentContext, *, question: str, topic: str = ""
    ) -> ToolOutcome | None:
        """Pass a question on to staff without handing the conversation over."""
        subject = topic_subject(topic, context.currency) or question_subject(
            question, context.customer_text, context.written, context.currency
        )
        block = Block(name=NEEDS_PERSON, text=staff_asked_text(subject, context.language))
        note = "The block says that staff are asked. Do not answer this; carry on with the rest."
        result = as_result({"staff_asked": True, "note": note, "block": block.mark})
        return await self._ask(context, question, ToolOutcome(result=result, blocks=(block,)))

    async def _search_safety(
        self, context: AgentContext, query: str, earlier: str, send_image: bool
    ) -> ToolOutcome | None:
        """Return the passages on the concern; without a checking model, those with all words."""
        subject = safety.safety_subject(query, earlier=earlier)
        concerns = query_words(safety.concerns(f"{query} {subject}"))
        exact = []
        related = []
        for hit in await self._search(context, subject, _SAFETY_CANDIDATES):
            is_on_safety = safety.speaks_of_safety(text := f"{hit.title}\n{hit.text}")
            if is_on_safety and hit.has_all_words:
                exact.append(hit)
            elif words_in(text, concerns) or (is_on_safety and (hit.relevant or not concerns)):
                related.append(hit)
        if not exact and await context.ask_safety(earlier, context.customer_text) is Consent.NO:
            return await self._search_without_staff(context, query, send_image)
        if not (sources := exact + related if context.has_checking_model else exact):
            if context.has_checking_model and context.is_foreign and query in context.customer_text:
                return _outcome([], note=_SEARCH_AGAIN)
            return await self.ask_staff(context, question=context.customer_text)
        note = "Say only what these say. If they leave the question open, call ask_staff."
        outcome = _found(context, sources, _MAX_SAFETY_PASSAGES, send_image, note=note)
        source = outcome.known.knowledge[0] if exact else ""
        return replace(outcome, blocks=(Block(name=SOURCE_BLOCK, text=source, is_owed=False),))

    async def _search_without_staff(
        self, context: AgentContext, query: str, send_image: bool
    ) -> ToolOutcome:
        """Search for words that only sounded like a safety question, and may ask nothing at all."""
        hits = await self._search(context, query, MAX_PASSAGES + 1)
        if relevant := [hit for hit in hits if hit.relevant]:
            return _found(context, relevant, MAX_PASSAGES, send_image)
        return _outcome([], related=hits[:MAX_PASSAGES])

    async def _search(self, context: AgentContext, query: str, limit: int) -> list[KnowledgeHit]:
        if self.search is None:
            return []
        hits = await self.search.search(context.tenant_id, query, limit=limit)
        return [hit.without_codes(context.background.private_codes) for hit in hits]

    async def _ask(
        self, context: AgentContext, question: str, outcome: ToolOutcome
    ) -> ToolOutcome | None:
        if self.questions is None:
            return outcome
        asked = replace(
            outcome, facts=(*outcome.facts, STAFF_NOTIFIED), kind=CallOutcome.ASKED_STAFF
        )
        await self.questions.ask(
            context.tenant_id,
            context.conversation_id,
            question,
            effect=context.change(lambda _: asked),
        )
        return None


def _found(
    context: AgentContext, hits: Sequence[KnowledgeHit], limit: int, send_image: bool, **more: Any
) -> ToolOutcome:
    """Give the best passages, and say if there are more or the wanted image is not sent."""
    passages = hits[:limit]
    if len(hits) > limit:
        more["unlisted"] = "more passages fit; search with other words if these do not answer it"
    image = next((hit.image for hit in passages if send_image and hit.image), None)
    if send_image and not (image and context.has_room_for(image)):
        more["no_image"] = NO_ROOM_FOR_IMAGE if image else "These passages have no image."
        image = None
    return _outcome(passages, image, **more)


def _outcome(
    passages: Sequence[KnowledgeHit],
    sent: str | None = None,
    /,
    *,
    related: Sequence[KnowledgeHit] = (),
    **more: Any,
) -> ToolOutcome:
    data = {"found": bool(passages), "passages": _shown(passages, sent)}
    if related:
        data["related"] = _shown(related)
    hits = (*passages, *related)
    return ToolOutcome(
        result=as_result(data | more),
        kind=CallOutcome.done_if(passages),
        details={"passages": _shown(hits, sent)},
        images=(sent,) if sent else (),
        facts=tuple(Fact(FactKind.SOURCE, str(hit.entry_id)) for hit in hits),
        known=TurnFacts(knowledge=tuple(f"{hit.title}\n{hit.text}" for hit in hits)),
    )


def _shown(hits: Sequence[KnowledgeHit], sent: str | None = None) -> list[dict[str, str]]:
    return [
        {"title": hit.title, "text": hit.text}
        | ({"image": "sent with reply" if hit.image == sent else "not sent"} if hit.image else {})
        for hit in hits
    ]
