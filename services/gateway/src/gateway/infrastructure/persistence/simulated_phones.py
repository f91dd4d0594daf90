"""SQL storage for the simulator's phones and their messages.

Besides its own two tables it reads, but never writes, the shop's tables to report a message's
state and to keep out real customers.
"""

import base64
from collections.abc import AsyncIterator, Mapping, Sequence
from contextlib import asynccontextmanager
from typing import Any
from uuid import UUID

from sqlalchemy import Row, bindparam, text
from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.services.customer_texts.storefront import storefront_path
from commerce_agent.domain.value_objects.ids import CustomerId
from commerce_agent.infrastructure.persistence.conversations.trial import names_real_customer
from gateway.application.ports.simulated_phone import (
    Chat,
    PhoneMessage,
    ReplyPart,
    ReplyState,
    SentFile,
    SimulatedCustomer,
    SimulatedShop,
)
from llm_worker.infrastructure.persistence.llm_config_repository import model_in_effect_sql
from shared.kernel.ids import ChannelId, TenantId
from shared.persistence.database import Database, SystemRole, system_transaction
from shared.persistence.unit_of_work import Transaction

_SHOPS = """
    SELECT DISTINCT ON (t.id) t.id AS tenant_id, t.slug, t.name, c.id AS channel_id, c.session
    FROM tenants t JOIN channels c ON c.tenant_id = t.id AND c.kind = 'simulator' AND c.active
    WHERE t.status = 'active' {which} ORDER BY t.id, c.session = 'playground', c.id
"""
ALL_SHOPS = text(_SHOPS.format(which=""))
SHOP_BY_ID = text(_SHOPS.format(which="AND t.id = :tenant"))
SHOP_BY_SLUG = text(_SHOPS.format(which="AND t.slug = :tenant"))
LANGUAGE_AND_MODEL = text(
    f"""
    SELECT t.language, t.timezone, t.storefront_enabled, m.model, m.provider,
           EXISTS (SELECT FROM channels c WHERE c.tenant_id = t.id AND c.id = :channel
                                            AND c.is_test) AS is_test
    FROM tenants t LEFT JOIN LATERAL ({model_in_effect_sql("t.llm_config_name")}) m ON true
    WHERE t.id = :tenant
    """  # noqa: S608 - constants
)
CUSTOMERS = text(
    """
    SELECT p.address, p.name, m.body, m.created_at, m.content->>'type' AS type,
           (SELECT count(*) FROM simulator_messages u
            WHERE u.tenant_id = p.tenant_id AND u.channel_id = p.channel_id
              AND u.address = p.address AND NOT u.from_customer AND u.seen_at IS NULL) AS unseen
    FROM simulator_customers p LEFT JOIN LATERAL (
        SELECT body, created_at, content - 'data' AS content FROM simulator_messages l
        WHERE l.tenant_id = p.tenant_id AND l.channel_id = p.channel_id AND l.address = p.address
        ORDER BY l.created_at DESC, l.native_id DESC LIMIT 1
    ) m ON true
    WHERE p.tenant_id = :tenant AND p.channel_id = :channel
    ORDER BY coalesce(m.created_at, p.created_at) DESC LIMIT 200
    """
)
ADD_CUSTOMER = text(
    """
    INSERT INTO simulator_customers (tenant_id, channel_id, address, name)
    VALUES (:tenant, :channel, :address, :name)
    ON CONFLICT (tenant_id, channel_id, address) DO UPDATE SET name = excluded.name
    """
)
NAME = text(
    "SELECT name FROM simulator_customers"
    " WHERE tenant_id = :tenant AND channel_id = :channel AND address = :address"
)
MESSAGES = text(
    """
    SELECT * FROM (
        SELECT s.native_id, s.from_customer, s.body, s.content - 'data' AS content, s.created_at,
               s.seen_at IS NOT NULL AS seen,
               (SELECT coalesce(m.answered_how, 'waiting') FROM messages m
                WHERE m.tenant_id = s.tenant_id AND m.channel_id = s.channel_id
                  AND m.direction = 'in' AND m.kind = 'message' AND m.native_id = s.native_id
               ) AS state
        FROM simulator_messages s
        WHERE s.tenant_id = :tenant AND s.channel_id = :channel AND s.address = :address
          AND (cast(:after AS text) IS NULL OR (s.created_at, s.native_id) > (
                SELECT a.created_at, a.native_id FROM simulator_messages a
                WHERE a.tenant_id = :tenant AND a.channel_id = :channel AND a.native_id = :after))
        ORDER BY s.created_at DESC, s.native_id DESC LIMIT :limit
    ) latest ORDER BY created_at, native_id
    """
)
OWNER = text(
    "SELECT owner, id, customer_id FROM conversations"
    " WHERE tenant_id = :tenant AND channel_id = :channel AND address = :address"
)
INSERT_MESSAGE = text(
    """
    INSERT INTO simulator_messages
        (tenant_id, channel_id, native_id, address, from_customer, body, content)
    VALUES (:tenant, :channel, :native_id, :address, :from_customer, :body, :content)
    """
).bindparams(bindparam("content", type_=JSONB))
DELETE_MESSAGE = text(
    "DELETE FROM simulator_messages"
    " WHERE tenant_id = :tenant AND channel_id = :channel AND native_id = :native_id"
)
MARK_READ = text(
    """
    UPDATE simulator_messages SET seen_at = platform_now()
    WHERE tenant_id = :tenant AND channel_id = :channel AND address = :address
      AND NOT from_customer AND seen_at IS NULL RETURNING native_id, created_at
    """
)
FILE = text(
    """
    SELECT content->>'filename' AS filename, content->>'path' AS path, content->>'data' AS data
    FROM simulator_messages
    WHERE tenant_id = :tenant AND channel_id = :channel AND native_id = :native_id
      AND content ?| ARRAY['data', 'path']
    """
)
CUSTOMER_MESSAGE_STATE = text(
    """
    SELECT m.answered_how, m.answered_by FROM simulator_messages s
    LEFT JOIN messages m ON m.tenant_id = s.tenant_id AND m.channel_id = s.channel_id
         AND m.direction = 'in' AND m.kind = 'message' AND m.native_id = s.native_id
    WHERE s.tenant_id = :tenant AND s.channel_id = :channel AND s.native_id = :native_id
      AND s.address = :address AND s.from_customer
    """
)
REPLY_PARTS = text(
    "SELECT id, body, state, kind FROM sends"
    " WHERE tenant_id = :tenant AND reply_id = :reply ORDER BY seq"
)
CHAT_VERSION = text(
    """
    SELECT concat_ws('.', count(*), count(s.seen_at), count(m.id), max(s.created_at),
           (SELECT concat(owner, reading_due_at) FROM conversations WHERE tenant_id = :tenant
            AND channel_id = :channel AND address = :address))
    FROM simulator_messages s
    LEFT JOIN messages m ON m.tenant_id = s.tenant_id AND m.channel_id = s.channel_id
         AND m.direction = 'in' AND m.kind = 'message' AND m.native_id = s.native_id
    WHERE s.tenant_id = :tenant AND s.channel_id = :channel AND s.address = :address
    """
)


_ANSWERED = frozenset({"ai", "person"})


class SqlSimulatedPhones:
    def __init__(self, database: Database) -> None:
        self._database = database

    async def shops(self) -> Sequence[SimulatedShop]:
        async with system_transaction(self._database, SystemRole.INGEST) as connection:
            rows = (await connection.execute(ALL_SHOPS)).all()
        return [await self._shop(row) for row in rows]

    async def find_shop(self, tenant: str) -> SimulatedShop | None:
        # A UUID is always treated as an id, because a slug could imitate another tenant's id.
        tenant_id = _uuid(tenant)
        statement = SHOP_BY_SLUG if tenant_id is None else SHOP_BY_ID
        async with system_transaction(self._database, SystemRole.INGEST) as connection:
            found = await connection.execute(statement, {"tenant": tenant_id or tenant})
            row = found.one_or_none()
        return None if row is None else await self._shop(row)

    async def customers(self, shop: SimulatedShop) -> Sequence[SimulatedCustomer]:
        async with self._connection(shop) as connection:
            rows = (await connection.execute(CUSTOMERS, _parameters(shop))).all()
        return [
            SimulatedCustomer(
                address=row.address,
                name=row.name,
                last_text=row.body or _LABELS.get(row.type),
                last_at=row.created_at,
                unseen=row.unseen,
            )
            for row in rows
        ]

    async def add_customer(self, shop: SimulatedShop, address: str, name: str) -> None:
        async with self._connection(shop) as connection:
            await connection.execute(ADD_CUSTOMER, _parameters(shop, address=address, name=name))

    async def is_real_customer(self, shop: SimulatedShop, address: str) -> bool:
        async with self._connection(shop) as connection:
            return await names_real_customer(connection, shop.tenant_id, (address,))

    async def name_of(self, shop: SimulatedShop, address: str) -> str | None:
        async with self._connection(shop) as connection:
            name: str | None = await connection.scalar(NAME, _parameters(shop, address=address))
        return name

    async def chat(
        self, shop: SimulatedShop, address: str, *, after: str | None, limit: int
    ) -> Chat:
        async with self._connection(shop) as connection:
            rows = await connection.execute(
                MESSAGES, _parameters(shop, address=address, after=after, limit=limit)
            )
            messages = [
                PhoneMessage(
                    native_id=row.native_id,
                    from_customer=row.from_customer,
                    text=row.body,
                    content={"type": "text", **row.content},
                    stored=row.state is not None,
                    seen=row.seen,
                    needs_no_reply=row.state == "nothing_to_answer",
                    created_at=row.created_at,
                )
                for row in rows
            ]
            found = (await connection.execute(OWNER, _parameters(shop, address=address))).first()
        if found is None:
            return Chat(messages=messages, owner=None)
        return Chat(messages=messages, owner=found.owner, conversation_id=found.id)

    async def find_customer_id(self, shop: SimulatedShop, address: str) -> CustomerId | None:
        async with self._connection(shop) as connection:
            found = (await connection.execute(OWNER, _parameters(shop, address=address))).first()
        return None if found is None else CustomerId(found.customer_id)

    async def put(
        self,
        shop: SimulatedShop,
        address: str,
        native_id: str,
        text: str,
        content: Mapping[str, Any],
        *,
        from_customer: bool = True,
    ) -> None:
        values = _parameters(
            shop,
            address=address,
            native_id=native_id,
            body=text,
            content=dict(content),
            from_customer=from_customer,
        )
        async with self._connection(shop) as connection:
            await connection.execute(INSERT_MESSAGE, values)

    async def take_back(self, shop: SimulatedShop, native_id: str) -> None:
        async with self._connection(shop) as connection:
            await connection.execute(DELETE_MESSAGE, _parameters(shop, native_id=native_id))

    async def mark_read(self, shop: SimulatedShop, address: str) -> Sequence[str]:
        async with self._connection(shop) as connection:
            rows = (await connection.execute(MARK_READ, _parameters(shop, address=address))).all()
        return [row.native_id for row in sorted(rows, key=lambda row: row.created_at)]

    async def file(self, shop: SimulatedShop, native_id: str) -> SentFile | None:
        async with self._connection(shop) as connection:
            row = (
                await connection.execute(FILE, _parameters(shop, native_id=native_id))
            ).one_or_none()
        if row is None:
            return None
        data = base64.b64decode(row.data) if row.data else None
        return SentFile(filename=row.filename, path=row.path, data=data)

    async def answer(self, shop: SimulatedShop, address: str, native_id: str) -> ReplyState | None:
        async with self._connection(shop) as connection:
            sent = (
                await connection.execute(
                    CUSTOMER_MESSAGE_STATE, _parameters(shop, address=address, native_id=native_id)
                )
            ).one_or_none()
            if sent is None:
                return None
            if sent.answered_how is None:
                return ReplyState(state="waiting")
            parts = (
                await connection.execute(
                    REPLY_PARTS, {"tenant": shop.tenant_id, "reply": sent.answered_by}
                )
            ).all()
        return ReplyState(
            state="answered" if sent.answered_how in _ANSWERED else sent.answered_how,
            bubbles=[ReplyPart(id=b.id, text=b.body, state=b.state, kind=b.kind) for b in parts],
        )

    async def stamp(self, shop: SimulatedShop, address: str) -> str:
        async with self._connection(shop) as connection:
            return str(await connection.scalar(CHAT_VERSION, _parameters(shop, address=address)))

    async def _shop(self, row: Row[Any]) -> SimulatedShop:
        async with Transaction(self._database, TenantId(row.tenant_id)) as tx:
            settings = (
                await tx.connection.execute(
                    LANGUAGE_AND_MODEL, {"tenant": row.tenant_id, "channel": row.channel_id}
                )
            ).one()
        return SimulatedShop(
            tenant_id=TenantId(row.tenant_id),
            slug=row.slug,
            name=row.name,
            channel_id=ChannelId(row.channel_id),
            session=row.session,
            language=settings.language,
            timezone=settings.timezone,
            model=settings.model or "unknown",
            offline=settings.provider == "offline",
            is_test=settings.is_test,
            catalogue_path=storefront_path(row.slug) if settings.storefront_enabled else "",
        )

    @asynccontextmanager
    async def _connection(self, shop: SimulatedShop) -> AsyncIterator[AsyncConnection]:
        async with Transaction(self._database, shop.tenant_id) as tx:
            yield tx.connection
            await tx.commit()


_LABELS = {"image": "📷", "location": "📍", "voice": "🎤", "video": "🎞️", "document": "📄"}


def _parameters(shop: SimulatedShop, **values: Any) -> dict[str, Any]:
    return {"tenant": shop.tenant_id, "channel": shop.channel_id, **values}


def _uuid(value: str) -> UUID | None:
    try:
        return UUID(value)
    except ValueError:
        return None
