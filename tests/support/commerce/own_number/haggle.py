"""A chat in which staff agree a price, with a scripted model."""

from dataclasses import replace

import pytest_asyncio

from commerce_agent.application.services.orders.adjustments import OrderAdjustmentService
from commerce_agent.application.services.orders.deals import DealService
from commerce_agent.domain.services.customer_texts.deals import waiting_line
from commerce_agent.domain.value_objects.orders.shipping_rule import ShippingRule
from tests.support.commerce.own_number.coffee_chat import CoffeeChat
from tests.support.commerce.sales import ADD, SEARCH, results
from tests.support.fakes.scripted_model import ScriptedModel, asks, says

HOME = "Jl. Melati 5, Bandung"
OFFICE = "Jl. Dago 12, Bandung"
OK = says("Baik, Kak.")
WAITING = waiting_line("id")
QUOTE = asks(("update_basket", {}))


def propose(**terms):
    return asks(("propose_deal", terms))


def ship_to(address, **more):
    return asks(("update_basket", {"delivery": "shipping", "address": address, **more}))


class Haggle(CoffeeChat):
    """A chat about two coffees for Rp50.000, with Rp10.000 for shipping, and the shop's staff."""

    async def attention(self):
        return (await self.chat_env.conversation())["attention"]

    async def with_recap(self, **more):
        steps = (asks(SEARCH), asks(ADD), ship_to(HOME, **more), OK)
        assert "Rp10.000" in await self.say(f"2 es kopi susu gula aren ke {HOME}", *steps)

    async def staff_write(self, text="ongkirnya gratis ya kak"):
        env = self.chat_env
        await env.people.send_as_staff(env.tenant, await env.conversation_id(), text, actor="Ani")
        await self.deliver()

    async def hand_back(self):
        env = self.chat_env
        return await self.after(
            env.people.return_to_ai(env.tenant, await env.conversation_id(), actor="Ani")
        )

    async def with_deal(self, **terms):
        await self.with_recap()
        await self.staff_write()
        await self.hand_back()
        return await self.say("jadi berapa kak", propose(**terms), QUOTE, OK)

    async def decide(self, action="approve"):
        decide = getattr(DealService(self.uow), action)
        return await self.after(decide(self.chat_env.tenant, (await self.order()).id, actor="Ani"))

    async def set_price(self, method, value):
        adjust = getattr(OrderAdjustmentService(self.uow), method)
        return await self.after(adjust(self.chat_env.tenant, (await self.order()).id, value))

    async def placed_total(self):
        await self.say("ya")
        order = await self.order()
        assert order.status == "confirmed"
        return order.total.amount

    @property
    def result(self):
        return results(self.model.calls[-1])[-1]


@pytest_asyncio.fixture(loop_scope="session")
async def chat(open_shop):
    model = ScriptedModel()
    async with open_shop(model) as chat_env:
        haggle = Haggle(chat_env, model)
        async with haggle.uow(chat_env.tenant) as uow:
            tenant = await uow.tenants.get(chat_env.tenant)
            tenant.selling = replace(tenant.selling, shipping=ShippingRule(flat_fee=10_000))
            await uow.commit()
        yield haggle
