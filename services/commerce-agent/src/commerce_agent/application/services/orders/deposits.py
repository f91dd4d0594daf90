"""A shop's deposit terms, and what staff do about an order that is not paid in full."""

from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from commerce_agent.application.services.notifications.templates import find_custom_template
from commerce_agent.application.services.orders.steps import noting
from commerce_agent.application.services.payments.escalations import resolve_overdue
from commerce_agent.application.services.payments.methods import has_provider
from commerce_agent.application.services.payments.rest import process_rest
from commerce_agent.application.tasks import instructions_task
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.activity.orders import PaydaySet
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.customer_texts.order_notifications import NotificationKind
from commerce_agent.domain.services.customer_texts.system import language_of
from commerce_agent.domain.services.orders.guards import CannotRequestRest, require_rest_due
from commerce_agent.domain.services.orders.return_credits import rebook_credits
from commerce_agent.domain.services.payments.deposits import start_of_day
from commerce_agent.domain.value_objects.deposits import MAX_DUE_DAYS, BadDeposit, DepositSettings
from commerce_agent.domain.value_objects.ids import OrderId
from shared.kernel.errors import Invalid
from shared.kernel.ids import TenantId


class BadDueDate(Invalid):
    code = "bad_due_date"
    message = "The due date must be between today and a year from now."


def require_due_date(due_at: datetime, tenant: Tenant, *, at: datetime) -> None:
    """Raises `BadDueDate`."""
    latest = at + timedelta(days=MAX_DUE_DAYS + 1)
    if not start_of_day(at, tenant.timezone) <= due_at <= latest:
        raise BadDueDate(field="due_at")


@dataclass(frozen=True, slots=True)
class DepositService:
    uow: UnitOfWorkFactory

    async def settings(self, tenant_id: TenantId) -> DepositSettings:
        async with self.uow(tenant_id) as uow:
            return (await uow.tenants.get(tenant_id)).payment_settings.deposits

    async def save_settings(self, tenant_id: TenantId, terms: DepositSettings) -> DepositSettings:
        """Replace the terms. Placed orders keep their deposits. Raises `BadDeposit`."""
        async with self.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            if terms.round_to and tenant.currency != "IDR":
                raise BadDeposit("Only rupiah totals are rounded.", field="round_to")
            settings = replace(tenant.payment_settings, deposits=terms)
            tenant.set_payment_settings(settings, at=await uow.now())
            await uow.commit()
        return terms

    async def request_rest(
        self, tenant_id: TenantId, order_id: OrderId, *, actor: str, with_link: bool = False
    ) -> Order:
        """Send the customer what is still due and how to pay it, now.

        ``with_link`` adds a provider's link for an order that has another payment method.

        Raises `OrderNotFound`, and `CannotRequestRest` if nothing would be sent.
        """
        async with self.uow(tenant_id) as uow:
            conversation = await uow.conversations.find_by_order(order_id)
            order = await uow.orders.get(order_id)
            at = await uow.now()
            require_rest_due(order)
            customer = await uow.customers.get(order.customer_id)
            if conversation is None or not customer.accepts_notifications:
                raise CannotRequestRest("This customer has no chat or accepts no notifications.")
            language = language_of(
                customer.preferred_language, (await uow.tenants.get(tenant_id)).language
            )
            custom = await find_custom_template(uow, NotificationKind.REST_DUE, customer, language)
            if custom is not None and not custom.is_sent:
                raise CannotRequestRest("This notification is switched off in the settings.")
            if with_link and not await has_provider(uow, order):
                raise CannotRequestRest("A payment link needs Midtrans or Xendit.")
            order.request_rest(at=at, actor=actor)
            if with_link and not order.needs_link:
                await uow.tx.enqueue(instructions_task(order.id))
            await uow.commit()
        return order

    async def collect_later(
        self, tenant_id: TenantId, order_id: OrderId, *, actor: str, due_at: datetime | None = None
    ) -> Order:
        """Let the goods leave before they are paid. A further call moves the due date.

        Raises `OrderNotFound`, `IllegalOrderTransition`, `BadDueDate`.
        """
        async with self.uow(tenant_id) as uow:
            order = await uow.orders.get(order_id)
            at = await uow.now()
            tenant = await uow.tenants.get(tenant_id)
            if due_at is not None and due_at != order.due_at:
                require_due_date(due_at, tenant, at=at)
                await resolve_overdue(uow, order, at=at)
            term = tenant.payment_settings.deposits.term
            async with noting(uow, order, PaydaySet):
                order.allow_collect_later(at=at, due_at=due_at, term=term, actor=actor)
            if order.fulfilment_status.is_dispatched:  # its returns counted it as paid
                rebook_credits(order, await uow.returns.of_order(order.id), at=at)
            await process_rest(uow, order, at=at)
            await uow.commit()
        return order
