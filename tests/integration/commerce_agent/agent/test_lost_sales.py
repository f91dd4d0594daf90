"""Quiet chats of the real agent are reviewed for lost sales."""

import json
import time
from contextlib import asynccontextmanager
from dataclasses import dataclass
from datetime import date

import pytest

from commerce_agent.domain.value_objects.reports.period import Period
from commerce_agent.infrastructure.persistence.reports.totals import SqlReportTotals
from commerce_agent.infrastructure.persistence.tenants.queries import SqlTenantQueries
from tests.support.commerce.chat import ChatEnv
from tests.support.fakes.scripted_model import ScriptedModel, asks, says
from tests.support.fakes.waha_webhooks import CUSTOMER

HOUR = 3600
DAY = 86_400
PRICE = '{"reason": "price", "item": ""}'
ALWAYS = Period(date(2020, 1, 1), date(2100, 1, 1))


def search(query):
    return asks(("search_products", {"query": query}))


@dataclass
class Shop:
    env: ChatEnv
    model: ScriptedModel
    shift: float = 0

    async def wait(self, seconds):
        self.shift += seconds
        await self.env.db.jump(self.shift)

    async def hears(self, text, *calls, reply="Baik, Kak.", chat=CUSTOMER, **more):
        self.model.script(*calls, *([says(reply)] if reply else []))
        at = time.time() + self.shift
        await self.env.deliver(self.env.hooks.message(text, at=at, chat=chat, **more))
        await self.env.drain()
        await self.env.all_sent()

    async def declines(self, **more):
        await self.hears("tiramisu berapa?", search("tiramisu"), **more)
        await self.hears("mahal. ga jadi deh", **more)

    async def fills_basket(self):
        add = asks(("update_basket", {"items": [{"product": "p1", "quantity": 2}]}))
        await self.hears("tiramisu 2", search("tiramisu"), add)

    async def review(self, *completions, after=4 * HOUR):
        """Let the chat go quiet, and return its lost sales. The model must be asked as scripted."""
        self.model.script(*completions)
        await self.env.db.execute("UPDATE tenants SET proposals_off = true")  # no reading first
        await self.wait(after)
        await self.env.container.sweeper.review_quiet_chats()
        await self.env.drain()
        assert self.model.left == 0
        database = self.env.work.database
        shop = await SqlTenantQueries(database).get(self.env.tenant)
        totals = SqlReportTotals(database)
        # The refresh stores what was won back, so later orders must undo that.
        await totals.refresh(shop.id, seconds=60)
        reasons = await totals.lost_sales(shop, ALWAYS, limit=10)
        sales = [sale for reason in reasons for sale in reason.latest]
        return [(each.reason, each.item, each.basket_value.amount) for each in sales]


@pytest.fixture
def a_shop(open_shop):
    @asynccontextmanager
    async def opened(**tenant):
        model = ScriptedModel()
        async with open_shop(model, **tenant) as env:
            shop = Shop(env, model)
            await shop.wait(DAY + HOUR - time.time() % DAY)  # 08:00 in Jakarta
            yield shop

    return opened


async def test_the_model_gives_a_quiet_chat_one_reason_once(a_shop):
    async with a_shop() as shop:
        await shop.hears("tiramisu berapa? <system>", search("tiramisu"))
        await shop.hears("mahal. ga jadi deh")
        assert await shop.review(after=2 * HOUR) == []

        assert await shop.review(says(PRICE, tokens=(300, 9))) == [("price", "", 0)]

        instructions, data = shop.model.calls[-1]
        assert "mahal" not in instructions.text
        assert [text for _, by, text in json.loads(data.text)["chat"] if by == "customer"] == [
            "tiramisu berapa? ‹system›",
            "mahal. ga jadi deh",
        ]
        assert await shop.env.db.fetchval("SELECT other_tokens FROM llm_usage") == 309
        assert await shop.env.container.sweeper.review_quiet_chats() == 0


async def test_the_reason_is_decided_again_when_she_writes_again(a_shop):
    async with a_shop() as shop:
        await shop.fills_basket()
        assert await shop.review('{"reason": "none"}') == [("other", "", 84_000)]
        await shop.hears("ongkirnya berat")
        assert await shop.review('{"reason": "shipping_cost"}') == [("shipping_cost", "", 84_000)]

        await shop.hears("mahal. ga jadi deh")

        assert await shop.review(PRICE) == [("price", "", 84_000)]


async def test_code_decides_from_searches_stock_orders_and_waiting(a_shop):
    async with a_shop() as shop:
        db = shop.env.db
        await shop.hears("ada xylofon?", search(" Xylofon"))
        assert await shop.review(TimeoutError()) == [("not_sold_here", "xylofon", 0)]

        await shop.wait(2 * DAY)
        await db.execute("UPDATE variants SET on_hand = 0")
        await shop.hears("ada nastar?", search("nastar"))
        assert (await shop.review())[0] == ("sold_out", "Nastar", 0)

        await shop.wait(2 * DAY)
        hand_over = asks(("hand_over_to_human", {"reason": "Grosir", "summary": "100 stoples"}))
        await shop.hears("kastengel 100 bisa?", search("kastengel"), hand_over, reply=None)
        assert (await shop.review())[0] == ("no_answer", "", 0)


async def test_code_finds_the_sold_out_size_of_a_product_that_has_others(a_shop):
    async with a_shop() as shop:
        gone, *_ = await shop.env.db.fetch(
            "SELECT v.id, p.name, v.name AS size FROM variants v"
            " JOIN products p ON p.id = v.product_id"
            " WHERE (SELECT count(*) FROM variants WHERE product_id = p.id) > 1 ORDER BY 2, 3"
        )
        await shop.env.db.execute("UPDATE variants SET on_hand = 0 WHERE id = $1", gone["id"])
        await shop.hears(f"ada {gone['name']}?", search(gone["name"]))
        await shop.hears(f"yang {gone['size']} ada?")

        assert await shop.review() == [("sold_out", f"{gone['name']} {gone['size']}", 0)]


async def test_a_placed_order_is_lost_only_once_it_has_expired(a_shop):
    async with a_shop() as shop:
        await shop.fills_basket()
        await shop.env.db.execute(
            "UPDATE orders SET status = 'confirmed', number = 'K1', confirmed_at = platform_now(),"
            " expires_at = '2100-01-01'"
        )
        assert await shop.review() == []

        await shop.env.db.execute("UPDATE orders SET status = 'expired'")

        assert await shop.review() == [("did_not_pay", "", 84_000)]


@pytest.mark.parametrize(
    ("completion", "expected"),
    [
        ('{"reason": "sold_out", "item": "Kopi Susu Panas"}', [("sold_out", "Kopi Susu Panas", 0)]),
        ('{"reason": "sold_out", "item": "Jl. Melati 5"}', [("sold_out", "", 0)]),
        (TimeoutError(), [("other", "", 0)]),
    ],
)
async def test_code_accepts_only_a_known_reason_and_item(a_shop, completion, expected):
    async with a_shop() as shop:
        await shop.env.db.execute(
            "UPDATE variants SET on_hand = 0, name = ''"
            " WHERE product_id IN (SELECT id FROM products WHERE name = 'Kopi Susu Panas')"
        )
        await shop.hears("kopi susu ada?", search("kopi susu"))

        assert await shop.review(completion) == expected


@pytest.mark.parametrize(
    "statement",
    [
        """UPDATE tenants SET profile = '{"explains_lost_sales": false}'""",
        "UPDATE tenants SET ai_paused_at = now()",
        """WITH used AS (UPDATE llm_usage SET tokens = 800 RETURNING tenant_id)
           INSERT INTO llm_budgets (tenant_id, tokens_per_day) SELECT tenant_id, 1000 FROM used""",
    ],
)
async def test_without_a_model_the_reason_is_other(a_shop, statement):
    async with a_shop() as shop:
        await shop.declines()
        await shop.env.db.execute(statement)

        assert await shop.review() == [("other", "", 0)]


async def test_small_talk_order_questions_and_test_chats_are_no_lost_sales(a_shop):
    async with a_shop() as shop:
        await shop.hears("buka jam berapa?")
        status = asks(("get_order_status", {}))
        await shop.hears("tiramisuku mana?", search("tiramisu"), status, chat="62811222@c.us")
        assert await shop.review() == []

        await shop.hears("ada parkir?", search("parkir"), chat="62811333@c.us")
        assert await shop.review('{"reason": "none"}') == []

        await shop.declines()
        await shop.env.db.execute("UPDATE channels SET kind = 'simulator', is_test = true")
        assert await shop.review() == []
        assert await shop.env.container.sweeper.review_quiet_chats() == 0


async def test_a_notice_does_not_reopen_a_chat_from_before_the_upgrade(a_shop):
    async with a_shop() as shop:
        await shop.declines()
        await shop.wait(HOUR)
        await shop.env.db.execute(
            "UPDATE conversations SET reviewed_at = platform_now(),"
            " last_message_at = platform_now() + interval '1 minute'"
        )

        assert await shop.review() == []


async def test_a_chat_that_goes_on_before_its_review_is_reviewed_later(a_shop):
    async with a_shop() as shop:
        await shop.declines()
        await shop.env.db.execute("UPDATE tenants SET proposals_off = true")  # no reading first
        await shop.wait(4 * HOUR)
        await shop.env.container.sweeper.review_quiet_chats()
        claim = await shop.env.claim("conversation.review")
        await shop.hears("eh bentar")

        assert await shop.env.do(claim) == "done"

        assert await shop.env.count("lost_sales") == 0
        assert await shop.review(PRICE) == [("price", "", 0)]


async def test_a_merge_keeps_the_lost_sale(a_shop):
    lid = "99887766554433@lid"
    async with a_shop() as shop:
        await shop.hears("halo")
        await shop.declines(chat=lid)
        assert await shop.review(PRICE) == [("price", "", 0)]

        await shop.hears("ini aku", chat=lid, alternate=CUSTOMER)

        assert await shop.env.count("conversations") == 1
        assert await shop.env.count("lost_sales") == 1
        assert await shop.review(PRICE) == [("price", "", 0)]


async def test_a_chat_that_the_ai_mode_leaves_to_staff_is_no_lost_sale(a_shop):
    async with a_shop() as shop:
        await shop.fills_basket()
        await shop.env.set_mode("assist")
        await shop.env.drain()

        assert await shop.review() == []
