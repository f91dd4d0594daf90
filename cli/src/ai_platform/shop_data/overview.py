"""What the operator needs to know of each shop: its problems, its model cost and its storage."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from pathlib import Path
from typing import Final
from uuid import UUID
from zoneinfo import ZoneInfo

from sqlalchemy import text

from ai_platform.backup.media import media_store
from ai_platform.shops import list_shops
from ai_platform.targets import Target
from commerce_agent.application.ports.reports import Metric
from commerce_agent.application.queries.tenant_queries import TenantRow
from commerce_agent.domain.value_objects.reports.period import Period, next_month
from commerce_agent.infrastructure.persistence.reports.totals import SqlReportTotals
from llm_worker.infrastructure.persistence.llm_budget_repository import SqlLLMBudgetRepository
from shared.config.settings import PlatformSettings
from shared.health.checks import read_health
from shared.health.problems import Problem
from shared.kernel.clock import utc_now
from shared.persistence.database import Database, SystemRole, system_transaction
from shared.persistence.unit_of_work import Transaction

_DATABASE_BYTES: Final = text(
    "SELECT shop_id, CAST(sum(bytes) AS bigint) FROM database_bytes_by_shop() GROUP BY shop_id"
)


@dataclass(frozen=True, slots=True, kw_only=True)
class ModelCost:
    """A shop's model calls of one month, in its time zone. Amounts are billionths of a dollar."""

    month: date
    total: int
    on_platform_models: int
    unpriced_calls: int
    cap: int | None
    """Today's limit on ``on_platform_models``."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ShopOverview:
    shop: TenantRow
    problems: Sequence[Problem]
    cost: ModelCost
    database_bytes: int
    """An estimate."""
    media_bytes: int | None
    """``None`` if this process does not know where the media are."""


@dataclass(frozen=True, slots=True)
class Overview:
    shops: Sequence[ShopOverview]
    server_problems: Sequence[Problem]


async def read_overview(target: Target, media_dir: Path | None, month: date | None) -> Overview:
    """Read all shops, oldest first. ``month`` is its first day; ``None`` is each shop's current."""
    shops = await list_shops(target)
    media = media_store(media_dir)
    overviews = []
    async with target.open() as database:
        health = await read_health(database, media_dir, PlatformSettings.from_environment())
        problems = health.by_shop()
        database_bytes = await _database_bytes(database)
        for shop in shops:
            files = await media.list_sizes(str(shop.id)) if media else None
            overviews.append(
                ShopOverview(
                    shop=shop,
                    problems=problems.get(shop.id, ()),
                    cost=await _model_cost(database, shop, month),
                    database_bytes=database_bytes.get(shop.id, 0),
                    media_bytes=None if files is None else sum(files.values()),
                )
            )
    return Overview(overviews, health.of_server())


async def _database_bytes(database: Database) -> dict[UUID, int]:
    async with system_transaction(database, SystemRole.OPERATOR) as connection:
        return dict((await connection.execute(_DATABASE_BYTES)).all())


async def _model_cost(database: Database, shop: TenantRow, month: date | None) -> ModelCost:
    first = month or utc_now().astimezone(ZoneInfo(shop.timezone)).date().replace(day=1)
    period = Period(first, next_month(first) - timedelta(days=1))
    sums = Counter[str]()
    for total in await SqlReportTotals(database).usage_by_day(shop.id, period):
        sums[total.metric] += total.value

    async with Transaction(database, shop.id) as tx:
        cap = await SqlLLMBudgetRepository(tx.connection, shop.id).cap()
    return ModelCost(
        month=first,
        total=sums[Metric.AI_COST],
        on_platform_models=sums[Metric.PLATFORM_AI_COST],
        unpriced_calls=sums[Metric.UNPRICED_CALLS],
        cap=cap.limit_nanos,
    )
