"""Template filters that show a ticket in the reader's language, if the platform wrote it."""

from commerce_agent.domain.entities.shipment import Shipment
from commerce_agent.domain.entities.ticket import Ticket
from commerce_agent.domain.services.text.ticket_subjects import subject_in
from commerce_agent.domain.value_objects.ticket_texts import TEXTS, SystemText
from gateway.interface.i18n.translations import current_language, gettext


def ticket_subject(ticket: Ticket) -> str:
    text = _system_text(ticket)
    return subject_in(current_language.get(), text) if text else ticket.subject


def ticket_description(ticket: Ticket) -> str:
    text = _system_text(ticket)
    return text.description(gettext) if text else ticket.description


def shipment_problem(shipment: Shipment, number: str) -> str:
    """Return the text of the ticket about a shipment's problem."""
    values = {"number": number, "booking": str(shipment.id), "detail": shipment.detail}
    text = SystemText(f"shipment_{shipment.problem}", values)
    return f"{subject_in(current_language.get(), text)}\n{text.description(gettext)}"


def _system_text(ticket: Ticket) -> SystemText | None:
    """A code from a newer release is unknown here, and its stored English text is shown."""
    text = ticket.system_text
    return text if text is not None and text.code in TEXTS else None
