"""Idempotency keys in PostgreSQL. Answers may hold secrets and names, so they are sealed."""

import asyncio
import base64
from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any, NamedTuple
from uuid import NAMESPACE_URL, UUID, uuid5

import orjson
from sqlalchemy import Row, TextClause, text

from gateway.application.ports.idempotency import (
    IdempotencyKeyReused,
    IdempotentRequest,
    OutcomeUnknown,
    RequestInProgress,
    StoredResponse,
)
from gateway.infrastructure.persistence.tenant_ciphers import TenantCiphers
from shared.kernel.batcher import Batcher
from shared.kernel.ids import TenantId
from shared.persistence.database import Database, DatabaseUnavailable
from shared.persistence.unit_of_work import Transaction

_EXPIRE = text(
    "DELETE FROM idempotency_keys WHERE tenant_id = :holder"
    " AND created_at < platform_now() - interval '1 day'"
)
_TAKE = text(
    """
    INSERT INTO idempotency_keys (tenant_id, route, key, fingerprint)
    SELECT :holder, wanted.* FROM unnest(
        CAST(:routes AS text[]), CAST(:keys AS text[]), CAST(:fingerprints AS bytea[])) AS wanted
    ON CONFLICT DO NOTHING RETURNING route, key
    """
)
_EARLIER = text(
    """
    SELECT route, key, fingerprint, status, body,
           created_at < platform_now() - interval '1 minute' AS stale
    FROM idempotency_keys WHERE tenant_id = :holder AND (route, key) IN (
        SELECT * FROM unnest(CAST(:routes AS text[]), CAST(:keys AS text[])))
    """
)
_KEEP = text(
    """
    UPDATE idempotency_keys i SET status = ended.status, body = ended.body
    FROM unnest(CAST(:routes AS text[]), CAST(:keys AS text[]), CAST(:statuses AS integer[]),
                CAST(:bodies AS bytea[])) AS ended (route, key, status, body)
    WHERE i.tenant_id = :holder AND i.route = ended.route AND i.key = ended.key
    """
)
_FORGET = text(
    "DELETE FROM idempotency_keys WHERE tenant_id = :holder AND route = :route AND key = :key"
)
_PATIENCE = timedelta(seconds=5)
"""For writing down what became of a request, however full the pool is: whoever sends it again would
be told for a minute that it is still running."""
_PAUSE = timedelta(milliseconds=50)


class _Ended(NamedTuple):
    attempt: IdempotentRequest
    status: int
    body: bytes


class SqlIdempotencyStore:
    """What one tenant sends at the same moment shares a transaction."""

    def __init__(self, database: Database, ciphers: TenantCiphers) -> None:
        self._database = database
        self._ciphers = ciphers
        self._begins: Batcher[UUID, IdempotentRequest, Row[Any] | None] = Batcher(self._take)
        self._ends: Batcher[UUID, _Ended, None] = Batcher(self._keep)

    async def begin(self, attempt: IdempotentRequest) -> StoredResponse | None:
        earlier = await self._begins.submit(attempt.holder, attempt)
        return None if earlier is None else await self._answer(attempt, earlier)

    async def _take(
        self, holder: UUID, attempts: Sequence[IdempotentRequest]
    ) -> Sequence[Row[Any] | Exception | None]:
        # in the order of their names: two gateways that take the same ones must not lock each other
        ordered = sorted(attempts, key=_name)
        names = {"holder": holder} | _names(ordered)
        fingerprints = [each.fingerprint for each in ordered]
        earlier = {}
        async with self._transaction(holder) as tx:
            await tx.connection.execute(_EXPIRE, {"holder": holder})
            rows = await tx.connection.execute(_TAKE, names | {"fingerprints": fingerprints})
            taken = {(row.route, row.key) for row in rows}
            if len(taken) < len(attempts):
                rows = await tx.connection.execute(_EARLIER, names)
                earlier = {(row.route, row.key): row for row in rows}
            if taken:
                await tx.commit()
        outcomes: list[Row[Any] | Exception | None] = []
        for each in attempts:
            if _name(each) in taken:
                taken.remove(_name(each))  # of the same ones among these the first has it
                outcomes.append(None)
            else:  # without a row its holder forgot it between our two statements
                outcomes.append(earlier.get(_name(each), RequestInProgress()))
        return outcomes

    async def finish(self, attempt: IdempotentRequest, answer: StoredResponse) -> None:
        document = orjson.dumps(
            {"headers": dict(answer.headers), "body": base64.b64encode(answer.body).decode()}
        )
        if attempt.tenant_id is not None:
            cipher = await self._ciphers.of(attempt.tenant_id)
            document = cipher.seal(
                document.decode(), table="idempotency_keys", column="body", row=_row(attempt)
            )
        await self._ends.submit(attempt.holder, _Ended(attempt, answer.status, document))

    async def _keep(self, holder: UUID, ended: Sequence[_Ended]) -> Sequence[None]:
        what = {
            "statuses": [each.status for each in ended],
            "bodies": [each.body for each in ended],
        }
        await self._settle(holder, _KEEP, _names([each.attempt for each in ended]) | what)
        return [None] * len(ended)

    async def forget(self, attempt: IdempotentRequest) -> None:
        await self._settle(attempt.holder, _FORGET, {"route": attempt.route, "key": attempt.key})

    async def _settle(
        self, holder: UUID, statement: TextClause, values: Mapping[str, object]
    ) -> None:
        loop = asyncio.get_running_loop()
        ends = loop.time() + _PATIENCE.total_seconds()
        while True:
            try:
                async with self._transaction(holder) as tx:
                    await tx.connection.execute(statement, {"holder": holder, **values})
                    await tx.commit()
                return
            except DatabaseUnavailable:
                if loop.time() >= ends:
                    raise
            await asyncio.sleep(_PAUSE.total_seconds())

    async def _answer(self, attempt: IdempotentRequest, earlier: Row[Any]) -> StoredResponse:
        if earlier.fingerprint != attempt.fingerprint:
            raise IdempotencyKeyReused
        if earlier.status is None:
            raise OutcomeUnknown if earlier.stale else RequestInProgress
        document = earlier.body
        if attempt.tenant_id is not None:
            cipher = await self._ciphers.of(attempt.tenant_id)
            document = cipher.open(
                document, table="idempotency_keys", column="body", row=_row(attempt)
            )
        kept = orjson.loads(document)
        return StoredResponse(
            status=earlier.status, body=base64.b64decode(kept["body"]), headers=kept["headers"]
        )

    def _transaction(self, holder: UUID) -> Transaction:
        # an operator has no tenant: row-level security then binds the keys to the API key's id
        return Transaction(self._database, TenantId(holder))


def _name(attempt: IdempotentRequest) -> tuple[str, str]:
    return attempt.route, attempt.key


def _names(attempts: Sequence[IdempotentRequest]) -> dict[str, object]:
    return {"routes": [each.route for each in attempts], "keys": [each.key for each in attempts]}


def _row(attempt: IdempotentRequest) -> UUID:
    """The cipher binds to a row's id; this table's rows have a name instead."""
    return uuid5(NAMESPACE_URL, f"{attempt.route} {attempt.key}")
