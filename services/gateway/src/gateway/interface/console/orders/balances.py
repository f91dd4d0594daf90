"""A customer's balance for the pages and forms that show it."""

from commerce_agent.application.queries.customer_queries import CustomerRow
from commerce_agent.domain.value_objects.customers.balance import CustomerBalance
from commerce_agent.domain.value_objects.ids import WALK_IN, CustomerId
from gateway.domain.entities.api_key import Right, Scope
from gateway.interface.console.view import View
from shared.kernel.money import Money


async def balance_of(view: View, customer: CustomerRow) -> CustomerBalance | None:
    """Return the balance, if the member may see it."""
    if not view.caller.has_right(Right.MANAGE_ORDERS):
        return None
    summaries = view.helpdesk.balance_summaries
    return await summaries.balance(view.tenant_id, customer)


async def held_money(view: View, customer_id: CustomerId) -> Money | None:
    """Return what the shop holds for a customer before her debts, if anything."""
    payments = await view.services.debt_queries.held_for(view.tenant_id, customer_id)
    amount = sum(payment.balance.unapplied for payment in payments)
    return Money(amount, view.shop.currency) if amount else None


async def usable_credit(view: View, customer_id: CustomerId) -> Money | None:
    """Return what the shop holds beyond a customer's debts, if the member may use it for a sale."""
    if customer_id == WALK_IN or not view.caller.may(Scope.PAYMENTS_RECORD):
        return None
    if not await held_money(view, customer_id):
        return None
    customer = await view.services.customer_queries.get(view.tenant_id, customer_id)
    summaries = view.helpdesk.balance_summaries
    credit = (await summaries.balance(view.tenant_id, customer)).credit
    return credit if credit.amount else None
