"""Routes of a chat's side panel: the customer, labels and tickets."""

from typing import Annotated, Final
from uuid import UUID

from fastapi import Form, Request, Response
from pydantic import Field

from commerce_agent.domain.entities.customer import PhoneRequired, PhoneTaken
from commerce_agent.domain.entities.ticket import TicketDraft, TicketLinks
from commerce_agent.domain.value_objects.customers.phone import BadPhone
from commerce_agent.domain.value_objects.ids import LabelId, TicketId
from commerce_agent.domain.value_objects.text import tidy_line
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FormModel, done, errors_on
from gateway.interface.console.inbox.page import CurrentInboxPage
from gateway.interface.console.routing import console_router
from gateway.interface.console.sign_in.login import read_form
from gateway.interface.console.tickets.pages import change_status
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.ids import ConversationId

router = console_router("/console/inbox", Scope.CONVERSATIONS_READ)

_MAX_SUBJECT_LENGTH: Final = 80
"""A ticket created from a message takes this many characters of it as its subject."""


class CustomerForm(FormModel):
    name: str = Field(default="", max_length=limits.NAME)
    phone: str | None = Field(default=None, max_length=limits.PHONE)
    address: str = Field(default="", max_length=limits.ADDRESS)
    language: str = ""
    note: str = ""  # the customer checks its length, which a merge can raise
    version: int | None = None


@router.get("/{conversation_id}/about")
async def details_fragment(conversation_id: ConversationId, read: CurrentInboxPage) -> Response:
    return await read.about(conversation_id)


@router.get("/{conversation_id}/customer")
async def customer_dialog(
    conversation_id: ConversationId, read: CurrentInboxPage, view: CurrentView
) -> Response:
    conversation = await read.conversation(conversation_id)
    customer = await view.services.customer_queries.get(view.tenant_id, conversation.customer_id)
    return view.fragment("console/inbox/_edit_customer.html", customer=customer)


@router.post("/{conversation_id}/customer")
async def edit_customer(
    conversation_id: ConversationId,
    read: CurrentInboxPage,
    view: CurrentView,
    form: Annotated[CustomerForm, Form()],
) -> Response:
    view.require(Scope.CUSTOMERS_WRITE)
    conversation = await read.conversation(conversation_id)
    with errors_on("phone", BadPhone, PhoneTaken, PhoneRequired):
        await view.helpdesk.customers.update(
            view.tenant_id,
            conversation.customer_id,
            **form.model_dump(exclude={"version"}),
            expected_version=form.version,
        )
    return done(_("Customer saved."))


@router.post("/{conversation_id}/block")
async def set_blocked(
    conversation_id: ConversationId,
    read: CurrentInboxPage,
    view: CurrentView,
    blocked: Annotated[bool, Form()] = True,
) -> Response:
    view.require(Scope.CUSTOMERS_WRITE)
    conversation = await read.conversation(conversation_id)
    await view.helpdesk.customers.update(view.tenant_id, conversation.customer_id, blocked=blocked)
    return done(_("Customer blocked.") if blocked else _("Customer unblocked."))


@router.post("/{conversation_id}/labels/{label_id}")
async def add_label(
    conversation_id: ConversationId, label_id: LabelId, view: CurrentView
) -> Response:
    view.require(Scope.CONVERSATIONS_WRITE)
    await view.helpdesk.labels.apply(
        view.tenant_id, [conversation_id], [label_id], actor=view.caller.name
    )
    return done()


@router.delete("/{conversation_id}/labels/{label_id}")
async def remove_label(
    conversation_id: ConversationId, label_id: LabelId, view: CurrentView
) -> Response:
    view.require(Scope.CONVERSATIONS_WRITE)
    await view.helpdesk.labels.remove(
        view.tenant_id, conversation_id, label_id, actor=view.caller.name
    )
    return done()


@router.post("/{conversation_id}/messages/{message_id}/ticket")
async def open_ticket(
    request: Request, conversation_id: ConversationId, message_id: UUID, view: CurrentView
) -> Response:
    """Create a ticket from a message. Idempotent: a message gets at most one ticket."""
    view.require(Scope.TICKETS_WRITE)
    text = (await read_form(request)).get("text", "")
    draft = TicketDraft(
        subject=tidy_line(text.strip().partition("\n")[0], max_length=_MAX_SUBJECT_LENGTH),
        description="\n".join(tidy_line(line, max_length=len(text)) for line in text.splitlines()),
        links=TicketLinks(conversation_id=conversation_id),
        source_key=f"message {message_id}",
    )
    await view.helpdesk.tickets.open(view.tenant_id, draft, actor=view.caller.name)
    return done(_("This message now has a ticket."))


@router.post("/{conversation_id}/tickets/{ticket_id}/status")
async def move_ticket(
    conversation_id: ConversationId, ticket_id: TicketId, view: CurrentView
) -> Response:
    return await change_status(view, ticket_id)
