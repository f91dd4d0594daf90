"""A day in the demo's clothes shop, photographed on a phone for the owner's guide."""

import base64
import io
from uuid import uuid4

import httpx2
from PIL import Image, ImageDraw, ImageFont

from ai_platform.embedded import credentials
from ai_platform.embedded.data_dir import DataDir
from shared.kernel.demo import CLOTHES_SHOP
from tests.support.browser import looking
from tests.support.console import page_problems, sign_in
from tests.support.servers.stack import PASSWORD
from tests.support.servers.up import ai_platform
from tests.support.waiting import until

SCREEN = {"width": 390, "height": 700}
_PHONE = {"viewport": SCREEN, "device_scale_factor": 2, "locale": "id-ID", "has_touch": True}
_ADDRESS = "kirim ke Jl. Slamet Riyadi No. 20, Laweyan, Surakarta"
_PAID = {
    "Dimas Prakoso": "pesan kaos polos hitam XL 2",
    "Ayu Lestari": "mau gamis ayana hitam M 1",
    "Putri Maharani": "mau rok plisket mayang mocca 1",
    "Sinta Dewi": "mau dress laras navy ukuran S 1",
}


class _Shop:
    """The clothes shop's API and simulator."""

    def __init__(self, http):
        self._http = http

    async def _send(self, method, path, body):
        key = {"idempotency-key": str(uuid4())}
        response = await self._http.request(method, path, json=body, headers=key)
        assert response.is_success, f"{method} {path}: {response.text}"
        return response.json()

    async def call(self, method, path, body=None):
        return await self._send(method, f"/v1/crm/tenants/{CLOTHES_SHOP}{path}", body)

    async def chat(self, name, *messages):
        """Write as a new customer, wait for each reply, and return the order that follows."""
        customers = f"/simulator/api/tenants/{CLOTHES_SHOP}/customers"
        known = [c for c in (await self._send("GET", customers, None))["data"] if c["name"] == name]
        customer = known[0] if known else await self._send("POST", customers, {"name": name})
        path = f"{customers}/{customer['address']}/messages"
        for message in messages:
            body = {"text": message} if isinstance(message, str) else message
            answer = f"{path}/{(await self._send('POST', path, body))['native_id']}/answer"

            async def is_answered(answer=answer):
                return (await self._send("GET", answer, None))["complete"]

            await until(is_answered)
        orders = (await self.call("GET", f"/orders?search={name}"))["data"]
        return orders[0] if orders else None


def _transfer_proof(sender):
    picture = Image.new("RGB", (480, 300), "#eef3fb")
    lines = ("Transfer berhasil", "Rp197.000", f"dari {sender}", "(contoh)")
    font = ImageFont.load_default(34)
    ImageDraw.Draw(picture).text(
        (240, 150), "\n".join(lines), "#1b3557", font, "mm", 18, align="center"
    )
    file = io.BytesIO()
    picture.save(file, "PNG")
    return {"image": {"data": base64.b64encode(file.getvalue()).decode(), "caption": "bukti tf"}}


async def _trade(shop):
    """Take orders, a proof and a return; return the address of each picture's page."""
    account = {"bank": "BCA", "number": "1234567890", "holder": "Sekar Busana"}
    await shop.call(
        "PUT", "/payment-methods", {"methods": ["bank_transfer"], "bank_accounts": [account]}
    )
    for name, wish in _PAID.items():
        order = await shop.chat(name, wish, _ADDRESS, "ya", _transfer_proof(name))
        await shop.call("POST", f"/orders/{order['id']}/approve-proof", {})
    for step in ("prepare", "ship", "deliver"):
        await shop.call("POST", f"/orders/{order['id']}/{step}", {})
    [line] = order["lines"]
    [dress] = (await shop.call("GET", "/products?search=LRS-NAV-M"))["data"]
    [larger] = [each for each in dress["variants"] if each["sku"] == "LRS-NAV-M"]
    item = {"line_id": line["id"], "quantity": 1, "reason": "too_small"}
    exchange = await shop.call(
        "POST",
        "/returns",
        {"order_id": order["id"], "items": [item | {"wanted_variant_id": larger["id"]}]},
    )
    unchecked = await shop.chat(
        "Nadia Safitri", "mau dress laras navy ukuran M 1", _ADDRESS, "ya", _transfer_proof("Nadia")
    )
    await shop.chat("Wulan Sari", "LANGGANAN PROMO", "kak, ada hijab voal?", "minta staf")
    await shop.chat("Rara Anjani", "LANGGANAN PROMO", "ada rok plisket?", "yang hitam 1 ya")
    chat = (await shop.call("GET", "/conversations"))["data"][0]
    broadcast = await shop.call(
        "POST",
        "/broadcasts",
        {
            "name": "Promo gajian",
            "channel_id": chat["channel_id"],
            "text": "Halo {{first_name}}, Gamis Ayana warna baru sudah datang!",
        },
    )
    return {
        "beranda": "/home",
        "produk": "/products",
        "bukti-bayar": f"/orders/{unchecked['id']}",
        "pengemasan": "/packing",
        "chat": f"/inbox/{chat['id']}",
        "retur": f"/returns/{exchange['id']}",
        "broadcast": f"/broadcasts/{broadcast['id']}",
        "ai": "/ai",
        "biaya": "/reports/more#costs",
    }


async def _photograph(page, file):
    """Save the screen without the demo's banner, which a real shop lacks; return its problems."""
    await page.evaluate("document.querySelector('#demo-data')?.remove()")
    Image.open(io.BytesIO(await page.screenshot(animations="disabled"))).save(file, quality=80)
    return [f"{file.name}: {problem}" for problem in await page_problems(page)]


async def take_guide_pictures(browser, url, data_dir, folder):
    """Write the guide's pictures into ``folder``, and return what was wrong with their pages.

    This adds orders and a shop to the installation, so it must be a new one.
    """
    demo = credentials.load_demo(DataDir(data_dir))
    place = ("--data-dir", str(data_dir))
    key = credentials.load_demo(DataDir(data_dir), CLOTHES_SHOP).api_key
    problems = []
    headers = {"authorization": f"Bearer {key}"}
    async with httpx2.AsyncClient(base_url=url, headers=headers, timeout=30) as http:
        pages = await _trade(_Shop(http))

    login = f"{url}/console/login?shop={CLOTHES_SHOP}"
    async with looking(browser, login, **_PHONE) as (page, troubles):
        await sign_in(page, demo.email, demo.password)
        for name, path in pages.items():
            await page.goto(f"{url}/console{path}")
            problems += await _photograph(page, folder / f"{name}.webp")
        await page.goto(f"{url}/console/inbox")
        await page.get_by_role("button", name="Jeda AI").click()
        await page.locator("#confirm [value=yes]").click()
        await page.goto(f"{url}/console/home")
        problems += await _photograph(page, folder / "peringatan.webp") + troubles

    link = ai_platform("setup-link", *place).stdout.strip()
    async with looking(browser, link, **_PHONE) as (page, troubles):
        owner = {"shop_name": "Hijab Aisyah", "owner_name": "Aisyah", "email": "aisyah@example.com"}
        for name, value in (owner | {"password": PASSWORD}).items():
            await page.locator(f"[name={name}]").fill(value)
        await page.get_by_role("button", name="Buat toko saya").click()
        problems += await _photograph(page, folder / "penyiapan.webp") + troubles
    return problems
