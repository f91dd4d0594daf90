"""The unit of work: one transaction of one tenant, which services open, use and commit.

    async with uow(tenant_id) as work:
        conversation = await work.conversations.get(conversation_id)   # the first lock
        conversation.take_over(actor=actor, at=now)
        await work.commit()

Leaving without `commit` rolls back. No network call is made inside. What follows the events
that aggregates record, such as a notification, is in the table in `event_handlers`.
"""

from datetime import datetime
from typing import Any, Protocol, Self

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
from commerce_agent.application.ports.turns.shop_agent import Effect, EffectKey, ToolResultStep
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
from shared.kernel.ids import TenantId
from shared.kernel.tasks import Claim
from shared.persistence.unit_of_work import Transaction


class UnitOfWork(Protocol):
    """All repositories, sharing one transaction.

    When opened with an effect, it first locks the effect's conversation and compares the lease and
    owner epochs. It raises ``Fenced`` if the worker lost the lease or the owner changed.
    """

    tenants: TenantRepository
    channels: ChannelRepository
    payment_accounts: PaymentAccountRepository
    products: ProductRepository
    import_changes: ImportChanges
    stock: Stock
    orders: OrderRepository
    returns: ReturnRepository
    shipments: ShipmentRepository
    price_lists: PriceListRepository
    vouchers: VoucherRepository
    payments: PaymentRepository
    proposals: ProposalRepository
    expenses: ExpenseRepository
    supplier_debts: SupplierDebtRepository
    money_accounts: MoneyAccountRepository
    bank_lines: BankLineStore
    qris_settlements: QrisSettlementStore
    bank_matches: BankMatchStore
    courier_payouts: CourierPayoutRepository
    payment_proofs: PaymentProofStore
    unmatched_proofs: UnmatchedProofStore
    payment_log: PaymentAuditLog
    reconciliations: ReconciliationStore
    customers: CustomerRepository
    conversations: ConversationRepository
    members: MemberRepository
    notes: NoteRepository
    follow_ups: FollowUpRepository
    participants: Participants
    labels: LabelRepository
    broadcasts: BroadcastRepository
    broadcast_recipients: BroadcastRecipients
    quick_replies: QuickReplyRepository
    knowledge: KnowledgeRepository
    questions: UnansweredQuestions
    ai_tests: AiTestRepository
    tickets: TicketRepository
    ticket_boards: TicketBoardRepository
    ticket_templates: TicketTemplateRepository
    messages: MessageStore
    out_of_order: OutOfOrderEventStore
    sends: SendStore
    order_notifications: NotificationStore
    notification_templates: NotificationTemplateStore
    whatsapp_templates: WhatsAppTemplateRepository
    turns: TurnStore
    reading_facts: ReadingFacts
    file_readings: FileReadingStore
    transcripts: TranscriptStore
    turn_snapshots: TurnSnapshotReader
    inbox: Inbox
    intake: Intake
    history: ChannelHistory
    private_contacts: PrivateContactStore
    alert_phones: AlertPhones
    restore_review: RestoreReviewStore
    model_health: ModelHealthStore
    bank_feeds: BankFeedStore
    activity: ActivityLog
    tx: Transaction

    replayed: str | None
    """The stored result if the effect was applied before. The caller then skips its work."""

    async def __aenter__(self) -> Self: ...

    async def __aexit__(self, *failure: Any) -> None: ...

    async def now(self) -> datetime:
        """Return the current time by the database's clock."""
        ...

    async def flush(self) -> None:
        """Write pending changes and handle their events, for statements that must see them."""
        ...

    async def commit(self, effect_done: ToolResultStep | None = None) -> None:
        """Commit the changes with their events and tasks, and with an effect's journal step."""
        ...

    async def commit_task(self, claim: Claim) -> None:
        """Commit, and finish this task in the same transaction. Raises `ClaimLost`."""
        ...

    async def commit_step(self, turn_id: TurnId, entry: JournalEntry, lease: Lease) -> bool:
        """Lock the conversation, append a step and commit. Return false if the lease is lost.

        Call it without entering the unit of work. A model response also adds its model and tokens
        to the turn, and a tool result sets the conversation's state and stores its handles.
        """
        ...


class UnitOfWorkFactory(Protocol):
    """Opens a tenant's unit of work. Tools that change state pass an effect; HTTP routes do not.

    Raises (on entry):
        Fenced: the effect's conversation has another worker or another owner.
        EffectAlreadyApplied: this `Effect` was committed before.
    """

    def __call__(
        self, tenant_id: TenantId, effect: EffectKey | Effect[Any] | None = None
    ) -> UnitOfWork: ...
