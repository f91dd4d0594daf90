"""The shop's rates, in the console and over REST."""

from decimal import Decimal

from commerce_agent.domain.value_objects.reports.cost_rates import CostRates
from shared.kernel.money import Money
from tests.support.gateway.app import is_problem
from tests.support.gateway.console import INDONESIAN, field_errors, text_of
from tests.support.gateway.console import agent as agent
from tests.support.gateway.console import owner as owner
from tests.support.gateway.orders import orders_api as orders_api

PAGE = "/console/settings/rates"


def test_dollars_convert_both_ways_and_a_sum_is_rounded_once():
    rupiah = CostRates("IDR")
    euros = CostRates("EUR", {"service": Decimal("0.0034")})
    assert rupiah.from_nanos(500_000_000) == Money(8_500, "IDR")
    assert rupiah.to_nanos(Money(8_500, "IDR")) == 500_000_000
    assert CostRates("USD").to_nanos(Money(150, "USD")) == 1_500_000_000
    assert euros.cost({"service": 1_000, "marketing": 0}) == Money(340, "EUR")


def test_a_missing_rate_gives_no_amount():
    euros = CostRates("EUR", {"service": Decimal("0.0034")})
    assert euros.cost({"service": 1, "marketing": 1}) is None
    assert euros.from_nanos(1) is euros.to_nanos(Money(100, "EUR")) is None


async def test_an_owner_replaces_the_estimates(http, orders_api, owner, agent):
    assert "Perkiraan: 17.000" in await text_of(http, PAGE, owner | INDONESIAN)
    form = {"usd": "Rp16.500", "service": "356,65", "marketing": ""}
    assert (await http.post(PAGE, data=form, headers=agent)).status_code == 403
    for bad in ("0", "-1", "murah", "1e9", "99.000.000", "0,0000001", "9" * 5000):
        refused = await http.post(PAGE, data=form | {"utility": bad}, headers=owner)
        assert set(field_errors(refused)) == {"utility"}
    assert (await http.post(PAGE, data=form, headers=owner)).status_code == 204

    rates = await orders_api.must("GET", "/cost-rates")
    assert rates["entered"] == {"usd": "16500", "service": "356.65"}
    assert (rates["effective"]["marketing"], rates["effective"]["authentication"]) == ("586", "357")
    assert 'value="356,65"' in await text_of(http, PAGE, owner)
    assert "Rates: One US dollar" in await text_of(http, "/console/settings/audit-log", owner)
    assert (await orders_api.must("PUT", "/cost-rates", {}))["effective"]["usd"] == "17000"


async def test_a_rate_is_never_read_a_thousand_times_too_large(
    http, gateway_db, shop, orders_api, owner
):
    async def saved(name, text):
        response = await http.post(PAGE, data={name: text}, headers=owner | INDONESIAN)
        if response.status_code != 204:
            return field_errors(response)[name]
        return (await orders_api.must("GET", "/cost-rates"))["entered"][name]

    assert await saved("service", "356,125") == "356.125"
    assert await saved("authentication", "1.940") == "1940"
    assert await saved("usd", "16,500") == "16500"
    assert "Rp17.000" in await saved("usd", "16.5")
    await orders_api.must("PUT", "/cost-rates", {"service": "4.215"})
    assert await saved("service", "4,215") == "4.215"

    await gateway_db.execute("UPDATE tenants SET currency = 'MYR' WHERE id = $1", shop.id)
    assert "4215 atau 4,2150" in await saved("usd", "4.215")
    assert await saved("usd", "4,2150") == await saved("usd", "4,215") == "4.215"


async def test_rest_refuses_a_bad_rate(orders_api):
    for rate in [0, -1, "1e999999", "1e-999999", "NaN", True]:
        response = await orders_api.ask("PUT", "/cost-rates", {"usd": rate})
        is_problem(response, 422, "validation_failed" if rate in ("NaN", True) else "bad_rate")
