"""SQL storage and queries for payment proofs."""

from collections.abc import Sequence
from dataclasses import asdict, fields
from datetime import datetime
from typing import Any
from uuid import UUID

from sqlalchemy import Select, func, insert, select, text, update
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.application.queries.page import (
    Page,
    decode_cursor,
    encode_cursor,
    page_of,
    validate_limit,
)
from commerce_agent.application.queries.payment_checks import ProofOverview, UnpaidCounts
from commerce_agent.domain.entities.payment_proof import PaymentProof, ProofNotFound, ProofStatus
from commerce_agent.domain.value_objects.ids import MessageId, OrderId
from commerce_agent.domain.value_objects.order_status import FulfilmentStatus
from commerce_agent.infrastructure.persistence.orders.queries import AWAITS_CASH
from commerce_agent.infrastructure.persistence.orders.tables import orders
from commerce_agent.infrastructure.persistence.payments.tables import payment_proofs as proofs
from shared.kernel.ids import TenantId
from shared.persistence.database import Database
from shared.persistence.unit_of_work import Transaction

_IS_WAITING = text("payment_proofs.status = 'waiting'")


class SqlPaymentProofStore:
    """SQL implementation of `PaymentProofStore`."""

    def __init__(self, connection: AsyncConnection, tenant_id: TenantId) -> None:
        self._connection = connection
        self._tenant_id = tenant_id

    async def add(self, proof: PaymentProof) -> None:
        row = asdict(proof) | {"tenant_id": self._tenant_id}
        await self._connection.execute(insert(proofs).values(row))

    async def of_order(self, order_id: OrderId) -> Sequence[PaymentProof]:
        query = _select(self._tenant_id).where(proofs.c.order_id == order_id)
        return await _read(self._connection, query)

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


class SqlPaymentCheckQueries:
    """Reads the proofs and cash orders that staff check. Each call is its own transaction."""

    def __init__(self, database: Database) -> None:
        self._database = database

    async def queue(
        self, tenant_id: TenantId, *, limit: int = 50, cursor: str | None = None
    ) -> Page[ProofOverview]:
        """List the proofs that wait for staff, oldest first. Raises `BadCursor`, `BadLimit`."""
        query = _select(tenant_id).where(_IS_WAITING).limit(validate_limit(limit) + 1)
        if cursor is not None:
            query = query.where(proofs.c.id > decode_cursor(cursor, id=UUID)["id"])
        rows = await self._overviews(tenant_id, query)
        return page_of(rows, limit, lambda row: encode_cursor(id=row.proof.id))

    async def of_order(self, tenant_id: TenantId, order_id: OrderId) -> Sequence[ProofOverview]:
        """List an order's proofs, oldest first."""
        query = _select(tenant_id).where(proofs.c.order_id == order_id)
        return await self._overviews(tenant_id, query)

    async def get(self, tenant_id: TenantId, proof_id: MessageId) -> PaymentProof:
        """Raises `ProofNotFound`."""
        async with Transaction(self._database, tenant_id) as tx:
            found = await _read(tx.connection, _select(tenant_id).where(proofs.c.id == proof_id))
        if not found:
            raise ProofNotFound
        return found[0]

    async def counts(self, tenant_id: TenantId) -> UnpaidCounts:
        own = orders.c.tenant_id == tenant_id
        to_check = select(func.count()).where(own, orders.c.proof_at.is_not(None))
        stage = orders.c.fulfilment_status
        cash = select(stage, func.count()).where(own, AWAITS_CASH).group_by(stage)
        async with Transaction(self._database, tenant_id) as tx:
            found = {row[0]: row[1] for row in await tx.connection.execute(cash)}
            return UnpaidCounts(
                to_check=(await tx.connection.execute(to_check)).scalar_one(),
                cash={each: found.get(each, 0) for each in FulfilmentStatus},
            )

    async def _overviews(self, tenant_id: TenantId, query: Select[Any]) -> list[ProofOverview]:
        async with Transaction(self._database, tenant_id) as tx:
            found = await _read(tx.connection, query)
            same_file = (
                select(proofs.c.digest, orders.c.id, orders.c.number)
                .join_from(proofs, orders)
                .where(
                    proofs.c.tenant_id == tenant_id, proofs.c.digest.in_({p.digest for p in found})
                )
            )
            uses = (await tx.connection.execute(same_file)).all() if found else []
        return [
            ProofOverview(
                proof=proof,
                also_sent_for={
                    use.id: use.number
                    for use in uses
                    if use.digest == proof.digest and use.id != proof.order_id
                },
            )
            for proof in found
        ]


def _select(tenant_id: TenantId) -> Select[Any]:
    columns = (proofs.c[each.name] for each in fields(PaymentProof))
    return select(*columns).where(proofs.c.tenant_id == tenant_id).order_by(proofs.c.id)


async def _read(connection: AsyncConnection, query: Select[Any]) -> list[PaymentProof]:
    rows = (await connection.execute(query)).mappings()
    return [PaymentProof(**{**row, "status": ProofStatus(row["status"])}) for row in rows]
