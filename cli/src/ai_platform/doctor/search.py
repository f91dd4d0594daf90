"""The ``doctor`` check of knowledge and product search."""

import asyncio

import asyncpg

from ai_platform.doctor.report import Finding, note, ok
from commerce_agent.application.ports.knowledge import EmbeddingFailed
from commerce_agent.infrastructure.embeddings import open_embedder
from shared.config.settings import EmbeddingSettings
from shared.persistence.connect import UnusableDatabaseUrl, connect
from shared.persistence.provisioning import HAS_PGVECTOR

_SUBJECT = "Search"
_TIMEOUT_SECONDS = 60


async def check_search(database_url: str, settings: EmbeddingSettings) -> Finding:
    """Say whether search is hybrid or by words only, and why. Either way the platform works."""
    try:
        database = await connect(database_url, timeout=5)
        try:
            has_pgvector = await database.fetchval(HAS_PGVECTOR)
        finally:
            await database.close()
    except (OSError, UnusableDatabaseUrl, asyncpg.PostgresError, asyncpg.InterfaceError):
        return note(_SUBJECT, "was not checked, because the database does not connect")
    if not has_pgvector:
        return note(
            _SUBJECT,
            "is lexical only: the database lacks the pgvector extension. To search by meaning too, "
            "run CREATE EXTENSION vector as its administrator and set EMBEDDING_MODEL",
        )
    async with open_embedder(settings) as embedder:
        if embedder is None:
            return ok(_SUBJECT, "is lexical; pgvector is ready for an EMBEDDING_MODEL")
        try:
            await asyncio.wait_for(embedder.embed(["test"]), _TIMEOUT_SECONDS)
        except (EmbeddingFailed, TimeoutError) as error:
            cause = str(error) or "it did not answer in time"
            return note(_SUBJECT, f"is lexical only while {embedder.model} fails: {cause}")
        return ok(_SUBJECT, f"is hybrid, with {embedder.model} and pgvector")
