"""Routes with which staff start a chat, or send a product or a payment link in one."""

from typing import Annotated, Final

from fastapi import Form, Response
from pydantic import Field

from commerce_agent.application.services.notifications.send import NothingToSend
from commerce_agent.domain.entities.customer import RecipientOptedOut
from commerce_agent.domain.value_objects.customers.phone import BadPhone
from commerce_agent.domain.value_objects.ids import OrderId, ProductId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from gateway.application.services.conversations.outreach import ChatOfColleague
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FormModel, Search, done, errors_on
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.ids import ChannelId, ConversationId

router = console_router("/console/inbox", Scope.CONVERSATIONS_WRITE)

_MAX_CHOICES: Final = 12


class NewChatForm(FormModel):
    phone: str = Field(max_length=limits.PHONE)
    name: str | None = Field(default=None, max_length=limits.NEW_CHAT_NAME)
    text: str = Field(max_length=limits.MESSAGE)
    channel_id: ChannelId | None = None


@router.get("/new")
async def new_chat_dialog(view: CurrentView) -> Response:
    page = await view.services.channel_queries.list(view.tenant_id)
    usable = [(each.id, each.name) for each in page.data if each.active and not each.is_test]
    return view.fragment("console/inbox/_new_chat.html", channels=usable)


@router.post("/new")
async def start_chat(view: CurrentView, form: Annotated[NewChatForm, Form()]) -> Response:
    with (
        errors_on("phone", BadPhone, RecipientOptedOut, ChatOfColleague),
        errors_on("text", NothingToSend),
    ):
        conversation_id, _sent = await view.helpdesk.outreach.start_chat(
            view.tenant_id, sender=view.caller, **dict(form)
        )
    return done(go_to=f"/console/inbox/{conversation_id}")


@router.get("/{conversation_id}/product")
async def product_dialog(
    conversation_id: ConversationId, view: CurrentView, search: Search = ""
) -> Response:
    found = await view.services.catalogue_search.search(view.tenant_id, search, limit=_MAX_CHOICES)
    chat = await view.helpdesk.conversation_queries.get(view.tenant_id, conversation_id)
    products = await view.services.price_lists.priced_for(
        view.tenant_id, chat.customer_id, found.products
    )
    return view.fragment("console/inbox/_send_product.html", products=products, search=search)


@router.post("/{conversation_id}/product")
async def send_product(
    conversation_id: ConversationId, view: CurrentView, product_id: Annotated[ProductId, Form()]
) -> Response:
    await view.helpdesk.outreach.send_product(
        view.tenant_id, conversation_id, product_id, sender=view.caller
    )
    return done()


@router.get("/{conversation_id}/payment-link")
async def payment_link_dialog(conversation_id: ConversationId, view: CurrentView) -> Response:
    chat = await view.helpdesk.conversation_queries.get(view.tenant_id, conversation_id)
    unpaid = await view.services.order_queries.list(
        view.tenant_id, customer_id=chat.customer_id, status=OrderStatus.CONFIRMED
    )
    return view.fragment(
        "console/inbox/_send_payment_link.html", conversation=chat, orders=unpaid.data
    )


@router.post("/{conversation_id}/payment-link")
async def send_payment_link(
    conversation_id: ConversationId, view: CurrentView, order_id: Annotated[OrderId, Form()]
) -> Response:
    await view.helpdesk.outreach.send_payment_link(
        view.tenant_id, conversation_id, order_id, sender=view.caller
    )
    return done(_("Payment link sent."))
