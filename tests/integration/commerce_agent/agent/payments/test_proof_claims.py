"""What a customer hears after sending a file and saying that they have paid."""

from contextlib import asynccontextmanager
from functools import partial

import pytest

from commerce_agent.application.services.orders.order_service import OrderService
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from llm_worker.infrastructure.llm.errors import ModelUnavailable
from tests.support.commerce.agent import ask
from tests.support.commerce.payments.method_sales import Photos, a_sale, recap
from tests.support.commerce.sales import order
from tests.support.fakes.scripted_model import ScriptedModel, asks, says
from tests.support.fakes.waha_webhooks import file

pytestmark = pytest.mark.slow

CHECK = asks(("check_payment_status", {}))


async def send_photo(chat_env, caption):
    before = len(await chat_env.bubbles())
    await chat_env.deliver(chat_env.hooks.message(caption, media=file()))
    for kind in ("inbox.waha", "message.file", "conversation.turn"):
        await chat_env.do(await chat_env.claim(kind))
    return "\n".join((await chat_env.bubbles())[before:])


async def test_a_claim_without_an_order_becomes_a_ticket(open_shop, tmp_path):
    model = ScriptedModel(CHECK, says("Baik, Kak."))
    async with open_shop(model, media_dir=tmp_path, resources={"files": Photos()}) as chat_env:
        assert "sedang kami cek" in await send_photo(chat_env, "sudah transfer ya kak")
        assert await chat_env.count("tickets") == 1


async def test_words_after_a_photo_file_it_for_a_cod_order(open_shop, tmp_path):
    model = a_sale("cod", says("Ini foto apa, Kak?"), CHECK, says("Baik, Kak."))
    async with open_shop(model, media_dir=tmp_path, resources={"files": Photos()}) as chat_env:
        await recap(chat_env)
        await ask(chat_env, "ya")
        await chat_env.all_sent()
        await send_photo(chat_env, "ini kak")
        await chat_env.all_sent()
        assert await chat_env.count("payment_proofs") == 0

        answer = "\n".join(await ask(chat_env, "itu yang tadi dari m-banking"))

        assert ("sedang kami cek" in answer, "uang tunai" in answer) == (True, False), answer
        assert await chat_env.count("payment_proofs") == 1


async def test_a_proof_for_a_cancelled_order_is_acknowledged(open_shop, tmp_path):
    model = a_sale("transfer", CHECK, says("Baik, Kak."))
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


@pytest.fixture
def unpaid_transfer(open_shop, tmp_path):
    @asynccontextmanager
    async def open_chat(*answers):
        model = a_sale("transfer", *answers)
        async with open_shop(model, media_dir=tmp_path, resources={"files": Photos()}) as chat_env:
            await recap(chat_env)
            await ask(chat_env, "ya")
            await chat_env.all_sent()
            yield chat_env

    return open_chat


@pytest.mark.parametrize("caption", ["eh tambah kerudung yg ini 1", "sebelum tf, tambah ini bisa?"])
async def test_a_photo_that_asks_for_more_leaves_the_order_open_to_change(unpaid_transfer, caption):
    async with unpaid_transfer(asks(("change_order", {})), says("Yang mana, Kak?")) as chat_env:
        answer = await send_photo(chat_env, caption)

        assert ("Keranjang" in answer, "kami cek" in answer) == (True, False), answer
        assert await chat_env.count("payment_proofs") == 0


@pytest.mark.parametrize(
    ("caption", "answers"),
    [
        ("", []),
        ("bukti tf ya kak", [says("Baik, Kak.")]),
        ("ini ya kak", [CHECK, says("Baik, Kak.")]),
        ("ini ya kak", [ModelUnavailable()]),
    ],
    ids=["no caption", "it names the transfer", "the model sees a receipt", "the model is down"],
)
async def test_a_receipt_is_filed_and_acknowledged_in_one_message(
    unpaid_transfer, caption, answers
):
    async with unpaid_transfer(*answers) as chat_env:
        before = len(await chat_env.bubbles())

        assert "sedang kami cek" in await send_photo(chat_env, caption)

        assert len(await chat_env.bubbles()) == before + 1
        assert await chat_env.count("payment_proofs", "digest <> ''") == 1


async def test_a_receipt_with_a_caption_is_filed_while_staff_have_the_chat(unpaid_transfer):
    async with unpaid_transfer() as chat_env:
        chat = await chat_env.conversation_id()
        await chat_env.people.take_over(chat_env.tenant, chat, actor="Ani")
        await chat_env.deliver(chat_env.hooks.message("ini ya kak", media=file()))
        await chat_env.drain()

        assert await chat_env.count("payment_proofs") == 1


async def test_staff_hear_of_a_receipt_that_the_model_missed(unpaid_transfer):
    async with unpaid_transfer(says("Baik, Kak.")) as chat_env:
        await send_photo(chat_env, "ini ya kak")
        await chat_env.db.jump(4 * 3600)
        await chat_env.drain()

        subject = await chat_env.db.fetchval("SELECT subject FROM tickets")
        assert subject.endswith("expired, but the customer had sent a file")


async def test_the_checking_model_knows_that_a_proof_waits(open_shop, tmp_path):
    model = a_sale("transfer", says("Buktinya sedang dicek tim kami."))
    async with open_shop(model, media_dir=tmp_path, resources={"files": Photos()}) as chat_env:
        await recap(chat_env)
        await ask(chat_env, "ya")
        await chat_env.all_sent()
        await send_photo(chat_env, "")
        await chat_env.all_sent()

        await ask(chat_env, "gimana?")

        assert '"proof":"waiting for staff"' in model.checks[-1][-1].text
