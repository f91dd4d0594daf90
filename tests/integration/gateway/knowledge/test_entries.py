"""A shop adds, finds, edits and deletes knowledge over REST."""

from ai_platform.demo.shop import kopi_braga
from commerce_agent.domain.services.intents.language import choose_language
from tests.support.gateway.app import a_key, a_shop
from tests.support.gateway.knowledge import Knowledge


async def test_search_follows_every_change_at_once(knowledge):
    await knowledge.add("Parkir", "Motor bisa parkir di samping kedai.")
    entry = await knowledge.add("Ada wifi?", "Ada, sandinya kopienak.")
    assert entry["kind"] == "qa"
    assert [hit["entry_id"] for hit in await knowledge.search("wi-fi nya ada?")] == [entry["id"]]

    path = f"/{entry['id']}"
    await knowledge.call("PATCH", path, json={"text": "Sandinya tehmanis."})
    assert await knowledge.search("kopienak") == []
    assert (await knowledge.search("tehmanis"))[0]["text"] == "Sandinya tehmanis."
    stale = await knowledge.call("PATCH", path, {"if-match": '"1"'}, json={"text": "X"})
    assert stale.status_code == 412

    assert (await knowledge.call("DELETE", path)).status_code == 204
    assert await knowledge.search("wifi") == []
    assert [each["title"] for each in (await knowledge.call("GET")).json()["data"]] == ["Parkir"]


async def test_a_shop_finds_only_its_own_knowledge(knowledge, http, gateway_db):
    await knowledge.add("Resep", "Resep rahasia kami memakai pandan.")
    shop = await a_shop(gateway_db)
    other = Knowledge(http, shop, await a_key(gateway_db, shop, "knowledge:read"))

    assert await other.search("resep rahasia") == []


async def test_empty_text_is_refused_and_any_query_is_accepted(knowledge):
    response = await knowledge.call("POST", json={"title": "Jam buka", "text": " \n "})
    assert (response.status_code, response.json()["detail"]) == (422, "text must not be empty")
    for query in ("", "?!", "' OR 1=1 --", "a:* & !b", "😀", "x" * 1000):
        assert await knowledge.search(query) == []


DEMO_QUESTIONS = {
    "kak ini halal ga?": "halal",
    "is it halal?": "halal",
    "can I return it?": "diretur",
    "klo barangnya mau dituker bs?": "diretur",
    "password wifinya apa": "wifi",
    "parkirannya dmn ya min": "parkir",
    "do you have parking?": "parkir",
    "ongkirnya brp": "ongkir",
    "bisa dikirim ke luar kota?": "luar kota",
    "bisa COD?": "pembayaran",
    "selamat pagi, tutup jam brp?": "tutup",
    "tokonya dimana": "alamat",
    "ada mushola?": "musala",
    "boleh bawa kucing?": "hewan",
    "ada lowongan barista?": None,
    "saya Hartono dari Yayasan Pelita": None,
    "ada live music malam minggu?": None,
    "kopinya pakai mesin merek apa?": None,
}


async def test_the_demo_faq_answers_chat_language_and_admits_what_it_lacks(knowledge):
    indonesian = (
        entry for entry in kopi_braga().faq if choose_language(None, [entry[1]], "id") != "en"
    )
    for question, answer in indonesian:
        await knowledge.add(question, answer)

    wrong = {}
    for question, topic in DEMO_QUESTIONS.items():
        titles = [hit["title"] for hit in await knowledge.search(question) if hit["relevant"]]
        if not (titles and topic in titles[0] if topic else not titles):
            wrong[question] = titles

    assert wrong == {}
