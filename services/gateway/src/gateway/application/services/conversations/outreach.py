"""Messages that staff send besides replies: a first message, a product, a payment link."""

from collections.abc import Sequence
from dataclasses import dataclass

from commerce_agent.application.agent_tools.products.price_list import shown_variant
from commerce_agent.application.queries.channel_queries import ChannelQueries
from commerce_agent.application.queries.conversation_queries import (
    ConversationQueries,
    ConversationRow,
)
from commerce_agent.application.queries.customer_queries import CustomerQueries
from commerce_agent.application.queries.order_queries import OrderQueries
from commerce_agent.application.queries.product_queries import ProductQueries, for_sale
from commerce_agent.application.queries.tenant_queries import TenantQueries
from commerce_agent.application.services.conversations.conversation_service import (
    ConversationService,
)
from commerce_agent.application.services.notifications.send import how_to_pay, split_into_parts
from commerce_agent.application.services.payments.methods import PaymentSettingsService
from commerce_agent.application.services.payments.payment_service import PaymentService
from commerce_agent.application.services.price_lists import PriceListService
from commerce_agent.domain.entities.conversation import ConversationNotFound
from commerce_agent.domain.services.customer_texts.orders import order_text
from commerce_agent.domain.services.customer_texts.payments import payment_instructions
from commerce_agent.domain.services.customer_texts.products import product_text
from commerce_agent.domain.services.customer_texts.proofs import checking_line
from commerce_agent.domain.services.customer_texts.system import language_of
from commerce_agent.domain.value_objects.ids import OrderId, ProductId
from commerce_agent.domain.value_objects.tenants.locale import Language
from gateway.application.services.whatsapp.sending import only_active_channel
from gateway.domain.entities.api_key import Caller
from shared.kernel.clock import Clock
from shared.kernel.errors import Conflict
from shared.kernel.ids import ChannelId, ConversationId, SendId, TenantId
from shared.media.shop import first_image


class ChatOfColleague(Conflict):
    code = "chat_of_colleague"
    message = "A colleague already has a chat with this number. Ask them to add you to it."


class ProductNotForSale(Conflict):
    code = "product_not_for_sale"
    message = "This product is not for sale at the moment."


class OrderOfOtherCustomer(Conflict):
    code = "order_of_other_customer"
    message = "This order belongs to another customer."


@dataclass(frozen=True, slots=True, kw_only=True)
class Outreach:
    """Sends as staff, so each method takes the conversation over from the AI."""

    conversations: ConversationService
    conversation_queries: ConversationQueries
    channels: ChannelQueries
    customers: CustomerQueries
    tenants: TenantQueries
    products: ProductQueries
    orders: OrderQueries
    payments: PaymentService
    now: Clock
    payment_settings: PaymentSettingsService
    price_lists: PriceListService

    async def start_chat(
        self,
        tenant_id: TenantId,
        *,
        phone: str,
        text: str,
        sender: Caller,
        name: str | None = None,
        channel_id: ChannelId | None = None,
    ) -> tuple[ConversationId, Sequence[SendId]]:
        """Write to a phone number, creating the customer and the conversation if needed.

        Raises:
            BadPhone, NothingToSend, ChannelNotFound, ChannelRequired: an argument is invalid.
            RecipientOptedOut: the customer has opted out or is blocked.
            ChatOfColleague: the conversation exists and the sender may not see it.
        """
        split_into_parts(text)  # refuse an empty text before anything is created
        channel_id = channel_id or await only_active_channel(self.channels, tenant_id)
        try:
            chat = await self.conversations.open(tenant_id, channel_id, phone=phone, name=name)
        except ConversationNotFound as error:
            raise ChatOfColleague from error
        sent = await self._send(tenant_id, chat.id, text, sender, is_generated=False)
        return chat.id, sent

    async def send_product(
        self,
        tenant_id: TenantId,
        conversation_id: ConversationId,
        product_id: ProductId,
        *,
        sender: Caller,
    ) -> Sequence[SendId]:
        """Send a product's main photo and description, with this customer's prices.

        Raises `ConversationNotFound`, `ProductNotFound`, `ProductNotForSale`.
        """
        chat = await self.conversation_queries.get(tenant_id, conversation_id)
        offered = for_sale([await self.products.get(tenant_id, product_id)])
        if not offered:
            raise ProductNotForSale
        offered = await self.price_lists.priced_for(tenant_id, chat.customer_id, offered)
        [product] = offered
        language, _ = await self._language_and_timezone(tenant_id, chat)
        variants = [shown_variant(variant, language) for variant in product.variants]
        text = product_text(product.name, product.description, variants, language)
        image = first_image(tenant_id, product.images)
        return await self._send(tenant_id, chat.id, text, sender, image=image)

    async def send_payment_link(
        self,
        tenant_id: TenantId,
        conversation_id: ConversationId,
        order_id: OrderId,
        *,
        sender: Caller,
    ) -> Sequence[SendId]:
        """Send the payment link of an unpaid order, creating it if none is open.

        An order with another method gets its account, QRIS code or cash amount instead. The
        summary goes first if staff made the order, as the customer has seen no recap of it.
        If the order was placed with a proof that still waits, the customer is not asked to pay.

        Raises `ConversationNotFound`, `OrderOfOtherCustomer` and the errors of
        `PaymentService.start`.
        """
        chat = await self.conversation_queries.get(tenant_id, conversation_id)
        order = await self.orders.get(tenant_id, order_id)
        if order.customer_id != chat.customer_id:
            raise OrderOfOtherCustomer
        language, timezone = await self._language_and_timezone(tenant_id, chat)
        if order.was_placed_with_proof:
            text = f"{order_text(order, language)}\n\n{checking_line([order], language)}"
            return await self._send(tenant_id, chat.id, text, sender)
        now = self.now()
        settings = await self.payment_settings.get(tenant_id)
        found = payment_instructions(order, settings, language, timezone=timezone, now=now)
        if found is None:
            payment = await self.payments.start(tenant_id, order_id)
            found = how_to_pay(order, payment, language, timezone=timezone, now=now)
        text = found.text
        if order.asked_in is None:
            text = f"{order_text(order, language)}\n\n{text}"
        return await self._send(tenant_id, chat.id, text, sender, image=found.image)

    async def _language_and_timezone(
        self, tenant_id: TenantId, chat: ConversationRow
    ) -> tuple[str, str]:
        shop = await self.tenants.get(tenant_id)
        customer = await self.customers.get(tenant_id, chat.customer_id)
        return language_of(customer.preferred_language, Language(shop.language)), shop.timezone

    async def _send(
        self,
        tenant_id: TenantId,
        conversation_id: ConversationId,
        text: str,
        sender: Caller,
        *,
        image: str | None = None,
        is_generated: bool = True,
    ) -> Sequence[SendId]:
        return await self.conversations.send_as_staff(
            tenant_id,
            conversation_id,
            text,
            actor=sender.name,
            member_id=sender.member_id,
            file={"type": "image", "path": image} if image else None,
            keep_draft=True,
            is_generated=is_generated,
        )
