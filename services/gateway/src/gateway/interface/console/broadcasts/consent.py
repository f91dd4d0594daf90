"""Staff actions on a customer's marketing consent."""

from fastapi import Response

from commerce_agent.domain.services.customer_texts.system import language_of
from commerce_agent.domain.services.intents.keywords import invitation_text
from commerce_agent.domain.value_objects.ids import CustomerId
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import done
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import _
from shared.kernel.ids import ConversationId

router = console_router("/console/marketing-consent", Scope.CUSTOMERS_WRITE)


@router.post("/{customer_id}/give")
async def give_consent(view: CurrentView, customer_id: CustomerId) -> Response:
    await view.helpdesk.customers.set_marketing_consent(view.tenant_id, customer_id, given=True)
    return done(_("The customer now gets your offers."))


@router.post("/{customer_id}/withdraw")
async def withdraw_consent(view: CurrentView, customer_id: CustomerId) -> Response:
    await view.helpdesk.customers.set_marketing_consent(view.tenant_id, customer_id, given=False)
    return done(_("The customer gets no more offers."))


@router.post("/chats/{conversation_id}/ask")
async def ask_for_consent(view: CurrentView, conversation_id: ConversationId) -> Response:
    """Send the invitation as a notification, so that the chat keeps its owner."""
    view.require(Scope.CONVERSATIONS_WRITE)
    tenant = view.tenant_id
    conversation = await view.helpdesk.conversation_queries.get(tenant, conversation_id)
    customer = await view.services.customer_queries.get(tenant, conversation.customer_id)
    text = invitation_text(
        language_of(customer.preferred_language, view.shop.language), shop=view.shop.name
    )
    await view.helpdesk.conversations.send_notification(
        tenant, conversation_id, text, actor=view.caller.name
    )
    return done(_("The question was sent."))
