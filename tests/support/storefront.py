"""A visitor of the public catalogue: a dress to look at, and the steps in a browser."""

from collections.abc import Sequence
from typing import Any
from urllib.parse import parse_qs, urlsplit

from playwright.async_api import Page

ORDER_BUTTON = "Pesan lewat WhatsApp"


def rupiah(amount: int) -> dict[str, Any]:
    return {"amount": amount, "currency": "IDR"}


def a_dress() -> dict[str, Any]:
    """The REST body of a dress in two colours and three sizes. Sage / L is sold out."""
    colours = ["Navy", "Sage"]
    sizes = ["S", "M", "L"]
    return {
        "name": "Gamis Aisyah",
        "category": "Gamis",
        "description": "Katun <b>adem</b>, tidak menerawang.",
        "axes": [{"name": "Warna", "values": colours}, {"name": "Ukuran", "values": sizes}],
        "variants": [
            {
                "sku": f"GA-{colour}-{size}",
                "name": f"{colour} / {size}",
                "attributes": {"Warna": colour, "Ukuran": size},
                "price": rupiah(195_000 if size == "L" else 185_000),
                "cost": rupiah(91_234),
                "quantity_prices": [{"min_quantity": 6, "price": rupiah(160_000)}],
                "stock": 0 if (colour, size) == ("Sage", "L") else 7351,
            }
            for colour in colours
            for size in sizes
        ],
    }


def a_fish() -> dict[str, Any]:
    """The REST body of fish at Rp40.000/kg, or in a box of 5 kg, with exactly two sauces."""
    loose = {
        "sku": "NILA",
        "name": "Kiloan",
        "price": rupiah(2_000),
        "unit": {"name": "kg", "steps": 20},
        "quantity_prices": [{"min_quantity": 40, "price": rupiah(1_900)}],
        "stock": 400,
    }
    box = {
        "sku": "NILA-BOX",
        "name": "Box",
        "price": rupiah(180_000),
        "unit": {"name": "box"},
        "pack": {"sku": "NILA", "count": 100},
    }
    sauces = [{"name": "Kuning", "surcharge": rupiah(4_000)}, {"name": "Kecap"}]
    groups = [{"name": "Bumbu", "exactly": 2, "choices": sauces}]
    return {"name": "Nila", "variants": [loose, box], "option_groups": groups}


async def add_to_basket(
    page: Page, product: str, choices: Sequence[str], quantity: int = 1
) -> None:
    """From an Indonesian shop's list of products, put one into the basket."""
    await page.get_by_role("link", name=product).click()
    for choice in choices:
        await page.get_by_role("radio", name=choice, exact=True).check()
    await page.get_by_role("spinbutton").fill(str(quantity))
    await page.get_by_role("button", name="Tambah ke keranjang").click()


async def order_message(page: Page) -> str:
    """Return the message that the basket's button would open WhatsApp with."""
    url = await page.get_by_role("link", name=ORDER_BUTTON).get_attribute("href")
    return parse_qs(urlsplit(url or "").query)["text"][0]


async def order_in_simulator(page: Page) -> None:
    """Tap the basket's button, and send the prepared message in the simulator that opens."""
    await page.get_by_role("link", name=ORDER_BUTTON).click()
    await page.locator("#send:enabled").click()
