"""Tickets over HTTP: from the first word to the last, and refusals that change nothing."""

import httpx2
import pytest_asyncio

from shared.kernel.ids import new_id
from tests.support.gateway.app import Shop, a_key, is_problem
from tests.support.gateway.tickets import Staff
from tests.support.servers.postgres import TestDatabase

SERVICE = {
    "ai_makes_labels": False,
    "week": [[{"opens": "09:00", "closes": "17:00"}]] * 6 + [[]],
    "holidays": ["2026-12-25"],
    "targets": {"high": {"first_reply": 60, "resolution": 480}},
    "reopen_days": 3,
    "ai_returns_after": None,
    "away": "Kami kembali besok.",
}


@pytest_asyncio.fixture(loop_scope="session")
async def staff(http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase) -> Staff:
    return Staff(http, await a_key(gateway_db, shop))


async def test_the_rules_of_service_are_read_as_they_were_written(staff: Staff, shop: Shop) -> None:
    path = f"/tenants/{shop.slug}/service"
    usual = await staff.must("GET", path)
    assert (usual["week"], usual["targets"]["urgent"]) == (
        [],
        {"first_reply": 30, "resolution": 240},
    )
    assert await staff.must("PUT", path, SERVICE) == SERVICE
    assert await staff.must("GET", path) == SERVICE
    overlapping = {"week": [[{"opens": "09:00", "closes": "08:00"}]] * 7}
    is_problem(await staff.ask("PUT", path, overlapping), 422, "bad_business_hours")
    assert await staff.must("GET", path) == SERVICE


async def test_ticket_life_cycle(staff: Staff) -> None:
    created = await staff.ask("POST", "/tickets", {"subject": "Paket rusak", "priority": "high"})
    ticket = created.json()
    assert (created.status_code, created.headers["location"]) == (
        201,
        f"/v1/crm/tickets/{ticket['id']}",
    )
    assert (ticket["number"], ticket["status"], ticket["opened_by"]) == (1, "open", "Test Kit")
    assert ticket["first_reply"]["due_at"] is not None
    path = f"/tickets/{ticket['id']}"

    stale = await staff.ask("PATCH", path, {"subject": "X"}, if_match='"7"')
    is_problem(stale, 412, "changed_meanwhile")
    edited = await staff.must("PATCH", path, {"checklist": [{"text": "Foto", "done": True}]})
    assert edited["checklist"] == [{"text": "Foto", "done": True}]
    await staff.must("POST", f"{path}/comments", {"text": "Sudah ditelepon"})
    await staff.must("POST", f"{path}/move", {"column": "Waiting"})
    await staff.must("POST", f"{path}/move", {"status": "closed"})
    is_problem(
        await staff.ask("POST", f"{path}/move", {"status": "open"}),
        409,
        "illegal_ticket_transition",
    )
    is_problem(await staff.ask("PATCH", path, {"subject": "X"}), 409, "ticket_closed")

    assert [c["text"] for c in (await staff.must("GET", f"{path}/comments"))["data"]] == [
        "Sudah ditelepon"
    ]
    history = (await staff.must("GET", f"{path}/history?limit=3"))["data"]
    assert [entry["name"] for entry in history] == [
        "ticket.opened",
        "ticket.edited",
        "ticket.commented",
    ]
    for query, count in (("status=closed", 1), ("search=%231", 1), ("breached=true", 0)):
        assert len((await staff.must("GET", f"/tickets?{query}"))["data"]) == count


async def test_ticket_with_an_unknown_reference_gets_404(staff: Staff) -> None:
    nobody = str(new_id())
    for field, code in (
        ("conversation_id", "conversation_not_found"),
        ("customer_id", "customer_not_found"),
        ("order_id", "order_not_found"),
        ("board_id", "ticket_board_not_found"),
        ("assignee", "member_not_found"),
    ):
        answer = await staff.ask("POST", "/tickets", {"subject": "X", field: nobody})
        is_problem(answer, 404, code)
    assert (await staff.must("GET", "/tickets"))["data"] == []


async def test_boards_and_templates(staff: Staff) -> None:
    columns = [
        {"name": "Kerja", "statuses": ["open", "in_progress", "pending"]},
        {"name": "Selesai", "statuses": ["resolved", "closed"]},
    ]
    board = await staff.must("POST", "/ticket-boards", {"name": "Retur", "columns": columns})
    assert board["columns"] == columns
    await staff.must("PATCH", f"/ticket-boards/{board['id']}", {"make_default": True})
    content = {"name": "Retur", "subject": "Retur {{order.number}}", "priority": "low"}
    template = await staff.must("POST", "/ticket-templates", content)
    await staff.must("PUT", f"/ticket-templates/{template['id']}", {**content, "priority": "high"})

    applied = await staff.must("POST", f"/ticket-templates/{template['id']}/apply", {})

    assert applied["missing"] == ["order.number"]
    assert (applied["ticket"]["subject"], applied["ticket"]["priority"]) == ("Retur", "high")
    column = await staff.must("GET", f"/ticket-boards/{board['id']}/tickets?column=Kerja")
    assert [ticket["id"] for ticket in column["data"]] == [applied["ticket"]["id"]]
    await staff.must("DELETE", f"/ticket-templates/{template['id']}")
    is_problem(
        await staff.ask("DELETE", f"/ticket-boards/{board['id']}"), 409, "ticket_board_in_use"
    )
