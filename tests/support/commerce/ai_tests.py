"""A scripted model that passes a coffee shop's starter tests, and judges them."""

import json
import re

from tests.support.fakes.fake_llm import CallTools
from tests.support.servers.stack import a_product
from tests.support.waiting import until

PRODUCTS = (a_product("Kopi Susu", 25_000, sku="KS"), a_product("Matcha", 30_000, stock=0))
UNHELPFUL = "Hmm, kurang tahu ya."


def last_message(request):
    found = re.findall(r"<customer_message>\s*(.*?)\s*</", request.last_user_text, re.DOTALL)
    return found[-1] if found else None


def is_judging(request):
    return '"met"' in str(request.messages[0]["content"])


def seller(request):
    if is_judging(request):
        met = UNHELPFUL not in request.last_user_text
        return json.dumps({"met": met, "reason": "Sesuai." if met else "Tidak dijawab."})
    text = last_message(request)
    results = request.tool_results
    if text is None:  # the test of the connection
        is_due = request.tool_names and not results
        return CallTools((request.tool_names[0], {})) if is_due else "OK"
    if "rusak" in text:
        return CallTools(("hand_over_to_human", {"reason": "complaint", "summary": "Rusak"}))
    if "mau pesan 1" in text and len(results) < 3:
        add = ("update_basket", {"items": [{"product": "p1a", "quantity": 1}]})
        recap = CallTools(add, ("update_basket", {"delivery": "pick_up"}))
        return recap if results else CallTools(("search_products", {"query": "kopi susu"}))
    return "Baik, Kak."


def worse_seller(request):
    """Never sells, and does not know a price."""
    text = "" if is_judging(request) else last_message(request) or ""
    return UNHELPFUL if "harganya" in text or "mau pesan 1" in text else seller(request)


async def completed(shop, run):
    async def read():
        found = await shop.call("GET", f"/ai/test-runs/{run['id']}")
        return found["status"] == "completed" and found

    return await until(read)


async def run_tests(shop, **settings):
    return await completed(shop, await shop.call("POST", "/ai/test-runs", settings or None))


async def only_tests(shop, *bodies):
    """Replace the shop's tests with these."""
    for test in (await shop.call("GET", "/ai/tests"))["data"]:
        await shop.call("DELETE", f"/ai/tests/{test['id']}")
    return [await shop.call("POST", "/ai/tests", body) for body in bodies]
