"""A test's chat, which goes through the real ingestion and turns in a scratch database.

A table that turns write must refer to a customer or be listed here. Otherwise it is read-only for a
test, which then ends with ``database_unavailable``.
"""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass, replace
from datetime import timedelta
from typing import Final

from sqlalchemy import func, insert, select, update

from commerce_agent.application.ports.inbound import ReceivedEvent
from commerce_agent.application.services.inbound.customer_messages import CustomerMessageIngestor
from commerce_agent.application.tasks import TURN_TASK
from commerce_agent.domain.entities.ai_test import AiTestRun
from commerce_agent.domain.services.turn_rules import BufferRule
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.channels.addresses import ChatAddress
from shared.channels.events import ContentType, MessageEvent
from shared.kernel.ids import ChannelId, ConversationId, InboxId, TenantId, new_id
from shared.kernel.tasks import Claim, Queue
from shared.messaging.port import Handle
from shared.persistence.database import Database
from shared.persistence.scratch import scratch_database
from shared.persistence.tables import channels, queue_messages, sends

_EMPTY: Final = (
    *("customers", "channels", "payment_accounts", "memberships", "order_numbers"),
    *("ticket_numbers", "queue_messages", "domain_events", "llm_usage", "model_health"),
)
"""Tables that a turn writes or takes numbers from, and accounts and staff that it may not use."""
_COPIED: Final = ("tenants", "labels", "ticket_boards", "vouchers")
"""Tables that a turn both reads from the shop and writes or locks."""
_ADDRESS: Final = ChatAddress("6280000000000@c.us")
_INGESTOR: Final = CustomerMessageIngestor(BufferRule(quiet=timedelta(0), max_wait=timedelta(0)))


@dataclass(frozen=True, slots=True)
class ScratchChat:
    """A new customer on a test channel. No other session sees them, so nothing is sent."""

    database: Database
    tenant_id: TenantId
    channel_id: ChannelId

    async def write(self, text: str, sequence: int, turn: Handle) -> ConversationId:
        """Store a customer's message, run its turn and count the reply as delivered."""
        async with SqlUnitOfWork(self.database, self.tenant_id) as uow:
            arrival = ReceivedEvent(
                id=InboxId(new_id()), sequence=sequence, endpoint_id=self.channel_id, body=b"",
                received_at=await uow.now(), is_settled=False,
            )  # fmt: skip
            event = MessageEvent(
                session="test", native_id=str(sequence), chat=_ADDRESS, sender=_ADDRESS, text=text,
                from_me=False, source_is_api=False, content_type=ContentType.TEXT,
            )  # fmt: skip
            channel = await uow.channels.get(self.channel_id)
            stored = await _INGESTOR.take(uow, channel, arrival, event, (_ADDRESS,))
            await uow.commit()
        async with SqlUnitOfWork(self.database, self.tenant_id) as uow:
            due = await uow.tx.connection.execute(select(queue_messages).filter_by(kind=TURN_TASK))
        for task in due:
            await turn(
                Claim(
                    id=task.id, tenant_id=self.tenant_id, queue=Queue.CRM_TASKS, kind=task.kind,
                    key=task.key, payload={}, generation=task.generation, attempts=0,
                    lease_id=new_id(),
                )
            )  # fmt: skip
        async with SqlUnitOfWork(self.database, self.tenant_id) as uow:
            sent = update(sends).values(state="sent", ended_at=func.platform_now())
            await uow.tx.connection.execute(sent.filter_by(state="pending"))
            await uow.commit()
        assert stored.conversation_id is not None
        return stored.conversation_id


@asynccontextmanager
async def scratch_chat(
    real: Database, tenant_id: TenantId, run: AiTestRun
) -> AsyncIterator[ScratchChat]:
    """Open a chat with a copy of the shop that has the run's settings and is not paused."""
    async with scratch_database(real, tenant_id, empty=_EMPTY, copied=_COPIED) as database:
        chat = ScratchChat(database, tenant_id, ChannelId(new_id()))
        async with SqlUnitOfWork(database, tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            tenant.prepare_for_ai_test(replace(tenant.profile, **run.profile), run.model)
            channel = insert(channels).values(
                tenant_id=tenant_id, id=chat.channel_id, kind="simulator", name="test",
                session="test", state="working", is_test=True, webhook_secret_ciphertext=b"",
            )  # fmt: skip
            await uow.tx.connection.execute(channel)
            await uow.commit()
        yield chat
