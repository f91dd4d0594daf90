"""SQL storage and queries for payment proofs."""

from collections.abc import Sequence
from dataclasses import asdict, fields
from datetime import datetime
from typing import Any

from sqlalchemy import RowMapping, Select, func, insert, select, text, update
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.application.queries.page import Page
from commerce_agent.application.queries.payment_checks import ProofOverview, UnpaidCounts
from commerce_agent.domain.entities.payments.proof import PaymentProof, ProofNotFound, ProofStatus
from commerce_agent.domain.value_objects.ids import CustomerId, MessageId, OrderId
from commerce_agent.domain.value_objects.order_status import (
    FulfilmentStatus,
    OrderStatus,
)
from commerce_agent.infrastructure.persistence.base.paging import select_page
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.orders.queries import RUNS_UNPAID, of_test_order
from commerce_agent.infrastructure.persistence.orders.tables import orders
from commerce_agent.infrastructure.persistence.payments.tables import payment_proofs as proofs
from shared.kernel.ids import TenantId
from shared.persistence.unit_of_work import Transaction

_IS_WAITING = text("payment_proofs.status = 'waiting'")
_UNFILED = text(
    """
    SELECT 1 FROM conversations c
    JOIN messages m ON m.tenant_id = c.tenant_id AND m.conversation_id = c.id
    WHERE c.tenant_id = :tenant AND c.customer_id = :customer AND m.received_at >= :since
      AND m.direction = 'in' AND m.content_type IN ('image', 'document') AND m.revoked_at IS NULL
      AND m.content->'file'->'payment_proof' IS NULL
    LIMIT 1
    """
)
_MAX_ORDERS = 20


class SqlPaymentProofStore(TenantStore):
    """SQL implementation of `PaymentProofStore`."""

    async def add(self, proof: PaymentProof) -> None:
        row = asdict(proof) | {"tenant_id": self._tenant_id}
        await self._connection.execute(insert(proofs).values(row))

    async def of_order(self, order_id: OrderId) -> Sequence[PaymentProof]:
        query = _select(self._tenant_id).where(proofs.c.order_id == order_id)
        return await _read(self._connection, query)

    async def of_messages(self, ids: Sequence[MessageId]) -> Sequence[PaymentProof]:
        return await _read(self._connection, _select(self._tenant_id).where(proofs.c.id.in_(ids)))

    async def latest_orders(self, customer_id: CustomerId) -> Sequence[OrderId]:
        query = (
            select(orders.c.id)
            .where(orders.c.tenant_id == self._tenant_id, orders.c.customer_id == customer_id)
            .where(orders.c.number.is_not(None))
            .order_by(orders.c.status != OrderStatus.CONFIRMED, orders.c.confirmed_at.desc())
            .limit(_MAX_ORDERS)
        )
        return list(await self._connection.scalars(query))

    async def has_unfiled(self, customer_id: CustomerId, *, since: datetime) -> bool:
        values = {"tenant": self._tenant_id, "customer": customer_id, "since": since}
        return await self._connection.scalar(_UNFILED, values) is not None

    async def move(self, source: OrderId, target: OrderId) -> None:
        await self._connection.execute(
            update(proofs)
            .where(proofs.c.tenant_id == self._tenant_id, proofs.c.order_id == source, _IS_WAITING)
            .values(order_id=target)
        )

    async def decide(
        self,
        order_id: OrderId,
        status: ProofStatus,
        *,
        at: datetime,
        actor: str = "",
        reason: str = "",
    ) -> None:
        await self._connection.execute(
            update(proofs)
            .where(proofs.c.tenant_id == self._tenant_id, proofs.c.order_id == order_id)
            .where(_IS_WAITING)
            .values(status=status.value, decided_by=actor, decided_at=at, reason=reason)
        )


class SqlPaymentCheckQueries(SqlQueries):
    """Reads the proofs and cash orders that staff check. Each call is its own transaction."""

    async def queue(
        self,
        tenant_id: TenantId,
        *,
        limit: int = 50,
        cursor: str | None = None,
        include_tests: bool = True,
    ) -> Page[ProofOverview]:
        """List the proofs that wait for staff, oldest first. Raises `BadCursor`, `BadLimit`."""
        query = _select(tenant_id).where(_IS_WAITING)
        if not include_tests:
            query = query.where(text(f"NOT {of_test_order('payment_proofs')}"))
        key = {"id": proofs.c.id, "order": proofs.c.order_id}
        async with Transaction(self._database, tenant_id) as tx:
            page = await select_page(tx.connection, query, limit, cursor, **key)
            found = await _overviews(tx.connection, tenant_id, page.map(_to_proof).data)
        return Page(tuple(found), page.next_cursor)

    async def of_order(self, tenant_id: TenantId, order_id: OrderId) -> Sequence[ProofOverview]:
        """List an order's proofs, oldest first."""
        query = _select(tenant_id).where(proofs.c.order_id == order_id)
        async with Transaction(self._database, tenant_id) as tx:
            return await _overviews(tx.connection, tenant_id, await _read(tx.connection, query))

    async def get(self, tenant_id: TenantId, proof_id: MessageId) -> PaymentProof:
        """Raises `ProofNotFound`."""
        async with Transaction(self._database, tenant_id) as tx:
            found = await _read(tx.connection, _select(tenant_id).where(proofs.c.id == proof_id))
        if not found:
            raise ProofNotFound
        return found[0]

    async def count_to_check(self, tenant_id: TenantId) -> int:
        """Count the orders with a proof that waits for staff. Test orders are left out."""
        count: int = (await self._execute(tenant_id, _to_check(tenant_id))).scalar_one()
        return count

    async def counts(self, tenant_id: TenantId) -> UnpaidCounts:
        """Count what waits for staff. Test orders are left out."""
        own = (orders.c.tenant_id == tenant_id) & ~orders.c.is_test
        stage = orders.c.fulfilment_status
        unpaid = (
            select(~orders.c.awaits_cash, stage, func.count())
            .where(own, RUNS_UNPAID)
            .group_by(text("1, 2"))
        )
        async with Transaction(self._database, tenant_id) as tx:
            found = {(row[0], row[1]): row[2] for row in await tx.connection.execute(unpaid)}
            return UnpaidCounts(
                to_check=(await tx.connection.execute(_to_check(tenant_id))).scalar_one(),
                cash={each: found.get((False, each), 0) for each in FulfilmentStatus},
                credit={each: found.get((True, each), 0) for each in FulfilmentStatus},
            )


def _to_check(tenant_id: TenantId) -> Select[int]:
    return select(func.count()).where(
        orders.c.tenant_id == tenant_id, orders.c.proof_at.is_not(None), ~orders.c.is_test
    )


async def _overviews(
    connection: AsyncConnection, tenant_id: TenantId, found: Sequence[PaymentProof]
) -> list[ProofOverview]:
    same_file = (
        select(proofs.c.digest, orders.c.id, orders.c.number)
        .join_from(proofs, orders)
        .where(proofs.c.tenant_id == tenant_id, proofs.c.digest.in_({p.digest for p in found}))
    )
    uses = (await connection.execute(same_file)).all() if found else []
    other = orders.alias("other")
    same_customer = (
        select(orders.c.id.label("beside"), other.c.id, other.c.number)
        .join_from(orders, other, other.c.customer_id == orders.c.customer_id)
        .where(orders.c.tenant_id == tenant_id, other.c.tenant_id == tenant_id)
        .where(orders.c.id.in_({p.order_id for p in found}), other.c.id != orders.c.id)
        .where(other.c.status == OrderStatus.CONFIRMED)
        .order_by(other.c.number)
    )
    unpaid = (await connection.execute(same_customer)).all() if found else []
    return [
        ProofOverview(
            proof=proof,
            also_sent_for={
                use.id: use.number
                for use in uses
                if proof.digest and use.digest == proof.digest and use.id != proof.order_id
            },
            other_unpaid={row.id: row.number for row in unpaid if row.beside == proof.order_id},
        )
        for proof in found
    ]


def _select(tenant_id: TenantId) -> Select[Any]:
    columns = (proofs.c[each.name] for each in fields(PaymentProof))
    return (
        select(*columns)
        .where(proofs.c.tenant_id == tenant_id)
        .order_by(proofs.c.id, proofs.c.order_id)
    )


async def _read(connection: AsyncConnection, query: Select[Any]) -> list[PaymentProof]:
    return [_to_proof(row) for row in (await connection.execute(query)).mappings()]


def _to_proof(row: RowMapping) -> PaymentProof:
    return PaymentProof(**{**row, "status": ProofStatus(row["status"])})
