"""Tenants' models, templates and agents, read together and remembered for a moment."""

import time
from collections import OrderedDict
from collections.abc import Callable, Sequence
from datetime import timedelta

from sqlalchemy import text

from llm_worker.application.ports.llm_settings import LLMSettingNames, TenantLLMSettings
from llm_worker.infrastructure.persistence.agent_config_repository import SqlAgentConfigRepository
from llm_worker.infrastructure.persistence.llm_config_repository import models_of
from llm_worker.infrastructure.persistence.prompt_template_repository import (
    SqlPromptTemplateRepository,
)
from llm_worker.infrastructure.price_list import prices_of
from shared.kernel.batcher import MAX_BATCH_SIZE, Batcher
from shared.kernel.ids import TenantId
from shared.persistence.database import Database
from shared.persistence.unit_of_work import Transaction
from shared.security.crypto import KeyRing

_NAMES = text(
    """
    SELECT ARRAY(SELECT name FROM llm_configs
                 WHERE tenant_id = :tenant OR tenant_id IS NULL) AS models,
           ARRAY(SELECT name FROM prompt_templates
                 WHERE active AND (tenant_id = :tenant OR tenant_id IS NULL)) AS templates
    """
)

CACHE_TTL = timedelta(seconds=3)
"""A change is to be seen within 5 s, and reading may take a moment itself."""
_WHILE_READING = timedelta(seconds=1)
"""How much longer, while somebody else reads: else all jobs would wait, and go on in a crowd."""
_MOST = 1024


class SqlLLMSettingsSource:
    """Keeps the promises of `Setups`."""

    def __init__(
        self, database: Database, keys: KeyRing, *, monotonic: Callable[[], float] = time.monotonic
    ) -> None:
        self._database = database
        self._keys = keys
        self._monotonic = monotonic
        self._known: OrderedDict[TenantId, tuple[float, TenantLLMSettings]] = OrderedDict()
        self._reads: Batcher[TenantId, None, TenantLLMSettings] = Batcher(
            self._read_once, small=MAX_BATCH_SIZE
        )

    async def of(self, tenant_id: TenantId, *, fresh: bool = False) -> TenantLLMSettings:
        known = None if fresh else self._known.get(tenant_id)
        if known is not None:
            until, setup = known
            if self._reads.is_busy(tenant_id):
                until += _WHILE_READING.total_seconds()
            if self._monotonic() < until:
                return setup
        return await self._reads.submit(tenant_id, None)

    async def _read_once(
        self, tenant_id: TenantId, wishes: Sequence[None]
    ) -> Sequence[TenantLLMSettings]:
        began = self._monotonic()
        setup = await self._read(tenant_id)
        self._known[tenant_id] = (began + CACHE_TTL.total_seconds(), setup)
        self._known.move_to_end(tenant_id)
        if len(self._known) > _MOST:
            self._known.popitem(last=False)
        return [setup] * len(wishes)

    async def _read(self, tenant_id: TenantId) -> TenantLLMSettings:
        async with Transaction(self._database, tenant_id) as tx:
            models, unusable = await models_of(tx.connection, tenant_id, self._keys)
            templates = await SqlPromptTemplateRepository(tx.connection, tenant_id).list()
            agents = await SqlAgentConfigRepository(tx.connection, tenant_id).list()
        return TenantLLMSettings(
            models=models,
            unusable=unusable,
            templates={template.name: template for template in templates},
            agents=agents,
            price_list=prices_of,
        )


async def load_setting_names(database: Database, tenant_id: TenantId) -> LLMSettingNames:
    """The names alone: who only asks whether something is there need not open any key."""
    async with Transaction(database, tenant_id) as tx:
        found = (await tx.connection.execute(_NAMES, {"tenant": tenant_id})).one()
    return LLMSettingNames(models=frozenset(found.models), templates=frozenset(found.templates))
