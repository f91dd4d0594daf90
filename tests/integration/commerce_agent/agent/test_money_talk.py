"""What a customer reads when money comes and goes in other ways than the usual one."""

import random
from collections.abc import Sequence
from datetime import time
from functools import partial
from typing import Any

import pytest
from langchain_core.messages import AIMessage, BaseMessage

from commerce_agent.application.ports.payments.gateway import TransactionState
from commerce_agent.application.services.payments.payment_service import PaymentService
from commerce_agent.application.services.payments.status_sync import PaymentStatusSync
from commerce_agent.domain.value_objects.contact import QuietHours
from commerce_agent.domain.value_objects.selling import SellingRules
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.money import Money
from tests.integration.commerce_agent.agent.conftest import OpenShop, ask
from tests.integration.commerce_agent.agent.test_sale import a_sale, recap_sent, results
from tests.integration.commerce_agent.conversations.conftest import Desk
from tests.support.memory_provider import MemoryGateways, MemoryProvider
from tests.support.scripted_model import ScriptedModel, asks, says


def _block(seen: Sequence[BaseMessage]) -> AIMessage:
    return says(f"Begini Kak\n\n{results(seen)[-1]['block']}")


def a_question_after_a_sale() -> ScriptedModel:
    return a_sale(says("Makasih"), asks(("check_payment_status", {})), _block)


async def ordered(desk: Desk) -> None:
    """The customer has ordered for Rp50.000 and has a link; the shop has no quiet hours."""
    async with SqlUnitOfWork(desk.work.database, desk.tenant) as uow:
        shop = await uow.tenants.get(desk.tenant)
        shop.set_selling_rules(
            SellingRules(quiet_hours=QuietHours(time(), time())), at=await uow.now()
        )
        await uow.commit()
    await recap_sent(desk)
    await ask(desk, "ya")


async def paid_for(desk: Desk, provider: MemoryProvider, paid: Money | None = None) -> str:
    """And has paid; returns the reference."""
    await ordered(desk)
    [reference] = provider.pages
    provider.pay(reference, paid)
    await checked(desk)
    return reference


async def checked(desk: Desk) -> Any:
    payment_id = await desk.db.fetchval("SELECT id FROM payments")
    await desk.enqueue("payment.check", str(payment_id))
    await desk.drain()
    return payment_id


async def test_each_refund_is_told_once_with_what_went_back(
    open_shop: OpenShop, provider: MemoryProvider, gateways: MemoryGateways
) -> None:
    async with open_shop(a_question_after_a_sale()) as desk:
        await paid_for(desk, provider)
        uow = partial(SqlUnitOfWork, desk.work.database)
        payments = PaymentService(uow, gateways, PaymentStatusSync(uow, gateways), random.Random(1))
        payment_id = await desk.db.fetchval("SELECT id FROM payments")
        for amount in (20_000, None):
            await payments.refund(desk.tenant, payment_id, amount=amount, actor="Rina")
            await checked(desk)

        first, second = (await desk.bubbles("notice"))[1:]
        assert first.startswith("Dana *Rp20.000* untuk pesanan")
        assert second.startswith("Dana *Rp30.000* untuk pesanan")
        answer = "\n".join(await ask(desk, "kak kan saya sudah bayar?"))
        assert "Dana *Rp50.000* sudah kami kembalikan." in answer
        assert "belum kami terima" not in answer


@pytest.mark.parametrize("paid", [49_000, 51_000])
async def test_a_wrong_amount_is_told_and_explained(
    open_shop: OpenShop, provider: MemoryProvider, paid: int
) -> None:
    async with open_shop(a_question_after_a_sale()) as desk:
        await paid_for(desk, provider, Money(paid, "IDR"))
        amount = f"Rp{paid // 1000}.000"
        [notice] = await desk.bubbles("notice")
        assert notice.startswith(f"Kami menerima *{amount}* untuk pesanan")
        answer = "\n".join(await ask(desk, "sudah saya bayar ya"))
        assert f"*{amount}*, tidak cocok dengan tagihannya *Rp50.000*" in answer


async def test_nobody_claims_to_have_sent_what_the_provider_took_back(
    open_shop: OpenShop, provider: MemoryProvider
) -> None:
    async with open_shop(a_question_after_a_sale()) as desk:
        reference = await paid_for(desk, provider)
        provider.say(reference, TransactionState.FAILED)
        await checked(desk)

        assert len(await desk.bubbles("notice")) == 1  # that it was paid
        answer = "\n".join(await ask(desk, "kak kan saya sudah bayar?"))
        assert "ditarik lagi oleh penyedia pembayaran" in answer
        assert "kembalikan" not in answer


async def test_who_cancels_while_the_provider_is_away_hears_how_it_ends(
    open_shop: OpenShop, provider: MemoryProvider
) -> None:
    cancel = asks(("cancel_order", {}))
    async with open_shop(a_sale(says("Makasih"), cancel, says("Baik Kak"))) as desk:
        await ordered(desk)
        provider.away = True
        answer = "\n".join(await ask(desk, "batalkan pesanannya ya"))
        assert "Permintaan batal" in answer
        assert "Mohon jangan dibayar lagi" in answer
        assert await desk.db.fetchval("SELECT status FROM orders") == "confirmed"

        provider.away = False
        await desk.db.jump(120)
        await desk.drain()

        assert await desk.db.fetchval("SELECT status FROM orders") == "cancelled"
        [notice] = await desk.bubbles("notice")
        assert "sudah dibatalkan sesuai permintaan" in notice


@pytest.mark.parametrize("tool", ["check_payment_status", "initiate_payment"])
async def test_nobody_whose_payment_is_being_confirmed_is_told_that_nothing_was_paid(
    open_shop: OpenShop, tool: str
) -> None:
    async with open_shop(a_sale(says("Makasih"), asks((tool, {})), says("Baik Kak"))) as desk:
        await ordered(desk)
        await desk.db.execute("UPDATE payments SET unconfirmed_at = platform_now()")

        answer = "\n".join(await ask(desk, "sudah saya bayar ya"))
        assert "sedang kami pastikan" in answer
        assert "belum kami terima" not in answer
        assert "https://pay.test" not in answer

        for minutes in (50, 70, 200):
            await desk.db.jump(minutes * 60)
            await desk.drain()
        assert await desk.db.fetchval("SELECT status FROM orders") == "expired"
        assert await desk.bubbles("notice") == []


async def test_without_a_payment_account_the_customer_is_answered_and_staff_get_a_ticket(
    open_shop: OpenShop, gateways: MemoryGateways
) -> None:
    async with open_shop() as desk:
        gateways.accounts.clear()
        await ask(desk, "mau 2 es kopi susu gula aren regular")
        await ask(desk, "ambil sendiri")
        await desk.all_sent()

        answer = "\n".join(await ask(desk, "ya"))

        assert "Cara bayarnya akan dikabari oleh tim kami" in answer
        [ticket] = await desk.db.fetch("SELECT subject, conversation_id FROM tickets")
        assert ticket["subject"].endswith("tell the customer how to pay")
        assert ticket["conversation_id"] == (await desk.conversation())["id"]


async def test_without_a_payment_account_the_model_may_say_that_staff_were_told(
    open_shop: OpenShop, gateways: MemoryGateways
) -> None:
    reply = "Soal cara bayar sudah saya teruskan ke tim ya."
    async with open_shop(a_sale(says(reply))) as desk:
        gateways.accounts.clear()
        await recap_sent(desk)

        assert reply in "\n".join(await ask(desk, "ya"))
