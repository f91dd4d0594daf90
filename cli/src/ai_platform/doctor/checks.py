"""The sequence of ``doctor`` checks, in the order in which problems should be fixed."""

import os
from collections.abc import AsyncIterator
from contextlib import suppress

from pydantic import SecretStr, ValidationError
from sqlalchemy.exc import SQLAlchemyError

from ai_platform.doctor import machine, models, services
from ai_platform.doctor.components import (
    check_master_key,
    check_media,
    check_search,
    check_transcription,
)
from ai_platform.doctor.health import check_health
from ai_platform.doctor.report import Finding, State, failed, note, ok
from ai_platform.embedded import credentials as stored
from ai_platform.embedded.data_dir import DataDir
from ai_platform.targets import serves_this_installation
from shared.config.env_file import load_env_file
from shared.config.settings import DatabaseSettings, PlatformSettings
from shared.kernel.clock import utc_now
from shared.kernel.errors import Unavailable
from shared.persistence.connect import UnusableDatabaseUrl
from shared.persistence.database import UnsafeRole, open_database
from shared.standby.gate import InstallationState
from shared.standby.watch import read_state
lazy from shared.observability.process import settings_problem


async def run_checks(data_dir: DataDir, host: str, port: int) -> AsyncIterator[Finding]:
    """Check the machine, then the embedded or distributed profile that the environment selects."""
    yield machine.check_python()
    yield machine.check_uv()
    uses_data_dir = not os.environ.get("DATABASE_URL") or data_dir.running() is not None
    if uses_data_dir:
        yield machine.check_data_dir(data_dir)
        yield machine.check_port(data_dir, host, port)
    if (known := stored.load(data_dir)) and serves_this_installation(data_dir):
        stored.ignore_env_file_keys(data_dir, known)
    try:
        settings = PlatformSettings.from_environment()
    except ValidationError as error:
        yield failed("Settings", settings_problem(error))
        return
    env_file = load_env_file()
    yield ok("Settings", "can be read" + (f", with {env_file.path}" if env_file else ""))
    if not uses_data_dir:
        yield await services.check_gateway(settings.http)
    checks = (
        _distributed(settings) if settings.database.database_url else _embedded(data_dir, settings)
    )
    async for finding in checks:
        yield finding
    for finding in check_transcription(settings.transcription, utc_now().date()):
        yield finding
    state = await _find_state(data_dir, settings)
    if state is not None:
        yield (ok if state is InstallationState.LIVE else note)("State", state.value)
    # the check writes a file, and on standby the bucket belongs to the live server
    may_write = state in (None, InstallationState.LIVE)
    if may_write and (not uses_data_dir or settings.bucket.media_s3_bucket):
        yield await check_media(settings)
    rabbitmq = settings.queue.rabbitmq_url
    yield await services.check_rabbitmq(rabbitmq.get_secret_value() if rabbitmq else None)
    yield await services.check_waha(settings.waha, settings.outbound_hosts)


async def _find_state(data_dir: DataDir, settings: PlatformSettings) -> InstallationState | None:
    """Return ``None`` if the database cannot be read, which an earlier finding explains."""
    url = settings.database.database_url
    if url is None and (server := data_dir.running()) and server.database_url:
        url = SecretStr(server.database_url)
    with suppress(Unavailable, SQLAlchemyError, UnsafeRole, UnusableDatabaseUrl):
        async with open_database(DatabaseSettings(database_url=url)) as database:
            return await read_state(database)
    return None


async def _distributed(settings: PlatformSettings) -> AsyncIterator[Finding]:
    database = settings.database
    security = settings.security
    url = database.database_url
    owner = database.database_migration_url
    assert url is not None
    yield services.check_keys(
        security.master_key.get_secret_value() if security.master_key else None,
        security.api_key_pepper.get_secret_value() if security.api_key_pepper else None,
    )
    connection = await services.check_database(url.get_secret_value())
    yield connection
    schema = await services.check_schema(owner.get_secret_value() if owner else None)
    yield schema
    if State.FAILED not in (connection.state, schema.state):
        media = settings.http.media_dir
        for finding in await check_health(url.get_secret_value(), media, settings):
            yield finding
        if security.master_key is not None:
            key = security.master_key.get_secret_value()
            previous = stored.previous_master_key(None)
            yield await check_master_key(url.get_secret_value(), key, previous)
    async for finding in models.check_models(url.get_secret_value()):
        yield finding
    yield await check_search(url.get_secret_value(), settings.embeddings)
    redis = settings.cache.redis_url
    yield await services.check_redis(redis.get_secret_value() if redis else None)


async def _embedded(data_dir: DataDir, settings: PlatformSettings) -> AsyncIterator[Finding]:
    yield machine.check_embedded_postgres()
    server = data_dir.running()
    if server is None:
        yield note("Server", "is not running; start it with: ai-platform up")
        return
    known = stored.load(data_dir)
    master_key = os.environ.get("MASTER_KEY") or (known.master_key if known else None)
    yield services.check_keys(
        master_key, os.environ.get("API_KEY_PEPPER") or (known.api_key_pepper if known else None)
    )
    if server.database_url is not None:
        yield await services.check_database(server.database_url)
        yield await services.check_schema(server.database_migration_url)
        for finding in await check_health(server.database_url, data_dir.media, settings):
            yield finding
        if master_key is not None:
            previous = stored.previous_master_key(known)
            yield await check_master_key(server.database_url, master_key, previous)
        async for finding in models.check_models(server.database_url):
            yield finding
        yield await check_search(server.database_url, settings.embeddings)
    if server.redis_url is not None:
        yield await services.check_redis(server.redis_url)
