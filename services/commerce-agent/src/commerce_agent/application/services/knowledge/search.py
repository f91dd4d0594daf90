"""Search in the shop's knowledge: BM25, fused with embeddings if there is a model for them."""

import asyncio
import time
from collections.abc import Callable, Sequence
from dataclasses import KW_ONLY, dataclass, replace
from datetime import timedelta
from typing import Final

import structlog

from commerce_agent.application.ports.knowledge import (
    Corpus,
    Embedder,
    EmbeddingFailed,
    KnowledgeIndex,
    PassageKey,
    VectorStore,
)
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.services.knowledge import ranking
from commerce_agent.domain.services.knowledge.terms import query_words
from commerce_agent.domain.services.reply_check.amounts import find_amounts
from commerce_agent.domain.services.text.voucher_codes import hide_codes
from commerce_agent.domain.value_objects.ids import KnowledgeId
from shared.health.service_calls import UNWATCHED, OutsideService, ServiceCall, ServiceWatch
from shared.kernel import limits
from shared.kernel.ids import TenantId
from shared.kernel.tasks import Claim
from shared.messaging.port import Postpone

QUERY_TIMEOUT_SECONDS: Final = 2.0
OUTAGE_PAUSE_SECONDS: Final = 30.0
"""After a failure, searches skip the model for this long instead of each waiting for it."""
_UPDATE_INTERVAL_SECONDS: Final = 300.0
_PASSAGES_PER_RUN: Final = 256
_PASSAGES_PER_CALL: Final = 32
"""The default limit of Hugging Face's Text Embeddings Inference; other servers take more."""
_RETRY_DELAY: Final = timedelta(minutes=2)

log = structlog.get_logger()


@dataclass(eq=False, repr=False)
class SemanticSearch:
    """Finds passages by their embeddings. One per process."""

    embedder: Embedder
    store: VectorStore
    _: KW_ONLY
    monotonic: Callable[[], float] = time.monotonic
    watch: ServiceWatch = UNWATCHED

    def __post_init__(self) -> None:
        self._paused_until = 0.0
        self._next_update: dict[TenantId, float] = {}

    async def similarities(
        self, tenant_id: TenantId, corpus: Corpus, query: str, *, also: Sequence[PassageKey] = ()
    ) -> dict[PassageKey, float]:
        """Score the nearest passages and those in ``also``; empty without model or pgvector."""
        if self.monotonic() < self._paused_until or not await self.store.is_available():
            return {}
        await self._request_update(tenant_id)
        call = ServiceCall(tenant_id, OutsideService.EMBEDDINGS)
        try:
            async with self.watch.calling(call), asyncio.timeout(QUERY_TIMEOUT_SECONDS):
                [vector] = await self.embedder.embed([query])
        except (EmbeddingFailed, TimeoutError) as error:
            log.warning("search_without_embeddings", cause=str(error) or "timeout")
            self._paused_until = self.monotonic() + OUTAGE_PAUSE_SECONDS
            return {}
        return await self.store.nearest(tenant_id, corpus, self.embedder.model, vector, also=also)

    async def _request_update(self, tenant_id: TenantId) -> None:
        """Catch up with product changes, a new model or a restore, in shops that search."""
        if self.monotonic() >= self._next_update.get(tenant_id, 0.0):
            self._next_update[tenant_id] = self.monotonic() + _UPDATE_INTERVAL_SECONDS
            await self.store.request_update(tenant_id)


@dataclass(eq=False, repr=False)
class EmbeddingUpdate:
    """Handles ``search.embed``. Without an embedding model or pgvector it does nothing."""

    uow: UnitOfWorkFactory
    store: VectorStore
    embedder: Embedder | None
    watch: ServiceWatch = UNWATCHED

    async def handle(self, claim: Claim) -> None:
        """Embed some of the shop's pending texts. Raises `Postpone` if more remain."""
        try:
            if await self.update(claim.tenant_id):
                raise Postpone(timedelta(0))
        except EmbeddingFailed as error:
            log.warning("embedding_postponed", tenant=claim.tenant_id, cause=error.detail)
            raise Postpone(_RETRY_DELAY) from error
        async with self.uow(claim.tenant_id) as uow:
            await uow.commit_task(claim)

    async def update(self, tenant_id: TenantId) -> bool:
        """Embed one batch and return whether more may remain. Raises `EmbeddingFailed`."""
        if self.embedder is None or not await self.store.is_available():
            return False
        model = self.embedder.model
        pending = await self.store.pending(tenant_id, model, limit=_PASSAGES_PER_RUN)
        call = ServiceCall(tenant_id, OutsideService.EMBEDDINGS)
        for start in range(0, len(pending), _PASSAGES_PER_CALL):
            batch = pending[start : start + _PASSAGES_PER_CALL]
            async with self.watch.calling(call):
                vectors = await self.embedder.embed([each.text for each in batch])
            await self.store.put(tenant_id, model, dict(zip(batch, vectors, strict=True)))
        return len(pending) == _PASSAGES_PER_RUN


MAX_RESULTS: Final = 50
_MIN_CANDIDATES: Final = 10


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
    image: str | None = None

    def without_codes(self, codes: frozenset[str]) -> KnowledgeHit:
        return replace(self, title=hide_codes(self.title, codes), text=hide_codes(self.text, codes))


@dataclass(frozen=True, slots=True)
class KnowledgeSearch:
    index: KnowledgeIndex
    semantic: SemanticSearch | None = None

    async def search(
        self, tenant_id: TenantId, query: str, *, limit: int = 5
    ) -> list[KnowledgeHit]:
        """Return the best passages, best first. No query text is invalid."""
        query = query[: limits.KNOWLEDGE_QUERY]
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
        # a price list often has only amounts, and no word for them
        prices = {word.text for word in words if "harga" in word.terms}
        subject = {word: weight for word, weight in weights.items() if word not in prices}
        best = list(scores)[: max(limit, MAX_RESULTS if prices else _MIN_CANDIDATES)]
        passages = await self.index.passages(tenant_id, best)
        nearest = ranking.clearly_nearest(similar)
        hits = []
        for key in filter(passages.__contains__, best):
            passage = passages[key]
            in_title = ranking.words_in(f"{passage.title} {passage.wordings}", words)
            matched = in_title | lexical.matched.get(key, frozenset())
            is_relevant = key == nearest or any(
                ranking.is_relevant(each, matched=matched, in_title=in_title)
                for each in (weights, subject)
            )
            if prices:
                has_price = is_relevant and any(find_amounts(passage.text, "IDR"))
                scores[key] = (scores[key] + has_price) / 2
            if is_relevant and passage.is_correction:  # it precedes all but far better matches
                scores[key] *= 2
            hits.append(
                KnowledgeHit(
                    entry_id=KnowledgeId(key[0]),
                    title=passage.title,
                    source=passage.source,
                    text=passage.text,
                    score=round(scores[key], 4),
                    relevant=is_relevant,
                    has_all_words=matched.issuperset(weights),
                    image=passage.image,
                )
            )
        hits.sort(key=lambda hit: -hit.score)
        return [replace(hit, score=min(hit.score, 1.0)) for hit in hits[:limit]]
