"""Checks of the model configurations: invalid rows, retired models and unknown prices."""

from collections import defaultdict
from collections.abc import AsyncIterator, Iterator
from datetime import date
from importlib.util import find_spec

from pydantic import SecretStr
from sqlalchemy import select
from sqlalchemy.exc import SQLAlchemyError
from sqlalchemy.ext.asyncio import AsyncConnection

from ai_platform.doctor.report import Finding, name_some, note, ok
from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.domain.services.known_models import service_of, successor_of
from llm_worker.infrastructure.persistence.agent_config_repository import SqlAgentConfigRepository
from llm_worker.infrastructure.persistence.invalid_rows import Loaded
from llm_worker.infrastructure.persistence.llm_config_repository import inspect_own_configs
from llm_worker.infrastructure.persistence.prompt_template_repository import (
    SqlPromptTemplateRepository,
)
from llm_worker.infrastructure.price_list import is_deprecated, prices_of, retires_on
from shared.config.settings import DatabaseSettings
from shared.health.models import RETIREMENT_ADVICE
from shared.kernel.clock import utc_now
from shared.kernel.errors import DomainError
from shared.kernel.ids import TenantId
from shared.persistence.database import SystemRole, UnsafeRole, open_database, system_transaction
from shared.persistence.tables import tenants
from shared.persistence.unit_of_work import Transaction

_SUBJECT = "Models"


async def check_models(url: str) -> AsyncIterator[Finding]:
    """Look at every active configuration, of the platform and of each shop."""
    if find_spec("genai_prices") is None:  # the messenger's image
        yield note(_SUBJECT, "not checked: run doctor where the gateway or a worker is installed")
        return
    try:
        owners = await _inspect_all(url)
    except DomainError, UnsafeRole, SQLAlchemyError, OSError, ValueError:
        yield note(_SUBJECT, "not checked: the database or its schema is not ready")
        return
    today = utc_now().date()
    configs = [(owner, config) for owner, rows in owners for config in rows.valid]
    alike: dict[tuple[str, str, str], list[str]] = defaultdict(list)
    for owner, config in configs:
        for problem in problems_of(config, today):
            alike[config.name, str(config.model), problem].append(owner)
    findings = [
        note(
            _SUBJECT,
            f"the row {row.name} of {owner} in {row.table} is invalid and cannot be used"
            f" until you correct or delete it: {row.reason}",
        )
        for owner, rows in owners
        for row in rows.invalid
    ] + [
        note(_SUBJECT, f"{name} of {name_some(users)} uses {model}, {problem}")
        for (name, model, problem), users in alike.items()
    ]
    for finding in findings or [ok(_SUBJECT, f"{len(configs)} active, all current and priced")]:
        yield finding


def problems_of(config: LLMConfig, today: date) -> Iterator[str]:
    """Yield what is wrong with a configuration's model, and what to do."""
    advice = f"choose another with PUT /v1/llm-configs/{config.name}"
    service = service_of(config.provider, config.preset, config.base_url)
    if successor := successor_of(service, str(config.model)):
        advice += f", such as {successor}"
    end = retires_on(config)
    if end is not None and end <= today:
        yield f"which was retired on {end}: {advice}"
    elif end is not None and end <= today + RETIREMENT_ADVICE:
        yield f"which will be retired on {end}: {advice}"
    elif end is None and is_deprecated(config):
        yield f"which is deprecated and may be retired already: {advice}"
    if not prices_of(config).is_known:
        yield (
            "whose price is unknown, so costs and budgets leave it out: set price_in_per_million"
            " and price_out_per_million (0 for a server of your own)"
        )


async def _inspect_all(url: str) -> list[tuple[str, Loaded[LLMConfig]]]:
    """Return each owner's name and rows; row security allows one shop at a time."""
    async with open_database(DatabaseSettings(database_url=SecretStr(url))) as database:
        async with system_transaction(database, SystemRole.OPERATOR) as connection:
            platform = await _inspect(connection, None)
            shops = (await connection.execute(select(tenants.c.id, tenants.c.name))).all()
        found = [("the platform", platform)]
        for shop in shops:
            async with Transaction(database, TenantId(shop.id)) as tx:
                configs, invalid = await _inspect(tx.connection, tx.tenant_id)
            own = [row for row in invalid if row not in platform.invalid]
            found.append((f'the shop "{shop.name}"', Loaded(configs, own)))
    return found


async def _inspect(connection: AsyncConnection, tenant_id: TenantId | None) -> Loaded[LLMConfig]:
    """Return the owner's models, and the invalid models, templates and agents that it reads."""
    configs, invalid = await inspect_own_configs(connection, tenant_id)
    templates = await SqlPromptTemplateRepository(connection, tenant_id).inspect()
    agents = await SqlAgentConfigRepository(connection, tenant_id).inspect()
    return Loaded(configs, [*invalid, *templates.invalid, *agents.invalid])
