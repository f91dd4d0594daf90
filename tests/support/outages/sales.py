"""Six sales that an outage interrupts, each at another step, and what went wrong for them."""

import re
import time
from collections import Counter

from tests.support.bank.fake_moota import NUMBER
from tests.support.fakes.fake_transcription import voice_note
from tests.support.images import a_phone_photo
from tests.support.outages.wire import Failure

_RECEIVED = re.compile(r"Pembayaran .* sudah kami terima")
_UNPAID = re.compile(r"belum dibayar|Mohon bayar|menunggu pembayaran|belum kami terima")
_MAX_REPLY_SECONDS = 180
_LINK = "http://127.0.0.1:"
_DELIVERY = "pesan 1 kopi arabika, kirim ke Jl. Darmo No. 5, Wonokromo, Surabaya 60241"


class Sales:
    def __init__(self, shop):
        self._shop = shop
        self._world = shop.world
        self._with_proof = shop.a_customer("sends a proof")
        self._by_feed = shop.a_customer("transfers without a proof")
        self._by_link = shop.a_customer("pays a link")
        self._agreeing = shop.a_customer("agrees to a recap")
        self._far_away = shop.a_customer("asks for delivery")
        self._speaking = shop.a_customer("sends a voice note")
        self._payers = (self._with_proof, self._by_feed, self._by_link)
        self._proof_seen_at = None

    async def begin(self):
        """Place three orders, and bring a fourth to its recap."""
        shop = self._shop
        for quantity, customer in enumerate((*self._payers, self._agreeing), start=1):
            method = ", bayar transfer" if customer in (self._with_proof, self._by_feed) else ""
            text = f"pesan {quantity} kopi arabika, ambil di toko{method}"
            await shop.hears(customer, text, awaits="Cara bayar")
        await self._until_answered()

        for customer in self._payers:
            await shop.hears(customer, "ya", awaits=_LINK if customer is self._by_link else NUMBER)
        await self._until_answered()

        orders = await shop.list("/orders?status=confirmed")
        for customer in self._payers:
            [customer.order] = [order for order in orders if customer.has_read(order["number"])]
        self._reference = await self._world.db.fetchval(
            "SELECT reference FROM payments WHERE url IS NOT NULL"
        )
        await shop.wait(90)  # Moota reads the bank, which tells new transfers from old ones

    async def _until_answered(self):
        def are_answered():
            return all(each.has_read(each.awaits) for each in self._shop.customers if each.wrote)

        await self._shop.wait(60, until=are_answered, step=1)
        assert are_answered(), [customer.read for customer in self._shop.customers]

    def next_steps(self):
        """Return what the customers do next. All who pay do so in time."""
        return [self._prove, self._transfer, self._pay_link, self._agree, self._ask, self._speak]

    async def _prove(self):
        self._with_proof.paid_at = time.time()
        photo = {"data": a_phone_photo(), "mimetype": "image/jpeg"}
        awaits = "sudah kami terima" if self._are_files_late() else "sedang kami cek"
        await self._shop.hears(self._with_proof, awaits=awaits, **photo)

    async def _transfer(self):
        moota = self._world.moota
        self._by_feed.paid_at = time.time()
        moota.transfer(self._by_feed.order["total"]["amount"])
        lines = moota.read_bank()
        if not self._world.wires["moota"].failure:
            await self._shop.notify(*moota.webhook(lines))

    async def _pay_link(self):
        shop = self._shop
        self._by_link.paid_at = time.time()
        shop.provider.pay(self._reference)
        await shop.notify(shop.payment_webhook, *shop.provider.webhook(self._reference))

    async def _agree(self):
        # With a rejected key no link is promised: she is offered a transfer instead.
        is_rejected = self._world.wires[self._shop.provider_name].failure is Failure.KEY_REJECTED
        awaits = "sedang gangguan" if is_rejected else _LINK
        await self._shop.hears(self._agreeing, "ya", awaits=awaits)

    async def _ask(self):
        await self._shop.hears(self._far_away, _DELIVERY, awaits="Rp20.000")

    async def _speak(self):
        note = voice_note("berapa harga kopi arabika?")
        file = {"data": note, "mimetype": "audio/ogg; codecs=opus"}
        is_unheard = self._are_files_late() or self._world.wires["transcription"].failure
        awaits = "Rp65.000|Boleh diketik" if is_unheard else "Rp65.000"
        await self._shop.hears(self._speaking, awaits=awaits, **file)

    def _are_files_late(self):
        """Check for an outage in which a message arrives, and its file cannot be stored."""
        wires = self._world.wires
        is_key_rejected = wires["waha"].failure is Failure.KEY_REJECTED
        return is_key_rejected or wires["meta"].failure or wires["media_bucket"].failure

    async def approve_proof(self):
        """Do the owner's part, once the proof has reached her.

        She waits for the reply that it is being checked, which a paid order would not get.
        """
        path = f"/orders/{self._with_proof.order['id']}"
        order = await self._shop.call("GET", path)
        if not order["proof_at"]:
            return

        self._proof_seen_at = self._proof_seen_at or time.time()
        has_waited = time.time() - self._proof_seen_at > _MAX_REPLY_SECONDS
        if has_waited or self._with_proof.has_read(self._with_proof.awaits):
            await self._shop.call("POST", f"{path}/approve-proof", {})

    async def missing(self):
        """Return the messages that have not arrived, in either direction."""
        shop = self._shop
        chats = {chat["customer_phone"]: chat["id"] for chat in await shop.list("/conversations")}
        with_staff = {chat["id"] for chat in await shop.list("/conversations?view=needs_person")}

        found = []
        for customer in shop.customers:
            chat = chats.get(f"+{customer.phone}")
            messages = await shop.list(f"/conversations/{chat}/messages") if chat else []
            stored = [each["native_id"] for each in messages if each["by"] == "customer"]
            if sorted(stored) != sorted(customer.wrote):
                found.append(
                    f"{customer.name}: {len(stored)} of {len(customer.wrote)} in the inbox"
                )
            if not customer.has_read(customer.awaits) and chat not in with_staff:
                found.append(f"{customer.name}: no answer, and no person was asked for one")
            if customer.paid_at and not _receipts(customer):
                found.append(f"{customer.name}: was not told that her payment arrived")
        return found

    def untruths(self):
        """Yield what a customer read although it was false, or read twice."""
        for customer in self._shop.customers:
            for at, text in customer.read:
                has_paid = customer.paid_at is not None and customer.paid_at < at
                if (_UNPAID if has_paid else _RECEIVED).search(text):
                    yield f"{customer.name}: false: {text[:70]!r}"

            counts = Counter(text for _, text in customer.read)
            yield from (f"{customer.name}: twice: {t[:70]!r}" for t, n in counts.items() if n > 1)


def _receipts(customer):
    return [text for _, text in customer.read if _RECEIVED.search(text)]
