"""Checks of the master key, the media store, search and transcription."""

import asyncio
from collections.abc import Iterator
from datetime import date
from urllib.parse import urlsplit
from uuid import uuid4

import asyncpg
from pydantic import SecretStr
from sqlalchemy.exc import DBAPIError

from ai_platform.doctor.report import Finding, failed, note, ok
from ai_platform.errors import root_cause
from ai_platform.master_key import inspect_keys
from ai_platform.targets import key_ring
from commerce_agent.application.ports.knowledge import EmbeddingFailed
from commerce_agent.infrastructure.embeddings import open_embedder
from llm_worker.domain.services.known_models import retirement_date
from shared.config.settings import (
    DatabaseSettings,
    EmbeddingSettings,
    PlatformSettings,
    TranscriptionSettings,
)
from shared.kernel.errors import Unavailable
from shared.media.open import open_media
from shared.persistence.connect import UnusableDatabaseUrl, connected
from shared.persistence.database import DatabaseUnavailable, open_database
from shared.persistence.provisioning import HAS_PGVECTOR
from shared.security.crypto import WeakKey

_KEY_SUBJECT = "Master key"


async def check_master_key(url: str, master_key: str, previous: str | None) -> Finding:
    try:
        ring = key_ring(master_key, previous)
        async with open_database(DatabaseSettings(database_url=SecretStr(url))) as database:
            found = await inspect_keys(database, ring)
    except WeakKey as error:
        return failed(_KEY_SUBJECT, str(error))
    except (DatabaseUnavailable, DBAPIError) as error:
        return note(_KEY_SUBJECT, f"cannot be checked ({root_cause(error)})")
    if found.problem:
        return failed(_KEY_SUBJECT, found.problem)
    if found.rewrapped:
        return note(
            _KEY_SUBJECT,
            f"the previous key is still needed by {len(found.rewrapped)} of the shops: "
            "run ai-platform master-key rotate",
        )
    return ok(_KEY_SUBJECT, "decrypts every shop's secrets")


async def check_media(settings: PlatformSettings) -> Finding:
    """Write, read and delete one small file."""
    bucket = settings.bucket.media_s3_bucket
    folder = settings.http.media_dir
    if bucket is None and folder is None:
        return note("Media", "neither MEDIA_DIR nor MEDIA_S3_BUCKET is set: no files are stored")
    location = f"the bucket {bucket}" if bucket else str(folder)
    store = open_media(folder, settings.bucket)
    path = f"doctor-{uuid4().hex}"
    try:
        await store.put(path, b"check")
        found = await store.find(path)
        await store.remove(path)
    except Unavailable as error:
        return failed("Media", f"{location} cannot be used: {error.detail}")
    if found != b"check":
        return failed("Media", f"{location} does not return what was written to it")
    return ok("Media", f"files can be stored in {location}")


_SEARCH_SUBJECT = "Search"
_TIMEOUT_SECONDS = 60


async def check_search(database_url: str, settings: EmbeddingSettings) -> Finding:
    """Say whether search is hybrid or by words only, and why. Either way the platform works."""
    try:
        async with connected(database_url, timeout=5) as database:
            has_pgvector = await database.fetchval(HAS_PGVECTOR)
    except OSError, UnusableDatabaseUrl, asyncpg.PostgresError, asyncpg.InterfaceError:
        return note(_SEARCH_SUBJECT, "was not checked, because the database does not connect")
    if not has_pgvector:
        return note(
            _SEARCH_SUBJECT,
            "is lexical only: the database lacks the pgvector extension. To search by meaning too, "
            "run CREATE EXTENSION vector as its administrator and set EMBEDDING_MODEL",
        )
    async with open_embedder(settings) as embedder:
        if embedder is None:
            return ok(_SEARCH_SUBJECT, "is lexical; pgvector is ready for an EMBEDDING_MODEL")
        try:
            await asyncio.wait_for(embedder.embed(["test"]), _TIMEOUT_SECONDS)
        except (EmbeddingFailed, TimeoutError) as error:
            cause = str(error) or "it did not answer in time"
            return note(_SEARCH_SUBJECT, f"is lexical only while {embedder.model} fails: {cause}")
        return ok(_SEARCH_SUBJECT, f"is hybrid, with {embedder.model} and pgvector")


def check_transcription(settings: TranscriptionSettings, today: date) -> Iterator[Finding]:
    """Warn of a model that OpenAI retires. Other servers use the same names for their own."""
    model = settings.transcription_model
    if not model:
        yield ok("Voice notes", "are transcribed by each shop's own provider, if it takes audio")
    is_openai = urlsplit(settings.server or "").hostname == "api.openai.com"
    if is_openai and (end := retirement_date("openai", model)) is not None:
        yield note(
            "Voice notes",
            f"{model} {'was' if end <= today else 'will be'} retired on {end}:"
            " set TRANSCRIPTION_MODEL to another, such as gpt-transcribe",
        )
