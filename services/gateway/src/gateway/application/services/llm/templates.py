"""Versioning, publishing and previewing of prompt templates."""

from collections.abc import Mapping
from typing import Any

from commerce_agent.domain.services.optimistic_lock import expect_version
from gateway.application.ports.llm_work import LLMSettingsUnitOfWork
from gateway.application.services.llm.published import PublishedSettings
from llm_worker.domain.entities.prompt_template import PromptTemplate
from llm_worker.domain.repositories.prompt_template_repository import (
    PromptTemplateNotFound,
    PromptTemplateRepository,
)
from shared.kernel.errors import Conflict
from shared.kernel.ids import TenantId


class PromptTemplateExists(Conflict):
    code = "prompt_template_exists"
    message = "You already have a template with this name. Update it to save a new version."


class PromptTemplates(PublishedSettings[PromptTemplate, str]):
    """Prompt templates, by name."""

    def _repository(self, work: LLMSettingsUnitOfWork) -> PromptTemplateRepository:
        return work.templates

    def _sort_key(self, record: PromptTemplate) -> str:
        return record.name

    async def create(self, template: PromptTemplate, *, publish: bool) -> PromptTemplate:
        """Create the tenant's first version of a template. The platform may have the same name.

        Raises:
            PromptTemplateExists: the tenant already has a template of this name.
        """
        async with self.open(template.tenant_id) as work:
            if await _newest_own(work, template.tenant_id, template.name) is not None:
                raise PromptTemplateExists
            saved = await work.templates.save(template, publish=publish)
            await work.commit()
        return saved

    async def update(
        self, template: PromptTemplate, *, publish: bool, expected_version: int | None
    ) -> PromptTemplate:
        """Save a new version of a template.

        Raises:
            VersionConflict: the published version is not ``expected_version``.
        """
        async with self.open(template.tenant_id) as work:
            if expected_version is not None:
                expect_version((await work.templates.get(template.name)).version, expected_version)
            saved = await work.templates.save(template, publish=publish)
            await work.commit()
        return saved

    async def render(
        self,
        tenant_id: TenantId | None,
        name: str,
        variables: Mapping[str, Any],
        *,
        version: int | None,
    ) -> str:
        """Render the prompt as it would be for a job with these variables.

        Raises:
            VersionNotFound: there is no such version.
            TemplateValuesMissing, TemplateValueInvalid, RenderedTooLong: as the job would fail.
        """
        async with self.open(tenant_id) as work:
            template = await (
                work.templates.get(name)
                if version is None
                else work.templates.get_version(name, version)
            )
        return template.render(variables)


async def _newest_own(
    work: LLMSettingsUnitOfWork, tenant_id: TenantId | None, name: str
) -> PromptTemplate | None:
    try:
        newest = (await work.templates.versions(name))[0]
    except PromptTemplateNotFound:
        return None
    return newest if newest.tenant_id == tenant_id else None
