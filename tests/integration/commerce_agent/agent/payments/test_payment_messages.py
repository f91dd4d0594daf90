"""Messages to the customer about unusual payments, cancellations and refunds."""

import random
from collections.abc import Sequence
from functools import partial

from langchain_core.messages import AIMessage, BaseMessage

from commerce_agent.application.ports.payments.gateway import TransactionState
from commerce_agent.application.services.payments.payment_service import PaymentService
from commerce_agent.application.services.payments.status_sync import PaymentStatusSync
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.money import Money
from tests.support.commerce.agent import OpenShop, ask
from tests.support.commerce.sales import a_sale, checked, ordered, paid_for, results
from tests.support.fakes.memory_provider import MemoryGateways, MemoryProvider
from tests.support.fakes.scripted_model import ScriptedModel, asks, says


def _block(seen: Sequence[BaseMessage]) -> AIMessage:
    return says(f"Begini Kak\n\n{results(seen)[-1]['block']}")


def a_question_after_a_sale() -> ScriptedModel:
    return a_sale(asks(("check_payment_status", {})), _block)


async def test_each_refund_is_told_once_with_what_went_back(
    open_shop: OpenShop, provider: MemoryProvider, gateways: MemoryGateways
) -> None:
    async with open_shop(a_question_after_a_sale()) as chat_env:
        await paid_for(chat_env, provider)
        uow = partial(SqlUnitOfWork, chat_env.work.database)
        payments = PaymentService(uow, gateways, PaymentStatusSync(uow, gateways), random.Random(1))
        payment_id = await chat_env.db.fetchval("SELECT id FROM payments")
        for amount in (20_000, None):
            await payments.refund(chat_env.tenant, payment_id, amount=amount, actor="Rina")
            await checked(chat_env)

        first, second = (await chat_env.bubbles("notice"))[1:]
        assert first.startswith("Dana *Rp20.000* untuk pesanan")
        assert second.startswith("Dana *Rp30.000* untuk pesanan")
        answer = "\n".join(await ask(chat_env, "kak kan saya sudah bayar?"))
        assert "Dana *Rp50.000* sudah kami kembalikan." in answer
        assert "belum kami terima" not in answer


async def test_a_wrong_amount_is_told_and_explained(
    open_shop: OpenShop, provider: MemoryProvider
) -> None:
    paid = 49_000
    async with open_shop(a_question_after_a_sale()) as chat_env:
        await paid_for(chat_env, provider, Money(paid, "IDR"))
        amount = f"Rp{paid // 1000}.000"
        [notice] = await chat_env.bubbles("notice")
        assert notice.startswith(f"Kami menerima *{amount}* untuk pesanan")
        answer = "\n".join(await ask(chat_env, "sudah saya bayar ya"))
        assert f"*{amount}*, tidak cocok dengan tagihannya *Rp50.000*" in answer


async def test_nobody_claims_to_have_sent_what_the_provider_took_back(
    open_shop: OpenShop, provider: MemoryProvider
) -> None:
    async with open_shop(a_question_after_a_sale()) as chat_env:
        reference = await paid_for(chat_env, provider)
        provider.say(reference, TransactionState.FAILED)
        await checked(chat_env)

        assert len(await chat_env.bubbles("notice")) == 1  # that it was paid
        answer = "\n".join(await ask(chat_env, "kak kan saya sudah bayar?"))
        assert "ditarik lagi oleh penyedia pembayaran" in answer
        assert "kembalikan" not in answer


async def test_cancellation_during_a_provider_outage_completes_later_and_notifies(
    open_shop: OpenShop, provider: MemoryProvider
) -> None:
    cancel = asks(("cancel_order", {}))
    async with open_shop(a_sale(cancel, says("Baik Kak"))) as chat_env:
        await ordered(chat_env)
        provider.away = True
        answer = "\n".join(await ask(chat_env, "batalkan pesanannya ya"))
        assert "Permintaan batal" in answer
        assert "Mohon jangan dibayar lagi" in answer
        assert await chat_env.db.fetchval("SELECT status FROM orders") == "confirmed"

        provider.away = False
        await chat_env.db.jump(120)
        await chat_env.drain()

        assert await chat_env.db.fetchval("SELECT status FROM orders") == "cancelled"
        [notice] = await chat_env.bubbles("notice")
        assert "sudah dibatalkan sesuai permintaan" in notice


async def test_nobody_whose_payment_is_being_confirmed_is_told_that_nothing_was_paid(
    open_shop: OpenShop,
) -> None:
    async with open_shop(a_sale(asks(("initiate_payment", {})), says("Baik Kak"))) as chat_env:
        await ordered(chat_env)
        await chat_env.db.execute("UPDATE payments SET unconfirmed_at = platform_now()")

        answer = "\n".join(await ask(chat_env, "sudah saya bayar ya"))
        assert "sedang kami pastikan" in answer
        assert "belum kami terima" not in answer
        assert "https://pay.test" not in answer

        for minutes in (50, 70, 200):
            await chat_env.db.jump(minutes * 60)
            await chat_env.drain()
        assert await chat_env.db.fetchval("SELECT status FROM orders") == "expired"
        assert await chat_env.bubbles("notice") == []


async def test_without_a_payment_account_the_customer_is_answered_and_staff_get_a_ticket(
    open_shop: OpenShop, gateways: MemoryGateways
) -> None:
    async with open_shop() as chat_env:
        gateways.accounts.clear()
        await ask(chat_env, "mau 2 es kopi susu gula aren regular")
        await ask(chat_env, "ambil sendiri")
        await chat_env.all_sent()

        answer = "\n".join(await ask(chat_env, "ya"))

        assert "Tim kami sudah diberi tahu dan akan membantu pembayarannya" in answer
        [ticket] = await chat_env.db.fetch("SELECT subject, conversation_id FROM tickets")
        assert ticket["subject"].endswith("tell the customer how to pay")
        assert ticket["conversation_id"] == (await chat_env.conversation())["id"]
