"""Boards, templates, and what staff's texts may name."""

from datetime import UTC, datetime

import pytest

from commerce_agent.domain.entities.ticket import ChecklistItem, TicketLinks
from commerce_agent.domain.entities.ticket_board import (
    DEFAULT_COLUMNS,
    BadBoard,
    Column,
    ColumnNotFound,
    TicketBoard,
)
from commerce_agent.domain.entities.ticket_template import TemplateDraft, TicketTemplate
from commerce_agent.domain.services.text.template_variables import (
    RenderedText,
    UnknownVariable,
    fill,
)
from commerce_agent.domain.value_objects.ticket_status import TicketStatus
from shared.kernel.errors import Invalid
from shared.kernel.ids import TenantId, new_id

AT = datetime(2026, 3, 1, tzinfo=UTC)
TENANT = TenantId(new_id())
S = TicketStatus


def test_a_ticket_that_is_dropped_takes_the_first_status_that_it_can() -> None:
    board = TicketBoard.create(tenant_id=TENANT, name="Retur", at=AT)

    assert board.status_in("Done", S.OPEN) is S.RESOLVED
    assert board.status_in("Done", S.CLOSED) is S.CLOSED
    assert board.status_in("Waiting", S.RESOLVED) is S.PENDING  # which the ticket will refuse
    with pytest.raises(ColumnNotFound):
        board.status_in("Selesai", S.OPEN)


@pytest.mark.parametrize(
    "columns",
    [
        DEFAULT_COLUMNS[:3],
        (*DEFAULT_COLUMNS, Column("Again", (S.OPEN,))),
        (*DEFAULT_COLUMNS, Column("Empty", ())),
        (Column("A", (S.OPEN,)), Column("A", tuple(s for s in S if s is not S.OPEN))),
    ],
)
def test_every_status_stands_in_exactly_one_column(columns: tuple[Column, ...]) -> None:
    board = TicketBoard.create(tenant_id=TENANT, name="Retur", at=AT)
    with pytest.raises(BadBoard):
        board.change(name="Lain", columns=columns)
    assert (board.name, board.columns) == ("Retur", DEFAULT_COLUMNS)


def test_a_text_is_filled_and_its_gaps_are_told() -> None:
    values = {"customer": {"name": "Sari {{shop.name}}", "phone": None}, "shop": {"name": "Kopi"}}
    text = "Halo {{ customer.name }} dari {{shop.name}}: {{customer.phone}}{{order.number?}}!"

    assert fill(text, values) == RenderedText(
        "Halo Sari {{shop.name}} dari Kopi: !", ("customer.phone",)
    )


def test_template_fills_a_draft_and_reports_missing_values() -> None:
    content = TemplateDraft(
        name="Retur",
        subject="Retur {{order.number}}",
        description="{{customer.name}}",
        checklist=("Foto",),
    )
    template = TicketTemplate.create(content, tenant_id=TENANT, at=AT)

    draft, missing = template.draft({"order": {"number": "KB-1"}}, TicketLinks())

    assert (draft.subject, draft.description) == ("Retur KB-1", "")
    assert draft.checklist == (ChecklistItem("Foto"),)
    assert missing == ("customer.name",)


@pytest.mark.parametrize("text", ["{{customer.password}}", "{{customer}}", "{{shop.__class__}}"])
def test_a_text_that_names_what_nobody_knows_is_refused(text: str) -> None:
    with pytest.raises(UnknownVariable):
        TemplateDraft(name="X", subject=text)


def test_invalid_placeholder_is_refused() -> None:
    with pytest.raises(Invalid):
        TemplateDraft(name="X", subject="{{ 1 + 1 }}")
