"""Ports for embedding models and for the stored vectors."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from enum import StrEnum
from typing import Protocol, TypeAlias

from commerce_agent.application.ports.knowledge.index import PassageKey
from shared.kernel.errors import Unavailable
from shared.kernel.ids import TenantId

Vector: TypeAlias = Sequence[float]


class EmbeddingFailed(Unavailable):
    code = "embedding_failed"
    message = "The embedding model is not responding."


class Corpus(StrEnum):
    KNOWLEDGE = "knowledge"
    PRODUCTS = "products"
    """A product is one passage, at position 0."""


@dataclass(frozen=True, slots=True, kw_only=True)
class PendingText:
    """A passage that has no embedding for its current text and the current model."""

    corpus: Corpus
    key: PassageKey
    text: str
    digest: str


class Embedder(Protocol):
    @property
    def model(self) -> str: ...

    async def embed(self, texts: Sequence[str]) -> Sequence[Vector]:
        """Return one vector per text. Raises `EmbeddingFailed`."""
        ...


class VectorStore(Protocol):
    async def is_available(self) -> bool:
        """Check whether the database has pgvector."""
        ...

    async def request_update(self, tenant_id: TenantId) -> None:
        """Enqueue the task that embeds the shop's pending texts."""
        ...

    async def pending(self, tenant_id: TenantId, model: str, *, limit: int) -> list[PendingText]:
        """Delete vectors of other models and of changed texts, and list texts that lack one."""
        ...

    async def put(
        self, tenant_id: TenantId, model: str, vectors: Mapping[PendingText, Vector]
    ) -> None:
        """Store each passage's vector."""
        ...

    async def nearest(
        self,
        tenant_id: TenantId,
        corpus: Corpus,
        model: str,
        query: Vector,
        *,
        also: Sequence[PassageKey],
    ) -> dict[PassageKey, float]:
        """Return the cosine similarity of the nearest passages and of those in ``also``."""
        ...
