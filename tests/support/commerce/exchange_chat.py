"""A scripted model that takes a size exchange, and a clothes shop's chat for such requests."""

from functools import partial
from types import SimpleNamespace

import pytest_asyncio

from commerce_agent.application.services.orders.order_service import OrderService
from commerce_agent.application.services.payments.status_sync import PaymentStatusSync
from commerce_agent.domain.value_objects.payment_settings import CodRule
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.json_codec import decode_json
from tests.support.commerce.clothes_shop import DRESS, add_clothes
from tests.support.commerce.consent import Chat
from tests.support.commerce.payments.method_sales import Photos
from tests.support.commerce.payments.settings import offer_every_method
from tests.support.commerce.returns import Boutique
from tests.support.commerce.sales import results
from tests.support.fakes.scripted_model import ScriptedModel, asks, says

SORRY = "Maaf ya Kak, ukurannya belum pas."


def exchange_script(product: str, wanted: str, *, reply: str = SORRY):
    """Answer one message that asks to exchange the latest order's first item for another variant.

    ``product`` is a search query, and ``wanted`` the name of a variant of its best match.
    """

    def request(messages):
        status, found = results(messages)[-2:]
        [variant] = [v for v in found["products"][0]["variants"] if v["name"] == wanted]
        item = {
            "product": status["order"]["lines"][0]["product"],
            "quantity": 1,
            "reason": "too_small",
            "note": "kekecilan",
            "replace_with": variant["code"],
        }
        return asks(("request_return", {"items": [item], "reply": reply}))

    return [asks(("get_order_status", {}), ("search_products", {"query": product})), request]


class ShopChat(Chat):
    """A chat whose customer also sends photos."""

    async def send_photo(self, *answers, caption="", after=()):
        """Send a photo, in one burst with the texts ``after`` which it comes."""
        env = self.chat_env
        self.model.script(*answers)
        before = len(await env.bubbles())
        await env.hears(*after)
        await env.gets_photo(caption)
        await env.drain()
        assert self.model.left == 0
        await self.deliver()
        return "\n".join((await env.bubbles())[before:])

    async def settle(self):
        """Send the notifications of what staff did."""
        await self.chat_env.drain()
        await self.deliver()

    @property
    def shop_data(self):
        text = [each.text for each in self.model.calls[-1] if "</shop_data>" in each.text][-1]
        lines = [line for line in text.rpartition("<shop_data>")[2].split("\n") if line[:1] == "{"]
        return {key: value for line in lines for key, value in decode_json(line).items()}


@pytest_asyncio.fixture(loop_scope="session")
async def shop_chat(open_shop, tmp_path):
    model = ScriptedModel()
    async with open_shop(model, media_dir=tmp_path, resources={"files": Photos()}) as chat_env:
        chat = ShopChat(chat_env, model)
        await chat.say("halo", says("Halo, Kak."))
        yield chat


@pytest_asyncio.fixture(loop_scope="session")
async def staff(shop_chat, gateways):
    """The staff of the demo's clothes shop, who place and ship orders for the chat's customer."""
    env = shop_chat.chat_env
    uow = partial(SqlUnitOfWork, env.work.database)
    checks = PaymentStatusSync(uow, gateways)
    await offer_every_method(uow, env.tenant, cod=CodRule())
    shop = SimpleNamespace(
        tenant_id=env.tenant,
        customer_id=(await env.conversation())["customer_id"],
        db=env.db,
        orders=OrderService(uow, checks),
        checks=checks,
    )
    return Boutique(shop, (await add_clothes(uow, env.tenant, DRESS)).values())
