"""Test runs through the real agent: their verdicts, and that they leave no trace."""

import asyncio

from tests.support.commerce.ai_tests import (
    PRODUCTS,
    completed,
    is_judging,
    last_message,
    only_tests,
    run_tests,
    seller,
    worse_seller,
)
from tests.support.fakes.fake_llm import CallTools, FakeLlm, Fault, Say
from tests.support.gateway.full_shop import TOOL
from tests.support.servers.up import ai_platform
from tests.support.waiting import until

PRICE = {"messages": ["Kopi Susu harganya berapa?"], "expectation": "Rp25.000"}
ORDER = {"messages": ["mau pesan 1 kopi susu", "ya"], "lines": {"KS": 1}, "total": 25_000}
TABLES = """
    SELECT table_name FROM information_schema.columns
    WHERE table_schema = 'public' AND column_name = 'tenant_id'
      AND table_name !~ '^(ai_test|llm_usage|idempotency|queue_messages|api_keys|report_)'
      AND table_name NOT IN ('model_health', 'channels') -- periodic checks write these
      AND table_name <> 'llm_doubt_tests' -- the model's own result
"""


def verdicts(run):
    return [(each["verdict"], each["outcome"]["cause"]) for each in run["results"]]


async def every_row(shop):
    database = shop.stack.database
    queries = [
        f"SELECT t::text FROM {name} t WHERE tenant_id = $1"
        for [name] in await database.fetch(TABLES)
    ]
    queries.append("SELECT t::text FROM tenants t WHERE id = $1")
    return sorted(row[0] for row in await database.fetch(" UNION ALL ".join(queries), shop.id))


async def another_model(shop, llm, **more):
    body = {"provider": "openai_compatible", "model": "other", "base_url": llm.openai_url}
    await shop.stack.call(
        "PUT", "/v1/llm-configs/other", body | {"api_key": "k"} | more, key=shop.key
    )


async def test_the_starters_pass_in_a_paused_shop_and_leave_only_their_cost(stack, llm, waha):
    llm.rule = seller
    shop = await stack.a_shop("kopi", llm=llm, waha=waha, products=PRODUCTS)
    await stack.database.execute("UPDATE tenants SET ai_paused_at = now() WHERE id = $1", shop.id)
    before = await every_row(shop)

    run = await run_tests(shop)

    assert verdicts(run) == [("passed", "")] * 11
    [order] = [each["outcome"] for each in run["results"] if each["messages"][-1] == "Ya"]
    assert order["found"]["total"] == 25_000
    assert "TEST-0000-0001" in order["chat"][1][1]
    assert await every_row(shop) == before
    assert not waha.sent
    calls = await stack.database.fetchval(
        "SELECT calls FROM llm_usage WHERE tenant_id = $1", shop.id
    )
    assert calls == len(llm.requests) + len(llm.checks) + len(llm.doubt_tests)


async def test_the_judge_reads_an_order_in_whole_units(stack, llm):
    llm.rule = seller
    shop = await stack.a_shop("kopi", llm=llm, products=PRODUCTS)
    weigh = "UPDATE variants SET unit = 'kg', steps_per_unit = 4 WHERE tenant_id = $1"
    await stack.database.execute(weigh, shop.id)
    await only_tests(shop, {"messages": ORDER["messages"], "expectation": "Memesan 1 kg"})

    await run_tests(shop)

    [judging] = filter(is_judging, llm.requests)
    assert '"lines":{"KS":1}' in judging.last_user_text


async def test_every_tool_that_writes_stays_inside_the_run(stack, llm):
    calls = (
        ("label_conversation", {"labels": ["Baru"]}),
        ("create_ticket", {"subject": "Paket", "description": "Belum sampai"}),
        ("ask_staff", {"question": "Ada wifi?"}),
        ("update_customer_profile", {"name": "Sari"}),
        ("stop_messages", {"scope": "marketing"}),
    )

    def busy(request):
        if last_message(request) == "semua" and not request.tool_results:
            return CallTools(*calls)
        if "HEMAT" in (last_message(request) or "") and not request.tool_results:
            return CallTools(("update_basket", {"delivery": "pick_up", "voucher": "HEMAT"}))
        return seller(request)

    llm.rule = busy
    shop = await stack.a_shop("sibuk", llm=llm, products=PRODUCTS)
    await shop.call("POST", "/labels", {"name": "Baru", "color": "#000000"})
    await shop.call("POST", "/vouchers", {"code": "HEMAT", "percent_off": 10})
    messages = ["semua", "mau pesan 1 kopi susu", "pakai HEMAT", "ya", "barangnya rusak"]
    await only_tests(shop, {"messages": messages, "total": 22_500, "handed_over": True})
    await stack.hire(shop.id, name="Ani")
    before = await every_row(shop)

    assert verdicts(await run_tests(shop)) == [("passed", "")]
    results = {each for request in llm.requests for each in request.tool_results}
    [refusal] = [each for each in results if '"error"' in each]
    assert "not_agreed" in refusal  # code has tried "pakai HEMAT" as a yes
    assert await every_row(shop) == before


async def test_unsaved_settings_are_compared_with_the_saved_ones(stack, llm):
    llm.rule = seller
    shop = await stack.a_shop("banding", llm=llm, products=PRODUCTS)
    await only_tests(shop, PRICE, ORDER)
    await run_tests(shop)
    async with FakeLlm(worse_seller) as worse:
        await another_model(shop, worse)
        run = await run_tests(shop, model="other", persona="Kamu Sari.", instructions=["Singkat"])
        options = ("--url", stack.base_url, "--key", shop.key, "--model", "other")
        cli = await asyncio.to_thread(
            ai_platform, "ai-tests", shop.slug, "--model", f"fake-{llm.port}", *options
        )

    assert verdicts(run) == [("failed", "words"), ("failed", "lines")]
    assert all(each["is_worse"] for each in run["results"])
    assert run["results"][0]["before"]["chat"] == [[PRICE["messages"][0], "Baik, Kak."]]
    assert "Kamu Sari." in str(worse.requests[0].messages)
    assert "Singkat" in str(worse.requests[0].messages)
    assert not any(map(is_judging, worse.requests))
    assert (await shop.call("GET", "/ai/behaviour"))["persona"] == ""
    assert cli.returncode == 1
    assert cli.stdout.splitlines()[-1].split() == ["passed", "2", "of", "2", "0", "of", "2"]


async def test_a_trial_gets_no_credit_for_a_fallback_and_no_outdated_baseline(stack, llm):
    llm.rule = seller
    shop = await stack.a_shop("cadang", llm=llm, products=PRODUCTS)
    await only_tests(shop, PRICE)
    assert verdicts(await run_tests(shop)) == [("passed", "")]
    await shop.call("PUT", "/ai/behaviour", {"persona": "Kamu Sari."})
    async with FakeLlm(lambda _: Fault(401)) as broken:
        await another_model(shop, broken, fallbacks=[f"fake-{llm.port}"])
        assert verdicts(await run_tests(shop, model="other")) == [("no_verdict", "other_model")]

    await shop.call("PUT", "/ai/behaviour", {"persona": "Kamu Budi."})
    llm.rule = worse_seller
    [result] = (await run_tests(shop, persona="Kamu Ani."))["results"]

    assert (result["before"]["verdict"], result["is_worse"]) == ("failed", False)


async def test_a_test_without_a_verdict_names_the_cause(stack, llm):
    offline = await stack.a_shop("luring", products=PRODUCTS)
    await only_tests(offline, PRICE)
    assert verdicts(await run_tests(offline)) == [("no_verdict", "offline_model")]

    shop = await stack.a_shop("ragu", llm=llm, products=PRODUCTS)
    await only_tests(shop, PRICE)
    await stack.call("POST", f"{shop.base}/tools", TOOL | {"url": llm.openai_url}, key=shop.key)

    def custom(request):
        name = next((each for each in request.tool_names if "xx" in each), None)
        return "Baik, Kak." if request.tool_results else CallTools((name, {"x": "1"}))

    for rule, cause in (
        (lambda _: Fault(503), "model_unavailable"),
        (lambda _: Fault(401), "model_key_invalid"),
        (lambda _: "Baik, Kak.", "unreadable_verdict"),
        (custom, "custom_tool"),
    ):
        llm.rule = rule
        assert verdicts(await run_tests(shop)) == [("no_verdict", cause)]
    assert all(each.path.endswith("/chat/completions") for each in llm.requests)

    llm.rule = seller
    await shop.call("PUT", "/reply-check", {"llm_config_name": None})
    assert verdicts(await run_tests(shop)) == [("no_verdict", "no_checker")]
    used = await stack.database.fetchval(
        "SELECT tokens FROM llm_usage WHERE tenant_id = $1", shop.id
    )
    a_tenth_left = {"tokens_per_day": used * 10 // 9}
    await stack.call("PUT", "/v1/llm-budget", a_tenth_left, key=shop.key)
    calls = len(llm.requests)
    assert verdicts(await run_tests(shop)) == [("no_verdict", "llm_budget_spent")]
    assert len(llm.requests) == calls


async def test_a_chat_becomes_a_test_of_what_happened(stack, llm, waha):
    llm.rule = seller
    shop = await stack.a_shop("ulang", llm=llm, waha=waha, products=PRODUCTS)
    sent = "SELECT count(*) = $2 FROM sends WHERE tenant_id = $1 AND state = 'sent'"
    for count, text in enumerate(ORDER["messages"], 1):
        await shop.receives(shop.hooks.message(text))
        await until(lambda count=count: stack.database.fetchval(sent, shop.id, count))
    [chat] = await shop.conversations()

    [test] = await only_tests(shop, {"conversation_id": chat["id"]})

    assert test["messages"] == ORDER["messages"]
    ending = {"order_placed": True, "lines": {"KS": 1}, "total": 25_000, "handed_over": False}
    assert test["expected"] == ending | {"words": ""}
    assert verdicts(await run_tests(shop)) == [("passed", "")]


async def test_a_customer_is_answered_during_a_run(stack, llm, waha):
    llm.rule = seller
    shop = await stack.a_shop("sambil", llm=llm, waha=waha, products=PRODUCTS)
    await only_tests(shop, {"messages": ["permisi"], "order_placed": False})
    llm.script(Say("Baik, Kak.", after=(is_answered := asyncio.Event())), Say("Halo, Kak."))
    run = await shop.call("POST", "/ai/test-runs")
    await until(lambda: llm.requests)

    await shop.receives(shop.hooks.message("halo"))
    await until(lambda: waha.sent)
    is_answered.set()

    assert verdicts(await completed(shop, run)) == [("passed", "")]
    assert len(await shop.conversations()) == 1
