"""The `Ticket` entity."""

from datetime import UTC, datetime, timedelta

import pytest

from commerce_agent.domain.entities.ticket import (
    MAX_CHECKLIST_ITEMS,
    ChecklistItem,
    IllegalTicketTransition,
    Ticket,
    TicketClosed,
    TicketDraft,
)
from commerce_agent.domain.events.ticket_events import (
    SlaBreached,
    SlaWarned,
    TicketAnswered,
    TicketCommented,
    TicketEdited,
    TicketMoved,
    TicketOpened,
)
from commerce_agent.domain.value_objects.ids import BoardId, UserId
from commerce_agent.domain.value_objects.text import BadText
from commerce_agent.domain.value_objects.ticket_status import (
    TRANSITIONS,
    TicketPriority,
    TicketStatus,
)
from shared.kernel.ids import TenantId, new_id
from tests.support.commerce.entities import SLA

AT = datetime(2026, 3, 1, tzinfo=UTC)
HOUR = timedelta(hours=1)
TENANT = TenantId(new_id())
BOARD = BoardId(new_id())


def a_ticket(
    status: TicketStatus = TicketStatus.OPEN, priority: TicketPriority = TicketPriority.HIGH
) -> Ticket:
    """One that got there by the graph's own edges."""
    draft = TicketDraft(subject="Paket rusak", priority=priority)
    ticket = Ticket.open(
        draft, tenant_id=TENANT, number=7, board_id=BOARD, opened_by="Ani", sla=SLA, at=AT
    )
    ticket.move(status, actor="Ani", sla=SLA, at=AT)
    ticket.pull_events()
    return ticket


def test_opening_records_the_actor_and_priority() -> None:
    draft = TicketDraft(subject="  Paket   rusak ", priority=TicketPriority.HIGH)
    ticket = Ticket.open(
        draft, tenant_id=TENANT, number=7, board_id=BOARD, opened_by="Ani", sla=SLA, at=AT
    )

    assert (ticket.subject, ticket.status) == ("Paket rusak", TicketStatus.OPEN)
    assert ticket.pull_events() == [
        TicketOpened(
            tenant_id=TENANT,
            occurred_at=AT,
            ticket_id=ticket.id,
            actor="Ani",
            number=7,
            priority="high",
        )
    ]


def test_a_ticket_needs_a_subject() -> None:
    with pytest.raises(BadText):
        TicketDraft(subject="  ")


@pytest.mark.parametrize("start", TicketStatus)
@pytest.mark.parametrize("target", TicketStatus)
def test_it_goes_only_where_the_graph_leads(start: TicketStatus, target: TicketStatus) -> None:
    ticket = a_ticket(start)
    if target is start:
        ticket.move(target, actor="Ani", sla=SLA, at=AT)
        assert ticket.pull_events() == []
    elif target in TRANSITIONS[start]:
        ticket.move(target, actor="Ani", sla=SLA, at=AT)
        (told,) = ticket.pull_events()
        assert isinstance(told, TicketMoved)
        assert (told.before, told.after) == (start, target)
    else:
        with pytest.raises(IllegalTicketTransition):
            ticket.move(target, actor="Ani", sla=SLA, at=AT)
        assert (ticket.status, ticket.pull_events()) == (start, [])


def test_closed_is_final_and_resolved_is_not() -> None:
    assert [status for status in TicketStatus if status.is_final] == [TicketStatus.CLOSED]
    assert TicketStatus.RESOLVED.can_become(TicketStatus.OPEN)


def test_each_field_that_changes_is_told_with_what_it_was() -> None:
    ticket = a_ticket()
    ani = UserId(new_id())

    ticket.edit(actor="Budi", at=AT, subject="Paket rusak", description="Kotak penyok")
    ticket.assign(ani, actor="Budi", at=AT)
    ticket.assign(ani, actor="Budi", at=AT)
    ticket.set_checklist([ChecklistItem("Foto"), ChecklistItem("Ganti", True)], actor="Budi", at=AT)

    told = ticket.pull_events()
    assert [(e.field, e.before, e.after) for e in told if isinstance(e, TicketEdited)] == [
        ("description", "", "Kotak penyok"),
        ("assignee", None, str(ani)),
        ("checklist", [], [{"text": "Foto", "done": False}, {"text": "Ganti", "done": True}]),
    ]


def test_a_closed_ticket_stays_as_it_is() -> None:
    ticket = a_ticket(TicketStatus.CLOSED)
    before = dict(vars(ticket))

    with pytest.raises(TicketClosed):
        ticket.edit(actor="Budi", at=AT, subject="Lain")
    with pytest.raises(TicketClosed):
        ticket.comment("halo?", public=False, author="Budi", sla=SLA, at=AT)
    with pytest.raises(TicketClosed):
        ticket.set_priority(TicketPriority.LOW, actor="Budi", sla=SLA, at=AT)

    assert vars(ticket) == before


def test_checklist_length_is_limited() -> None:
    with pytest.raises(BadText):
        a_ticket().set_checklist(
            [ChecklistItem("x")] * (MAX_CHECKLIST_ITEMS + 1), actor="Ani", at=AT
        )


def test_each_sla_target_warns_and_breaches_once() -> None:
    ticket = a_ticket(priority=TicketPriority.URGENT)
    told = []
    while ticket.next_at is not None:
        ticket.tick(sla=SLA, at=ticket.next_at)
        told += ticket.pull_events()

    assert [(type(e), e.promise, e.occurred_at - AT) for e in told] == [  # type: ignore[attr-defined]
        (SlaWarned, "first_reply", HOUR * 3 / 8),
        (SlaBreached, "first_reply", HOUR / 2),
        (SlaWarned, "resolution", HOUR * 3),
        (SlaBreached, "resolution", HOUR * 4),
    ]


def test_only_the_first_answer_stops_the_first_clock() -> None:
    ticket = a_ticket()
    ticket.comment("Kami cek ya", public=True, author="Ani", sla=SLA, at=AT + HOUR / 2)
    ticket.comment("Sudah dikirim", public=True, author="Ani", sla=SLA, at=AT + HOUR)

    assert ticket.replied_at == AT + HOUR / 2
    assert ticket.first_reply is not None
    assert (ticket.first_reply.due_at, ticket.first_reply.left) == (None, HOUR / 2)
    assert ticket.resolution is not None
    assert ticket.resolution.due_at == AT + 8 * HOUR
    assert [type(event) for event in ticket.pull_events()] == [
        TicketCommented,
        TicketAnswered,
        TicketCommented,
    ]


def test_the_clocks_stand_while_it_is_pending() -> None:
    ticket = a_ticket()
    ticket.move(TicketStatus.PENDING, actor="Ani", sla=SLA, at=AT + HOUR / 2)
    assert ticket.next_at is None

    ticket.move(TicketStatus.IN_PROGRESS, actor="Ani", sla=SLA, at=AT + 10 * HOUR)
    assert ticket.first_reply is not None
    assert ticket.first_reply.due_at == AT + 10.5 * HOUR


def test_changing_the_priority_changes_the_due_times() -> None:
    ticket = a_ticket(priority=TicketPriority.NONE)
    assert (ticket.first_reply, ticket.next_at) == (None, None)

    ticket.set_priority(TicketPriority.HIGH, actor="Ani", sla=SLA, at=AT + HOUR)
    assert ticket.resolution is not None
    assert ticket.resolution.due_at == AT + 9 * HOUR
    ticket.set_priority(TicketPriority.URGENT, actor="Ani", sla=SLA, at=AT + 2 * HOUR)
    assert ticket.resolution.due_at == AT + 5 * HOUR
    ticket.set_priority(TicketPriority.NONE, actor="Ani", sla=SLA, at=AT + 2 * HOUR)
    assert (ticket.resolution, ticket.next_at) == (None, None)


def test_a_solution_that_nobody_objects_to_closes_the_ticket() -> None:
    ticket = a_ticket(TicketStatus.RESOLVED)
    assert ticket.next_at == AT + SLA.reopen_within
    ticket.tick(sla=SLA, at=AT + SLA.reopen_within - HOUR)
    assert ticket.status is TicketStatus.RESOLVED

    ticket.tick(sla=SLA, at=AT + SLA.reopen_within)
    assert (ticket.status, ticket.closed_at) == (TicketStatus.CLOSED, AT + SLA.reopen_within)
    (told,) = ticket.pull_events()
    assert isinstance(told, TicketMoved)
    assert told.actor == "platform"
