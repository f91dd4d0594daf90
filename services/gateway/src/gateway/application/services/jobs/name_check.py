"""Validation of a job's model and template names before it is accepted."""

from collections.abc import Awaitable, Callable
from datetime import timedelta
from typing import TypeAlias

from gateway.application.dto.job_dto import JobDTO
from gateway.application.ttl_cache import TtlCache
from gateway.domain.entities.job import Pipeline
from llm_worker.application.ports.llm_settings import LLMSettingNames
from shared.kernel.errors import Invalid
from shared.kernel.ids import TenantId

_CACHE_TTL = timedelta(seconds=10)

LLMNamesLoader: TypeAlias = Callable[[TenantId], Awaitable[LLMSettingNames]]


class UnknownModel(Invalid):
    code = "unknown_llm_config"
    message = "There is no model of this name."


class UnknownTemplate(Invalid):
    code = "unknown_prompt_template"
    message = "There is no published template of this name."


class JobNameChecker:
    """Per-process name check with a cache.

    A miss reloads, so a new name works at once. A name that was deleted meanwhile is caught by the
    worker.
    """

    def __init__(self, read: LLMNamesLoader) -> None:
        self._names: TtlCache[TenantId, LLMSettingNames] = TtlCache(read, ttl=_CACHE_TTL)

    async def check(self, tenant_id: TenantId, dto: JobDTO) -> None:
        """Raise `UnknownModel` or `UnknownTemplate`; ``data['field']`` names the field."""
        if _unknown(dto, await self._names.get(tenant_id)) is None:
            return
        unknown = _unknown(dto, await self._names.get_newer(tenant_id, timedelta(0)))
        if unknown is not None:
            raise unknown


def _unknown(dto: JobDTO, names: LLMSettingNames) -> Invalid | None:
    if dto.config_name not in names.models:
        return UnknownModel(field="config_name")
    # in the multi-agent pipeline each agent has its own template
    if dto.pipeline is Pipeline.SINGLE and dto.template_name not in names.templates:
        return UnknownTemplate(field="template_name")
    return None
