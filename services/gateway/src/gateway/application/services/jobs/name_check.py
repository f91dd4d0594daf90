"""What jobs ask for by name, looked up before they are accepted."""

from collections.abc import Awaitable, Callable
from datetime import timedelta
from typing import TypeAlias

from gateway.application.dto.job_dto import JobDTO
from gateway.application.ttl_cache import TtlCache
from gateway.domain.entities.job import Pipeline
from llm_worker.application.ports.llm_settings import LLMSettingNames
from shared.kernel.errors import Invalid
from shared.kernel.ids import TenantId

_STAYS = timedelta(seconds=10)

LLMNamesLoader: TypeAlias = Callable[[TenantId], Awaitable[LLMSettingNames]]


class UnknownModel(Invalid):
    """There is no model of this name."""

    code = "unknown_llm_config"
    message = "There is no model of this name."


class UnknownTemplate(Invalid):
    """There is no published template of this name."""

    code = "unknown_prompt_template"
    message = "There is no published template of this name."


class JobNameChecker:
    """One for the process. What it remembers costs a job nothing; what it does not know it looks
    up anew, so that a name can be used as soon as it is there. One that has gone meanwhile is the
    worker's to find."""

    def __init__(self, read: LLMNamesLoader) -> None:
        self._names: TtlCache[TenantId, LLMSettingNames] = TtlCache(read, ttl=_STAYS)

    async def check(self, tenant_id: TenantId, dto: JobDTO) -> None:
        """Raises `UnknownModel`, `UnknownTemplate`; ``data['field']`` names the field."""
        if _unknown(dto, await self._names.get(tenant_id)) is None:
            return
        unknown = _unknown(dto, await self._names.get_newer(tenant_id, timedelta(0)))
        if unknown is not None:
            raise unknown


def _unknown(dto: JobDTO, names: LLMSettingNames) -> Invalid | None:
    if dto.config_name not in names.models:
        return UnknownModel(field="config_name")
    # the agents of the other pipeline have templates of their own
    if dto.pipeline is Pipeline.SINGLE and dto.template_name not in names.templates:
        return UnknownTemplate(field="template_name")
    return None
