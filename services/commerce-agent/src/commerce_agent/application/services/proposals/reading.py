"""The task that reads a quiet chat and renews its proposals.

The model is called outside any transaction. Its result is stored only if neither the chat nor its
open proposals have changed meanwhile.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Final
from uuid import UUID

from commerce_agent.application.ports.conversations.participants import ChangeNotifier
from commerce_agent.application.ports.readings import ChatReader, ChatToRead, Reading, ReadingFailed
from commerce_agent.application.ports.turns.shop_agent import AgentMisconfigured, AgentUnavailable
from commerce_agent.application.queries.order_queries import OrderQueries
from commerce_agent.application.services.conversations.assisted_chats import may_reach_model
from commerce_agent.application.services.conversations.readings import (
    MAX_BATCH_PERIOD,
    record_failure,
    resolve_failure_tickets,
    retry_failed_readings,
)
from commerce_agent.application.services.model_health.outage import (
    open_model_ticket,
    record_outage,
    suspect_model,
)
from commerce_agent.application.services.proposals.endings import (
    expects_order,
    find_ending,
    notify_staff,
    start_ending_check,
)
from commerce_agent.application.services.proposals.files import prepare_files, record_files
from commerce_agent.application.services.proposals.recaps import (
    is_of_recap,
    propose_recap,
)
from commerce_agent.application.services.proposals.renewal import (
    open_proposals,
    renew_proposals,
    still_counting,
)
from commerce_agent.application.services.tickets.opening import open_ticket
from commerce_agent.application.services.turns.context import (
    MAX_HISTORY_MESSAGES,
    build_turn,
    message_steps,
)
from commerce_agent.application.unit_of_work import UnitOfWork, UnitOfWorkFactory
from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.entities.model_health import FAULTS_BY_CODE
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.proposals.content import ProposalKind
from commerce_agent.domain.entities.proposals.proposal import Proposal, ProposalStatus
from commerce_agent.domain.entities.supplier_debt import SupplierDebt
from commerce_agent.domain.entities.ticket import INCOMPLETE_TICKET, PLATFORM, TicketDraft
from commerce_agent.domain.services.ai_modes import has_simulated_owner
from commerce_agent.domain.value_objects.ai_mode import AiMode
from commerce_agent.domain.value_objects.conversation_state import Owner
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId, TurnId
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.ticket_status import TicketPriority
from commerce_agent.domain.value_objects.ticket_texts import SystemText
from shared.health.problems import ModelRole
from shared.kernel.ids import ConversationId, new_id
from shared.kernel.tasks import Claim
from shared.messaging.port import Postpone

_WINDOW: Final = timedelta(days=8)
"""The period before a chat's last message that is read."""
_MAX_LINES: Final = 80
_MAX_BACKLOG_LINES: Final = 400
"""The limit for lines that may be unread. Staff are told to check a chat that has more."""
_MAX_ORDERS: Final = 20
_MAX_LISTED_VARIANTS: Final = 200
_MAX_CATALOGUE_LENGTH: Final = 5000
"""More than a turn lists: a search would repeat the whole prompt, and nicknames find nothing."""
_MODEL_IS_BUSY: Final = "model_at_capacity"
_BUSY_DELAY: Final = timedelta(seconds=20)
_RETRY_DELAY: Final = timedelta(minutes=5)
_LATE_RETRY_DELAY: Final = timedelta(hours=1)
"""For a pause that has outlasted `_WINDOW`, and may never end."""


@dataclass(frozen=True, slots=True)
class _ChatVersion:
    """The facts that must be unchanged when a reading is stored."""

    reading_due_at: datetime | None
    open_ids: frozenset[UUID]

    @classmethod
    def of(cls, conversation: Conversation, proposals: Sequence[Proposal]) -> _ChatVersion:
        open_ids = frozenset(proposal.id for proposal in proposals if proposal.is_open)
        return cls(conversation.reading_due_at, open_ids)


@dataclass(frozen=True, slots=True, kw_only=True)
class ReadingService:
    """Handles ``conversation.reading``. It sends nothing, and books no sale or payment."""

    uow: UnitOfWorkFactory
    announcements: ChangeNotifier
    orders: OrderQueries
    reader: ChatReader | None
    deadline: timedelta
    public_url: str = ""

    async def handle(self, claim: Claim) -> None:
        """Read the chat of a task.

        Raises:
            Postpone: the AI is paused, or may not or cannot read at the moment.
        """
        async with self.uow(claim.tenant_id) as uow:
            conversation = await uow.conversations.find(ConversationId(UUID(claim.key)))
            loaded = await self._begin(uow, conversation, claim) if conversation else None
            if conversation is None or loaded is None:
                await uow.commit_task(claim)
                return
            chat, version = loaded
            delay = await prepare_files(uow, chat)
            await uow.commit()
        if delay:
            raise Postpone(delay)
        chat = await self._with_books(chat, conversation.customer_id)

        try:
            await self._read(claim, chat, version)
        except ReadingFailed as error:
            async with self.uow(claim.tenant_id) as uow:
                await self.give_up(uow, claim, error.code)
                await uow.commit_task(claim)

    async def _begin(
        self, uow: UnitOfWork, conversation: Conversation, claim: Claim
    ) -> tuple[ChatToRead, _ChatVersion] | None:
        """Load a chat that is to be read. An ending without a sign of a purchase is not."""
        is_new_ending = await start_ending_check(uow, conversation)
        if not await _should_read(uow, conversation):
            return None
        chat, version = await self._load(uow, conversation, claim)
        if not conversation.reads_ending:
            return chat, version

        ending = await find_ending(uow, conversation, chat)
        if not ending.sign and (is_new_ending or not open_proposals(chat)):
            conversation.finish_reading()
            return None
        return replace(chat, ending=ending, may_reply=False), version

    async def _read(self, claim: Claim, chat: ChatToRead, version: _ChatVersion) -> None:
        try:
            reading = await self.reader.read(chat) if self.reader else None
        except AgentUnavailable as error:
            if error.data.get("cause") == _MODEL_IS_BUSY:  # with other readings, which is no fault
                raise Postpone(_BUSY_DELAY) from error
            await self._report(claim, error)
            if any(map(is_of_recap, open_proposals(chat))):
                await self._store(chat, version, None, claim=None)
            raise Postpone(_RETRY_DELAY) from error
        await self._store(chat, version, reading, claim=claim)
        if reading is not None:
            async with self.uow(claim.tenant_id) as uow:
                await retry_failed_readings(uow)
                await uow.commit()
            async with self.uow(claim.tenant_id) as uow:  # holds no task while it locks a ticket
                await resolve_failure_tickets(uow)
                await uow.commit()

    async def give_up(self, uow: UnitOfWork, claim: Claim, code: str) -> None:
        """Plan a failed reading's retry, and tell the owner once a day. The caller commits.

        An ending is not tried again: its customer may be waiting, so staff get the chat at once.
        """
        conversation = await uow.conversations.find(ConversationId(UUID(claim.key)))
        if conversation is None or conversation.reading_due_at is None:
            return
        if conversation.reads_ending and not await uow.proposals.of_conversation(conversation.id):
            await notify_staff(uow, conversation)
            conversation.finish_reading()
            return
        await record_failure(
            uow,
            conversation,
            model_works=bool(claim.payload.get("model_works")),
            must_reply=bool(claim.payload.get("must_reply")),
        )
        error = AgentMisconfigured(ReadingFailed.message, cause=code)
        today = str((await uow.now()).date())
        is_new = conversation.failed_readings == 1
        await open_model_ticket(uow, ReadingFailed.code, error, occasion=today, reopens=is_new)

    async def _load(
        self, uow: UnitOfWork, conversation: Conversation, claim: Claim
    ) -> tuple[ChatToRead, _ChatVersion]:
        snapshot = await uow.turn_snapshots.read(
            conversation, known_stamp=None, history=MAX_HISTORY_MESSAGES
        )
        last_at = conversation.last_message_at or snapshot.now
        since = (conversation.backlog_since or last_at) - _WINDOW
        transcript = await uow.transcripts.read(
            conversation.id, since=since, limit=_MAX_BACKLOG_LINES
        )
        unread_since = (conversation.backlog_since or last_at) - MAX_BATCH_PERIOD
        unread = sum(line.at >= unread_since for line in transcript)
        transcript = transcript[-max(unread, _MAX_LINES) :]
        proposals = await uow.proposals.of_conversation(conversation.id, closed_since=since)
        background = replace(
            snapshot.background,
            catalogue=await uow.turn_snapshots.catalogue(_MAX_LISTED_VARIANTS),
            max_catalogue_length=_MAX_CATALOGUE_LENGTH,
        )
        turn = build_turn(
            conversation,
            replace(snapshot, background=background),
            TurnId(new_id()),
            snapshot.history or (),
            open_question=None,
            left=self.deadline,
            public_url=self.public_url,
        )
        is_with_staff = conversation.owner is not Owner.AI
        must_reply = bool(claim.payload.get("must_reply"))
        channel = await uow.channels.get(conversation.channel_id)
        customer = await uow.customers.get(conversation.customer_id)
        chat = ChatToRead(
            allows_demo_model=has_simulated_owner(channel, customer),
            turn=turn,
            unanswered=message_steps(snapshot),
            transcript=transcript,
            proposals=still_counting(proposals, transcript, turn.asked),
            basket=await uow.orders.find(turn.asked.question.order_id) if turn.asked else None,
            supplier_debt=SupplierDebt.of(await uow.supplier_debts.entries_of(customer.id)),
            may_reply=must_reply or (is_with_staff and bool(snapshot.waiting)),
            must_reply=must_reply,
            drafts_reply=bool(claim.payload.get("drafts_reply", True)),
            is_requested=must_reply or bool(claim.payload.get("is_requested")),
        )
        if is_with_staff and (agreed := propose_recap(chat, proposals)):
            chat = replace(chat, proposals=[*chat.proposals, agreed], unseen_ids={agreed.id})
        return chat, _ChatVersion.of(conversation, proposals)

    async def _with_books(self, chat: ChatToRead, customer_id: CustomerId) -> ChatToRead:
        """Add the customer's latest orders, debts and recent payments."""
        tenant_id = chat.turn.tenant_id
        orders: dict[OrderId, Order] = {}
        for status in (None, OrderStatus.CONFIRMED):
            page = await self.orders.list(
                tenant_id, customer_id=customer_id, status=status, limit=_MAX_ORDERS
            )
            orders |= {order.id: order for order in page.data if order.number}

        receipts: dict[UUID, Payment] = {}
        for order in orders.values():
            if order.paid:
                # one transaction for each, because it locks the receipts
                async with self.uow(tenant_id) as uow:
                    found = await uow.payments.receipts_of(order.id)
                receipts |= {receipt.id: receipt for receipt in found}
        since = chat.turn.now - _WINDOW
        recent = [
            receipt
            for receipt in receipts.values()
            if receipt.status.has_money and receipt.status_at >= since
        ]
        return replace(chat, orders=list(orders.values()), receipts=recent)

    async def _report(self, claim: Claim, error: AgentUnavailable) -> None:
        """Tell the owner of a lasting fault, since an assisting shop has no turn that would.

        Raises `ReadingFailed` if the fault may be this chat's own.
        """
        async with self.uow(claim.tenant_id) as uow:
            if not isinstance(error, AgentMisconfigured):
                await suspect_model(uow, ModelRole.CHAT, has_fallback=False)
            elif error.cause in FAULTS_BY_CODE:
                await record_outage(uow, FAULTS_BY_CODE[error.cause], error)
            else:
                raise ReadingFailed(error.detail) from error
            await uow.commit()

    async def _store(
        self,
        chat: ChatToRead,
        version: _ChatVersion,
        reading: Reading | None,
        *,
        claim: Claim | None,
    ) -> None:
        """Store a reading, or what holds without one, and finish the claim. Raises `Postpone`."""
        turn = chat.turn
        async with self.uow(turn.tenant_id) as uow:
            conversation = await uow.conversations.find(turn.conversation_id)
            if conversation is not None and await _should_read(uow, conversation):
                stored = await uow.proposals.of_conversation(conversation.id)
                if _ChatVersion.of(conversation, stored) == version:
                    if reading is not None and chat.ending and expects_order(reading):
                        await notify_staff(uow, conversation)
                    await renew_proposals(uow, conversation, chat, stored, reading)
                    if reading is not None and not chat.ending:
                        await self._report_unread(uow, chat, reading)
                elif conversation.reading_due_at == version.reading_due_at:
                    raise Postpone(timedelta(0))  # only a message enqueues the task again
            if claim is not None:
                uow.tx.finish_with_commit(claim)
            await uow.commit()
        await self.announcements.conversation_changed(turn.tenant_id, turn.conversation_id)

    async def _report_unread(self, uow: UnitOfWork, chat: ChatToRead, reading: Reading) -> None:
        await record_files(uow, chat, reading)
        if reading.is_incomplete or len(chat.transcript) >= _MAX_BACKLOG_LINES:
            await _report_incomplete(uow, chat, self.public_url)


async def _should_read(uow: UnitOfWork, conversation: Conversation) -> bool:
    """Check that the chat is to be read. Raises `Postpone` if that has to wait.

    If it is not, its orders and payments stay outdated, and staff can still edit them.
    """
    if conversation.reading_due_at is None:  # a retry or a request has met a finished reading
        return False
    tenant = await uow.tenants.get(conversation.tenant_id)
    channel = await uow.channels.get(conversation.channel_id)
    customer = await uow.customers.get(conversation.customer_id)
    now = await uow.now()
    if tenant.proposals_off or customer.ai_mode is AiMode.PRIVATE:
        await _skip_reading(uow, conversation)
        return False
    if tenant.ai_paused_at or not tenant.is_active or channel.awaits_private_contacts:
        is_late = now - conversation.reading_due_at > _WINDOW
        raise Postpone(_LATE_RETRY_DELAY if is_late else _RETRY_DELAY)
    if conversation.awaits_earlier(now):
        raise Postpone(timedelta(seconds=1))
    if not await may_reach_model(uow, conversation):
        await _skip_reading(uow, conversation)
        return False
    return True


async def _skip_reading(uow: UnitOfWork, conversation: Conversation) -> None:
    proposals = await uow.proposals.of_conversation(conversation.id)
    for proposal in proposals:
        if proposal.content.kind is ProposalKind.REPLY:
            proposal.close(ProposalStatus.WITHDRAWN, at=await uow.now())
    if not any(proposal.is_open for proposal in proposals):
        conversation.finish_reading()


async def _report_incomplete(uow: UnitOfWork, chat: ChatToRead, public_url: str) -> None:
    """Open one ticket a day for the chat. It is not linked, or its end would be told there."""
    turn = chat.turn
    text = SystemText(
        "reading_incomplete", {"link": f"{public_url}/console/inbox/{turn.conversation_id}"}
    )
    key = f"{INCOMPLETE_TICKET}{turn.conversation_id} {turn.now.date()}"
    draft = TicketDraft.of_system(text, priority=TicketPriority.MEDIUM, source_key=key)
    await open_ticket(uow, draft, opened_by=PLATFORM)
