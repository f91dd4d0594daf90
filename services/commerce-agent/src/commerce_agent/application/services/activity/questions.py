"""Letting a question that staff have answered wait for them again."""

from dataclasses import replace

from commerce_agent.application.services.activity.undoing import Undoing
from commerce_agent.application.services.orders.correction_requests import reopen_request
from commerce_agent.application.services.payments.escalations import escalate_unmatched_proof
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.activity.orders import (
    AnsweredUnpaid,
    ProofIgnored,
    ProofsDecided,
    RequestDeclined,
)
from commerce_agent.domain.entities.activity.step import CannotUndo
from commerce_agent.domain.value_objects.orders.corrections import RequestStatus


async def reopen_proofs(uow: UnitOfWork, step: ProofsDecided, undoing: Undoing) -> None:
    order = await uow.orders.get(step.order_id)
    if not order.is_voided and await uow.payment_proofs.reopen(order.id, step.proof_ids):
        order.receive_proof(at=await uow.now())


async def reopen_ignored_proof(uow: UnitOfWork, step: ProofIgnored, undoing: Undoing) -> None:
    if proof := await uow.unmatched_proofs.find(step.proof_id):
        waiting = replace(proof, dismissed_by="", dismissed_at=None)
        await uow.unmatched_proofs.save(waiting)
        await escalate_unmatched_proof(uow, waiting)


async def reopen_declined(uow: UnitOfWork, step: RequestDeclined, undoing: Undoing) -> None:
    order = await uow.orders.get(step.order_id)
    if not order.can_reopen:
        raise CannotUndo("This order has ended since.")
    await reopen_request(uow, order, RequestStatus.DECLINED, actor=undoing.actor)


async def ask_whether_paid(uow: UnitOfWork, step: AnsweredUnpaid, undoing: Undoing) -> None:
    """Ask again. The new time to pay stays, because the customer may have been told of it."""
    order = await uow.orders.get(step.order_id)
    if order.awaits_payment:
        order.open_payment_question(at=await uow.now())
