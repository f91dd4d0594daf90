"""Traces of failed turns, and correcting a reply, with the real agent and a scripted model."""

import asyncio
import json
from dataclasses import dataclass, field
from typing import Any

import pytest
import pytest_asyncio

from gateway.application.services.assistant import AssistantJobs, RealModelRequired
from tests.support.commerce.agent import ask
from tests.support.commerce.agent import gateways as gateways
from tests.support.commerce.agent import open_shop as open_shop
from tests.support.commerce.agent import provider as provider
from tests.support.fakes.scripted_model import ScriptedModel, asks, says
from tests.support.gateway.app import Shop, a_key, running, settings_for
from tests.support.gateway.console import INDONESIAN, console_member, field_errors

OLD = {"title": "Boleh bawa hewan?", "text": "Hewan dilarang masuk."}
RIGHT = "Boleh, asal di teras."


def look_up(query):
    return asks(("search_knowledge", {"query": query}))


@dataclass
class Cafe:
    env: Any
    http: Any
    model: ScriptedModel
    shop: Shop
    key: dict
    judgements: list = field(default_factory=list)
    judged: list = field(default_factory=list)

    async def rest(self, method, path, body=None, **headers):
        url = f"/v1/crm/tenants/{self.shop.id}{path}"
        return await self.http.request(method, url, json=body, headers=self.key | headers)

    async def get(self, path, **headers):
        return (await self.rest("GET", path, **headers)).json()

    async def turn(self, question, *responses):
        """Play one turn, and return the path of its last message below /conversations."""
        self.model.script(*(says(each) if isinstance(each, str) else each for each in responses))
        await ask(self.env, question)
        await self.env.all_sent()
        return await self.last()

    async def last(self):
        [send] = await self.env.db.fetch("SELECT * FROM sends ORDER BY id DESC LIMIT 1")
        return f"{send['conversation_id']}/messages/{send['id']}"

    async def correct(self, message, text=None, **judgement):
        self.judgements += [json.dumps(judgement)] if judgement else []
        body = None if text is None else {"text": text}
        return (await self.rest("POST", f"/conversations/{message}/correction", body)).json()

    async def entries(self):
        return [(each["title"], each["excerpt"]) for each in (await self.get("/knowledge"))["data"]]

    async def member(self, role="owner", **more):
        return (await console_member(self.env.db, self.shop, role, **more))[1]

    def prompt(self):
        return "\n".join(each.text for each in self.model.calls[-1])


@pytest_asyncio.fixture(loop_scope="session")
async def cafe(open_shop, test_database, monkeypatch):
    async def judge(_jobs, _shop, _chat, _task, data):
        cafe.judged.append(data)
        if not cafe.judgements:
            raise RealModelRequired
        return cafe.judgements.pop(0)

    monkeypatch.setattr(AssistantJobs, "run", judge)
    model = ScriptedModel()
    async with open_shop(model) as env, running(settings_for(test_database)) as http:
        shop = Shop(env.tenant, "", env.channel, "", b"")
        cafe = Cafe(env, http, model, shop, await a_key(test_database, shop))
        yield cafe


async def test_the_trace_says_what_each_call_did(cafe):
    calls = asks(
        ("confirm_order", {}),
        ("update_basket", {"items": [{"product": "p9", "quantity": 1}]}),
        ("create_ticket", {"description": "Bocor", "subject": "Paket"}),
        ("stop_messages", {"scope": "marketing"}),
    )
    message = await cafe.turn("paketnya bocor", calls, "Maaf, Kak.")

    why = await cafe.get(f"/conversations/{message}/why")
    panel = await cafe.http.get(f"/console/inbox/{message}/why", headers=await cafe.member())

    steps = [step for step in why["steps"] if step["kind"] == "tool"]
    assert [(step["name"], step["action"], step["outcome"], step["error"]) for step in steps] == [
        ("confirm_order", "confirm_order", "refused", "wrong_state"),
        ("update_basket", "change_basket", "refused", "unknown_product"),
        ("create_ticket", "create_ticket", "done", None),
        ("stop_messages", "stop_messages", "done", None),
    ]
    for heading in (
        "Did not place",
        "Was asked to change the basket",
        "Opened a ticket",
        "Stopped messages",
    ):
        assert f"<h3>{heading}" in panel.text


async def test_a_fallback_and_a_hand_over_after_failed_turns_show_their_refused_drafts(cafe):
    drafts = ("Parkir Rp7.000.", "Parkir Rp8.000.")
    fallback = await cafe.turn("parkir berapa?", *drafts)
    why = await cafe.get(f"/conversations/{fallback}/why")
    assert why["explanations"] == [
        "“Rp7.000”: not one of your prices or totals",
        "“Rp8.000”: not one of your prices or totals",
        "Standard reply: no draft passed the check",
    ]

    await cafe.turn("toilet berapa?", *drafts)
    last = await cafe.turn("musala berapa?", *drafts)

    why = await cafe.get(f"/conversations/{last}/why", **INDONESIAN)
    assert (why["outcome"], why["reason"]) == ("handed_over", "failed_turns")
    assert why["explanations"][1] == "“Rp8.000”: bukan harga atau total di toko Anda"
    owner = await cafe.member() | INDONESIAN
    panel = (await cafe.http.get(f"/console/inbox/{last}/why", headers=owner)).text
    assert [panel.count(each) for each in drafts] == [1, 1]
    assert "Dialihkan ke staf: " in panel
    assert "no tool or text" not in panel
    chat = (await cafe.http.get(f"/console/inbox/{last.split('/')[0]}", headers=owner)).text
    assert f"{last}/why" in chat


@pytest.mark.parametrize(
    ("question", "responses", "explanations"),
    [
        ("minta staf", [], ["Dialihkan ke staf: Pelanggan minta staf", "minta staf"]),
        (
            "kopi saya tumpah",
            [
                asks(
                    ("hand_over_to_human", {"reason": "tumpah", "summary": "S", "reply": "Rp9.000"})
                )
            ],
            ["“Rp9.000”: bukan harga atau total di toko Anda", "Dialihkan ke staf: tumpah", "S"],
        ),
    ],
)
async def test_each_hand_over_says_why(cafe, question, responses, explanations):
    message = await cafe.turn(question, *responses)

    why = await cafe.get(f"/conversations/{message}/why", **INDONESIAN)
    assert why["steps"][0]["body"]["text"] == question
    shown = zip(why["explanations"], explanations, strict=False)
    assert [text[: len(start)] for text, start in shown] == explanations


async def test_staff_see_why_the_ai_stayed_silent(cafe):
    await cafe.turn("halo", "Halo, Kak.")
    cafe.model.verdicts('{"silence": "yes"}')
    await cafe.turn("wkwk", asks(("stay_silent", {"reason": "Hanya <tawa>"})))
    chat = await cafe.env.conversation_id()

    messages = (await cafe.get(f"/conversations/{chat}/messages"))["data"]
    assert [message["silence_reason"] for message in messages] == ["Hanya <tawa>", None, None]
    page = await cafe.http.get(f"/console/inbox/{chat}", headers=await cafe.member() | INDONESIAN)
    assert page.text.count("tidak perlu dibalas. Hanya &lt;tawa&gt;") == 1


async def test_a_hand_over_without_a_turn_says_why(cafe):
    for _ in range(5):
        await cafe.turn("Pesan Anda sudah kami terima", "Baik.")
    message = await cafe.turn("Pesan Anda sudah kami terima")

    assert (await cafe.get(f"/conversations/{message}/why"))["steps"] == []
    panel = await cafe.http.get(f"/console/inbox/{message}/why", headers=await cafe.member())
    assert "perhaps from a bot" in panel.text


@pytest.mark.quick
async def test_a_correction_holds_in_other_words_and_wins_over_the_older_entry(cafe):
    old = (await cafe.rest("POST", "/knowledge", OLD)).json()
    wrong = await cafe.turn("saya Melati, boleh bawa kucing?", "Maaf, tidak bisa.")
    wordings = ["Pet friendly?", "Anjing atau anabul boleh ikut?", "Bawa peliharaan bisa?"]

    saved = await cafe.correct(
        wrong, RIGHT, kind="knowledge", title="Boleh bawa hewan?", wordings=wordings, contradicts=0
    )

    assert (saved["conflict"], saved["conflict_entry_id"]) == (OLD["text"], old["id"])
    for query in ("hewan boleh masuk?", "cafenya pet friendly ga", "ajak anjing bisa?"):
        best = (await cafe.get(f"/knowledge/search?q={query}"))["data"][0]
        assert (best["entry_id"], best["relevant"]) == (saved["entry_id"], True), query
    # no word in common, and no search: the model has the correction all the same
    await cafe.turn("si meong ikut nongkrong gpp?", RIGHT)
    assert RIGHT in cafe.prompt()
    assert "overrides other passages" in cafe.prompt()
    assert (await cafe.env.bubbles())[-1] == RIGHT


async def test_without_a_model_it_is_knowledge_that_is_saved_once_and_revised(cafe):
    old = (await cafe.rest("POST", "/knowledge", {"title": "Parkir", "text": "Gratis."})).json()
    wrong = await cafe.turn("parkir motor berapa?", "Gratis, Kak.")

    first, second = await asyncio.gather(*(cafe.correct(wrong, "Motor Rp3.000.") for _ in "12"))
    assert first == second
    assert (first["kind"], first["conflict_entry_id"]) == ("knowledge", old["id"])
    for query in ("parkirnya gratis?", "bayar parkir ga", "parking fee"):
        best = (await cafe.get(f"/knowledge/search?q={query}"))["data"][0]
        assert best["entry_id"] == first["entry_id"], query
    revised = await cafe.correct(wrong, "Motor Rp2.000.")
    assert revised["entry_id"] == first["entry_id"]
    assert await cafe.entries() == [
        ("Motor Rp2.000.", "Motor Rp2.000."),
        ("Parkir", "Gratis."),
    ]

    tests = (await cafe.get("/ai/tests"))["data"]
    [test] = [each for each in tests if each["messages"] == ["parkir motor berapa?"]]
    assert "Motor Rp2.000." in json.dumps(test)

    await cafe.turn("naruh motor kena biaya ga", look_up("biaya parkir"), "Motor Rp2.000, Kak.")
    assert (await cafe.env.bubbles())[-1] == "Motor Rp2.000, Kak."
    await cafe.rest("DELETE", f"/knowledge/{first['entry_id']}")
    assert (await cafe.correct(wrong, "Motor Rp2.000."))["entry_id"] != first["entry_id"]


async def test_no_other_customers_turn_gets_her_words(cafe):
    asked = "Saya Sari Dewi, lagi hamil, boleh bawa kucing?"
    await cafe.correct(await cafe.turn(asked, "Tidak."), RIGHT)
    await cafe.env.db.execute("UPDATE messages SET body = 'halo'")

    await cafe.turn("kucing boleh?", look_up("boleh bawa kucing"), RIGHT)

    assert RIGHT in cafe.model.calls[-1][-1].text
    assert "Sari Dewi" not in cafe.model.calls[-1][-1].text
    assert "overrides other passages" not in cafe.prompt()
    assert await cafe.entries() == [(RIGHT, RIGHT)]


async def test_an_amount_that_no_model_judged_is_knowledge_that_overrides_nothing(cafe):
    fee = "Ongkir ke Bandung Rp10.000"
    url = f"/console/inbox/{await cafe.turn('kirim ke bandung?', 'Bisa.')}/correction"
    owner = await cafe.member()
    assert "Not saved yet" in (await cafe.http.post(url, data={"text": fee}, headers=owner)).text
    dialog = await cafe.http.post(url, data={"text": fee, "as_knowledge": "true"}, headers=owner)
    assert "Saved as knowledge." in dialog.text
    assert "changed at the product or in the settings" in dialog.text
    judged = await cafe.correct(await cafe.turn("antar?", "Ya."), "Bisa.", title="Bisa diantar?")
    edited = await cafe.rest("PATCH", f"/knowledge/{judged['entry_id']}", {"text": fee})
    assert edited.is_success

    await cafe.turn("ongkirnya?", "Saya cek dulu, Kak.")

    assert fee in cafe.prompt()
    assert "overrides other passages" not in cafe.prompt()


async def test_among_many_corrections_a_turn_gets_those_about_its_message(cafe):
    texts = {each: f"{each} " * 110 for each in ("wifi", "toilet", "colokan")}
    for topic, text in ({"musala": "Musala di lantai dua."} | texts).items():
        await cafe.correct(await cafe.turn(f"ada {topic}?", "Tidak."), text, title=f"{topic}?")

    await cafe.turn("musalanya di mana", "Di lantai dua.")

    _, corrections = cafe.prompt().split("overrides other passages")
    assert "Musala di lantai dua." in corrections
    assert "wifi wifi" not in corrections


async def test_manner_becomes_a_standing_instruction_in_the_place_of_the_earlier_result(cafe):
    async def instructions():
        return (await cafe.get("/ai/behaviour"))["instructions"]

    await cafe.rest("PUT", "/ai/behaviour", {"instructions": ["Panggil Sis."]})
    wrong = await cafe.turn("halo", "Halo, Sis.")
    cafe.judgements.append("no JSON")
    assert (await cafe.correct(wrong, "jangan sis"))["kind"] == "knowledge"

    await cafe.correct(wrong, "pakai kak", kind="instruction", title="Panggil Kak.")
    saved = await cafe.correct(wrong, "bunda", kind="instruction", title="Bunda.", contradicts="0")

    assert (saved["conflict"], saved["conflict_entry_id"]) == ("Panggil Sis.", None)
    assert (await instructions(), await cafe.entries()) == (["Panggil Sis.", "Bunda."], [])
    await cafe.turn("pagi", "Pagi, Bunda.")
    assert "- Bunda." in cafe.model.calls[-1][0].text

    full = [f"Aturan {number}" for number in range(20)]
    await cafe.rest("PUT", "/ai/behaviour", {"instructions": full})
    saved = await cafe.correct(wrong, "singkat saja", kind="instruction", title="Singkat.")
    assert (saved["kind"], await instructions()) == ("knowledge", full)


async def test_no_correction_makes_the_check_accept_a_price_or_stock(cafe):
    search = asks(("search_products", {"query": "vietnamese"}))
    true = "Vietnamese Coffee Rp27.000, Kak."
    first = await cafe.turn("vietnamese coffee berapa?", search, true)
    second = await cafe.turn("berapa tadi?", "Rp27.000, Kak.")
    product = await cafe.env.db.fetchval("SELECT id FROM products WHERE name LIKE 'Vietnamese%'")

    for message, text, kind in (
        (first, "harganya 50rb", "price"),
        (second, "lagi promo jadi 50rb", "price"),
    ):
        saved = await cafe.correct(message, text, kind="knowledge")
        assert (saved["kind"], saved["product_id"]) == (kind, str(product)), text
    cafe.judgements.clear()
    saved = await cafe.correct(first, "sudah habis", kind="stock")
    assert (saved["kind"], saved["product_id"]) == ("stock", str(product))
    assert (await cafe.correct(first, "langsung buat saja", kind="consent"))["kind"] == "consent"
    assert await cafe.env.count("ai_tests", "NOT is_starter") == 0
    assert await cafe.entries() == []

    await cafe.correct(first, "Vietnamese Coffee habis")  # without a model it is saved
    for draft in ("Vietnamese Coffee lagi promo jadi Rp50.000.", "Vietnamese Coffee habis, Kak."):
        await cafe.turn("vietnamese coffee gimana?", look_up("vietnamese coffee"), draft, true)
        assert (await cafe.env.bubbles())[-1] == true
    url = f"/console/inbox/{first}/correction"
    form = {"text": "harganya 50rb"}
    dialog = await cafe.http.post(url, data=form, headers=await cafe.member())
    assert f'href="/console/products/{product}"' in dialog.text


async def test_refused_terms_stay_editable_and_become_knowledge(cafe):
    question = "syarat jadi reseller apa?"
    terms = "Untuk jadi reseller, belanja pertama minimal Rp500.000, lalu dapat diskon 15%"
    wrong = await cafe.turn(question, "Belum tahu, Kak.")
    url = f"/console/inbox/{wrong}/correction"

    dialog = await cafe.http.post(url, data={"text": terms}, headers=await cafe.member())
    assert f"{terms}</textarea>" in dialog.text
    assert "this states a price, a discount or a shipping fee" in dialog.text
    assert await cafe.entries() == []

    cafe.judgements.append(json.dumps({"kind": "price"}))
    body = {"text": terms, "as_knowledge": True}
    saved = await cafe.rest("POST", f"/conversations/{wrong}/correction", body)
    assert saved.json()["kind"] == "knowledge"
    await cafe.turn(question, look_up(question), terms)
    assert (await cafe.env.bubbles())[-1] == terms


async def test_a_staff_reply_is_saved_unless_it_has_one_customers_details(cafe):
    chat = (await cafe.turn("bisa reservasi? wa 081234567890", "Tidak.")).split("/")[0]
    await cafe.rest("POST", f"/conversations/{chat}/messages", {"text": "Bisa, lewat chat ini."})
    general = await cafe.last()
    await cafe.rest("POST", f"/conversations/{chat}/messages", {"text": "Lihat KB-2611-0042"})
    personal = await cafe.last()
    owner = await cafe.member()

    assert (await cafe.correct(personal))["code"] == "personal_details"
    url = f"/console/inbox/{personal}/correction"
    form = {"text": "Lihat KB-2611-0042"}
    assert "KB-2611-0042</textarea>" in (await cafe.http.get(url, headers=owner)).text
    refused = await cafe.http.post(url, data=form, headers=owner)
    assert "an order number" in field_errors(refused)["text"]
    await cafe.correct(general)
    assert await cafe.entries() == [("Bisa, lewat chat ini.",) * 2]


async def test_a_correction_needs_the_rights_a_reply_and_a_text(cafe):
    wrong = await cafe.turn("halo", "Halo.")
    chat = wrong.split("/")[0]
    path = f"/conversations/{wrong}/correction"
    asked = await cafe.env.db.fetchval("SELECT id FROM messages")

    for scope in ("knowledge:write", "conversations:read"):
        key = await a_key(cafe.env.db, cafe.shop, scope)
        assert (await cafe.rest("POST", path, {"text": "X"}, **key)).status_code == 403
    page = await cafe.http.get(f"/console/inbox/{chat}", headers=await cafe.member("agent"))
    assert ("/why" in page.text, "/correction" in page.text) == (True, False)
    assert (await cafe.correct(wrong, " "))["code"] == "text_missing"
    assert (await cafe.correct(f"{chat}/messages/{asked}", "X"))["code"] == "reply_not_found"
    assert await cafe.entries() == []


async def test_erasing_the_customer_keeps_the_answer_without_her_words(cafe):
    await cafe.correct(await cafe.turn("saya Melati, boleh bawa kucing?", "Tidak."), RIGHT)
    customer = (await cafe.env.conversation())["customer_id"]

    assert (await cafe.rest("DELETE", f"/customers/{customer}")).is_success

    assert await cafe.entries() == [(RIGHT, RIGHT)]
    assert (await cafe.get("/knowledge/search?q=melati"))["data"] == []
    assert await cafe.env.count("reply_corrections") == 0
    assert await cafe.env.count("ai_tests", "NOT is_starter") == 0
