"""Data that earlier releases wrote opens unchanged, and its waiting work is finished."""

import json
import re
import time
from copy import deepcopy
from dataclasses import dataclass
from datetime import date, timedelta

import pyotp
import pytest
import pytest_asyncio

from ai_platform.audit.audit import RULES, audit_database
from ai_platform.backup.installation import temporary_server
from ai_platform.embedded.data_dir import DataDir
from ai_platform.embedded.prepare import prepare_database
from commerce_agent.domain.services.customer_texts.storefront import storefront_path
from shared.persistence.connect import connect
from shared.persistence.roles import OWNER
from tests.support.fakes import meta_webhooks
from tests.support.fakes.receiver import verified
from tests.support.fakes.waha_webhooks import Webhook
from tests.support.servers.up import ai_platform
from tests.support.waiting import until
from tests.upgrade.books import (
    as_recorded,
    read_balances,
    read_day,
    read_grocery,
    read_order,
    read_orders_and_balances,
    read_stall,
)
from tests.upgrade.figures import check_the_figures
from tests.upgrade.kept_rows import changed_rows
from tests.upgrade.make_fixture import PICTURE
from tests.upgrade.make_fixture_0_4 import FOR_STAFF, OPEN_CHATS
from tests.upgrade.make_fixture_0_5 import DEAL_CHAT, LEFT_OVER, PENDING_CALLS_CHAT, bank_line
from tests.upgrade.make_fixture_0_6 import GROCERY, GROCERY_CHATS, PROPOSED_REPLY, read_chat
from tests.upgrade.make_fixture_0_7 import STALL
from tests.upgrade.make_fixture_0_8 import BAKERY, DEPOSIT_CHAT, KIOSK
from tests.upgrade.release import (
    CHATS,
    RELEASE_0_1,
    RELEASE_0_2,
    RELEASE_0_3,
    RELEASE_0_4,
    RELEASE_0_5,
    RELEASE_0_6,
    RELEASE_0_7,
    RELEASE_0_8,
    RELEASES,
    Running,
    Servers,
    install,
    open_servers,
    read_rows,
    running,
    say_or_propose_nothing,
    server_folder,
)

DERIVED_RULE = [each for each in RULES if each.name == "order-derived-wrong"]


@pytest.mark.parametrize("release", RELEASES, ids=lambda r: r.name)
async def test_the_migrations_keep_every_row_and_column(release, old_data_dir):
    async with temporary_server(DataDir(old_data_dir)) as postgres:
        url = postgres.url(OWNER, "ai_platform")
        before = await read_rows(url)
        await prepare_database(postgres)
        after = await read_rows(url)
        connection = await connect(url)
        try:
            # Orders that are marked for their due date have the other columns already.
            await connection.execute("UPDATE orders SET derived_version = version")
            wrongly_derived = await audit_database(connection, rules=DERIVED_RULE)
        finally:
            await connection.close()
        await check_the_figures(release, postgres, before)
    assert wrongly_derived == []
    assert before["alembic_version"] == [{"version_num": release.schema}]
    assert sum(map(len, before.values())) > 200
    assert ("WULAN" in str(before), "WULAN" in str(after)) == (release is RELEASE_0_2, False)
    assert before.keys() <= after.keys()
    assert changed_rows(release, before, after) == []


@dataclass
class Upgraded:
    shop: Running
    servers: Servers
    days_moved: timedelta

    def of(self, slug):
        return Running(self.shop.up, self.shop.http, self.servers.release, slug)

    async def says(self, shop, chat, text):
        return await shop.hears(self.servers.waha, chat, text)


@pytest_asyncio.fixture(scope="class", loop_scope="session")
async def upgraded(request):
    """``ai-platform up`` on what the class's release left. Afterwards, the audit finds nothing."""
    release = request.cls.release
    with server_folder() as folder:
        data_dir = folder / "old"
        async with open_servers(release) as servers:
            days_moved = await install(data_dir, servers)
            servers.llm.rule = say_or_propose_nothing
            servers.midtrans.pay(release.unpaid)
            async with running(data_dir, servers) as shop:
                yield Upgraded(shop, servers, days_moved)

                await shop.settled()
                audit = ai_platform("audit", "--data-dir", str(data_dir))
                assert audit.returncode == 0, audit.stdout
                assert await shop.value("SELECT count(*) FROM dead_letters") == 0
        assert {name: (data_dir / name).read_bytes() for name in release.files} == release.files


class TestRelease01:
    """Each release holds what the one before it did, so its class inherits these tests.

    CI runs a test on the first and the last release that has it, and on each if it is named here,
    because the releases stored that work differently. The long run repeats all: see conftest.py.
    """

    on_each_release = (
        "test_up_opens_it_and_finishes_the_waiting_work",
        "test_orders_keep_their_totals_and_amounts_due",
        "test_a_yes_confirms_the_open_recap",
        "test_a_recap_in_the_journal_is_sent_and_can_be_confirmed",
        "test_each_stored_reply_can_still_be_explained",
        "test_accounts_keep_their_balances",
    )
    release = RELEASE_0_1

    async def test_up_opens_it_and_finishes_the_waiting_work(self, upgraded):
        release = self.release
        shop = upgraded.shop
        servers = upgraded.servers
        await until(lambda: all(servers.texts().values()), seconds=90)
        await shop.settled()

        texts = servers.texts()
        assert texts["staff"] == ["Kami buka jam 8, Kak"]
        assert texts["mid_turn"] == ["Ada, Kak."]
        assert ["JNE-123" in text for text in texts["paid"]] == [True]
        assert [release.unpaid[:12] in text for text in texts["unpaid"]] == [True]
        orders = await shop.get("/orders")
        assert sorted(order["status"] for order in orders) == ["confirmed", "paid", "shipped"]
        jobs = await shop.get("/v1/jobs")
        assert [job["status"] for job in jobs] == ["COMPLETED"] * 2
        assert all(job["answered_by"] == job["config_name"] for job in jobs)

        # the turn went on from its journal, with the decrypted key of the shop's own model
        [request] = [e for e in servers.llm.requests if "ada kopi susu?" in e.last_user_text]
        assert request.key == "test-model-key"
        assert "Kopi Susu" in json.dumps(request.body["messages"][-1])
        assert "order.processing" in [got.json["type"] for got in servers.receiver.got]
        assert all(verified(got, release.facts["endpoint_secret"]) for got in servers.receiver.got)

        await shop.receives(release.hooks.message("berapa harga kopi susu?", chat=CHATS["unpaid"]))
        await until(lambda: "Rp18.000" in servers.texts()["unpaid"][-1])
        for role in ("owner", "agent"):
            form = {"email": f"{role}@kopi-senja.example", "password": release.facts["password"]}
            login = await shop.http.post("/console/login", data=form)
            assert login.status_code == 303
            assert "set-cookie" in login.headers
        picture = f"media/{release.facts['picture']}"
        assert (await shop.http.get(f"/{picture}")).content == release.files[picture]

    async def test_it_is_backed_up_daily_and_before_a_migration(self, upgraded):
        backups = upgraded.shop.up.data_dir / "backups"
        await until(lambda: list(backups.glob("daily-*.zip")))
        schema = await upgraded.shop.value("SELECT version_num FROM alembic_version")
        assert len(list(backups.glob("before-migration-*.zip"))) == (schema != self.release.schema)


class TestRelease02(TestRelease01):
    release = RELEASE_0_2

    async def test_the_cloud_shop_keeps_its_work_records_and_secrets(self, upgraded):
        clothes = upgraded.of("batik-sari")
        await check_the_waiting_work_of_the_cloud_shop(clothes, upgraded.servers)
        await check_the_records_of_the_cloud_shop(clothes)
        await check_the_secrets_of_the_cloud_shop(clothes, upgraded.servers)


@pytest_asyncio.fixture(scope="class", loop_scope="session")
async def dresses(upgraded):
    """The dress shop, with its ``orders`` and ``balances`` from before any test changed one."""
    shop = upgraded.of("dress-laras")
    ids = shop.facts["order_ids"]
    await shop.couriers_followed()
    shop.orders = {name: await read_order(shop.read, ids[name]) for name in ids}
    shop.balances = await read_balances(shop.read)
    return shop


class TestRelease03(TestRelease02):
    release = RELEASE_0_3

    async def test_orders_keep_their_totals_and_amounts_due(self, dresses):
        recorded = deepcopy(dresses.facts["orders"])
        if returned := recorded.get("cod_returned"):  # its courier owes all that it collected
            returned["amount_due"] = returned["total"]
        assert as_recorded(dresses.orders, recorded) == recorded

    async def test_past_days_keep_their_figures_when_they_are_computed_again(
        self, upgraded, dresses
    ):
        await check_the_past_days(upgraded)

        # a new time zone recomputes the whole history, and this one has the same offset
        await dresses.call("PATCH", "", {"timezone": "Asia/Pontianak"})

        await check_the_past_days(upgraded)

    async def test_the_waiting_courier_booking_is_made_once(self, upgraded, dresses):
        [shipment] = await until(lambda: dresses.get("/shipments?status=booked"))
        await dresses.settled()

        biteship = upgraded.servers.biteship
        [booking] = biteship.orders.values()
        assert booking["reference_id"] == shipment["id"]
        collected = booking["destination"]["cash_on_delivery"]["amount"]
        assert collected == dresses.facts["orders"]["cod_to_book"]["amount_due"]
        order = await dresses.read(f"/orders/{dresses.facts['order_ids']['cod_to_book']}")
        assert order["tracking"] == f"JNE {booking['courier']['waybill_id']}"
        assert [each["status"] for each in await dresses.get("/shipments")] == ["booked"]

    async def test_the_rest_of_a_deposit_can_be_paid(self, upgraded, dresses):
        order_id = dresses.facts["order_ids"]["deposit_open"]
        recorded = dresses.facts["orders"]["deposit_open"]
        rest = {"amount": recorded["amount_due"], "currency": "IDR"}

        receipt = {"method": "bank_transfer", "amount": rest}
        await dresses.call("POST", f"/orders/{order_id}/record-payment", receipt)
        await dresses.call("POST", f"/orders/{order_id}/ship", {})

        order = await read_order(dresses.read, order_id)
        assert (order["status"], order["amount_due"]) == ("shipped", 0)
        assert order["amount_paid"] == order["total"] == recorded["total"]
        await check_the_past_days(upgraded)

    async def test_the_open_return_can_be_completed(self, upgraded, dresses):
        [approved] = await dresses.get("/returns?status=approved")
        assert approved["order_id"] == dresses.facts["order_ids"]["return_open"]

        await dresses.call("POST", f"/returns/{approved['id']}/receive", {})
        done = (await dresses.call("POST", f"/returns/{approved['id']}/replace")).json()

        assert done["status"] == "completed"
        replacement = await read_order(dresses.read, done["replacement_id"])
        assert [(line["sku"], line["quantity"]) for line in replacement["lines"]] == [("DL-L", 1)]
        assert (replacement["status"], replacement["amount_due"]) == ("paid", 0)
        assert replacement["total"] == dresses.facts["open_return_credit"]
        await check_the_past_days(upgraded)

    async def test_a_restricted_agent_still_sees_only_their_own_chat(self, dresses):
        agent = dresses.facts["agent"]
        login = {"email": agent["email"], "password": self.release.facts["password"]}
        token = (await dresses.http.post("/v1/sessions", json=login)).json()["token"]

        chats = await dresses.http.get(
            "/v1/crm/tenants/dress-laras/conversations",
            headers={"Authorization": f"Bearer {token}"},
        )

        assert [each["id"] for each in chats.json()["data"]] == [agent["chat"]]
        assert len(await dresses.get("/conversations")) > 1


class WithOpenChats(TestRelease03):
    """The tests of every release since 0.4."""

    region_question: str
    region_answer: str

    async def test_a_yes_confirms_the_open_recap(self, upgraded, dresses):
        [recap] = self.release.facts["last_replies"]["recap"]

        await upgraded.says(dresses, OPEN_CHATS["recap"], "ya")

        [order] = await dresses.orders_of(OPEN_CHATS["recap"])
        assert order["status"] == "confirmed"
        assert f"Rp{order['total']['amount']:,}".replace(",", ".") in recap

    async def test_a_recap_in_the_journal_is_sent_and_can_be_confirmed(self, upgraded):
        await check_that_the_recap_sells(upgraded, OPEN_CHATS["recap_in_journal"], 36_000)

    async def test_the_customer_can_say_which_region_she_meant(self, upgraded, dresses):
        [question] = self.release.facts["last_replies"]["region"]
        assert self.region_question in question

        recap = await upgraded.says(dresses, OPEN_CHATS["region"], self.region_answer)
        assert "Jl. Braga No. 10" in recap
        await upgraded.says(dresses, OPEN_CHATS["region"], "ya")

        [order] = await dresses.orders_of(OPEN_CHATS["region"])
        charges = (await read_order(dresses.read, order["id"]))["charges"]
        assert order["status"] == "confirmed"
        assert {"kind": "shipping", "amount": 10_000, "label": "Bandung"} in charges

    async def test_staff_can_answer_the_open_question(self, upgraded, dresses):
        [question] = await dresses.get("/knowledge/questions")
        assert question["question"] == FOR_STAFF

        answer = {"text": "Mengandung kafein, jadi tanyakan dulu ke dokter.", "send": True}
        await dresses.call("POST", f"/knowledge/questions/{question['id']}/answer", answer)

        [sent] = await until(lambda: upgraded.servers.waha.texts(OPEN_CHATS["for_staff"]))
        assert answer["text"] in sent
        assert await dresses.get("/knowledge/questions") == []


class TestRelease04(WithOpenChats):
    release = RELEASE_0_4
    region_question = "• Kabupaten Bandung\n• Kota Bandung"
    region_answer = "Kota Bandung"

    async def test_the_courier_owes_a_whole_parcel_and_the_shop_its_return(self, upgraded, dresses):
        order_id = dresses.facts["order_ids"]["cod_returned"]
        before = dresses.facts["orders"]["cod_returned"]
        due = before["total"]
        held = "SELECT sum(amount) FROM account_entries WHERE kind LIKE 'cod%'"
        assert await dresses.value(held) == due

        [found] = await dresses.get(f"/returns?order_id={order_id}")
        done = (await dresses.call("POST", f"/returns/{found['id']}/refund", {})).json()
        assert done["amounts"]["surplus"] == due - before["amount_due"]
        receipt = {"method": "bank_transfer", "amount": {"amount": due, "currency": "IDR"}}
        await dresses.call("POST", f"/orders/{order_id}/record-payment", receipt)

        order = await read_order(dresses.read, order_id)
        assert (order["status"], order["amount_due"]) == ("delivered", 0)
        assert await dresses.value(held) == 0
        await check_the_past_days(upgraded)


class WithBankLines(WithOpenChats):
    """The tests of every release since 0.5."""

    region_question = "kecamatan dan kota mana"
    region_answer = "kec. Sumur Bandung"

    async def test_accounts_keep_their_balances(self, dresses):
        # the waiting courier booking is charged to an account that was empty
        recorded = {key: amount for key, amount in dresses.facts["balances"].items() if amount}
        assert len(recorded) > 2
        assert as_recorded(dresses.balances, recorded) == recorded

    async def test_a_new_bank_line_pays_an_order_and_a_known_one_does_not(self, dresses):
        orders = dresses.facts["orders"]
        lines = [bank_line(name, orders[name]["total"]) for name in ("paid_by_line", "awaits_line")]

        report = (await dresses.call("POST", "/bank-lines", {"lines": lines})).json()

        assert (report["known"], report["added"], report["paid"]) == (1, 1, 1)
        for name in ("paid_by_line", "awaits_line"):
            order = await read_order(dresses.read, dresses.facts["order_ids"][name])
            assert (order["status"], order["amount_paid"]) == ("paid", orders[name]["total"])

    async def test_an_unexplained_bank_line_can_be_applied_to_its_suggested_order(self, dresses):
        order_id = dresses.facts["order_ids"]["code_forgotten"]
        [line] = await dresses.get("/bank-lines?is_explained=false")
        assert order_id in str(line["suggestions"]["orders"])

        choice = {"orders": [{"order_id": order_id}], "allow_partial": True}
        await dresses.call("POST", f"/bank-lines/{line['id']}/apply", choice)

        order = await read_order(dresses.read, order_id)
        assert order["amount_paid"] == line["amount"]["amount"]
        assert await dresses.get("/bank-lines?is_explained=false") == []

    async def test_the_rest_of_a_partial_payout_settles_its_parcel(self, upgraded, dresses):
        couriers = (await dresses.read("/receivables"))["couriers"]
        [courier] = [each for each in couriers if each["name"] == "SiCepat"]
        rest = dresses.facts["orders"]["partly_paid_out"]["amount_due"] - LEFT_OVER
        assert (courier["paid_ahead"]["amount"], courier["held"]["amount"]) == (LEFT_OVER, rest)

        payout = {"courier_account_id": courier["account_id"], "amount": rest}
        await dresses.call("POST", "/courier-payouts", payout)

        order = await read_order(dresses.read, dresses.facts["order_ids"]["partly_paid_out"])
        assert (order["status"], order["amount_due"]) == ("delivered", 0)
        assert (await read_balances(dresses.read))[courier["account_id"]] == 0
        await check_the_past_days(upgraded)

    async def test_the_waiting_deal_can_be_approved_and_confirmed(self, upgraded):
        tea = upgraded.of("teh-sore")
        basket = await tea.value(
            "SELECT o.id FROM orders o JOIN tenants t ON t.id = o.tenant_id"
            " WHERE t.slug = 'teh-sore' AND deal ->> 'status' = 'waiting'"
        )

        await tea.call("POST", f"/orders/{basket}/deal/approve")

        await check_that_the_recap_sells(upgraded, DEAL_CHAT, 30_000)


class TestRelease05(WithBankLines):
    release = RELEASE_0_5

    async def test_a_turn_makes_its_pending_calls_and_repeats_no_finished_one(self, upgraded):
        tea = upgraded.of("teh-sore")

        order = await check_that_the_recap_sells(upgraded, PENDING_CALLS_CHAT, 66_000)

        lines = (await read_order(tea.read, order["id"]))["lines"]
        assert {line["sku"]: line["quantity"] for line in lines} == {"KS-1": 3, "RB-1": 1}
        changes = await tea.value(
            "SELECT array_agg((body ->> 'quantity')::int ORDER BY id) FROM domain_events"
            f" WHERE name = 'order.line_set' AND body ->> 'order_id' = '{order['id']}'"
        )
        assert changes == [2, 2, 2, 3, 1, 0]

    async def test_each_stored_reply_can_still_be_explained(self, upgraded):
        tools = await explained_tools(upgraded)
        assert tools >= {"add_to_order", "ask_staff", "get_product_details", "update_basket"}
        assert tools.isdisjoint({"check_stock", "update_order_item", "quote_total"})


@pytest_asyncio.fixture(scope="class", loop_scope="session")
async def grocery(upgraded):
    """The grocery, with its ``books`` from before any test changed them."""
    shop = upgraded.of(GROCERY)
    shop.books = await read_grocery(shop.read, shop.facts["order_ids"])
    return shop


class TestRelease06(WithBankLines):
    release = RELEASE_0_6

    async def test_each_stored_reply_can_still_be_explained(self, upgraded):
        assert await explained_tools(upgraded) >= {"add_to_order", "ask_staff"}

    async def test_debts_stock_and_proposals_are_as_they_were(self, grocery):
        recorded = grocery.facts["books"]
        kinds = sorted(each["kind"] for each in recorded["proposals"])
        assert kinds == ["order", "payment", "payment", "reply"]
        for proposal in recorded["proposals"]:
            proposal["review"].pop("uses", None)  # a payment has only one plan
        assert grocery.books["debts"].keys() == recorded["debts"].keys()
        assert as_recorded(grocery.books, recorded) == recorded

    async def test_the_console_shows_the_open_work(self, grocery):
        await check_that_the_console_opens(grocery, self.release)

    async def test_the_proposed_order_takes_steps_and_a_pack_from_the_stock(self, grocery):
        order_id = grocery.facts["proposal_ids"]["order"]

        await grocery.call("POST", f"/proposals/{order_id}/accept", {"expected_total": 141_000})

        books = await read_grocery(grocery.read, {"new": order_id})
        lines = books["orders"]["new"]["lines"]
        assert {line["sku"]: line["quantity"] for line in lines} == {"BRS": 15, "MI-DUS": 1}
        stock = {sku: books["variants"][sku]["stock"] for sku in ("BRS", "MI", "MI-DUS")}
        assert stock == {"BRS": 500 - 25 - 15, "MI": 200 - 2 * 40, "MI-DUS": 3}

    @pytest.mark.parametrize(
        ("name", "paid", "due"), [("part", 40_000, 50_000), ("whole", 54_000, 0)]
    )
    async def test_a_proposed_payment_can_be_accepted(self, grocery, name, paid, due):
        await grocery.call("POST", f"/proposals/{grocery.facts['proposal_ids'][name]}/accept", {})

        order = await read_order(grocery.read, grocery.facts["order_ids"][name])
        assert (order["amount_paid"], order["amount_due"]) == (paid, due)

    async def test_the_proposed_reply_can_be_sent(self, upgraded, grocery):
        await grocery.call(
            "POST", f"/proposals/{grocery.facts['proposal_ids']['reply']}/accept", {}
        )

        sent = await until(lambda: upgraded.servers.waha.texts(GROCERY_CHATS["reply"]))
        assert sent == [PROPOSED_REPLY]

    @pytest.mark.parametrize(
        ("name", "due"), [("tab", 155_000), ("opening_balance", 200_000), ("credit", 36_000)]
    )
    async def test_a_debt_can_be_paid_without_a_message(self, upgraded, grocery, name, due):
        order_id = grocery.facts["order_ids"][name]
        customer_id = (await grocery.read(f"/orders/{order_id}"))["customer_id"]

        receipt = {"method": "cash", "amount": due}
        await grocery.call("POST", f"/customers/{customer_id}/record-payment", receipt)

        order = await read_order(grocery.read, order_id)
        assert (order["amount_paid"], order["amount_due"]) == (order["total"], 0)
        assert await grocery.get(f"/receivables?customer_id={customer_id}") == []
        await grocery.settled()
        assert upgraded.servers.waha.texts(GROCERY_CHATS["credit"]) == []

    async def test_the_private_contact_stays_private(self, upgraded, grocery):
        chat = GROCERY_CHATS["private"]

        await grocery.receives(grocery.hooks.message("jadi pinjam uang?", chat=chat))
        await grocery.settled()

        assert [each["name"] for each in await grocery.get("/customers?ai_mode=private")] == [
            "Adik"
        ]
        assert await grocery.value("SELECT count(*) FROM messages WHERE body ~ 'pinjam'") == 0
        assert upgraded.servers.waha.texts(chat) == []


@pytest_asyncio.fixture(scope="class", loop_scope="session")
async def stall(upgraded):
    """The egg stall, with its ``books`` from before any test changed them."""
    shop = upgraded.of(STALL)
    shop.books = await read_stall(shop.read, shop.facts["order_ids"])
    return shop


class WithStall(TestRelease06):
    """The tests of every release since 0.7."""

    async def test_weights_money_cards_and_bank_lines_are_as_they_were(self, stall):
        recorded = stall.facts["books"]
        counts = [len(recorded[name]) for name in ("open_cards", "dismissed_cards", "bank_lines")]
        assert counts == [6, 2, 4]
        assert as_recorded(stall.books, recorded) == recorded

    async def test_the_console_shows_the_stalls_work(self, stall):
        customers = [f"customers/{each['id']}" for each in await stall.get("/customers")]
        await check_that_the_console_opens(stall, self.release, *customers)

    async def test_the_proposed_weight_is_recorded_to_the_gram(self, stall):
        order_id = stall.facts["proposal_ids"]["weighed"]

        await stall.call("POST", f"/proposals/{order_id}/accept", {"expected_total": 33_736})

        [line] = (await read_order(stall.read, order_id))["lines"]
        assert (line["quantity"], line["amount"]) == (24.76, 33_736)

    @pytest.mark.parametrize(
        ("name", "answer", "total", "due", "unapplied"),
        [
            ("claimed", {"confirmed": True}, 72_000, 0, []),
            ("too_much", {"answer": "keep"}, 54_000, 0, [6_000]),
            ("old_debt", {"target": {"old_debt": 240_000}}, 240_000, 0, []),
            ("part_of_old_debt", {"target": {"old_debt": 170_000}}, 170_000, 70_000, []),
            ("no_order", {"target": {"old_debt": 65_000}}, 65_000, 0, []),
        ],
    )
    async def test_an_open_payment_books_what_it_would_have(
        self, stall, name, answer, total, due, unapplied
    ):
        path = f"/proposals/{stall.facts['proposal_ids'][name]}/accept"

        card = (await stall.call("POST", path, answer)).json()

        chat = await stall.read(f"/conversations/{card['conversation_id']}")
        query = f"customer_id={chat['customer_id']}"
        [order] = await stall.get(f"/orders?{query}&include_opening_balances=true")
        assert (order["total"]["amount"], order["amount_due"]["amount"]) == (total, due)
        money = await stall.get(f"/v1/crm/payments?{query}&unapplied=true")
        assert [each["unapplied"]["amount"] for each in money] == unapplied

    async def test_a_transfer_of_an_earlier_total_pays_a_part_of_its_order(self, stall):
        order_id = stall.facts["order_ids"]["earlier_total"]
        lines = [bank_line("earlier_total", 136_250)]
        [line] = (await stall.call("POST", "/bank-lines", {"lines": lines})).json()["lines"]

        choice = {"orders": [{"order_id": order_id}], "allow_partial": True}
        await stall.call("POST", f"/bank-lines/{line['id']}/apply", choice)

        order = await read_order(stall.read, order_id)
        assert (order["amount_paid"], order["amount_due"]) == (136_250, 150_148 - 136_250)

    @pytest.mark.parametrize("name", ["paid_twice", "overpaid"])
    async def test_a_customers_money_can_be_refunded(self, stall, name):
        order_id = stall.facts["order_ids"][name]
        path = f"/v1/crm/payments?order_id={order_id}&unapplied=true"
        [payment] = await stall.get(path)

        refund = {"amount": payment["unapplied"], "by_hand": True}
        await stall.call("POST", f"/v1/crm/payments/{payment['id']}/refund", refund)

        assert await stall.get(path) == []
        assert await read_order(stall.read, order_id) == stall.books["orders"][name]

    async def test_the_rest_of_a_partly_returned_weight_can_come_back(self, stall):
        order_id = stall.facts["order_ids"]["returned"]
        [line] = (await stall.read(f"/orders/{order_id}"))["lines"]
        rest = {"line_id": line["id"], "quantity": 20, "reason": "other"}

        body = {"order_id": order_id, "items": [rest], "method": "cash"}
        done = (await stall.call("POST", "/returns/counter", body)).json()

        assert done["amounts"]["credit"] == 27_250
        assert (await read_order(stall.read, order_id))["amount_paid"] == 0


@pytest.mark.whole
class TestRelease07(WithStall):
    release = RELEASE_0_7


async def with_books(shop):
    shop.books = await read_orders_and_balances(shop.read, shop.facts["order_ids"])
    return shop


@pytest_asyncio.fixture(scope="class", loop_scope="session")
async def bakery(upgraded):
    """The bakery, with its ``books`` from before any test changed them."""
    return await with_books(upgraded.of(BAKERY))


@pytest_asyncio.fixture(scope="class", loop_scope="session")
async def kiosk(upgraded):
    """The kiosk, with its ``books`` from before any test changed them."""
    return await with_books(upgraded.of(KIOSK))


class TestRelease08(WithStall):
    release = RELEASE_0_8

    async def test_replaced_orders_and_undone_steps_are_as_they_were(self, bakery, kiosk):
        for shop in (bakery, kiosk):
            assert as_recorded(shop.books, shop.facts["books"]) == shop.facts["books"]

    async def test_the_console_shows_imports_undos_and_every_kind_of_card(self, bakery, kiosk):
        runs = [page.removeprefix("/console/") for page in bakery.facts["import_pages"].values()]
        await check_that_the_console_opens(bakery, self.release, *runs)
        await check_that_the_console_opens(kiosk, self.release)

    async def test_a_waiting_job_with_messages_is_finished(self, bakery):
        await bakery.settled()

        assert [job["status"] for job in await bakery.get("/v1/jobs")] == ["COMPLETED"] * 2

    async def test_an_open_invoice_settles(self, upgraded, bakery):
        reference = bakery.facts["invoices"]["invoice_open"]["external_id"]
        upgraded.servers.xendit.pay(reference)
        headers, body = upgraded.servers.xendit.webhook(reference)

        told = await bakery.http.post(bakery.facts["xendit_path"], content=body, headers=headers)

        async def is_paid():
            order = await read_order(bakery.read, bakery.facts["order_ids"]["invoice_open"])
            return (order["status"], order["amount_paid"]) == ("paid", 36_000)

        assert told.is_success
        await until(is_paid)

    async def test_a_paid_invoice_can_be_refunded(self, upgraded, bakery):
        order_id = bakery.facts["order_ids"]["invoice_paid"]

        await bakery.call("POST", f"/v1/crm/orders/{order_id}/refund", {"amount": 6_000})

        reference = bakery.facts["invoices"]["invoice_paid"]["external_id"]
        await until(lambda: upgraded.servers.xendit.money(reference) == 30_000)

    async def test_the_draft_of_a_change_corrects_its_order_once_a_fee_is_chosen(self, bakery):
        assert (await bakery.read("/selling"))["shipping"]["flat_fee"] is None
        await bakery.call("PUT", "/selling", {"shipping": {"flat_fee": 0}})
        path = f"/orders/{bakery.facts['order_ids']['replacement_draft']}"
        recap = (await bakery.call("POST", f"{path}/show")).json()["recap"]

        await bakery.call("POST", f"{path}/confirm", {"recap": recap})

        orders = await bakery.orders_of(bakery.facts["chats"]["being_replaced"])
        placed = {e["id"]: e["total"]["amount"] for e in orders if e["status"] == "confirmed"}
        assert placed == {bakery.facts["order_ids"]["being_replaced"]: 54_000}

    async def test_a_completed_replacement_can_be_paid(self, bakery):
        order_id = bakery.facts["order_ids"]["replacement"]
        receipt = {"method": "bank_transfer", "amount": 54_000}

        await bakery.call("POST", f"/orders/{order_id}/record-payment", receipt)

        assert (await read_order(bakery.read, order_id))["status"] == "paid"

    async def test_the_public_page_no_longer_shows_the_street(self, bakery):
        page = await bakery.http.get(storefront_path(BAKERY))

        assert ("Lapis Legit" in page.text, "Kenanga" in page.text) == (True, False)

    async def test_a_number_without_an_ai_mode_masks_codes(self, upgraded, bakery):
        await bakery.receives(bakery.hooks.message("Kode OTP Anda adalah 482913"))
        await bakery.settled()

        assert await bakery.value("SELECT count(*) FROM messages WHERE body ~ 'Kode OTP'") == 1
        assert await bakery.value("SELECT count(*) FROM messages WHERE body ~ '482913'") == 0
        assert "482913" not in str([each.body for each in upgraded.servers.llm.requests])

    async def test_a_previewed_import_can_be_applied(self, bakery):
        page = bakery.facts["import_pages"]["customers"]
        login = {"email": f"owner@{BAKERY}.example", "password": self.release.facts["password"]}
        await bakery.http.post("/console/login", data=login)
        token = re.search('"x-form-token": "(.+?)"', (await bakery.http.get(page)).text)[1]

        applied = await bakery.http.post(f"{page}/apply", headers={"x-form-token": token})

        bakery.http.cookies.clear()
        assert applied.is_success, applied.text
        await until(lambda: bakery.get("/customers?search=6281310000090"))

    async def test_open_cards_of_every_kind_are_listed_and_can_be_accepted(self, kiosk):
        ids = kiosk.facts["proposal_ids"]
        cards = {each["id"]: each for each in await kiosk.get("/proposals")}
        assert cards.keys() == set(ids.values())
        asked = [each["kind"] for each in cards[ids["question"]]["review"]["questions"]]
        assert asked == ["claimed_money"]

        answers = {"question": {"confirmed": True}, "expense": {}}
        answers["old_debt"] = {"target": {"old_debt": 210_000}}
        answers["no_order"] = cards[ids["no_order"]]["review"]["questions"][0]["answers"][0]["body"]
        before = sum((await read_balances(kiosk.read)).values())
        for name, answer in answers.items():
            await kiosk.call("POST", f"/proposals/{ids[name]}/accept", answer)

        after = sum((await read_balances(kiosk.read)).values())
        assert after - before == 72_000 - 88_000 + 210_000 + 45_000

    async def test_a_webhook_for_questions_still_gets_them(self, upgraded, kiosk):
        texts = ("ini 35rb ya bu", "> 35rb sudah saya terima")
        payment = {"messages": [1, 2], "method": "cash", "amount": 35_000}
        servers = upgraded.servers
        await kiosk.settled()
        place = (kiosk.owner_url, kiosk.receives, kiosk.hooks, servers.llm, "6281320000099@c.us")
        servers.waha.history_status = 400  # the reading would wait for the chat's old messages

        await read_chat(*place, *texts, payments=[payment])

        [got] = await until(lambda: servers.subscriber.got)
        assert got.json["type"] == "proposal.created"

    async def test_the_deal_with_a_deposit_can_be_approved(self, upgraded, bakery):
        order_id = bakery.facts["order_ids"]["deposit_deal"]
        deal = (await bakery.read(f"/orders/{order_id}"))["deal"]
        assert deal["terms"]["deposit"]["amount"] == 40_000

        await bakery.call("POST", f"/orders/{order_id}/deal/approve")

        texts = await until(lambda: upgraded.servers.waha.texts(DEPOSIT_CHAT))
        assert "DP-nya sudah dikonfirmasi" in "".join(texts)

    async def test_a_step_of_the_release_can_be_undone(self, kiosk):
        await kiosk.call("POST", f"/activity/{kiosk.facts['payment_step']}/undo")

        order = await read_order(kiosk.read, kiosk.facts["order_ids"]["payment_to_undo"])
        assert (order["amount_paid"], order["amount_due"]) == (0, 54_500)


async def check_that_the_console_opens(shop, release, *further_pages):
    login = {"email": f"owner@{shop.slug}.example", "password": release.facts["password"]}
    await shop.http.post("/console/login", data=login)
    orders = [f"orders/{each}" for each in shop.facts["order_ids"].values()]
    chats = [f"inbox/{each['id']}" for each in await shop.get("/conversations")]

    for path in ("", "proposals", "orders", "payments", *orders, *chats, *further_pages):
        page = await shop.http.get(f"/console/{path}", follow_redirects=True)
        assert (page.status_code, "login" in page.url.path) == (200, False), path
    shop.http.cookies.clear()


async def explained_tools(upgraded):
    """Ask why each reply was given, and return the tools that the explanations name."""
    tea = upgraded.of("teh-sore")
    await tea.settled()
    tools = set()
    for shop in (upgraded.shop, tea):
        for chat in await shop.get("/conversations"):
            path = f"/conversations/{chat['id']}/messages"
            replies = [each for each in await shop.get(path) if each["by"] == "ai"]
            for reply in replies:
                trace = await shop.read(f"{path}/{reply['id']}/why")
                tools |= {step["name"] for step in trace["steps"]}
    return tools


async def check_that_the_recap_sells(upgraded, chat, total):
    """Wait for the tea shop's one message in a chat, say yes to it, and return the order."""
    tea = upgraded.of("teh-sore")
    await until(lambda: upgraded.servers.waha.texts(chat), seconds=90)
    await tea.settled()
    [recap] = upgraded.servers.waha.texts(chat)
    assert f"Rp{total:,}".replace(",", ".") in recap

    await upgraded.says(tea, chat, "ya")

    [order] = await tea.orders_of(chat)
    assert (order["status"], order["total"]["amount"]) == ("confirmed", total)
    return order


async def check_the_past_days(upgraded):
    dresses = upgraded.of("dress-laras")
    recorded = dresses.facts["days"]
    found = {
        day: await read_day(dresses.read, date.fromisoformat(day) + upgraded.days_moved)
        for day in recorded
    }
    assert as_recorded(found, recorded) == recorded


def cloud_texts(shop, servers, name):
    sent = [each for each in servers.meta.sent if each.to.endswith(shop.facts["phones"][name])]
    return [each.text or each.json["template"]["name"] for each in sent]


async def check_the_waiting_work_of_the_cloud_shop(shop, servers):
    await until(lambda: len(cloud_texts(shop, servers, "subscriber")) == 2)
    await shop.settled()
    texts = {name: cloud_texts(shop, servers, name) for name in shop.facts["phones"]}
    assert sorted(texts["subscriber"]) == ["Motif baru sudah ada", "gajian"]
    assert texts["proof"] == ["Sedang kami cek, Kak"]
    assert "Rp150.000" in "".join(texts["waiting"])
    assert texts["refused"] == texts["failed_later"] == texts["late"] == texts["erased"] == []
    assert [entry["status"] for entry in await shop.get("/knowledge")] == ["ready"] * 2
    assert "lerak" in (await shop.get("/knowledge/search?q=cuci batik"))[0]["text"]


async def check_the_records_of_the_cloud_shop(shop):
    [proof] = await shop.get("/payment-proofs")
    files = [f"/payment-proofs/{proof['id']}/file"]
    for chat in await shop.get("/conversations"):
        path = f"/conversations/{chat['id']}/messages"
        photos = [each for each in await shop.get(path) if "file" in (each["content"] or ())]
        files += [f"{path}/{photo['id']}/file" for photo in photos]
    assert [(await shop.call("GET", path)).content for path in files] == [PICTURE] * 3

    await shop.call("POST", f"/orders/{proof['order_id']}/approve-proof")
    [order] = await shop.get("/orders?status=paid")
    assert order["total"]["amount"] == 150_000 - 10_000 + 10_000  # the voucher and the zone's fee
    assert [voucher["uses"] for voucher in await shop.get("/vouchers")] == [1]
    actions = {entry["action"] for entry in await shop.get("/audit-log?limit=100")}
    assert actions >= {"two_factor.enabled", "voucher.created", "refund.recorded"}


async def check_the_secrets_of_the_cloud_shop(shop, servers):
    """Each is used once. The access token has already sent messages."""
    question = meta_webhooks.text("ada kemeja batik?", sender=shop.facts["phones"]["refused"])
    body = meta_webhooks.body(meta_webhooks.change(messages=[question]))
    await shop.receives(Webhook(body, meta_webhooks.signed(body)))
    await until(lambda: cloud_texts(shop, servers, "refused"))

    rates = await shop.call("POST", "/shipping-rates", {"address": "Gubeng, Surabaya 60281"})
    assert "jne:reg" in [rate["code"] for rate in rates.json()["rates"]]

    [tool] = (await shop.call("GET", "/tools")).json()
    await shop.call("POST", f"/tools/{tool['id']}/try", {"arguments": {}})
    [call] = [got for got in servers.outside.got if "api-key" in got.headers]
    assert call.headers["api-key"] == "tool-key"
    assert verified(call, shop.facts["tool_secret"])

    # the approved proof alerts the owner's device
    await until(lambda: [got for got in servers.outside.got if got is not call])
    next_code = pyotp.TOTP(shop.facts["totp"]).at(int(time.time()) + 30)
    owner = {"email": shop.facts["owner"], "password": servers.release.facts["password"]}
    assert (await shop.http.post("/v1/sessions", json=owner)).is_client_error
    assert (await shop.http.post("/v1/sessions", json=owner | {"code": next_code})).is_success
