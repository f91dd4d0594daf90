"""The simulator's storage in PostgreSQL.

Besides its own two tables it reads, but never writes, the shop's tables to report a message's
state. It uses plain SQL to avoid depending on their code.
"""

import base64
from collections.abc import AsyncIterator, Mapping, Sequence
from contextlib import asynccontextmanager
from typing import Any
from uuid import UUID

from sqlalchemy import Row
from sqlalchemy.ext.asyncio import AsyncConnection

from gateway.application.ports.simulated_phone import (
    Chat,
    PhoneMessage,
    ReplyPart,
    ReplyState,
    SentFile,
    SimulatedCustomer,
    SimulatedShop,
)
from gateway.infrastructure.persistence import simulated_phones_sql as sql
from shared.kernel.ids import ChannelId, TenantId
from shared.persistence.database import Database, SystemRole, system_transaction
from shared.persistence.unit_of_work import Transaction

_ANSWERED = frozenset({"ai", "person"})


class SqlSimulatedPhones:
    def __init__(self, database: Database) -> None:
        self._database = database

    async def shops(self) -> Sequence[SimulatedShop]:
        async with system_transaction(self._database, SystemRole.INGEST) as connection:
            rows = (await connection.execute(sql.ALL_SHOPS)).all()
        return [await self._shop(row) for row in rows]

    async def find_shop(self, tenant: str) -> SimulatedShop | None:
        # A UUID is always treated as an id, because a slug could imitate another tenant's id.
        tenant_id = _uuid(tenant)
        statement = sql.SHOP_BY_SLUG if tenant_id is None else sql.SHOP_BY_ID
        async with system_transaction(self._database, SystemRole.INGEST) as connection:
            found = await connection.execute(statement, {"tenant": tenant_id or tenant})
            row = found.one_or_none()
        return None if row is None else await self._shop(row)

    async def customers(self, shop: SimulatedShop) -> Sequence[SimulatedCustomer]:
        async with self._connection(shop) as connection:
            rows = (await connection.execute(sql.CUSTOMERS, _parameters(shop))).all()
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
            await connection.execute(
                sql.ADD_CUSTOMER, _parameters(shop, address=address, name=name)
            )

    async def name_of(self, shop: SimulatedShop, address: str) -> str | None:
        async with self._connection(shop) as connection:
            name: str | None = await connection.scalar(sql.NAME, _parameters(shop, address=address))
        return name

    async def chat(
        self, shop: SimulatedShop, address: str, *, after: str | None, limit: int
    ) -> Chat:
        async with self._connection(shop) as connection:
            rows = await connection.execute(
                sql.MESSAGES, _parameters(shop, address=address, after=after, limit=limit)
            )
            messages = [
                PhoneMessage(
                    native_id=row.native_id,
                    from_customer=row.from_customer,
                    text=row.body,
                    content={"type": "text", **row.content},
                    stored=row.stored,
                    seen=row.seen,
                    created_at=row.created_at,
                )
                for row in rows
            ]
            owner: str | None = await connection.scalar(
                sql.OWNER, _parameters(shop, address=address)
            )
        return Chat(messages=messages, owner=owner)

    async def put(
        self,
        shop: SimulatedShop,
        address: str,
        native_id: str,
        text: str,
        content: Mapping[str, Any],
    ) -> None:
        values = _parameters(
            shop, address=address, native_id=native_id, body=text, content=dict(content)
        )
        async with self._connection(shop) as connection:
            await connection.execute(sql.INSERT_MESSAGE, values)

    async def take_back(self, shop: SimulatedShop, native_id: str) -> None:
        async with self._connection(shop) as connection:
            await connection.execute(sql.DELETE_MESSAGE, _parameters(shop, native_id=native_id))

    async def see(self, shop: SimulatedShop, address: str) -> Sequence[str]:
        async with self._connection(shop) as connection:
            rows = (
                await connection.execute(sql.MARK_READ, _parameters(shop, address=address))
            ).all()
        return [row.native_id for row in sorted(rows, key=lambda row: row.created_at)]

    async def file(self, shop: SimulatedShop, native_id: str) -> SentFile | None:
        async with self._connection(shop) as connection:
            row = (
                await connection.execute(sql.FILE, _parameters(shop, native_id=native_id))
            ).one_or_none()
        if row is None:
            return None
        data = base64.b64decode(row.data) if row.data else None
        return SentFile(filename=row.filename, path=row.path, data=data)

    async def answer(self, shop: SimulatedShop, address: str, native_id: str) -> ReplyState | None:
        async with self._connection(shop) as connection:
            sent = (
                await connection.execute(
                    sql.CUSTOMER_MESSAGE_STATE,
                    _parameters(shop, address=address, native_id=native_id),
                )
            ).one_or_none()
            if sent is None:
                return None
            if sent.answered_how is None:
                return ReplyState(state="waiting")
            parts = (
                await connection.execute(
                    sql.REPLY_PARTS, {"tenant": shop.tenant_id, "reply": sent.answered_by}
                )
            ).all()
        return ReplyState(
            state="answered" if sent.answered_how in _ANSWERED else sent.answered_how,
            bubbles=[ReplyPart(id=b.id, text=b.body, state=b.state, kind=b.kind) for b in parts],
        )

    async def stamp(self, shop: SimulatedShop, address: str) -> str:
        async with self._connection(shop) as connection:
            return str(
                await connection.scalar(sql.CHAT_VERSION, _parameters(shop, address=address))
            )

    async def _shop(self, row: Row[Any]) -> SimulatedShop:
        async with Transaction(self._database, TenantId(row.tenant_id)) as tx:
            settings = (
                await tx.connection.execute(
                    sql.LANGUAGE_AND_MODEL, {"tenant": row.tenant_id, "channel": row.channel_id}
                )
            ).one()
        return SimulatedShop(
            tenant_id=TenantId(row.tenant_id),
            slug=row.slug,
            name=row.name,
            channel_id=ChannelId(row.channel_id),
            session=row.session,
            language=settings.language,
            model=settings.model or "unknown",
            offline=settings.provider == "offline",
            is_test=settings.is_test,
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
