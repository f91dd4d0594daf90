"""Routes for the cash book, as JSON or as a spreadsheet, and for the orders behind it."""

from dataclasses import replace
from datetime import date
from typing import Annotated, Any, Literal
from uuid import UUID

from fastapi import Depends, Query, Request
from fastapi.responses import StreamingResponse
from pydantic import BeforeValidator, Field

from commerce_agent.application.ports.cash_book import (
    ALL_KINDS,
    PAYMENT_KINDS,
    CashBookFilter,
    CashEntry,
    CashEntryKind,
)
from commerce_agent.application.ports.imports.sheets import SheetFormat
from commerce_agent.application.services.reports.cash_book import (
    CashBook,
    CashBookService,
    CashTotals,
)
from commerce_agent.domain.value_objects.ids import MoneyAccountId
from gateway.crm.dependencies import (
    CurrentCaller,
    PathTenant,
    Service,
    current_caller,
    get_container,
)
from gateway.domain.entities.api_key import Caller, Right, Scope
from gateway.domain.entities.audit_entry import ExportKind
from gateway.interface.http.api_route import tenant_router
from gateway.interface.http.audit_actor import audit_export
from gateway.interface.http.files import sheet_download, sheet_responses
from gateway.interface.schemas.common import Cursor, Limit, PageOf
from shared.kernel import limits
from shared.kernel.ids import TenantId

router = tenant_router("/reports", tag="reports")

Name = Annotated[str | None, Query(max_length=limits.NAME, pattern=r"^[^\x00]*$")]
FirstDay = Annotated[
    date | None, Query(alias="from", description="The first day; by default 29 days before `to`.")
]
LastDay = Annotated[
    date | None, Query(alias="to", description="The last day; by default today in the shop's zone.")
]


def _split_at_commas(values: list[str]) -> list[str]:
    return [name.strip() for value in values for name in value.split(",")]


Kinds = Annotated[
    list[CashEntryKind | Literal["all"]] | None,
    BeforeValidator(_split_at_commas),
    Query(
        description="The kinds to list, total and download, separated by commas, or `all`. By"
        " default all that the caller may see: any but `receipt`, `refund`, `reversal` and"
        " `expense` needs the scope `bank:read`."
    ),
]


class CashBookResponse(PageOf[CashEntry]):
    """One page of entries. `totals` covers all pages."""

    first: date = Field(serialization_alias="from")
    last: date = Field(serialization_alias="to")
    timezone: str
    totals: CashTotals


def sees_own_entries_only(caller: Caller) -> bool:
    """Check for a member who takes cash and may not read the reports."""
    takes_cash = caller.member_id is not None and caller.may_collect(Right.TAKE_CASH)
    return takes_cash and not caller.may(Scope.REPORTS_READ)


def kinds_for(caller: Caller) -> frozenset[CashEntryKind]:
    """Return the kinds of entry that the caller may see."""
    return ALL_KINDS if caller.may(Scope.BANK_READ) else PAYMENT_KINDS | {CashEntryKind.EXPENSE}


def visible_to(caller: Caller, which: CashBookFilter) -> CashBookFilter:
    """Limit a filter to the entries that the caller may see. Raises `ScopeMissing`."""
    if not which.kinds <= kinds_for(caller):
        caller.require(Scope.BANK_READ)
    if sees_own_entries_only(caller):
        return replace(which, member_id=caller.member_id)
    caller.require(Scope.REPORTS_READ)
    return which


async def download_cash_book(
    request: Request, caller: Caller, book: CashBook, form: SheetFormat
) -> StreamingResponse:
    """Return the entries as a file. Raises `RightMissing`."""
    caller.require_right(Right.EXPORT)
    await audit_export(request, caller, book.shop.id, ExportKind.REPORT, "cash-book")
    name = f"cash-book-{book.period.first}-{book.period.last}"
    return sheet_download(book.export(form), name, form)


async def download_booked_orders(
    request: Request, caller: Caller, book: CashBook, form: SheetFormat
) -> StreamingResponse:
    """Return the orders of the book's period as a file. Raises `ScopeMissing`, `RightMissing`."""
    caller.require(Scope.REPORTS_READ)
    caller.require(Scope.ORDERS_READ)
    caller.require_right(Right.EXPORT)
    await audit_export(request, caller, book.shop.id, ExportKind.ORDERS)
    orders = replace(get_container(request).order_export, files=book.files)
    content = orders.export_booked(book.shop.id, book.period, form)
    return sheet_download(content, f"orders-{book.period.first}-{book.period.last}", form)


def _chosen_kinds(
    caller: Caller, kind: CashEntryKind | None, kinds: Kinds
) -> frozenset[CashEntryKind]:
    """Return the kinds that pass both parameters or, without either, all that may be seen."""
    if not (kind or kinds):
        return kinds_for(caller)
    listed = ALL_KINDS if not kinds or "all" in kinds else frozenset(map(CashEntryKind, kinds))
    return listed & {kind} if kind else listed


class _Reader(PathTenant):
    """Also admits a member who takes cash."""

    async def __call__(self, tenant_id: str, request: Request) -> TenantId:
        caller = await current_caller(request)
        if caller.tenant_id is not None and sees_own_entries_only(caller):
            return caller.tenant_id
        return await super().__call__(tenant_id, request)


@router.get(
    "/cash-book",
    response_model=CashBookResponse,
    responses=sheet_responses("A page of the cash book, or with `format` all of it as a file"),
)
async def get_cash_book(
    request: Request,
    caller: CurrentCaller,
    tenant: Annotated[TenantId, Depends(_Reader(Scope.REPORTS_READ))],
    books: Service[CashBookService],
    first: FirstDay = None,
    last: LastDay = None,
    kind: CashEntryKind | None = None,
    kinds: Kinds = None,
    method: Name = None,
    account: Name = None,
    member: Name = None,
    member_id: UUID | None = None,
    money_account_id: Annotated[
        MoneyAccountId | None, Query(description="The nil UUID finds entries without an account.")
    ] = None,
    limit: Limit = 50,
    cursor: Cursor = None,
    format: Annotated[SheetFormat | None, Query(description="Download the entries.")] = None,
) -> Any:
    """List the money that came in and went out, by the day it was recorded, newest first.

    A member who may take cash but not read reports gets only their own entries.

    A move has an entry for each account. In a file with all kinds, `account_change` adds up to what
    each `money_account` gained, and `transfer_total` is the bank's amount of a receipt's whole
    transfer.
    """
    which = CashBookFilter(
        kinds=_chosen_kinds(caller, kind, kinds),
        method=method,
        account=account,
        member=member,
        member_id=member_id,
        money_account_id=money_account_id,
    )
    book = await books.open(tenant, first, last, visible_to(caller, which))
    if format is not None:
        return await download_cash_book(request, caller, book, format)
    page = await book.entries(limit=limit, cursor=cursor)
    return {
        "data": page.data,
        "next_cursor": page.next_cursor,
        "first": book.period.first,
        "last": book.period.last,
        "timezone": book.shop.timezone,
        "totals": await book.totals(),
    }


@router.get("/orders", response_class=StreamingResponse, responses=sheet_responses())
async def export_booked_orders(
    request: Request,
    caller: CurrentCaller,
    tenant: Annotated[TenantId, Depends(PathTenant(Scope.REPORTS_READ))],
    books: Service[CashBookService],
    first: FirstDay = None,
    last: LastDay = None,
    format: SheetFormat = SheetFormat.CSV,
) -> StreamingResponse:
    """Export the orders with an entry in a period. Also needs the scope `orders:read`.

    The columns are those of the order export. The `booked_` ones add up to the period's reports.
    """
    book = await books.open(tenant, first, last, CashBookFilter())
    return await download_booked_orders(request, caller, book, format)
