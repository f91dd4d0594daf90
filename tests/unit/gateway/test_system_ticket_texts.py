"""Tickets that the platform writes show in the reader's language until somebody rewords them."""

import re
from datetime import UTC, datetime

from commerce_agent.domain.entities.ticket import Ticket, TicketDraft
from commerce_agent.domain.services.payments.rules import PaymentIssue
from commerce_agent.domain.services.text import ticket_subjects
from commerce_agent.domain.value_objects.tenants.locale import Language
from commerce_agent.domain.value_objects.ticket_status import TicketPriority
from commerce_agent.domain.value_objects.ticket_texts import TEXTS, SystemText
from gateway.interface.formatting.tickets import ticket_description, ticket_subject
from gateway.interface.i18n.translations import use_language
from shared.kernel.ids import new_id
from tests.support.commerce.entities import SLA

AT = datetime(2026, 3, 1, tzinfo=UTC)


def test_every_payment_issue_has_a_text():
    assert set(PaymentIssue) - {PaymentIssue.UNKNOWN_REFERENCE} <= set(TEXTS)


def test_a_system_ticket_is_translated_until_it_is_reworded():
    values = {"number": "KB-1", "received": "Rp5", "total": "Rp9", "detail": ""}
    draft = TicketDraft.of_system(
        SystemText("underpaid", values), priority=TicketPriority.HIGH, source_key="k"
    )
    ticket = Ticket.open(
        draft, tenant_id=new_id(), number=1, board_id=new_id(), opened_by="x", sla=SLA, at=AT
    )
    assert ticket.subject == "Order KB-1: the customer paid too little"

    with use_language(Language("id")):
        assert ticket_subject(ticket) == "Pesanan KB-1: pelanggan kurang bayar"
        assert ticket_description(ticket).endswith("\nDiterima Rp5; tagihannya Rp9.")
        ticket.edit(actor="Dewi", at=AT, subject="Telepon Sari")
        assert ticket_subject(ticket) == "Telepon Sari"


def test_each_subject_is_in_indonesian_with_the_same_values():
    values = re.compile(r"%\(\w+\)s").findall
    english = {code: set(values(subject)) for code, (subject, _) in TEXTS.items()}
    assert {code: set(values(each)) for code, each in ticket_subjects.INDONESIAN.items()} == english
