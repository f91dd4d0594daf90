"""Staff's decisions on payment proofs."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final, Unpack

from commerce_agent.application.services.payments.applications import lock_orders
from commerce_agent.application.services.payments.booking import ReceiptOptions
from commerce_agent.application.services.payments.manual_payments import ManualPaymentService
from commerce_agent.application.services.payments.proof_filing import close_proofs
from commerce_agent.application.services.payments.proof_placement import (
    assign_proof,
    dismiss_unmatched,
)
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payments.proof import (
    NoProofWaiting,
    ProofNotFound,
    ProofNotUnmatched,
    ProofStatus,
    UnmatchedProof,
    WrongOrderForProof,
)
from commerce_agent.domain.services.payments.near_amounts import near_range
from commerce_agent.domain.services.payments.proof_matching import due_by_transfer, proof_method
from commerce_agent.domain.value_objects.ids import MessageId, OrderId
from commerce_agent.domain.value_objects.text import line
from shared.kernel import limits
from shared.kernel.ids import TenantId
from shared.kernel.money import Money

_NO_COD_FEE: Final = "COD → transfer"
"""The waiver's reason, which reads the same in every language of the console."""


@dataclass(frozen=True, slots=True)
class PaymentProofService:
    """Staff's decisions. The order's lock serializes them, so of two only the first counts."""

    uow: UnitOfWorkFactory
    payments: ManualPaymentService

    async def approve(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        *,
        actor: str,
        amount: Money | None = None,
        other_debts: Sequence[OrderId] = (),
        **options: Unpack[ReceiptOptions],
    ) -> Order:
        """Book the money of an order's waiting proofs, by default what the customer was asked for.

        If a COD customer has transferred all but the COD fee, that fee is waived, unless the
        caller calls the money a part. A surplus pays the ``other_debts`` in turn.

        Raises `NoProofWaiting`, and as `ManualPaymentService.record` does.
        """
        async with self.uow(tenant_id) as uow:
            orders = await lock_orders(uow, [order_id, *other_debts])
            order = orders[order_id]
            if order.proof_at is None:
                raise NoProofWaiting
            if order.due_now.amount and amount in (None, order.due_now):
                amount = order.due_now
                options["allow_partial"] = True
            elif amount and _lacks_only_cod_fee(order, amount, options):
                options |= {"allow_partial": True, "waive_rest": True, "waiver_reason": _NO_COD_FEE}
            method = proof_method(order)
            debts = [orders[debt_id] for debt_id in other_debts]
            await self.payments.book(
                uow, order, actor=actor, amount=amount, method=method, other_debts=debts, **options
            )
            await uow.commit()
        await self.payments.close_links(tenant_id, orders)
        return order

    async def reject(
        self, tenant_id: TenantId, order_id: OrderId, *, reason: str, actor: str
    ) -> Order:
        """Tell the customer why their proof is not accepted, and give them time to pay again.

        Raises `OrderNotFound`, `NoProofWaiting`, `BadText`.
        """
        reason = line(reason, field="reason", max_length=limits.REASON)
        return await self._close(tenant_id, order_id, ProofStatus.REJECTED, actor, reason)

    async def dismiss(self, tenant_id: TenantId, order_id: OrderId, *, actor: str) -> Order:
        """Close files that are no receipt, or show money already booked, and tell nobody.

        Raises `OrderNotFound`, `NoProofWaiting`.
        """
        return await self._close(tenant_id, order_id, ProofStatus.CLOSED, actor, "")

    async def get_unmatched(self, tenant_id: TenantId, proof_id: MessageId) -> UnmatchedProof:
        """Return a proof that waits for an order. Raises `ProofNotFound`, `ProofNotUnmatched`."""
        async with self.uow(tenant_id) as uow:
            return await _lock_unmatched(uow, proof_id)

    async def assign(
        self, tenant_id: TenantId, proof_id: MessageId, order_ids: Sequence[OrderId]
    ) -> None:
        """Put an unmatched proof on its customer's orders, where it waits to be checked.

        Raises `ProofNotFound`, `ProofNotUnmatched`, `OrderNotFound`, `WrongOrderForProof`.
        """
        async with self.uow(tenant_id) as uow:
            proof = await _lock_unmatched(uow, proof_id)
            orders = list((await lock_orders(uow, order_ids)).values())
            are_theirs = (
                order.number and order.customer_id == proof.customer_id for order in orders
            )
            if not orders or not all(are_theirs):
                raise WrongOrderForProof
            await assign_proof(uow, proof, orders, at=await uow.now())
            await uow.commit()

    async def dismiss_unmatched(
        self, tenant_id: TenantId, proof_id: MessageId, *, actor: str
    ) -> None:
        """Close an unmatched proof silently. Raises `ProofNotFound`, `ProofNotUnmatched`."""
        async with self.uow(tenant_id) as uow:
            await dismiss_unmatched(uow, await _lock_unmatched(uow, proof_id), actor=actor)
            await uow.commit()

    async def _close(
        self, tenant_id: TenantId, order_id: OrderId, status: ProofStatus, actor: str, reason: str
    ) -> Order:
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.get(order_id)
            await close_proofs(uow, order, status, actor=actor, reason=reason)
            await uow.commit()
        return order


def _lacks_only_cod_fee(order: Order, amount: Money, options: ReceiptOptions) -> bool:
    due = due_by_transfer(order)
    if due is None or options.get("allow_partial") or options.get("answer"):
        return False
    if options.get("accept_near"):
        return amount.amount in near_range(due.amount, 0, due.currency)
    return amount == due


async def _lock_unmatched(uow: UnitOfWork, proof_id: MessageId) -> UnmatchedProof:
    if proof := await uow.unmatched_proofs.find(proof_id):
        await uow.orders.find_draft(proof.customer_id)  # its lock guards the customer's proofs
        proof = await uow.unmatched_proofs.find(proof_id)
    if proof is not None and proof.is_waiting:
        return proof
    is_known = proof is not None or await uow.payment_proofs.of_messages([proof_id])
    raise ProofNotUnmatched if is_known else ProofNotFound
