"""A bank or a whole provider fails: the chat goes on, and an order never has two live charges."""

from contextlib import aclosing, asynccontextmanager
from datetime import timedelta
from functools import partial

import pytest

from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.infrastructure.payment.midtrans_client import MidtransClient
from commerce_agent.infrastructure.payment.provider_http import ProviderHttp
from commerce_agent.infrastructure.payment.xendit_client import XenditClient
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from tests.support.commerce.agent import ask
from tests.support.commerce.payments.settings import offer_every_method
from tests.support.fakes.fake_midtrans import FakeMidtrans
from tests.support.fakes.fake_waha import Hang, Reset, Status
from tests.support.fakes.fake_xendit_payments import FakeXenditPayments


@pytest.fixture
def recap_at(open_shop, gateways):
    """Open a shop with these methods at a fake provider. Its customer has read the recap."""

    @asynccontextmanager
    async def opened(fake, *methods, timeout=20, price=None):
        async with (
            fake,
            aclosing(ProviderHttp([fake.host], timeout=timedelta(seconds=timeout))) as http,
            open_shop() as chat_env,
        ):
            [(account, _)] = gateways.accounts.values()
            gateways.accounts[account.id] = (account, client_of(fake, http))
            await chat_env.db.execute("UPDATE payment_accounts SET is_default = true")
            await chat_env.db.execute("UPDATE variants SET price = coalesce($1, price)", price)
            uow = partial(SqlUnitOfWork, chat_env.work.database)
            await offer_every_method(
                uow, chat_env.tenant, methods=tuple(map(PaymentMethod, methods))
            )
            assert "Balas *YA*" in await say(
                chat_env, "mau 2 es kopi susu gula aren regular, ambil di toko"
            )
            yield chat_env

    return opened


def client_of(fake, http):
    if isinstance(fake, FakeMidtrans):
        return MidtransClient(http, server_key=fake.key, server=fake.url)
    return XenditClient(http, secret_key=fake.key, callback_token=fake.token, server=fake.url)


async def say(chat_env, text):
    answer = "\n".join(filter(None, await ask(chat_env, text)))
    await chat_env.all_sent()
    return answer


async def wait(chat_env, minutes, *, after=0):
    """Let more minutes pass, and return what the customer was sent meanwhile."""
    before = len(await chat_env.bubbles())
    for minute in range(after, after + minutes):
        await chat_env.db.jump(61 * (minute + 1))
        await chat_env.drain()
    return "\n".join((await chat_env.bubbles())[before:])


def live_charges(fake):
    if isinstance(fake, FakeMidtrans):
        return sum(
            p.status in (None, "pending") and not p.is_cancelled for p in fake.pages.values()
        )
    charges = (*fake.sessions.values(), *fake.requests.values())
    return sum(each["status"] in ("ACTIVE", "REQUIRES_ACTION") for each in charges)


@pytest.mark.parametrize("kind", [FakeMidtrans, FakeXenditPayments])
async def test_a_bank_that_is_down_is_replaced_by_a_link(recap_at, kind):
    fake = kind()
    fake.banks_down.add("bca")
    async with recap_at(fake, "bca_va", "link") as chat_env:
        placed = await say(chat_env, "ya")
        again = await say(chat_env, "gimana cara bayarnya?")

        link = await chat_env.db.fetchval("SELECT url FROM payments WHERE status = 'open'")
        assert "virtual account BCA tidak bisa dipakai" in placed
        assert (link in placed, link in again) == (True, True)
        assert (live_charges(fake), await chat_env.count("tickets")) == (1, 0)


async def test_a_total_outside_the_range_of_xendits_bca_account_gets_a_link(recap_at):
    fake = FakeXenditPayments()
    async with recap_at(fake, "bca_va", price=25_000_001) as chat_env:
        placed = await say(chat_env, "ya")

        link = await chat_env.db.fetchval("SELECT url FROM payments WHERE status = 'open'")
        assert link in placed
        assert "gangguan" not in placed
        assert (fake.requests, live_charges(fake)) == ({}, 1)


async def test_a_charge_that_was_made_despite_a_server_error_is_closed_first(recap_at):
    fake = FakeMidtrans()
    fake.fault("/charge", Status(502, done=True))
    async with recap_at(fake, "bca_va", "link") as chat_env:
        assert fake.url in await say(chat_env, "ya")
        assert (len(fake.pages), live_charges(fake)) == (2, 1)


async def test_a_customer_switches_to_cash_while_the_provider_is_down(recap_at):
    fake = FakeMidtrans()
    async with recap_at(fake, "bca_va", "link", "cash") as chat_env:
        fake.fault("/expire", Status(503))
        fake.outage = Reset(done=True)
        placed = await say(chat_env, "ya")
        assert ("Bisa juga tunai saat ambil" in placed, "coba sebentar" in placed) == (True, False)
        assert "Bayar tunai di toko" in await say(chat_env, "bayar tunai aja deh")

        fake.outage = None
        assert await wait(chat_env, 2) == ""
        assert live_charges(fake) == 0
        assert await chat_env.db.fetchval("SELECT sum(reserved) FROM variants") == 2


async def test_a_new_total_gets_its_link_only_after_the_old_one_is_closed(recap_at):
    fake = FakeXenditPayments()
    async with recap_at(fake, "link") as chat_env:
        await say(chat_env, "ya")
        old = await chat_env.db.fetchval("SELECT url FROM payments")
        fake.outage = Status(503)
        await say(chat_env, "tambah 1 es kopi susu gula aren regular ke pesanan tadi")

        changed = await say(chat_env, "ya")

        assert all(each in changed for each in ("sudah kami ubah", "Rp75.000", "gangguan")), changed
        assert ("http" in changed, live_charges(fake)) == (False, 1)

        fake.outage = None
        later = await wait(chat_env, 3)
        [new] = await chat_env.db.fetch("SELECT url, amount FROM payments WHERE status = 'open'")
        assert (new["url"] in later, old in later) == (True, False)
        assert (new["amount"], live_charges(fake)) == (75_000, 1)


async def test_without_another_method_staff_are_told_and_the_code_follows(recap_at):
    fake = FakeMidtrans()
    async with recap_at(fake, "bca_va", timeout=1) as chat_env:
        fake.outage = Hang()
        assert "Tim kami sudah diberi tahu" in await say(chat_env, "ya")
        fake.outage = Status(500)
        assert "sedang gangguan" in await say(chat_env, "gimana cara bayarnya?")
        assert await wait(chat_env, 1) == ""
        assert await chat_env.count("tickets", "status <> 'resolved'") == 1
        assert (await chat_env.conversation())["attention"] == ["cannot_pay"]

        fake.outage = None
        assert (await wait(chat_env, 3, after=1)).count("Transfer ke virtual account BCA") == 1
        assert (live_charges(fake), await chat_env.count("tickets", "status <> 'resolved'")) == (
            1,
            0,
        )
        assert (await chat_env.conversation())["attention"] is None


async def test_the_promised_link_follows_an_outage_that_outlasts_the_deadline(recap_at):
    fake = FakeMidtrans()
    fake.outage = Status(503)
    async with recap_at(fake, "link", "bank_transfer") as chat_env:
        assert "Begitu pulih" in await say(chat_env, "ya")
        await wait(chat_env, 1, after=55)

        fake.outage = None
        assert fake.url in await wait(chat_env, 2, after=70)
        assert live_charges(fake) == 1


async def test_a_rejected_key_leads_to_another_method(recap_at):
    fake = FakeMidtrans()
    fake.outage = Status(401)
    async with recap_at(fake, "link", "bank_transfer") as chat_env:
        answer = await say(chat_env, "ya")
        assert ("Bisa juga transfer bank" in answer, "Begitu pulih" in answer) == (True, False)
        assert await chat_env.count("tickets") == 1


async def test_the_reminder_brings_a_new_link_after_a_shortened_one(recap_at):
    fake = FakeXenditPayments()
    fake.longest_session = timedelta(minutes=40)
    async with recap_at(fake, "link") as chat_env:
        placed = await say(chat_env, "ya")
        fake.longest_session = timedelta.max  # its clock does not move

        assert await wait(chat_env, 1, after=35) == ""
        reminded = await wait(chat_env, 2, after=45)

        first, second = fake.sessions
        assert (first in placed, first in reminded, second in reminded) == (True, False, True)
        assert (live_charges(fake), fake.invoices) == (1, {})
