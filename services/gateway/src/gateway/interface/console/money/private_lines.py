"""Marking lines of the bank page as not the shop's, and taking that back."""

from typing import Annotated
from uuid import UUID

from fastapi import Form, Response
from pydantic import Field, field_validator

from commerce_agent.domain.value_objects.ids import MoneyAccountId
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FieldError, FormModel, done
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import _
from shared.kernel import limits

router = console_router("/console/payments/bank", Scope.BANK_READ)


class LinesForm(FormModel):
    line: list[UUID] = Field(default=[], max_length=limits.PRIVATE_LINES)

    @field_validator("line", mode="before")
    @classmethod
    def _split(cls, values: list[str]) -> list[str]:
        """A button can send only one value, so it joins its ids with commas."""
        return [line_id for value in values for line_id in value.split(",")]


@router.post("/lines/{line_id:uuid}/private")
async def mark_private_line(view: CurrentView, line_id: UUID) -> Response:
    view.require(Scope.PAYMENTS_RECORD)
    await view.services.private_lines.mark(view.tenant_id, line_id)
    return done(_("Marked as not the shop's."))


@router.get("/private")
async def private_lines_dialog(view: CurrentView, account: MoneyAccountId) -> Response:
    view.require(Scope.PAYMENTS_RECORD)
    lines = await view.services.private_lines.without_candidate(view.tenant_id, account)
    known = await view.services.private_lines.from_known_senders(view.tenant_id, lines)
    known_ids = {line.id for line in known}
    return view.fragment("console/money/bank/private.html", lines=lines, known_ids=known_ids)


@router.post("/private")
async def mark_private_lines(view: CurrentView, form: Annotated[LinesForm, Form()]) -> Response:
    view.require(Scope.PAYMENTS_RECORD)
    if not form.line:
        raise FieldError("line", _("Choose one."))
    marked = await view.services.private_lines.mark_many(view.tenant_id, form.line)
    message = _(
        "Lines marked as not the shop's: %(count)s of %(total)s.",
        count=len(marked),
        total=len(form.line),
    )
    return done(message)


@router.post("/private/undo")
async def unmark_private_lines(view: CurrentView, form: Annotated[LinesForm, Form()]) -> Response:
    view.require(Scope.PAYMENTS_RECORD)
    await view.services.private_lines.unmark(view.tenant_id, form.line)
    return done(_("The mark is removed."))
