"""SQL storage and queries for payment proofs."""

from collections.abc import Sequence
from dataclasses import asdict, fields
from datetime import datetime
from functools import partial
from typing import Any, NamedTuple

from sqlalchemy import RowMapping, Select, func, select, text, update
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.application.queries.page import Page
from commerce_agent.application.queries.payment_checks import (
    ProofOverview,
    UnmatchedOverview,
)
from commerce_agent.application.tasks import MEDIA_TASK
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payments.proof import (
    PaymentProof,
    Proof,
    ProofNotFound,
    ProofStatus,
    UnmatchedProof,
)
from commerce_agent.domain.value_objects.ids import CustomerId, MessageId, OrderId
from commerce_agent.domain.value_objects.order_status import (
    OrderStatus,
)
from commerce_agent.infrastructure.persistence.base.paging import select_page
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.orders.queries import of_test_order
from commerce_agent.infrastructure.persistence.orders.tables import orders
from commerce_agent.infrastructure.persistence.payments.tables import payment_proofs as proofs
from commerce_agent.infrastructure.persistence.payments.tables import unmatched_proofs as unmatched
from commerce_agent.infrastructure.persistence.tables import customers
from shared.kernel.ids import TenantId
from shared.persistence.mapping import from_row
from shared.persistence.unit_of_work import Transaction

_IS_WAITING = text("payment_proofs.status = 'waiting'")
_IS_UNDECIDED = unmatched.c.dismissed_at.is_(None)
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
_DOWNLOADING = text(
    """
    SELECT 1 FROM conversations c
    JOIN messages m ON m.tenant_id = c.tenant_id AND m.conversation_id = c.id
    WHERE c.tenant_id = :tenant AND c.customer_id = :customer
      AND m.direction = 'in' AND m.content_type IN ('image', 'document')
      AND m.id = ANY(ARRAY(SELECT CAST(key AS uuid) FROM queue_messages
                           WHERE tenant_id = :tenant AND kind = :download))
    LIMIT 1
    """
).bindparams(download=MEDIA_TASK)
_MAX_ORDERS = 20


class SqlPaymentProofStore(TenantStore):
    """SQL implementation of `PaymentProofStore`."""

    async def add(self, proof: PaymentProof) -> bool:
        row = asdict(proof) | {"tenant_id": self._tenant_id}
        statement = insert(proofs).values(row).on_conflict_do_nothing().returning(proofs.c.id)
        return await self._connection.scalar(statement) is not None

    async def of_order(self, order_id: OrderId) -> Sequence[PaymentProof]:
        query = _select(self._tenant_id).where(proofs.c.order_id == order_id)
        return await _read(self._connection, query)

    async def of_messages(self, ids: Sequence[MessageId]) -> Sequence[PaymentProof]:
        return await _read(self._connection, _select(self._tenant_id).where(proofs.c.id.in_(ids)))

    async def waiting_for(self, order: Order) -> Sequence[Proof]:
        if order.proof_at is None:
            return await SqlUnmatchedProofStore(self._connection, self._tenant_id).may_pay(order)
        query = _select(self._tenant_id).where(proofs.c.order_id == order.id, _IS_WAITING)
        return await _read(self._connection, query)

    async def unread_beside(self, order: Order) -> Sequence[PaymentProof]:
        others = select(orders.c.id).where(
            orders.c.tenant_id == self._tenant_id,
            orders.c.customer_id == order.customer_id,
            orders.c.id != order.id,
        )
        is_unread = func.coalesce(proofs.c.read_amount, 0) == 0
        query = _select(self._tenant_id).where(proofs.c.order_id.in_(others), is_unread)
        return [proof for proof in await _read(self._connection, query) if proof.may_pay(order)]

    async def latest_orders(self, customer_id: CustomerId) -> Sequence[OrderId]:
        query = (
            select(orders.c.id)
            .where(orders.c.tenant_id == self._tenant_id, orders.c.customer_id == customer_id)
            .where(orders.c.number.is_not(None))
            .order_by(orders.c.status != OrderStatus.CONFIRMED, orders.c.confirmed_at.desc())
            .limit(_MAX_ORDERS)
        )
        return list(await self._connection.scalars(query))

    async def is_downloading(self, customer_id: CustomerId) -> bool:
        return await self._scalar(_DOWNLOADING, customer=customer_id) is not None

    async def has_unfiled(self, customer_id: CustomerId, *, since: datetime) -> bool:
        return await self._scalar(_UNFILED, customer=customer_id, since=since) is not None

    async def reopen(self, order_id: OrderId, ids: Sequence[MessageId]) -> bool:
        statement = (
            update(proofs)
            .filter_by(tenant_id=self._tenant_id, order_id=order_id)
            .where(proofs.c.id.in_(ids), proofs.c.status != ProofStatus.WAITING)
            .values(status=ProofStatus.WAITING.value, decided_by="", decided_at=None, reason="")
        )
        return (await self._connection.execute(statement)).rowcount > 0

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


class SqlUnmatchedProofStore(TenantStore):
    """SQL implementation of `UnmatchedProofStore`."""

    async def save(self, proof: UnmatchedProof) -> None:
        row = asdict(proof)
        statement = insert(unmatched).values(tenant_id=self._tenant_id, **row)
        await self._connection.execute(
            statement.on_conflict_do_update(index_elements=["tenant_id", "id"], set_=row)
        )

    async def find(self, proof_id: MessageId) -> UnmatchedProof | None:
        query = select(unmatched).filter_by(tenant_id=self._tenant_id, id=proof_id)
        row = (await self._connection.execute(query)).mappings().first()
        return None if row is None else from_row(UnmatchedProof, row)

    async def waiting(self, customer_id: CustomerId) -> Sequence[UnmatchedProof]:
        query = select(unmatched).filter_by(tenant_id=self._tenant_id, customer_id=customer_id)
        query = query.where(_IS_UNDECIDED).order_by(unmatched.c.created_at, unmatched.c.id)
        rows = (await self._connection.execute(query)).mappings()
        return [from_row(UnmatchedProof, row) for row in rows]

    async def may_pay(self, order: Order) -> Sequence[UnmatchedProof]:
        waiting = await self.waiting(order.customer_id) if order.is_payable else ()
        return [proof for proof in waiting if proof.may_pay(order)]

    async def dismiss(self, proof_id: MessageId, *, actor: str, at: datetime) -> None:
        statement = update(unmatched).filter_by(tenant_id=self._tenant_id, id=proof_id)
        statement = statement.where(_IS_UNDECIDED).values(dismissed_by=actor, dismissed_at=at)
        await self._connection.execute(statement)

    async def leave_basket(self, basket: Order) -> None:
        await self._update_rows(
            unmatched, {"customer_id": basket.customer_id, "basket_id": basket.id}, basket_id=None
        )

    async def remove(self, proof_id: MessageId) -> None:
        await self._delete_rows(unmatched, id=proof_id)

    async def follow_customer(self, *, source: CustomerId, target: CustomerId) -> None:
        await self._update_rows(unmatched, {"customer_id": source}, customer_id=target)


class SqlPaymentCheckQueries(SqlQueries):
    """Reads the proofs that staff check. Each call is its own transaction."""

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
            found = await _overviews(
                tx.connection, tenant_id, [from_row(PaymentProof, row) for row in page.data]
            )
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

    async def may_pay(self, order: Order) -> Sequence[UnmatchedProof]:
        """List the customer's unmatched proofs that staff may yet put on an unpaid order."""
        if not order.is_payable:
            return ()
        async with Transaction(self._database, order.tenant_id) as tx:
            return await SqlUnmatchedProofStore(tx.connection, order.tenant_id).may_pay(order)

    async def file_of(self, tenant_id: TenantId, proof_id: MessageId) -> Proof:
        """Return a message's proof, whether or not it is on an order. Raises `ProofNotFound`."""
        async with Transaction(self._database, tenant_id) as tx:
            found = await SqlUnmatchedProofStore(tx.connection, tenant_id).find(proof_id)
        return found or await self.get(tenant_id, proof_id)

    async def unmatched(
        self, tenant_id: TenantId, *, limit: int = 50, cursor: str | None = None
    ) -> Page[UnmatchedOverview]:
        """List the waiting proofs without an order, oldest first. Raises as `queue` does."""
        query = (
            select(unmatched, customers.c.name, customers.c.phone)
            .join_from(unmatched, customers)
            .where(unmatched.c.tenant_id == tenant_id, _IS_UNDECIDED)
        )
        async with Transaction(self._database, tenant_id) as tx:
            page = await select_page(tx.connection, query, limit, cursor, id=unmatched.c.id)
            uses = await _uses(tx.connection, tenant_id, {row["digest"] for row in page.data})
        return page.map(partial(_to_unmatched_overview, uses))


class _Uses(NamedTuple):
    """The rows of some files: on orders, with their numbers, and without an order."""

    on_orders: Sequence[Any] = ()
    unmatched: Sequence[Any] = ()

    def orders_of(self, proof: Proof, *, besides: OrderId | None = None) -> dict[OrderId, str]:
        same_file = (use for use in self.on_orders if use.digest == proof.digest)
        return {use.id: use.number for use in same_file if use.id != besides}

    def is_also_unmatched(self, proof: Proof) -> bool:
        return any(use.digest == proof.digest and use.id != proof.id for use in self.unmatched)


async def _uses(connection: AsyncConnection, tenant_id: TenantId, digests: set[str]) -> _Uses:
    known = digests - {""}
    if not known:
        return _Uses()
    on_orders = (
        select(proofs.c.digest, orders.c.id, orders.c.number)
        .join_from(proofs, orders)
        .where(proofs.c.tenant_id == tenant_id, proofs.c.digest.in_(known))
    )
    without_order = select(unmatched.c.digest, unmatched.c.id).where(
        unmatched.c.tenant_id == tenant_id, unmatched.c.digest.in_(known)
    )
    return _Uses(
        (await connection.execute(on_orders)).all(), (await connection.execute(without_order)).all()
    )


def _to_unmatched_overview(uses: _Uses, row: RowMapping) -> UnmatchedOverview:
    proof = from_row(UnmatchedProof, row)
    return UnmatchedOverview(
        proof=proof,
        customer_name=row["name"] or row["phone"] or "",
        also_sent_for=uses.orders_of(proof),
        is_also_unmatched=uses.is_also_unmatched(proof),
    )


async def _overviews(
    connection: AsyncConnection, tenant_id: TenantId, found: Sequence[PaymentProof]
) -> list[ProofOverview]:
    uses = await _uses(connection, tenant_id, {proof.digest for proof in found})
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
            also_sent_for=uses.orders_of(proof, besides=proof.order_id),
            is_also_unmatched=uses.is_also_unmatched(proof),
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
    return [from_row(PaymentProof, row) for row in (await connection.execute(query)).mappings()]
