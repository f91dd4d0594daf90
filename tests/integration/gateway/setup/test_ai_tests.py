"""Keeping a shop's AI tests, over REST and in the console. No worker plays them here."""

import re
from datetime import timedelta
from functools import partial

import pytest
import pytest_asyncio

from commerce_agent.application.services.ai_tests.ai_test_service import AiTestService
from commerce_agent.application.services.customers.merge import merge_customers
from commerce_agent.domain.entities.ai_test import Ending
from commerce_agent.infrastructure.persistence.ai_tests import MAX_RUNS
from commerce_agent.infrastructure.persistence.catalogue.queries import SqlProductQueries
from commerce_agent.infrastructure.persistence.conversations.queries import SqlConversationQueries
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from gateway.application.services.llm.configs import LLMConfigs
from llm_worker.application.probe import ProbeOutcome
from shared.kernel.clock import utc_now
from shared.persistence.database import open_database
from tests.support import rows
from tests.support.commerce.ai_tests import PRODUCTS
from tests.support.gateway.app import a_key, a_member, is_problem
from tests.support.gateway.console import INDONESIAN, text_of
from tests.support.gateway.console import owner as owner

PAGE = "/console/ai/tests"


@pytest_asyncio.fixture(loop_scope="session")
async def api(http, gateway_db, shop):
    key = await a_key(gateway_db, shop)

    async def call(method, path, body=None, headers=key):
        url = f"/v1/crm/tenants/{shop.slug}{path}"
        return await http.request(method, url, json=body, headers=headers)

    return call


@pytest_asyncio.fixture(loop_scope="session")
async def chat(gateway_db, shop):
    """A visit of last week, and today's of two turns. Returns the chat and its replies."""
    chat = await rows.a_conversation(gateway_db, shop.id, shop.channel_id)
    replies = []
    for minutes, texts in ((9000, ["lama"]), (9, ["halo", "ada wifi?"]), (5, ["parkir?"])):
        at = utc_now() - timedelta(minutes=minutes)
        for text in texts:
            at += timedelta(seconds=5)
            await rows.an_inbound(gateway_db, chat, body=text, sent_at=at, received_at=at)
        sent = {
            "state": "sent",
            "queued": False,
            "answers": [],
            "created_at": at + timedelta(seconds=5),
        }
        replies.append(await rows.a_send(gateway_db, chat, body=f"Soal {text}", **sent))
    return chat, replies


async def listed(api, **options):
    return (await api("GET", "/ai/tests", **options)).json()["data"]


@pytest.mark.quick
async def test_starters_follow_the_catalogue_and_a_deleted_one_stays_deleted(api, gateway_db, shop):
    assert await listed(api) == []
    for product in PRODUCTS:
        await api("POST", "/products", product)
    tests = await listed(api)
    assert len(tests) == 11
    assert tests[1]["expected"]["words"] == "Menyebut harga Rp25.000."
    assert tests[3]["messages"] == ["Mau pesan Matcha satu."]

    assert (await api("DELETE", f"/ai/tests/{tests[0]['id']}")).status_code == 204
    restock = "UPDATE variants SET price = 26000, on_hand = 5 WHERE tenant_id = $1"
    await gateway_db.execute(restock, shop.id)
    await gateway_db.execute("UPDATE tenants SET language = 'en' WHERE id = $1", shop.id)

    now = await listed(api)
    assert [each["id"] for each in now] == [each["id"] for each in tests[1:3] + tests[4:]]
    assert now[0]["expected"]["words"].endswith(("26,000.", "26.000."))
    assert now[0]["messages"] == ["How much is Kopi Susu?"]


async def test_starters_name_goods_by_weight_in_whole_units(api, http, owner, gateway_db, shop):
    await api("POST", "/products", PRODUCTS[0])
    weigh = "UPDATE variants SET unit = 'kg', steps_per_unit = 4, on_hand = 40 WHERE tenant_id = $1"
    await gateway_db.execute(weigh, shop.id)

    tests = await listed(api)

    assert tests[1]["expected"]["words"] == "Menyebut harga Rp100.000."
    [ordering] = [test for test in tests if test["expected"]["lines"]]
    [(sku, steps)] = ordering["expected"]["lines"].items()
    assert steps == 4
    assert "1 kg Kopi Susu" in ordering["messages"][0]
    assert f"1 kg × {sku}." in (await http.get(PAGE, headers=owner)).text


async def test_bad_tests_and_runs_are_refused(api, chat):
    is_problem(await api("POST", "/ai/tests", {"messages": ["hai"]}), 422, "incomplete_ai_test")
    is_problem(await api("POST", "/ai/tests", {"expectation": "x"}), 422, "incomplete_ai_test")
    for body in (
        {"messages": [" "], "expectation": "x"},
        {"messages": ["hai"], "conversation_id": str(chat[0].id)},
    ):
        assert (await api("POST", "/ai/tests", body)).status_code == 422
    assert (await api("POST", "/ai/test-runs", {"model": "none"})).status_code == 404
    assert (await api("POST", "/ai/test-runs", {"instructions": ["x" * 999]})).status_code == 422
    assert await listed(api) == []
    assert (await api("POST", "/ai/test-runs")).json()["status"] == "completed"


async def test_a_chat_gives_its_last_visit_and_she_edits_what_it_expects(http, api, chat, owner):
    dialog = await http.post(f"{PAGE}/of-chat/{chat[0].id}", headers=owner | INDONESIAN)
    assert "Soal parkir?" in dialog.text
    [test] = await listed(api)
    assert test["messages"] == ["halo\nada wifi?", "parkir?"]

    form = {"words": "Parkir gratis", "order_placed": "", "handed_over": "False"}
    await http.post(f"{PAGE}/{test['id']}", data=form, headers=owner)
    assert (await http.post(f"{PAGE}/{test['id']}", headers=owner)).status_code == 422

    expected = (await listed(api))[0]["expected"]
    assert (expected["words"], expected["order_placed"]) == ("Parkir gratis", None)
    assert expected["handed_over"] is False


async def test_a_test_ends_at_a_message_and_follows_its_customer(api, chat, gateway_db, shop):
    conversation, replies = chat
    kept = await rows.a_conversation(gateway_db, shop.id, shop.channel_id, address="6281999@c.us")
    async with open_database(gateway_db.settings) as database:
        uow = partial(SqlUnitOfWork, database)
        service = AiTestService(uow, SqlConversationQueries(database), SqlProductQueries(database))
        test = await service.add_from_chat(
            shop.id, conversation.id, up_to=replies[1], expected=Ending(words="Ada")
        )
        async with uow(shop.id) as work:
            both = [await work.customers.get(each.customer_id) for each in (kept, conversation)]
            await merge_customers(work, *both)
            await work.commit()
    assert test.messages == ("halo\nada wifi?",)
    assert (await listed(api))[0]["conversation_id"] == str(kept.id)
    run = (await api("POST", "/ai/test-runs")).json()

    assert (await api("DELETE", f"/customers/{kept.customer_id}")).is_success

    assert await listed(api) == []
    assert (await api("GET", f"/ai/test-runs/{run['id']}")).json()["results"] == []


async def test_a_test_does_not_show_a_hidden_chat(api, chat, gateway_db, shop):
    await api("POST", "/ai/tests", {"conversation_id": str(chat[0].id)})
    run = f"/ai/test-runs/{(await api('POST', '/ai/test-runs')).json()['id']}"
    _, limited = await a_member(gateway_db, shop, "agent", sees="own")

    assert len((await api("GET", run)).json()["results"]) == 1
    assert await listed(api, headers=limited) == []
    assert (await api("GET", run, headers=limited)).json()["results"] == []
    assert (await api("POST", "/ai/test-runs", headers=limited)).status_code == 403
    no_chats = await a_key(gateway_db, shop, "tenant:write")
    assert (await api("POST", "/ai/test-runs", headers=no_chats)).status_code == 403


async def decide(http, owner, action):
    [url] = re.findall(rf'hx-post="({PAGE}/runs/[^"]+/{action})"', await text_of(http, PAGE, owner))
    assert (await http.post(url, headers=owner)).is_success
    assert "Not saved yet" not in await text_of(http, PAGE, owner)


async def test_a_tried_persona_is_saved_only_when_she_says_so(http, api, owner):
    form = {"persona": "Kamu Sari.", "instructions": "Tanpa emoji"}
    tried = await http.post("/console/ai/try", data=form, headers=owner)
    assert tried.headers["hx-redirect"] == PAGE
    assert (await api("GET", "/ai/behaviour")).json()["persona"] == ""

    await decide(http, owner, "save")

    saved = (await api("GET", "/ai/behaviour")).json()
    assert (saved["persona"], saved["instructions"]) == ("Kamu Sari.", ["Tanpa emoji"])


async def test_a_trial_is_her_own_and_never_overwrites_later_changes(http, api, chat, owner):
    await api("POST", "/ai/tests", {"conversation_id": str(chat[0].id)})
    operators = (await api("POST", "/ai/test-runs", {"persona": "Budi"})).json()
    assert "Not saved yet" not in await text_of(http, PAGE, owner)
    await http.post("/console/ai/try", data={"instructions": "Tanpa emoji"}, headers=owner)
    for _ in range(MAX_RUNS):
        await api("POST", "/ai/test-runs", {"persona": "Budi"})
    assert (await api("GET", f"/ai/test-runs/{operators['id']}")).is_success
    [save] = re.findall(rf'"({PAGE}/runs/[^"]+/save)"', await text_of(http, PAGE, owner))

    await api("PUT", "/ai/behaviour", {"instructions": ["Panggil Kak."]})

    assert "Not saved yet" not in await text_of(http, PAGE, owner)
    assert (await http.post(save, headers=owner)).status_code == 404
    assert (await api("GET", "/ai/behaviour")).json()["instructions"] == ["Panggil Kak."]


async def test_another_model_waits_for_her_decision(
    http, api, owner, gateway_db, shop, monkeypatch
):
    async def passes(_self, _tenant, config):
        return ProbeOutcome(config=config, ok=True)

    async def connect(model):
        form = {"provider": "openai", "api_key": "sk-key", "model": model}
        return (await http.post("/console/ai/model", data=form, headers=owner)).headers

    async def models():
        query = """SELECT model, c.name = t.llm_config_name FROM llm_configs c
                   JOIN tenants t ON t.id = c.tenant_id WHERE t.id = $1 AND c.active"""
        return dict(map(tuple, await gateway_db.fetch(query, shop.id)))

    monkeypatch.setattr(LLMConfigs, "test", passes)
    await api("POST", "/products", PRODUCTS[0])
    for _first_model_then_new_key in range(2):
        assert "hx-redirect" not in await connect("gpt-5.4-mini")

    await connect("abandoned")
    assert (await connect("gpt-5.4"))["hx-redirect"] == PAGE
    assert await models() == {"gpt-5.4-mini": True, "gpt-5.4": False}
    assert re.search(r"A run costs about Rp[\d.]+", await text_of(http, PAGE, owner))
    await decide(http, owner, "discard")
    assert await models() == {"gpt-5.4-mini": True}

    await connect("gpt-5.4")
    await decide(http, owner, "save")
    assert await models() == {"gpt-5.4": True}


async def test_expected_lines_are_whole_and_can_be_sent_back_with_their_decimals(api):
    lines = {"lines": {"GULA": 3, "KOPI": 2}, "exact_lines": {"GULA": 2.5}}
    body = {"messages": ["gula seperempat, kopi 2"]} | lines

    saved = (await api("POST", "/ai/tests", body)).json()["expected"]
    changed = (await api("POST", "/ai/tests", body | {"lines": {"GULA": 5}})).json()["expected"]

    assert lines.items() <= saved.items()
    assert (changed["lines"], "exact_lines" in changed) == ({"GULA": 5}, False)
