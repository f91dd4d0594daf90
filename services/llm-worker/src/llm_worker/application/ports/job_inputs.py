"""Ports for what a job refers to: its files, and fixed versions of templates."""

from collections.abc import Mapping
from typing import Protocol
from uuid import UUID

from llm_worker.domain.entities.prompt_template import PromptTemplate
from llm_worker.domain.value_objects.job_options import JobOptions
from shared.kernel.ids import TenantId


class JobFiles(Protocol):
    async def load(self, tenant_id: TenantId, options: JobOptions) -> JobOptions:
        """Return the options with the content of each stored file in its message.

        Raises:
            JobFileMissing: a file is gone.
            Unavailable: the media store cannot be reached.
        """
        ...


class TemplateVersions(Protocol):
    async def get(self, tenant_id: TenantId, name: str, version: int) -> PromptTemplate:
        """Return a version, published or not. Raises `NotFound`."""
        ...

    async def of_batch(self, tenant_id: TenantId, batch_id: UUID) -> Mapping[str, PromptTemplate]:
        """Return the templates that were published when the batch was created, by name."""
        ...
