"""Application services, one package per feature.

The main services can be imported from here. They load on first use, so that importing one feature
does not import all the others.
"""

from importlib import import_module
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from commerce_agent.application.services.catalogue import ProductService
    from commerce_agent.application.services.chatbot_orchestrator import ChatbotOrchestrator
    from commerce_agent.application.services.conversations.conversation_service import (
        ConversationService,
    )
    from commerce_agent.application.services.customers.customer_service import CustomerService
    from commerce_agent.application.services.label_service import LabelService
    from commerce_agent.application.services.orders.order_service import OrderService
    from commerce_agent.application.services.payments.payment_service import PaymentService
    from commerce_agent.application.services.quick_reply_service import QuickReplyService
    from commerce_agent.application.services.tenants import TenantService
    from commerce_agent.application.services.tickets.ticket_service import TicketService

__all__ = [
    "ChatbotOrchestrator",
    "ConversationService",
    "CustomerService",
    "LabelService",
    "OrderService",
    "PaymentService",
    "ProductService",
    "QuickReplyService",
    "TenantService",
    "TicketService",
]

_EXPORTS = {
    "ChatbotOrchestrator": "chatbot_orchestrator:ChatbotOrchestrator",
    "ConversationService": "conversations.conversation_service:ConversationService",
    "CustomerService": "customers.customer_service:CustomerService",
    "LabelService": "label_service:LabelService",
    "OrderService": "orders.order_service:OrderService",
    "PaymentService": "payments.payment_service:PaymentService",
    "ProductService": "catalogue:ProductService",
    "QuickReplyService": "quick_reply_service:QuickReplyService",
    "TenantService": "tenants:TenantService",
    "TicketService": "tickets.ticket_service:TicketService",
}


def __getattr__(name: str) -> Any:
    if name not in _EXPORTS:
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    module, _, attribute = _EXPORTS[name].partition(":")
    return getattr(import_module(f"{__name__}.{module}"), attribute)
