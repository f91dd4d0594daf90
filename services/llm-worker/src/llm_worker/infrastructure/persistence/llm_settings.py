"""A short-lived cache of tenants' models, templates and agents, loaded from PostgreSQL."""

import time
from collections import OrderedDict
from collections.abc import Callable, Sequence
from datetime import timedelta
from typing import NamedTuple

from sqlalchemy import select, text

from llm_worker.application.ports.llm_settings import LLMSettingNames, TenantLLMSettings
from llm_worker.infrastructure.persistence.agent_config_repository import SqlAgentConfigRepository
from llm_worker.infrastructure.persistence.doubt_tests import SqlDoubtTests
from llm_worker.infrastructure.persistence.llm_config_repository import load_llm_configs
from llm_worker.infrastructure.persistence.llm_usage import IS_CAPPED_SQL
from llm_worker.infrastructure.persistence.prompt_template_repository import (
    SqlPromptTemplateRepository,
)
from shared.kernel.batcher import MAX_BATCH_SIZE, Batcher
from shared.kernel.ids import TenantId
from shared.persistence.database import Database
from shared.persistence.driver.single_statement import SingleStatement
from shared.persistence.tables import tenants
from shared.persistence.unit_of_work import Transaction
from shared.security.crypto import DecryptionFailed, KeyRing

_NAMES = text(
    """
    SELECT ARRAY(SELECT name FROM llm_configs
                 WHERE tenant_id = :tenant OR tenant_id IS NULL) AS models,
           ARRAY(SELECT name FROM prompt_templates
                 WHERE active AND (tenant_id = :tenant OR tenant_id IS NULL)) AS templates,
           ARRAY(SELECT name FROM agent_configs
                 WHERE active AND (tenant_id = :tenant OR tenant_id IS NULL)) AS agents,
           (SELECT jsonb_agg(jsonb_build_array(name, version)) FROM prompt_templates t
            WHERE tenant_id = :tenant OR tenant_id IS NULL AND NOT EXISTS (
                SELECT FROM prompt_templates WHERE tenant_id = :tenant AND name = t.name)
           ) AS versions
    """
)

_STAMP = SingleStatement(
    "",
    f"""
    SELECT md5(string_agg(id || ' ' || xmin, ' ' ORDER BY id, CAST(xmin AS text)))
           || CAST({IS_CAPPED_SQL} AS text)
    FROM (
        SELECT id, xmin FROM llm_configs WHERE tenant_id = :tenant OR tenant_id IS NULL
        UNION ALL
        SELECT id, xmin FROM prompt_templates WHERE tenant_id = :tenant OR tenant_id IS NULL
        UNION ALL
        SELECT id, xmin FROM agent_configs WHERE tenant_id = :tenant OR tenant_id IS NULL
        UNION ALL
        SELECT tenant_id, xmin FROM llm_doubt_tests WHERE tenant_id = :tenant
        UNION ALL
        SELECT id, xmin FROM tenants WHERE id = :tenant
    ) AS versions
    """,  # noqa: S608 - a constant
)
"""Changes with every write to a row that the settings are read from, and when a cap is reached."""

CACHE_TTL = timedelta(seconds=3)
"""Changes must take effect within 5 s, including the time to reload."""
_STALE_WHILE_RELOADING = timedelta(seconds=1)
"""Extra time that stale settings are served during a reload, so that jobs do not all block."""
_MAX_TENANTS = 1024


class _Cached(NamedTuple):
    until: float
    stamp: str
    settings: TenantLLMSettings


class SqlLLMSettingsSource:
    """Implements `LLMSettingsSource` with a per-process cache."""

    def __init__(
        self, database: Database, keys: KeyRing, *, monotonic: Callable[[], float] = time.monotonic
    ) -> None:
        self._database = database
        self._keys = keys
        self._monotonic = monotonic
        self._cache: OrderedDict[TenantId, _Cached] = OrderedDict()
        self._reads: Batcher[TenantId, None, TenantLLMSettings] = Batcher(
            self._read_once, small=MAX_BATCH_SIZE
        )

    async def of(self, tenant_id: TenantId, *, fresh: bool = False) -> TenantLLMSettings:
        cached = None if fresh else self._cache.get(tenant_id)
        if cached is not None:
            until, _, settings = cached
            if self._reads.is_busy(tenant_id):
                until += _STALE_WHILE_RELOADING.total_seconds()
            if self._monotonic() < until:
                return settings
        return await self._reads.submit(tenant_id, None)

    async def _read_once(
        self, tenant_id: TenantId, requests: Sequence[None]
    ) -> Sequence[TenantLLMSettings]:
        started = self._monotonic()
        [(stamp,)] = await _STAMP.commit(self._database, tenant_id, {})
        old = self._cache.get(tenant_id)
        settings = old.settings if old and old.stamp == stamp else await self._read(tenant_id)
        self._cache[tenant_id] = _Cached(started + CACHE_TTL.total_seconds(), stamp, settings)
        self._cache.move_to_end(tenant_id)
        if len(self._cache) > _MAX_TENANTS:
            self._cache.popitem(last=False)
        return [settings] * len(requests)

    async def _read(self, tenant_id: TenantId) -> TenantLLMSettings:
        async with Transaction(self._database, tenant_id) as tx:
            models, unusable = await load_llm_configs(tx.connection, tenant_id, self._keys)
            templates = await SqlPromptTemplateRepository(tx.connection, tenant_id).list()
            agents = await SqlAgentConfigRepository(tx.connection, tenant_id).list()
            own_key = select(tenants.c.wrapped_key).where(tenants.c.id == tenant_id)
            wrapped_key = await tx.connection.scalar(own_key)
        return TenantLLMSettings(
            models=models,
            unusable=unusable,
            templates={template.name: template for template in templates},
            agents=agents,
            pseudonym_key=self._pseudonym_key(tenant_id, wrapped_key or b""),
            doubt_tests=SqlDoubtTests(self._database, tenant_id),
        )

    def _pseudonym_key(self, tenant_id: TenantId, wrapped_key: bytes) -> bytes:
        try:
            return self._keys.tenant(tenant_id, wrapped_key).derive_key("model pseudonyms")
        except DecryptionFailed:  # the platform's models answer without the tenant's key
            return tenant_id.bytes


async def load_setting_names(database: Database, tenant_id: TenantId) -> LLMSettingNames:
    """Return only the model, template and agent names, which needs no key decryption."""
    async with Transaction(database, tenant_id) as tx:
        found = (await tx.connection.execute(_NAMES, {"tenant": tenant_id})).one()
    return LLMSettingNames(
        models=frozenset(found.models),
        templates=frozenset(found.templates),
        agents=frozenset(found.agents),
        template_versions=frozenset((name, version) for name, version in found.versions or ()),
    )
