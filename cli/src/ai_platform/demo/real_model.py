"""The real model that ``up --real-model`` gives the demo shops for one run.

It is a copy of a built-in configuration under a name of its own. The name tells a later start which
shops the flag has switched, so a model that was chosen in the console is never changed.
"""

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from typing import Final
from uuid import UUID

from sqlalchemy import text

from ai_platform.embedded import credentials as stored
from ai_platform.embedded.data_dir import DataDir
from ai_platform.errors import CommandFailed
from llm_worker.domain.repositories.llm_config_repository import LLMConfigNotFound
from llm_worker.infrastructure.persistence.llm_config_repository import SqlLLMConfigRepository
from shared.kernel.clock import utc_now
from shared.kernel.errors import NotFound
from shared.kernel.ids import TenantId
from shared.persistence.database import Database, SystemRole, system_transaction
from shared.persistence.unit_of_work import Transaction
lazy from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork

CONFIG_NAME: Final = "demo-real-model"
_OFFLINE: Final = "offline"
_BUILT_IN: Final = ("default-fast", "claude-fast")
"""Each provider's small model. The first whose key is set is used."""
_MODEL = text("SELECT llm_config_name FROM tenants WHERE id = :tenant")


async def offer_real_model(database: Database, environment: Mapping[str, str]) -> str:
    """Save the configuration, which names the key's variable and not the key. Return its model.

    Raises:
        CommandFailed: no provider's key is set.
    """
    async with system_transaction(database, SystemRole.OPERATOR) as connection:
        configs = SqlLLMConfigRepository(connection, None, None)
        by_name = {config.name: config for config in await configs.list()}
        for name in _BUILT_IN:
            config = by_name.get(name)
            if config is not None and environment.get(config.api_key_env or ""):
                await configs.save(replace(config, name=CONFIG_NAME))
                return str(config.model)
    raise CommandFailed("--real-model needs OPENAI_API_KEY or ANTHROPIC_API_KEY. Set one of them")


async def use_real_model(data_dir: DataDir, database: Database) -> None:
    """Give the offered model to the demo shops that have the offline one."""
    await _switch_shops(data_dir, database, old=_OFFLINE, new=CONFIG_NAME)


async def withdraw_real_model(data_dir: DataDir, database: Database) -> None:
    """Undo an earlier ``--real-model``. Call it before a worker runs, so that nothing is spent.

    The configuration is switched off last, so the next start finishes an interrupted call.
    """
    try:
        async with system_transaction(database, SystemRole.OPERATOR) as connection:
            await SqlLLMConfigRepository(connection, None, None).get(CONFIG_NAME)
    except LLMConfigNotFound:
        return

    await _switch_shops(data_dir, database, old=CONFIG_NAME, new=_OFFLINE)
    async with system_transaction(database, SystemRole.OPERATOR) as connection:
        await SqlLLMConfigRepository(connection, None, None).deactivate(CONFIG_NAME)


async def chosen_models(data_dir: DataDir, database: Database) -> dict[str, str]:
    """Return the models that were chosen for demo shops in the console, by the shop's slug."""
    chosen = {}
    for demo in stored.load_demos(data_dir):
        tenant_id = TenantId(UUID(demo.tenant_id))
        async with Transaction(database, tenant_id) as tx:
            name = await tx.connection.scalar(_MODEL, {"tenant": tenant_id})
        if name not in (None, _OFFLINE, CONFIG_NAME):
            chosen[demo.tenant_slug] = name
    return chosen


async def _switch_shops(data_dir: DataDir, database: Database, *, old: str, new: str) -> None:
    for demo in stored.load_demos(data_dir):
        tenant_id = TenantId(UUID(demo.tenant_id))
        with suppress(NotFound):  # the database is newer than the data directory
            async with SqlUnitOfWork(database, tenant_id) as uow:
                tenant = await uow.tenants.get(tenant_id)
                if tenant.llm_config_name == old:
                    tenant.update(at=utc_now(), llm_config_name=new)
                    await uow.commit()
