"""An owner's steps on the console's product pages, in a browser."""

from io import BytesIO

from PIL import Image
from playwright.async_api import Page, expect

from tests.support.browser import a_file

DRESS = "Gamis Aisyah"


def a_photo(colour: str) -> bytes:
    file = BytesIO()
    Image.new("RGB", (300, 400), colour).save(file, "JPEG")
    return file.getvalue()


async def fill_in_a_dress(page: Page, base_url: str) -> None:
    """Type `DRESS` in Hitam, Navy and Maroon and in S, M and L, in seven fields and three photos.

    Each variant has 5 in stock and costs Rp185.000, but Maroon Rp195.000, and Navy / L has 2.
    It works in either language.
    """
    await page.goto(f"{base_url}/console/products/new")
    await page.locator("[name=name]").fill(DRESS)
    await page.locator("[name=price]").fill("185.000")
    await page.locator("[name=stock]").fill("5")
    await page.locator("[name=values-0]").fill("Hitam, Navy, Maroon")
    rows = page.locator(".sheet-row")
    for row, colour in enumerate(("black", "navy", "maroon")):
        photo = a_file(f"{colour}.jpg", a_photo(colour))
        await rows.nth(row).locator("[type=file]").set_input_files(photo)
        await expect(rows.nth(row).locator("img")).to_be_visible()
    await page.locator("[name=values-1]").fill("S, M, L")
    await expect(page.locator("[id^=cell-]")).to_have_count(9)
    await rows.nth(2).locator("[data-sheet=price]").first.fill("195.000")
    await rows.nth(1).locator("[data-sheet=stock]").last.fill("2")


async def make_a_dress(page: Page, base_url: str) -> None:
    """Save the dress of `fill_in_a_dress`, which ends on the list of products."""
    await fill_in_a_dress(page, base_url)
    await page.locator("main [type=submit]").click()
    await page.locator(".product-name", has_text=DRESS).wait_for()
