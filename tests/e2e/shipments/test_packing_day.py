"""Paid orders are shipped on a phone, with booked couriers or with scanned tracking numbers."""

from io import BytesIO

import pytest
import zxingcpp
from PIL import Image
from playwright.async_api import Browser, Locator, expect

from tests.support.browser import looking
from tests.support.console import PHONE, page_problems, sign_in
from tests.support.fakes.fake_biteship import PICK_UP_FROM
from tests.support.gateway.packing import PackingShop
from tests.support.servers.stack import Stack

pytestmark = pytest.mark.browser

ACCOUNT = {"provider": "sandbox", "origin_postal_code": "40111", "couriers": ["jne"]}
COUNT_PRINTS = "window.prints = 0; window.print = () => { window.prints += 1; };"


async def test_several_orders_ship_with_couriers_and_labels_in_ten_taps(
    stack: Stack, browser: Browser
) -> None:
    shop = await stack.a_shop("butik")
    clothes = await PackingShop(shop.call).open()
    orders = [await clothes.paid(name=f"Sari {number}") for number in range(3)]
    latecomer = await clothes.placed()
    await shop.call("PUT", "/courier-account", ACCOUNT | PICK_UP_FROM)
    email = await stack.hire(shop.id, name="Dewi")
    taps = []

    async def tap(control: Locator) -> None:
        taps.append(control)
        await control.tap()

    phone = {"viewport": PHONE, "has_touch": True}
    async with looking(browser, f"{stack.base_url}/console", **phone) as (page, troubles):
        await page.add_init_script(COUNT_PRINTS)
        await sign_in(page, email)
        rows = page.locator("#packing-rows tbody tr")

        await tap(page.get_by_role("link", name="Orders"))
        await tap(page.get_by_role("link", name="To send"))
        await tap(page.get_by_label("Select all"))
        await expect(page.locator("#ticked")).to_have_text("3 selected")
        await tap(page.get_by_role("button", name="Book couriers"))
        await tap(page.get_by_role("button", name="Book 3 now"))
        await expect(rows.filter(has_text="DEMO")).to_have_count(3)

        receipt = {"method": "bank_transfer", "amount": latecomer["total"]}
        await shop.call("POST", f"/orders/{latecomer['id']}/record-payment", receipt)
        await expect(rows).to_have_count(4)
        await expect(page.locator("#ticked")).to_have_text("3 selected")
        assert await page_problems(page) == []
        await page.goto(f"{page.url}?group=ready")  # as the way back from the pick list does

        await tap(page.get_by_role("button", name="Print labels"))
        await tap(page.get_by_role("button", name="Print"))
        labels = await page.locator("article.label").all_inner_texts()
        assert await page.evaluate("window.prints") == 1

        await tap(page.get_by_role("link", name="Back"))
        await tap(page.get_by_role("button", name="Mark as shipped"))
        await tap(page.locator("#confirm").get_by_role("button", name="Mark as shipped"))
        await expect(rows).to_have_count(1)
        assert troubles == []

    assert len(taps) <= 10
    shipped = [await clothes.order(each) for each in orders]
    assert {each["status"] for each in shipped} == {"shipped"}
    assert len({each["tracking"] for each in shipped}) == 3
    for order, label in zip(shipped, labels, strict=True):
        assert order["tracking"].removeprefix("JNE ") in label
    assert (await clothes.order(latecomer))["status"] == "paid"


def a_photo_of(text: str) -> bytes:
    bars = zxingcpp.create_barcode(text, zxingcpp.BarcodeFormat.Code128).to_image(scale=8)
    label = Image.frombytes("L", bars.shape[::-1], memoryview(bars).tobytes())
    photo = Image.new("RGB", (3000, 4000), "tan")
    file = BytesIO()
    photo.paste(label.rotate(5, Image.Resampling.BICUBIC, True, fillcolor=255), (700, 1500))
    photo.save(file, "JPEG", quality=95)
    return file.getvalue()


async def test_tracking_numbers_come_from_the_camera_and_from_a_file(
    stack: Stack, browser: Browser
) -> None:
    shop = await stack.a_shop("butik")
    clothes = await PackingShop(shop.call).open()
    orders = [await clothes.paid(name=name) for name in ("Sari", "Ani", "Tia")]
    email = await stack.hire(shop.id, name="Dewi")
    phone = {"viewport": PHONE, "has_touch": True}
    photo = {"name": "a.jpg", "mimeType": "image/jpeg", "buffer": a_photo_of("JP0000000001")}
    csv = f"Pesanan,Paket\n{orders[2]['number']},JP0000000003".encode()
    detectors = ("undefined", "class { detect = async () => [{ rawValue: 'JP0000000002' }] }")

    async with looking(browser, f"{stack.base_url}/console", **phone) as (page, troubles):
        await sign_in(page, email)
        await page.goto(f"{stack.base_url}/console/packing")
        for order in orders[:2]:
            await page.get_by_label(order["number"]).tap()
        await page.get_by_role("button", name="Enter tracking numbers").tap()
        await expect(page.locator(".parcel")).to_have_count(2)
        for row, detector in enumerate(detectors):
            await page.evaluate(f"() => {{ window.BarcodeDetector = {detector}; }}")
            async with page.expect_file_chooser() as camera:
                await page.get_by_label("Scan the barcode").nth(row).tap()
            await (await camera.value).set_files(photo)
            field = page.get_by_label(orders[row]["number"])
            await expect(field).to_have_value(f"JP000000000{row + 1}")
        assert await page_problems(page) == []
        await page.get_by_role("button", name="Save and mark as shipped").tap()
        await expect(page.locator("#parcels")).to_have_text("Rows saved: 2 of 2.")

        await page.get_by_text("Paste a list or use a file").tap()
        file = {"name": "a.csv", "mimeType": "text/csv", "buffer": csv}
        await page.get_by_label("From a file").set_input_files(file)
        await page.get_by_role("button", name="Check the file").tap()
        await page.locator("[name=column-1]").select_option("tracking")
        await page.get_by_role("button", name="Check the file").tap()
        await page.get_by_role("button", name="Save and mark as shipped").tap()
        await expect(page.locator("#tracking-list")).to_contain_text("Rows saved: 1 of 1.")
        assert troubles == []

    tracking = [(await clothes.order(each))["tracking"] for each in orders]
    assert tracking == ["JP0000000001", "JP0000000002", "JP0000000003"]
