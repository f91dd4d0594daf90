"""The commerce agent's unit of work on PostgreSQL."""

from datetime import datetime
from types import TracebackType
from typing import Any, Self

from commerce_agent.application.event_handlers import handle_events
from commerce_agent.application.ports.activity import ActivityLog
from commerce_agent.application.ports.alerts import AlertPhones
from commerce_agent.application.ports.bank_feeds import BankFeedStore
from commerce_agent.application.ports.bank_lines import (
    BankLineStore,
    BankMatchStore,
    QrisSettlementStore,
)
from commerce_agent.application.ports.broadcasts import BroadcastRecipients
from commerce_agent.application.ports.catalogue import Stock
from commerce_agent.application.ports.channels import ChannelHistory
from commerce_agent.application.ports.conversations.message_store import MessageStore
from commerce_agent.application.ports.conversations.notification_store import NotificationStore
from commerce_agent.application.ports.conversations.participants import Participants
from commerce_agent.application.ports.conversations.private_contacts import PrivateContactStore
from commerce_agent.application.ports.conversations.send_store import SendStore
from commerce_agent.application.ports.imports.import_changes import ImportChanges
from commerce_agent.application.ports.inbound import Inbox, Intake, OutOfOrderEventStore
from commerce_agent.application.ports.knowledge import UnansweredQuestions
from commerce_agent.application.ports.model_health import ModelHealthStore
from commerce_agent.application.ports.notifications import NotificationTemplateStore
from commerce_agent.application.ports.payments.stores import (
    PaymentAuditLog,
    PaymentProofStore,
    ReconciliationStore,
    UnmatchedProofStore,
)
from commerce_agent.application.ports.readings import (
    FileReadingStore,
    ReadingFacts,
    TranscriptStore,
)
from commerce_agent.application.ports.restore_review import RestoreReviewStore
from commerce_agent.application.ports.turns.shop_agent import (
    Effect,
    EffectAlreadyApplied,
    EffectKey,
    Fenced,
    ToolResultStep,
)
from commerce_agent.application.ports.turns.store import JournalEntry, TurnSnapshotReader, TurnStore
from commerce_agent.domain.repositories.ai_test_repository import AiTestRepository
from commerce_agent.domain.repositories.broadcast_repository import BroadcastRepository
from commerce_agent.domain.repositories.channel_repository import ChannelRepository
from commerce_agent.domain.repositories.conversation_repository import (
    ConversationRepository,
    Lease,
    NoteRepository,
)
from commerce_agent.domain.repositories.courier_payout_repository import CourierPayoutRepository
from commerce_agent.domain.repositories.customer_repository import CustomerRepository
from commerce_agent.domain.repositories.expense_repository import ExpenseRepository
from commerce_agent.domain.repositories.follow_up_repository import FollowUpRepository
from commerce_agent.domain.repositories.knowledge_repository import KnowledgeRepository
from commerce_agent.domain.repositories.label_repository import LabelRepository
from commerce_agent.domain.repositories.money_account_repository import MoneyAccountRepository
from commerce_agent.domain.repositories.order_repository import OrderRepository
from commerce_agent.domain.repositories.payment_repository import (
    PaymentAccountRepository,
    PaymentRepository,
)
from commerce_agent.domain.repositories.price_list_repository import PriceListRepository
from commerce_agent.domain.repositories.product_repository import ProductRepository
from commerce_agent.domain.repositories.proposal_repository import ProposalRepository
from commerce_agent.domain.repositories.quick_reply_repository import QuickReplyRepository
from commerce_agent.domain.repositories.return_repository import ReturnRepository
from commerce_agent.domain.repositories.shipment_repository import ShipmentRepository
from commerce_agent.domain.repositories.supplier_debt_repository import SupplierDebtRepository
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
from commerce_agent.domain.value_objects.ids import TurnId
from commerce_agent.infrastructure.persistence.activity.log import SqlActivityLog
from commerce_agent.infrastructure.persistence.ai_tests import SqlAiTestRepository
from commerce_agent.infrastructure.persistence.alerts.recipients import SqlAlertPhones
from commerce_agent.infrastructure.persistence.bank_feeds.store import SqlBankFeedStore
from commerce_agent.infrastructure.persistence.bank_lines.candidates import SqlBankMatchStore
from commerce_agent.infrastructure.persistence.bank_lines.qris_settlements import (
    SqlQrisSettlementStore,
)
from commerce_agent.infrastructure.persistence.bank_lines.repository import SqlBankLineStore
from commerce_agent.infrastructure.persistence.base.lazy import (
    LazyStore,
    store_names,
    tenant_store,
    viewer_store,
)
from commerce_agent.infrastructure.persistence.base.visibility import EVERYTHING, VisibilityFilter
from commerce_agent.infrastructure.persistence.broadcasts.recipients import SqlBroadcastRecipients
from commerce_agent.infrastructure.persistence.broadcasts.repository import SqlBroadcastRepository
from commerce_agent.infrastructure.persistence.catalogue.import_changes import SqlImportChanges
from commerce_agent.infrastructure.persistence.catalogue.repository import SqlProductRepository
from commerce_agent.infrastructure.persistence.catalogue.undoable_stock import UndoableStock
from commerce_agent.infrastructure.persistence.channels.history import SqlChannelHistory
from commerce_agent.infrastructure.persistence.channels.repository import SqlChannelRepository
from commerce_agent.infrastructure.persistence.conversations.inbox import (
    SqlNoteRepository,
    SqlParticipants,
)
from commerce_agent.infrastructure.persistence.conversations.messages import SqlMessageStore
from commerce_agent.infrastructure.persistence.conversations.notifications import (
    SqlNotificationStore,
)
from commerce_agent.infrastructure.persistence.conversations.outbound_messages import SqlSendStore
from commerce_agent.infrastructure.persistence.conversations.repository import (
    SqlConversationRepository,
)
from commerce_agent.infrastructure.persistence.courier_payouts.repository import (
    SqlCourierPayoutRepository,
)
from commerce_agent.infrastructure.persistence.customers.private_contacts import (
    SqlPrivateContactStore,
)
from commerce_agent.infrastructure.persistence.customers.repository import SqlCustomerRepository
from commerce_agent.infrastructure.persistence.expenses.repository import SqlExpenseRepository
from commerce_agent.infrastructure.persistence.expenses.supplier_debts import (
    SqlSupplierDebtRepository,
)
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
from commerce_agent.infrastructure.persistence.model_health.store import SqlModelHealthStore
from commerce_agent.infrastructure.persistence.money_accounts.repository import (
    SqlMoneyAccountRepository,
)
from commerce_agent.infrastructure.persistence.notifications import SqlNotificationTemplateStore
from commerce_agent.infrastructure.persistence.orders.repository import SqlOrderRepository
from commerce_agent.infrastructure.persistence.payments.account_repository import (
    SqlPaymentAccountRepository,
)
from commerce_agent.infrastructure.persistence.payments.proofs import (
    SqlPaymentProofStore,
    SqlUnmatchedProofStore,
)
from commerce_agent.infrastructure.persistence.payments.reconciliations import SqlReconciliations
from commerce_agent.infrastructure.persistence.payments.repository import (
    SqlPaymentAuditLog,
    SqlPaymentRepository,
)
from commerce_agent.infrastructure.persistence.price_lists import SqlPriceListRepository
from commerce_agent.infrastructure.persistence.proposals.file_readings import SqlFileReadingStore
from commerce_agent.infrastructure.persistence.proposals.reading_facts import SqlReadingFacts
from commerce_agent.infrastructure.persistence.proposals.repository import SqlProposalRepository
from commerce_agent.infrastructure.persistence.proposals.transcripts import SqlTranscriptStore
from commerce_agent.infrastructure.persistence.returns.repository import SqlReturnRepository
from commerce_agent.infrastructure.persistence.shipments import SqlShipmentRepository
from commerce_agent.infrastructure.persistence.tenants.members import SqlMemberRepository
from commerce_agent.infrastructure.persistence.tenants.repository import SqlTenantRepository
from commerce_agent.infrastructure.persistence.tenants.restore_review import SqlRestoreReviewStore
from commerce_agent.infrastructure.persistence.tickets.boards import (
    SqlTicketBoardRepository,
    SqlTicketTemplateRepository,
)
from commerce_agent.infrastructure.persistence.tickets.repository import SqlTicketRepository
from commerce_agent.infrastructure.persistence.turns.repository import SqlTurnStore, commit_step
from commerce_agent.infrastructure.persistence.turns.snapshot import SqlTurnSnapshotReader
from commerce_agent.infrastructure.persistence.vouchers import SqlVoucherRepository
from commerce_agent.infrastructure.persistence.whatsapp_templates import (
    SqlWhatsAppTemplateRepository,
)
from shared.kernel.ids import TenantId
from shared.persistence.database import Database, database_now
from shared.persistence.unit_of_work import Transaction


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
    them. Every store that has a ``flush`` method is flushed, in the order of the declarations:
    declare a store below those whose rows it refers to.
    """

    vouchers: LazyStore[VoucherRepository] = tenant_store(SqlVoucherRepository)
    price_lists: LazyStore[PriceListRepository] = tenant_store(SqlPriceListRepository)
    tenants: LazyStore[TenantRepository] = tenant_store(SqlTenantRepository)
    channels: LazyStore[ChannelRepository] = tenant_store(SqlChannelRepository)
    payment_accounts: LazyStore[PaymentAccountRepository] = tenant_store(
        SqlPaymentAccountRepository
    )
    products: LazyStore[ProductRepository] = tenant_store(SqlProductRepository)
    customers: LazyStore[CustomerRepository] = tenant_store(SqlCustomerRepository)
    orders: LazyStore[OrderRepository] = tenant_store(SqlOrderRepository)
    conversations: LazyStore[ConversationRepository] = viewer_store(SqlConversationRepository)
    payments: LazyStore[PaymentRepository] = tenant_store(SqlPaymentRepository)
    members: LazyStore[MemberRepository] = tenant_store(SqlMemberRepository)
    notes: LazyStore[NoteRepository] = tenant_store(SqlNoteRepository)
    labels: LazyStore[LabelRepository] = viewer_store(SqlLabelRepository)
    quick_replies: LazyStore[QuickReplyRepository] = tenant_store(SqlQuickReplyRepository)
    ticket_boards: LazyStore[TicketBoardRepository] = tenant_store(SqlTicketBoardRepository)
    ticket_templates: LazyStore[TicketTemplateRepository] = tenant_store(
        SqlTicketTemplateRepository
    )
    tickets: LazyStore[TicketRepository] = LazyStore(
        lambda unit: SqlTicketRepository(unit.tx, unit.visibility)
    )
    knowledge: LazyStore[KnowledgeRepository] = tenant_store(SqlKnowledgeRepository)
    whatsapp_templates: LazyStore[WhatsAppTemplateRepository] = tenant_store(
        SqlWhatsAppTemplateRepository
    )
    follow_ups: LazyStore[FollowUpRepository] = tenant_store(SqlFollowUpRepository)
    shipments: LazyStore[ShipmentRepository] = tenant_store(SqlShipmentRepository)
    broadcasts: LazyStore[BroadcastRepository] = tenant_store(SqlBroadcastRepository)
    returns: LazyStore[ReturnRepository] = tenant_store(SqlReturnRepository)
    proposals: LazyStore[ProposalRepository] = viewer_store(SqlProposalRepository)
    expenses: LazyStore[ExpenseRepository] = tenant_store(SqlExpenseRepository)
    supplier_debts: LazyStore[SupplierDebtRepository] = tenant_store(SqlSupplierDebtRepository)
    money_accounts: LazyStore[MoneyAccountRepository] = tenant_store(SqlMoneyAccountRepository)
    bank_lines: LazyStore[BankLineStore] = tenant_store(SqlBankLineStore)
    qris_settlements: LazyStore[QrisSettlementStore] = tenant_store(SqlQrisSettlementStore)
    bank_matches: LazyStore[BankMatchStore] = tenant_store(SqlBankMatchStore)
    courier_payouts: LazyStore[CourierPayoutRepository] = tenant_store(SqlCourierPayoutRepository)
    stock: LazyStore[Stock] = tenant_store(UndoableStock)
    import_changes: LazyStore[ImportChanges] = tenant_store(SqlImportChanges)
    payment_proofs: LazyStore[PaymentProofStore] = tenant_store(SqlPaymentProofStore)
    unmatched_proofs: LazyStore[UnmatchedProofStore] = tenant_store(SqlUnmatchedProofStore)
    payment_log: LazyStore[PaymentAuditLog] = tenant_store(SqlPaymentAuditLog)
    reconciliations: LazyStore[ReconciliationStore] = tenant_store(SqlReconciliations)
    participants: LazyStore[Participants] = tenant_store(SqlParticipants)
    broadcast_recipients: LazyStore[BroadcastRecipients] = LazyStore(
        lambda unit: SqlBroadcastRecipients(unit.tx)
    )
    questions: LazyStore[UnansweredQuestions] = tenant_store(SqlUnansweredQuestions)
    ai_tests: LazyStore[AiTestRepository] = viewer_store(SqlAiTestRepository)
    messages: LazyStore[MessageStore] = tenant_store(SqlMessageStore)
    out_of_order: LazyStore[OutOfOrderEventStore] = tenant_store(SqlOutOfOrderEventStore)
    sends: LazyStore[SendStore] = LazyStore(lambda unit: SqlSendStore(unit.tx))
    order_notifications: LazyStore[NotificationStore] = LazyStore(
        lambda unit: SqlNotificationStore(unit.tx)
    )
    notification_templates: LazyStore[NotificationTemplateStore] = tenant_store(
        SqlNotificationTemplateStore
    )
    turns: LazyStore[TurnStore] = tenant_store(SqlTurnStore)
    reading_facts: LazyStore[ReadingFacts] = tenant_store(SqlReadingFacts)
    file_readings: LazyStore[FileReadingStore] = tenant_store(SqlFileReadingStore)
    transcripts: LazyStore[TranscriptStore] = tenant_store(SqlTranscriptStore)
    turn_snapshots: LazyStore[TurnSnapshotReader] = tenant_store(SqlTurnSnapshotReader)
    inbox: LazyStore[Inbox] = LazyStore(lambda unit: SqlInbox(unit.tx))
    intake: LazyStore[Intake] = LazyStore(_intake)
    history: LazyStore[ChannelHistory] = tenant_store(SqlChannelHistory)
    private_contacts: LazyStore[PrivateContactStore] = tenant_store(SqlPrivateContactStore)
    alert_phones: LazyStore[AlertPhones] = tenant_store(SqlAlertPhones)
    restore_review: LazyStore[RestoreReviewStore] = tenant_store(SqlRestoreReviewStore)
    model_health: LazyStore[ModelHealthStore] = tenant_store(SqlModelHealthStore)
    bank_feeds: LazyStore[BankFeedStore] = tenant_store(SqlBankFeedStore)
    activity: LazyStore[ActivityLog] = tenant_store(SqlActivityLog)

    def __init__(
        self,
        database: Database,
        tenant_id: TenantId,
        effect: EffectKey | Effect[Any] | None = None,
        *,
        visibility: VisibilityFilter = EVERYTHING,
    ) -> None:
        self.tx = Transaction(database, tenant_id)
        self.visibility = visibility
        self.stores: dict[str, Any] = {}
        self.replayed: str | None = None
        self._effect = effect.key if isinstance(effect, Effect) else effect
        self._raises_on_replay = isinstance(effect, Effect)

    @classmethod
    def joining(cls, tx: Transaction) -> Self:
        """Join a transaction that the caller opened. Call `flush` before the caller commits."""
        joined = cls.__new__(cls)
        joined.tx = tx
        joined.replayed = None
        joined._effect = None
        joined._raises_on_replay = False
        joined.visibility = EVERYTHING
        joined.stores = {}
        return joined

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

    async def flush(self) -> None:
        own_class: type = type(self)
        used = (self.stores[name] for name in store_names(own_class) if name in self.stores)
        events = [event for each in used if hasattr(each, "flush") for event in await each.flush()]
        self.tx.record(*events)
        if events and await handle_events(self, events):
            await self.flush()  # a handler may have changed an aggregate

    async def commit(self, effect_done: ToolResultStep | None = None) -> None:
        if self._effect is not None and effect_done is not None:
            await self._journal(self._effect, effect_done)
        await self.flush()
        await self.tx.commit()

    async def commit_step(self, turn_id: TurnId, entry: JournalEntry, lease: Lease) -> bool:
        if type(self) is SqlUnitOfWork:  # a subclass may have its own store or commit
            return await commit_step(self.tx.database, self.tx.tenant_id, turn_id, entry, lease)
        async with self:
            if is_stored := await self.turns.append_step(turn_id, entry, lease):
                await self.commit()
        return is_stored

    async def _journal(self, effect: EffectKey, done: ToolResultStep) -> None:
        entry = JournalEntry(step=effect.step, call=effect.call, body=done)
        await self.turns.append(effect.turn_id, [entry], lease_epoch=effect.lease_epoch)
        await self.turns.show(effect.conversation_id, done.handles)
        if done.state is not None:
            conversation = await self.conversations.get(effect.conversation_id)
            conversation.enter_state(done.state)
