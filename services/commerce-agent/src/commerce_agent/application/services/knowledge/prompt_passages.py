"""The knowledge that a prompt has without a tool call: all of it, or else the best passages."""

import asyncio
from collections.abc import Sequence
from typing import Final

import structlog

from commerce_agent.application.ports.turns.background import PromptPassage
from commerce_agent.application.services.knowledge.search import KnowledgeHit, KnowledgeSearch
from commerce_agent.domain.services.knowledge.ranking import coverage, is_relevant, words_in
from commerce_agent.domain.services.knowledge.terms import query_words
from shared.kernel.errors import DomainError
from shared.kernel.ids import TenantId

_MAX_PASSAGES: Final = 3
_TIMEOUT_SECONDS: Final = 5

log = structlog.get_logger()


async def best_passages(
    search: KnowledgeSearch, tenant_id: TenantId, *texts: str, private_codes: frozenset[str]
) -> tuple[PromptPassage, ...]:
    """Return the best passages for each text. A failure leaves the search to the model.

    Weak matches count too: an order shares only a product's name with the promotion for it.
    """
    hits: list[KnowledgeHit] = []
    try:
        async with asyncio.timeout(_TIMEOUT_SECONDS):
            for text in texts:
                hits += await search.search(tenant_id, text, limit=_MAX_PASSAGES)
    except (DomainError, OSError) as error:
        log.warning("prompt_without_passages", tenant=tenant_id, cause=type(error).__name__)

    hits = [hit.without_codes(private_codes) for hit in hits]
    passages = (
        PromptPassage(
            entry_id=hit.entry_id, title=hit.title, text=hit.text, has_image=bool(hit.image)
        )
        for hit in hits
    )
    return tuple(dict.fromkeys(passages))


def likely_sources(passages: Sequence[PromptPassage], *texts: str) -> tuple[PromptPassage, ...]:
    """Return the passages that a question or its reply is about, for "Why this reply?"."""
    if not passages:
        return ()

    scores: dict[PromptPassage, float] = {}
    for words in filter(None, map(query_words, texts)):
        weights = {word.text: 1.0 for word in words if not word.is_generic}
        for passage in passages:
            matched = words_in(passage.full_text, words)
            if matched and is_relevant(
                weights, matched=matched, in_title=words_in(passage.title, words)
            ):
                scores[passage] = scores.get(passage, 0) + coverage(weights, matched)
    return tuple(sorted(scores, key=scores.__getitem__, reverse=True)[:_MAX_PASSAGES])
