"""SQL storage for shipments: table, repository and read queries."""

from collections.abc import Sequence

from sqlalchemy import (
    BigInteger,
    Boolean,
    Column,
    Index,
    Integer,
    RowMapping,
    Text,
    Uuid,
    select,
    text,
)

from commerce_agent.application.queries.page import Page
from commerce_agent.domain.entities.shipment import (
    LIVE_STATUSES,
    AlreadyBooked,
    Shipment,
    ShipmentNotFound,
    ShipmentStatus,
)
from commerce_agent.domain.value_objects.ids import OrderId, ShipmentId
from commerce_agent.infrastructure.persistence.base.identity_map import Row
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.base.repository import (
    AggregateMapping,
    OneRowRepository,
)
from shared.kernel.ids import TenantId
from shared.persistence.mapping import from_row, to_row
from shared.persistence.metadata import (
    belongs_to,
    lookup_index,
    sql_list,
    tenant_table,
    timestamp_column,
)

shipments = tenant_table(
    "shipments",
    Column("id", Uuid, primary_key=True),
    Column("order_id", Uuid, nullable=False),
    Column("provider", Text, nullable=False),
    Column("courier", Text, nullable=False),
    Column("service", Text, nullable=False),
    Column("collection", Text, nullable=False),
    Column("grams", BigInteger, nullable=False),
    Column("units", Integer, nullable=False),
    Column("cod_amount", BigInteger, nullable=False, server_default=text("0")),
    Column("actor", Text, nullable=False, server_default=""),
    Column("status", Text, nullable=False),
    Column("may_exist", Boolean, nullable=False, server_default="false"),
    Column("is_cancelling", Boolean, nullable=False, server_default="false"),
    Column("provider_id", Text),
    Column("waybill", Text, nullable=False, server_default=""),
    Column("routing_code", Text, nullable=False, server_default=""),
    Column("price", BigInteger),
    Column("problem", Text),
    Column("detail", Text, nullable=False, server_default=""),
    timestamp_column("requested_at", now=True),
    timestamp_column("answered_at"),
    timestamp_column("check_at"),
    Column("version", Integer, nullable=False, server_default="1"),
    timestamp_column("created_at", now=True),
    belongs_to("orders", "order_id"),
    Index("ix_shipments_order", "order_id"),
    Index(
        "uq_shipments_live",
        "order_id",
        "tenant_id",
        unique=True,
        postgresql_where=text(f"status in ({sql_list(LIVE_STATUSES)})"),
    ),
    lookup_index("ix_shipments_provider_id", "provider_id"),
    lookup_index("ix_shipments_problem", "problem"),
    lookup_index("ix_shipments_check_at", "check_at"),
)


def _to_row(shipment: Shipment) -> Row:
    return to_row(shipment, shipments, provider_id=shipment.provider_id or None)


def to_shipment(row: RowMapping) -> Shipment:
    return from_row(Shipment, row, provider_id=row["provider_id"] or "")


class SqlShipmentRepository(OneRowRepository[Shipment]):
    """SQL implementation of `ShipmentRepository`."""

    _mapping = AggregateMapping(
        table=shipments,
        to_row=_to_row,
        from_row=to_shipment,
        missing=ShipmentNotFound,
        refusals={"uq_shipments_live": AlreadyBooked},
    )

    async def order_id_of(self, shipment_id: ShipmentId) -> OrderId:
        query = select(shipments.c.order_id).filter_by(tenant_id=self._tenant_id, id=shipment_id)
        if (order_id := await self._connection.scalar(query)) is None:
            raise ShipmentNotFound
        return OrderId(order_id)

    async def find_by_provider_id(self, provider_id: str) -> Shipment | None:
        return await self._first(shipments.c.provider_id == provider_id)

    async def find_live(self, order_id: OrderId) -> Shipment | None:
        latest = (await self.latest_of([order_id])).get(order_id)
        return latest if latest and latest.status.is_live else None

    async def latest_of(self, order_ids: Sequence[OrderId]) -> dict[OrderId, Shipment]:
        found = await self._all(shipments.c.order_id.in_(order_ids))
        return {each.order_id: each for each in sorted(found, key=lambda each: each.status.is_live)}


class SqlShipmentQueries(SqlQueries):
    """Reads a tenant's shipments. Each call is its own transaction."""

    async def list(
        self,
        tenant_id: TenantId,
        *,
        order_id: OrderId | None = None,
        statuses: Sequence[ShipmentStatus] = (),
        limit: int = 50,
        cursor: str | None = None,
    ) -> Page[Shipment]:
        """List shipments, newest first."""
        query = select(shipments).where(shipments.c.tenant_id == tenant_id)
        if order_id is not None:
            query = query.where(shipments.c.order_id == order_id)
        if statuses:
            query = query.where(shipments.c.status.in_(statuses))
        page = await self._select_page(tenant_id, query, limit, cursor, id=shipments.c.id.desc())
        return page.map(to_shipment)
