"""Search in the shop's knowledge."""

from dataclasses import dataclass
from typing import Final

from commerce_agent.application.ports.knowledge_index import KnowledgeIndex
from commerce_agent.domain.services.knowledge import ranking
from commerce_agent.domain.services.knowledge.terms import query_words
from commerce_agent.domain.value_objects.ids import KnowledgeId
from shared.kernel.ids import TenantId

MAX_QUERY_LENGTH: Final = 1000
MAX_RESULTS: Final = 50


@dataclass(frozen=True, slots=True, kw_only=True)
class KnowledgeHit:
    """A passage that a search found."""

    entry_id: KnowledgeId
    title: str
    source: str
    text: str
    score: float
    """Between 0 and 1, relative to the other results of the same search."""
    relevant: bool
    """False if the passage only shares a few words with the query."""


@dataclass(frozen=True, slots=True)
class KnowledgeSearch:
    index: KnowledgeIndex

    async def search(
        self, tenant_id: TenantId, query: str, *, limit: int = 5
    ) -> list[KnowledgeHit]:
        """Return the best passages, best first. No query text is invalid."""
        words = query_words(query[:MAX_QUERY_LENGTH])
        if not words:
            return []
        lexical = await self.index.match(tenant_id, words, limit=MAX_RESULTS)
        scores = ranking.fuse(lexical.scores, {})
        best = list(scores)[:limit]
        passages = await self.index.passages(tenant_id, best)
        weights = ranking.topic_weights(words, lexical.frequencies, lexical.passages)
        return [
            KnowledgeHit(
                entry_id=KnowledgeId(key[0]),
                title=passage.title,
                source=passage.source,
                text=passage.text,
                score=round(scores[key], 4),
                relevant=ranking.is_relevant(
                    weights,
                    matched=ranking.words_in(f"{passage.title} {passage.text}", words),
                    in_title=ranking.words_in(passage.title, words),
                ),
            )
            for key in best
            if (passage := passages.get(key))
        ]
