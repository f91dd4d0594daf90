"""Failed sign-ins in PostgreSQL, so that all gateways share one count.

An account's count is in its row of ``users``. Clients and addresses without an account have a row
in ``login_failures``. Rows are locked in the order client, address.
"""

from dataclasses import asdict, dataclass
from datetime import datetime

from sqlalchemy import ColumnElement, Table, func, select, text, update
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.ext.asyncio import AsyncConnection

from gateway.application.ports.auth import LoginAttempt
from gateway.domain.entities.staff import TooManyLogins
from gateway.domain.value_objects.login_failures import LoginFailures
from gateway.infrastructure.persistence.tables import login_failures, users
from shared.persistence.database import Database, SystemRole, system_transaction

_DELETE_EXPIRED = text(
    """
    DELETE FROM login_failures WHERE key IN (
        SELECT key FROM login_failures WHERE failures_expire_at < platform_now()
        LIMIT 100 FOR UPDATE SKIP LOCKED
    )
    """
)


@dataclass(frozen=True, slots=True)
class _LockedRow:
    connection: AsyncConnection
    table: Table
    where: ColumnElement[bool]
    value: LoginFailures
    now: datetime

    async def save(self, value: LoginFailures) -> None:
        await self.connection.execute(update(self.table).where(self.where).values(asdict(value)))


class SqlLoginThrottle:
    """Implements `LoginThrottle`."""

    def __init__(self, database: Database) -> None:
        self._database = database

    async def charge(self, attempt: LoginAttempt) -> None:
        async with system_transaction(self._database, SystemRole.INGEST) as connection:
            client, account = await _lock(connection, attempt)
            wait = max(row.value.locked_for(row.now) for row in (client, account) if row)
            if wait:
                raise TooManyLogins(retry_after=wait)
            await account.save(account.value.add_for_account(account.now))
            if client is not None:
                await client.save(client.value.add_for_client(client.now))
            await connection.execute(_DELETE_EXPIRED)

    async def refund(self, attempt: LoginAttempt, *, reset: bool) -> None:
        async with system_transaction(self._database, SystemRole.INGEST) as connection:
            client, account = await _lock(connection, attempt)
            await account.save(LoginFailures() if reset else account.value.refund_for_account())
            if client is not None:
                await client.save(client.value.add_for_client(client.now, -1))


async def _lock(
    connection: AsyncConnection, attempt: LoginAttempt
) -> tuple[_LockedRow | None, _LockedRow]:
    client = await _lock_key(connection, attempt.client) if attempt.client else None
    if attempt.user_id is None:
        return client, await _lock_key(connection, attempt.address)
    return client, await _lock_row(connection, users, users.c.id == attempt.user_id)


async def _lock_key(connection: AsyncConnection, key: bytes) -> _LockedRow:
    # DO UPDATE locks an existing row, so that it cannot be deleted as expired before it is read
    await connection.execute(
        insert(login_failures)
        .values(key=key)
        .on_conflict_do_update(index_elements=["key"], set_={"key": key})
    )
    return await _lock_row(connection, login_failures, login_failures.c.key == key)


async def _lock_row(
    connection: AsyncConnection, table: Table, where: ColumnElement[bool]
) -> _LockedRow:
    columns = table.c["failures", "locked_until", "failures_expire_at"]
    statement = select(*columns, func.platform_now().label("now")).where(where).with_for_update()
    row = dict((await connection.execute(statement)).mappings().one())
    now = row.pop("now")
    return _LockedRow(connection, table, where, LoginFailures(**row), now)
