"""Console routes that open one ticket, show it and change it."""

from dataclasses import replace
from typing import Annotated
from uuid import UUID

from fastapi import Form, Response

from commerce_agent.application.queries.page import MAX_PAGE_SIZE
from commerce_agent.application.services.tickets.ticket_service import TicketChanges
from commerce_agent.domain.entities.ticket import ChecklistItem, TicketDraft, TicketLinks
from commerce_agent.domain.services.optimistic_lock import VersionConflict
from commerce_agent.domain.value_objects.ids import (
    BoardId,
    CustomerId,
    TicketId,
    TicketTemplateId,
    UserId,
)
from commerce_agent.domain.value_objects.ticket_status import TicketPriority
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FieldError, FormModel, done
from gateway.interface.console.routing import console_router
from gateway.interface.console.tickets.context import board_label, ticket_context
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import _
from shared.kernel.ids import ConversationId

router = console_router("/console/tickets", Scope.TICKETS_READ)


class NewTicketForm(FormModel):
    key: UUID
    """Made with the form, so that sending it twice opens one ticket."""
    template: TicketTemplateId | None = None
    subject: str = ""
    description: str = ""
    priority: TicketPriority = TicketPriority.NONE
    assignee: UserId | None = None
    board_id: BoardId | None = None
    conversation: ConversationId | None = None
    customer: CustomerId | None = None


class TextForm(FormModel):
    subject: str
    description: str = ""


class PropertyForm(FormModel):
    priority: TicketPriority | None = None
    board_id: BoardId | None = None


class AssigneeForm(FormModel):
    assignee: UserId | None = None


class ChecklistForm(FormModel):
    version: int | None = None
    add: str = ""
    toggle: int | None = None
    remove: int | None = None
    step: str = ""
    """The text of the step to tick or remove."""


class CommentForm(FormModel):
    text: str
    public: bool = False


@router.get("/new")
async def new_ticket_form(view: CurrentView) -> Response:
    """Render the dialog. ``conversation``, ``customer`` and ``board_id`` in the query pass on."""
    boards = await view.helpdesk.ticket_queries.boards(view.tenant_id)
    return view.fragment(
        "console/tickets/_new.html",
        templates=await view.helpdesk.ticket_queries.templates(view.tenant_id),
        boards=[(board.id, board_label(board.name)) for board in boards],
        **await ticket_context(view, ()),
    )


@router.post("/new")
async def create_ticket(view: CurrentView, form: Annotated[NewTicketForm, Form()]) -> Response:
    view.require(Scope.TICKETS_WRITE)
    tenant_id = view.tenant_id
    actor = view.caller.name
    links = TicketLinks(conversation_id=form.conversation, customer_id=form.customer)
    if form.template:
        ticket = (
            await view.helpdesk.ticket_templates.apply(tenant_id, form.template, links, actor=actor)
        ).ticket
    elif not form.subject:
        raise FieldError("subject", _("Fill in this field."))
    else:
        draft = TicketDraft(
            **form.model_dump(
                include={"subject", "description", "priority", "assignee", "board_id"}
            ),
            links=links,
            source_key=f"console {form.key}",
        )
        ticket = await view.helpdesk.tickets.open(tenant_id, draft, actor=actor)
    return done(_("Ticket opened."), go_to=f"{router.prefix}/{ticket.id}")


@router.get("/{ticket_id}")
async def ticket_page(view: CurrentView, ticket_id: TicketId) -> Response:
    tickets = view.helpdesk.ticket_queries
    tenant_id = view.tenant_id
    ticket = await tickets.get(tenant_id, ticket_id)
    comments = await tickets.comments(tenant_id, ticket_id, limit=MAX_PAGE_SIZE)
    history = await tickets.history(tenant_id, ticket_id, limit=MAX_PAGE_SIZE)
    order_id = ticket.links.order_id
    return await view.page(
        "console/tickets/ticket.html",
        ticket=ticket,
        comments=comments.data,
        history=history.data,
        returns=(await view.services.return_queries.list(tenant_id, ticket_id=ticket_id)).data,
        boards=[(each.id, board_label(each.name)) for each in await tickets.boards(tenant_id)],
        order=await view.services.order_queries.get(tenant_id, order_id) if order_id else None,
        **await ticket_context(view, [ticket]),
    )


@router.post("/{ticket_id}/text")
async def edit_text(
    view: CurrentView, ticket_id: TicketId, form: Annotated[TextForm, Form()]
) -> Response:
    view.require(Scope.TICKETS_WRITE)
    changes = TicketChanges(subject=form.subject, description=form.description)
    await view.helpdesk.tickets.change(view.tenant_id, ticket_id, changes, actor=view.caller.name)
    return done(_("Saved."), reload=True)


@router.post("/{ticket_id}/properties")
async def set_property(
    view: CurrentView, ticket_id: TicketId, form: Annotated[PropertyForm, Form()]
) -> Response:
    view.require(Scope.TICKETS_WRITE)
    changes = TicketChanges(priority=form.priority, board_id=form.board_id)
    await view.helpdesk.tickets.change(view.tenant_id, ticket_id, changes, actor=view.caller.name)
    return done(_("Saved."))


@router.post("/{ticket_id}/assignee")
async def assign(
    view: CurrentView, ticket_id: TicketId, form: Annotated[AssigneeForm, Form()]
) -> Response:
    view.require(Scope.TICKETS_WRITE)
    await view.helpdesk.tickets.assign(
        view.tenant_id, ticket_id, form.assignee, actor=view.caller.name
    )
    return done(_("Saved."))


@router.post("/{ticket_id}/checklist")
async def change_checklist(
    view: CurrentView, ticket_id: TicketId, form: Annotated[ChecklistForm, Form()]
) -> Response:
    """Add, tick or remove a step. A position needs the step's text, or the version, to match."""
    view.require(Scope.TICKETS_WRITE)
    ticket = await view.helpdesk.ticket_queries.get(view.tenant_id, ticket_id)
    position = form.remove if form.toggle is None else form.toggle
    texts = {index: step.text.strip() for index, step in enumerate(ticket.checklist)}
    if form.step and position is not None and texts.get(position) != form.step:
        raise VersionConflict(version=ticket.version)
    steps = [
        replace(step, done=step.done != (index == form.toggle))
        for index, step in enumerate(ticket.checklist)
        if index != form.remove
    ]
    changes = TicketChanges(checklist=(*steps, *([ChecklistItem(form.add)] if form.add else ())))
    version = ticket.version if form.version is None else form.version
    await view.helpdesk.tickets.change(
        view.tenant_id, ticket_id, changes, actor=view.caller.name, expected_version=version
    )
    return done()


@router.post("/{ticket_id}/comments")
async def comment(
    view: CurrentView, ticket_id: TicketId, form: Annotated[CommentForm, Form()]
) -> Response:
    view.require(Scope.TICKETS_WRITE)
    await view.helpdesk.tickets.comment(
        view.tenant_id, ticket_id, form.text, public=form.public, actor=view.caller.name
    )
    return done(_("Sent to the customer.") if form.public else _("Note added."))
