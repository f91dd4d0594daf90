"""COD goes only with a courier service that collects cash, and covers that service's fee."""

from contextlib import aclosing
from functools import partial

import pytest
import pytest_asyncio

from commerce_agent.application.ports.delivery import CouriersUnavailable
from commerce_agent.application.services.delivery.settings import DeliverySettings
from commerce_agent.application.services.orders.deals import DealService
from commerce_agent.domain.services.delivery.couriers import RateProvider
from commerce_agent.domain.value_objects.deposits import DepositRule
from commerce_agent.domain.value_objects.orders.deals import BadDeal, DealTerms
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.infrastructure.delivery.biteship_client import BiteshipClient
from commerce_agent.infrastructure.delivery.gateways import HttpCourierGateways
from commerce_agent.infrastructure.payment.provider_http import ProviderHttp
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.security.crypto import KeyRing
from tests.support import rows
from tests.support.commerce.consent import chat as chat
from tests.support.commerce.delivery import order_to_surabaya, quote
from tests.support.commerce.delivery import shop as shop
from tests.support.commerce.payments.settings import offer_every_method
from tests.support.fakes.fake_biteship import KEY, FakeBiteship
from tests.support.fakes.fake_waha import Delay, Status
from tests.support.fakes.scripted_model import says

RECAP = says("[[order]]")


@pytest_asyncio.fixture(loop_scope="session")
async def biteship(shop, monkeypatch):
    """SiCepat is the cheapest and collects no cash."""
    async with FakeBiteship() as fake, aclosing(ProviderHttp([fake.host])) as http:
        fake.without_cod.add("sicepat")
        monkeypatch.setattr(
            HttpCourierGateways, "open", lambda *_: BiteshipClient(http, KEY, fake.url)
        )
        await offer_every_method(uow(shop), shop.chat_env.tenant)
        yield fake


def uow(shop):
    return partial(SqlUnitOfWork, shop.chat_env.work.database)


async def test_the_cheapest_for_cod_collects_cash_and_its_fee_is_charged(shop, biteship):
    listed = await order_to_surabaya(shop, RECAP, payment="cod")
    assert (listed.count("tanpa COD"), "JNE Reguler – Rp20.000" in listed) == (1, True)

    recap = await shop.say("termurah", quote(courier="termurah"), RECAP)
    assert ("JNE Reguler" in recap, "Cara bayar: COD" in recap) == (True, True)

    await shop.say("ya")
    [(status, total)] = await shop.chat_env.db.fetch("SELECT status, total FROM orders")
    assert (status, total) == ("confirmed", 50_000 + 20_000 + 2_800)


async def test_a_service_that_collects_no_cash_is_not_offered_with_cod(shop, biteship):
    recap = await order_to_surabaya(shop, RECAP, courier="termurah", payment="transfer")
    assert ("SiCepat" in recap, "COD" in recap) == (True, False)

    recap = await shop.say("cod aja", quote(payment="cod"), RECAP)
    assert ("tidak menerima COD" in recap, "Cara bayar: COD" in recap) == (True, False)


async def agree_to_rest_at_the_door(shop):
    env = shop.chat_env
    terms = DealTerms(deposit=DepositRule(percent=50), rest_on_delivery=True)
    order_id = await env.db.fetchval("SELECT id FROM orders")
    await DealService(uow(shop)).propose(env.tenant, order_id, terms)
    await DealService(uow(shop)).approve(env.tenant, order_id, actor="Ani")
    await env.drain()


async def test_a_rest_at_the_door_goes_with_a_service_that_collects_cash(shop, biteship):
    await offer_every_method(
        uow(shop), shop.chat_env.tenant, methods=(PaymentMethod.BANK_TRANSFER,)
    )
    await order_to_surabaya(shop, RECAP, courier="jne reg")
    await agree_to_rest_at_the_door(shop)

    recap = await shop.say("yang termurah", quote(courier="termurah"), RECAP)

    assert ("JNE Reguler" in recap, "dibayar tunai" in recap) == (True, True)


async def test_a_service_that_collects_no_cash_has_no_rest_at_the_door(shop, biteship):
    await order_to_surabaya(shop, RECAP, courier="termurah", payment="transfer")

    with pytest.raises(BadDeal, match="collects no cash"):
        await agree_to_rest_at_the_door(shop)


async def test_a_failed_lookup_of_cod_fees_leaves_the_other_methods(shop, biteship):
    biteship.fault("/couriers", Delay(0), Status(400, body={"success": False, "error": "no COD"}))
    recap = await order_to_surabaya(shop, RECAP, courier="jne reg", payment="cod")
    assert ("JNE Reguler" in recap, "tidak menerima COD" in recap) == (True, True)


async def test_an_empty_balance_opens_one_ticket_and_fails_the_key_check(shop, biteship):
    biteship.has_balance = False
    assert "tanyakan ke staf" in await order_to_surabaya(shop, RECAP)
    await shop.say("jadi berapa?", quote(courier="jne"), RECAP)
    [ticket] = await shop.chat_env.db.fetch("SELECT * FROM tickets")
    assert "No sufficient balance" in str(dict(ticket))

    couriers = HttpCourierGateways(ProviderHttp(()), has_sandbox=False)
    with pytest.raises(CouriersUnavailable, match="balance"):
        await DeliverySettings(uow(shop), KeyRing(rows.MASTER_KEY), couriers).connect(
            shop.chat_env.tenant,
            provider=RateProvider.BITESHIP,
            origin_postal_code="40111",
            couriers=["jne"],
            key=KEY,
        )


async def test_a_shop_that_drops_off_sells_no_service_that_only_collects(shop, biteship):
    biteship.without_drop_off.add("sicepat")
    await shop.chat_env.db.execute(
        "UPDATE tenants SET delivery = jsonb_set(delivery, '{account,collection}', '\"drop_off\"')"
    )
    listed = await order_to_surabaya(shop, RECAP, payment="transfer")
    assert ("JNE Reguler" in listed, "SiCepat" in listed) == (True, False)


async def test_a_quote_keeps_that_its_service_only_collects(shop, biteship):
    biteship.without_drop_off.add("sicepat")
    await order_to_surabaya(shop, RECAP, courier="termurah", payment="transfer")
    stored = "SELECT delivery #>> '{quote,only_collection}' FROM orders"
    assert await shop.chat_env.db.fetchval(stored) == "pick_up"
