"""The commerce agent's unit of work on PostgreSQL."""

from datetime import datetime
from types import TracebackType
from typing import Any, Self, cast

from sqlalchemy import delete

from commerce_agent.application.ports.alerts import AlertPhones
from commerce_agent.application.ports.broadcasts import BroadcastRecipients
from commerce_agent.application.ports.catalogue import Stock
from commerce_agent.application.ports.channels import ChannelHistory
from commerce_agent.application.ports.conversations.message_store import MessageStore
from commerce_agent.application.ports.conversations.participants import Participants
from commerce_agent.application.ports.conversations.send_store import SendStore
from commerce_agent.application.ports.imports.import_changes import ImportChanges
from commerce_agent.application.ports.inbound import Inbox, Intake, OutOfOrderEventStore
from commerce_agent.application.ports.knowledge import UnansweredQuestions
from commerce_agent.application.ports.notifications import NotificationTemplateStore
from commerce_agent.application.ports.payments.stores import (
    PaymentAuditLog,
    PaymentProofStore,
    ReconciliationStore,
)
from commerce_agent.application.ports.turns.shop_agent import (
    Effect,
    EffectAlreadyApplied,
    EffectKey,
    Fenced,
    ToolResultStep,
)
from commerce_agent.application.ports.turns.store import JournalEntry, TurnSnapshotReader, TurnStore
from commerce_agent.application.services.follow_ups.planning import plan_follow_ups
from commerce_agent.application.services.shipments.booking import review_bookings
from commerce_agent.application.tasks import (
    follow_up_task,
    notification_tasks_for,
    removal_task,
    turn_task,
)
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.customer import Customer, CustomerBusy
from commerce_agent.domain.events.conversation_events import ConversationsMerged
from commerce_agent.domain.events.customer_events import CustomerForgotten
from commerce_agent.domain.events.order_events import (
    OrderCancelled,
    OrderConfirmed,
    OrderCorrected,
    OrderDelivered,
    OrderExpired,
    OrderPaid,
    OrderRefunded,
    OrderReopened,
    OrderReversed,
    OrderShipped,
)
from commerce_agent.domain.events.payment_events import PaymentRefunded
from commerce_agent.domain.repositories.broadcast_repository import BroadcastRepository
from commerce_agent.domain.repositories.channel_repository import ChannelRepository
from commerce_agent.domain.repositories.conversation_repository import (
    ConversationRepository,
    NoteRepository,
)
from commerce_agent.domain.repositories.customer_repository import CustomerRepository
from commerce_agent.domain.repositories.follow_up_repository import FollowUpRepository
from commerce_agent.domain.repositories.knowledge_repository import KnowledgeRepository
from commerce_agent.domain.repositories.label_repository import LabelRepository
from commerce_agent.domain.repositories.order_repository import OrderRepository
from commerce_agent.domain.repositories.payment_repository import (
    PaymentAccountRepository,
    PaymentRepository,
)
from commerce_agent.domain.repositories.price_list_repository import PriceListRepository
from commerce_agent.domain.repositories.product_repository import ProductRepository
from commerce_agent.domain.repositories.quick_reply_repository import QuickReplyRepository
from commerce_agent.domain.repositories.return_repository import ReturnRepository
from commerce_agent.domain.repositories.shipment_repository import ShipmentRepository
from commerce_agent.domain.repositories.tenant_repository import MemberRepository, TenantRepository
from commerce_agent.domain.repositories.ticket_repository import (
    TicketBoardRepository,
    TicketRepository,
    TicketTemplateRepository,
)
from commerce_agent.domain.repositories.voucher_repository import VoucherRepository
from commerce_agent.domain.repositories.whatsapp_template_repository import (
    WhatsAppTemplateRepository,
)
from commerce_agent.domain.services.alias_rules import fill_missing_profile
from commerce_agent.domain.value_objects.conversation_state import Owner
from commerce_agent.domain.value_objects.ids import CustomerId
from commerce_agent.infrastructure.persistence.alerts.recipients import SqlAlertPhones
from commerce_agent.infrastructure.persistence.base.lazy import (
    LazyStore,
    tenant_store,
    viewer_store,
)
from commerce_agent.infrastructure.persistence.base.visibility import EVERYTHING, VisibilityFilter
from commerce_agent.infrastructure.persistence.broadcasts.recipients import SqlBroadcastRecipients
from commerce_agent.infrastructure.persistence.broadcasts.repository import SqlBroadcastRepository
from commerce_agent.infrastructure.persistence.catalogue.import_changes import SqlImportChanges
from commerce_agent.infrastructure.persistence.catalogue.repository import SqlProductRepository
from commerce_agent.infrastructure.persistence.catalogue.stock import SqlStock
from commerce_agent.infrastructure.persistence.channels.history import SqlChannelHistory
from commerce_agent.infrastructure.persistence.channels.repository import SqlChannelRepository
from commerce_agent.infrastructure.persistence.conversations.inbox import (
    SqlNoteRepository,
    SqlParticipants,
)
from commerce_agent.infrastructure.persistence.conversations.merge import merge_conversations
from commerce_agent.infrastructure.persistence.conversations.messages import SqlMessageStore
from commerce_agent.infrastructure.persistence.conversations.outbound_messages import SqlSendStore
from commerce_agent.infrastructure.persistence.conversations.repository import (
    SqlConversationRepository,
)
from commerce_agent.infrastructure.persistence.customers.erasure import erase_customer_data
from commerce_agent.infrastructure.persistence.customers.repository import SqlCustomerRepository
from commerce_agent.infrastructure.persistence.follow_ups.repository import SqlFollowUpRepository
from commerce_agent.infrastructure.persistence.helpdesk.label_repository import SqlLabelRepository
from commerce_agent.infrastructure.persistence.helpdesk.quick_reply_repository import (
    SqlQuickReplyRepository,
)
from commerce_agent.infrastructure.persistence.inbound.events import SqlInbox
from commerce_agent.infrastructure.persistence.inbound.intake import SqlIntake
from commerce_agent.infrastructure.persistence.inbound.out_of_order_events import (
    SqlOutOfOrderEventStore,
)
from commerce_agent.infrastructure.persistence.knowledge.repository import (
    SqlKnowledgeRepository,
    SqlUnansweredQuestions,
)
from commerce_agent.infrastructure.persistence.notifications import SqlNotificationTemplateStore
from commerce_agent.infrastructure.persistence.orders.repository import SqlOrderRepository
from commerce_agent.infrastructure.persistence.payments.account_repository import (
    SqlPaymentAccountRepository,
)
from commerce_agent.infrastructure.persistence.payments.proofs import SqlPaymentProofStore
from commerce_agent.infrastructure.persistence.payments.reconciliations import SqlReconciliations
from commerce_agent.infrastructure.persistence.payments.repository import (
    SqlPaymentAuditLog,
    SqlPaymentRepository,
)
from commerce_agent.infrastructure.persistence.price_lists import SqlPriceListRepository
from commerce_agent.infrastructure.persistence.returns.repository import SqlReturnRepository
from commerce_agent.infrastructure.persistence.shipments import SqlShipmentRepository
from commerce_agent.infrastructure.persistence.tables import customers as customer_rows
from commerce_agent.infrastructure.persistence.tenants.members import SqlMemberRepository
from commerce_agent.infrastructure.persistence.tenants.repository import SqlTenantRepository
from commerce_agent.infrastructure.persistence.tickets.boards import (
    SqlTicketBoardRepository,
    SqlTicketTemplateRepository,
)
from commerce_agent.infrastructure.persistence.tickets.repository import SqlTicketRepository
from commerce_agent.infrastructure.persistence.turns.repository import SqlTurnStore
from commerce_agent.infrastructure.persistence.turns.snapshot import SqlTurnSnapshotReader
from commerce_agent.infrastructure.persistence.vouchers import SqlVoucherRepository
from commerce_agent.infrastructure.persistence.whatsapp_templates import (
    SqlWhatsAppTemplateRepository,
)
from shared.kernel.ids import TenantId
from shared.persistence.database import Database, database_now
from shared.persistence.unit_of_work import Transaction

_FLUSH_ORDER = (
    "vouchers", "price_lists",
    "tenants", "channels", "payment_accounts", "products", "customers", "orders", "conversations",
    "payments", "members", "notes", "labels", "quick_replies", "ticket_boards", "ticket_templates",
    "tickets", "knowledge", "whatsapp_templates",
    "follow_ups", "shipments",
    "broadcasts",
    "returns",
    "stock",
)  # fmt: skip
"""The stores that hold aggregates or events, in the order in which they are flushed."""
_ORDER_STATUS_EVENTS = (
    OrderConfirmed, OrderPaid, OrderShipped, OrderDelivered, OrderCancelled, OrderExpired,
    OrderReopened, OrderCorrected,
)  # fmt: skip
"""Events after which the state of the customer's conversations may be out of date."""


def _intake(unit: Any) -> SqlIntake:
    return SqlIntake(
        unit.tx.connection,
        unit.tx.tenant_id,
        channels=unit.channels,
        customers=unit.customers,
        conversations=unit.conversations,
    )


class SqlUnitOfWork:
    """SQL implementation of `UnitOfWork`.

    Conversations that the filter ``seen`` hides are not found, nor is anything that belongs to
    them.
    """

    tenants: LazyStore[TenantRepository] = tenant_store(SqlTenantRepository)
    channels: LazyStore[ChannelRepository] = tenant_store(SqlChannelRepository)
    payment_accounts: LazyStore[PaymentAccountRepository] = tenant_store(
        SqlPaymentAccountRepository
    )
    products: LazyStore[ProductRepository] = tenant_store(SqlProductRepository)
    import_changes: LazyStore[ImportChanges] = tenant_store(SqlImportChanges)
    stock: LazyStore[Stock] = tenant_store(SqlStock)
    price_lists: LazyStore[PriceListRepository] = tenant_store(SqlPriceListRepository)
    vouchers: LazyStore[VoucherRepository] = tenant_store(SqlVoucherRepository)
    orders: LazyStore[OrderRepository] = tenant_store(SqlOrderRepository)
    returns: LazyStore[ReturnRepository] = tenant_store(SqlReturnRepository)
    shipments: LazyStore[ShipmentRepository] = tenant_store(SqlShipmentRepository)
    payments: LazyStore[PaymentRepository] = tenant_store(SqlPaymentRepository)
    payment_proofs: LazyStore[PaymentProofStore] = tenant_store(SqlPaymentProofStore)
    evidence: LazyStore[PaymentAuditLog] = tenant_store(SqlPaymentAuditLog)
    reconciliations: LazyStore[ReconciliationStore] = tenant_store(SqlReconciliations)
    customers: LazyStore[CustomerRepository] = tenant_store(SqlCustomerRepository)
    conversations: LazyStore[ConversationRepository] = viewer_store(SqlConversationRepository)
    members: LazyStore[MemberRepository] = tenant_store(SqlMemberRepository)
    notes: LazyStore[NoteRepository] = tenant_store(SqlNoteRepository)
    follow_ups: LazyStore[FollowUpRepository] = tenant_store(SqlFollowUpRepository)
    participants: LazyStore[Participants] = tenant_store(SqlParticipants)
    labels: LazyStore[LabelRepository] = viewer_store(SqlLabelRepository)
    broadcasts: LazyStore[BroadcastRepository] = tenant_store(SqlBroadcastRepository)
    broadcast_recipients: LazyStore[BroadcastRecipients] = LazyStore(
        lambda unit: SqlBroadcastRecipients(unit.tx)
    )
    quick_replies: LazyStore[QuickReplyRepository] = tenant_store(SqlQuickReplyRepository)
    knowledge: LazyStore[KnowledgeRepository] = tenant_store(SqlKnowledgeRepository)
    questions: LazyStore[UnansweredQuestions] = tenant_store(SqlUnansweredQuestions)
    tickets: LazyStore[TicketRepository] = LazyStore(
        lambda unit: SqlTicketRepository(unit.tx, unit.seen)
    )
    ticket_boards: LazyStore[TicketBoardRepository] = tenant_store(SqlTicketBoardRepository)
    ticket_templates: LazyStore[TicketTemplateRepository] = tenant_store(
        SqlTicketTemplateRepository
    )
    messages: LazyStore[MessageStore] = tenant_store(SqlMessageStore)
    early: LazyStore[OutOfOrderEventStore] = tenant_store(SqlOutOfOrderEventStore)
    sends: LazyStore[SendStore] = LazyStore(lambda unit: SqlSendStore(unit.tx))
    notices: LazyStore[NotificationTemplateStore] = tenant_store(SqlNotificationTemplateStore)
    whatsapp_templates: LazyStore[WhatsAppTemplateRepository] = tenant_store(
        SqlWhatsAppTemplateRepository
    )
    turns: LazyStore[TurnStore] = tenant_store(SqlTurnStore)
    scenes: LazyStore[TurnSnapshotReader] = tenant_store(SqlTurnSnapshotReader)
    inbox: LazyStore[Inbox] = LazyStore(lambda unit: SqlInbox(unit.tx))
    intake: LazyStore[Intake] = LazyStore(_intake)
    history: LazyStore[ChannelHistory] = tenant_store(SqlChannelHistory)
    alert_phones: LazyStore[AlertPhones] = tenant_store(SqlAlertPhones)

    def __init__(
        self,
        database: Database,
        tenant_id: TenantId,
        effect: EffectKey | Effect[Any] | None = None,
        *,
        seen: VisibilityFilter = EVERYTHING,
    ) -> None:
        self.tx = Transaction(database, tenant_id)
        self.seen = seen
        self.stores: dict[str, Any] = {}
        self.replayed: str | None = None
        self._effect = effect.key if isinstance(effect, Effect) else effect
        self._raises_on_replay = isinstance(effect, Effect)

    @classmethod
    def joining(cls, tx: Transaction) -> Self:
        """Join a transaction that the caller opened. Call `flush` before the caller commits."""
        joined = cls.__new__(cls)
        joined.tx, joined.replayed, joined._effect = tx, None, None
        joined._raises_on_replay, joined.seen = False, EVERYTHING
        joined.stores = {}
        return joined

    @property
    def _conversations(self) -> SqlConversationRepository:
        """The concrete repository, whose merge methods are not part of the port."""
        return cast(SqlConversationRepository, self.conversations)

    async def __aenter__(self) -> Self:
        await self.tx.__aenter__()
        self.stores.clear()
        try:
            if self._effect is not None:
                await self._enter_effect(self._effect)
        except BaseException as error:
            await self.tx.__aexit__(type(error), error, error.__traceback__)
            raise
        return self

    async def __aexit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        await self.tx.__aexit__(kind, error, trace)

    async def _enter_effect(self, effect: EffectKey) -> None:
        conversation = await self.conversations.find(effect.conversation_id)
        if (
            conversation is None
            or conversation.lease_epoch != effect.lease_epoch
            or conversation.owner_epoch != effect.owner_epoch
        ):
            raise Fenced
        previous = await self.turns.find_result(effect.turn_id, step=effect.step, call=effect.call)
        if previous is not None and self._raises_on_replay:
            raise EffectAlreadyApplied(previous)
        self.replayed = previous.result if previous else None

    async def now(self) -> datetime:
        moment: datetime = await database_now(self.tx.connection)
        return moment

    async def merge_customers(self, kept: Customer, gone: Customer) -> None:
        await self.flush()
        both = await self._conversations.of_customers([kept.id, gone.id])
        targets = {c.channel_id: c for c in both if c.customer_id == kept.id}
        for source in (c for c in both if c.customer_id == gone.id):
            if source.channel_id in targets:
                await self._merge_conversations(targets[source.channel_id], source)
            else:
                source.customer_id = kept.id
        await self._keep_older_basket(kept.id, gone.id)
        await self.orders.follow_customer(source=gone.id, target=kept.id)
        fill_missing_profile(kept, gone)
        await self.customers.move_addresses(source=gone, target=kept)
        await self.flush()
        await self.price_lists.follow_customer(source=gone.id, target=kept.id)
        await self.tickets.follow_customer(source=gone.id, target=kept.id)
        await self.broadcast_recipients.follow_customer(source=gone.id, target=kept.id)
        await self.customers.count_orders([kept.id])
        await self.tx.connection.execute(
            delete(customer_rows).where(
                customer_rows.c.tenant_id == self.tx.tenant_id, customer_rows.c.id == gone.id
            )
        )

    async def forget_customer(self, customer: Customer) -> None:
        conversations = await self._conversations.of_customers([customer.id])
        basket = await self.orders.find_draft(customer.id)
        at = await self.now()
        if basket is not None:
            basket.cancel(actor="platform", reason="The customer was forgotten", at=at)
        await self.flush()
        files = await erase_customer_data(
            self.tx.connection,
            self.tx.tenant_id,
            customer.id,
            conversations=[each.id for each in conversations],
            addresses=customer.addresses,
        )
        if files is None:
            raise CustomerBusy
        for path in files:
            await self.tx.enqueue(removal_task(path))
        self.tx.record(
            CustomerForgotten(tenant_id=self.tx.tenant_id, occurred_at=at, customer_id=customer.id)
        )

    async def _keep_older_basket(self, *customer_ids: CustomerId) -> None:
        """Cancel all baskets but the oldest before a merge, since a customer may have only one."""
        found = [await self.orders.find_draft(each) for each in sorted(customer_ids)]
        baskets = sorted((each for each in found if each), key=lambda each: each.created_at)
        for newer in baskets[1:]:
            newer.cancel(
                actor="platform", reason="The customer has another basket", at=await self.now()
            )
        await self.flush()

    async def _merge_conversations(self, kept: Conversation, gone: Conversation) -> None:
        await merge_conversations(self.tx.connection, self.tx.tenant_id, kept, gone)
        if kept.owner is Owner.AI and kept.first_unanswered_at is not None:
            await self.tx.enqueue(turn_task(kept.id))
        self.tx.record(
            *self._conversations.forget(gone.id),
            ConversationsMerged(
                tenant_id=self.tx.tenant_id,
                conversation_id=kept.id,
                occurred_at=await self.now(),
                merged_id=gone.id,
            ),
        )

    async def flush(self) -> None:
        used = (self.stores[name] for name in _FLUSH_ORDER if name in self.stores)
        events = [event for each in used for event in await each.flush()]
        self.tx.record(*events)
        await plan_follow_ups(self, events)
        await review_bookings(self, events)
        for task in (task for event in events for task in notification_tasks_for(event)):
            await self.tx.enqueue(task)
        for customer_id in {
            each.customer_id for each in events if isinstance(each, _ORDER_STATUS_EVENTS)
        }:
            for locked in await self.conversations.follow_orders(customer_id):
                await self.tx.enqueue(follow_up_task(locked))
        await self.customers.count_orders(
            [
                event.customer_id
                for event in events
                if isinstance(
                    event,
                    OrderPaid | OrderRefunded | OrderReversed | OrderReopened | OrderCorrected,
                )
            ]
            + [
                (await self.orders.get(event.order_id)).customer_id
                for event in events
                if isinstance(event, PaymentRefunded)
            ]
        )

    async def commit(self, effect_done: ToolResultStep | None = None) -> None:
        if self._effect is not None and effect_done is not None:
            await self._journal(self._effect, effect_done)
        await self.flush()
        await self.tx.commit()

    async def _journal(self, effect: EffectKey, done: ToolResultStep) -> None:
        entry = JournalEntry(step=effect.step, call=effect.call, body=done)
        await self.turns.append(effect.turn_id, [entry], lease_epoch=effect.lease_epoch)
        await self.turns.show(effect.conversation_id, done.handles)
        if done.state is not None:
            conversation = await self.conversations.get(effect.conversation_id)
            conversation.state = done.state
