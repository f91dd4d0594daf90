"""An owner with a phone goes from the printed link to a paid test order and a linked number."""

import asyncio
from dataclasses import dataclass

import pytest
from playwright.async_api import Page, expect

from tests.support.browser import looking
from tests.support.console import PHONE, page_problems
from tests.support.fakes.fake_llm import CallTools, Fault, Say
from tests.support.fakes.receiver import Receiver
from tests.support.gateway.team import push_keys
from tests.support.product_pages import a_photo
from tests.support.servers.up import NO_DELAYS, Up, ai_platform

pytestmark = pytest.mark.browser

PASSWORD = "rahasia sekali"


@pytest.fixture
async def push():
    async with Receiver() as service:
        yield service


async def press(page, name, role="button"):
    await page.get_by_role(role, name=name, exact=True).first.click()


async def rest(page, path, data=None):
    [cookie] = [each for each in await page.context.cookies() if each["name"] == "session"]
    answer = await page.request.fetch(
        f"{page.url.partition('/console')[0]}/v1/crm/tenants/hijab-rina{path}",
        method="POST" if data else "GET",
        headers={"authorization": f"Bearer {cookie['value']}"},
        data=data,
    )
    return await answer.json()


@dataclass
class Owner:
    """Uses only what is on the screen, and counts. A tap into a field is not counted."""

    page: Page
    taps: int = 0
    fields: int = 0

    async def tap(self, name, role="button"):
        await self.page.get_by_role(role, name=name, exact=True).tap()
        self.taps += 1

    async def fill(self, **values):
        for name, value in values.items():
            await self.page.locator(f"[name={name.replace('__', '-')}]:visible").fill(value)
            self.fields += 1

    async def pick_photo(self, control):
        """One tap opens the gallery and one chooses. It also counts as a field."""
        async with self.page.expect_file_chooser() as opened:
            await control.tap()
        photo = {"name": "foto.jpg", "mimeType": "image/jpeg", "buffer": a_photo("navy")}
        await (await opened.value).set_files(photo)
        self.taps, self.fields = self.taps + 2, self.fields + 1

    async def say(self, text, answer):
        """A message counts as a field, and sending it as a tap."""
        await self.page.locator("#text").fill(text)
        self.fields += 1
        await self.tap("Kirim")
        await self.hears(answer)

    async def hears(self, answer):
        await expect(self.page.locator("#messages")).to_contain_text(answer)
        await expect(self.page.locator(".row").last).to_contain_class("in")


async def steps_done(page, count):
    await page.get_by_text(f"{count} dari 9").wait_for()


async def open_shop(owner):
    page = owner.page
    await owner.fill(
        shop_name="Hijab Rina", owner_name="Rina", email="rina@example.com", password=PASSWORD
    )
    await owner.tap("Buat toko saya")

    await owner.tap("Isi profil", "link")
    await owner.fill(about="Gamis dan hijab", address="Jl. Riau 5, Bandung", closes_all="20:00")
    assert await page_problems(page) == []
    await owner.tap("Simpan")
    await steps_done(page, 1)

    await owner.tap("Tambah produk", "link")
    await owner.fill(name="Gamis Aisyah", price="185.000", stock="5")
    await owner.fill(values__0="Hitam, Navy, Krem", values__1="S, M, L")
    await expect(page.locator("[id^=cell-]")).to_have_count(9)
    await owner.tap("Simpan produk")
    await steps_done(page, 2)

    await owner.tap("Tambah pengetahuan", "link")
    await owner.tap("Tanya jawab")
    await owner.fill(title="Bisa tukar ukuran?", text="Bisa, dalam 7 hari.")
    await owner.tap("Simpan")
    await steps_done(page, 3)

    await owner.tap("Atur ongkir", "link")
    await owner.tap("Satu tarif", "radio")
    await owner.fill(flat_fee="15.000")
    assert await page_problems(page) == []
    await owner.tap("Simpan")
    await steps_done(page, 4)

    await owner.tap("Atur pembayaran", "link")
    await owner.tap("Transfer bank", "checkbox")
    await owner.fill(bank="BCA", number="1234567890", holder="Rina")
    await owner.tap("QRIS milik toko", "checkbox")
    await owner.pick_photo(page.locator("[name=qris_image]"))
    assert await page_problems(page) == []
    await owner.tap("Simpan")
    await owner.fill(password=PASSWORD)
    await owner.tap("Lanjutkan")
    await steps_done(page, 5)
    assert await page_problems(page) == []


async def order_and_approve(owner):
    await owner.tap("Buka simulator", "link")
    await owner.say("pesan 1 gamis aisyah navy M", "Navy")
    await owner.say("kirim ke Jl. Dago 10, Coblong, Bandung", "Rp200.000")
    await owner.say("ya", "1234567890")
    await owner.tap("Lampirkan")
    await owner.pick_photo(owner.page.get_by_role("menuitem", name="Foto"))
    await owner.hears("sedang kami cek")
    await owner.tap("Buka pesanan uji coba", "link")
    await owner.tap("Uang sudah masuk")
    await owner.tap("Catat dananya")
    await steps_done(owner.page, 6)


async def alert_by_whatsapp(page):
    await press(page, "Aktifkan notifikasi", "link")
    await page.locator("[name=phone]").fill("0812 9999 0000")
    await press(page, "Simpan")
    await page.get_by_text("Tersimpan. Aktifkan juga notifikasi").wait_for()

    await page.goto(f"{page.url.partition('/console')[0]}/console/setup")
    await expect(page.locator("#step-alerts")).to_contain_text("saat nomor toko terputus")


async def alert_by_push(page, push):
    await rest(page, "/me/alerts/devices", {"endpoint": push.url, "keys": push_keys()})
    await page.reload()
    await page.get_by_text("Toko Anda sudah siap").wait_for()


async def connect_model(page, llm):
    await press(page, "Hubungkan model", "link")
    assert await page_problems(page) == []
    await page.get_by_text("Pakai penyedia lain").click()
    form = page.locator("#providers form").first
    await form.locator("[name=provider]").select_option("openai_compatible")
    await form.locator("[name=base_url]").fill(llm.openai_url)
    await form.locator("[name=api_key]").fill("a-key")
    await form.locator("[name=model]").fill("kecil")
    llm.script(Fault(401))
    await form.get_by_role("button", name="Uji dan pakai").click()
    await page.get_by_text("Model Anda tidak diubah").wait_for()
    assert (await rest(page, ""))["llm_config_name"] == "offline"
    llm.script(CallTools(("get_opening_hours", {"day": "Monday"})), Say("08:00"))
    await form.get_by_role("button", name="Uji dan pakai").click()
    await steps_done(page, 7)


async def try_persona(page, llm):
    await press(page, "Model AI", "link")
    await page.locator("#behaviour summary").click()
    await page.locator("[name=persona]").fill("Kamu Sari.")
    await page.locator("[name=tone][value=formal]").check()
    await page.locator("[name=hand_over_rules]").fill("Pesanan untuk pernikahan")
    await page.locator("[name=hand_over_words]").fill("grosir")
    await press(page, "Simpan")
    await page.get_by_text("AI mengikutinya").wait_for()
    llm.rule = lambda _: Say("Selamat datang, saya Sari.")
    for text, answer in (("halo", "saya Sari"), ("ada harga grosir?", "AI menyerahkan")):
        await page.locator("#playground-text").fill(text)
        await page.keyboard.press("Enter")
        await expect(page.locator("#playground-chat")).to_contain_text(answer)
    prompt = str(llm.requests[-1].messages[0])
    assert all(part in prompt for part in ("Kamu Sari.", "Bapak/Ibu", "untuk pernikahan"))
    await press(page, "Kembali", "link")


async def link_phone(page, waha):
    await press(page, "Hubungkan nomor", "link")
    await press(page, "Hubungkan nomor")
    await page.locator("[data-state]").wait_for()
    [session] = [each for name, each in waha.sessions.items() if name.startswith("shop-")]
    session.status = "SCAN_QR_CODE"
    await page.locator(".scan img").wait_for()
    await page.locator("[name=phone]").fill("0812 3456 7890")
    await press(page, "Minta kode penautan")
    await page.locator(".pairing-code").wait_for()
    assert await page_problems(page) == []
    session.status = "WORKING"
    await press(page, "Pilih kontak pribadi", "link")
    await press(page, "Lewati: AI boleh membaca semua chat")
    await steps_done(page, 8)


async def test_from_the_link_to_a_paid_test_order(tmp_path, browser, waha, llm, push):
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
            owner = Owner(page)
            await open_shop(owner)
            await order_and_approve(owner)
            assert owner.taps <= 35
            assert owner.fields <= 28
            [order] = (await rest(page, "/orders"))["data"]
            assert (order["status"], order["is_test"]) == ("paid", True)
            [product] = (await rest(page, "/products"))["data"]
            assert [each["stock"] for each in product["variants"]] == [5] * 9
            await connect_model(page, llm)
            await try_persona(page, llm)
            await link_phone(page, waha)
            await alert_by_whatsapp(page)
            await alert_by_push(page, push)
            # the refused key, and the one request for her password
            assert [each for each in troubles if "422" not in each and "403" not in each] == []
            assert sum(each.startswith("403 ") for each in troubles) == 1, troubles

            assert (await page.request.get(link)).status == 404
            again = ai_platform("setup-link", "--data-dir", str(tmp_path))
            assert (await page.request.get(again.stdout.strip())).status == 200
        audit = ai_platform("audit", "--data-dir", str(tmp_path))
        assert audit.returncode == 0, audit.stdout
