"""A food stall's owner goes from the printed link to her first paid order, on a phone."""

import asyncio
import json
from dataclasses import dataclass
from urllib.parse import urljoin, urlsplit

import pytest
from playwright.async_api import Page, expect

from tests.support.browser import looking
from tests.support.commerce.documents import MENU, menu_picture
from tests.support.commerce.sales import ADD
from tests.support.console import PHONE, page_problems
from tests.support.fakes.fake_llm import CallTools, Fault, Say
from tests.support.fakes.receiver import Receiver
from tests.support.fakes.waha_webhooks import CUSTOMER, Webhooks, file
from tests.support.gateway.team import push_keys
from tests.support.product_pages import a_photo
from tests.support.servers.up import NO_DELAYS, Up, ai_platform
from tests.support.waiting import until

pytestmark = pytest.mark.browser

PASSWORD = "rahasia sekali"
ADDRESS = "Jl. Riau 5, Bandung"
# Headless Chromium has no push service, so this stands in for it and for the permission prompt.
PUSH_SERVICE = """
Object.defineProperty(Notification, "permission", { value: "default" });
Notification.requestPermission = async () => "granted";
PushManager.prototype.getSubscription = async () => null;
PushManager.prototype.subscribe = async () => ({ toJSON: () => (%s) });
"""


@pytest.fixture
async def push():
    async with Receiver() as service:
        yield service


async def press(page, name, role="button"):
    await page.get_by_role(role, name=name, exact=True).first.click()


async def rest(page, path):
    [cookie] = [each for each in await page.context.cookies() if each["name"] == "session"]
    answer = await page.request.fetch(
        f"{page.url.partition('/console')[0]}/v1/crm/tenants/warung-rina{path}",
        headers={"authorization": f"Bearer {cookie['value']}"},
    )
    return await answer.json()


@dataclass
class Owner:
    """Uses only what is on the screen, and counts. The tap into a field is part of the field."""

    page: Page
    taps: int = 0
    fields: int = 0

    async def touch(self, control):
        await control.tap()
        self.taps += 1

    async def tap(self, name, role="button"):
        await self.touch(self.page.get_by_role(role, name=name, exact=True).last)

    async def fill(self, **values):
        for name, value in values.items():
            await self.page.locator(f"[name={name}]:visible").last.fill(value)
            self.fields += 1

    async def pick_photo(self, name, photo):
        async with self.page.expect_file_chooser() as opened:
            await self.touch(self.page.locator(f"[name={name}]"))
        chooser = await opened.value
        await chooser.set_files({"name": "foto.jpg", "mimeType": "image/jpeg", "buffer": photo})
        self.taps += 2  # the gallery, and the photo

    async def reaches_step(self, number):
        await self.page.get_by_text(f"Langkah {number} dari 6").wait_for()
        assert await page_problems(self.page) == []


async def open_shop(owner):
    await owner.fill(
        shop_name="Warung Rina", owner_name="Rina", email="rina@example.com", password=PASSWORD
    )
    await owner.tap("Buat toko saya")
    assert await page_problems(owner.page) == []
    await owner.tap("Hubungkan model", "link")


async def connect_model(owner, llm):
    """The fake needs the longer form. The recommended provider takes one field and one tap."""
    page = owner.page
    await owner.reaches_step(1)
    await owner.touch(page.get_by_text("Pakai penyedia lain"))
    await page.locator("select[name=provider]").select_option("openai_compatible")
    owner.taps += 2
    await owner.fill(base_url=llm.openai_url, api_key="a-key", model="kecil")
    llm.script(Fault(401))
    await owner.tap("Uji dan pakai")
    await page.get_by_text("Model Anda tidak diubah").wait_for()
    assert (await rest(page, ""))["llm_config_name"] == "offline"
    llm.script(CallTools(("get_opening_hours", {"day": "Monday"})), "08:00", "Green and yellow")
    await owner.tap("Uji dan pakai")


async def photograph_menu(owner, llm):
    await owner.reaches_step(2)
    rows = [{"name": name, "price": price} for name, price in MENU.items()]
    llm.script(json.dumps({"rows": rows, "thousands": True}))
    await owner.pick_photo("file", menu_picture())
    await owner.tap("Periksa file")
    await owner.tap("Impor 30 baris")
    await owner.tap("Lanjutkan penyiapan", "link")


async def choose_payment(owner):
    await owner.reaches_step(3)
    await owner.tap("Transfer bank", "checkbox")
    await owner.fill(bank="BCA", number="1234567890", holder="Rina")
    await owner.tap("QRIS milik toko", "checkbox")
    await owner.pick_photo("qris_image", a_photo("navy"))
    await owner.tap("Tunai saat ambil", "checkbox")
    await owner.tap("Simpan")
    await owner.fill(password=PASSWORD)
    await owner.tap("Lanjutkan")


async def choose_delivery(owner):
    await owner.reaches_step(4)
    await owner.tap("Satu tarif", "radio")
    await owner.fill(flat_fee="5.000", shop_address=ADDRESS)
    await owner.tap("Pesanan langsung dibuat, seperti makanan", "checkbox")
    await owner.tap("Simpan")


async def turn_on_alerts(owner):
    await owner.reaches_step(5)
    await owner.tap("Aktifkan notifikasi")
    owner.taps += 1  # the browser's "Allow"


async def link_phone(owner, waha):
    """Return the name of the number's session."""
    page = owner.page
    await owner.reaches_step(6)
    await owner.tap("AI membalas semua orang", "radio")
    await owner.tap("Hubungkan nomor")
    await page.locator("[data-state]").wait_for()
    [name] = [each for each in waha.sessions if each.startswith("shop-")]
    waha.sessions[name].status = "SCAN_QR_CODE"
    await page.locator(".scan img").wait_for()
    await owner.fill(phone="0812 3456 7890")
    await owner.tap("Minta kode penautan")
    await page.locator(".pairing-code").wait_for()
    assert await page_problems(page) == []
    owner.taps += 3  # WhatsApp's notification, its confirmation, and back to the browser
    owner.fields += 1  # the code
    waha.sessions[name].status = "WORKING"
    await owner.tap("Pilih kontak pribadi", "link")
    await owner.tap("Lewati: AI boleh membaca semua chat")
    await page.get_by_text("Toko Anda sudah siap").wait_for()
    return name


async def order_as_customer(page, waha, session, llm):
    [webhook] = waha.sessions[session].config["webhooks"]
    hooks = Webhooks(session=session, secret=webhook["hmac"]["key"])
    url = urljoin(page.url, urlsplit(webhook["url"]).path)

    async def is_all_sent():
        [chat] = (await rest(page, "/conversations"))["data"]
        messages = (await rest(page, f"/conversations/{chat['id']}/messages"))["data"]
        return not any(each["state"] in ("pending", "sending") for each in messages)

    async def say(text, reply, **more):
        message = hooks.message(text, **more)
        assert (await page.request.post(url, data=message.body, headers=message.headers)).ok
        await until(lambda: reply in str(waha.texts(CUSTOMER)))
        await until(is_all_sent)  # a yes counts only if it is written after the recap was sent

    llm.script(
        CallTools(("search_products", {"query": "nasi goreng ayam"})),
        CallTools(ADD, ("update_basket", {"delivery": "pick_up", "reply": "[[order]]"})),
    )
    await say("pesan 2 nasi goreng ayam, ambil sendiri", "Rp24.000")
    prompt = str(llm.requests[-1].messages[0])
    assert ADDRESS in prompt
    assert "Opening hours are unknown" in prompt
    await say("ya", "1234567890")
    waha.files[f"/api/files/{session}/photo.jpg"] = (a_photo("white"), "image/jpeg")
    llm.script(json.dumps({"receipt": True, "amount": 24_000}))
    await say(None, "Hasilnya kami kabari", media=file(session=session))


async def approve_payment(owner):
    await owner.tap("Beranda", "link")
    await owner.tap("Pembayaran yang perlu dicek", "link")
    await owner.tap("Uang sudah masuk")
    await owner.tap("Catat dananya")


async def try_persona(page, llm):
    await page.goto(urljoin(page.url, "/console/ai"))
    await page.locator("#behaviour summary").click()
    await page.locator("[name=persona]").fill("Kamu Sari.")
    await page.locator("[name=tone][value=formal]").check()
    await page.locator("[name=hand_over_rules]").fill("Pesanan untuk pernikahan")
    await page.locator("[name=hand_over_words]").fill("grosir")
    await press(page.locator("form:has(#behaviour)"), "Simpan")
    await page.get_by_text("AI mengikutinya").wait_for()
    llm.rule = lambda _: Say("Selamat datang, saya Sari.")
    for text, answer in (("halo", "saya Sari"), ("ada harga grosir?", "AI menyerahkan")):
        await page.locator("#playground-text").fill(text)
        await page.keyboard.press("Enter")
        await expect(page.locator("#playground-chat")).to_contain_text(answer)
    prompt = str(llm.requests[-1].messages[0])
    assert all(part in prompt for part in ("Kamu Sari.", "Bapak/Ibu", "untuk pernikahan"))


async def test_from_the_link_to_the_first_paid_order(tmp_path, browser, waha, llm, push):
    servers = {
        "WAHA_SERVER_URL": waha.url,
        "WAHA_API_KEY": waha.api_key,
        "OUTBOUND_ALLOW_HOSTS": ",".join(url.split("/")[2] for url in (llm.openai_url, push.url)),
    }
    with Up(tmp_path, "--no-demo", env=NO_DELAYS | servers) as up:
        await asyncio.to_thread(up.ready)
        [link] = [line.split()[-1] for line in up.said if "/console/setup?token=" in line]
        phone = {"viewport": PHONE, "has_touch": True, "locale": "id-ID"}
        async with looking(browser, link, **phone) as (page, troubles):
            subscription = json.dumps({"endpoint": push.url, "keys": push_keys()})
            await page.add_init_script(PUSH_SERVICE % subscription)
            owner = Owner(page)
            await open_shop(owner)
            await connect_model(owner, llm)
            await photograph_menu(owner, llm)
            await choose_payment(owner)
            await choose_delivery(owner)
            await turn_on_alerts(owner)
            session = await link_phone(owner, waha)
            await order_as_customer(page, waha, session, llm)
            await approve_payment(owner)

            assert owner.taps <= 45
            assert owner.fields <= 18
            [order] = (await rest(page, "/orders"))["data"]
            assert (order["status"], order["is_test"]) == ("paid", False)
            progress = await rest(page, "/setup")
            left = {step for step, is_done in progress.items() if not is_done}
            assert left == {"hours", "knowledge", "test_order"}

            await try_persona(page, llm)
            # the refused key, and the one request for her password
            assert [each for each in troubles if "422" not in each and "403" not in each] == []
            assert sum(each.startswith("403 ") for each in troubles) == 1, troubles

            assert (await page.request.get(link)).status == 404
            again = ai_platform("setup-link", "--data-dir", str(tmp_path))
            assert (await page.request.get(again.stdout.strip())).status == 200
        audit = ai_platform("audit", "--data-dir", str(tmp_path))
        assert audit.returncode == 0, audit.stdout
