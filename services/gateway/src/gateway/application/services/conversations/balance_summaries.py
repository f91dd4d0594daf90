"""A customer's balance, and the summary of it that staff send them."""

from dataclasses import dataclass
from hashlib import sha256

from commerce_agent.application.queries.channel_queries import ChannelQueries
from commerce_agent.application.queries.conversation_queries import ConversationQueries
from commerce_agent.application.queries.customer_queries import CustomerQueries, CustomerRow
from commerce_agent.application.queries.debts import Debt, DebtQueries, due_for_later
from commerce_agent.application.queries.order_queries import OrderOverviews
from commerce_agent.application.services.conversations.conversation_service import (
    ConversationService,
)
from commerce_agent.application.services.notifications.send import respect_opt_out, window_of
from commerce_agent.application.unit_of_work import UnitOfWorkFactory
from commerce_agent.domain.entities.conversation import ConversationNotFound
from commerce_agent.domain.entities.customer import require_real_customer
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.customer_texts.balance_summary import balance_summary_text
from commerce_agent.domain.services.customer_texts.system import language_of
from commerce_agent.domain.services.text.whatsapp_markup import to_whatsapp
from commerce_agent.domain.value_objects.customers.balance import CustomerBalance, OwedOrder
from commerce_agent.domain.value_objects.ids import CustomerId
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.whatsapp_templates import WindowClosed
from gateway.application.services.conversations.outreach import ChatOfColleague
from gateway.application.services.whatsapp.sending import ChannelRequired, only_active_channel
from shared.kernel.errors import Conflict
from shared.kernel.ids import ChannelId, ConversationId, TenantId
from shared.kernel.money import Money


class NothingOwed(Conflict):
    code = "nothing_owed"
    message = "This customer owes nothing."


class CustomerUnreachable(Conflict):
    code = "customer_unreachable"
    message = "This customer has no chat on an active WhatsApp number of the shop."


@dataclass(frozen=True, slots=True, kw_only=True)
class BalanceSummary:
    """The message as the customer gets it."""

    customer: CustomerRow
    text: str
    image: str | None
    """The media store path of the shop's QRIS code."""

    @property
    def digest(self) -> str:
        """A fingerprint, by which a form proves that its preview is current."""
        return sha256(f"{self.image} {self.text}".encode()).hexdigest()


@dataclass(frozen=True, slots=True, kw_only=True)
class BalanceSummaries:
    """Reads balances, and sends their summaries in the chats that one caller may see."""

    uow: UnitOfWorkFactory
    customers: CustomerQueries
    debts: DebtQueries
    orders: OrderOverviews
    channels: ChannelQueries
    chats: ConversationQueries
    conversations: ConversationService

    async def balance(self, tenant_id: TenantId, customer: CustomerRow) -> CustomerBalance:
        """Return the customer's debts, and their money that pays no order."""
        debts = await self.debts.of_customer(tenant_id, customer.id)
        overviews = await self.orders.get_many(tenant_id, [debt.order_id for debt in debts])
        orders = [_owed_order(debt, overviews[debt.order_id].order) for debt in debts]

        currency = customer.total_spent.currency
        payments = await self.debts.held_for(tenant_id, customer.id)
        held = Money(sum(payment.balance.unapplied for payment in payments), currency)
        return CustomerBalance(
            currency=currency, orders=orders, held=held, for_later=due_for_later(debts)
        )

    async def write(self, tenant_id: TenantId, customer_id: CustomerId) -> BalanceSummary:
        """Write the summary in the customer's language.

        Raises `CustomerNotFound`, `WalkInCustomer`, `NothingOwed`.
        """
        require_real_customer(customer_id)
        customer = await self.customers.get(tenant_id, customer_id)
        balance = await self.balance(tenant_id, customer)
        if not balance.owed.amount:
            raise NothingOwed
        async with self.uow(tenant_id) as uow:
            shop = await uow.tenants.get(tenant_id)
            now = await uow.now()

        settings = shop.payment_settings
        language = language_of(customer.preferred_language, shop.language)
        text = balance_summary_text(
            balance, settings, language, shop=shop.name, timezone=shop.timezone, now=now
        )
        image = settings.qris_image if PaymentMethod.QRIS in settings.methods else None
        return BalanceSummary(customer=customer, text=to_whatsapp(text), image=image)

    async def destination(
        self, tenant_id: TenantId, customer: CustomerRow
    ) -> tuple[ChannelId, ConversationId | None]:
        """Return the number to send from, and the customer's latest chat if they have one.

        Raises `RecipientOptedOut`, `ChatOfColleague`, `CustomerUnreachable`, `WindowClosed`.
        """
        async with self.uow(tenant_id) as uow:
            respect_opt_out(await uow.customers.get(customer.id))
        chat_id = await self.orders.latest_chat(tenant_id, customer.id)
        if chat_id is None:
            return await self._channel_for_first_message(tenant_id, customer), None

        try:
            chat = await self.chats.get(tenant_id, chat_id)
        except ConversationNotFound as error:
            raise ChatOfColleague from error
        channel = await self.channels.get(tenant_id, chat.channel_id)
        if not channel.active:
            raise CustomerUnreachable
        async with self.uow(tenant_id) as uow:
            window = await window_of(uow, channel.id, chat.id)
        if not window.is_open:
            raise WindowClosed
        return channel.id, chat.id

    async def send(
        self, tenant_id: TenantId, summary: BalanceSummary, *, actor: str
    ) -> ConversationId:
        """Queue the summary as a notification, so that the AI still answers the customer's reply.

        Raises the errors of `destination`.
        """
        channel_id, chat_id = await self.destination(tenant_id, summary.customer)
        if chat_id is None:
            phone = summary.customer.phone or ""
            chat = await self.conversations.open(tenant_id, channel_id, phone=phone)
            chat_id = chat.id
        await self.conversations.send_notification(
            tenant_id, chat_id, summary.text, actor=actor, image=summary.image
        )
        return chat_id

    async def _channel_for_first_message(
        self, tenant_id: TenantId, customer: CustomerRow
    ) -> ChannelId:
        if not customer.phone:
            raise CustomerUnreachable
        try:
            channel_id = await only_active_channel(self.channels, tenant_id)
        except ChannelRequired as error:
            raise CustomerUnreachable from error
        channel = await self.channels.get(tenant_id, channel_id)
        if channel.capabilities.service_window is not None:
            raise WindowClosed
        return channel_id


def _owed_order(debt: Debt, order: Order) -> OwedOrder:
    return OwedOrder(
        id=order.id,
        number=debt.number,
        total=order.total,
        paid=Money(order.gross_paid, order.currency),
        due=debt.amount,
        due_at=debt.due_at,
        covered=debt.covered,
        is_overdue=debt.is_overdue and debt.uncovered.amount > 0,
        has_left=debt.has_left,
        has_waiting_proof=debt.has_waiting_proof,
        is_opening_balance=debt.is_opening_balance,
    )
