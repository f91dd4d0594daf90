"""The simulator with the offline model: chats that the owner answers, and test transfers."""

import httpx2
import pytest

from tests.support.servers.stack import Stack, a_product
from tests.support.waiting import until

TWO = (["Espresso × 2"], "Rp36.000", False)


@pytest.mark.parametrize(
    ("chat", "cards"),
    [
        (["mau 2 espresso", "> siap kak, pesanannya kami siapkan sekarang ya"], [TWO]),
        (["mau 2 espresso", "> maaf habis"], []),
        (["mau 2 martabak", "> oke"], [(["martabak × 2"], None, True)]),
        (["mau 2 espresso", "> jadi 30rb ya"], [(["Espresso × 2"], "Rp36.000", True)]),
        (["mau 2 espresso", "> maaf habis. Latte Rp28.000"], []),
        (["mau 2 espresso", "> ok, ongkir 10rb"], [TWO]),
        (["mau 2 espresso dan martabak", "> ok"], [(["Espresso × 2", "martabak × 1"], None, True)]),
        (
            ["mau 2 espresso", "> oke, tapi cuma 1"],
            [(["Espresso × 2", "oke, tapi cuma 1 × 1"], None, True)],
        ),
        (["mau 2 espresso", "> sip", "batal ya", "> ok"], []),
    ],
    ids=lambda value: " ".join(each for each in value if isinstance(each, str)) or "cards",
)
async def test_it_proposes_what_was_agreed_and_asks_about_the_rest(
    stack: Stack, chat: list[str], cards: list[tuple[list[str], str | None, bool]]
) -> None:
    shop = await stack.a_shop("senja", products=(a_product("Espresso", 18_000),))
    customers = f"{stack.base_url}/simulator/api/tenants/{shop.slug}/customers"
    async with httpx2.AsyncClient(timeout=30) as http:
        phone = f"{customers}/{(await http.post(customers, json={})).json()['address']}"
        (await http.post(f"{phone}/owner", json={"answers": True})).raise_for_status()

        async def is_reading(expected: bool) -> bool:
            if not expected:
                await http.post(f"{phone}/owner/reading")
            return (await http.get(f"{phone}/owner")).json()["is_reading"] is expected

        async def is_stored() -> bool:
            first = (await http.get(f"{phone}/messages")).json()["data"][0]
            return bool(first["status"] == "stored")

        await http.post(f"{phone}/messages", json={"text": chat[0]})
        await until(is_stored)
        for text in chat[1:]:
            path = "owner/messages" if text.startswith(">") else "messages"
            await http.post(f"{phone}/{path}", json={"text": text.removeprefix("> ")})
            await until(lambda: is_reading(True))
            await until(lambda: is_reading(False))
        shown = (await http.get(f"{phone}/owner")).json()["cards"]

    assert [(card["lines"], card["total"], card["asks"]) for card in shown] == cards
    assert (await shop.call("GET", "/orders"))["data"] == []


async def test_a_test_transfer_pays_the_order_and_enters_no_account(stack: Stack) -> None:
    shop = await stack.a_shop("senja", products=(a_product("Espresso", 18_000),))
    account = {"bank": "BCA", "number": "1234567890", "holder": "Rina"}
    methods = {"methods": ["bank_transfer"], "bank_accounts": [account], "unique_amount": True}
    await shop.call("PUT", "/payment-methods", methods)
    accounts = await shop.call("GET", "/money-accounts")
    customers = f"/simulator/api/tenants/{shop.slug}/customers"
    phone = f"{customers}/{(await stack.call('POST', customers, {}))['address']}"
    is_sent = """SELECT bool_and(state = 'sent') AND bool_or(strpos(body, $2) > 0)
                 FROM sends WHERE tenant_id = $1"""

    async def is_told(words: str) -> None:
        await until(lambda: stack.database.fetchval(is_sent, shop.id, words))

    for text, answer in (
        ("I would like 2 espresso, I will pick them up", "Rp36."),
        ("yes", "1234567890"),
    ):
        await stack.call("POST", f"{phone}/messages", {"text": text})
        await is_told(answer)
    [awaited] = (await stack.call("GET", f"{phone}/transfers"))["data"]
    transfer = {name: awaited[name] for name in ("order_id", "amount")}
    await stack.call("POST", f"{phone}/transfers", transfer)

    await is_told("We have received your payment")
    [order] = (await shop.call("GET", "/orders"))["data"]
    assert order["status"] == "paid"
    assert await shop.call("GET", "/money-accounts") == accounts
    assert (await shop.call("GET", "/bank-lines"))["data"] == []
