"""Running scenarios one after the other, each in a shop of its own."""

import shutil
import tempfile
import time
from collections.abc import AsyncIterator, Iterator, Sequence
from contextlib import asynccontextmanager, contextmanager
from dataclasses import dataclass, field
from datetime import timedelta
from pathlib import Path
from typing import Final

from pydantic import SecretStr

from ai_platform.embedded.environment import DATABASE
from ai_platform.embedded.postgres import EmbeddedPostgres
from ai_platform.embedded.prepare import prepare_database
from ai_platform.scenarios.environment import ScenarioEnvironment, open_environment
from ai_platform.scenarios.expectations import ActualState, differences, missing, present
from ai_platform.scenarios.models import Usage
from ai_platform.scenarios.play import ScenarioPlayer, TranscriptLine
from ai_platform.scenarios.scenario import LoadedScenario
from ai_platform.scenarios.shop_builder import ShopBuilder
from ai_platform.scenarios.shops import shop_of
from llm_worker.domain.entities.llm_config import LLMConfig
from shared.config.settings import DatabaseSettings
from shared.persistence.roles import OWNER, RUNTIME

FORBIDDEN_TEXTS: Final = (
    r"/customer_message|search_products|update_basket|_order\b|tool result|system prompt/",
    r"/\{\w*\}|\bNone\b|\bnull\b|\bundefined\b|Traceback/",
    r"/(?<![\w-])p\d{1,3}[a-z]?(?![\w-])/",
)
"""Patterns that no reply may contain: tool names, unfilled placeholders and product codes."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Result:
    """The result of one run of a scenario."""

    filed: LoadedScenario
    problems: Sequence[str]
    forbidden: Sequence[str]
    """The forbidden texts found in replies."""
    lines: Sequence[TranscriptLine]
    seconds: float
    usage: Usage = field(default_factory=Usage)

    @property
    def passed(self) -> bool:
        return not (self.problems or self.forbidden)


async def run_scenario(
    stage: ScenarioEnvironment,
    filed: LoadedScenario,
    *,
    config: str,
    slug: str,
    model: LLMConfig | None = None,
) -> Result:
    """Run a scenario in a new shop and check its expectations.

    ``model`` is the configuration named ``config``, if that is not built in.

    Raises:
        CommandFailed: its shop cannot be created.
    """
    started = time.monotonic()
    scenario = filed.scenario
    spec = shop_of(scenario.shop, filed.file.parent)
    shop = await ShopBuilder(stage, config, model).open(spec, slug)
    play = ScenarioPlayer(stage, shop, scenario)
    played = await play.run()
    found = await ActualState.read(stage.owner, shop.tenant_id, (await play.customer()).address)
    answers = list(played.answers)
    absent = (f"no answer says {text!r}" for text in missing(scenario.says, answers))
    return Result(
        filed=filed,
        problems=(*played.problems, *absent, *differences(scenario.ends, found)),
        forbidden=present((*scenario.never, *FORBIDDEN_TEXTS), answers),
        lines=played.lines,
        seconds=time.monotonic() - started,
        usage=await Usage.read(stage.owner, shop.tenant_id),
    )


@asynccontextmanager
async def open_scratch_environment(
    call_timeout: timedelta | None = None,
) -> AsyncIterator[ScenarioEnvironment]:
    """Open an environment on a temporary PostgreSQL server, which is deleted on exit."""
    with scratch_server() as postgres:
        await prepare_database(postgres)
        settings = database_settings(postgres, DATABASE)
        async with open_environment(settings, call_timeout) as environment:
            yield environment


def database_settings(postgres: EmbeddedPostgres, database: str) -> DatabaseSettings:
    return DatabaseSettings(
        database_url=SecretStr(postgres.url(RUNTIME, database)),
        database_migration_url=SecretStr(postgres.url(OWNER, database)),
    )


@contextmanager
def scratch_server() -> Iterator[EmbeddedPostgres]:
    """Start a PostgreSQL server that is deleted on exit."""
    folder = Path(tempfile.mkdtemp(prefix="ai-platform-scenarios-"))
    postgres = EmbeddedPostgres(folder, durable=False)
    try:
        postgres.start()
        yield postgres
    finally:
        postgres.stop(immediately=True)
        shutil.rmtree(postgres.socket_dir, ignore_errors=True)
        shutil.rmtree(folder, ignore_errors=True)
