"""The commerce agent's unit of work on PostgreSQL."""

from datetime import datetime
from typing import Any, Self

from commerce_agent.application.event_handlers import handle_events
from commerce_agent.application.ports.turns.shop_agent import (
    Effect,
    EffectAlreadyApplied,
    EffectKey,
    Fenced,
    ToolResultStep,
)
from commerce_agent.application.ports.turns.store import JournalEntry
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.repositories.conversation_repository import (
    Lease,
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
    lazy_store,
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
from shared.kernel.tasks import Claim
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


class SqlUnitOfWork(UnitOfWork):
    """SQL implementation of `UnitOfWork`.

    Conversations that ``visibility`` hides are not found, nor is anything that belongs to
    them. Every store that has a ``flush`` method is flushed, in the order of the declarations:
    declare a store below those whose rows it refers to.
    """

    vouchers = tenant_store(SqlVoucherRepository)
    price_lists = tenant_store(SqlPriceListRepository)
    tenants = tenant_store(SqlTenantRepository)
    channels = tenant_store(SqlChannelRepository)
    payment_accounts = tenant_store(SqlPaymentAccountRepository)
    products = tenant_store(SqlProductRepository)
    customers = tenant_store(SqlCustomerRepository)
    orders = tenant_store(SqlOrderRepository)
    conversations = viewer_store(SqlConversationRepository)
    payments = tenant_store(SqlPaymentRepository)
    members = tenant_store(SqlMemberRepository)
    notes = tenant_store(SqlNoteRepository)
    labels = viewer_store(SqlLabelRepository)
    quick_replies = tenant_store(SqlQuickReplyRepository)
    ticket_boards = tenant_store(SqlTicketBoardRepository)
    ticket_templates = tenant_store(SqlTicketTemplateRepository)
    tickets = lazy_store(lambda unit: SqlTicketRepository(unit.tx, unit.visibility))
    knowledge = tenant_store(SqlKnowledgeRepository)
    whatsapp_templates = tenant_store(SqlWhatsAppTemplateRepository)
    follow_ups = tenant_store(SqlFollowUpRepository)
    shipments = tenant_store(SqlShipmentRepository)
    broadcasts = tenant_store(SqlBroadcastRepository)
    returns = tenant_store(SqlReturnRepository)
    proposals = viewer_store(SqlProposalRepository)
    expenses = tenant_store(SqlExpenseRepository)
    supplier_debts = tenant_store(SqlSupplierDebtRepository)
    money_accounts = tenant_store(SqlMoneyAccountRepository)
    bank_lines = tenant_store(SqlBankLineStore)
    qris_settlements = tenant_store(SqlQrisSettlementStore)
    bank_matches = tenant_store(SqlBankMatchStore)
    courier_payouts = tenant_store(SqlCourierPayoutRepository)
    stock = tenant_store(UndoableStock)
    import_changes = tenant_store(SqlImportChanges)
    payment_proofs = tenant_store(SqlPaymentProofStore)
    unmatched_proofs = tenant_store(SqlUnmatchedProofStore)
    payment_log = tenant_store(SqlPaymentAuditLog)
    reconciliations = tenant_store(SqlReconciliations)
    participants = tenant_store(SqlParticipants)
    broadcast_recipients = lazy_store(lambda unit: SqlBroadcastRecipients(unit.tx))
    questions = tenant_store(SqlUnansweredQuestions)
    ai_tests = viewer_store(SqlAiTestRepository)
    messages = tenant_store(SqlMessageStore)
    out_of_order = tenant_store(SqlOutOfOrderEventStore)
    sends = lazy_store(lambda unit: SqlSendStore(unit.tx))
    order_notifications = lazy_store(lambda unit: SqlNotificationStore(unit.tx))
    notification_templates = tenant_store(SqlNotificationTemplateStore)
    turns = tenant_store(SqlTurnStore)
    reading_facts = tenant_store(SqlReadingFacts)
    file_readings = tenant_store(SqlFileReadingStore)
    transcripts = tenant_store(SqlTranscriptStore)
    turn_snapshots = tenant_store(SqlTurnSnapshotReader)
    inbox = lazy_store(lambda unit: SqlInbox(unit.tx))
    intake = lazy_store(_intake)
    history = tenant_store(SqlChannelHistory)
    private_contacts = tenant_store(SqlPrivateContactStore)
    alert_phones = tenant_store(SqlAlertPhones)
    restore_review = tenant_store(SqlRestoreReviewStore)
    model_health = tenant_store(SqlModelHealthStore)
    bank_feeds = tenant_store(SqlBankFeedStore)
    activity = tenant_store(SqlActivityLog)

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

    async def __aexit__(self, *failure: Any) -> None:
        await self.tx.__aexit__(*failure)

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

    async def commit_task(self, claim: Claim) -> None:
        self.tx.finish_with_commit(claim)
        await self.commit()

    async def commit_step(self, turn_id: TurnId, entry: JournalEntry, lease: Lease) -> bool:
        return await commit_step(self.tx.database, self.tx.tenant_id, turn_id, entry, lease)

    async def _journal(self, effect: EffectKey, done: ToolResultStep) -> None:
        entry = JournalEntry(step=effect.step, call=effect.call, body=done)
        await self.turns.append(effect.turn_id, [entry], lease_epoch=effect.lease_epoch)
        await self.turns.show(effect.conversation_id, done.handles)
        if done.state is not None:
            conversation = await self.conversations.get(effect.conversation_id)
            conversation.enter_state(done.state)
