"""``/console/activity``: what was decided on each day, and the one way to take it back."""

from collections.abc import Awaitable, Sequence
from typing import Any, Final
from uuid import UUID

from fastapi import Response

from commerce_agent.application.queries.activity_queries import (
    ActivityFilter,
    ActivityQueries,
    ActivityRow,
)
from commerce_agent.application.services.activity.service import Undone, UndoService
from commerce_agent.domain.entities.activity.step import LaterStep, Step
from commerce_agent.domain.value_objects.ids import OrderId, PaymentId, RefundId, ReturnId
from gateway.crm.dependencies import Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.activity.texts import REMAINDERS, describe
from gateway.interface.console.forms import done
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from gateway.interface.i18n.errors import error_message
from gateway.interface.i18n.translations import _
from gateway.interface.schemas.common import Cursor
from shared.kernel.clock import utc_now

router = console_router("/console/activity", Scope.ORDERS_READ)

_PAGE_SIZE: Final = 50


@router.get("")
async def activity_page(
    view: CurrentView,
    activity: Service[ActivityQueries],
    about: UUID | None = None,
    customer: UUID | None = None,
    undos: bool = False,
    cursor: Cursor = None,
) -> Response:
    wanted = ActivityFilter(subject_id=about, customer_id=customer, only_undos=undos)
    page = await activity.list(
        view.tenant_id, view.caller.undoer, wanted, limit=_PAGE_SIZE, cursor=cursor
    )
    values = _list_values(view, page.data)
    return await view.page("console/activity/page.html", page=page, wanted=wanted, **values)


@router.get("/{activity_id:uuid}")
async def one_activity_page(
    view: CurrentView, activity_id: UUID, activity: Service[ActivityQueries]
) -> Response:
    """Show the later step that is in the way of an undo."""
    row = await activity.get(view.tenant_id, view.caller.undoer, activity_id)
    return await view.page("console/activity/one.html", **_list_values(view, [row]))


@router.post("/{activity_id:uuid}/undo")
async def undo(
    view: CurrentView, activity_id: UUID, service: Service[UndoService], about: UUID | None = None
) -> Response:
    attempt = service.undo(view.tenant_id, activity_id, view.caller.undoer, about=about)
    return await _confirm(view, attempt, _("Undone."))


@router.post("/orders/{order_id:uuid}/void")
async def void_sale(
    view: CurrentView, order_id: OrderId, service: Service[UndoService]
) -> Response:
    attempt = service.void(view.tenant_id, order_id, view.caller.undoer)
    return await _confirm(view, attempt, _("The sale is taken out of your books."))


@router.post("/payments/{payment_id:uuid}/undo")
async def take_back_payment(
    view: CurrentView, payment_id: PaymentId, service: Service[UndoService]
) -> Response:
    attempt = service.take_back_payment(view.tenant_id, payment_id, view.caller.undoer)
    return await _confirm(view, attempt, _("The payment is taken out of your books."))


async def undo_entry(view: View, service: UndoService, step: Step) -> Response:
    """Answer the Undo button of an expense, a move, an income, a payout or a bank line."""
    attempt = service.take_back_entry(view.tenant_id, step, view.caller.undoer)
    return await _confirm(view, attempt, _("Undone."))


@router.post("/payments/{payment_id:uuid}/refunds/{refund_id:uuid}/undo")
async def take_back_refund(
    view: CurrentView, payment_id: PaymentId, refund_id: RefundId, service: Service[UndoService]
) -> Response:
    attempt = service.take_back_refund(view.tenant_id, payment_id, refund_id, view.caller.undoer)
    return await _confirm(view, attempt, _("Undone."))


@router.post("/returns/{return_id:uuid}/undo")
async def take_back_return_step(
    view: CurrentView, return_id: ReturnId, version: int, service: Service[UndoService]
) -> Response:
    by = view.caller.undoer
    attempt = service.take_back_return_step(view.tenant_id, return_id, by, expected_version=version)
    return await _confirm(view, attempt, _("Undone."))


def _list_values(view: View, rows: Sequence[ActivityRow]) -> dict[str, Any]:
    days: dict[object, list[ActivityRow]] = {}
    for row in rows:
        days.setdefault(row.tap.created_at.astimezone(view.zone).date(), []).append(row)
    now = utc_now()
    undoable = {row.tap.id for row in rows if view.caller.undoer.may_undo(row.tap, at=now)}
    return {"days": list(days.values()), "undoable": undoable, "describe": describe}


async def _confirm(view: View, attempt: Awaitable[Undone], message: str) -> Response:
    """Say what an undo did and what it left, or lead to the step that is in its way."""
    try:
        undone = await attempt
    except LaterStep as error:
        activity_id = error.data["activity_id"]
        if activity_id is None or not view.caller.undoer.manages_books:
            raise
        return done(error_message(error), go_to=f"{router.prefix}/{activity_id}")
    if undone.is_repeat:
        return done(_("This was undone already."))

    text = " ".join([message, *(_(REMAINDERS[each]) for each in undone.remainders)])
    if undone.retype and view.caller.may(Scope.ORDERS_WRITE):
        return done(text, go_to=f"/console/orders/new?repeat={undone.retype}")
    return done(text)
