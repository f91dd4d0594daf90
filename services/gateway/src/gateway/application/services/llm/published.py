"""The use cases that prompt templates and agent configurations share."""

from abc import ABC, abstractmethod
from dataclasses import dataclass

from commerce_agent.application.queries.page import Page
from gateway.application.ports.llm_work import LLMSettingsUnitOfWork, LLMSettingsUnitOfWorkFactory
from gateway.application.services.llm.pagination import newest_first_key, paginate_by_key
from llm_worker.domain.entities.agent_config import AgentConfig
from llm_worker.domain.entities.prompt_template import PromptTemplate
from llm_worker.domain.repositories.published import PublishedRepository
from shared.kernel.ids import TenantId


@dataclass(frozen=True)
class PublishedSettings[Record: PromptTemplate | AgentConfig, *Key](ABC):
    """Management of versioned records.

    Reads prefer the tenant's published version to the platform's; writes create tenant versions. A
    tenant id of ``None`` addresses the platform's. An unknown key raises the record's `NotFound`.
    """

    open: LLMSettingsUnitOfWorkFactory

    @abstractmethod
    def _repository(self, work: LLMSettingsUnitOfWork) -> PublishedRepository[Record, *Key]: ...

    @abstractmethod
    def _sort_key(self, record: Record) -> str: ...

    async def list(
        self, tenant_id: TenantId | None, *, limit: int, cursor: str | None
    ) -> Page[Record]:
        """List the published version of each record, ordered by key."""
        async with self.open(tenant_id) as work:
            found = await self._repository(work).list()
        return paginate_by_key(found, self._sort_key, limit=limit, cursor=cursor)

    async def get(self, tenant_id: TenantId | None, *key: *Key) -> Record:
        """Return the published version."""
        async with self.open(tenant_id) as work:
            return await self._repository(work).get(*key)

    async def versions(
        self, tenant_id: TenantId | None, *key: *Key, limit: int, cursor: str | None
    ) -> Page[Record]:
        """List the tenant's versions, newest first, or the platform's if it has none."""
        async with self.open(tenant_id) as work:
            found = await self._repository(work).versions(*key)
        return paginate_by_key(
            found, lambda record: newest_first_key(record.version), limit=limit, cursor=cursor
        )

    async def publish(self, tenant_id: TenantId | None, *key: *Key, version: int) -> Record:
        """Publish one of the tenant's versions. Raises `VersionNotFound`."""
        async with self.open(tenant_id) as work:
            await self._repository(work).publish(*key, version=version)
            published = await self._repository(work).get(*key)
            await work.commit()
        return published

    async def roll_back(self, tenant_id: TenantId | None, *key: *Key) -> Record:
        """Publish the version before the current one. Raises `NoEarlierVersion`."""
        async with self.open(tenant_id) as work:
            await self._repository(work).roll_back(*key)
            published = await self._repository(work).get(*key)
            await work.commit()
        return published

    async def withdraw(self, tenant_id: TenantId | None, *key: *Key) -> None:
        """Unpublish the tenant's version, so that the platform's applies again."""
        async with self.open(tenant_id) as work:
            await self._repository(work).withdraw(*key)
            await work.commit()
