"""Customers shop by pointing: at a screenshot, a Status, an ad, or one of two photos.

The shop's model is connected in the console, and knows only what each request shows it.
"""

import json
import re
from base64 import b64decode
from io import BytesIO

import httpx2
import pytest_asyncio
from PIL import Image

from tests.support.commerce.cloud_shop import CREDENTIALS
from tests.support.commerce.connected_shop import AD, WahaCustomer, connect_in_console
from tests.support.commerce.connected_shop import shared_stack as shared_stack
from tests.support.fakes import meta_webhooks
from tests.support.fakes.fake_llm import CallTools
from tests.support.fakes.fake_meta import FakeMeta
from tests.support.images import product_photo, screenshot_of
from tests.support.waiting import until

PHOTOS = {"Sage": product_photo(1, (90, 150, 100)), "Marun": product_photo(1, (150, 40, 60))}
RECEIPT = {"receipt": True, "amount": 159_000, "time": None}


def images_of(request):
    blocks = (
        b for each in request.messages if isinstance(each["content"], list) for b in each["content"]
    )
    urls = [each["image_url"]["url"] for each in blocks if each["type"] == "image_url"]
    return [Image.open(BytesIO(b64decode(url.partition(",")[2]))) for url in urls]


def seller(request):
    """Order the variant that the last image shows, or send both photos when asked for them."""
    if not request.tool_names:
        is_reading = "receipt" in str(request.messages[0]["content"])
        return (
            json.dumps(RECEIPT)
            if is_reading
            else "Green and yellow"
            if images_of(request)
            else "OK"
        )
    text = request.last_user_text
    results = request.tool_results
    if "<customer_message>" not in text:  # the model test
        return "OK" if results else CallTools((request.tool_names[0], {}))
    if "lihat fotonya" in text:
        return [
            CallTools(("search_products", {"query": "aluna"})),
            CallTools(*(("send_product_image", {"product": code}) for code in ("p1a", "p1b"))),
            None,
            "Ini dua warnanya, Kak.",
        ][len(results)]
    shown = re.findall(r"photo of: Gamis Aluna \((\w+)\)", text)
    if results or not shown:
        return "Siap, Kak." if results else "Boleh kirim tangkapan layarnya, Kak?"
    [code] = re.findall(rf'"code":"(\w+)","name":"{shown[-1]}"', text)
    add = ("update_basket", {"items": [{"product": code, "quantity": 1}]})
    return CallTools(add, ("update_basket", {"delivery": "pick_up"}))


class CloudCustomer:
    def __init__(self, shop, meta, url):
        self.shop = shop
        self.meta = meta
        self.url = url

    def received(self):
        return [(each.id, each.text) for each in self.meta.sent]

    async def writes(self, text, quoting=None):
        await self._post(
            meta_webhooks.text(text, **({"context": {"id": quoting}} if quoting else {}))
        )

    async def sends(self, image, caption):
        media = {"id": self.meta.add_media(image, "image/jpeg"), "caption": caption}
        await self._post(meta_webhooks.message("image", media))

    async def replies_to_status(self, image, text):
        """Meta sends only an id, so the model is told that, and the customer sends a screenshot."""
        await self.writes(text, quoting="wamid.STATUS")
        await until(self.received)
        assert self.received()[0][1] == "Boleh kirim tangkapan layarnya, Kak?"
        await self.sends(screenshot_of(image), text)

    async def taps_ad(self, image, text):
        referral = AD | {"source_type": "ad", "image_url": self.meta.add_ad_image(image)}
        await self._post(meta_webhooks.text(text, referral=referral))

    async def _post(self, message):
        body = meta_webhooks.body(meta_webhooks.change(messages=[message]))
        http = self.shop.stack.http
        response = await http.post(self.url, content=body, headers=meta_webhooks.signed(body))
        assert response.status_code == 200, response.text


@pytest_asyncio.fixture(loop_scope="session", params=["waha", "whatsapp_cloud"])
async def customer(request, stack, waha, llm):
    llm.rule = seller
    shop = await stack.a_shop("butik", waha=waha)
    await add_dress(shop)
    await connect_in_console(shop, llm)
    await shop.call("PUT", "/payment-methods", {"methods": ["cash"]})
    if request.param == "waha":
        yield WahaCustomer(shop, waha)
        return
    async with FakeMeta() as meta:
        body = {"kind": "whatsapp_cloud", "name": "Resmi", "base_url": meta.url} | CREDENTIALS
        channel = await shop.call("POST", "/channels", body)
        yield CloudCustomer(shop, meta, httpx2.URL(channel["webhook_url"]).path)


async def add_dress(shop):
    price = {"amount": 159_000, "currency": "IDR"}
    variants = [
        {"sku": each, "name": each, "price": price, "stock": 5, "attributes": {"Warna": each}}
        for each in PHOTOS
    ]
    product = await shop.call("POST", "/products", {"name": "Gamis Aluna", "variants": variants})
    url = f"/products/{product['id']}"
    key = {"authorization": f"Bearer {shop.key}"}
    for photo in PHOTOS.values():
        headers = key | {"content-type": "image/jpeg"}
        added = await shop.stack.http.post(
            f"{shop.base}{url}/images", content=photo, headers=headers
        )
    images = dict(zip(PHOTOS, added.json()["images"], strict=True))
    await shop.call(
        "PATCH", url, {"axes": [{"name": "Warna", "values": [*PHOTOS], "images": images}]}
    )


async def buys(customer, colour):
    """Wait for the recap, agree to it, and check what was ordered."""
    await until(lambda: any("159.000" in (text or "") for _, text in customer.received()))
    sent = "SELECT bool_and(state = 'sent') FROM sends WHERE tenant_id = $1"
    await until(lambda: customer.shop.stack.database.fetchval(sent, customer.shop.id))
    await customer.writes("ya")

    async def placed():
        return (await customer.shop.call("GET", "/orders?status=confirmed"))["data"]

    await until(placed)
    order = await customer.shop.call("GET", f"/orders/{(await placed())[0]['id']}")
    assert [line["sku"] for line in order["lines"]] == [colour]


def selling_request(llm):
    return next(each for each in llm.requests if "photo of: Gamis" in each.last_user_text)


async def test_a_screenshot_is_sold_and_its_receipt_is_read(customer, llm):
    await customer.sends(screenshot_of(PHOTOS["Marun"]), "kak yang ini ada?")

    await buys(customer, "Marun")

    [image] = images_of(selling_request(llm))
    assert max(image.size) == 1024

    await customer.sends(screenshot_of(caption="Transfer berhasil"), "ga jadi tunai, ini ya")
    await until(lambda: any("Terima kasih 🙏" in (text or "") for _, text in customer.received()))
    [proof] = (await customer.shop.call("GET", "/payment-proofs"))["data"]
    assert (proof["status"], proof["read_amount"]) == ("waiting", 159_000)
    assert len(images_of(llm.requests[-1])) == 2  # the screenshot is still in view


async def test_a_reply_to_a_status_is_sold(customer, llm):
    await customer.replies_to_status(PHOTOS["Sage"], "yang ini masih ada kak?")

    await buys(customer, "Sage")

    request = selling_request(llm)
    assert "Status" in json.dumps(request.messages[1:])
    assert len(images_of(request)) == 1


async def test_an_ad_is_sold(customer, llm):
    with Image.open(BytesIO(PHOTOS["Marun"])) as photo:
        photo.thumbnail((300, 300))
        photo.save(small := BytesIO(), "JPEG")
    await customer.taps_ad(small.getvalue(), "Halo, boleh minta info tentang ini?")

    await buys(customer, "Marun")

    request = selling_request(llm)
    assert "(the shop's ad) Promo akhir tahun - Bahan crinkle" in request.last_user_text
    assert len(images_of(request)) == 1


async def test_the_first_of_two_photos_is_sold(customer, llm):
    await customer.writes("lihat fotonya aluna dong")
    await until(lambda: len(customer.received()) == 2)
    (first, caption), (_, second) = customer.received()
    assert (caption, second) == (
        "Gamis Aluna (Sage)",
        "Gamis Aluna (Marun)\n\nIni dua warnanya, Kak.",
    )
    sent = "SELECT bool_and(state = 'sent') FROM sends WHERE tenant_id = $1"
    await until(lambda: customer.shop.stack.database.fetchval(sent, customer.shop.id))

    await customer.writes("yg ini aja 1", quoting=first)

    await buys(customer, "Sage")
    assert len(images_of(selling_request(llm))) == 1
