"""Port for the lexical index of knowledge passages."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Protocol, TypeAlias
from uuid import UUID

from commerce_agent.domain.services.knowledge.terms import QueryWord
from shared.kernel.ids import TenantId

PassageKey: TypeAlias = tuple[UUID, int]
"""An entry's id and the passage's position in it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class StoredPassage:
    title: str
    source: str
    text: str


@dataclass(frozen=True, slots=True, kw_only=True)
class LexicalMatches:
    scores: Mapping[PassageKey, float]
    """The BM25 scores of the best passages."""
    matched: Mapping[PassageKey, frozenset[str]]
    """The query words that each of them has."""
    frequencies: Mapping[int, int]
    """The number of passages with each query word's commonest term, by the word's index."""
    passages: int
    """The number of passages that the shop has."""


class KnowledgeIndex(Protocol):
    async def match(
        self, tenant_id: TenantId, words: Sequence[QueryWord], *, limit: int
    ) -> LexicalMatches:
        """Rank the passages that have any of the words."""
        ...

    async def passages(
        self, tenant_id: TenantId, keys: Sequence[PassageKey]
    ) -> Mapping[PassageKey, StoredPassage]:
        """Load passages. Those deleted in the meantime are left out."""
        ...
