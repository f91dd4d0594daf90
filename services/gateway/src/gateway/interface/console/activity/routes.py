"""``/console/activity``: what was decided on each day, and the one way to take it back."""

from collections.abc import Awaitable, Sequence
from typing import Annotated, Any, Final, TypeAlias
from urllib.parse import urlencode
from uuid import UUID

from fastapi import Query, Response

from commerce_agent.application.queries.activity_queries import (
    ActivityFilter,
    ActivityRow,
)
from commerce_agent.application.services.activity.service import Undone, UndoService
from commerce_agent.application.services.activity.undoing import Remainder
from commerce_agent.domain.entities.activity.step import LaterStep, Step
from commerce_agent.domain.value_objects.ids import OrderId, PaymentId, RefundId, ReturnId
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.activity.texts import REMAINDERS, describe
from gateway.interface.console.forms import done
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from gateway.interface.i18n.errors import error_message
from gateway.interface.i18n.translations import _
from gateway.interface.schemas.common import Cursor
from shared.kernel import limits
from shared.kernel.audit_actor import as_part_of_batch
from shared.kernel.clock import utc_now
from shared.kernel.errors import Conflict, DomainError, Forbidden

router = console_router("/console/activity", Scope.ORDERS_READ)

_PAGE_SIZE: Final = 50

Earlier: TypeAlias = Annotated[tuple[UUID, ...], Query(max_length=limits.WAITING_UNDOS)]
"""The activities whose undo waits for a later one."""


@router.get("")
async def activity_page(
    view: CurrentView,
    about: UUID | None = None,
    customer: UUID | None = None,
    undos: bool = False,
    cursor: Cursor = None,
) -> Response:
    wanted = ActivityFilter(subject_id=about, customer_id=customer, only_undos=undos)
    page = await view.services.activity_queries.list(
        view.tenant_id, view.caller.undoer, wanted, limit=_PAGE_SIZE, cursor=cursor
    )
    values = list_values(view, page.data)
    return await view.page("console/activity/page.html", page=page, wanted=wanted, **values)


@router.get("/{activity_id:uuid}")
async def one_activity_page(
    view: CurrentView, activity_id: UUID, earlier: Earlier = ()
) -> Response:
    """Show the later step that is in the way of an undo, above those that wait for it."""
    ids = list(dict.fromkeys([activity_id, *earlier]))
    rows = [
        await view.services.activity_queries.get(view.tenant_id, view.caller.undoer, each)
        for each in ids
    ]
    queries = {each: _earlier_query(ids[place:]) for place, each in enumerate(ids, 1)}
    return await view.page("console/activity/one.html", queries=queries, **list_values(view, rows))


@router.post("/{activity_id:uuid}/undo")
async def undo(
    view: CurrentView, activity_id: UUID, about: UUID | None = None, earlier: Earlier = ()
) -> Response:
    attempt = view.services.undo.undo(view.tenant_id, activity_id, view.caller.undoer, about=about)
    # The later step's page would offer to undo the whole of a bulk step.
    waiting = () if about else (activity_id, *earlier)
    return await _confirm(view, attempt, _("Undone."), waiting)


@router.post("/batches/{batch_id:uuid}/undo")
async def undo_batch(view: CurrentView, batch_id: UUID) -> Response:
    """Take back each activity of a batch that can be, and say why the others stay."""
    parts = await view.services.activity_queries.standing_parts(view.tenant_id, batch_id)
    remainders: list[Remainder] = []
    refusals: list[DomainError] = []
    for part in parts:
        try:
            with as_part_of_batch():
                undone = await view.services.undo.undo(view.tenant_id, part, view.caller.undoer)
            remainders += undone.remainders
        except (Conflict, Forbidden) as error:
            refusals.append(error)
    if not parts:
        return done(_("This was undone already."))
    if len(refusals) == len(parts) and isinstance(refusals[0], Forbidden):
        raise refusals[0]

    sentences = (
        [_("Undone.")] if not refusals else [_("Not undone: %(count)s.", count=len(refusals))]
    )
    sentences += map(error_message, refusals)
    sentences += (_(REMAINDERS[each]) for each in remainders)
    return done(" ".join(dict.fromkeys(sentences)))


@router.post("/orders/{order_id:uuid}/void")
async def void_sale(view: CurrentView, order_id: OrderId) -> Response:
    attempt = view.services.undo.void(view.tenant_id, order_id, view.caller.undoer)
    return await _confirm(view, attempt, _("The sale is taken out of your books."))


@router.post("/payments/{payment_id:uuid}/undo")
async def take_back_payment(view: CurrentView, payment_id: PaymentId) -> Response:
    attempt = view.services.undo.take_back_payment(view.tenant_id, payment_id, view.caller.undoer)
    return await _confirm(view, attempt, _("The payment is taken out of your books."))


async def undo_entry(view: View, service: UndoService, step: Step) -> Response:
    """Answer the Undo button of an expense, a move, an income, a payout or a bank line."""
    attempt = service.take_back_entry(view.tenant_id, step, view.caller.undoer)
    return await _confirm(view, attempt, _("Undone."))


@router.post("/payments/{payment_id:uuid}/refunds/{refund_id:uuid}/undo")
async def take_back_refund(
    view: CurrentView, payment_id: PaymentId, refund_id: RefundId
) -> Response:
    attempt = view.services.undo.take_back_refund(
        view.tenant_id, payment_id, refund_id, view.caller.undoer
    )
    return await _confirm(view, attempt, _("Undone."))


@router.post("/returns/{return_id:uuid}/undo")
async def take_back_return_step(view: CurrentView, return_id: ReturnId, version: int) -> Response:
    by = view.caller.undoer
    attempt = view.services.undo.take_back_return_step(
        view.tenant_id, return_id, by, expected_version=version
    )
    return await _confirm(view, attempt, _("Undone."))


def list_values(view: View, rows: Sequence[ActivityRow]) -> dict[str, Any]:
    """Return what ``activity/_list.html`` needs."""
    days: dict[object, list[ActivityRow]] = {}
    for row in rows:
        days.setdefault(row.tap.created_at.astimezone(view.zone).date(), []).append(row)
    now = utc_now()
    undoable = {row.tap.id for row in rows if view.caller.undoer.may_undo(row.tap, at=now)}
    return {"days": list(days.values()), "undoable": undoable, "describe": describe}


def _earlier_query(activity_ids: Sequence[UUID]) -> str:
    return f"?{urlencode({'earlier': activity_ids}, doseq=True)}" if activity_ids else ""


async def _confirm(
    view: View, attempt: Awaitable[Undone], message: str, waiting: Sequence[UUID] = ()
) -> Response:
    """Say what an undo did and what it left, or lead to the step that is in its way."""
    try:
        undone = await attempt
    except LaterStep as error:
        activity_id = error.data["activity_id"]
        if activity_id is None or not view.caller.undoer.manages_books:
            raise
        url = f"{router.prefix}/{activity_id}{_earlier_query(waiting)}"
        return done(error_message(error), go_to=url)
    if undone.is_repeat:
        return done(_("This was undone already."))

    text = " ".join([message, *(_(REMAINDERS[each]) for each in undone.remainders)])
    if undone.retype and view.caller.may(Scope.ORDERS_WRITE):
        return done(text, go_to=f"/console/orders/new?repeat={undone.retype}")
    return done(text)
