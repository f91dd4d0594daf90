"""SQL repository for conversations. The row lock serializes all changes to a conversation."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import asdict
from datetime import timedelta
from functools import lru_cache
from typing import Any
from uuid import UUID

from sqlalchemy import (
    BigInteger,
    ColumnElement,
    Select,
    bindparam,
    exists,
    func,
    literal_column,
    or_,
    select,
    text,
    update,
)
from sqlalchemy.dialects.postgresql import INTERVAL
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.application.ports.conversations.send_store import SendKind
from commerce_agent.domain.entities.conversation import Conversation, ConversationNotFound
from commerce_agent.domain.entities.conversations.ownership import HandOver
from commerce_agent.domain.repositories.conversation_repository import (
    Lease,
    LeaseTaken,
    ReplyCommitContext,
)
from commerce_agent.domain.value_objects.conversation_state import (
    ConversationState,
    Owner,
)
from commerce_agent.domain.value_objects.ids import CustomerId, OrderId, UserId
from commerce_agent.domain.value_objects.pause_cause import PauseCause
from commerce_agent.domain.value_objects.tenants.role import Viewer, Visibility
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.base.visibility import EVERYTHING, VisibilityFilter
from commerce_agent.infrastructure.persistence.conversations.merge import merge_conversations
from commerce_agent.infrastructure.persistence.conversations.state import FOLLOWED_STATE_SQL
from commerce_agent.infrastructure.persistence.conversations.trial import (
    REACHES_CUSTOMER,
    names_real_customer,
)
from commerce_agent.infrastructure.persistence.inbound.events import INBOX_IS_BEHIND
from commerce_agent.infrastructure.persistence.orders.tables import orders
from commerce_agent.infrastructure.persistence.proposals.tables import IS_WORK
from commerce_agent.infrastructure.persistence.tables import conversations
from shared.channels.attention import Attention
from shared.channels.capabilities import kinds_with
from shared.kernel.events import DomainEvent
from shared.kernel.ids import ChannelId, ConversationId, TenantId, new_id
from shared.persistence.driver.prepared import Prepared
from shared.persistence.mapping import from_row, to_row
from shared.persistence.tables import channels, sends

_NOW = func.platform_now()
_BY_ID = (
    conversations.c.tenant_id == bindparam("tenant"),
    conversations.c.id == bindparam("conversation"),
)
_LEASE_IS_HELD = (
    *_BY_ID,
    conversations.c.lease_epoch == bindparam("epoch"),
    conversations.c.lease_owner == bindparam("worker"),
)
_UPDATE_ONE = update(conversations).where(*_BY_ID)
_LOCK = select(conversations).where(*_BY_ID).with_for_update(key_share=True)
_LOCK_BY_CUSTOMER = (
    select(conversations)
    .where(
        conversations.c.tenant_id == bindparam("tenant"),
        conversations.c.channel_id == bindparam("channel"),
        conversations.c.customer_id == bindparam("customer"),
    )
    .with_for_update(key_share=True)
)
_CREATE = Prepared(
    """
    INSERT INTO conversations (tenant_id, id, channel_id, customer_id, address, assignee)
    VALUES (:tenant, :id, :channel, :customer, :address, :assignee)
    ON CONFLICT (tenant_id, channel_id, customer_id) DO NOTHING RETURNING *
    """
)
_LEASE_DURATION = bindparam("lease", type_=INTERVAL)
_TAKE_LEASE = Prepared(
    _UPDATE_ONE.where(
        or_(conversations.c.lease_until.is_(None), conversations.c.lease_until <= _NOW)
    )
    .values(
        lease_owner=bindparam("worker"),
        lease_until=_NOW + _LEASE_DURATION,
        lease_epoch=conversations.c.lease_epoch + 1,
    )
    .returning(*conversations.c)
)
_RENEW_LEASES = text(
    """
    WITH mine AS (
        SELECT * FROM unnest(
            CAST(:conversations AS uuid[]), CAST(:workers AS uuid[]), CAST(:epochs AS bigint[])
        ) AS given (id, lease_owner, lease_epoch)
    ), free AS MATERIALIZED (
        SELECT c.id FROM conversations c JOIN mine USING (id, lease_owner, lease_epoch)
        WHERE c.tenant_id = :tenant
        FOR NO KEY UPDATE OF c SKIP LOCKED
    ), renewed AS (
        UPDATE conversations SET lease_until = platform_now() + :lease
        WHERE tenant_id = :tenant AND id IN (SELECT id FROM free)
    )
    SELECT c.id FROM conversations c JOIN mine USING (id, lease_owner, lease_epoch)
    WHERE c.tenant_id = :tenant
    """
).bindparams(bindparam("lease", type_=INTERVAL))
_RELEASE_LEASE = (
    update(conversations).where(*_LEASE_IS_HELD).values(lease_owner=None, lease_until=None)
)
_EXPECTED_INBOUND_SEQ = bindparam("heard", type_=BigInteger)
_BEGIN_COMMIT = Prepared(
    _RELEASE_LEASE.where(
        conversations.c.owner == bindparam("ai"),
        conversations.c.owner_epoch == bindparam("as_owner"),
        or_(_EXPECTED_INBOUND_SEQ.is_(None), conversations.c.inbound_seq == _EXPECTED_INBOUND_SEQ),
    ).returning(
        *conversations.c,
        _NOW.label("now"),
        literal_column(INBOX_IS_BEHIND.format(tenant="conversations.tenant_id")).label("behind"),
    )
)
_FOLLOW_ORDERS = text(
    f"""
    WITH stale AS MATERIALIZED (
        SELECT c.id, followed.state
        FROM conversations c, LATERAL (SELECT {FOLLOWED_STATE_SQL} AS state OFFSET 0) AS followed
        WHERE c.tenant_id = :tenant AND c.customer_id = :customer AND c.state <> followed.state
    ), free AS MATERIALIZED (
        SELECT c.id, stale.state FROM conversations c JOIN stale USING (id)
        WHERE c.tenant_id = :tenant AND (c.state <> 'support' OR c.owner = 'ai')
        FOR NO KEY UPDATE OF c SKIP LOCKED
    ), moved AS (
        UPDATE conversations c SET state = free.state FROM free
        WHERE c.tenant_id = :tenant AND c.id = free.id
    )
    SELECT id, state, id IN (SELECT id FROM free) AS is_moved FROM stale
    UNION ALL
    SELECT c.id, c.state, false FROM conversations c
    WHERE c.tenant_id = :tenant AND c.customer_id = :customer
      AND (c.personal_since IS NOT NULL
           OR (c.is_assisted AND (c.staff_wrote_at IS NULL) <> (c.inbound_seq = 0))  -- one-sided
           OR EXISTS (SELECT FROM proposals WHERE conversation_id = c.id AND {IS_WORK}))
    """  # noqa: S608 - constants
)
"""An unpaid order means ``payment``; else the latest order decides. A basket keeps its state."""
_PENDING_AI_REPLY = text(
    """
    SELECT id FROM conversations
    WHERE tenant_id = :tenant AND owner = 'ai' AND first_unanswered_at IS NOT NULL
    UNION
    SELECT conversation_id FROM sends
    WHERE tenant_id = :tenant AND kind IN ('ai', 'holding')
      AND state IN ('pending', 'sending', 'unknown')
    """
)
_HAS_AI_REPLY = exists().where(
    sends.c.tenant_id == conversations.c.tenant_id,
    sends.c.conversation_id == conversations.c.id,
    sends.c.kind == SendKind.AI,
)
_FOLLOWS_MODE = or_(
    conversations.c.is_assisted,
    conversations.c.pause_cause == PauseCause.ASSISTED.value,
    conversations.c.last_message_at > text("platform_now() - interval '7 days'"),
    # A chat that the AI has never answered is assisted again, so that it can be forgotten.
    conversations.c.last_message_at.is_not(None) & ~_HAS_AI_REPLY,
)
_MAX_OPEN_ATTEMPTS = 5
"""A conversation can be merged into another between two statements, so `open` retries."""


class SqlConversationRepository(TenantStore):
    """SQL implementation of `ConversationRepository`. Writes only changed columns.

    Conversations hidden by the visibility filter are not found. One that a restricted viewer opens
    is assigned to that viewer.
    """

    def __init__(
        self,
        connection: AsyncConnection,
        tenant_id: TenantId,
        visibility: VisibilityFilter = EVERYTHING,
    ) -> None:
        super().__init__(connection, tenant_id)
        self._visibility = visibility
        self._loaded: dict[ConversationId, tuple[Conversation, dict[str, Any]]] = {}

    async def get(self, conversation_id: ConversationId) -> Conversation:
        found = await self.find(conversation_id)
        if found is None:
            raise ConversationNotFound(conversation=str(conversation_id))
        return found

    async def find(self, conversation_id: ConversationId) -> Conversation | None:
        if conversation_id in self._loaded:
            return self._loaded[conversation_id][0]
        return await self._first(self._visible(_LOCK), self._key(conversation_id))

    async def open(
        self, channel_id: ChannelId, customer_id: CustomerId, *, address: str
    ) -> Conversation:
        params = {"tenant": self._tenant_id, "channel": channel_id, "customer": customer_id}
        for _ in range(_MAX_OPEN_ATTEMPTS):
            found = await self._first(self._visible(_LOCK_BY_CUSTOMER), params)
            if found is not None:
                return found
            if created := await self.create(channel_id, customer_id, address=address):
                return created
        raise ConversationNotFound(channel=str(channel_id))

    async def create(
        self, channel_id: ChannelId, customer_id: CustomerId, *, address: str
    ) -> Conversation | None:
        created = await self._fetch(
            _CREATE,
            id=new_id(),
            channel=channel_id,
            customer=customer_id,
            address=address,
            assignee=self._visibility.values.get("viewer"),
        )
        return self.track(created[0]) if created else None

    async def find_by_order(self, order_id: OrderId) -> Conversation | None:
        buyer = select(orders.c.customer_id).filter_by(tenant_id=self._tenant_id, id=order_id)
        latest = (
            select(conversations)
            .filter_by(tenant_id=self._tenant_id, customer_id=buyer.scalar_subquery())
            .where(REACHES_CUSTOMER)
            .order_by(conversations.c.last_message_at.desc().nulls_last(), conversations.c.id)
            .limit(1)
            .with_for_update(key_share=True)
        )
        return await self._first(latest, {})

    async def follow_orders(self, customer_id: CustomerId) -> list[ConversationId]:
        rows = (await self._run(_FOLLOW_ORDERS, customer=customer_id)).all()
        for row in rows:
            if row.is_moved and row.id in self._loaded:
                conversation, stored = self._loaded[row.id]
                conversation.state = ConversationState(row.state)
                stored["state"] = row.state
        return [row.id for row in rows if not row.is_moved]

    async def ids_with_pending_reply(self) -> list[ConversationId]:
        return list(await self._connection.scalars(_PENDING_AI_REPLY, {"tenant": self._tenant_id}))

    async def ids_following_mode(self, channel_id: ChannelId) -> list[ConversationId]:
        return await self._ids(conversations.c.channel_id == channel_id, _FOLLOWS_MODE)

    async def ids_waiting_for_mode(self) -> list[ConversationId]:
        return await self._ids(conversations.c.pause_cause == PauseCause.ASSISTED.value)

    async def _ids(self, *conditions: ColumnElement[bool]) -> list[ConversationId]:
        query = select(conversations.c.id).filter_by(tenant_id=self._tenant_id).where(*conditions)
        return list(await self._connection.scalars(query.order_by(conversations.c.id)))

    async def ids_waiting_for_shop_resume(self) -> list[ConversationId]:
        query = (
            select(conversations.c.id)
            .filter_by(tenant_id=self._tenant_id, owner=Owner.PAUSED.value)
            .where(conversations.c.pause_cause == PauseCause.SHOP_PAUSE.value)
            .order_by(conversations.c.owner_since)
        )
        return list(await self._connection.scalars(query))

    async def ids_of_member(self, member_id: UserId) -> list[ConversationId]:
        member = Viewer(tenant_id=self._tenant_id, id=member_id, team="", sees=Visibility.OWN)
        query = select(conversations.c.id).filter_by(tenant_id=self._tenant_id)
        own = VisibilityFilter.by(member).allows(conversations)
        return list(await self._connection.scalars(query.where(own).order_by(conversations.c.id)))

    async def is_simulated(self, customer_id: CustomerId) -> bool:
        return await self._on_all_channels(
            customer_id, channels.c.kind.in_(kinds_with(lambda each: each.simulated))
        )

    async def is_test_customer(self, customer_id: CustomerId) -> bool:
        return await self._on_all_channels(customer_id, channels.c.is_test)

    async def names_real_customer(self, addresses: Sequence[str]) -> bool:
        return await names_real_customer(self._connection, self._tenant_id, addresses)

    async def _on_all_channels(self, customer_id: CustomerId, holds: ColumnElement[bool]) -> bool:
        query = (
            select(func.bool_and(holds))
            .select_from(conversations.join(channels))
            .where(
                conversations.c.tenant_id == self._tenant_id,
                conversations.c.customer_id == customer_id,
                REACHES_CUSTOMER,
            )
        )
        return bool(await self._connection.scalar(query))

    async def of_customers(self, customer_ids: Sequence[CustomerId]) -> list[Conversation]:
        """Lock and return all conversations of these customers, in id order.

        Raises:
            ConversationNotFound: one of them is hidden from the viewer.
        """
        query = (
            select(conversations)
            .where(
                conversations.c.tenant_id == self._tenant_id,
                conversations.c.customer_id.in_(customer_ids),
            )
            .order_by(conversations.c.id)
            .with_for_update(key_share=True)
        )
        rows = (await self._connection.execute(query)).mappings().all()
        if self._visibility is not EVERYTHING:
            visible = (await self._connection.execute(self._visible(query))).all()
            if len(visible) < len(rows):
                raise ConversationNotFound
        return [self.track(row) for row in rows]

    async def take_lease(
        self, conversation_id: ConversationId, *, worker: UUID, for_: timedelta
    ) -> Lease | LeaseTaken | None:
        values = {"worker": worker, "lease": for_, **self._key(conversation_id)}
        if leased := await _TAKE_LEASE.fetch(self._connection, values):
            [row] = leased
            self.track(row)
            return Lease(conversation_id=conversation_id, worker=worker, epoch=row["lease_epoch"])
        taken = (
            await self._connection.execute(
                select(conversations.c.lease_until).where(*self._by_id(conversation_id))
            )
        ).one_or_none()
        return None if taken is None else LeaseTaken(taken.lease_until)

    async def renew_leases(
        self, leases: Collection[Lease], *, for_: timedelta
    ) -> Collection[Lease]:
        held = set(
            (
                await self._run(
                    _RENEW_LEASES,
                    conversations=[lease.conversation_id for lease in leases],
                    workers=[lease.worker for lease in leases],
                    epochs=[lease.epoch for lease in leases],
                    lease=for_,
                )
            ).scalars()
        )
        return {lease for lease in leases if lease.conversation_id in held}

    async def release_lease(self, lease: Lease) -> None:
        await self._connection.execute(_RELEASE_LEASE, self._lease_params(lease))

    async def begin_commit(
        self, lease: Lease, *, owner_epoch: int, inbound_seq: int | None
    ) -> ReplyCommitContext | None:
        values = {
            "ai": Owner.AI.value,
            "as_owner": owner_epoch,
            "heard": inbound_seq,
            **self._lease_params(lease),
        }
        result = await _BEGIN_COMMIT.fetch(self._connection, values)
        if not result:
            return None
        [row] = result
        return ReplyCommitContext(self._track(row), row["now"], inbox_is_behind=row["behind"])

    async def flush(self) -> list[DomainEvent]:
        events: list[DomainEvent] = []
        for conversation, before in self._loaded.values():
            after = _columns(conversation)
            changed = {name: value for name, value in after.items() if value != before[name]}
            if changed:
                values = {f"new_{name}": value for name, value in changed.items()}
                await _change(tuple(changed)).defer(
                    self._connection, values | self._key(conversation.id)
                )
                before.update(changed)
            events += conversation.pull_events()
        return events

    async def merge(self, *, source: Conversation, target: Conversation) -> list[DomainEvent]:
        await merge_conversations(self._connection, self._tenant_id, target, source)
        return self.forget(source.id)

    def forget(self, conversation_id: ConversationId) -> list[DomainEvent]:
        """Stop tracking a conversation that was merged into another, and return its events."""
        conversation, _ = self._loaded.pop(conversation_id)
        return conversation.pull_events()

    def _visible(self, statement: Select[Any]) -> Select[Any]:
        if self._visibility is EVERYTHING:  # a worker's statement keeps its cache key
            return statement
        return statement.where(self._visibility.allows(conversations))

    async def _first(self, statement: Any, values: dict[str, Any]) -> Conversation | None:
        row = (await self._connection.execute(statement, values)).mappings().one_or_none()
        return None if row is None else self.track(row)

    def track(self, row: Mapping[Any, Any]) -> Conversation:
        """Return the tracked conversation for a row, so that one row is always one object."""
        known = self._loaded.get(row["id"])
        return known[0] if known else self._track(row)

    def _track(self, row: Mapping[Any, Any]) -> Conversation:
        conversation = _conversation(row)
        self._loaded[conversation.id] = (conversation, _columns(conversation))
        return conversation

    def _by_id(self, conversation_id: ConversationId) -> tuple[Any, Any]:
        return (conversations.c.tenant_id == self._tenant_id, conversations.c.id == conversation_id)

    def _key(self, conversation_id: ConversationId) -> dict[str, Any]:
        return {"tenant": self._tenant_id, "conversation": conversation_id}

    def _lease_params(self, lease: Lease) -> dict[str, Any]:
        return {"epoch": lease.epoch, "worker": lease.worker, **self._key(lease.conversation_id)}


@lru_cache(maxsize=128)
def _change(names: tuple[str, ...]) -> Prepared:
    """Build the statement that updates these columns of one conversation."""
    new = {name: bindparam(f"new_{name}", type_=conversations.c[name].type) for name in names}
    return Prepared(_UPDATE_ONE.values(new))


def _conversation(row: Mapping[Any, Any]) -> Conversation:
    return from_row(
        Conversation,
        row,
        handover=HandOver(**row["handover"]) if row["handover"] else None,
        attention=frozenset(map(Attention, row["attention"] or ())),
    )


def _columns(conversation: Conversation) -> dict[str, Any]:
    """Return the columns that domain methods may change. The lease has its own statements."""
    handover = conversation.handover
    return to_row(
        conversation,
        conversations,
        but=(
            "channel_id",
            "lease_owner",
            "lease_until",
            "lease_epoch",
            "handles",
            "created_at",
            "forget_check_at",
        ),
        handover=None if handover is None else asdict(handover),
        next_at=conversation.next_at,
        attention=sorted(reason.value for reason in conversation.attention) or None,
    )
