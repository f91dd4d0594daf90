"""Templates for tickets that a shop opens often."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime

from commerce_agent.domain.entities.ticket import ChecklistItem, TicketDraft, TicketLinks
from commerce_agent.domain.services.text import template_variables as variables
from commerce_agent.domain.value_objects.ids import BoardId, TicketTemplateId
from commerce_agent.domain.value_objects.text import line, paragraph, tidy_line
from commerce_agent.domain.value_objects.ticket_status import TicketPriority
from shared.kernel import limits
from shared.kernel.errors import Conflict, NotFound
from shared.kernel.events import Aggregate
from shared.kernel.ids import TenantId, new_id


class TicketTemplateNotFound(NotFound):
    code = "ticket_template_not_found"
    message = "There is no such template."


class TicketTemplateNameTaken(Conflict):
    code = "ticket_template_name_taken"
    message = "Another template of this shop has this name."


@dataclass(frozen=True, slots=True, kw_only=True)
class TemplateDraft:
    """The validated fields of a template. Subject and description may use template variables.

    Raises:
        BadText, UnknownVariable, InvalidTemplate: a field is invalid.
    """

    name: str
    subject: str
    description: str = ""
    priority: TicketPriority = TicketPriority.NONE
    board_id: BoardId | None = None
    checklist: tuple[str, ...] = ()

    def __post_init__(self) -> None:
        cleaned = {
            "name": line(self.name, field="name", max_length=limits.BOARD_NAME),
            "subject": variables.validate_variables(
                line(self.subject, field="subject", max_length=limits.TICKET_SUBJECT)
            ),
            "description": variables.validate_variables(
                paragraph(self.description, field="description")
            ),
            "checklist": _items(self.checklist),
        }
        for field, value in cleaned.items():
            object.__setattr__(self, field, value)


class TicketTemplate(Aggregate):
    id: TicketTemplateId
    tenant_id: TenantId
    content: TemplateDraft
    created_at: datetime
    version: int = 1

    @classmethod
    def create(cls, content: TemplateDraft, *, tenant_id: TenantId, at: datetime) -> TicketTemplate:
        template_id = TicketTemplateId(new_id())
        return cls(id=template_id, tenant_id=tenant_id, content=content, created_at=at)

    def draft(
        self, values: variables.Values, links: TicketLinks
    ) -> tuple[TicketDraft, tuple[str, ...]]:
        """Render a ticket draft, and return it with the names of variables that had no value."""
        content = self.content
        subject = variables.fill(content.subject, values)
        description = variables.fill(content.description, values)
        draft = TicketDraft(
            subject=tidy_line(subject.text, max_length=limits.TICKET_SUBJECT) or content.name,
            description=description.text,
            priority=content.priority,
            links=links,
            board_id=content.board_id,
            checklist=tuple(ChecklistItem(text) for text in content.checklist),
        )
        return draft, tuple(dict.fromkeys((*subject.missing, *description.missing)))

    def revise(self, content: TemplateDraft) -> None:
        self.content = content


def _items(texts: Iterable[str]) -> tuple[str, ...]:
    return tuple(item.text for item in map(ChecklistItem, texts))
