"""Prompt templates in PostgreSQL."""

import builtins
from collections.abc import Sequence
from uuid import UUID

from sqlalchemy import func, select
from sqlalchemy.ext.asyncio import AsyncConnection

from llm_worker.domain.entities.prompt_template import PromptTemplate
from llm_worker.domain.repositories.prompt_template_repository import PromptTemplateNotFound
from llm_worker.domain.repositories.published import PlatformRowsAreReadOnly, VersionNotFound
from llm_worker.infrastructure.persistence.invalid_rows import Loaded, load_rows
from llm_worker.infrastructure.persistence.published import Found, PublishedRows
from llm_worker.infrastructure.persistence.tables import prompt_templates
from shared.kernel.ids import TenantId
from shared.persistence.mapping import from_row, to_row
from shared.persistence.tables import job_batches


class SqlPromptTemplateRepository:
    """Implements `PromptTemplateRepository` within one transaction."""

    def __init__(self, connection: AsyncConnection, tenant_id: TenantId | None) -> None:
        self._connection = connection
        self._tenant_id = tenant_id
        self._rows = PublishedRows(connection, prompt_templates, tenant_id, ["name"])

    async def get(self, name: str) -> PromptTemplate:
        found = await self._rows.published(name=name)
        if not found:
            raise _not_found(name)
        return _entity(found[0])

    async def get_version(self, name: str, version: int) -> PromptTemplate:
        for template in await self.versions(name):
            if template.version == version:
                return template
        raise VersionNotFound(version=version)

    async def list(self) -> builtins.list[PromptTemplate]:
        return (await self.inspect()).valid

    async def published_ids(self) -> Sequence[UUID]:
        """Return the ids of the published versions, which a batch keeps."""
        return [row["id"] for row in await self._rows.published()]

    async def of_batch(self, batch_id: UUID) -> Sequence[PromptTemplate]:
        """Return the versions that a batch has kept. One from before 0.8.0 has none."""
        kept = select(func.unnest(job_batches.c.template_ids)).where(
            job_batches.c.tenant_id == self._tenant_id, job_batches.c.id == batch_id
        )
        query = select(prompt_templates).where(prompt_templates.c.id.in_(kept))
        return _load((await self._connection.execute(query)).mappings().all()).valid

    async def inspect(self) -> Loaded[PromptTemplate]:
        """Return the published rows, valid and invalid."""
        return _load(await self._rows.published())

    async def versions(self, name: str) -> Sequence[PromptTemplate]:
        found = await self._rows.versions({"name": name})
        if not found:
            raise _not_found(name)
        return _load(found).valid

    async def save(self, template: PromptTemplate, *, publish: bool = True) -> PromptTemplate:
        if template.tenant_id != self._tenant_id:
            raise PlatformRowsAreReadOnly
        values = to_row(template, prompt_templates, but=("name", "active", "created_at"))
        return _entity(await self._rows.add({"name": template.name}, values, publish=publish))

    async def publish(self, name: str, version: int) -> None:
        await self._rows.publish({"name": name}, version)

    async def roll_back(self, name: str) -> int:
        version = await self._rows.roll_back({"name": name})
        if version is None:
            raise _not_found(name)
        return version

    async def withdraw(self, name: str) -> None:
        if not await self._rows.withdraw({"name": name}):
            raise _not_found(name)


def _not_found(name: str) -> PromptTemplateNotFound:
    return PromptTemplateNotFound(f"There is no template named {name}")


def _load(rows: Sequence[Found]) -> Loaded[PromptTemplate]:
    return load_rows(prompt_templates.name, ((row["name"], row) for row in rows), _entity)


def _entity(row: Found) -> PromptTemplate:
    return from_row(PromptTemplate, row)
