"""The model that scenarios run with, and its calls, tokens and cost."""

import os
from collections.abc import Iterable
from dataclasses import astuple, dataclass, replace
from itertools import chain
from operator import add
from pathlib import Path
from typing import Final

import asyncpg

from ai_platform.errors import CommandFailed
from ai_platform.scenarios.environment import ScenarioEnvironment
from ai_platform.shops import list_shops
from ai_platform.targets import find_target
from llm_worker.domain.entities.llm_config import LLMConfig
from llm_worker.domain.services.known_models import reads_images
from llm_worker.domain.value_objects.api_key import ApiKey
from llm_worker.domain.value_objects.model_name import ModelName
from llm_worker.domain.value_objects.provider import ProviderType
from llm_worker.infrastructure.persistence.llm_config_repository import (
    SqlLLMConfigRepository,
    load_llm_configs,
)
from shared.kernel.ids import TenantId
from shared.persistence.database import SystemRole, system_transaction
from shared.persistence.unit_of_work import Transaction

KEY_VARIABLE: Final = "SCENARIOS_API_KEY"


def model_at(base_url: str, name: str) -> LLMConfig:
    """Describe a model on an OpenAI-compatible server. Its key, if any, is in `KEY_VARIABLE`."""
    return LLMConfig(
        name="under-test",
        provider=ProviderType.OPENAI_COMPATIBLE,
        model=ModelName(name),
        base_url=base_url,
        api_key=ApiKey(os.environ.get(KEY_VARIABLE) or "none"),
        sees_images=reads_images(name),
    )


async def built_in_models(stage: ScenarioEnvironment) -> dict[str, LLMConfig]:
    async with system_transaction(stage.database, SystemRole.OPERATOR) as connection:
        configs = await SqlLLMConfigRepository(connection, None, None).list()
    return {each.name: each for each in configs}


async def find_model(
    stage: ScenarioEnvironment, name: str, *, shop: str, data_dir: Path | None
) -> LLMConfig | None:
    """Return the model as a shop of the installation has it, or ``None`` if it is built in.

    Its fallbacks are left out, so that the results are this model's own.

    Raises:
        CommandFailed: there is no such model, or several shops have one of this name.
    """
    built_in = await built_in_models(stage)
    if name in built_in and not shop:
        return None
    advice = f"Built in are: {', '.join(built_in)}. For a model on your own server, add --base-url."
    try:
        target = find_target(data_dir)
    except CommandFailed as error:
        raise CommandFailed(f"Cannot look up the model {name}. {error} {advice}") from error
    shops = [each for each in await list_shops(target) if shop in ("", each.slug)]
    if shop and not shops:
        raise CommandFailed(f"There is no shop called {shop}.")
    found: dict[str, LLMConfig] = {}
    unusable: list[str] = []
    async with target.open() as database:
        for each in shops:
            async with Transaction(database, each.id) as tx:
                configs, errors = await load_llm_configs(tx.connection, each.id, target.key_ring())
            unusable += (f"{key} of {each.slug} ({error})" for key, error in errors.items())
            if config := _named(configs.values(), name):
                found[each.slug] = config
    if unusable and not found:
        raise CommandFailed(f"No usable model is called {name}. Unusable: {'; '.join(unusable)}")
    if not found:
        raise CommandFailed(f"There is no model called {name}. {advice}")
    if len({each.tenant_id for each in found.values()}) > 1:
        raise CommandFailed(f"Several shops have a model {name}. Add --shop: {', '.join(found)}")
    return replace(next(iter(found.values())), fallbacks=())


def _named(configs: Iterable[LLMConfig], name: str) -> LLMConfig | None:
    """Find a configuration by its name, or a shop's own by the model that the console shows."""
    active = [each for each in configs if each.active]
    by_name = (each for each in active if each.name == name)
    by_model = (each for each in active if each.tenant_id and str(each.model) == name)
    return next(chain(by_name, by_model), None)


_USAGE: Final = """
    SELECT count(*), coalesce(sum((body ->> 'tokens_in')::bigint), 0),
           coalesce(sum((body ->> 'tokens_out')::bigint), 0),
           coalesce(sum((body ->> 'cost_nanos')::bigint), 0),
           (SELECT count(*) FROM orders WHERE tenant_id = $1 AND number IS NOT NULL)
    FROM turn_steps WHERE tenant_id = $1 AND kind = 'model' AND body ->> 'model' <> ''
"""
"""Steps that code wrote have no model and are not calls."""


@dataclass(frozen=True, slots=True)
class Usage:
    """The model usage of one or more runs, and the orders that they placed."""

    calls: int = 0
    tokens_in: int = 0
    tokens_out: int = 0
    cost_nanos: int = 0
    """Billionths of a US dollar. Cached tokens count at their own price."""
    orders: int = 0

    @classmethod
    async def read(cls, owner: asyncpg.Connection, tenant_id: TenantId) -> Usage:
        [row] = await owner.fetch(_USAGE, tenant_id)
        return cls(*map(int, row))

    def __add__(self, other: Usage) -> Usage:
        return Usage(*map(add, astuple(self), astuple(other), strict=True))

    @property
    def dollars(self) -> float:
        return self.cost_nanos / 1e9
