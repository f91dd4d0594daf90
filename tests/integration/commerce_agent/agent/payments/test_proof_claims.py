"""What a customer hears after sending a file and saying that they have paid."""

from contextlib import asynccontextmanager
from functools import partial

import pytest

from commerce_agent.application.ports.channels import FileGone
from commerce_agent.application.services.orders.order_service import OrderService
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from llm_worker.infrastructure.llm.errors import ModelUnavailable
from tests.support.commerce.agent import ask
from tests.support.commerce.payments.method_sales import Photos, Reader, a_sale, recap, send_photo
from tests.support.commerce.sales import order
from tests.support.fakes.scripted_model import ScriptedModel, asks, says
from tests.support.fakes.waha_webhooks import file

CHECK = asks(("check_payment_status", {}))


async def test_a_claim_without_an_order_becomes_a_ticket(open_shop, tmp_path):
    model = ScriptedModel(CHECK, says("Baik, Kak."))
    async with open_shop(model, media_dir=tmp_path, resources={"files": Photos()}) as chat_env:
        assert "sedang kami cek" in await send_photo(chat_env, "sudah transfer ya kak")
        assert await chat_env.count("tickets") == 1


async def test_a_receipt_for_a_cod_order_reaches_staff(unpaid_order):
    async with unpaid_order(says("Baik, Kak."), method="cod") as chat_env:
        answer = await send_photo(chat_env, "ga jadi tunai, ini struk bca?")

        assert ("Terima kasih" in answer, "uang tunai" in answer) == (True, False), answer
        assert await chat_env.count("payment_proofs") == 1


async def test_words_after_a_photo_file_it_although_the_model_saw_no_receipt(unpaid_order):
    answers = (says("Ini foto apa, Kak?"), CHECK, says("Baik, Kak."))
    async with unpaid_order(*answers, reader=Reader(is_proof=False)) as chat_env:
        await send_photo(chat_env, "ini kak")
        await chat_env.all_sent()
        assert await chat_env.count("payment_proofs") == 0

        answer = "\n".join(await ask(chat_env, "itu yang tadi dari m-banking"))

        assert "sedang kami cek" in answer
        assert await chat_env.count("payment_proofs") == 1


async def test_staff_hear_at_once_of_a_photo_that_cannot_be_fetched(unpaid_order, monkeypatch):
    async def gone(*_):
        raise FileGone

    def answer(messages):
        assert "is not visible to you" in messages[-1].text
        return says("Fotonya tidak terbuka, boleh kirim ulang?")

    monkeypatch.setattr(Photos, "fetch", gone)
    async with unpaid_order(answer) as chat_env:
        assert "kirim ulang" in await send_photo(chat_env, "sdh tf")

        assert await chat_env.count("tickets", "source_key LIKE '%proof_unfiled'") == 1


async def test_a_reading_is_kept_and_pays_nothing(unpaid_order):
    async with unpaid_order(reader=Reader(is_proof=True, amount=50_000)) as chat_env:
        assert "Bukti transfernya kami cek dulu" in await send_photo(chat_env, "")

        assert await chat_env.count("payment_proofs", "read_amount = 50000") == 1
        assert ((await order(chat_env))["status"], await chat_env.count("payments")) == (
            "confirmed",
            0,
        )


async def test_a_receipt_for_a_change_goes_on_the_order_and_her_yes_is_still_asked(unpaid_order):
    more = asks(
        ("change_order", {"items": [{"product": "p1a", "quantity": 3}], "reply": "[[order]]"})
    )
    async with unpaid_order(more, reader=Reader(is_proof=True, amount=75_000)) as chat_env:
        assert "Rp75.000" in "\n".join(await ask(chat_env, "jadi 3 ya"))
        await chat_env.all_sent()

        assert "jadi diubah seperti di atas? Balas *YA*" in await send_photo(chat_env, "")
        assert await chat_env.count("orders", "total = 50000 AND proof_at IS NOT NULL") == 1
        await chat_env.all_sent()
        await ask(chat_env, "ya")

        assert await chat_env.count("orders", "total = 75000 AND proof_at IS NOT NULL") == 1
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
def unpaid_order(open_shop, tmp_path):
    @asynccontextmanager
    async def open_chat(*answers, method="transfer", reader=None):
        model = a_sale(method, *answers)
        resources = {"files": Photos()}
        async with open_shop(
            model, media_dir=tmp_path, resources=resources, proof_reader=reader
        ) as chat_env:
            await chat_env.db.execute("UPDATE llm_configs SET sees_images = $1", bool(reader))
            await recap(chat_env)
            await ask(chat_env, "ya")
            await chat_env.all_sent()
            yield chat_env

    return open_chat


async def test_a_photo_that_asks_for_more_leaves_the_order_open_to_change(unpaid_order):
    answers = (asks(("change_order", {})), says("Yang mana, Kak?"))
    async with unpaid_order(*answers, reader=Reader(is_proof=False)) as chat_env:
        answer = await send_photo(chat_env, "eh tambah kerudung yg ini 1")

        assert ("Keranjang" in answer, "kami cek" in answer) == (True, False), answer
        assert await chat_env.count("payment_proofs") == 0


@pytest.mark.parametrize(
    ("caption", "answers"),
    [("", []), ("ini ya kak", [ModelUnavailable()])],
    ids=["no caption", "the model is down"],
)
async def test_a_receipt_is_filed_and_acknowledged_in_one_message(unpaid_order, caption, answers):
    async with unpaid_order(*answers) as chat_env:
        before = len(await chat_env.bubbles())

        assert "sedang kami cek" in await send_photo(chat_env, caption)

        assert len(await chat_env.bubbles()) == before + 1
        assert await chat_env.count("payment_proofs", "digest <> ''") == 1


async def test_a_receipt_with_a_caption_is_filed_while_staff_have_the_chat(unpaid_order):
    async with unpaid_order() as chat_env:
        chat = await chat_env.conversation_id()
        await chat_env.people.take_over(chat_env.tenant, chat, actor="Ani")
        await chat_env.deliver(chat_env.hooks.message("ini ya kak", media=file()))
        await chat_env.drain()

        assert await chat_env.count("payment_proofs") == 1


async def test_staff_hear_of_a_receipt_that_the_model_missed(unpaid_order):
    async with unpaid_order(says("Baik, Kak."), reader=Reader(is_proof=False)) as chat_env:
        await send_photo(chat_env, "ini ya kak")
        await chat_env.db.jump(4 * 3600)
        await chat_env.drain()

        subject = await chat_env.db.fetchval("SELECT subject FROM tickets")
        assert subject.endswith("expired, but the customer had sent a file")


async def test_no_model_reads_a_receipt_before_private_contacts_are_chosen(unpaid_order):
    async with unpaid_order(reader=Reader(is_proof=True, amount=50_000)) as chat_env:
        await chat_env.set_mode("answer", awaits_private_contacts=True)

        await chat_env.gets_photo("sudah transfer")

        assert await chat_env.count("payment_proofs", "read_amount IS NULL") == 1
