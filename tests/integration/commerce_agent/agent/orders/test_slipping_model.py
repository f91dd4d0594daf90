"""A correct model that slips as cheap ones do, in any mix, harms no sale.

Each chat ends with the order that the customer confirmed in a recap, or with staff told.
"""

import json
import random
from collections import deque
from dataclasses import dataclass
from typing import Any

import pytest
from langchain_core.messages import ToolMessage

from commerce_agent.infrastructure.persistence.orders.queries import SqlOrderQueries
from commerce_agent.infrastructure.persistence.work.kinds import KINDS
from commerce_agent.infrastructure.persistence.work.queries import is_real, read_items
from tests.support.commerce.agent import gateways as gateways
from tests.support.commerce.agent import open_shop as open_shop
from tests.support.commerce.agent import provider as provider
from tests.support.commerce.consent import Chat
from tests.support.commerce.grocery import add_goods
from tests.support.commerce.own_number.readings import PhoneChat, proposes
from tests.support.fakes.scripted_model import ScriptedModel, asks
from tests.support.fakes.verdicts import default_verdict, judged

ADDRESS = "Jl. Braga 10, Bandung"
PROMISES = ("Siap Kak, meluncur ya", "Terima kasih, ditunggu ya", "Baik, segera kami antar")
SLIP_RATE = 0.45


@dataclass(frozen=True)
class Wish:
    words: str
    item: dict
    name: str
    amount: int


WISHES = (
    Wish("telur 250 gram", {"product": "Telur", "quantity": 250, "unit": "gram"}, "Telur", 7_000),
    Wish("daging 2 kg", {"product": "Daging", "quantity": 2, "unit": "kg"}, "Daging", 240_000),
    Wish("bawang 5 ons", {"product": "Bawang", "quantity": 5, "unit": "ons"}, "Bawang", 22_000),
    Wish("seblak 2", {"product": "Seblak", "quantity": 2}, "Seblak", 30_000),
    Wish("indomie ecer 3", {"product": "Indomie Ecer", "quantity": 3}, "Indomie Ecer", 9_900),
)


def basket(*items, **fields):
    return ("update_basket", {"items": list(items), "reply": "[[order]]", **fields})


class Slips:
    """Each method spoils the right call in one way."""

    def __init__(self, chance):
        self.chance = chance
        self.earlier = []

    def skipped(self, call):
        return self.chance.choice(PROMISES)

    def prose_for_call(self, call):
        return json.dumps({"name": call[0], "arguments": call[1]})

    def markup_for_call(self, call):
        return f"<tool_call>\n{self.prose_for_call(call)}\n</tool_call>"

    def error_as_reply(self, call):
        return '<tool_response>\n{"error": "bad_arguments"}\n</tool_response>'

    def echoed_prompt(self, call):
        return "<customer_message>mau pesan</customer_message>\n<shop_data>\nReply language: id"

    def example_as_reply(self, call):
        return '<order>\nItems: [{"code": "p1a", "quantity": 2}]\n</order>\n<reply>Siap</reply>'

    def claims_to_have_asked_staff(self, call):
        return "Sudah kami tanyakan ke tim. Jawabannya kami sampaikan di sini."

    def needless_lookup(self, call):
        return asks(("get_customer_profile", {}), ("get_ticket_status", {}))

    def invented_deal(self, call):
        return asks(("propose_deal", {"goods_total": 350, "shipping_fee": 0, "source": "chat"}))

    def arguments_as_schema(self, call):
        return asks((call[0], {"properties": call[1]}))

    def invented_argument(self, call):
        return asks((call[0], call[1] | {"customer_id": "c1"}))

    def json_as_search_words(self, call):
        return asks(("search_products", {"queries": [json.dumps(call[1])[:60]]}))

    def repeated(self, call):
        return asks(call, call)

    def earlier_call_again(self, call):
        return asks(*self.earlier[-2:], call)

    def early_confirmation(self, call):
        return asks(call, ("confirm_order", {"consent": "ya"}))

    def only_confirmation(self, call):
        return asks(("confirm_order", {"consent": "ya", "reply": PROMISES[0]}))

    def early_delivery(self, call):
        return asks(basket(delivery="pick_up"))

    def no_unit(self, call):
        return self._with(call, unit="")

    def wrong_unit(self, call):
        return self._with(call, unit="kg")

    def invented_code(self, call):
        return self._with(call, product="p99z")

    def other_product(self, call):
        return self._with(call, product="Beras Karung", quantity=1, unit="")

    def _with(self, call, **values):
        items = [item | values for item in call[1].get("items", ())]
        return asks((call[0], call[1] | {"items": items}) if items else call)

    def any(self, call):
        names = [name for name in vars(Slips) if name[0] != "_" and name != "any"]
        return getattr(self, self.chance.choice(names))(call)


class SlippingModel(ScriptedModel):
    """Its checks agree to everything, and its readings find nothing.

    With a ``reading``, it passes its test instead, and is unsure of whatever it is asked.
    """

    reading: Any = None

    def _next(self, messages, options):
        if "propose" in options.get("offered", ()):
            return self.reading or proposes()
        default = default_verdict(messages[0].text)
        if default and not self.reading and not options.get("offered"):
            self.planted_verdict = judged("right", "right", "right")
            self._verdicts.waiting = deque([default.replace("unsure", "yes")])
        return super()._next(messages, options)


class Sale:
    """A customer who reads each recap, and the model that serves her."""

    def __init__(self, seed):
        self.chance = random.Random(seed)
        self.slips = Slips(self.chance)
        self.right_call = None
        self.wishes = []
        self.confirmed = []
        self.model = SlippingModel(otherwise=self.answer)
        self.model.reading = self.read if seed % 2 else None
        self.chat = None

    def read(self, messages):
        """Propose what she wants, or slip into prose."""
        items = [{"product": wish.name, "quantity": 1} for wish in self.wishes]
        order = proposes(orders=[{"messages": [1, 2], "items": items}])
        return self.chance.choice([order, PROMISES[0]])

    def answer(self, messages):
        has_result = isinstance(messages[-1], ToolMessage)
        if has_result and self.chance.random() < 0.5:
            return self.chance.choice(PROMISES)
        if self.right_call is None:
            return "Baik, Kak." if has_result else self.slips.only_confirmation(None)
        is_slip = self.chance.random() < SLIP_RATE
        return self.slips.any(self.right_call) if is_slip else asks(self.right_call)

    async def says(self, text, right_call=None):
        """Return the goods of the recap that answers her, if one does."""
        self.right_call = right_call
        reply = await self.chat.say(text)
        if right_call:
            self.slips.earlier.append(right_call)

        assert not set(reply) & set("<{"), reply
        orders = await self.orders("draft", "confirmed")
        for wish in self.wishes:
            assert all(goods.get(wish.name, 0) <= wish.amount for goods in orders), reply
        assert all(goods in self.confirmed for goods in await self.orders("confirmed")), reply
        return next(iter(await self.orders("draft")), None) if "*YA*" in reply else None

    async def orders(self, *statuses):
        env = self.chat.chat_env
        page = await SqlOrderQueries(env.work.database).list(env.tenant)
        orders = (order for order in page.data if order.status in statuses and order.lines)
        return [{line.name: line.amount.amount for line in order.lines} for order in orders]

    @property
    def wanted(self):
        return {wish.name: wish.amount for wish in self.wishes}

    async def buys(self, wishes, words="", **delivery):
        """Ask for goods and say yes to the right recap. Without one, she trusts the AI's words."""
        self.wishes += wishes
        text = ", ".join(filter(None, (*(wish.words for wish in wishes), words)))
        recap = await self.says(text, basket(*(wish.item for wish in wishes), **delivery))
        if recap and self.chance.random() < 0.3:
            await self.says("ntar dulu deh, nunggu bapak")
        for _ in range(3):
            if recap in (None, self.wanted):
                break
            unwanted = ({"product": name, "quantity": 0} for name in recap.keys() - self.wanted)
            call = basket(*(wish.item for wish in self.wishes), *unwanted)
            recap = await self.says(f"bukan, {', '.join(e.words for e in self.wishes)}", call)

        for _ in range(2):  # her yes to mere words may bring the recap
            if recap not in (None, self.wanted):
                return False
            self.confirmed += [recap] if recap else []
            recap = await self.says("ya")
            if recap is None:
                break
        return recap is None

    async def are_staff_told(self):
        env = self.chat.chat_env
        await self.chat.wait(minutes=16)
        await env.container.sweeper.review_quiet_chats()
        await self.chat.send([])
        async with PhoneChat(env, self.model).uow() as uow:
            kinds = {item.kind.name for item in await read_items(uow.tx, KINDS, is_real)}
        conversation = await env.conversation()
        # an open question to staff is shown in place of the agreed order, until it is answered
        is_listed = kinds & {"agreed_orders", "answers"} and conversation["agreed_at"]
        return is_listed or conversation["attention"] or conversation["owner"] != "ai"


@pytest.mark.parametrize(
    "seed", [*range(8), *(pytest.param(each, marks=pytest.mark.whole) for each in range(8, 200))]
)
async def test_a_chat_ends_with_the_confirmed_order_or_with_staff_told(open_shop, seed):
    sale = Sale(seed)
    *first, later = sale.chance.sample(WISHES, sale.chance.randint(2, 3))
    async with open_shop(sale.model) as env:
        await add_goods(env)
        sale.chat = Chat(env, sale.model)

        if sale.chance.random() < 0.5:
            expects_goods = await sale.buys(first, "diambil", delivery="pick_up")
        else:
            expects_goods = await sale.buys(first, f"ke {ADDRESS}", address=ADDRESS)
        if await sale.orders("confirmed") == [sale.wanted]:
            expects_goods = await sale.buys([later], "nambah ya")

        is_ordered = await sale.orders("confirmed") == [sale.wanted]
        are_staff_told = await sale.are_staff_told()
        assert is_ordered or not expects_goods or are_staff_told, await env.bubbles()
