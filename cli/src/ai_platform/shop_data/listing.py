"""The output of ``shops list``: one line for each shop, or JSON."""

from typing import Any

from ai_platform.shop_data.caps import action_for_operator
from ai_platform.shop_data.overview import ModelCost, ShopOverview
from commerce_agent.application.services.reports.figures import Dollars
from shared.health.problems import Problem, Severity


def needing_action(overview: ShopOverview) -> list[Problem]:
    return [each for each in overview.problems if each.kind.severity > Severity.ADVICE]


def as_line(overview: ShopOverview) -> str:
    """Return a shop's line. Scripts read its first three words, so each later part names itself."""
    shop = overview.shop
    storage = (overview.database_bytes + (overview.media_bytes or 0)) / 10**6
    titles = "; ".join(each.wording("en").title for each in needing_action(overview))
    return (
        f"{shop.slug:24} {shop.status:10} {shop.llm_config_name:16} {shop.name:24}"
        f" {storage:8,.1f} MB  {_cost_text(overview.cost)}"
        + (f"  PROBLEM: {titles}" if titles else "")
    )


def as_json(overview: ShopOverview) -> dict[str, Any]:
    shop = overview.shop
    cost = overview.cost
    return {
        "id": str(shop.id),
        "slug": shop.slug,
        "name": shop.name,
        "status": shop.status,
        "model": shop.llm_config_name,
        "month": f"{cost.month:%Y-%m}",
        "cost_usd": _exact(cost.total),
        "platform_cost_usd": _exact(cost.on_platform_models),
        "cap_usd": None if cost.cap is None else _exact(cost.cap),
        "unpriced_calls": cost.unpriced_calls,
        "database_bytes": overview.database_bytes,
        "media_bytes": overview.media_bytes,
        "problems": list(map(_problem_json, overview.problems)),
    }


def _problem_json(problem: Problem) -> dict[str, str]:
    wording = problem.wording("en")
    return {
        "kind": problem.kind.value,
        "severity": problem.kind.severity.name.lower(),
        "title": wording.title,
        "action": action_for_operator(problem) or wording.action,
        "detail": problem.detail,
    }


def _cost_text(cost: ModelCost) -> str:
    text = f"models ${cost.total / 1e9:.4f}, on your keys ${cost.on_platform_models / 1e9:.4f}"
    if cost.cap is not None:
        text += f" of ${_exact(cost.cap)}"
    if cost.unpriced_calls:
        text += f", {cost.unpriced_calls:,} calls without a price"
    return text


def _exact(nanos: int) -> str:
    return f"{Dollars.of_nanos(nanos).amount:f}"
