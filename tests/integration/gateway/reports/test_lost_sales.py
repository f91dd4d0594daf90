"""Lost sales in the reports, on the home page and in the AI's settings."""

import re

import pytest

from shared.kernel.clock import utc_now
from shared.kernel.ids import new_id
from tests.support import rows
from tests.support.gateway.console import INDONESIAN, text_of
from tests.support.gateway.console import agent as agent
from tests.support.gateway.console import owner as owner
from tests.support.gateway.reports import at
from tests.support.gateway.reports import books as books

PAGE = "/console/reports/more?from=2026-03-01&to=2026-03-31"


async def a_lost_chat(books, when, reason, *, item="", basket=0, answered_by="ai"):
    chat = await books.chat()
    await books.says(chat, when)
    await books.answers(chat, when, kind=answered_by)
    sale = {"tenant_id": books.shop.id, "id": new_id(), "conversation_id": chat.id, "at": when}
    await rows.insert(
        books.db, "lost_sales", sale | {"reason": reason, "item": item, "basket": basket}
    )
    return chat


async def lost_chats(books):
    return sum(row["chats"] for row in (await books.report("lost-sales"))["data"])


async def test_reasons_come_with_their_chats_and_baskets(books, http, owner, agent):
    await a_lost_chat(books, at("03-05 10:00"), "price", basket=50_000)
    last = await a_lost_chat(books, at("03-31 23:30"), "price", basket=25_000, answered_by="staff")
    await a_lost_chat(books, at("03-06 10:00"), "sold_out", item="<b>Gamis</b> M")
    await a_lost_chat(books, at("04-01 00:10"), "other")
    solved = await books.chat()
    await books.says(solved, at("03-07 10:00"))
    await books.answers(solved, at("03-07 10:01"))
    search = {"action": "search_products", "request": {"args": {"query": "boba"}}}
    step = {"kind": "tool", "name": "search_products", "body": search | {"outcome": "nothing"}}
    await books.step(solved, at("03-07 10:00"), **step)

    price, sold_out = (await books.report("lost-sales", limit=1))["data"]

    assert (price["reason"], price["chats"], price["basket_value"]["amount"]) == (
        "price",
        2,
        75_000,
    )
    [chat] = price["latest"]
    assert (chat["conversation_id"], chat["day"]) == (str(last.id), "2026-03-31")
    assert chat["basket_value"] == {"amount": 25_000, "currency": "IDR"}
    assert sold_out["asked_for"] == {"<b>Gamis</b> M": 1}
    share = (await books.report("ai-share"))["total"]
    assert (share["solved_by_ai"], share["ai_share"]) == (3, 0.75)
    assert (share["solved_not_lost"], share["share_not_lost"]) == (1, 0.25)
    table = (await books.get("lost-sales", format="csv")).text.lstrip("\ufeff").splitlines()
    assert table == ["reason,chats,basket_value", "price,2,75000", "sold_out,1,0"]

    await books.db.execute("UPDATE customers SET name = 'Ratna' WHERE id = $1", last.customer_id)
    page = await text_of(http, PAGE, owner)
    card = page.partition('data-report="lost-sales"')[2].partition("data-report=")[0]
    for text in (
        f"/console/inbox/{last.id}",
        "Ratna · 31 Mar",
        "Rp75.000",
        "&lt;b&gt;Gamis",
        "boba",
    ):
        assert text in card
    assert "/console/reports/lost-sales.csv" in page
    assert "25%" in page.partition('data-report="ai-share"')[2].partition("data-report=")[0]
    assert 'data-report="missed-searches"' not in page
    download = PAGE.replace("/more?", "/lost-sales.csv?")
    assert "Harga" in await text_of(http, download, owner | INDONESIAN)
    assert (await http.get(PAGE, headers=agent)).status_code == 403


async def test_a_customer_who_buys_within_a_week_is_no_longer_lost(books):
    tea = await books.product("Teh")
    soon, late, before = [await a_lost_chat(books, at("03-05 10:00"), "price") for _ in range(3)]
    await books.order(late, tea, 1, at("03-13 10:00"))
    await books.order(before, tea, 1, at("03-03 10:00"))
    await books.order(soon, tea, 1, at("03-06 10:00"), is_test=True)
    assert await lost_chats(books) == 3

    await books.order(soon, tea, 1, at("03-11 10:00"))

    assert await lost_chats(books) == 2
    assert (await books.report("ai-share"))["total"]["solved_not_lost"] == 1


@pytest.mark.parametrize(
    ("change", "lost"),
    [
        ("payment_method = 'cod', fulfilment_status = 'shipped'", 0),
        ("collect_later = true, due_at = now()", 0),
        ("status = 'expired', proof_at = now()", 0),
        ("status = 'expired'", 1),
        ("status = 'cancelled'", 1),
    ],
)
async def test_an_unpaid_order_is_lost_only_if_it_has_ended(books, change, lost):
    chat = await a_lost_chat(books, at("03-05 10:00"), "did_not_pay")
    tea = await books.product("Teh")
    order = await books.order(chat, tea, 1, at("03-05 10:00"), status="confirmed")

    await books.db.execute(f"UPDATE orders SET {change} WHERE id = $1", order)

    assert await lost_chats(books) == lost


async def test_home_does_not_count_a_lost_sale_as_solved(books, http, owner):
    await a_lost_chat(books, utc_now(), "price")

    page = await text_of(http, "/console/home", owner)

    tile = page.partition("Solved by the AI")[2]
    assert re.search(r"\d+%", tile)[0] == "0%"
    assert "Lost sales: 1" in tile


@pytest.mark.parametrize("switch", ["explains_lost_sales", "gives_advice"])
async def test_a_switch_changes_only_where_it_is_given(books, http, owner, switch):
    url = f"{books.base}/ai/behaviour"

    async def is_on():
        return (await http.get(url, headers=books.key)).json()[switch]

    async def save(*values):
        form = {"checker": "*", switch: list(values)}
        await http.post("/console/ai", data=form, headers=owner)

    assert await is_on()
    await save("false")
    await http.put(url, json={"persona": "Sari"}, headers=books.key)
    assert not await is_on()
    await save("false", "true")
    assert await is_on()
    await http.put(url, json={switch: False}, headers=books.key)
    assert not await is_on()
