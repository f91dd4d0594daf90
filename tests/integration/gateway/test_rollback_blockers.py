"""Each use that an earlier release cannot follow refuses a rollback. Ordinary trade does not."""

import json
from datetime import timedelta
from functools import partial
from pathlib import Path
from uuid import UUID

import pytest

from ai_platform.rollback.blockers import BLOCKERS
from ai_platform.rollback.check import find_refusals
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.channels.notifications import notification_check_task
from shared.kernel.clock import utc_now
from shared.kernel.ids import new_id
from shared.persistence.database import open_database
from shared.persistence.migrate import known_revisions
from tests.support import rows
from tests.support.gateway.corrections import rupiah
from tests.support.gateway.jobs import move
from tests.support.gateway.packing import packing_api as packing_api
from tests.support.gateway.payments import ACCOUNT
from tests.support.gateway.refunds import store as store
from tests.support.gateway.surplus import surplus_gets_a_ticket
from tests.support.llm.job_path import submit_job

EMBROIDERY = {"name": "Bordir nama", "unit_price": rupiah(25_000), "quantity": 1}


@pytest.fixture
def blockers(store, gateway_db):
    """A function that returns the names of the blockers which the test's shop has."""

    async def find(target="0109"):
        lines = await find_refusals(gateway_db.owner_url, target)
        return {each[2:].partition(":")[0] for each in lines if f"({store.shop.slug})" in each}

    return find


async def delivered(store, *lines):
    order = await store.paid(*lines)
    return await store.must("POST", f"/orders/{order['id']}/ship", {})


async def test_ordinary_trade_is_safe(store, blockers):
    await store.remitted()
    await store.correct(await store.paid(), store.item("GAMIS-L"))
    await store.must("POST", f"/orders/{(await store.placed())['id']}/cancel", {})
    await store.came_back(await delivered(store))
    zone = {"name": "Bandung", "area": {"cities": ["Bandung"]}, "fee": 10_000}
    await store.must("PUT", "/delivery-rules", {"zones": [zone]})

    assert await blockers() == set()


async def test_a_warning_of_money_counted_twice_blocks(store, blockers, gateway_db):
    order = await store.placed()
    body = {"method": "cash", "amount": rupiah(5_000), "as_unapplied": True}
    with surplus_gets_a_ticket():
        await store.must("POST", f"/orders/{order['id']}/record-payment", body)
    assert await blockers("0194") == set()
    await gateway_db.execute(
        """UPDATE tickets SET system_text = '{"code": "counted_twice", "values": {}}'
           WHERE tenant_id = $1""",
        store.shop.id,
    )

    assert await blockers("0194") == {"Tickets about money that may be counted twice"}


async def test_a_debt_to_a_supplier_and_a_further_kind_of_proposal_block(
    store, blockers, gateway_db
):
    bought = "(tenant_id, id, supplier_id, supplier, amount, currency, category, note)"
    await gateway_db.execute(
        f"INSERT INTO supplier_entries {bought} VALUES ($1, $2, $2, 'Aan', 1, 'IDR', 'other', '')",
        *(store.shop.id, new_id()),
    )
    customer = await store.must("POST", "/customers", {"name": "Aan"})
    place = (gateway_db, store.shop.id, store.shop.channel_id, UUID(customer["id"]))
    await gateway_db.execute(
        "INSERT INTO proposals (tenant_id, id, conversation_id, kind, status, content, quoted_ids)"
        " VALUES ($1, $2, $3, 'expense', 'open', '{}', '{}')",
        *(store.shop.id, new_id(), (await rows.a_conversation(*place)).id),
    )

    assert await blockers("0194") == {
        "Entries of debts to suppliers",
        "Proposed expenses, refunds and days to pay",
    }


async def test_a_job_with_messages_blocks_until_it_ends(store, blockers, gateway_db):
    await gateway_db.execute(
        "INSERT INTO jobs (tenant_id, id, prompt, config_name, template_name, options, deadline_at)"
        " VALUES ($1, $2, 'Hai', 'offline', 'qa', '{\"max_tokens\":5}', now() + interval '1 h')",
        *(store.shop.id, new_id()),
    )
    assert await blockers("0194") == {"Unfinished jobs with messages or options"}

    await gateway_db.execute("UPDATE jobs SET status = 'CANCELLED', finished_at = now()")
    assert await blockers("0194") == set()


async def test_an_undone_step_blocks(store, blockers):
    await delivered(store)
    [newest] = (await store.must("GET", "/activity?limit=1"))["data"]
    await store.must("POST", f"/activity/{newest['id']}/undo", {})

    assert await blockers("0194") == {"Orders on which a step was undone"}


async def test_an_opening_balance_blocks_also_when_it_is_paid(store, blockers):
    body = {"amount": {"amount": 5_000, "currency": "IDR"}}
    customer = await store.must("POST", "/customers", {"name": "Budi"})
    path = f"/customers/{customer['id']}"
    await store.must("POST", f"{path}/opening-balances", body)
    await store.must("POST", f"{path}/record-payment", body | {"method": "cash"})

    assert await blockers("0154") == {"Opening balances of customers"}


@pytest.mark.parametrize("option", [{"fallback_on_error": True}, {"agent_config_name": "support"}])
async def test_a_job_with_new_options_blocks_until_it_ends(store, blockers, gateway_db, option):
    job_id = await submit_job(gateway_db, store.shop.id, config_name="offline", **option)
    assert await blockers("0154") == {"Unfinished jobs with agent_config_name or fallback_on_error"}

    await move(gateway_db, str(job_id), "PROCESSING", "COMPLETED")
    assert await blockers("0154") == set()


async def test_a_waiting_check_of_notices_blocks(store, blockers, gateway_db):
    task = notification_check_task(new_id())
    await gateway_db.execute(
        "SELECT enqueue_task($1, $2, 'crm_tasks', $3, $4, '{}', NULL, '1 day', 0, NULL, 0)",
        new_id(),
        store.shop.id,
        task.kind,
        task.key,
    )

    assert await blockers("0154") == {"Order notices that wait for their check"}


async def test_a_silent_order_blocks_until_its_messages_are_on(store, blockers):
    path = f"/orders/{(await store.placed())['id']}/silence"
    await store.must("PUT", path, {"is_silent": True})
    assert await blockers("0154") == {"Silent orders in progress"}

    await store.must("PUT", path, {"is_silent": False})
    assert await blockers("0154") == set()


async def test_steps_block_and_a_units_name_does_not(store, blockers):
    await store.set_variant("GAMIS-L", unit={"name": "pcs"})
    assert await blockers("0154") == set()

    await store.add_product(
        "Kain", {"sku": "KAIN", "price": rupiah(5000), "unit": {"name": "m", "steps": 4}}
    )
    assert await blockers("0154") == {"Variants that are sold in fractions"}


async def test_goods_without_a_count_block_only_while_sold_out(store, blockers):
    path = "/products/{product_id}/variants/{variant_id}".format(**store.item("GAMIS-L"))
    await store.must("PATCH", path, {"stock_mode": "not_counted", "sold_out_today": True})
    assert await blockers("0154") == {"Goods that are sold out today"}

    await store.must("PATCH", path, {"sold_out_today": False})
    assert await blockers("0154") == set()


async def test_a_feeds_unreadable_line_blocks(store, gateway_db, blockers):
    feed = {"tenant_id": store.shop.id, "id": new_id(), "token_ciphertext": b"", "accounts": "[]"}
    flags = ("is_webhook_registered", "refreshes", "is_out_of_points", "is_token_refused")
    state = {"poll_at": utc_now() + timedelta(days=1), "problem": "feed_unreadable_line"}
    await rows.insert(gateway_db, "bank_feeds", feed | dict.fromkeys(flags, False) | state)

    assert await blockers("0154") == {"Bank feeds with an unreadable line"}


async def test_a_pack_blocks_and_so_do_its_sales(store, blockers):
    await store.set_variant("GAMIS-L", pack={"sku": "GAMIS-M", "count": 2})
    moved = {"Stock movements between variants"}
    assert await blockers("0154") == {"Variants that are packs"} | moved

    await store.step(await store.came_back(await delivered(store), "GAMIS-L"), "replace")
    await store.set_variant("GAMIS-L", pack=None)
    assert await blockers("0154") == {"Order lines of a pack", "Exchanges for a pack"} | moved


async def test_an_order_at_agreed_prices_blocks(store, blockers):
    await store.placed()
    terms = await store.db.fetchval("SELECT terms FROM orders WHERE tenant_id = $1", store.shop.id)
    agree = "UPDATE orders SET terms = $2 WHERE tenant_id = $1"
    sheet = '{"sheets": [{"regular": {}, "agreed": {}}]}'
    await store.db.execute(agree, store.shop.id, sheet)
    assert await blockers("0154") == {"Orders in progress at agreed prices"}

    await store.db.execute(agree, store.shop.id, terms)
    assert await blockers("0154") == set()


async def test_an_exchange_blocks_while_it_is_approved(store, blockers):
    exchange = await store.came_back(await delivered(store), "GAMIS-L")
    assert await blockers() == {"Approved exchanges"}

    await store.step(exchange, "replace")
    assert await blockers() == set()


async def test_a_replacement_with_a_discount_for_each_line(store, blockers):
    await store.must("POST", "/vouchers", {"code": "HEMAT", "amount_off": rupiah(25_000)})
    order = await store.paid(("GAMIS-M", 1), ("KEBAYA-M", 1), voucher_code="HEMAT")
    await store.must("POST", f"/orders/{order['id']}/ship", {})
    items = [
        {"line_id": store.item(f"{name}-M")["variant_id"], "reason": "too_small"}
        | {"wanted_variant_id": store.item(f"{name}-L")["variant_id"]}
        for name in ("GAMIS", "KEBAYA")
    ]
    exchange = await store.must("POST", "/returns", {"order_id": order["id"], "items": items})
    for step in ("approve", "receive", "replace"):
        await store.step(exchange, step)

    assert await blockers() == {"Replacement orders with a discount for each line"}


@pytest.mark.parametrize("is_zone", [True, False])
async def test_a_misread_place_blocks_only_if_this_version_saved_it(store, blockers, is_zone):
    area = {"area": {"cities": ["Deli Serdang"]}}
    rules = {"zones": [area | {"name": "Medan", "fee": 9_000}]} if is_zone else area
    await store.must("PUT", "/delivery-rules", rules)
    assert await blockers() == {"Delivery rules with certain official names"}

    await store.db.execute("UPDATE tenants SET delivery = delivery - 'official_names'")
    assert await blockers() == set()


async def test_a_request_to_cancel_blocks_until_staff_decide(store, blockers):
    changed = await store.paid()
    cancelled = await store.paid()
    async with open_database(store.db.settings) as database:
        store.uow = partial(SqlUnitOfWork, database)
        await store.asks(changed, store.item("GAMIS-L"))
        assert await blockers() == set()
        await store.asks(cancelled, cancels=True)
    assert await blockers() == {"Waiting requests to cancel an order"}

    path = f"/orders/{cancelled['id']}/correction-request/decline"
    await store.must("POST", path, {"reason": "Sudah dijahit"})
    assert await blockers() == set()


async def test_a_borne_fee_and_a_refund_that_staff_paid(store, blockers):
    _, payment = await store.remitted()

    await store.post(f"/payments/{payment['id']}/refund")

    assert await blockers() == {
        "Orders whose collection fee the shop has borne",
        "Payments with a refund that staff paid",
    }


async def test_a_return_of_an_unpaid_order(store, blockers):
    order = await store.sent(("GAMIS-M", 2))
    await store.must("POST", f"/orders/{order['id']}/collect-later", {})
    returned = await store.came_back(order)
    await store.step(returned, "refund")

    assert await blockers() == {
        "Returns that lower an order's debt",
        "Orders with a return's credit",
    }


async def test_a_closed_return(store, blockers):
    await store.step(await store.came_back(await delivered(store)), "close", reason="Hilang")

    assert await blockers() == {"Returns that were closed after their parcel arrived"}


async def test_a_sale_blocks_while_it_runs_and_for_good_once_it_has_sold(store, blockers):
    last_day = str(utc_now().date() + timedelta(days=7))
    await store.set_variant("GAMIS-M", sale={"price": rupiah(80_000), "last_day": last_day})
    assert await blockers() == {"Variants on sale"}

    await store.placed()
    await store.db.execute("UPDATE variants SET sale_last_day = sale_last_day - 9")
    assert await blockers() == {"Order lines at a sale price"}


async def test_a_custom_line_blocks_even_after_a_correction_has_removed_it(store, blockers):
    order = await store.placed()
    await store.correct(order, EMBROIDERY)
    order = await store.pay(await store.order(order))
    assert await blockers() == {"Custom order lines"}

    await store.correct(order, {"line_id": order["lines"][1]["id"], "quantity": 0})
    assert await blockers() == {"Orders that were sold with a custom line"}


@pytest.mark.parametrize(
    ("path", "used", "undone", "name"),
    [
        (
            "/ai/behaviour",
            {"instructions": ["Panggil Bunda"]},
            {"instructions": []},
            "Standing instructions for the AI",
        ),
        (
            "/deposit-settings",
            {"rule": {"percent": 50}, "made_to_order_only": True},
            {"rule": {"percent": 50}, "made_to_order_only": False},
            "Deposits only for goods made to order",
        ),
    ],
)
async def test_a_setting_blocks_until_it_is_undone(store, blockers, path, used, undone, name):
    await store.must("PUT", path, used)
    assert await blockers() == {name}

    await store.must("PUT", path, undone)
    assert await blockers() == set()


async def test_a_preset_blocks_while_its_member_is_active(store, blockers):
    packer = {"email": "ayu@example.com", "name": "Ayu", "password": "a long password"}
    member = await store.must("POST", "/members", packer | {"role": "agent", "preset": "packing"})
    assert await blockers() == await blockers("0123") == {"Members with a preset"}
    assert await blockers("0124") == await blockers(known_revisions()[-1]) == set()

    await store.must("PATCH", f"/members/{member['id']}", {"active": False})
    assert await blockers() == set()


async def test_a_proof_blocks_while_it_waits_for_an_order(store, blockers):
    await store.placed()
    await store.db.execute(
        "INSERT INTO unmatched_proofs (tenant_id, id, customer_id, path, mimetype, digest)"
        " SELECT tenant_id, id, customer_id, 'proof.png', 'image/png', '' FROM orders"
        " WHERE tenant_id = $1",
        store.shop.id,
    )
    assert await blockers("0133") == {"Payment proofs that are on no order"}

    await store.db.execute("UPDATE unmatched_proofs SET dismissed_at = now()")
    assert await blockers() == set()


async def test_an_approval_limit_and_the_baskets_that_wait_block(store, blockers):
    chat = await rows.a_conversation(store.db, store.shop.id, store.shop.channel_id)
    await store.db.execute(
        "INSERT INTO orders (tenant_id, id, customer_id, currency, deal, approval_requested_at)"
        " VALUES ($1, $2, $3, 'IDR', $4, now())",
        *(store.shop.id, chat.id, chat.customer_id),
        '{"status": "waiting", "terms": {"pay_on": "2027-01-09"}}',
    )
    await store.must("PUT", "/deposit-settings", {"approval_above": 500_000})

    assert await blockers("0154") == {
        "Limits for orders without prepayment",
        "Orders that wait for approval",
        "Baskets with an agreed day to pay",
    }

    await store.db.execute("DELETE FROM orders WHERE id = $1", chat.id)
    await store.must("PUT", "/deposit-settings", {"approval_above": None})
    assert await blockers("0154") == set()


async def test_a_deal_blocks_while_it_waits(store, blockers):
    chat = await rows.a_conversation(store.db, store.shop.id, store.shop.channel_id)
    await store.db.execute(
        "WITH marked AS (UPDATE conversations SET attention = '{deal_waiting}' WHERE id = $1"
        " RETURNING tenant_id, customer_id)"
        " INSERT INTO orders (tenant_id, id, customer_id, currency, deal)"
        " SELECT tenant_id, $1, customer_id, 'IDR', $2 FROM marked",
        *(chat.id, '{"status": "waiting"}'),
    )
    waiting = {"Deals that wait for approval", "Chats that are marked for a deal"}
    assert await blockers("0133") == waiting

    await store.db.execute("UPDATE conversations SET attention = NULL WHERE id = $1", chat.id)
    await store.db.execute("UPDATE orders SET deal = NULL WHERE id = $1", chat.id)
    assert await blockers() == set()


async def test_the_deposit_of_a_deal_blocks_until_its_order_has_ended(store, blockers):
    chat = await rows.a_conversation(store.db, store.shop.id, store.shop.channel_id)
    await store.db.execute(
        "INSERT INTO orders (tenant_id, id, customer_id, currency, deal, adjustments)"
        " VALUES ($1, $2, $3, 'IDR', $4, $5)",
        *(store.shop.id, chat.id, chat.customer_id),
        '{"status": "waiting", "terms": {"deposit": {"percent": 50}}}',
        '{"deposit_deal": {"subtotal": 50000}}',
    )
    assert await blockers("0194") == {
        "Waiting deals with a deposit or on a placed order",
        "Unpaid orders with the deposit of a deal",
    }

    await store.db.execute(
        "UPDATE orders SET deal = NULL, status = 'cancelled' WHERE id = $1", chat.id
    )
    assert await blockers("0194") == set()


async def test_standby_blocks_until_the_server_is_live(store):
    # It concerns every shop of this module, and a refusal names only the first ten.
    async def is_blocked():
        lines = await find_refusals(store.db.owner_url, "0133")
        return any("Shops on a replaced server or a rehearsal" in line for line in lines)

    await store.db.execute("INSERT INTO installation (state) VALUES ('replaced')")
    assert await is_blocked()

    await store.db.execute("UPDATE installation SET state = 'live'")
    assert not await is_blocked()


async def add_eggs(store, **fields):
    eggs = {"sku": "TELUR", "price": 1400, "on_hand": 200, "unit": {"name": "kg", "steps": 20}}
    return await store.add_product("Telur", eggs | fields)


ODD_PRICE = rupiah(1363) | {"exact_amount": 1362.5}


async def test_whole_steps_an_exact_cost_and_another_order_step_are_safe(store, blockers):
    await add_eggs(store, cost=ODD_PRICE)
    await store.set_variant("TELUR", unit={"order_steps": 4})
    order = await store.paid(("TELUR", 30), ("GAMIS-M", 1))
    await store.correct(order, store.line("TELUR", 25))
    await store.must("POST", f"/orders/{order['id']}/ship", {})
    await store.came_back(order)

    assert await blockers("0181") == set()


async def test_catalogue_numbers_with_decimals_block_until_they_are_whole(store, blockers):
    eggs = await add_eggs(store, price=ODD_PRICE)
    variant_id = eggs["variants"][0]["id"]
    prices = [{"variant_id": variant_id, "price": ODD_PRICE}]
    await store.must("POST", "/price-lists", {"name": "Agen", "prices": prices})
    pack = {"sku": "TELUR", "count": 7, "exact_count": 6.66}
    tray = {"sku": "MIKA", "price": 10_000, "pack": pack}
    await store.must("POST", f"/products/{eggs['id']}/variants", tray)
    box = {"name": "Kotak", "by_count": True, "choices": [{"name": "Kardus", "surcharge": 500}]}
    await store.must("PATCH", f"/products/{eggs['id']}", {"option_groups": [box]})
    others = {
        "Reseller prices that are not whole for one step",
        "Packs that hold a part of a step",
        "Options that are charged by their count",
    }

    assert await blockers("0181") == others | {"Variants whose price is not whole for one step"}
    await store.set_variant("TELUR", price=1400)
    assert await blockers("0181") == others


async def test_trade_in_parts_of_a_step_blocks(store, blockers):
    await add_eggs(store)
    order = await store.placed(("TELUR", 25))
    await store.correct(order, store.line("TELUR") | {"exact_quantity": 24.76})
    await store.pay(await store.order(order))
    await store.must("POST", f"/orders/{order['id']}/ship", {})
    await store.step(await store.came_back(order, quantity=25), "refund", by_hand=True)
    chat = await rows.a_conversation(
        store.db, store.shop.id, store.shop.channel_id, order["customer_id"]
    )
    content = {"lines": [{"name": "Telur", "quantity": "24.76"}]}
    await store.db.execute(
        "INSERT INTO proposals VALUES ($1, $2, $2, 'order', 'dismissed', $3, '{}')",
        store.shop.id,
        chat.id,
        json.dumps(content),
    )

    assert await blockers("0181") == {
        "Stock movements by a part of a step",
        "Order lines that are not in whole steps",
        "Orders with a part of a step in their terms or history",
        "Returns that are not in whole steps",
        "Proposals that are not in whole steps",
    }
    await store.db.execute("DELETE FROM proposals WHERE conversation_id = $1", chat.id)


async def test_a_public_page_blocks_while_it_shows_the_address(store, blockers):
    await store.must("PUT", "/storefront", {"enabled": True, "shows_address": True})
    assert await blockers() == {"Public pages that show the full address"}
    await store.must("PUT", "/storefront", {"enabled": True, "shows_address": False})
    assert await blockers() == set()


def test_each_blocker_has_a_test_here():
    source = Path(__file__).read_text(encoding="utf-8")
    assert [each.name for each in BLOCKERS if f'"{each.name}"' not in source] == []


async def test_a_restore_blocks_until_it_is_reviewed(store, blockers, gateway_db):
    await gateway_db.execute(
        "UPDATE tenants SET restore_missing_since = now(), restored_at = now() WHERE id = $1",
        store.shop.id,
    )
    draft = {"name": "Promo", "channel_id": str(store.shop.channel_id), "text": "Diskon!"}
    broadcast = await store.must("POST", "/broadcasts", draft)
    await gateway_db.execute(
        "UPDATE broadcasts SET wait_reason = 'restore_review' WHERE id = $1", broadcast["id"]
    )
    waiting = {"Broadcasts that wait for a restore's review"}
    assert await blockers("0133") == {"Restores that are not yet reviewed"} | waiting

    await store.must("POST", "/restore/end-review")
    assert await blockers("0133") == waiting


async def test_options_block_only_with_a_count_or_an_exact_number(store, blockers):
    item = store.item("GAMIS-L")
    product = f"/products/{item['product_id']}"
    pins = {"name": "Bros", "multiple": True, "by_count": False, "choices": [{"name": "Mawar"}]}
    single = {"group": "Bros", "choice": "Mawar"}
    double = item | {"options": [single | {"count": 2}]}
    order = await store.placed()
    await store.must("PATCH", product, {"option_groups": [pins]})
    await store.correct(order, item | {"options": [single]})
    assert await blockers("0154") == set()

    await store.correct(order, double)
    await store.must("PATCH", product, {"option_groups": [pins | {"exactly": 2}]})
    chat = await rows.a_conversation(store.db, store.shop.id, store.shop.channel_id)
    await store.db.execute(
        "INSERT INTO proposals VALUES ($1, $2, $2, 'order', 'open', $3, '{}')",
        store.shop.id,
        chat.id,
        json.dumps({"lines": [double]}),
    )
    await store.db.execute(
        "UPDATE orders SET requested = $2 WHERE tenant_id = $1",
        store.shop.id,
        json.dumps({"status": "declined", "request": {"items": [double]}}),
    )
    assert await blockers("0154") == {
        "Option groups with an exact number",
        "Order lines with a counted option",
        "Orders with a counted option in a request or a bill",
        "Proposals with a counted option",
    }
    await store.db.execute("UPDATE orders SET requested = NULL WHERE tenant_id = $1", store.shop.id)


async def test_a_bank_line_blocks_while_it_is_linked(store, blockers):
    order = await store.paid()
    line = {"id": "1", "account_number": ACCOUNT["number"], "amount": order["total"]}
    body = {"lines": [line | {"booked_at": utc_now().isoformat()}]}
    [linked] = (await store.must("POST", "/bank-lines", body))["lines"]
    assert await blockers() == {"Bank lines that are linked to the books"}

    await store.must("POST", f"/bank-lines/{linked['id']}/undo", {})
    assert await blockers() == set()


async def test_a_delivered_cod_order_blocks_once_the_shop_has_advanced_its_money(store, blockers):
    order = await store.sent()
    await store.must("POST", f"/orders/{order['id']}/deliver", {})
    assert await blockers() == set()

    await store.post(f"/orders/{order['id']}/refund", amount=20_000)
    assert await blockers("0133") == {"Refunds and exchanges before a courier paid"}


async def test_ai_modes_block_until_the_ai_may_answer_everyone(store, blockers, gateway_db):
    body = {"kind": "waha", "name": "HP", "base_url": "http://waha.example", "ai_mode": "assist"}
    number = await store.must("POST", "/channels", body)
    url = f"/channels/{number['id']}"
    demo = {"Numbers that the demo model may not answer"}
    assert await blockers("0154") == {"Numbers on which the AI does not answer everyone"} | demo

    await store.must("PATCH", url, {"ai_mode": "answer"})
    assert await blockers("0154") == demo
    await store.must("PATCH", url, {"allows_demo_model": True})
    assert await blockers("0154") == set()

    await rows.a_conversation(gateway_db, store.shop.id, store.shop.channel_id)
    for change in (
        "UPDATE customers SET ai_mode = 'assist' WHERE tenant_id = $1",
        "UPDATE conversations SET owner_reason = 'the AI only assists' WHERE tenant_id = $1",
    ):
        await gateway_db.execute(change, store.shop.id)
    assert await blockers("0154") == {
        "Contacts whom the AI does not always answer",
        "Chats that an AI mode has paused",
    }


async def test_an_erased_private_contact_blocks_until_their_mode_is_removed(store, blockers):
    chat = await rows.a_conversation(store.db, store.shop.id, store.shop.channel_id)
    await store.must("PATCH", f"/customers/{chat.customer_id}", {"ai_mode": "private"})
    await store.ask("DELETE", f"/customers/{chat.customer_id}")
    assert await blockers("0154") == {"Contacts whom the AI does not always answer"}

    [contact] = (await store.must("GET", "/customers?ai_mode=private"))["data"]
    assert contact["id"] != str(chat.customer_id)
    await store.must("PATCH", f"/customers/{contact['id']}", {"ai_mode": None, "blocked": True})
    assert await blockers("0154") == set()


async def test_free_delivery_by_zone_or_distance_blocks_until_it_is_removed(store, blockers):
    async def save(zone, tier):
        zone = {"name": "Dekat", "area": {"cities": ["Bandung"]}, "fee": 9_000} | zone
        tiers = [{"kilometres": 5, "fee": 9_000} | tier]
        shipping = {"tiers": tiers, "origin": {"latitude": -6.9, "longitude": 107.6}}
        await store.must("PUT", "/delivery-rules", {"zones": [zone]})
        await store.must("PUT", "/selling", {"shipping": shipping})
        return await blockers("0194")

    free = {"free_from": 100_000}
    blocked = {"Zones or distances with their own free delivery"}
    assert [await save(free, {}), await save({}, free)] == [blocked, blocked]
    assert await save({}, {}) == set()


async def test_a_cap_blocks_until_it_is_lifted(store, blockers, gateway_db):
    shop = store.shop.id
    await gateway_db.execute("INSERT INTO llm_caps VALUES ($1, $1, 5)", shop)
    await gateway_db.execute(
        "INSERT INTO model_health (tenant_id, role, model, fault, failing_since)"
        " VALUES ($1, 'chat', 'default-fast', 'cap_reached', now())",
        shop,
    )
    assert await blockers("0194") == {
        "Shops with a cap on the platform's models",
        "Models that have reached a cap",
    }

    await gateway_db.execute("UPDATE llm_caps SET cost_nanos_per_month = NULL")
    await gateway_db.execute("DELETE FROM model_health WHERE tenant_id = $1", shop)
    assert await blockers("0194") == set()
