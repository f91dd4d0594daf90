"""Values for the variables in quick replies and ticket templates."""

from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.ticket import TicketLinks
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.services.text.template_variables import Values


async def load_template_values(uow: UnitOfWork, links: TicketLinks, *, staff: str) -> Values:
    """Load the values of the shop, the staff member, and the linked customer and order.

    Raises:
        CustomerNotFound, OrderNotFound: a linked record does not exist.
    """
    tenant = await uow.tenants.get(uow.tx.tenant_id)
    profile = tenant.profile
    values: dict[str, dict[str, str | None]] = {
        "shop": {"name": tenant.name, "address": profile.address, "hours": tenant.hours_text()},
        "staff": {"name": staff},
    }
    if links.customer_id is not None:
        customer = await uow.customers.get(links.customer_id)
        values["customer"] = {
            "name": customer.name,
            "phone": customer.phone,
            "address": customer.address,
        }
    if links.order_id is not None:
        order = await uow.orders.get(links.order_id)
        values["order"] = {
            "number": order.number,
            "status": order.status.value,
            "total": format_money(order.total, tenant.language),
        }
    return values
