"""The ticket: something that a shop has to see through to its end."""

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
from shared.kernel.errors import Conflict, NotFound
from shared.kernel.events import Aggregate
from shared.kernel.ids import ConversationId, TenantId, new_id

PLATFORM: Final = "platform"
"""The actor of what happens by itself."""
_PROMISES: Final = ("first_reply", "resolution")
MAX_CHECKLIST_ITEMS: Final = 50
MAX_WATCHERS: Final = 50


class TicketNotFound(NotFound):
    """There is no such ticket."""

    code = "ticket_not_found"
    message = "There is no such ticket."


class IllegalTicketTransition(Conflict):
    """A ticket in this state cannot become that."""

    code = "illegal_ticket_transition"
    message = "A ticket in this state cannot become that."


class TicketClosed(Conflict):
    """This ticket is closed for good."""

    code = "ticket_closed"
    message = "This ticket is closed for good."


@dataclass(frozen=True, slots=True, kw_only=True)
class TicketLinks:
    """What a ticket is about."""

    conversation_id: ConversationId | None = None
    customer_id: CustomerId | None = None
    order_id: OrderId | None = None
    payment_id: PaymentId | None = None


@dataclass(frozen=True, slots=True)
class ChecklistItem:
    """Raises `BadText`."""

    text: str
    done: bool = False

    def __post_init__(self) -> None:
        object.__setattr__(self, "text", line(self.text, field="checklist"))


@dataclass(frozen=True, slots=True, kw_only=True)
class TicketDraft:
    """What somebody wants to be seen to; checked when it is made. Raises `BadText`."""

    subject: str
    description: str = ""
    priority: TicketPriority = TicketPriority.NONE
    links: TicketLinks = field(default_factory=TicketLinks)
    board_id: BoardId | None = None
    """``None``: the shop's default board."""
    assignee: UserId | None = None
    checklist: tuple[ChecklistItem, ...] = ()
    source_key: str | None = None
    """What raised it, such as ``payment 0197… paid twice``: of one key there is one ticket, however
    often its cause is seen."""

    def __post_init__(self) -> None:
        object.__setattr__(self, "subject", line(self.subject, field="subject"))
        object.__setattr__(self, "description", paragraph(self.description, field="description"))
        _at_most(self.checklist, MAX_CHECKLIST_ITEMS, "checklist")


@dataclass(frozen=True, slots=True, kw_only=True)
class Comment:
    """Something said about a ticket; ``public`` was sent to the customer too."""

    id: UUID
    author: str
    text: str
    public: bool
    created_at: datetime


@dataclass(eq=False, kw_only=True)
class Ticket(Aggregate):
    """Its status moves along `TicketStatus`' graph; nothing changes any more once it is closed.

    Two clocks hold the shop to its promise: one until a person has answered, one until the matter
    is resolved. They stand still while the ticket is pending.
    """

    id: TicketId
    tenant_id: TenantId
    number: int
    """For people: the first of a shop is 1."""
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
    first_reply: SlaClock | None = None
    resolution: SlaClock | None = None
    replied_at: datetime | None = None
    resolved_at: datetime | None = None
    closed_at: datetime | None = None
    next_at: datetime | None = None
    """When time alone will next change something."""
    version: int = 1

    @property
    def is_late(self) -> bool:
        """Whether a promise was broken."""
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
    ) -> "Ticket":
        """Begin one. ``opened_by`` is a person, ``ai``, or the part of the platform it came from.

        Within a unit of work `open_ticket` does this, with the number and once per source.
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
        )
        about = ticket._about(opened_by, at)
        ticket._record(TicketOpened(**about, number=number, priority=ticket.priority))
        ticket._promise(sla, at)
        ticket._keep_time(sla, at)
        return ticket

    @property
    def runs(self) -> bool:
        """Whether the shop is the one to act."""
        return self.status in (TicketStatus.OPEN, TicketStatus.IN_PROGRESS)

    def move(self, target: TicketStatus, *, actor: str, sla: Sla, at: datetime) -> None:
        """Give it another status; the one it has changes nothing.

        Raises:
            IllegalTicketTransition: the graph has no such edge.
        """
        if target is self.status:
            return
        if not self.status.can_become(target):
            raise IllegalTicketTransition(
                f"a ticket that is {self.status} cannot become {target}",
                status=self.status.value,
            )
        before, self.status = self.status, target
        if target.is_final:
            self.closed_at = at
        else:
            self.resolved_at = at if target is TicketStatus.RESOLVED else None
        self._record(TicketMoved(**self._about(actor, at), before=before, after=target))
        self._keep_time(sla, at)

    def edit(
        self,
        *,
        actor: str,
        at: datetime,
        subject: str | None = None,
        description: str | None = None,
    ) -> None:
        """Say it in other words; ``None`` leaves a field as it is.

        Raises:
            TicketClosed, BadText: nothing has changed then.
        """
        wanted = {
            "subject": None if subject is None else line(subject, field="subject"),
            "description": None
            if description is None
            else paragraph(description, field="description"),
        }
        self._must_not_be_closed()
        for name, value in wanted.items():
            if value is not None:
                self._set(name, value, actor=actor, at=at)

    def press(self, priority: TicketPriority, *, actor: str, sla: Sla, at: datetime) -> None:
        """Give it another priority, and so other promises. Raises `TicketClosed`."""
        self._must_not_be_closed()
        if priority is not self.priority:
            self._keep_time(sla, at)
            self._set("priority", priority, actor=actor, at=at)
            self._promise(sla, at)
            self._keep_time(sla, at)

    def assign(self, assignee: UserId | None, *, actor: str, at: datetime) -> None:
        """Give it to somebody, or to nobody. Raises `TicketClosed`."""
        self._must_not_be_closed()
        self._set("assignee", assignee, actor=actor, at=at)

    def put_on(self, board_id: BoardId, *, actor: str, at: datetime) -> None:
        """Have it on another board. Raises `TicketClosed`."""
        self._must_not_be_closed()
        self._set("board_id", board_id, actor=actor, at=at)

    def watch(self, watchers: Iterable[UserId], *, actor: str, at: datetime) -> None:
        """These want to know what happens to it. Raises `BadText`."""
        wanted = tuple(dict.fromkeys(watchers))
        _at_most(wanted, MAX_WATCHERS, "watchers")
        self._set("watchers", wanted, actor=actor, at=at)

    def check(self, items: Iterable[ChecklistItem], *, actor: str, at: datetime) -> None:
        """Have exactly this checklist. Raises `TicketClosed`, `BadText`."""
        self._must_not_be_closed()
        wanted = tuple(items)
        _at_most(wanted, MAX_CHECKLIST_ITEMS, "checklist")
        self._set("checklist", wanted, actor=actor, at=at)

    def comment(self, text: str, *, public: bool, author: str, sla: Sla, at: datetime) -> Comment:
        """Say something about it; in ``public`` is an answer to the customer.

        Raises:
            TicketClosed: nobody reads it any more.
            BadText: there is nothing to say, or too much.
        """
        kept = paragraph(text, field="text")
        if not kept:
            raise BadText("text must not be empty", field="text")
        self._must_not_be_closed()
        said = Comment(id=new_id(), author=author, text=kept, public=public, created_at=at)
        about = self._about(author, at)
        self._record(TicketCommented(**about, comment_id=said.id, public=public))
        if public:
            self.answer(actor=author, sla=sla, at=at)
        return said

    def answer(self, *, actor: str, sla: Sla, at: datetime) -> None:
        """A person has answered the customer; only the first time counts."""
        if self.replied_at is None and not self.status.is_final:
            self.replied_at = at
            self._record(TicketAnswered(**self._about(actor, at)))
            self._keep_time(sla, at)

    def tick(self, *, sla: Sla, at: datetime) -> None:
        """Notice what time has brought: a warning, a breach, or that nobody objected to the
        solution for so long that the ticket is closed."""
        resolved = self.resolved_at if self.status is TicketStatus.RESOLVED else None
        if resolved is not None and at >= resolved + sla.reopen_within:
            self.move(TicketStatus.CLOSED, actor=PLATFORM, sla=sla, at=at)
        self._keep_time(sla, at)

    def _set(self, name: str, value: Any, *, actor: str, at: datetime) -> None:
        before = getattr(self, name)
        if value != before:
            setattr(self, name, value)
            told = {"before": _told(before), "after": _told(value)}
            self._record(TicketEdited(**self._about(actor, at), field=name, **told))

    def _promise(self, sla: Sla, at: datetime) -> None:
        """What the priority promises. Of a clock that there was, as much has passed."""
        target = sla.targets.get(self.priority)
        for name in _PROMISES:
            clock: SlaClock | None = getattr(self, name)
            wanted = None if target is None else getattr(target, name)
            if wanted is not None:
                clock = clock or SlaClock(target=wanted, left=wanted)
                clock = clock.aim(wanted, at, sla.hours)
            setattr(self, name, clock if wanted is not None else None)

    def _keep_time(self, sla: Sla, at: datetime) -> None:
        """Have both clocks run or stand as the ticket stands, and tell what they show."""
        moments: list[datetime | None] = []
        if self.status is TicketStatus.RESOLVED and self.resolved_at is not None:
            moments.append(self.resolved_at + sla.reopen_within)
        for name in _PROMISES:
            before: SlaClock | None = getattr(self, name)
            if before is not None:
                now = (at, sla.hours)
                runs = self.runs and not (name == "first_reply" and self.replied_at)
                clock = before.run(*now).tick(*now) if runs else before.stop(*now)
                self._tell(name, before, clock, at)
                setattr(self, name, clock)
                moments.append(clock.next_at(*now))
        self.next_at = min((moment for moment in moments if moment), default=None)

    def _tell(self, promise: str, before: SlaClock, after: SlaClock, at: datetime) -> None:
        due = before.due_at or after.due_at
        if due is None:
            return
        about = self._about(PLATFORM, at)
        if after.breached_at != before.breached_at:
            self._record(SlaBreached(**about, promise=promise, due_at=due))
        elif after.warned_at != before.warned_at:
            self._record(SlaWarned(**about, promise=promise, due_at=due))

    def _must_not_be_closed(self) -> None:
        if self.status.is_final:
            raise TicketClosed

    def _about(self, actor: str, at: datetime) -> "_About":
        return {
            "tenant_id": self.tenant_id,
            "occurred_at": at,
            "ticket_id": self.id,
            "actor": actor,
        }


class _About(TypedDict):
    """What all events of a ticket say."""

    tenant_id: TenantId
    occurred_at: datetime
    ticket_id: TicketId
    actor: str


def _at_most(entries: tuple[Any, ...], most: int, field: str) -> None:
    if len(entries) > most:
        raise BadText(f"{field} holds at most {most} entries", field=field)


def _told(value: Any) -> Any:
    """A field's value as its history says it."""
    if isinstance(value, tuple):
        return [_told(each) for each in value]
    if isinstance(value, ChecklistItem):
        return {"text": value.text, "done": value.done}
    return str(value) if isinstance(value, UUID) else value
