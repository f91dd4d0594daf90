"""What a customer hears after sending a file and saying that they have paid."""

from functools import partial

import pytest

from commerce_agent.application.services.orders.order_service import OrderService
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from llm_worker.infrastructure.llm.errors import ModelUnavailable
from tests.support.commerce.agent import ask
from tests.support.commerce.method_sales import Photos, a_sale, recap
from tests.support.commerce.sales import order
from tests.support.fakes.scripted_model import ScriptedModel, asks, says
from tests.support.fakes.waha_webhooks import file

pytestmark = pytest.mark.slow


async def send_photo(chat_env, caption):
    before = len(await chat_env.bubbles())
    await chat_env.deliver(chat_env.hooks.message(caption, media=file()))
    for kind in ("inbox.waha", "message.file", "conversation.turn"):
        await chat_env.do(await chat_env.claim(kind))
    return "\n".join((await chat_env.bubbles())[before:])


@pytest.mark.parametrize("answer", [says("Baik, Kak."), ModelUnavailable()])
async def test_a_claim_without_an_order_becomes_a_ticket(open_shop, tmp_path, answer):
    model = ScriptedModel(otherwise=answer)
    async with open_shop(model, media_dir=tmp_path, resources={"files": Photos()}) as chat_env:
        assert "sedang kami cek" in await send_photo(chat_env, "sudah transfer ya kak")
        assert await chat_env.count("tickets") == 1


@pytest.mark.parametrize("judge", ["code", "model"])
async def test_words_after_a_photo_file_it_for_a_cod_order(open_shop, tmp_path, judge):
    check = [asks(("check_payment_status", {}))] if judge == "model" else []
    model = a_sale("cod", says("Baik"), says("Ini foto apa, Kak?"), *check, says("Baik, Kak."))
    async with open_shop(model, media_dir=tmp_path, resources={"files": Photos()}) as chat_env:
        await recap(chat_env)
        await ask(chat_env, "ya")
        await chat_env.all_sent()
        await send_photo(chat_env, "ini kak")
        await chat_env.all_sent()
        assert await chat_env.count("payment_proofs") == 0

        words = "sudah transfer" if judge == "code" else "itu yang tadi dari m-banking"
        answer = "\n".join(await ask(chat_env, words))

        assert ("sedang kami cek" in answer, "uang tunai" in answer) == (True, False), answer
        assert await chat_env.count("payment_proofs") == 1


async def test_a_proof_for_a_cancelled_order_is_acknowledged(open_shop, tmp_path):
    model = a_sale("transfer", says("Baik"), says("Baik, Kak."))
    async with open_shop(model, media_dir=tmp_path, resources={"files": Photos()}) as chat_env:
        await recap(chat_env)
        await ask(chat_env, "ya")
        await chat_env.all_sent()
        orders = OrderService(partial(SqlUnitOfWork, chat_env.work.database), None)
        await orders.cancel(chat_env.tenant, (await order(chat_env))["id"], actor="Dewi")
        await chat_env.db.execute("UPDATE conversations SET state = 'greeting'")  # as if hand-made

        answer = await send_photo(chat_env, "sudah transfer")

        assert ("sedang kami cek" in answer, "perlu dibayar" in answer) == (True, False), answer
        assert await chat_env.count("payment_proofs") == 1
