"""The decision of staff on an order that waits because it has no prepayment."""

from collections.abc import Callable
from dataclasses import dataclass

from commerce_agent.application.services.conversations.hand_over import language_for
from commerce_agent.application.services.notifications.confirmations import send_confirmation
from commerce_agent.application.services.notifications.orders import send_notification
from commerce_agent.application.services.orders import basket_corrections
from commerce_agent.application.services.orders.changes import CUSTOMER
from commerce_agent.application.services.orders.transitions import confirm_order
from commerce_agent.application.services.payments.methods import prepaid_methods
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.customer_texts.approvals import declined_line
from commerce_agent.domain.services.customer_texts.orders import cancelled_text
from commerce_agent.domain.services.optimistic_lock import expect_version
from commerce_agent.domain.services.orders.changes import has_lapsed
from commerce_agent.domain.value_objects.ids import OrderId
from shared.kernel.ids import TenantId


@dataclass(frozen=True, slots=True)
class OrderApprovalService:
    """Each decision commits with its message to the customer, whoever has the chat."""

    uow: UnitOfWorkFactory

    async def approve(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        *,
        actor: str,
        expected_version: int | None = None,
        check: Callable[[Order], None] | None = None,
    ) -> Order:
        """Place the order at the prices that the customer agreed to, and confirm it to them.

        ``check`` gets the basket under its lock, and raises to refuse the approval. The basket of a
        correction returns the order that it corrected.
        Raises `NoApprovalWaiting`, `VersionConflict`, and as `OrderService.confirm` does.
        """
        async with self.uow(tenant_id) as uow:
            conversation, order = await _lock_waiting(uow, order_id, expected_version)
            if check is not None:
                check(order)
            at = await uow.now()
            original = await basket_corrections.find_corrected(uow, order)
            order.approve(actor=actor, at=at)
            if original is not None:
                await basket_corrections.correct(uow, order, original, notify=True, actor=CUSTOMER)
                await uow.commit()
                return original
            await confirm_order(uow, order, order.recap, at=at)
            if conversation is not None:
                language = await language_for(uow, conversation)
                await send_confirmation(uow, conversation, order, language)
            await uow.commit()
        return order

    async def decline(
        self,
        tenant_id: TenantId,
        order_id: OrderId,
        *,
        actor: str,
        expected_version: int | None = None,
    ) -> Order:
        """Offer the customer to pay in advance. A basket that cannot be paid so is dropped.

        So is a change, whose original stands.
        Raises `OrderNotFound`, `NoApprovalWaiting`, `VersionConflict`.
        """
        async with self.uow(tenant_id) as uow:
            conversation, order = await _lock_waiting(uow, order_id, expected_version)
            original = await uow.orders.get(order.replaces) if order.replaces else None
            if original is not None and has_lapsed(original):
                original = None
            at = await uow.now()
            methods = await prepaid_methods(uow, order)
            order.decline(actor=actor, at=at)
            if original is not None or not methods:
                await uow.unmatched_proofs.leave_basket(order)
                order.cancel(actor=actor, reason="", at=at)
            if conversation is not None:
                language = await language_for(uow, conversation)
                paragraphs = [cancelled_text(order, language)] if original else []
                paragraphs.append(declined_line(methods, language))
                await send_notification(uow, conversation, "\n\n".join(paragraphs), [])
            await uow.commit()
        return order


async def _lock_waiting(
    uow: UnitOfWork, order_id: OrderId, expected_version: int | None
) -> tuple[Conversation | None, Order]:
    """Lock a waiting basket, and its customer's chat, unless they are blocked."""
    conversation = await uow.conversations.find_by_order(order_id)
    order = await uow.orders.get(order_id)
    order.require_waiting_approval()
    expect_version(order.version, expected_version)
    customer = await uow.customers.get(order.customer_id)
    return None if customer.blocked else conversation, order
