"""Console routes for ticket templates."""

from typing import Annotated

from fastapi import Form, Response
from pydantic import Field

from commerce_agent.domain.entities.ticket_template import TemplateDraft, TicketTemplateNameTaken
from commerce_agent.domain.value_objects.ids import BoardId, TicketTemplateId
from commerce_agent.domain.value_objects.ticket_status import TicketPriority
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FormModel, done, errors_on
from gateway.interface.console.routing import console_router
from gateway.interface.console.tickets.context import board_label
from gateway.interface.console.view import CurrentView
from gateway.interface.formatting.placeholders import with_names
from gateway.interface.i18n.translations import _
from shared.kernel import limits

router = console_router("/console/tickets/templates", Scope.HELPDESK_WRITE)


class TemplateForm(FormModel):
    id: TicketTemplateId | None = None
    name: str = Field(max_length=limits.BOARD_NAME)
    subject: str
    description: str = ""
    priority: TicketPriority = TicketPriority.NONE
    board_id: BoardId | None = None
    checklist: str = ""

    def draft(self) -> TemplateDraft:
        steps = tuple(step for step in self.checklist.splitlines() if step.strip())
        texts = {"subject": with_names(self.subject), "description": with_names(self.description)}
        values = self.model_dump(exclude={"id"})
        values.update(texts, checklist=steps)
        return TemplateDraft(**values)


@router.get("")
async def templates_page(view: CurrentView) -> Response:
    templates = await view.helpdesk.ticket_queries.templates(view.tenant_id)
    return await view.page("console/tickets/templates.html", templates=templates)


@router.get("/form")
async def template_form(view: CurrentView, id: TicketTemplateId | None = None) -> Response:
    boards = await view.helpdesk.ticket_queries.boards(view.tenant_id)
    return view.fragment(
        "console/tickets/_template_form.html",
        edited=await view.helpdesk.ticket_queries.template(view.tenant_id, id) if id else None,
        boards=[(board.id, board_label(board.name)) for board in boards],
    )


@router.post("")
async def save_template(view: CurrentView, form: Annotated[TemplateForm, Form()]) -> Response:
    with errors_on("name", TicketTemplateNameTaken):
        if form.id is None:
            await view.helpdesk.ticket_templates.create(view.tenant_id, form.draft())
        else:
            await view.helpdesk.ticket_templates.change(view.tenant_id, form.id, form.draft())
    return done(_("Saved."))


@router.post("/{template_id}/delete")
async def delete_template(view: CurrentView, template_id: TicketTemplateId) -> Response:
    await view.helpdesk.ticket_templates.remove(view.tenant_id, template_id)
    return done(_("Template deleted."))
