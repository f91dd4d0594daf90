"""Application services, one package per feature.

The imports are lazy, so that importing one feature does not import the others.
"""

lazy from commerce_agent.application.services.chatbot_orchestrator import ChatbotOrchestrator
lazy from commerce_agent.application.services.conversations.conversation_service import (
    ConversationService,
)
lazy from commerce_agent.application.services.customers.customer_service import CustomerService
lazy from commerce_agent.application.services.orders.order_service import OrderService

__all__ = ["ChatbotOrchestrator", "ConversationService", "CustomerService", "OrderService"]
