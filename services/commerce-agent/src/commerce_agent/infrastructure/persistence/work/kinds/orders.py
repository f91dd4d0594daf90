"""The kinds of open work about an order's goods."""

from datetime import timedelta
from typing import Any, Final

from sqlalchemy import ColumnElement, Select, case, exists, func, select

from commerce_agent.application.queries.packing_queries import (
    PACKING_GROUPS,
    TODAYS_ORDERS,
    PackingFilter,
    PackingGroup,
)
from commerce_agent.domain.entities.conversations.inbox import CUSTOMER
from commerce_agent.domain.entities.order_return import ReturnStatus
from commerce_agent.domain.entities.shipment import ENDED_BOOKING_PROBLEMS
from commerce_agent.domain.value_objects.alert import AlertKind
from commerce_agent.domain.value_objects.tenants.role import Right
from commerce_agent.domain.value_objects.ticket_status import TicketPriority
from commerce_agent.infrastructure.persistence.orders.packing import waiting_orders
from commerce_agent.infrastructure.persistence.orders.recorded_sales import (
    IS_FOR_TODAY,
    IS_LISTED,
    IS_PROPOSED,
)
from commerce_agent.infrastructure.persistence.orders.sale_kinds import IS_PACKED
from commerce_agent.infrastructure.persistence.orders.tables import orders
from commerce_agent.infrastructure.persistence.returns.tables import WAITS_FOR_STAFF, returns
from commerce_agent.infrastructure.persistence.tickets.tables import tickets
from commerce_agent.infrastructure.persistence.work.kinds.expressions import (
    IS_UNSOLVED,
    json_time,
    of_order,
    sql,
)
from commerce_agent.infrastructure.persistence.work.model import (
    TENANT,
    Alerts,
    Wording,
    WorkKind,
    first_reply,
    items_of,
)
from shared.channels.waiting_sql import AWAITS_APPROVAL, HAS_WAITING_REQUEST
from shared.persistence.tables import tenants

APPROVALS: Final = WorkKind(
    name="approvals",
    items=items_of(
        orders,
        sql(AWAITS_APPROVAL),
        opened_at=orders.c.approval_requested_at,
        is_test=orders.c.is_test,
        alerts=Alerts.OPENED_AND_OVERDUE,
    ),
    english=Wording("Large orders to approve", "They said yes, and would pay nothing in advance."),
    indonesian=Wording("Pesanan besar perlu disetujui", "Pelanggan memesan tanpa bayar di muka."),
    icon="check",
    item_url="/console/orders/{id}",
    working_time=lambda _: timedelta(minutes=15),
    right=Right.MANAGE_ORDERS,
)

REQUESTS: Final = WorkKind(
    name="requests",
    items=items_of(
        orders,
        sql(HAS_WAITING_REQUEST),
        opened_at=json_time(orders.c.requested["at"]),
        is_test=orders.c.is_test,
        alerts=Alerts.OPENED_AND_OVERDUE,
    ),
    english=Wording("Requests to change or cancel", "The customer waits for your decision."),
    indonesian=Wording("Permintaan ubah atau batal", "Pelanggan menunggu keputusan Anda."),
    icon="edit",
    item_url="/console/orders/{id}",
    badge="orders",
    working_time=first_reply(TicketPriority.HIGH),
    right=Right.MANAGE_ORDERS,
    covers_tickets=tickets.c.issue.in_(("correction_requested", "cancellation_requested")),
)


def _waits_in_packing(which: PackingFilter) -> ColumnElement[bool]:
    is_waiting = waiting_orders(TENANT, which).whereclause
    assert is_waiting is not None
    return is_waiting


_WAITING_IDS: Final = waiting_orders(TENANT, PackingFilter()).with_only_columns(orders.c.id)
_IS_BOOKING_TICKET: Final = tickets.c.issue.in_([p.ticket_issue for p in ENDED_BOOKING_PROBLEMS])
_BOOKING_TICKETS: Final = select(tickets.c.order_id).where(
    tickets.c.tenant_id == TENANT, tickets.c.order_id.is_not(None), IS_UNSOLVED, _IS_BOOKING_TICKET
)
_HAS_FAILED_BOOKING: Final = orders.c.id.in_(_BOOKING_TICKETS.correlate(None))
_BOOKING_FAILED_AT: Final = (
    _BOOKING_TICKETS.with_only_columns(func.max(tickets.c.created_at))
    .where(tickets.c.order_id == orders.c.id)
    .correlate(orders)
    .scalar_subquery()
)

FAILED_BOOKINGS: Final = WorkKind(
    name="failed_bookings",
    items=items_of(
        orders,
        _HAS_FAILED_BOOKING,
        _waits_in_packing(PackingFilter()),
        opened_at=_BOOKING_FAILED_AT,
        is_test=orders.c.is_test,
        alerts=Alerts.OPENED_AND_OVERDUE,
    ),
    english=Wording("Failed courier bookings", "Book again, or send the parcel another way."),
    indonesian=Wording("Pesan kurir gagal", "Pesan ulang, atau kirim paketnya dengan cara lain."),
    icon="warning",
    item_url="/console/orders/{id}",
    working_time=first_reply(TicketPriority.HIGH),
    covers_tickets=_IS_BOOKING_TICKET & tickets.c.order_id.in_(_WAITING_IDS),
)

# A part-paid order has a due date, but cannot become overdue while it waits for the rest.
_PACK_BY: Final = case(
    (orders.c.due_date > func.platform_now(), orders.c.due_date), else_=orders.c.overdue_at
)


_SERVES_AT_ONCE: Final = (
    exists()
    .where(tenants.c.id == TENANT, tenants.c.delivery.contains({"serves_at_once": True}))
    .correlate(None)
)


def _to_pack(which: PackingFilter, *where: ColumnElement[bool]) -> Select[*tuple[Any, ...]]:
    return items_of(
        orders,
        *where,
        _waits_in_packing(which),
        ~_HAS_FAILED_BOOKING,
        ~IS_PROPOSED,
        opened_at=orders.c.confirmed_at,
        due_at=_PACK_BY,
        is_test=orders.c.is_test,
        alerts=Alerts.OVERDUE,
    )


TO_PREPARE: Final = WorkKind(
    name="to_prepare",
    items=_to_pack(TODAYS_ORDERS, IS_PACKED, _SERVES_AT_ONCE),
    english=Wording("Orders to prepare", "Customers are waiting for them."),
    indonesian=Wording("Pesanan perlu disiapkan", "Pelanggan sedang menunggu."),
    icon="orders",
    item_url="/console/orders/{id}",
    list_url="/console/packing",
    badge="orders",
    alert=AlertKind.ORDER_PAID,
    keeps_customer_waiting=False,
)
"""Takes the place of `PARCELS` and `PICK_UPS` in a shop whose orders leave at once."""

PARCELS: Final = WorkKind(
    name="parcels",
    items=_to_pack(PACKING_GROUPS[PackingGroup.READY], IS_PACKED, ~_SERVES_AT_ONCE),
    english=Wording("Parcels to pack", "Print labels and ship them together."),
    indonesian=Wording("Paket yang perlu dikemas", "Cetak label dan kirim sekaligus."),
    icon="print",
    item_url="/console/orders/{id}",
    list_url="/console/packing",
    alert=AlertKind.ORDER_PAID,
    keeps_customer_waiting=False,
)

PICK_UPS: Final = WorkKind(
    name="pick_ups",
    items=_to_pack(PACKING_GROUPS[PackingGroup.PICK_UP], IS_PACKED, ~_SERVES_AT_ONCE),
    english=Wording("Orders for pick-up", "Prepare them, and hand them over at the shop."),
    indonesian=Wording("Pesanan yang akan diambil", "Siapkan, lalu serahkan di toko."),
    icon="shop",
    item_url="/console/orders/{id}",
    list_url="/console/packing?group=pick_up",
    alert=AlertKind.ORDER_PAID,
    keeps_customer_waiting=False,
)

HAND_OVERS: Final = WorkKind(
    name="hand_overs",
    items=items_of(
        orders,
        IS_LISTED,
        opened_at=orders.c.confirmed_at,
        is_test=orders.c.is_test,
        alerts=Alerts.NONE,
    ),
    english=Wording("Sales to mark as handed over", "One tap closes them all."),
    indonesian=Wording("Penjualan perlu ditandai diterima", "Satu ketukan menutup semuanya."),
    icon="check",
    item_url="/console/proposals",
    list_url="/console/proposals",
    badge="proposals",
    right=Right.MANAGE_ORDERS,
    needs_chats=True,
    keeps_customer_waiting=False,
)

TODAYS_SALES: Final = WorkKind(
    name="todays_sales",
    items=items_of(
        orders,
        IS_FOR_TODAY,
        opened_at=orders.c.confirmed_at,
        is_test=orders.c.is_test,
        alerts=Alerts.NONE,
    ),
    english=Wording("Recorded sales for today", "In the evening, one tap closes them."),
    indonesian=Wording("Penjualan tercatat untuk hari ini", "Malam nanti, tutup sekali ketuk."),
    icon="shop",
    item_url="/console/orders/{id}",
    list_url="/console/orders?recorded_today=true",
    is_upcoming=True,
    right=Right.MANAGE_ORDERS,
    keeps_customer_waiting=False,
)

_IS_ASKED_BY_CUSTOMER: Final = (returns.c.requested_by == CUSTOMER) & (
    returns.c.status == ReturnStatus.REQUESTED
)

RETURNS: Final = WorkKind(
    name="returns",
    items=items_of(
        returns,
        sql(WAITS_FOR_STAFF),
        opened_at=func.coalesce(returns.c.received_at, returns.c.created_at),
        is_test=of_order(returns, orders.c.is_test),
        alerts=case(
            (_IS_ASKED_BY_CUSTOMER, Alerts.OPENED_AND_OVERDUE.sql), else_=Alerts.OVERDUE.sql
        ),
        number=of_order(returns, orders.c.number),
        customer_id=of_order(returns, orders.c.customer_id),
    ),
    english=Wording("Returns to handle", "Requests to decide, and parcels that came back."),
    indonesian=Wording(
        "Retur yang perlu ditangani",
        "Permintaan yang perlu diputuskan dan paket yang sudah kembali.",
    ),
    icon="returns",
    item_url="/console/returns/{id}",
    list_url="/console/returns",
    working_time=first_reply(TicketPriority.MEDIUM),
    right=Right.MANAGE_ORDERS,
    covers_tickets=tickets.c.opened_by == "returns",
)

LATER_ORDERS: Final = WorkKind(
    name="later_orders",
    items=_to_pack(PACKING_GROUPS[PackingGroup.LATER]),
    english=Wording("Orders for a later day", "Made to order, or agreed for after today."),
    indonesian=Wording("Pesanan untuk hari lain", "Pre-order, atau dijanjikan setelah hari ini."),
    icon="orders",
    item_url="/console/orders/{id}",
    list_url="/console/packing?group=later",
    is_upcoming=True,
    alert=AlertKind.ORDER_PAID,
    keeps_customer_waiting=False,
)
