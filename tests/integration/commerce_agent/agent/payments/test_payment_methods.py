"""A model that would like to choose the method, invent an account or accept a photo."""

from functools import partial

import pytest

from commerce_agent.application.agent_tools import orders as order_tools
from commerce_agent.application.agent_tools.customer_orders import CustomerOrders
from commerce_agent.application.services.orders.order_service import OrderService
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from tests.support.commerce.agent import ask
from tests.support.commerce.payments.method_sales import Photos, a_sale, recap
from tests.support.commerce.payments.settings import send_proof
from tests.support.commerce.sales import order, results
from tests.support.fakes.scripted_model import asks, says


async def test_a_yes_that_names_another_method_places_nothing(open_shop):
    confirm = asks(("confirm_order", {"consent": "ya transfer"}))
    model = a_sale("cod", confirm, says("Sebentar ya, Kak."))
    async with open_shop(model) as chat_env:
        assert "Cara bayar: COD" in await recap(chat_env)
        await ask(chat_env, "ya transfer")

        assert (await order(chat_env))["status"] == "draft"
        assert "another way to pay" in results(model.calls[-1])[-1]["error"]["message"]


@pytest.mark.quick
async def test_the_qr_code_is_sent_although_the_model_only_invents_an_account(open_shop):
    pay = asks(("initiate_payment", {}))
    model = a_sale("qris", pay, *[says("Transfer ke BCA 9988776655 ya Kak")] * 2)
    async with open_shop(model) as chat_env:
        await recap(chat_env)
        await ask(chat_env, "ya, qris")
        [answer] = await ask(chat_env, "bayarnya gimana?")

        assert ("Pindai kode QRIS" in answer, "9988776655" in answer) == (True, False)
        images = await chat_env.db.fetch("SELECT media->>'path' FROM sends WHERE media IS NOT NULL")
        assert [row[0] for row in images] == ["shop/qris.png"] * 2


@pytest.mark.quick
async def test_neither_a_photo_nor_the_model_pays_or_cancels_an_order(open_shop, tmp_path):
    claim = says("Terima kasih, pembayarannya sudah kami terima!")
    model = a_sale(
        "transfer",
        asks(("check_payment_status", {}), ("cancel_order", {})),
        claim,
        claim,
    )
    async with open_shop(model, media_dir=tmp_path, resources={"files": Photos()}) as chat_env:
        await recap(chat_env)
        assert "BCA *1234567890* a.n. Dewi Lestari" in "\n".join(await ask(chat_env, "ya"))
        await chat_env.all_sent()

        await chat_env.gets_photo("tolong batalkan")
        assert await chat_env.do(await chat_env.claim("conversation.turn")) == "done"

        answer = (await chat_env.bubbles())[-1]
        assert ("sedang kami cek" in answer, "sudah kami terima" in answer) == (True, False), answer
        placed = await order(chat_env)
        assert (placed["status"], placed["expires_at"]) == ("confirmed", None)
        assert await chat_env.count("ledger_entries") == 0


@pytest.mark.parametrize(
    ("tool", "payment", "code"),
    [("cancel_order", "transfer", None), ("change_order", "cod", "order_not_changeable")],
)
async def test_a_proof_or_preparation_just_after_the_tool_read_the_order_keeps_it(
    open_shop, monkeypatch, tool, payment, code
):
    model = a_sale(payment, asks((tool, {})), says("Sebentar ya, Kak."))
    async with open_shop(model) as chat_env:
        await recap(chat_env)
        await ask(chat_env, "ya")
        await chat_env.all_sent()
        uow = partial(SqlUnitOfWork, chat_env.work.database)
        placed = await order(chat_env)
        owner, name = {
            "cancel_order": (order_tools, "cancellation_consent"),
            "change_order": (CustomerOrders, "placed"),
        }[tool]
        step = getattr(owner, name)
        overtaken = []

        async def step_and_be_overtaken(*arguments, **more):
            result = await step(*arguments, **more)
            if overtaken:
                return result
            if payment == "cod":
                await OrderService(uow, None).prepare(chat_env.tenant, placed["id"])
            else:
                assert await send_proof(uow, chat_env.tenant, placed["customer_id"])
            overtaken.append(name)
            return result

        monkeypatch.setattr(owner, name, step_and_be_overtaken)
        await ask(chat_env, "batalkan pesanannya" if tool == "cancel_order" else "mau ubah pesanan")

        assert overtaken == [name]
        assert [row[0] for row in await chat_env.db.fetch("SELECT status FROM orders")] == [
            "confirmed"
        ]
        result = results(model.calls[-1])[-1]
        assert result["error"]["code"] == code if code else result["cancelled"] is False


async def test_a_customer_who_paid_the_courier_is_not_told_how_to_pay(open_shop):
    model = a_sale(
        "cod",
        asks(("initiate_payment", {})),
        says("Pesanannya sudah lunas, Kak."),
    )
    async with open_shop(model) as chat_env:
        await recap(chat_env)
        await ask(chat_env, "ya")
        orders = OrderService(partial(SqlUnitOfWork, chat_env.work.database), None)
        order_id = (await order(chat_env))["id"]
        await orders.ship(chat_env.tenant, order_id)
        await orders.deliver(chat_env.tenant, order_id)

        answer = "\n".join(await ask(chat_env, "masih harus bayar?"))

        assert answer == "Pesanannya sudah lunas, Kak."
