"""The versions of templates that jobs and batches are fixed to, from PostgreSQL."""

from collections.abc import Mapping
from datetime import timedelta
from uuid import UUID

from llm_worker.domain.entities.prompt_template import PromptTemplate
from llm_worker.infrastructure.persistence.llm_settings import CACHE_TTL
from llm_worker.infrastructure.persistence.prompt_template_repository import (
    SqlPromptTemplateRepository,
)
from shared.kernel.ids import TenantId
from shared.kernel.ttl_cache import TtlCache
from shared.persistence.database import Database
from shared.persistence.unit_of_work import Transaction

_CAPACITY = 256
_BATCH_TTL = timedelta(minutes=10)


class SqlTemplateVersions:
    """Implements `TemplateVersions` with a per-process cache."""

    def __init__(self, database: Database) -> None:
        self._database = database
        self._versions = TtlCache(self._read_version, ttl=CACHE_TTL, capacity=_CAPACITY)
        self._batches = TtlCache(self._read_batch, ttl=_BATCH_TTL, capacity=_CAPACITY)

    async def get(self, tenant_id: TenantId, name: str, version: int) -> PromptTemplate:
        return await self._versions.get((tenant_id, name, version))

    async def of_batch(self, tenant_id: TenantId, batch_id: UUID) -> Mapping[str, PromptTemplate]:
        return await self._batches.get((tenant_id, batch_id))

    async def _read_version(self, key: tuple[TenantId, str, int]) -> PromptTemplate:
        tenant_id, name, version = key
        async with Transaction(self._database, tenant_id) as tx:
            templates = SqlPromptTemplateRepository(tx.connection, tenant_id)
            return await templates.get_version(name, version)

    async def _read_batch(self, key: tuple[TenantId, UUID]) -> Mapping[str, PromptTemplate]:
        tenant_id, batch_id = key
        async with Transaction(self._database, tenant_id) as tx:
            found = await SqlPromptTemplateRepository(tx.connection, tenant_id).of_batch(batch_id)
        return {template.name: template for template in found}
