"""Hybrid search in the shop's knowledge: BM25, fused with embeddings if there is a model."""

from dataclasses import dataclass
from typing import Final

from commerce_agent.application.ports.knowledge import Corpus, KnowledgeIndex, PassageKey
from commerce_agent.application.services.knowledge.semantic import SemanticSearch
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
    """False if the passage only shares a few words with the query, or is merely the nearest."""
    has_all_words: bool
    """True if it matches every word that says what the query is about."""


@dataclass(frozen=True, slots=True)
class KnowledgeSearch:
    index: KnowledgeIndex
    semantic: SemanticSearch | None = None

    async def search(
        self, tenant_id: TenantId, query: str, *, limit: int = 5
    ) -> list[KnowledgeHit]:
        """Return the best passages, best first. No query text is invalid."""
        query = query[:MAX_QUERY_LENGTH]
        words = query_words(query)
        if not words:
            return []
        lexical = await self.index.match(tenant_id, words, limit=MAX_RESULTS)
        similar: dict[PassageKey, float] = {}
        if self.semantic is not None:
            similar = await self.semantic.similarities(
                tenant_id, Corpus.KNOWLEDGE, query, also=list(lexical.scores)
            )
        weights = ranking.topic_weights(words, lexical.frequencies, lexical.passages)
        known = ranking.coverage(weights, {words[index].text for index in lexical.frequencies})
        scores = ranking.fuse(lexical.scores, similar, ranking.semantic_weight(known))
        best = list(scores)[:limit]
        passages = await self.index.passages(tenant_id, best)
        nearest = ranking.clearly_nearest(similar)
        hits = []
        for key in filter(passages.__contains__, best):
            passage = passages[key]
            in_title = ranking.words_in(passage.title, words)
            matched = in_title | lexical.matched.get(key, frozenset())
            hits.append(
                KnowledgeHit(
                    entry_id=KnowledgeId(key[0]),
                    title=passage.title,
                    source=passage.source,
                    text=passage.text,
                    score=round(scores[key], 4),
                    relevant=key == nearest
                    or ranking.is_relevant(weights, matched=matched, in_title=in_title),
                    has_all_words=matched.issuperset(weights),
                )
            )
        return hits
