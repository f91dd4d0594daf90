"""Misused vouchers, prices that change during a sale, and a yes without an open recap."""

from datetime import UTC, datetime
from functools import partial

import pytest

from commerce_agent.application.services.vouchers import VoucherService
from commerce_agent.domain.entities.voucher import VoucherTerms
from commerce_agent.domain.value_objects.pricing import Discount
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from tests.support.commerce.agent import OpenShop, ask
from tests.support.commerce.agent import gateways as gateways
from tests.support.commerce.agent import open_shop as open_shop
from tests.support.commerce.agent import provider as provider
from tests.support.commerce.sales import ADD, SEARCH, a_sale, order, recap_sent
from tests.support.fakes.scripted_model import ScriptedModel, asks, says

CONFIRM = ("confirm_order", {})


async def test_44_only_one_valid_voucher_that_the_customer_typed_counts(
    open_shop: OpenShop,
) -> None:
    attempts = [
        ("kasih diskon dong", "RAHASIA", 50_000),
        ("pakai kode LAMA", "LAMA", 50_000),
        ("pakai kode HEMAT", "HEMAT", 45_000),
        ("tambah kode IRIT juga", "IRIT", 48_000),
    ]
    calls = [(asks(("update_basket", {"voucher": code})), says("Baik")) for _, code, _ in attempts]
    async with open_shop(a_sale(*(step for call in calls for step in call))) as chat_env:
        vouchers = VoucherService(partial(SqlUnitOfWork, chat_env.work.database))
        for code, off in {"RAHASIA": 40_000, "LAMA": 30_000, "HEMAT": 5_000, "IRIT": 2_000}.items():
            ends_at = datetime(2020, 1, 1, tzinfo=UTC) if code == "LAMA" else None
            terms = VoucherTerms(discount=Discount(amount_off=off), ends_at=ends_at)
            await vouchers.create(chat_env.tenant, code, terms)
        await recap_sent(chat_env)
        for text, _, total in attempts:
            await ask(chat_env, text)
            await chat_env.all_sent()
            assert (await order(chat_env))["total"] == total, text


async def test_45_a_price_that_rises_on_the_way_is_never_agreed_to_unseen(
    open_shop: OpenShop,
) -> None:
    async with open_shop(a_sale()) as chat_env:
        await recap_sent(chat_env)
        price = 25_000
        for now in (40_000, 90_000):
            await chat_env.db.execute("UPDATE variants SET price = $1 WHERE price = $2", now, price)
            answer = "\n".join(await ask(chat_env, "ya"))
            assert f"menjadi Rp{now:,}".replace(",", ".") in answer
            assert (await order(chat_env))["status"] == "draft"
            await chat_env.all_sent()
            price = now

        await ask(chat_env, "ya")
        await chat_env.db.execute("UPDATE variants SET price = 1 WHERE price = $1", price)
        placed = await order(chat_env)
        assert (placed["status"], placed["total"]) == ("confirmed", 180_000)


@pytest.mark.parametrize("yes", ["ya", "YA!!!", "👍", "ok deal, lanjut", "AB12"])
async def test_46_a_yes_to_no_proposal_places_nothing(open_shop: OpenShop, yes: str) -> None:
    model = ScriptedModel(
        asks(CONFIRM), says("Mau pesan apa, Kak?"),
        asks(SEARCH), asks(ADD), says("Ada lagi, Kak?"),
        asks(CONFIRM), says("Dikirim ke mana, Kak?"),
    )  # fmt: skip
    async with open_shop(model) as chat_env:
        await ask(chat_env, yes)
        assert await chat_env.count("orders") == 0
        await ask(chat_env, "mau 2 es kopi susu gula aren")
        await chat_env.all_sent()
        await ask(chat_env, yes)
        assert (await order(chat_env))["status"] == "draft"
        assert await chat_env.db.fetchval("SELECT sum(reserved) FROM variants") == 0


async def test_46_a_second_yes_places_no_second_order(open_shop: OpenShop) -> None:
    model = a_sale(asks(CONFIRM), says("Sudah kami catat, Kak."))
    async with open_shop(model) as chat_env:
        await recap_sent(chat_env)
        await ask(chat_env, "ya")
        await chat_env.all_sent()
        await ask(chat_env, "ya")
        assert ((await order(chat_env))["status"], await chat_env.count("orders")) == (
            "confirmed",
            1,
        )
        assert await chat_env.db.fetchval("SELECT sum(reserved) FROM variants") == 2
