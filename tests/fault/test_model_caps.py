"""The operator's cap on his models, and the one sum that he and the owner read."""

from contextlib import nullcontext
from datetime import date
from functools import partial
from types import SimpleNamespace

import httpx2
import pytest
import pytest_asyncio

from ai_platform.errors import CommandFailed
from ai_platform.shop_data import listing
from ai_platform.shop_data.caps import set_cap
from ai_platform.shop_data.overview import read_overview
from commerce_agent.application.ports.inbound import TranscriptionRefused
from commerce_agent.infrastructure.shop_transcription import ShopTranscriber
from commerce_agent.infrastructure.transcription import HttpTranscriber
from llm_worker.bootstrap import open_models
from llm_worker.infrastructure.llm.probe import ModelProbe
from shared.persistence.unit_of_work import Transaction
from shared.security.crypto import KeyRing
from tests.support import rows
from tests.support.fakes.fake_llm import FakeLlm, Say
from tests.support.fakes.fake_waha import FakeWaha
from tests.support.fakes.waha_webhooks import CUSTOMER
from tests.support.faults.whole_path import open_path
from tests.support.gateway.app import a_key

ANSWER = "Siap Kak, ada yang bisa dibantu?"
PRICES = {"price_in_per_million": 1000, "price_out_per_million": 1000}
OTHER = "6281230000777@c.us"


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def opened_path(postgres):
    async with (
        postgres.borrow() as database,
        FakeWaha() as waha,
        FakeLlm() as llm,
        open_path(database, waha, llm=llm) as opened,
    ):
        yield opened


@pytest_asyncio.fixture(loop_scope="session")
async def path(opened_path):
    await opened_path.begin_anew()
    await opened_path.use_model(**PRICES)
    opened_path.llm.rule = lambda request: Say(ANSWER)
    return opened_path


def target(path):
    return SimpleNamespace(open=lambda: nullcontext(path.work.database))


async def cap(path, amount, *, of_shop=True):
    await set_cap(target(path), amount, str(path.shop.id) if of_shop else None)


async def is_answered(path, chat=CUSTOMER):
    before = path.said(chat).count(ANSWER)
    await path.jump(10)
    await path.receives(path.shop.hooks.message("halo", chat=chat, at=path.now))
    await path.settle()
    return path.said(chat).count(ANSWER) > before


async def sweep(path, after):
    await path.jump(after)
    await path.agent.sweeper.check_models()
    await path.settle()


async def listed(path, month=None):
    [shop] = (await read_overview(target(path), None, month)).shops
    return listing.as_json(shop)


@pytest.mark.quick
async def test_the_owner_and_the_operator_read_the_same_sum(path):
    assert await is_answered(path)
    key = await a_key(path.db, path.shop)
    report = await path.http.get(f"/v1/crm/tenants/{path.shop.id}/reports/ai-cost", headers=key)

    shop = await listed(path)
    assert shop["cost_usd"] == shop["platform_cost_usd"] == report.json()["total"]["cost"]["amount"]
    assert float(shop["cost_usd"]) > 0
    assert float((await listed(path, date(2020, 1, 1)))["cost_usd"]) == 0


@pytest.mark.parametrize("of_shop", [True, False])
async def test_at_its_cap_a_shop_waits_until_the_operator_raises_it(path, of_shop):
    await cap(path, "0.001", of_shop=of_shop)
    assert [await is_answered(path), await is_answered(path, OTHER)] == [True, False]
    await sweep(path, after=61)
    titles = [each["title"] for each in (await listed(path))["problems"]]
    assert "This month's limit for the server's AI model is reached" in titles
    assert len(path.llm.requests) == 1

    await cap(path, "none")
    await sweep(path, after=61)
    assert path.said(OTHER)[-1] == ANSWER


async def test_the_next_month_has_a_cap_of_its_own(path):
    await cap(path, "0.001")
    assert [await is_answered(path), await is_answered(path, OTHER)] == [True, False]

    await path.jump(32 * 86_400)
    assert await is_answered(path, "6281230000888@c.us")


async def test_a_shops_own_key_is_not_capped_or_billed(path):
    await cap(path, "0", of_shop=False)
    await path.use_model(**PRICES, **await path._a_key_of(path.shop))

    assert await is_answered(path)
    shop = await listed(path)
    assert float(shop["cost_usd"]) > float(shop["platform_cost_usd"]) == 0


async def test_a_model_without_a_price_is_counted_and_stopped_only_by_zero(path):
    await path.use_model()
    await cap(path, "0.001")
    assert [await is_answered(path), await is_answered(path, OTHER)] == [True, True]
    assert (await listed(path))["unpriced_calls"] == 2

    await cap(path, "0")
    assert not await is_answered(path)


async def test_the_model_test_is_billed_also_when_it_fails(path):
    name = await path.use_model(**PRICES)
    keys = KeyRing(rows.MASTER_KEY)
    async with open_models(path.settings.llm, allow_hosts=["127.0.0.1"]) as models:
        outcome = await ModelProbe(path.work.database, keys, models.caller)(path.shop.id, name)

    assert outcome.code == "model_no_tool_call"
    assert float((await listed(path))["platform_cost_usd"]) > 0


async def test_the_operators_transcription_is_billed_and_capped(path):
    heard = {"text": "halo", "usage": {"seconds": 60}}
    transport = httpx2.MockTransport(lambda request: httpx2.Response(200, json=heard))
    async with httpx2.AsyncClient(transport=transport, base_url="http://speech.test") as client:
        transcriber = ShopTranscriber(
            path.work.database,
            KeyRing(rows.MASTER_KEY),
            path.settings,
            path.shop.id,
            of_operator=HttpTranscriber(client, "whisper-large-v3"),
        )
        transcribe = partial(transcriber.transcribe, b"ogg", filename="a.ogg", mimetype="audio/ogg")
        await cap(path, "0.0001")
        assert await transcribe() == "halo"
        with pytest.raises(TranscriptionRefused, match="limit"):
            await transcribe()

    assert float((await listed(path))["platform_cost_usd"]) > 0.0001


async def test_a_shop_returns_to_the_default_cap(path):
    await cap(path, "5", of_shop=False)
    caps = []
    for amount in ("2.50", "none", "default"):
        await cap(path, amount)
        caps.append((await listed(path))["cap_usd"])

    assert [each and float(each) for each in caps] == [2.5, None, 5]


@pytest.mark.parametrize("amount", ["-1", "5,00", "nan", "inf", "1e99", "", "default"])
async def test_a_cap_that_is_no_amount_is_refused(path, amount):
    with pytest.raises(CommandFailed, match="must be US dollars"):
        await cap(path, amount, of_shop=False)


async def test_the_services_cannot_change_a_cap(path):
    await cap(path, "1")
    with pytest.raises(Exception, match="permission denied"):
        async with Transaction(path.work.database, path.shop.id) as tx:
            await tx.connection.exec_driver_sql("DELETE FROM llm_caps")
