"""Checks of the model configurations: retired models and unknown prices."""

from collections.abc import AsyncIterator, Iterator
from datetime import date, timedelta
from importlib.util import find_spec

from pydantic import SecretStr
from sqlalchemy import select
from sqlalchemy.exc import SQLAlchemyError

from ai_platform.doctor.report import Finding, note, ok
from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.infrastructure.persistence.llm_config_repository import own_configs_without_keys
from llm_worker.infrastructure.price_list import is_deprecated, prices_of, retires_on
from shared.config.settings import DatabaseSettings
from shared.kernel.clock import utc_now
from shared.kernel.errors import DomainError
from shared.kernel.ids import TenantId
from shared.persistence.database import SystemRole, UnsafeRole, open_database, system_transaction
from shared.persistence.tables import tenants
from shared.persistence.unit_of_work import Transaction

_SUBJECT = "Models"
_WARN_BEFORE = timedelta(days=90)


async def check_models(url: str) -> AsyncIterator[Finding]:
    """Look at every active configuration, of the platform and of each shop."""
    if find_spec("genai_prices") is None:  # the messenger's image
        yield note(_SUBJECT, "not checked: run doctor where the gateway or a worker is installed")
        return
    try:
        configs = await _active_configs(url)
    except (DomainError, UnsafeRole, SQLAlchemyError, OSError, ValueError):
        yield note(_SUBJECT, "not checked: the database or its schema is not ready")
        return
    today = utc_now().date()
    findings = [
        note(_SUBJECT, f"{config.name} of {owner} uses {config.model}, {problem}")
        for owner, config in configs
        for problem in problems_of(config, today)
    ]
    for finding in findings or [ok(_SUBJECT, f"{len(configs)} active, all current and priced")]:
        yield finding


def problems_of(config: LLMConfig, today: date) -> Iterator[str]:
    """Yield what is wrong with a configuration's model, and what to do."""
    advice = f"choose another with PUT /v1/llm-configs/{config.name}"
    end = retires_on(config)
    if end is not None and end <= today:
        yield f"which was retired on {end}: {advice}"
    elif end is not None and end <= today + _WARN_BEFORE:
        yield f"which will be retired on {end}: {advice}"
    elif end is None and is_deprecated(config):
        yield f"which is deprecated and may be retired already: {advice}"
    if not prices_of(config).is_known:
        yield (
            "whose price is unknown, so costs and budgets leave it out: set price_in_per_million"
            " and price_out_per_million (0 for a server of your own)"
        )


async def _active_configs(url: str) -> list[tuple[str, LLMConfig]]:
    """Return each configuration with its owner's name; row security allows one shop at a time."""
    async with open_database(DatabaseSettings(database_url=SecretStr(url))) as database:
        async with system_transaction(database, SystemRole.OPERATOR) as connection:
            found = [("the platform", c) for c in await own_configs_without_keys(connection, None)]
            shops = (await connection.execute(select(tenants.c.id, tenants.c.name))).all()
        for shop in shops:
            async with Transaction(database, TenantId(shop.id)) as tx:
                own = await own_configs_without_keys(tx.connection, tx.tenant_id)
            found += [(f'the shop "{shop.name}"', config) for config in own]
    return found
