"""Labels and quick replies over HTTP."""

from base64 import b64encode
from collections.abc import AsyncIterator
from datetime import timedelta
from pathlib import Path

import httpx2
import pytest_asyncio

from shared.kernel.clock import utc_now
from shared.kernel.ids import new_id
from tests.support import rows
from tests.support.gateway.app import Shop, a_key, is_problem, running, settings_for
from tests.support.gateway.tickets import Staff
from tests.support.servers.postgres import TestDatabase


@pytest_asyncio.fixture(loop_scope="session")
async def staff(http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase) -> Staff:
    return Staff(http, await a_key(gateway_db, shop))


@pytest_asyncio.fixture(loop_scope="session")
async def sender(shop: Shop, gateway_db: TestDatabase, tmp_path: Path) -> AsyncIterator[Staff]:
    """Staff at a gateway that can store files."""
    async with running(settings_for(gateway_db, media_dir=tmp_path)) as http:
        yield Staff(http, await a_key(gateway_db, shop))


async def test_labels_from_their_name_to_the_conversation(
    staff: Staff, shop: Shop, gateway_db: TestDatabase
) -> None:
    conversation = await rows.a_conversation(gateway_db, shop.id, shop.channel_id)
    labels = f"/tenants/{shop.slug}/labels"
    label = await staff.must("POST", labels, {"name": "Retur", "color": "#E74C3C"})
    is_problem(
        await staff.ask("POST", labels, {"name": "Retur", "color": "#000000"}),
        409,
        "label_name_taken",
    )

    here = f"/conversations/{conversation.id}/labels"
    applied = await staff.must("POST", here, {"label_ids": [label["id"]], "reason": "rusak"})
    assert len(applied["applied"]) == 1
    (standing,) = (await staff.must("GET", here))["data"]
    assert (standing["name"], standing["applied_by"], standing["actor"], standing["reason"]) == (
        "Retur",
        "person",
        "Test Kit",
        "rusak",
    )
    (counted,) = (await staff.must("GET", f"{labels}/with-counts"))["data"]
    assert (counted["conversations"], counted["color"]) == (1, "#e74c3c")

    again = {"label_ids": [label["id"]], "conversation_ids": [str(conversation.id), str(new_id())]}
    assert (await staff.must("POST", "/labels/batch/apply", again))["applied"] == []
    undone = {"batch_id": applied["batch_id"]}
    assert len((await staff.must("POST", "/labels/batch/undo", undone))["removed"]) == 1
    is_problem(await staff.ask("DELETE", f"{here}/{label['id']}"), 404, "label_not_found")


async def test_another_shops_conversation_is_passed_over(
    staff: Staff, shop: Shop, gateway_db: TestDatabase
) -> None:
    other = await rows.a_tenant(gateway_db)
    channel = await rows.a_channel(gateway_db, other)
    theirs = await rows.a_conversation(gateway_db, other, channel)
    body = {"name": "Retur", "color": "#000000"}
    label = await staff.must("POST", f"/tenants/{shop.slug}/labels", body)
    batch = {"label_ids": [label["id"]], "conversation_ids": [str(theirs.id)]}
    assert (await staff.must("POST", "/labels/batch/apply", batch))["applied"] == []


async def test_quick_replies_are_kept_found_and_written_out(staff: Staff, shop: Shop) -> None:
    base = f"/tenants/{shop.slug}/quick-replies"
    draft = {"shortcut": "Hello", "content": "Halo {{customer.name}}!", "category": "sapa"}
    reply = await staff.must("POST", base, draft)
    assert (reply["shortcut"], reply["used"]) == ("/hello", 0)
    is_problem(await staff.ask("POST", base, draft), 409, "shortcut_taken")
    wrong = draft | {"shortcut": "/x", "content": "{{customer.secret}}"}
    is_problem(await staff.ask("POST", base, wrong), 422, "unknown_variable")

    assert await staff.must("GET", f"{base}/shortcut/hello") == reply
    for query in ("category=sapa", "search=halo", "team=kasir"):
        assert (await staff.must("GET", f"{base}?{query}"))["data"] == [reply]
    assert (await staff.must("GET", f"{base}/suggestions?typed=/he"))["data"] == [reply]
    expanded = await staff.must("POST", f"{base}/expand", {"text": "/hello Ada yang lain?"})
    assert expanded == {"text": "Halo ! Ada yang lain?", "missing": ["customer.name"], "image": ""}

    one = f"{base}/{reply['id']}"
    await staff.must("PATCH", one, {"active": False, "content": "Hai"})
    is_problem(await staff.ask("GET", f"{base}/shortcut/hello"), 404, "quick_reply_not_found")
    assert (await staff.must("GET", one))["content"] == "Hai"
    await staff.must("DELETE", one)
    is_problem(await staff.ask("GET", one), 404, "quick_reply_not_found")


async def test_a_shortcut_within_a_text_is_expanded(sender: Staff, shop: Shop) -> None:
    base = f"/tenants/{shop.slug}"
    await sender.must("POST", f"{base}/quick-replies", {"shortcut": "/jam", "content": "8-17"})
    body = {"text": "Kami buka /jam ya"}
    file = {"name": "jam.pdf", "data": b64encode(b"%PDF-1.4\n%%EOF").decode()}
    tomorrow = (utc_now() + timedelta(days=1)).isoformat()

    preview = await sender.must("POST", f"{base}/quick-replies/expand", body)
    started = await sender.must("POST", f"{base}/conversations", body | {"phone": "081234567890"})
    chat = f"{base}/conversations/{started['conversation_id']}"
    await sender.must("POST", f"{chat}/messages", body)
    await sender.must("POST", f"{chat}/messages", body | {"file": file})
    scheduled = await sender.must(
        "POST", f"{chat}/scheduled-messages", body | {"send_at": tomorrow}
    )

    sent = (await sender.must("GET", f"{chat}/messages"))["data"]
    assert [message["text"] for message in (preview, scheduled, *sent)] == ["Kami buka 8-17 ya"] * 5


async def test_conversation_status_assignee_notes_and_activity(
    staff: Staff, shop: Shop, gateway_db: TestDatabase
) -> None:
    conversation = await rows.a_conversation(gateway_db, shop.id, shop.channel_id)
    base = f"/tenants/{shop.slug}/conversations"
    one = f"{base}/{conversation.id}"
    changed = await staff.must("PATCH", one, {"status": "pending", "priority": "high", "team": "A"})
    assert (changed["status"], changed["priority"], changed["team"]) == ("pending", "high", "A")
    for query, count in (("status=pending&team=A", 1), ("status=open", 0), ("search=62812", 1)):
        assert len((await staff.must("GET", f"{base}?{query}"))["data"]) == count
    is_problem(await staff.ask("PATCH", one, {"assignee": str(new_id())}), 404, "member_not_found")

    many = {"conversation_ids": [str(conversation.id), str(new_id())], "status": "resolved"}
    assert await staff.must("POST", f"{base}/bulk", many) == {"changed": [str(conversation.id)]}
    await staff.must("POST", f"{one}/notes", {"text": "VIP"})
    assert [note["text"] for note in (await staff.must("GET", f"{one}/notes"))["data"]] == ["VIP"]
    lines = (await staff.must("GET", f"{one}/activity"))["data"]
    assert [line["body"].get("after") for line in lines] == ["resolved", "pending", None]
