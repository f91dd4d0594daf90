"""Builds the services of orders, shipping and returns."""

from dataclasses import dataclass
from functools import partial

from commerce_agent.application.queries.order_queries import OrderQueries
from commerce_agent.application.queries.packing_queries import PackingQueries
from commerce_agent.application.services.delivery.service import DeliveryService
from commerce_agent.application.services.delivery.settings import DeliverySettings
from commerce_agent.application.services.orders.adjustments import OrderAdjustmentService
from commerce_agent.application.services.orders.approvals import OrderApprovalService
from commerce_agent.application.services.orders.correction_requests import CorrectionRequests
from commerce_agent.application.services.orders.corrections import CorrectionService
from commerce_agent.application.services.orders.deals import DealService
from commerce_agent.application.services.orders.delivery_confirmations import DeliveryConfirmations
from commerce_agent.application.services.orders.export import OrderExport
from commerce_agent.application.services.orders.order_service import OrderService
from commerce_agent.application.services.orders.staff_orders import StaffOrderService
from commerce_agent.application.services.payments.status_sync import PaymentStatusSync
from commerce_agent.application.services.returns.counter_returns import (
    CounterReturnService,
)
from commerce_agent.application.services.returns.return_service import ReturnService
from commerce_agent.application.services.shipments.booking import ShipmentService
from commerce_agent.application.services.shipments.labels import ShippingLabelService
from commerce_agent.application.services.shipments.packing import PackingService
from commerce_agent.application.services.shipments.tracking_numbers import TrackingService
from commerce_agent.infrastructure.delivery.gateways import HttpCourierGateways
from commerce_agent.infrastructure.persistence.orders.packing import SqlPackingQueries
from commerce_agent.infrastructure.persistence.orders.queries import (
    SqlOrderOverviews,
    SqlOrderQueries,
)
from commerce_agent.infrastructure.persistence.orders.undelivered import SqlUndeliveredQueries
from commerce_agent.infrastructure.persistence.reports.totals import SqlReportTotals
from commerce_agent.infrastructure.persistence.returns.queries import SqlReturnQueries
from commerce_agent.infrastructure.persistence.shipments import SqlShipmentQueries
from commerce_agent.infrastructure.persistence.tenants.queries import SqlTenantQueries
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from commerce_agent.infrastructure.sheets.files import SpreadsheetFiles
from gateway.wiring.resources import Resources
from shared.health.service_failures import service_watch


@dataclass(frozen=True, kw_only=True)
class OrderServices:
    """Orders, shipping and returns."""

    orders: OrderService
    order_queries: OrderQueries
    order_overviews: SqlOrderOverviews
    order_export: OrderExport
    order_adjustments: OrderAdjustmentService
    order_approvals: OrderApprovalService
    deals: DealService
    staff_orders: StaffOrderService
    corrections: CorrectionService
    correction_requests: CorrectionRequests
    packing: PackingService
    packing_queries: PackingQueries
    shipping_labels: ShippingLabelService
    tracking_numbers: TrackingService
    shipping: DeliveryService
    shipments: ShipmentService
    shipment_queries: SqlShipmentQueries
    delivery_confirmations: DeliveryConfirmations
    undelivered_queries: SqlUndeliveredQueries
    returns: ReturnService
    counter_returns: CounterReturnService
    return_queries: SqlReturnQueries


def build_orders(resources: Resources, checks: PaymentStatusSync) -> OrderServices:
    database = resources.database
    uow = partial(SqlUnitOfWork, database)
    files = SpreadsheetFiles()
    overviews = SqlOrderOverviews(database)
    packing = PackingService(uow, SqlPackingQueries(database), overviews)

    couriers = HttpCourierGateways.of(resources.settings)
    database.on_close(couriers.aclose)
    delivery_settings = DeliverySettings(uow, resources.keys, couriers, service_watch(database))
    shipping = DeliveryService(uow, delivery_settings)

    return OrderServices(
        orders=OrderService(uow, checks),
        order_queries=SqlOrderQueries(database),
        order_overviews=overviews,
        order_export=OrderExport(
            files, overviews, SqlTenantQueries(database), SqlReportTotals(database)
        ),
        order_adjustments=OrderAdjustmentService(uow),
        order_approvals=OrderApprovalService(uow),
        deals=DealService(uow),
        staff_orders=StaffOrderService(uow),
        corrections=CorrectionService(uow, shipping),
        correction_requests=CorrectionRequests(uow),
        packing=packing,
        packing_queries=packing.queries,
        shipping_labels=ShippingLabelService(uow, packing),
        tracking_numbers=TrackingService(uow, packing.queries, files),
        shipping=shipping,
        shipments=ShipmentService(uow, delivery_settings),
        shipment_queries=SqlShipmentQueries(database),
        delivery_confirmations=DeliveryConfirmations(uow),
        undelivered_queries=SqlUndeliveredQueries(database),
        returns=ReturnService(uow),
        counter_returns=CounterReturnService(uow),
        return_queries=SqlReturnQueries(database),
    )
