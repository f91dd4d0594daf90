"""Routes for bank lines."""

from collections.abc import Sequence
from datetime import date
from functools import partial
from typing import Annotated
from uuid import UUID

from fastapi import Depends, Query, Request

from commerce_agent.application.queries.bank_line_queries import BankLineFilter, BankLineQueries
from commerce_agent.application.services.bank_lines.matching.private_lines import PrivateLineService
from commerce_agent.application.services.bank_lines.matching.service import BankLineService
from commerce_agent.application.services.orders.receipts import ReceiptService
from commerce_agent.domain.entities.bank_line import BankLine
from commerce_agent.domain.value_objects.payments import ManualMethod
from gateway.crm.dependencies import CurrentCaller, PathTenant, Service, current_caller
from gateway.domain.entities.api_key import Scope
from gateway.interface.controllers.crm.payments.recording import CurrentRecording
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.schemas.bank_lines import (
    BankLineApplication,
    BankLineResponse,
    BankLinesCreate,
    BankLinesResult,
    BankLineUndo,
    PrivateLinesCreate,
    PrivateLinesResult,
)
from gateway.interface.schemas.common import Cursor, Limit, PageOf
from gateway.interface.schemas.orders import chosen_notify
from shared.kernel import limits
from shared.kernel.ids import TenantId

router = tenant_router("/bank-lines", tag="payments")


class _Recorder(PathTenant):
    """Also requires ``payments:record``."""

    async def __call__(self, tenant_id: str, request: Request) -> TenantId:
        tenant = await super().__call__(tenant_id, request)
        (await current_caller(request)).require(Scope.PAYMENTS_RECORD)
        return tenant


BankReader = Annotated[TenantId, Depends(PathTenant(Scope.BANK_READ))]
BankRecorder = Annotated[TenantId, Depends(_Recorder(Scope.BANK_READ))]


async def _responses(
    service: BankLineService, tenant_id: TenantId, lines: Sequence[BankLine]
) -> list[BankLineResponse]:
    numbers = await service.account_numbers(tenant_id)
    found = await service.suggestions(tenant_id, lines)
    return [BankLineResponse.of(line, numbers[line.account_id], found[line.id]) for line in lines]


@router.post("", responses=errors(409))
async def add_bank_lines(
    body: BankLinesCreate, tenant: BankRecorder, service: Service[BankLineService]
) -> BankLinesResult:
    """Add lines of the shop's bank accounts, and pay the orders that they prove to be paid.

    Also needs the scope `payments:record`.

    All lines are stored or none: returns 422 `unknown_bank_account` or `bad_bank_line`, and 409
    `bank_line_changed` for a known `id` with another amount or date.
    """
    result = await service.add(tenant, *body.readings())
    return BankLinesResult.of(result, await _responses(service, tenant, result.lines))


@router.get("")
async def list_bank_lines(
    tenant: BankReader,
    queries: Service[BankLineQueries],
    service: Service[BankLineService],
    account_id: UUID | None = None,
    is_explained: bool | None = None,
    is_credit: Annotated[bool | None, Query(description="Whether the money came in.")] = None,
    amount: Annotated[int | None, Query(ge=-(10**15), le=10**15, description="Signed.")] = None,
    external_id: Annotated[
        str | None, Query(max_length=limits.BANK_LINE_ID, pattern=r"^[^\x00]*$")
    ] = None,
    first: Annotated[date | None, Query(alias="from", description="The first day.")] = None,
    last: Annotated[date | None, Query(alias="to", description="The last day.")] = None,
    limit: Limit = 50,
    cursor: Cursor = None,
    is_private: Annotated[bool | None, Query(description="Marked as not the shop's.")] = None,
) -> PageOf[BankLineResponse]:
    """List bank lines from every source, newest first, with suggestions for unexplained ones."""
    which = BankLineFilter(
        account_id=account_id,
        is_explained=is_explained,
        is_private=is_private,
        is_credit=is_credit,
        amount=amount,
        api_id=external_id,
        first_day=first,
        last_day=last,
    )
    page = await queries.list(tenant, which, limit=limit, cursor=cursor)
    return PageOf(data=await _responses(service, tenant, page.data), next_cursor=page.next_cursor)


@router.get("/returned")
async def list_returned_bank_lines(
    tenant: BankReader, private: Service[PrivateLineService], service: Service[BankLineService]
) -> PageOf[BankLineResponse]:
    """List the private lines of the last 92 days that a new order or entry fits, on one page."""
    lines = await private.returned(tenant)
    return PageOf(data=await _responses(service, tenant, lines), next_cursor=None)


@router.get("/{line_id}")
async def get_bank_line(
    line_id: UUID, tenant: BankReader, service: Service[BankLineService]
) -> BankLineResponse:
    """Return a bank line."""
    [response] = await _responses(service, tenant, [await service.get(tenant, line_id)])
    return response


@router.post("/{line_id}/apply", responses=errors(409))
async def apply_bank_line(
    line_id: UUID,
    body: BankLineApplication,
    tenant: BankRecorder,
    caller: CurrentCaller,
    service: Service[BankLineService],
    receipts: Service[ReceiptService],
    recording: CurrentRecording,
) -> BankLineResponse:
    """Pay orders with a line, link it to recorded entries, or accept one of its candidates.

    Also needs the scope `payments:record`.

    Returns 409 `bank_line_explained` or `no_such_candidate`, 422 `bad_bank_link`, or the error of
    recording the payment.
    """
    if body.candidate:
        line = await service.accept(tenant, line_id, body.candidate, actor=caller.name)
    elif body.orders:
        line = await service.get(tenant, line_id)
        line.require_unexplained()
        book = partial(service.pay_orders, tenant, line_id, actor=caller.name)
        transfer = ManualMethod.BANK_TRANSFER
        new = await recording.new_receipt(tenant, body.claims(), transfer, line.money)
        line = await receipts.record_with(new, book, **body.options())
    else:
        line = await service.link(
            tenant, line_id, body.entry_ids, actor=caller.name, accept_near=body.accept_near
        )
    [response] = await _responses(service, tenant, [line])
    return response


@router.post("/{line_id}/undo", responses=errors(409))
async def undo_bank_line(
    line_id: UUID,
    tenant: BankRecorder,
    caller: CurrentCaller,
    service: Service[BankLineService],
    body: BankLineUndo | None = None,
) -> BankLineResponse:
    """Make a line unexplained, and reverse what was booked from it.

    Also needs the scope `payments:record`.

    It never matches by itself again. Returns 409 `nothing_to_undo` for an unexplained line, and
    409 `nothing_to_reverse` if some of its money has been refunded. A private line only loses
    its mark.
    """
    body = body or BankLineUndo()
    line = await service.undo(
        tenant, line_id, actor=caller.name, reason=body.reason, notify=chosen_notify(body)
    )
    [response] = await _responses(service, tenant, [line])
    return response


@router.post("/{line_id}/dismiss")
async def dismiss_bank_line(
    line_id: UUID, tenant: BankRecorder, service: Service[BankLineService]
) -> BankLineResponse:
    """Leave a credit as money without an order, and off Home.

    Also needs the scope `payments:record`.
    """
    [response] = await _responses(service, tenant, [await service.dismiss(tenant, line_id)])
    return response


@router.post("/{line_id}/private", responses=errors(409))
async def mark_bank_line_private(
    line_id: UUID,
    tenant: BankRecorder,
    private: Service[PrivateLineService],
    service: Service[BankLineService],
) -> BankLineResponse:
    """Mark a line as not the shop's. It books nothing, and `undo` takes it back.

    Also needs the scope `payments:record`.

    Returns 409 `bank_line_explained`.
    """
    [response] = await _responses(service, tenant, [await private.mark(tenant, line_id)])
    return response


@router.post("/private")
async def mark_bank_lines_private(
    body: PrivateLinesCreate, tenant: BankRecorder, private: Service[PrivateLineService]
) -> PrivateLinesResult:
    """Mark as not the shop's those of these lines that fit no order, entry or other account.

    Also needs the scope `payments:record`.
    """
    marked = await private.mark_many(tenant, body.line_ids)
    return PrivateLinesResult(line_ids=[line.id for line in marked])
