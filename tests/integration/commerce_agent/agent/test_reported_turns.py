"""Reports count the turns of the real agent."""

from datetime import date

from commerce_agent.application.ports.reports import Metric
from commerce_agent.domain.value_objects.reports.period import Period
from commerce_agent.infrastructure.persistence.reports.totals import SqlReportTotals
from tests.support.commerce.agent import ask
from tests.support.fakes.scripted_model import ScriptedModel, asks, says


async def test_the_sweep_counts_empty_searches_and_hand_overs(open_shop):
    model = ScriptedModel(
        asks(("search_products", {"query": "Xylofon"})),
        asks(("search_products", {"query": "kopi susu"})),
        asks(("search_products", {"queries": ["kopi susu", "obeng", "xylofon"]})),
        says("Maaf, belum ada."),
        asks(("hand_over_to_human", {"reason": "Pesanan khusus", "summary": "Cari xylofon"})),
    )
    async with open_shop(model) as chat_env:
        await ask(chat_env, "ada xylofon?")
        await ask(chat_env, "tolong carikan ya")

        assert await chat_env.container.sweeper.refresh_busy_reports() == 0
        assert await chat_env.container.sweeper.refresh_reports(min_changes=2) == 1
        assert await chat_env.container.sweeper.refresh_reports() == 0

        totals = SqlReportTotals(chat_env.work.database)
        always = Period(date(2020, 1, 1), date(2100, 1, 1))
        found = {
            metric: await totals.by_key(chat_env.tenant, metric, always, limit=10)
            for metric in (Metric.MISSED_SEARCHES, Metric.HAND_OVERS)
        }
    assert found[Metric.MISSED_SEARCHES] == {"xylofon": 2, "obeng": 1}
    assert found[Metric.HAND_OVERS] == {"pesanan khusus": 1}
