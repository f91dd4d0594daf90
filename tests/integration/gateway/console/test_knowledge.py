"""The console's knowledge pages."""

from functools import partial

import pytest

from commerce_agent.domain.entities.knowledge import ReadWarning
from commerce_agent.domain.value_objects.knowledge import ReadFailure
from gateway.interface.console.knowledge import _FAILURES, _WARNINGS
from shared.kernel.ids import new_id
from tests.support import rows
from tests.support.commerce.documents import a_picture
from tests.support.gateway.app import a_key
from tests.support.gateway.console import INDONESIAN, field_errors
from tests.support.servers.stack import a_product

URL = "/console/knowledge"


@pytest.mark.quick
async def test_an_owner_adds_tries_edits_and_deletes_an_entry(http, owner, agent, gateway_db, shop):
    assert "Teach the AI" in (await http.get(URL, headers=owner)).text
    form = {"title": "Ada <b>wifi</b>?", "text": "Ada.\r\nGratis.", "kind": "qa"}
    assert (await http.post(URL, data=form, headers=agent)).status_code == 403
    assert (await http.post(URL, data=form, headers=owner)).status_code == 204

    tried = (await http.get(URL, params={"q": "wifinya"}, headers=agent)).text
    assert "Ada &lt;b&gt;wifi" in tried
    assert "Answers it" in tried

    query = "SELECT id FROM knowledge_entries WHERE tenant_id = $1"
    entry = f"{URL}/{await gateway_db.fetchval(query, shop.id)}"
    await http.post(entry, data=form | {"text": "Sedang rusak.", "version": 1}, headers=owner)
    assert "Sedang rusak." in (await http.get(entry, headers=owner)).text
    await http.post(f"{entry}/delete", headers=owner)
    assert (await http.get(entry, headers=owner)).status_code == 404


async def test_a_photo_is_refused_beside_its_field(http, owner):
    files = {"file": ("menu.pdf", a_picture("PNG"))}
    response = await http.post(f"{URL}/upload", files=files, headers=owner | INDONESIAN)
    assert field_errors(response)["file"].startswith("Hanya file PDF")


def test_the_console_and_the_api_give_the_same_reasons():
    assert {each: each.message for each in ReadFailure} == _FAILURES
    assert {each: each.message for each in ReadWarning} == _WARNINGS


async def test_a_pasted_table_keeps_its_columns_and_warns_of_struck_text(
    http, owner, gateway_db, shop
):
    form = {"title": "Harga", "text": "\tKatun\tLinen\r\nM\t\t~~150.000~~ 135.000\r\n"}
    await http.post(URL, data=form, headers=owner)

    query = "SELECT entry_id, text FROM knowledge_passages WHERE tenant_id = $1"
    [(entry, passage)] = await gateway_db.fetch(query, shop.id)
    assert passage == "- | Katun | Linen\nM | - | 135.000"
    for url in (URL, f"{URL}/{entry}"):
        assert "dicoret tidak dipakai" in (await http.get(url, headers=owner | INDONESIAN)).text


@pytest.mark.quick
async def test_a_staff_answer_becomes_an_entry_in_one_click(http, owner, gateway_db, shop):
    chat = await rows.a_conversation(gateway_db, shop.id, shop.channel_id)
    question = new_id()
    await gateway_db.execute(
        "INSERT INTO knowledge_questions (tenant_id, id, conversation_id, question, topic)"
        " VALUES ($1, $2, $3, 'Ada kursi bayi?', 'bayi kursi')",
        *(shop.id, question, chat.id),
    )
    for body in ("Halo kak", "Ada dua kursi bayi."):
        await rows.a_send(gateway_db, chat, kind="staff", body=body)

    assert (
        ">Ada dua kursi bayi.</textarea>"
        in (await http.get(f"{URL}/questions", headers=owner)).text
    )
    form = {"title": "Ada kursi bayi?", "text": "Ada dua kursi bayi.", "send": "true"}
    form["as_knowledge"] = "true"
    await http.post(f"{URL}/questions/{question}/answer", data=form, headers=owner)

    assert "No unanswered questions" in (await http.get(f"{URL}/questions", headers=owner)).text
    assert "Answers it" in (await http.get(URL, params={"q": "kursi bayi"}, headers=owner)).text
    assert await gateway_db.fetchval("SELECT count(*) FROM sends WHERE kind = 'notice'") == 0


async def a_question(gateway_db, shop, text="Bisa jahit jumbo?", *, name=None):
    question = new_id()
    address = f"62812{question.int % 10**8:08}@c.us"
    chat = await rows.a_conversation(gateway_db, shop.id, shop.channel_id, address=address)
    await gateway_db.execute(
        "INSERT INTO knowledge_questions (tenant_id, id, conversation_id, question, topic)"
        " VALUES ($1, $2, $3, $4, 'jahit jumbo')",
        *(shop.id, question, chat.id, text),
    )
    await gateway_db.execute(
        "UPDATE customers SET name = $2"
        " WHERE id = (SELECT customer_id FROM conversations WHERE id = $1)",
        *(chat.id, name),
    )
    return chat, question


async def test_an_answer_with_one_customers_details_needs_a_confirmation(
    http, owner, gateway_db, shop
):
    _, question = await a_question(gateway_db, shop)
    url = f"{URL}/questions/{question}/answer"
    form = {"title": "Bisa jahit jumbo?", "text": "Bisa, seperti HA-2612-0004. WA 081234567890"}
    form["as_knowledge"] = "true"
    count = "SELECT count(*) FROM knowledge_entries WHERE tenant_id = $1"

    warning = field_errors(await http.post(url, data=form, headers=owner))["text"]

    assert "an order number, a phone number" in warning
    assert await gateway_db.fetchval(count, shop.id) == 0
    await http.post(url, data=form | {"is_for_everyone": "true"}, headers=owner)
    assert await gateway_db.fetchval(count, shop.id) == 1


async def test_a_program_must_confirm_one_customers_details_too(http, gateway_db, shop):
    _, question = await a_question(gateway_db, shop, name="Rina")
    url = f"/v1/crm/tenants/{shop.id}/knowledge/questions/{question}/answer"
    key = await a_key(gateway_db, shop)
    body = {"text": "Bisa, seperti punya Rina. WA 081234567890"}

    refused = await http.post(url, json=body, headers=key)
    saved = await http.post(url, json=body | {"is_for_everyone": True}, headers=key)

    assert (refused.status_code, refused.json()["code"]) == (422, "personal_details")
    assert refused.json()["data"]["details"] == ["name", "phone_number"]
    assert saved.status_code == 201


async def test_only_a_typed_reply_that_names_no_order_is_offered(http, owner, gateway_db, shop):
    chat, _ = await a_question(gateway_db, shop)
    product = await http.post(
        f"/v1/crm/tenants/{shop.id}/products",
        json=a_product("Gamis Jumbo", 196_000, stock=3),
        headers=await a_key(gateway_db, shop),
    )
    form = {"product_id": product.json()["id"]}
    sent = await http.post(f"/console/inbox/{chat.id}/product", data=form, headers=owner)
    assert sent.status_code == 204, sent.text
    say = partial(http.post, f"/console/inbox/{chat.id}/messages", headers=owner)
    await say(data={"text": "Pembayaran pesanan HA-2612-0004: Rp196.000"})
    assert "></textarea>" in (await http.get(f"{URL}/questions", headers=owner)).text

    await say(data={"text": "Bisa."})

    assert ">Bisa.</textarea>" in (await http.get(f"{URL}/questions", headers=owner)).text


async def test_an_answer_goes_to_one_customer_unless_staff_save_it(http, owner, gateway_db, shop):
    await a_question(gateway_db, shop, "Jumbo bisa dijahit?")
    chat, question = await a_question(gateway_db, shop)
    url = f"{URL}/questions/{question}/answer"
    form = {"text": "Khusus Kakak, 460rb.", "send": "1"}

    assert set(field_errors(await http.post(url, data={"text": " "}, headers=owner))) == {"text"}
    answers = [await http.post(url, data=form, headers=owner) for _ in range(2)]

    assert [each.status_code for each in answers] == [204, 404]
    sent = await gateway_db.fetch(
        "SELECT c.id, c.owner, s.kind, s.body FROM sends s"
        " JOIN conversations c ON c.id = s.conversation_id WHERE s.tenant_id = $1",
        shop.id,
    )
    assert list(map(tuple, sent)) == [(chat.id, "ai", "staff", form["text"])]
    count = "SELECT count(*) FROM knowledge_entries WHERE tenant_id = $1"
    assert await gateway_db.fetchval(count, shop.id) == 0
    page = (await http.get(f"{URL}/questions", headers=owner)).text
    assert "Jumbo bisa dijahit?" in page
    assert "460rb" not in page


@pytest.mark.parametrize(
    ("reply", "has_deal"),
    [("Bisa ya kak rina", False), ("2 pcs jadi 460rb ya", False), ("Ongkirnya gratis deh", True)],
)
async def test_a_name_or_a_deal_is_not_filled_in(http, owner, gateway_db, shop, reply, has_deal):
    chat, _ = await a_question(gateway_db, shop, "Jumbo untuk Rina bisa 450rb?", name="Rina Sari")
    await rows.a_send(gateway_db, chat, kind="staff", body=reply)
    if has_deal:
        await gateway_db.execute(
            "INSERT INTO orders (tenant_id, id, customer_id, currency, adjustments)"
            " SELECT tenant_id, $2, customer_id, 'IDR', $3 FROM conversations WHERE id = $1",
            *(chat.id, new_id(), '{"shipping_fee": {"amount": 0, "reason": "X", "actor": "X"}}'),
        )

    page = (await http.get(f"{URL}/questions", headers=owner)).text

    assert reply in page
    assert "></textarea>" in page
    assert 'value="Jumbo untuk bisa ?"' in page


async def test_the_name_of_anyone_who_asked_needs_a_confirmation(http, owner, gateway_db, shop):
    await a_question(gateway_db, shop, name="Rina")
    _, question = await a_question(gateway_db, shop, name="Wati")
    url = f"{URL}/questions/{question}/answer"
    form = {"title": "Bisa jahit jumbo?", "text": "Bisa.", "as_knowledge": "true"}

    for field, text in (("text", "Bisa, kak rina."), ("title", "Jumbo Bu Wati?")):
        refused = await http.post(url, data=form | {field: text}, headers=owner)
        assert "the customer's name" in field_errors(refused)[field]
    untitled = await http.post(url, data=form | {"title": ""}, headers=owner)
    assert set(field_errors(untitled)) == {"title"}


async def test_the_api_still_makes_an_entry_but_leaves_the_name_out(http, gateway_db, shop):
    _, question = await a_question(gateway_db, shop, "Rina tanya: bisa jahit jumbo?", name="Rina")

    made = await http.post(
        f"/v1/crm/tenants/{shop.id}/knowledge/questions/{question}/answer",
        json={"text": "Bisa."},
        headers=await a_key(gateway_db, shop),
    )

    assert (made.status_code, made.json()["title"]) == (201, "tanya: bisa jahit jumbo?")
