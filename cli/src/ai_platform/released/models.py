"""Functions and methods on models that the platform no longer uses."""

from collections.abc import Sequence

import httpx2
from sqlalchemy.ext.asyncio import AsyncConnection

from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.domain.value_objects.provider import ProviderType
from llm_worker.infrastructure.llm.providers.bounded_transport import BoundedTransport
from llm_worker.infrastructure.persistence.llm_config_repository import inspect_own_configs
from shared.kernel.ids import TenantId


def _is_openai_compatible(self: ProviderType) -> bool:
    return self is ProviderType.OPENAI_COMPATIBLE


is_openai_compatible = property(_is_openai_compatible)


async def own_configs_without_keys(
    connection: AsyncConnection, tenant_id: TenantId | None
) -> list[LLMConfig]:
    """Return the valid models of `inspect_own_configs`."""
    return (await inspect_own_configs(connection, tenant_id)).valid


async def post(
    self: BoundedTransport, address: str, headers: Sequence[tuple[str, str]], body: bytes
) -> bytes:
    request = httpx2.Request("POST", address, headers=list(headers), content=body)
    response = await self.handle_async_request(request)
    response.request = request
    await response.aread()
    return response.raise_for_status().content


MAX_HISTORY_MESSAGES = 50
"""How much of a job's history an agent received. It now receives all of it."""
