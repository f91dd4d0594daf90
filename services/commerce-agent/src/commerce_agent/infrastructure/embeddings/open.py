"""Opens the embedding model that the settings name."""

from collections.abc import AsyncIterator
from contextlib import aclosing, asynccontextmanager
from datetime import timedelta
from typing import Final

from commerce_agent.application.ports.knowledge.embeddings import Embedder
from commerce_agent.application.services.knowledge.semantic import SemanticSearch
from commerce_agent.infrastructure.embeddings.http_embedder import HttpEmbedder
from commerce_agent.infrastructure.embeddings.local_embedder import LocalEmbedder
from commerce_agent.infrastructure.persistence.knowledge.vectors import SqlVectorStore
from shared.config.settings import EmbeddingSettings
from shared.persistence.database import Database
from shared.security.outbound import open_client

_TIMEOUT: Final = timedelta(seconds=15)


@asynccontextmanager
async def open_embedder(settings: EmbeddingSettings) -> AsyncIterator[Embedder | None]:
    """Yield the configured model, or ``None`` if there is none."""
    model, key = settings.embedding_model.strip(), settings.embedding_api_key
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
    return SemanticSearch(embedder, SqlVectorStore(database)) if embedder else None
