"""Embedding models: behind an HTTP API, or in this process."""

import asyncio
from collections.abc import AsyncIterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import aclosing, asynccontextmanager
from datetime import timedelta
from functools import cached_property
from typing import Any, Final

import httpx2
from pydantic import BaseModel, Field, FiniteFloat, ValidationError

from commerce_agent.application.ports.knowledge import Embedder, EmbeddingFailed, Vector
from commerce_agent.application.services.knowledge.search import SemanticSearch
from commerce_agent.infrastructure.persistence.knowledge.search import SqlVectorStore
from shared.config.settings import EmbeddingSettings
from shared.health.service_calls import UNWATCHED
from shared.health.service_failures import service_watch
from shared.persistence.database import Database
from shared.security.addresses import AddressRefused
from shared.security.outbound import open_client

MAX_DIMENSIONS: Final = 8192


class _Embedding(BaseModel):
    index: int = 0
    embedding: list[FiniteFloat] = Field(min_length=1, max_length=MAX_DIMENSIONS)


class _Response(BaseModel):
    data: list[_Embedding]


class HttpEmbedder:
    """Implements `Embedder`. ``client`` has the base URL and the key."""

    def __init__(self, client: httpx2.AsyncClient, model: str) -> None:
        self._client = client
        self.model = model

    async def embed(self, texts: Sequence[str]) -> Sequence[Vector]:
        body = {"model": self.model, "input": list(texts)}
        try:
            response = await self._client.post("embeddings", json=body)
        except (httpx2.HTTPError, AddressRefused) as error:
            raise EmbeddingFailed(f"the server is unreachable ({type(error).__name__})") from error
        if not response.is_success:
            status = response.status_code
            raise EmbeddingFailed(f"the server answered {status}", status=status)
        try:
            data = _Response.model_validate_json(response.content).data
        except ValidationError as error:
            raise EmbeddingFailed("the response is not a list of embeddings") from error
        if len(data) != len(texts):
            raise EmbeddingFailed(f"the response has {len(data)} embeddings for {len(texts)} texts")
        return [each.embedding for each in sorted(data, key=lambda each: each.index)]


_BATCH_SIZE: Final = 8
"""Small, so that a customer's query never waits long behind a document."""


class LocalEmbedder:
    """Implements `Embedder`. ``model`` is a Hugging Face name or a folder, loaded on first use."""

    def __init__(self, model: str) -> None:
        self.model = model
        self._thread = ThreadPoolExecutor(1, "embeddings")  # the tokenizer is not thread-safe

    async def embed(self, texts: Sequence[str]) -> Sequence[Vector]:
        vectors: list[Vector] = []
        for start in range(0, len(texts), _BATCH_SIZE):
            batch = list(texts[start : start + _BATCH_SIZE])
            vectors += await asyncio.wrap_future(self._thread.submit(self._encode, batch))
        return vectors

    async def aclose(self) -> None:
        self._thread.shutdown(wait=False, cancel_futures=True)

    def _encode(self, texts: list[str]) -> list[Vector]:
        try:
            return list(self._transformer.encode(texts, show_progress_bar=False).tolist())
        except ImportError as error:
            raise EmbeddingFailed(
                "a local model needs the extra: pip install 'ai-platform[local-embeddings]'"
            ) from error
        except (OSError, ValueError, RuntimeError) as error:
            raise EmbeddingFailed(f"{self.model} cannot be run ({type(error).__name__})") from error

    @cached_property
    def _transformer(self) -> Any:
        from sentence_transformers import SentenceTransformer

        return SentenceTransformer(self.model, device="cpu")


_TIMEOUT: Final = timedelta(seconds=15)


@asynccontextmanager
async def open_embedder(settings: EmbeddingSettings) -> AsyncIterator[Embedder | None]:
    """Yield the configured model, or ``None`` if there is none."""
    model = settings.embedding_model.strip()
    key = settings.embedding_api_key
    if not model:
        yield None
    elif settings.server is None:
        async with aclosing(LocalEmbedder(model)) as local:
            yield local
    else:
        headers = {"authorization": f"Bearer {key.get_secret_value()}"} if key else {}
        async with open_client(
            settings.hosts, timeout=_TIMEOUT, base_url=settings.server, headers=headers
        ) as client:
            yield HttpEmbedder(client, model)


def semantic_search(database: Database, embedder: Embedder | None) -> SemanticSearch | None:
    """Build the search by meaning, if there is a model."""
    if embedder is None:
        return None
    # The first search after each start times out while a local model loads.
    watch = UNWATCHED if isinstance(embedder, LocalEmbedder) else service_watch(database)
    return SemanticSearch(embedder, SqlVectorStore(database), watch=watch)
