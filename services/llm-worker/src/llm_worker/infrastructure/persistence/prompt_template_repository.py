"""Prompt templates in PostgreSQL."""

from collections.abc import Sequence
from typing import Any
from uuid import UUID

from sqlalchemy import func, select

from llm_worker.domain.entities.prompt_template import PromptTemplate
from llm_worker.domain.repositories.prompt_template_repository import PromptTemplateNotFound
from llm_worker.domain.repositories.published import VersionNotFound
from llm_worker.infrastructure.persistence.published import Found, SqlPublishedRepository
from llm_worker.infrastructure.persistence.tables import prompt_templates
from shared.persistence.mapping import from_row, to_row
from shared.persistence.tables import job_batches


class SqlPromptTemplateRepository(SqlPublishedRepository[PromptTemplate, str]):
    """Implements `PromptTemplateRepository` within one transaction."""

    _table = prompt_templates
    _key_names = ("name",)

    async def get_version(self, name: str, version: int) -> PromptTemplate:
        for template in await self.versions(name):
            if template.version == version:
                return template
        raise VersionNotFound(version=version)

    async def published_ids(self) -> Sequence[UUID]:
        """Return the ids of the published versions, which a batch keeps."""
        return [row["id"] for row in await self._published()]

    async def of_batch(self, batch_id: UUID) -> Sequence[PromptTemplate]:
        """Return the versions that a batch has kept. One from before 0.8.0 has none."""
        kept = select(func.unnest(job_batches.c.template_ids)).where(
            job_batches.c.tenant_id == self._tenant_id, job_batches.c.id == batch_id
        )
        query = select(prompt_templates).where(prompt_templates.c.id.in_(kept))
        return self._load((await self._connection.execute(query)).mappings().all()).valid

    def _to_record(self, row: Found) -> PromptTemplate:
        return from_row(PromptTemplate, row)

    def _to_row(self, record: PromptTemplate) -> dict[str, Any]:
        return to_row(record, prompt_templates, but=("active", "created_at"))

    def _not_found(self, name: str) -> PromptTemplateNotFound:
        return PromptTemplateNotFound(f"There is no template named {name}")
