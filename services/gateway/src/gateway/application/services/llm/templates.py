"""Versioning, publishing and previewing of prompt templates."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from commerce_agent.application.queries.page import Page
from commerce_agent.domain.services.optimistic_lock import expect_version
from gateway.application.ports.llm_work import LLMSettingsUnitOfWork, LLMSettingsUnitOfWorkFactory
from gateway.application.services.llm.pagination import newest_first_key, paginate_by_key
from llm_worker.domain.entities.prompt_template import PromptTemplate
from llm_worker.domain.repositories.prompt_template_repository import PromptTemplateNotFound
from shared.kernel.errors import Conflict
from shared.kernel.ids import TenantId


class PromptTemplateExists(Conflict):
    code = "prompt_template_exists"
    message = "You already have a template with this name. Update it to save a new version."


@dataclass(frozen=True, slots=True)
class PromptTemplates:
    """Management of prompt templates.

    Reads prefer the tenant's published version to the platform's; writes create tenant versions. A
    tenant id of ``None`` addresses the platform's. Methods that take a name raise
    `PromptTemplateNotFound`.
    """

    open: LLMSettingsUnitOfWorkFactory

    async def list(
        self, tenant_id: TenantId | None, *, limit: int, cursor: str | None
    ) -> Page[PromptTemplate]:
        """List the published version of each template, ordered by name."""
        async with self.open(tenant_id) as work:
            found = await work.templates.list()
        return paginate_by_key(found, lambda template: template.name, limit=limit, cursor=cursor)

    async def get(self, tenant_id: TenantId | None, name: str) -> PromptTemplate:
        """Return the published version."""
        async with self.open(tenant_id) as work:
            return await work.templates.get(name)

    async def versions(
        self, tenant_id: TenantId | None, name: str, *, limit: int, cursor: str | None
    ) -> Page[PromptTemplate]:
        """List the tenant's versions, newest first, or the platform's if it has none."""
        async with self.open(tenant_id) as work:
            found = await work.templates.versions(name)
        return paginate_by_key(
            found, lambda template: newest_first_key(template.version), limit=limit, cursor=cursor
        )

    async def create(
        self, tenant_id: TenantId | None, name: str, *, body: str, description: str, publish: bool
    ) -> PromptTemplate:
        """Create the tenant's first version of a template. The platform may have the same name.

        Raises:
            PromptTemplateExists: the tenant already has a template of this name.
            InvalidTemplate, InvalidPromptTemplate: the template is invalid.
        """
        template = PromptTemplate(
            name=name, body=body, description=description, tenant_id=tenant_id
        )
        async with self.open(tenant_id) as work:
            if await _newest_own(work, tenant_id, name) is not None:
                raise PromptTemplateExists
            saved = await work.templates.save(template, publish=publish)
            await work.commit()
        return saved

    async def update(
        self,
        tenant_id: TenantId | None,
        name: str,
        *,
        body: str,
        description: str,
        publish: bool,
        expected_version: int | None,
    ) -> PromptTemplate:
        """Save a new version of a template.

        Raises:
            VersionConflict: the published version is not ``expected_version``.
            InvalidTemplate, InvalidPromptTemplate: the template is invalid.
        """
        template = PromptTemplate(
            name=name, body=body, description=description, tenant_id=tenant_id
        )
        async with self.open(tenant_id) as work:
            if expected_version is not None:
                expect_version((await work.templates.get(name)).version, expected_version)
            saved = await work.templates.save(template, publish=publish)
            await work.commit()
        return saved

    async def publish(self, tenant_id: TenantId | None, name: str, version: int) -> PromptTemplate:
        """Publish one of the tenant's versions. Raises `VersionNotFound`."""
        async with self.open(tenant_id) as work:
            await work.templates.publish(name, version)
            published = await work.templates.get(name)
            await work.commit()
        return published

    async def roll_back(self, tenant_id: TenantId | None, name: str) -> PromptTemplate:
        """Publish the version before the current one. Raises `NoEarlierVersion`."""
        async with self.open(tenant_id) as work:
            await work.templates.roll_back(name)
            published = await work.templates.get(name)
            await work.commit()
        return published

    async def withdraw(self, tenant_id: TenantId | None, name: str) -> None:
        """Unpublish the tenant's version, so that the platform's applies again."""
        async with self.open(tenant_id) as work:
            await work.templates.withdraw(name)
            await work.commit()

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
