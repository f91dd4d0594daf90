"""SQL storage for the health of a shop's models, and for what waits on it."""

from dataclasses import asdict
from datetime import datetime
from typing import Final

from sqlalchemy import Text, cast, exists, func, or_, select, text, update
from sqlalchemy.dialects.postgresql import insert

from commerce_agent.application.ports.conversations.message_store import MessageResolution
from commerce_agent.domain.entities.model_health import (
    FAULTS_BY_CODE,
    OUTAGE_TICKET,
    ModelDescription,
    ModelHealth,
)
from commerce_agent.domain.entities.ticket import PLATFORM
from commerce_agent.domain.events.conversation_events import ConversationAssigned
from commerce_agent.domain.value_objects.conversation_state import Owner
from commerce_agent.domain.value_objects.ids import TicketId
from commerce_agent.domain.value_objects.pause_cause import PauseCause
from commerce_agent.domain.value_objects.ticket_status import UNSOLVED
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.tables import conversations, messages
from commerce_agent.infrastructure.persistence.tickets.tables import tickets
from llm_worker.infrastructure.persistence.llm_budget_repository import SqlLLMBudgetRepository
from shared.health.problems import ModelRole
from shared.kernel.ids import ConversationId
from shared.persistence.mapping import from_row
from shared.persistence.tables import ACTIVITY, domain_events, model_health, sends

_WAITS_FOR_MODEL: Final = or_(
    conversations.c.pause_cause == PauseCause.MODEL_OUTAGE.value,
    (conversations.c.pause_cause == PauseCause.HANDED_OVER.value)
    & conversations.c.pause_detail.in_(FAULTS_BY_CODE),
)
# Taking a chat that was handed over changes only its assignee.
_IS_ASSIGNED_BY_MEMBER: Final = exists().where(
    domain_events.c.tenant_id == conversations.c.tenant_id,
    domain_events.c.conversation_key == cast(conversations.c.id, Text),
    domain_events.c.name == ConversationAssigned.name,
    domain_events.c.occurred_at >= conversations.c.owner_since,
    domain_events.c.body["actor"].astext != PLATFORM,
    domain_events.c.body["assignee"].astext.is_not(None),
    text(ACTIVITY),  # the predicate of the index
)
_WAITING_CHATS: Final = (
    select(conversations.c.id)
    .where(
        _WAITS_FOR_MODEL,
        or_(
            conversations.c.attended_at.is_(None),
            conversations.c.attended_at < conversations.c.owner_since,
        ),
        ~_IS_ASSIGNED_BY_MEMBER,
    )
    .order_by(conversations.c.owner_since)
)


class SqlModelHealthStore(TenantStore):
    """SQL implementation of `ModelHealthStore`."""

    async def get(self, role: ModelRole) -> ModelHealth:
        key = {"tenant_id": self._tenant_id, "role": role.value}
        await self._connection.execute(insert(model_health).values(key).on_conflict_do_nothing())
        query = select(model_health).filter_by(**key).with_for_update()
        row = (await self._connection.execute(query)).one()
        return from_row(
            ModelHealth,
            row._mapping,
            role=role,
            description=from_row(ModelDescription, row._mapping),
        )

    async def save(self, health: ModelHealth) -> None:
        values = asdict(health)
        values |= values.pop("description")
        own = update(model_health).filter_by(tenant_id=self._tenant_id, role=health.role.value)
        await self._connection.execute(own.values(values))

    async def is_over_budget(self) -> bool:
        budgets = SqlLLMBudgetRepository(self._connection, self._tenant_id)
        usage = await budgets.today()
        return usage.exhausts(await budgets.get())

    async def waiting_chats(self, only: ConversationId | None = None) -> list[ConversationId]:
        query = _WAITING_CHATS.where(conversations.c.tenant_id == self._tenant_id)
        if only is not None:
            query = query.where(conversations.c.id == only)
        return list(await self._connection.scalars(query))

    async def delayed_chats(self) -> list[ConversationId]:
        query = select(conversations.c.id).where(
            conversations.c.tenant_id == self._tenant_id,
            conversations.c.owner == Owner.AI,
            conversations.c.first_unanswered_at <= func.platform_now(),
            conversations.c.trouble.is_not(None),
        )
        return list(await self._connection.scalars(query.order_by(conversations.c.id)))

    async def reopen_messages(self, conversation_id: ConversationId, *, since: datetime) -> None:
        own = {"tenant_id": self._tenant_id, "conversation_id": conversation_id}
        notices = select(sends.c.reply_id).filter_by(**own).where(sends.c.created_at >= since)
        await self._connection.execute(
            update(messages)
            .filter_by(**own)
            .where(messages.c.answered_how == MessageResolution.HANDED_OVER.value)
            .where(messages.c.answered_by.in_(notices))
            .values(answered_how=None, answered_by=None)
        )

    async def unsolved_tickets(self) -> list[TicketId]:
        query = select(tickets.c.id).where(
            tickets.c.tenant_id == self._tenant_id,
            tickets.c.status.in_(UNSOLVED),
            tickets.c.issue == OUTAGE_TICKET,
        )
        return list(await self._connection.scalars(query))
