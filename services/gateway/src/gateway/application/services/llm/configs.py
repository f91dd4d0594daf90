"""A shop's model configurations, their circuit breakers, and the model that checks replies."""

import asyncio
from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import timedelta
from typing import Final

from commerce_agent.application.queries.page import Page
from commerce_agent.application.services.tenants import TenantService
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.optimistic_lock import expect_version
from gateway.application.ports.llm_work import (
    LLMSettingsUnitOfWork,
    LLMSettingsUnitOfWorkFactory,
    LLMUnitOfWorkFactory,
)
from gateway.application.services.llm.pagination import newest_first_key, paginate_by_key
from llm_worker.application.probe import ProbeOutcome
from llm_worker.domain.entities.llm_config import KeyNotAllowed, LLMConfig
from llm_worker.domain.repositories.llm_config_repository import LLMConfigNotFound, LLMConfigVersion
from llm_worker.domain.value_objects.provider import ProviderType
from llm_worker.interface.handlers import probe_handler
from shared.breakers import read_snapshots
from shared.cache.port import Cache
from shared.kernel.errors import Conflict, Detail, Invalid, Unavailable
from shared.kernel.ids import TenantId, new_id
from shared.kernel.json_codec import decode_json
from shared.kernel.tasks import Queue, Task

_STATES: Final = ("unused", "closed", "half_open", "open")
"""From best to worst. ``unused``: no running worker has called the model."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ModelBreaker:
    """A model's worst state among the workers. Counts are left out: tenants may share a key."""

    config_name: str
    model: str
    state: str
    cause: str | None
    retry_in_seconds: float | None


async def breakers_of(cache: Cache, configs: Iterable[LLMConfig]) -> list[ModelBreaker]:
    """Return the state of each of these models."""
    snapshots = [each for worker in await read_snapshots(cache) for each in worker.breakers]
    found = []
    for config in configs:
        own = [each for each in snapshots if each.name.startswith(config.breaker_prefix)]
        worst = max(own, key=lambda each: _STATES.index(each.state), default=None)
        found.append(
            ModelBreaker(
                config_name=config.name,
                model=str(config.model),
                state=worst.state if worst else "unused",
                cause=worst.cause if worst and worst.state != "closed" else None,
                retry_in_seconds=worst.retry_in_seconds if worst else None,
            )
        )
    return found


PROBE_TIMEOUT = timedelta(seconds=30)
_POLL_INTERVAL = timedelta(seconds=0.5)
"""Interval for polling the cache, in case the pub/sub message with the result is lost."""


class LLMConfigExists(Conflict):
    code = "llm_config_exists"
    message = "You already have a model with this name. Update it to save a new version."


class ProbeTimedOut(Unavailable):
    code = "llm_probe_unanswered"
    message = "No worker tested the model within 30 s."


LLMConfigBuilder = Callable[[LLMConfig | None], LLMConfig]
"""Builds a configuration, reusing the API key of the given one."""


@dataclass(frozen=True, slots=True)
class LLMConfigs:
    """Management of LLM configurations.

    Reads prefer the tenant's model to the platform's of the same name; writes create tenant
    versions. A tenant id of ``None`` addresses the platform's. Methods that take a name raise
    `LLMConfigNotFound`.
    """

    open: LLMSettingsUnitOfWorkFactory
    open_for_tenant: LLMUnitOfWorkFactory
    cache: Cache

    async def list(
        self, tenant_id: TenantId | None, *, inactive: bool, limit: int, cursor: str | None
    ) -> Page[LLMConfig]:
        """List the models available to the tenant by name; ``inactive`` adds deactivated ones."""
        async with self.open(tenant_id) as work:
            found = await work.models.list(inactive=inactive)
        return paginate_by_key(found, lambda config: config.name, limit=limit, cursor=cursor)

    async def breakers(self, tenant_id: TenantId) -> Sequence[ModelBreaker]:
        """Return the circuit breaker state of each active model."""
        async with self.open(tenant_id) as work:
            configs = await work.models.list(inactive=False)
        return await breakers_of(self.cache, configs)

    async def get(self, tenant_id: TenantId | None, name: str) -> LLMConfig:
        """Return the active configuration of this name."""
        async with self.open(tenant_id) as work:
            return await work.models.get(name)

    async def versions(
        self, tenant_id: TenantId | None, name: str, *, limit: int, cursor: str | None
    ) -> Page[LLMConfigVersion]:
        """List the tenant's versions, newest first, or the platform's if it has none."""
        async with self.open(tenant_id) as work:
            found = await work.models.versions(name)
        return paginate_by_key(
            found, lambda saved: newest_first_key(saved.version), limit=limit, cursor=cursor
        )

    async def create(self, tenant_id: TenantId | None, config: LLMConfig) -> LLMConfig:
        """Create a tenant's model, which overrides any platform model of the same name.

        Raises:
            LLMConfigExists: the tenant has an active one by that name.
        """
        async with self.open(tenant_id) as work:
            if await _find_own(work, tenant_id, config.name) is not None:
                raise LLMConfigExists
            return await _save(work, config)

    async def update(
        self,
        tenant_id: TenantId | None,
        name: str,
        config: LLMConfigBuilder,
        *,
        expected_version: int | None,
    ) -> LLMConfig:
        """Save a new version of a model.

        The current API key is reused only if the provider and base URL are unchanged: a caller who
        may edit a model must not be able to send its key elsewhere.

        Raises:
            VersionConflict: the active version is not ``expected_version``.
            KeyNotAllowed, InvalidLLMConfig: the configuration is invalid.
        """
        async with self.open(tenant_id) as work:
            if expected_version is not None:
                expect_version((await work.models.get(name)).version, expected_version)
            current = await _find_own(work, tenant_id, name)
            changed = config(current)
            if current is not None and not _same_address(current, changed):
                changed = config(None)
            return await _save(work, changed)

    async def deactivate(
        self, tenant_id: TenantId | None, name: str, *, use_platform: bool = False
    ) -> None:
        """Deactivate the tenant's model. Only ``use_platform`` lets the platform's apply again."""
        async with self.open(tenant_id) as work:
            await work.models.deactivate(name, use_platform=use_platform)
            await work.commit()

    async def test(self, tenant_id: TenantId, name: str) -> ProbeOutcome:
        """Test a model by having a worker send it one short prompt.

        Raises:
            ProbeTimedOut: no result arrived within 30 s.
        """
        probe_id = str(new_id())
        topic = probe_handler.topic(probe_id)
        async with self.cache.subscribe(topic) as subscription:
            async with self.open_for_tenant(tenant_id) as work:
                await work.models.get(name)
                payload = {"config": name, "id": probe_id}
                await work.enqueue(
                    Task(
                        queue=Queue.AI_TASKS,
                        kind=probe_handler.KIND,
                        key=probe_id,
                        payload=payload,
                        priority=10,
                    )
                )
                await work.commit()
            try:
                async with asyncio.timeout(PROBE_TIMEOUT.total_seconds()):
                    while True:
                        result = await subscription.next(_POLL_INTERVAL) or await self.cache.get(
                            topic
                        )
                        if result is not None:
                            return ProbeOutcome(**decode_json(result))
            except TimeoutError as error:
                raise ProbeTimedOut from error


async def _find_own(
    work: LLMSettingsUnitOfWork, tenant_id: TenantId | None, name: str
) -> LLMConfig | None:
    """Return the tenant's own active model of this name. An invalid row may be replaced."""
    try:
        current = await work.models.get(name)
    except LLMConfigNotFound, Invalid, KeyNotAllowed:
        return None
    return current if current.tenant_id == tenant_id else None


async def _save(work: LLMSettingsUnitOfWork, config: LLMConfig) -> LLMConfig:
    version = await work.models.save(config)
    judges_doubts = (await work.models.get(config.name)).judges_doubts if config.active else None
    await work.commit()
    return replace(config, version=version, judges_doubts=judges_doubts)


def _same_address(one: LLMConfig, other: LLMConfig) -> bool:
    return (one.provider, one.base_url) == (other.provider, other.base_url)


class UnknownModel(Invalid):
    code = "unknown_model"
    message = "No active model has this name."


class BadCheckingModel(Invalid):
    code = "bad_checking_model"
    message = "This model cannot check replies."


async def checking_model_in_effect(models: LLMConfigs, tenant: Tenant) -> str | None:
    """Return the configuration that checks replies. The chat model replaces a deactivated one."""
    for name in (tenant.checker, tenant.llm_config_name) if tenant.checker else ():
        with suppress(LLMConfigNotFound, Invalid, KeyNotAllowed):
            config = await models.get(tenant.id, name)
            return None if config.provider is ProviderType.OFFLINE else name
    return None


async def choose_checking_model(
    tenants: TenantService, models: LLMConfigs, tenant_id: TenantId, name: str | None
) -> None:
    """Switch the check on with the named model configuration, or off with ``None``.

    Raises:
        BadCheckingModel: the shop has no such active model, or it is the offline model.
    """
    if name is not None:
        config = await require_model(models, tenant_id, name, BadCheckingModel)
        if not config.provider.is_remote:
            raise BadCheckingModel("The offline demo model cannot check replies.")
    await tenants.set_checking_model(tenant_id, name)


async def require_model(
    models: LLMConfigs, tenant_id: TenantId, name: str, error: type[Invalid] = UnknownModel
) -> LLMConfig:
    """Return the active model that a setting names, or raise ``error``."""
    try:
        return await models.get(tenant_id, name)
    except LLMConfigNotFound as cause:
        raise error(Detail("There is no active model named %(name)s.", name=name)) from cause
