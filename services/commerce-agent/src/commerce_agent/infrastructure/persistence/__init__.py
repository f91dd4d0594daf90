"""SQL repositories, queries and tables, one package per feature.

Each ``...RepositoryImpl`` is an alias of the matching ``Sql...Repository`` and loads on first use.
"""

from importlib import import_module
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from commerce_agent.infrastructure.persistence.catalogue.repository import (
        SqlProductRepository as ProductRepositoryImpl,
    )
    from commerce_agent.infrastructure.persistence.conversations.repository import (
        SqlConversationRepository as ConversationRepositoryImpl,
    )
    from commerce_agent.infrastructure.persistence.customers.repository import (
        SqlCustomerRepository as CustomerRepositoryImpl,
    )
    from commerce_agent.infrastructure.persistence.helpdesk.label_repository import (
        SqlLabelRepository as LabelRepositoryImpl,
    )
    from commerce_agent.infrastructure.persistence.helpdesk.quick_reply_repository import (
        SqlQuickReplyRepository as QuickReplyRepositoryImpl,
    )
    from commerce_agent.infrastructure.persistence.orders.repository import (
        SqlOrderRepository as OrderRepositoryImpl,
    )
    from commerce_agent.infrastructure.persistence.payments.repository import (
        SqlPaymentRepository as PaymentRepositoryImpl,
    )
    from commerce_agent.infrastructure.persistence.tenants.repository import (
        SqlTenantRepository as TenantRepositoryImpl,
    )
    from commerce_agent.infrastructure.persistence.tickets.repository import (
        SqlTicketRepository as TicketRepositoryImpl,
    )

__all__ = [
    "ConversationRepositoryImpl",
    "CustomerRepositoryImpl",
    "LabelRepositoryImpl",
    "OrderRepositoryImpl",
    "PaymentRepositoryImpl",
    "ProductRepositoryImpl",
    "QuickReplyRepositoryImpl",
    "TenantRepositoryImpl",
    "TicketRepositoryImpl",
]

_EXPORTS = {
    "ConversationRepositoryImpl": "conversations.repository:SqlConversationRepository",
    "CustomerRepositoryImpl": "customers.repository:SqlCustomerRepository",
    "LabelRepositoryImpl": "helpdesk.label_repository:SqlLabelRepository",
    "OrderRepositoryImpl": "orders.repository:SqlOrderRepository",
    "PaymentRepositoryImpl": "payments.repository:SqlPaymentRepository",
    "ProductRepositoryImpl": "catalogue.repository:SqlProductRepository",
    "QuickReplyRepositoryImpl": "helpdesk.quick_reply_repository:SqlQuickReplyRepository",
    "TenantRepositoryImpl": "tenants.repository:SqlTenantRepository",
    "TicketRepositoryImpl": "tickets.repository:SqlTicketRepository",
}


def __getattr__(name: str) -> Any:
    if name not in _EXPORTS:
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    module, _, attribute = _EXPORTS[name].partition(":")
    return getattr(import_module(f"{__name__}.{module}"), attribute)
