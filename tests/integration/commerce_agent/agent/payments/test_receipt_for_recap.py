"""What a customer hears who transfers instead of saying yes, or transfers another amount."""

from contextlib import asynccontextmanager

import pytest

from tests.support.commerce.agent import ask
from tests.support.commerce.payments.method_sales import Photos, Reader, a_sale, recap, send_photo
from tests.support.commerce.payments.settings import ACCOUNT
from tests.support.commerce.sales import order, results
from tests.support.fakes.scripted_model import asks, says

TOTAL = 50_000


@pytest.fixture
def open_recap(open_shop, tmp_path):
    @asynccontextmanager
    async def open_chat(*answers, method="transfer", amount=TOTAL, verdicts=()):
        reader = amount and Reader(is_proof=True, amount=amount)
        model = a_sale(method, *answers)
        resources = {"files": Photos()}
        async with open_shop(
            model, media_dir=tmp_path, resources=resources, proof_reader=reader
        ) as chat_env:
            await chat_env.db.execute("UPDATE llm_configs SET sees_images = $1", bool(reader))
            await recap(chat_env)
            model.verdicts(*verdicts)
            yield chat_env

    return open_chat


async def reply_to(chat_env, text):
    await chat_env.all_sent()
    return "\n".join(await ask(chat_env, text))


def assert_asks_no_payment(confirmation):
    assert ("sudah kami catat" in confirmation, "kami cek" in confirmation) == (True, True)
    for request in (ACCOUNT.number, "Cara bayar", "/pay/", "simpan sampai"):
        assert request not in confirmation


async def assert_held_for_proof(chat_env):
    placed = await order(chat_env)
    assert (placed["status"], placed["expires_at"], placed["paid"]) == ("confirmed", None, 0)
    assert await chat_env.count("payment_proofs", "status = 'waiting'") == 1
    assert await chat_env.count("tickets", "status <> 'resolved'") == 0


@pytest.mark.parametrize("method", ["transfer", "cod"])
async def test_one_question_places_the_order_with_its_proof(open_recap, method):
    async with open_recap(method=method) as chat_env:
        question = await send_photo(chat_env, "")
        assert "Bukti transfer Rp50.000 kami cek dulu" in question
        assert (await order(chat_env))["status"] == "draft"

        assert_asks_no_payment(await reply_to(chat_env, "iya"))
        await assert_held_for_proof(chat_env)


@pytest.mark.parametrize("yes", ["before", "after"])
async def test_a_yes_that_comes_with_the_receipt_needs_no_question(open_recap, yes):
    async with open_recap() as chat_env:
        sent = len(await chat_env.bubbles())
        if yes == "before":
            await chat_env.hears("ya")
        await chat_env.gets_photo()
        if yes == "after":
            await chat_env.hears("ya")
        await chat_env.do(await chat_env.claim("conversation.turn"))

        [confirmation] = (await chat_env.bubbles())[sent:]
        assert_asks_no_payment(confirmation)
        await assert_held_for_proof(chat_env)


async def test_a_file_that_nobody_read_is_asked_about_too(open_recap):
    async with open_recap(amount=None) as chat_env:
        assert "Kalau itu bukti pembayaran" in await send_photo(chat_env, "")

        confirmation = await reply_to(chat_env, "ya")

        assert_asks_no_payment(confirmation)
        assert "balas *cara bayar*" in confirmation
        await assert_held_for_proof(chat_env)


async def test_an_outdated_recap_is_shown_again_at_its_new_price(open_recap):
    async with open_recap() as chat_env:
        await chat_env.db.execute("UPDATE orders SET shown_at = shown_at - interval '2 hours'")
        await chat_env.db.execute("UPDATE variants SET price = price + 1000")

        question = await send_photo(chat_env, "")
        assert ("kami cek dulu" in question, "Rp52.000" in question) == (True, True), question

        assert_asks_no_payment(await reply_to(chat_env, "ya"))
        await assert_held_for_proof(chat_env)


async def test_a_declined_recap_leaves_the_receipt_with_staff(open_recap):
    async with open_recap(asks(("cancel_order", {})), says("Baik, Kak.")) as chat_env:
        await send_photo(chat_env, "")

        await reply_to(chat_env, "batal aja kak")

        assert (await order(chat_env))["status"] == "cancelled"
        assert await chat_env.count("unmatched_proofs", "dismissed_at IS NULL") == 1
        assert await chat_env.count("tickets", "status = 'open'") == 1


async def test_another_amount_stays_hers_and_she_is_not_asked_to_pay(open_recap):
    status = asks(("check_payment_status", {}))
    async with open_recap(status, says("Baik, Kak."), amount=45_000) as chat_env:
        assert ACCOUNT.number in await reply_to(chat_env, "ya")
        await chat_env.all_sent()
        assert "Rp45.000, belum cocok" in await send_photo(chat_env, "")
        await reply_to(chat_env, "oke")
        await chat_env.all_sent()
        before = await chat_env.bubbles()

        for _ in range(8):
            await chat_env.db.jump(1800)
            await chat_env.drain()

        assert await chat_env.bubbles() == before  # no reminder, and no expiry
        assert (await order(chat_env))["status"] == "confirmed"
        assert await chat_env.count("payment_proofs") == 0


async def test_the_status_is_of_the_order_that_was_asked_for(open_recap):
    def ask_about_first(messages):
        first = results(messages)[-1]["order"][:-1] + "1"
        return asks(("check_payment_status", {"order": first}))

    def answer(messages):
        latest, asked = results(messages)
        assert (latest["order"][-1], asked["order"][-1]) == ("2", "1")
        return says("Baik, Kak.")

    again = (
        asks(("update_basket", {"items": [{"product": "p1a", "quantity": 2}], "new_order": True})),
        asks(("update_basket", {"delivery": "pick_up", "payment": "transfer"})),
        says("Siap, Kak!"),
    )
    async with open_recap(*again, ask_about_first, answer, amount=2 * TOTAL) as chat_env:
        for text in ("ya", "pesan lagi 2, ambil sendiri", "ya"):
            await reply_to(chat_env, text)
        await chat_env.all_sent()

        reply = await send_photo(chat_env, "yang pertama sudah masuk?")

        assert reply.count("kami cek dulu") == 1, reply
        assert await chat_env.count("orders", "proof_at IS NOT NULL") == 2
