"""Model configurations in PostgreSQL."""

import builtins
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from datetime import timedelta
from enum import StrEnum
from functools import partial
from typing import Any

import structlog
from sqlalchemy import BindParameter, Row, bindparam, column, func, select, text, update
from sqlalchemy.dialects.postgresql import JSONB, distinct_on, insert
from sqlalchemy.exc import IntegrityError
from sqlalchemy.ext.asyncio import AsyncConnection

from llm_worker.domain.entities.llm_config import InvalidLLMConfig, KeyNotAllowed, LLMConfig
from llm_worker.domain.repositories.llm_config_repository import (
    LLMConfigChanged,
    LLMConfigNotFound,
    LLMConfigVersion,
)
from llm_worker.domain.value_objects.api_key import ApiKey
from llm_worker.domain.value_objects.model_name import ModelName
from llm_worker.domain.value_objects.model_options import ReasoningEffort, StructuredOutput
from llm_worker.domain.value_objects.preset import Preset
from llm_worker.domain.value_objects.provider import ProviderType
from llm_worker.domain.value_objects.temperature import Temperature
from llm_worker.infrastructure.persistence.invalid_rows import Loaded, load_rows
from llm_worker.infrastructure.persistence.llm_usage import IS_CAPPED_SQL
from llm_worker.infrastructure.persistence.tables import llm_configs, llm_doubt_tests
from shared.kernel.errors import Detail, DomainError
from shared.kernel.ids import TenantId, new_id
from shared.persistence.mapping import from_row, to_row
from shared.persistence.tables import tenants
from shared.security.crypto import KeyRing, TenantCipher

_TABLE = "llm_configs"
_COLUMN = "api_key_ciphertext"

_IS_NOT_OVERRIDDEN = """(llm_configs.tenant_id IS NOT NULL OR NOT EXISTS (
    SELECT FROM llm_configs own
    WHERE own.tenant_id = :tenant AND own.name = llm_configs.name AND NOT own.uses_platform))"""
"""A deactivated model still hides the platform's, whose provider the tenant has not chosen."""

_TENANT: BindParameter[Any] = bindparam("tenant")
_VISIBLE = (llm_configs.c.tenant_id == _TENANT) | llm_configs.c.tenant_id.is_(None)
_OWN_FIRST = llm_configs.c.tenant_id.is_(None)
_DOUBT_TESTS = (
    select(func.jsonb_object_agg(*llm_doubt_tests.c["model_digest", "passed"], type_=JSONB))
    .where(llm_doubt_tests.c.tenant_id == _TENANT)
    .label("doubt_tests")
)
# One row per name, preferring active rows, then the tenant's, then the latest version.
_EVERY = (
    select(llm_configs)
    .ext(distinct_on(llm_configs.c.name))
    .where(_VISIBLE, text(_IS_NOT_OVERRIDDEN))
    .order_by(
        llm_configs.c.name, llm_configs.c.active.desc(), _OWN_FIRST, llm_configs.c.version.desc()
    )
)
_NEWEST = _EVERY.where(llm_configs.c.active)
_NAMED = _NEWEST.where(llm_configs.c.name == bindparam("name"))
_VERSIONS = (
    select(llm_configs)
    .where(_VISIBLE, llm_configs.c.name == bindparam("name"))
    .order_by(_OWN_FIRST, llm_configs.c.version.desc())
)
_WRAPPED_KEY = select(tenants.c.wrapped_key).where(tenants.c.id == _TENANT).scalar_subquery()
_IS_CAPPED = text(f"SELECT {IS_CAPPED_SQL}").columns(column("is_capped")).scalar_subquery()
_FOR_CALLS = (_WRAPPED_KEY.label("wrapped_key"), _IS_CAPPED.label("is_capped"), _DOUBT_TESTS)
_NAMED_WITH_KEY = _NAMED.add_columns(*_FOR_CALLS)
_EVERY_WITH_KEY = _EVERY.add_columns(*_FOR_CALLS)

log = structlog.get_logger()


class SqlLLMConfigRepository:
    """Implements `LLMConfigRepository` within one transaction.

    ``cipher`` encrypts and decrypts the tenant's API keys. Platform rows hold only the name of an
    environment variable, and are written with neither a tenant nor a cipher.
    """

    def __init__(
        self, connection: AsyncConnection, tenant_id: TenantId | None, cipher: TenantCipher | None
    ) -> None:
        self._connection = connection
        self._tenant_id = tenant_id
        self._cipher = cipher

    async def get(self, name: str) -> LLMConfig:
        found = await self._rows(_NAMED, name=name)
        if not found:
            raise _not_found(name)
        return self._entity(found[0])

    async def list(self, *, inactive: bool = False) -> builtins.list[LLMConfig]:
        return _load(await self._rows(_EVERY if inactive else _NEWEST), self._entity).valid

    async def versions(self, name: str) -> Sequence[LLMConfigVersion]:
        found = await self._rows(_VERSIONS, name=name)
        if not found:
            raise _not_found(name)
        return _load(
            [row for row in found if row.tenant_id == found[0].tenant_id],
            lambda row: LLMConfigVersion(
                version=row.version, created_at=row.created_at, config=self._entity(row)
            ),
        ).valid

    async def save(self, config: LLMConfig) -> int:
        if config.tenant_id != self._tenant_id:
            raise KeyNotAllowed("only the operator may change platform models")
        row_id = new_id()
        newest = select(func.coalesce(func.max(llm_configs.c.version), 0)).where(
            llm_configs.c.tenant_id == self._tenant_id, llm_configs.c.name == config.name
        )
        version: int = (await self._connection.execute(newest)).scalar_one() + 1
        ciphertext = None
        if config.api_key is not None:
            ciphertext = self._tenants_cipher().encrypt(
                config.api_key.get_secret_value(), table=_TABLE, column=_COLUMN, row=row_id
            )
        values = {
            "id": row_id,
            "version": version,
            "api_key_ciphertext": ciphertext,
            **_columns(config),
        }
        try:
            async with self._connection.begin_nested():
                await self._connection.execute(insert(llm_configs).values(values))
        except IntegrityError as error:
            raise LLMConfigChanged() from error
        return version

    async def deactivate(self, name: str, *, use_platform: bool = False) -> None:
        own = (llm_configs.c.tenant_id == self._tenant_id) & (llm_configs.c.name == name)
        changes = ~llm_configs.c.uses_platform if use_platform else llm_configs.c.active
        values = {"active": False, "uses_platform": use_platform}
        statement = update(llm_configs).where(own, changes).values(values)
        if (await self._connection.execute(statement)).rowcount == 0:
            raise _not_found(name)

    async def _rows(self, statement: Any, **values: Any) -> Sequence[Row[Any]]:
        if self._tenant_id is not None:  # the operator's role cannot read tenants' results
            statement = statement.add_columns(_DOUBT_TESTS)
        found = await self._connection.execute(statement, {"tenant": self._tenant_id, **values})
        return found.all()

    def _entity(self, row: Row[Any]) -> LLMConfig:
        return _entity(row, self._tenants_cipher)

    def _tenants_cipher(self) -> TenantCipher:
        if self._cipher is None:
            raise KeyNotAllowed("a platform model must use api_key_env, not api_key")
        return self._cipher


def model_in_effect_sql(name: str) -> str:
    """Build the query for what the SQL expression ``name`` means to the ``:tenant``, if active."""
    return f"""
        SELECT sees_images, provider, preset, base_url, model FROM llm_configs
        WHERE llm_configs.name = {name} AND llm_configs.active AND {_IS_NOT_OVERRIDDEN}
        ORDER BY llm_configs.tenant_id NULLS LAST, llm_configs.version DESC LIMIT 1
        """  # noqa: S608 - constants


async def load_llm_config(
    connection: AsyncConnection, tenant_id: TenantId, name: str, keys: KeyRing
) -> LLMConfig:
    """Load a model configuration and decrypt its API key, in one query.

    Raises:
        LLMConfigNotFound: no active model has this name.
        DecryptionFailed: the tenant's key was wrapped by another master key.
    """
    row = (
        await connection.execute(_NAMED_WITH_KEY, {"tenant": tenant_id, "name": name})
    ).one_or_none()
    if row is None:
        raise _not_found(name)
    return _entity(row, partial(_cipher_from_row, row, tenant_id, keys))


async def load_llm_configs(
    connection: AsyncConnection, tenant_id: TenantId, keys: KeyRing
) -> tuple[Mapping[str, LLMConfig], Mapping[str, DomainError]]:
    """Return the tenant's models by name, including inactive ones, and the errors of invalid rows.

    A row is invalid if its key cannot be decrypted or it fails validation.
    """
    found = (await connection.execute(_EVERY_WITH_KEY, {"tenant": tenant_id})).all()
    usable: dict[str, LLMConfig] = {}
    unusable: dict[str, DomainError] = {}
    for row in found:
        try:
            usable[row.name] = _entity(row, partial(_cipher_from_row, row, tenant_id, keys))
        except DomainError as error:
            unusable[row.name] = error
            log.warning("llm_config_unusable", config=row.name, code=error.code)
    return usable, unusable


async def save_doubt_test(
    connection: AsyncConnection, tenant_id: TenantId, model_digest: str, *, passed: bool
) -> None:
    """Store a model's result on the planted doubts, in place of its earlier one."""
    await connection.execute(
        insert(llm_doubt_tests)
        .values(tenant_id=tenant_id, model_digest=model_digest, passed=passed)
        .on_conflict_do_update(
            index_elements=["tenant_id", "model_digest"], set_={"passed": passed}
        )
    )


async def inspect_own_configs(
    connection: AsyncConnection, tenant_id: TenantId | None
) -> Loaded[LLMConfig]:
    """Return the active models that a tenant, or the platform, has saved itself.

    Keys stay encrypted and are replaced by a placeholder.
    """
    found = await connection.execute(_NEWEST, {"tenant": tenant_id})
    return _load(
        [row for row in found if row.tenant_id == tenant_id],
        lambda row: _with_key(row, row.api_key_ciphertext and ApiKey("sealed")),
    )


def _load[Entity](rows: Sequence[Row[Any]], entity: Callable[[Row[Any]], Entity]) -> Loaded[Entity]:
    return load_rows(_TABLE, ((row.name, row) for row in rows), entity)


def _cipher_from_row(row: Row[Any], tenant_id: TenantId, keys: KeyRing) -> TenantCipher:
    return keys.tenant(tenant_id, bytes(row.wrapped_key))


def _not_found(name: str) -> LLMConfigNotFound:
    return LLMConfigNotFound(Detail("There is no model named %(name)s", name=name))


def _entity(row: Row[Any], cipher: Callable[[], TenantCipher]) -> LLMConfig:
    key = None
    if row.tenant_id is not None and row.api_key_ciphertext is not None:
        key = ApiKey(
            cipher().decrypt(row.api_key_ciphertext, table=_TABLE, column=_COLUMN, row=row.id)
        )
    return _with_key(row, key)


def _with_key(row: Row[Any], key: ApiKey | None) -> LLMConfig:
    config = from_row(
        LLMConfig,
        row._mapping,
        provider=_parse_enum(ProviderType, row.provider, "provider"),
        model=ModelName(row.model),
        api_key=key,
        temperature=Temperature(row.temperature) if row.temperature is not None else None,
        reasoning_effort=row.reasoning_effort
        and _parse_enum(ReasoningEffort, row.reasoning_effort, "reasoning effort"),
        preset=row.preset and _parse_enum(Preset, row.preset, "preset"),
        timeout=None if row.timeout_seconds is None else timedelta(seconds=row.timeout_seconds),
        fallbacks=tuple(row.fallbacks),
        structured_output=_parse_enum(StructuredOutput, row.structured_output, "structured output"),
        judges_doubts=None,
        is_capped=row.tenant_id is None and row._mapping.get("is_capped", False),
    )
    results = row._mapping.get("doubt_tests") or {}
    return replace(config, judges_doubts=results.get(config.model_digest))


def _parse_enum[Choice: StrEnum](kind: type[Choice], name: str, noun: str) -> Choice:
    """Parse an enum value. Raises `InvalidLLMConfig` if this release does not know it."""
    try:
        return kind(name)
    except ValueError as error:
        raise InvalidLLMConfig(
            Detail("%(name)s is not a known %(noun)s", name=name, noun=noun)
        ) from error


def _columns(config: LLMConfig) -> dict[str, Any]:
    timeout = config.timeout
    return to_row(
        config,
        llm_configs,
        but=("api_key_ciphertext", "created_at", "uses_platform"),
        tenant_id=config.tenant_id,
        provider=config.provider.value,
        model=str(config.model),
        temperature=None if config.temperature is None else float(config.temperature),
        reasoning_effort=config.reasoning_effort,
        preset=config.preset,
        timeout_seconds=None if timeout is None else timeout.total_seconds(),
        fallbacks=list(config.fallbacks),
        structured_output=config.structured_output.value,
    )
