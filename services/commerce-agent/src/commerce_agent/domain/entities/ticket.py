"""Support ticket entity, with its status and SLA timers."""

from collections.abc import Iterable
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any, Final, TypedDict
from uuid import UUID

from commerce_agent.domain.events.ticket_events import (
    SlaBreached,
    SlaWarned,
    TicketAnswered,
    TicketCommented,
    TicketEdited,
    TicketMoved,
    TicketOpened,
)
from commerce_agent.domain.services.sla import Sla, SlaClock
from commerce_agent.domain.value_objects.ids import (
    BoardId,
    CustomerId,
    OrderId,
    PaymentId,
    TicketId,
    UserId,
)
from commerce_agent.domain.value_objects.text import BadText, line, paragraph
from commerce_agent.domain.value_objects.ticket_status import TicketPriority, TicketStatus
from commerce_agent.domain.value_objects.ticket_texts import SystemText
from shared.kernel import limits
from shared.kernel.errors import Conflict, Detail, NotFound
from shared.kernel.events import Aggregate
from shared.kernel.ids import ConversationId, TenantId, new_id

PLATFORM: Final = "platform"
"""The actor recorded for automatic changes."""
CALLED_OFF_TICKET: Final = "called off "
"""With an order's id, the source key of the ticket that says its chat has called it off."""
INCOMPLETE_TICKET: Final = "incomplete "
"""With a chat's id and a date, the source key of the ticket for a reading that is incomplete."""
_SLA_TIMERS: Final = ("first_reply", "resolution")
MAX_CHECKLIST_ITEMS: Final = 50
MAX_WATCHERS: Final = 50


class TicketNotFound(NotFound):
    code = "ticket_not_found"
    message = "There is no such ticket."


class IllegalTicketTransition(Conflict):
    code = "illegal_ticket_transition"
    message = "The ticket cannot move from its current status to the requested one."


class TicketClosed(Conflict):
    code = "ticket_closed"
    message = "This ticket is closed and cannot be changed."


@dataclass(frozen=True, slots=True, kw_only=True)
class TicketLinks:
    """The records that a ticket refers to."""

    conversation_id: ConversationId | None = None
    customer_id: CustomerId | None = None
    order_id: OrderId | None = None
    payment_id: PaymentId | None = None


@dataclass(frozen=True, slots=True)
class ChecklistItem:
    """One item of a ticket's checklist. Raises `BadText`."""

    text: str
    done: bool = False

    def __post_init__(self) -> None:
        object.__setattr__(self, "text", _subject(self.text, field="checklist"))


@dataclass(frozen=True, slots=True, kw_only=True)
class TicketDraft:
    """Validated input for a new ticket. Raises `BadText`."""

    subject: str
    description: str = ""
    priority: TicketPriority = TicketPriority.NONE
    links: TicketLinks = field(default_factory=TicketLinks)
    board_id: BoardId | None = None
    """``None``: the shop's default board."""
    assignee: UserId | None = None
    checklist: tuple[ChecklistItem, ...] = ()
    source_key: str | None = None
    """Deduplication key for the cause, such as ``payment 0197… paid twice``: one ticket per key."""
    system_text: SystemText | None = None

    def __post_init__(self) -> None:
        object.__setattr__(self, "subject", _subject(self.subject))
        object.__setattr__(self, "description", paragraph(self.description, field="description"))
        _check_count(self.checklist, MAX_CHECKLIST_ITEMS, "checklist")

    @classmethod
    def of_system(
        cls,
        text: SystemText,
        *,
        priority: TicketPriority,
        source_key: str,
        links: TicketLinks | None = None,
    ) -> TicketDraft:
        """Draft a ticket that the platform writes. Its subject and description are in English."""
        return cls(
            subject=text.subject(),
            description=text.description(),
            priority=priority,
            links=links or TicketLinks(),
            source_key=source_key,
            system_text=text,
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class Comment:
    """A comment on a ticket. A ``public`` one was also sent to the customer."""

    id: UUID
    author: str
    text: str
    public: bool
    created_at: datetime


class Ticket(Aggregate):
    """A support ticket. It follows the `TicketStatus` transitions, and closed is final.

    It has two SLA timers, first reply and resolution, which pause while it is pending.
    """

    id: TicketId
    tenant_id: TenantId
    number: int
    """Human-readable number, starting at 1 in each shop."""
    subject: str
    opened_by: str
    created_at: datetime
    board_id: BoardId
    description: str = ""
    status: TicketStatus = TicketStatus.OPEN
    priority: TicketPriority = TicketPriority.NONE
    links: TicketLinks = field(default_factory=TicketLinks)
    assignee: UserId | None = None
    watchers: tuple[UserId, ...] = ()
    checklist: tuple[ChecklistItem, ...] = ()
    source_key: str | None = None
    issue: str | None = None
    """Why the platform opened it: the code of its first `system_text`."""
    system_text: SystemText | None = None
    """What the platform wrote, for translation; ``None`` once somebody has reworded it."""
    first_reply: SlaClock | None = None
    resolution: SlaClock | None = None
    replied_at: datetime | None = None
    resolved_at: datetime | None = None
    closed_at: datetime | None = None
    next_at: datetime | None = None
    """Time of the next scheduled change: an SLA warning, a breach or automatic closing."""
    version: int = 1

    @property
    def is_late(self) -> bool:
        """True if an SLA target was breached."""
        clocks = (self.first_reply, self.resolution)
        return any(clock is not None and clock.breached_at is not None for clock in clocks)

    @classmethod
    def open(
        cls,
        draft: TicketDraft,
        *,
        tenant_id: TenantId,
        number: int,
        board_id: BoardId,
        opened_by: str,
        sla: Sla,
        at: datetime,
    ) -> Ticket:
        """Create a ticket. ``opened_by`` is a person, ``ai`` or a platform component.

        In a unit of work use `open_ticket`, which assigns the number and deduplicates by source.
        """
        ticket = cls(
            id=TicketId(new_id()),
            tenant_id=tenant_id,
            number=number,
            subject=draft.subject,
            opened_by=opened_by,
            created_at=at,
            board_id=board_id,
            description=draft.description,
            priority=draft.priority,
            links=draft.links,
            assignee=draft.assignee,
            checklist=draft.checklist,
            source_key=draft.source_key,
            issue=draft.system_text.code if draft.system_text else None,
            system_text=draft.system_text,
        )
        fields = ticket._event_fields(opened_by, at)
        ticket._record(TicketOpened(**fields, number=number, priority=ticket.priority))
        ticket._apply_sla_targets(sla, at)
        ticket._update_timers(sla, at)
        return ticket

    @property
    def runs(self) -> bool:
        """True while the ticket waits for the shop, so that its SLA timers run."""
        return self.status in (TicketStatus.OPEN, TicketStatus.IN_PROGRESS)

    def move(self, target: TicketStatus, *, actor: str, sla: Sla, at: datetime) -> None:
        """Change the status. Moving to the current status has no effect.

        Raises:
            IllegalTicketTransition: the transition is not allowed.
        """
        if target is self.status:
            return
        if not self.status.can_become(target):
            raise IllegalTicketTransition(
                Detail(
                    "a ticket that is %(status)s cannot become %(target)s",
                    status=self.status,
                    target=target,
                ),
                status=self.status.value,
            )
        before = self.status
        self.status = target
        if target.is_final:
            self.closed_at = at
        else:
            self.resolved_at = at if target is TicketStatus.RESOLVED else None
        self._record(TicketMoved(**self._event_fields(actor, at), before=before, after=target))
        self._update_timers(sla, at)

    def edit(
        self,
        *,
        actor: str,
        at: datetime,
        subject: str | None = None,
        description: str | None = None,
    ) -> None:
        """Update the subject and description; ``None`` leaves a field unchanged.

        Raises:
            TicketClosed, BadText: nothing is changed.
        """
        wanted = {
            "subject": None if subject is None else _subject(subject),
            "description": None
            if description is None
            else paragraph(description, field="description"),
        }
        self._must_not_be_closed()
        for name, value in wanted.items():
            if value not in (None, getattr(self, name)):
                self._set(name, value, actor=actor, at=at)
                self.system_text = None

    def set_priority(self, priority: TicketPriority, *, actor: str, sla: Sla, at: datetime) -> None:
        """Change the priority and, with it, the SLA targets. Raises `TicketClosed`."""
        self._must_not_be_closed()
        if priority is not self.priority:
            self._update_timers(sla, at)
            self._set("priority", priority, actor=actor, at=at)
            self._apply_sla_targets(sla, at)
            self._update_timers(sla, at)

    def assign(self, assignee: UserId | None, *, actor: str, at: datetime) -> None:
        """Set or clear the assignee. Raises `TicketClosed`."""
        self._must_not_be_closed()
        self._set("assignee", assignee, actor=actor, at=at)

    def move_to_board(self, board_id: BoardId, *, actor: str, at: datetime) -> None:
        """Move the ticket to another board. Raises `TicketClosed`."""
        self._must_not_be_closed()
        self._set("board_id", board_id, actor=actor, at=at)

    def set_watchers(self, watchers: Iterable[UserId], *, actor: str, at: datetime) -> None:
        """Replace the watchers. Raises `BadText`."""
        wanted = tuple(dict.fromkeys(watchers))
        _check_count(wanted, MAX_WATCHERS, "watchers")
        self._set("watchers", wanted, actor=actor, at=at)

    def set_checklist(self, items: Iterable[ChecklistItem], *, actor: str, at: datetime) -> None:
        """Replace the checklist. Raises `TicketClosed`, `BadText`."""
        self._must_not_be_closed()
        wanted = tuple(items)
        _check_count(wanted, MAX_CHECKLIST_ITEMS, "checklist")
        self._set("checklist", wanted, actor=actor, at=at)

    def comment(self, text: str, *, public: bool, author: str, sla: Sla, at: datetime) -> Comment:
        """Add a comment. A ``public`` one counts as a reply to the customer.

        Raises:
            TicketClosed: the ticket is closed.
            BadText: the text is empty or too long.
        """
        cleaned = paragraph(text, field="text")
        if not cleaned:
            raise BadText("text must not be empty", field="text")
        self._must_not_be_closed()
        created = Comment(id=new_id(), author=author, text=cleaned, public=public, created_at=at)
        fields = self._event_fields(author, at)
        self._record(TicketCommented(**fields, comment_id=created.id, public=public))
        if public:
            self.record_first_reply(actor=author, sla=sla, at=at)
        return created

    def record_first_reply(self, *, actor: str, sla: Sla, at: datetime) -> None:
        """Record the first staff reply to the customer. Later calls have no effect."""
        if self.replied_at is None and not self.status.is_final:
            self.replied_at = at
            self._record(TicketAnswered(**self._event_fields(actor, at)))
            self._update_timers(sla, at)

    def tick(self, *, sla: Sla, at: datetime) -> None:
        """Apply due SLA warnings and breaches, and close the ticket after the reopen window."""
        resolved = self.resolved_at if self.status is TicketStatus.RESOLVED else None
        if resolved is not None and at >= resolved + sla.reopen_within:
            self.move(TicketStatus.CLOSED, actor=PLATFORM, sla=sla, at=at)
        self._update_timers(sla, at)

    def _set(self, name: str, value: Any, *, actor: str, at: datetime) -> None:
        before = getattr(self, name)
        if value != before:
            setattr(self, name, value)
            change = {"before": _to_json(before), "after": _to_json(value)}
            self._record(TicketEdited(**self._event_fields(actor, at), field=name, **change))

    def _apply_sla_targets(self, sla: Sla, at: datetime) -> None:
        """Apply the priority's SLA targets, keeping the elapsed time of existing timers."""
        target = sla.targets.get(self.priority)
        for name in _SLA_TIMERS:
            clock: SlaClock | None = getattr(self, name)
            wanted = None if target is None else getattr(target, name)
            if wanted is not None:
                clock = clock or SlaClock(target=wanted, left=wanted)
                clock = clock.with_target(wanted, at, sla.hours)
            setattr(self, name, clock if wanted is not None else None)

    def _update_timers(self, sla: Sla, at: datetime) -> None:
        """Run or pause both SLA timers to match the status, and record warnings and breaches."""
        due_times: list[datetime | None] = []
        if self.status is TicketStatus.RESOLVED and self.resolved_at is not None:
            due_times.append(self.resolved_at + sla.reopen_within)
        for name in _SLA_TIMERS:
            before: SlaClock | None = getattr(self, name)
            if before is not None:
                now = (at, sla.hours)
                runs = self.runs and not (name == "first_reply" and self.replied_at)
                clock = before.run(*now).tick(*now) if runs else before.stop(*now)
                self._record_sla_event(name, before, clock, at)
                setattr(self, name, clock)
                due_times.append(clock.next_at(*now))
        self.next_at = min((moment for moment in due_times if moment), default=None)

    def _record_sla_event(
        self, timer: str, before: SlaClock, after: SlaClock, at: datetime
    ) -> None:
        due = before.due_at or after.due_at
        if due is None:
            return
        fields = self._event_fields(PLATFORM, at)
        if after.breached_at != before.breached_at:
            self._record(SlaBreached(**fields, promise=timer, due_at=due))
        elif after.warned_at != before.warned_at:
            self._record(SlaWarned(**fields, promise=timer, due_at=due))

    def _must_not_be_closed(self) -> None:
        if self.status.is_final:
            raise TicketClosed

    def _event_fields(self, actor: str, at: datetime) -> _EventFields:
        return {
            "tenant_id": self.tenant_id,
            "occurred_at": at,
            "ticket_id": self.id,
            "actor": actor,
        }


class _EventFields(TypedDict):
    """Fields common to all ticket events."""

    tenant_id: TenantId
    occurred_at: datetime
    ticket_id: TicketId
    actor: str


def _check_count(entries: tuple[Any, ...], max_count: int, field: str) -> None:
    if len(entries) > max_count:
        raise BadText(
            Detail("%(field)s must have at most %(limit)s entries", field=field, limit=max_count),
            field=field,
        )


def _to_json(value: Any) -> Any:
    """Convert a field value to JSON for the ticket's history."""
    if isinstance(value, tuple):
        return [_to_json(each) for each in value]
    if isinstance(value, ChecklistItem):
        return {"text": value.text, "done": value.done}
    return str(value) if isinstance(value, UUID) else value


def _subject(text: str, *, field: str = "subject") -> str:
    return line(text, field=field, max_length=limits.TICKET_SUBJECT)
