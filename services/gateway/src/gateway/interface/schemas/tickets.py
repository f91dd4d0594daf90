"""Request and response schemas for tickets, boards and ticket templates."""

from collections.abc import Mapping
from datetime import datetime
from typing import Annotated, Any
from uuid import UUID

from pydantic import Field, model_validator

from commerce_agent.application.services.tickets.ticket_service import TicketChanges
from commerce_agent.domain.entities.ticket import (
    MAX_CHECKLIST_ITEMS,
    MAX_WATCHERS,
    ChecklistItem,
    TicketDraft,
    TicketLinks,
)
from commerce_agent.domain.entities.ticket_board import Column
from commerce_agent.domain.entities.ticket_template import TemplateDraft, TicketTemplate
from commerce_agent.domain.value_objects import ids
from commerce_agent.domain.value_objects.ticket_status import TicketPriority, TicketStatus
from gateway.interface.schemas.common import RequestBody, ResponseBody, read_fields
from shared.kernel import limits
from shared.kernel.ids import ConversationId

Subject = Annotated[str, Field(min_length=1, max_length=limits.TICKET_SUBJECT)]
Description = Annotated[str, Field(max_length=limits.PARAGRAPH)]
Name = Annotated[str, Field(min_length=1, max_length=limits.BOARD_NAME)]


class ChecklistItemBody(RequestBody):
    text: Subject
    done: bool = False

    def item(self) -> ChecklistItem:
        return ChecklistItem(self.text, self.done)


Checklist = Annotated[list[ChecklistItemBody], Field(max_length=MAX_CHECKLIST_ITEMS)]


class LinksBody(RequestBody):
    """The records that a ticket is linked to. A conversation or order implies its customer."""

    conversation_id: ConversationId | None = None
    customer_id: ids.CustomerId | None = None
    order_id: ids.OrderId | None = None

    def links(self) -> TicketLinks:
        return TicketLinks(
            conversation_id=self.conversation_id,
            customer_id=self.customer_id,
            order_id=self.order_id,
        )


class TicketCreate(LinksBody):
    subject: Subject
    description: Description = ""
    priority: TicketPriority = TicketPriority.NONE
    board_id: ids.BoardId | None = Field(default=None, description="The default board if left out.")
    assignee: ids.UserId | None = None
    checklist: Checklist = []

    def draft(self) -> TicketDraft:
        """Build the draft. Raises `BadText`."""
        return self.build(
            TicketDraft,
            but=("conversation_id", "customer_id", "order_id"),
            links=self.links(),
            checklist=tuple(item.item() for item in self.checklist),
        )


class TicketUpdate(RequestBody):
    subject: Subject | None = None
    description: Description | None = None
    priority: TicketPriority | None = None
    board_id: ids.BoardId | None = None
    watchers: list[ids.UserId] | None = Field(default=None, max_length=MAX_WATCHERS)
    checklist: Checklist | None = None

    def wanted(self) -> TicketChanges:
        """Build the changes. Raises `BadText`."""
        return self.build(
            TicketChanges,
            watchers=None if self.watchers is None else tuple(self.watchers),
            checklist=None
            if self.checklist is None
            else tuple(item.item() for item in self.checklist),
        )


class Assignment(RequestBody):
    assignee: ids.UserId | None = Field(description="Null removes the assignee.")


class TicketMove(RequestBody):
    """The target of a move: a status, or a position in a board column, which sets the status."""

    status: TicketStatus | None = None
    column: Name | None = None
    after: ids.TicketId | None = Field(
        default=None, description="Place it directly after this ticket. If omitted, at the top."
    )
    tell_customer: bool = Field(
        default=True,
        description="Notify the customer in the conversation if the ticket becomes resolved.",
    )

    @model_validator(mode="after")
    def _require_one_target(self) -> TicketMove:
        if (self.status is None) == (self.column is None):
            raise ValueError("give either status or column")
        if self.status is not None and self.after is not None:
            raise ValueError("after can only be used with column")
        return self


class CommentCreate(RequestBody):
    text: Annotated[str, Field(min_length=1, max_length=limits.PARAGRAPH)]
    public: bool = Field(default=False, description="Also send it to the customer.")


class ChecklistItemResponse(ResponseBody):
    text: str
    done: bool


class TicketLinksResponse(ResponseBody):
    conversation_id: ConversationId | None
    customer_id: ids.CustomerId | None
    order_id: ids.OrderId | None
    payment_id: ids.PaymentId | None


class SlaTimerResponse(ResponseBody):
    """An SLA timer, counted in business hours. It is stopped while `due_at` is null."""

    due_at: datetime | None
    warned_at: datetime | None
    breached_at: datetime | None


class TicketResponse(ResponseBody):
    id: ids.TicketId
    number: int
    subject: str
    description: str
    status: TicketStatus
    priority: TicketPriority
    board_id: ids.BoardId
    assignee: ids.UserId | None
    watchers: list[ids.UserId]
    checklist: list[ChecklistItemResponse]
    links: TicketLinksResponse
    first_reply: SlaTimerResponse | None = Field(description="Null if there is no SLA target.")
    resolution: SlaTimerResponse | None
    opened_by: str
    created_at: datetime
    replied_at: datetime | None
    resolved_at: datetime | None
    closed_at: datetime | None
    version: int


class CommentResponse(ResponseBody):
    id: UUID
    author: str
    text: str
    public: bool
    created_at: datetime


class TicketEventResponse(ResponseBody):
    """An event in a ticket's history, with its actor and details."""

    id: UUID
    name: str = Field(examples=["ticket.moved"])
    actor: str
    body: Mapping[str, Any]
    occurred_at: datetime


class ColumnBody(RequestBody):
    name: Name
    statuses: list[TicketStatus] = Field(min_length=1, max_length=len(TicketStatus))

    def column(self) -> Column:
        return Column(self.name, tuple(self.statuses))


class ColumnsBody(RequestBody):
    columns: list[ColumnBody] | None = Field(
        default=None,
        max_length=limits.BOARD_COLUMNS,
        description=(
            "Each status must be in exactly one column. Null keeps the current columns, or uses "
            "the defaults for a new board."
        ),
    )

    def wanted(self) -> list[Column] | None:
        return None if self.columns is None else [column.column() for column in self.columns]


class BoardCreate(ColumnsBody):
    name: Name


class BoardUpdate(ColumnsBody):
    name: Name | None = None
    make_default: bool = Field(default=False, description="Put new tickets on this board.")


class ColumnResponse(ResponseBody):
    name: str
    statuses: list[TicketStatus]


class BoardResponse(ResponseBody):
    id: ids.BoardId
    name: str
    columns: list[ColumnResponse]
    is_default: bool
    created_at: datetime
    version: int


class TemplateBody(RequestBody):
    """A ticket template. Subject and description may use variables such as `{{customer.name}}`."""

    name: Name
    subject: Subject
    description: Description = ""
    priority: TicketPriority = TicketPriority.NONE
    board_id: ids.BoardId | None = None
    checklist: list[Subject] = Field(default=[], max_length=MAX_CHECKLIST_ITEMS)

    def content(self) -> TemplateDraft:
        """Build the draft. Raises `BadText`, `UnknownVariable`, `InvalidTemplate`."""
        return self.build(TemplateDraft, checklist=tuple(self.checklist))


class TicketTemplateResponse(ResponseBody):
    id: ids.TicketTemplateId
    name: str
    subject: str
    description: str
    priority: TicketPriority
    board_id: ids.BoardId | None
    checklist: list[str]
    created_at: datetime
    version: int

    @classmethod
    def of(cls, template: TicketTemplate) -> TicketTemplateResponse:
        own = ("id", "created_at", "version")
        content = read_fields(template.content, cls, but=own)
        return cls(**content, **{name: getattr(template, name) for name in own})


class AppliedTemplateResponse(ResponseBody):
    ticket: TicketResponse
    missing: list[str] = Field(description="Variables that had no value and were left blank.")
