"""Idempotency keys in PostgreSQL.

Responses are encrypted, because they may contain secrets and personal data.
"""

import asyncio
import base64
import hmac
from collections.abc import Mapping, Sequence
from datetime import timedelta
from functools import partial
from typing import Any
from uuid import NAMESPACE_URL, UUID, uuid5

from pydantic import SecretStr
from sqlalchemy import Row, TextClause, text

from gateway.application.ports.idempotency import (
    IdempotencyKeyReused,
    IdempotentRequest,
    KeyRecord,
    KeyRecordFactory,
    KeyTaken,
    OutcomeUnknown,
    RequestInProgress,
    StoredResponse,
)
from gateway.infrastructure.persistence.tenant_ciphers import TenantCiphers
from shared.kernel.batcher import MAX_BATCH_SIZE, Batcher
from shared.kernel.ids import TenantId
from shared.kernel.json_codec import decode_json, encode_json
from shared.persistence.database import Database, DatabaseUnavailable
from shared.persistence.unit_of_work import Transaction
from shared.security.crypto import TenantCipher

_EXPIRE = text(
    "DELETE FROM idempotency_keys WHERE tenant_id = :holder"
    " AND created_at < platform_now() - interval '1 day'"
)
_CLAIM = text(
    """
    INSERT INTO idempotency_keys (tenant_id, route, key, fingerprint)
    SELECT :holder, wanted.* FROM unnest(
        CAST(:routes AS text[]), CAST(:keys AS text[]), CAST(:fingerprints AS bytea[])) AS wanted
    ON CONFLICT DO NOTHING RETURNING route, key
    """
)
# LIMIT keeps this one index lookup for each key. As a join, it may read all of the tenant's keys.
_EARLIER = text(
    """
    SELECT found.*
    FROM unnest(CAST(:routes AS text[]), CAST(:keys AS text[])) AS wanted (route, key), LATERAL (
        SELECT route, key, fingerprint, status, body,
               created_at < platform_now() - interval '1 minute' AS stale
        FROM idempotency_keys
        WHERE tenant_id = :holder AND route = wanted.route AND key = wanted.key LIMIT 1) AS found
    """
)
_STORE_RESPONSES = text(
    """
    UPDATE idempotency_keys i SET status = ended.status, body = ended.body
    FROM unnest(CAST(:routes AS text[]), CAST(:keys AS text[]), CAST(:statuses AS integer[]),
                CAST(:bodies AS bytea[])) AS ended (route, key, status, body)
    WHERE i.tenant_id = :holder AND i.route = ended.route AND i.key = ended.key
    """
)
_RELEASE = text(
    "DELETE FROM idempotency_keys WHERE tenant_id = :holder AND route = :route AND key = :key"
)
_WRITE_TIMEOUT = timedelta(seconds=5)
"""Time to keep retrying the write of an outcome when the pool is full.

Without the write, retries would be reported as in progress for a minute.
"""
_RETRY_DELAY = timedelta(milliseconds=50)


INSERT_KEYS_SQL = """
    INSERT INTO idempotency_keys (tenant_id, route, key, fingerprint, status, body)
    SELECT :tenant, new.* FROM unnest(
        CAST(:routes AS text[]), CAST(:keys AS text[]), CAST(:fingerprints AS bytea[]),
        CAST(:statuses AS integer[]), CAST(:bodies AS bytea[])) AS new
"""
"""Takes `record_arrays`. A key that is taken violates the primary key."""
_INSERT_FREE_KEYS = text(f"{INSERT_KEYS_SQL} ON CONFLICT DO NOTHING")


async def insert_keys(tx: Transaction, records: Sequence[KeyRecord]) -> None:
    """Insert keys in the transaction of their requests' work. Raises `KeyTaken`."""
    values = {"tenant": tx.tenant_id} | record_arrays(records)
    inserted = await tx.connection.execute(_INSERT_FREE_KEYS, values)
    if inserted.rowcount < len(records):
        raise KeyTaken


def record_arrays(records: Sequence[KeyRecord]) -> dict[str, object]:
    """Return an array for each column, in key order so that two gateways cannot deadlock."""
    ordered = sorted(records, key=lambda record: _primary_key(record.attempt))
    return _key_arrays([record.attempt for record in ordered]) | {
        "fingerprints": [record.attempt.fingerprint for record in ordered],
        "statuses": [record.status for record in ordered],
        "bodies": [record.body for record in ordered],
    }


class SqlIdempotencyStore:
    """Idempotency keys, which expire after a day. A tenant's concurrent requests share a commit.

    Most requests claim their key with `begin` and end with `finish` or `forget`. Those that create
    jobs call `find`, and commit a `KeyRecord` with the jobs, so a crash cannot separate the two.
    """

    def __init__(
        self, database: Database, ciphers: TenantCiphers, pepper: SecretStr | None = None
    ) -> None:
        self._pepper = pepper
        self._database = database
        self._ciphers = ciphers
        self._begins: Batcher[UUID, IdempotentRequest, Row[Any] | None] = Batcher(self._claim_batch)
        self._ends: Batcher[UUID, KeyRecord, None] = Batcher(self._store_batch)
        self._finds: Batcher[UUID, IdempotentRequest, Row[Any] | None] = Batcher(
            self._find_batch, small=MAX_BATCH_SIZE
        )

    async def find(self, attempt: IdempotentRequest) -> StoredResponse | None:
        """Return an earlier request's response without claiming the key. Raises as `begin`."""
        earlier = await self._finds.submit(attempt.holder, attempt)
        return None if earlier is None else await self._replay(attempt, earlier)

    async def _find_batch(
        self, holder: UUID, attempts: Sequence[IdempotentRequest]
    ) -> Sequence[Row[Any] | None]:
        async with self._transaction(holder) as tx:
            await tx.connection.execute(_EXPIRE, {"holder": holder})
            earlier = await _read_earlier(tx, attempts)
            await tx.commit()
        return [earlier.get(_primary_key(attempt)) for attempt in attempts]

    async def record_factory(self, attempt: IdempotentRequest) -> KeyRecordFactory:
        return partial(_to_record, attempt, await self._cipher(attempt))

    async def add(self, record: KeyRecord) -> None:
        """Store the key of a request that changed nothing. Raises `KeyTaken`."""
        async with self._transaction(record.attempt.holder) as tx:
            await insert_keys(tx, [record])
            await tx.commit()

    async def begin(self, attempt: IdempotentRequest) -> StoredResponse | None:
        """Claim the key, or return the stored response of an earlier request.

        Raises:
            IdempotencyKeyReused: the key was used for a different request.
            RequestInProgress: the first request has not finished.
            OutcomeUnknown: the first request began over a minute ago and never finished.
        """
        earlier = await self._begins.submit(attempt.holder, attempt)
        return None if earlier is None else await self._replay(attempt, earlier)

    async def _claim_batch(
        self, holder: UUID, attempts: Sequence[IdempotentRequest]
    ) -> Sequence[Row[Any] | Exception | None]:
        # Insert in key order, so that two gateways claiming the same keys cannot deadlock.
        ordered = sorted(attempts, key=_primary_key)
        parameters = {"holder": holder} | _key_arrays(ordered)
        fingerprints = [each.fingerprint for each in ordered]
        earlier = {}
        async with self._transaction(holder) as tx:
            await tx.connection.execute(_EXPIRE, {"holder": holder})
            rows = await tx.connection.execute(_CLAIM, parameters | {"fingerprints": fingerprints})
            taken = {(row.route, row.key) for row in rows}
            if len(taken) < len(attempts):
                earlier = await _read_earlier(tx, attempts)
            if taken:
                await tx.commit()
        outcomes: list[Row[Any] | Exception | None] = []
        for each in attempts:
            if _primary_key(each) in taken:
                taken.remove(_primary_key(each))  # the first duplicate in a batch gets the key
                outcomes.append(None)
            else:  # no row means that the key was released between the two statements
                outcomes.append(earlier.get(_primary_key(each), RequestInProgress()))
        return outcomes

    async def finish(self, attempt: IdempotentRequest, response: StoredResponse) -> None:
        """Store the response for replay."""
        record = _to_record(attempt, await self._cipher(attempt), response)
        await self._ends.submit(attempt.holder, record)

    async def _store_batch(self, holder: UUID, ended: Sequence[KeyRecord]) -> Sequence[None]:
        await self._write_with_retry(holder, _STORE_RESPONSES, record_arrays(ended))
        return [None] * len(ended)

    async def forget(self, attempt: IdempotentRequest) -> None:
        """Release the key after a server-side failure, so that it can be retried."""
        await self._write_with_retry(
            attempt.holder, _RELEASE, {"route": attempt.route, "key": attempt.key}
        )

    async def _write_with_retry(
        self, holder: UUID, statement: TextClause, values: Mapping[str, object]
    ) -> None:
        loop = asyncio.get_running_loop()
        deadline = loop.time() + _WRITE_TIMEOUT.total_seconds()
        while True:
            try:
                async with self._transaction(holder) as tx:
                    await tx.connection.execute(statement, {"holder": holder, **values})
                    await tx.commit()
                return
            except DatabaseUnavailable:
                if loop.time() >= deadline:
                    raise
            await asyncio.sleep(_RETRY_DELAY.total_seconds())

    async def _replay(self, attempt: IdempotentRequest, earlier: Row[Any]) -> StoredResponse:
        if earlier.fingerprint != attempt.fingerprint:
            raise IdempotencyKeyReused
        if earlier.status is None:
            raise OutcomeUnknown if earlier.stale else RequestInProgress
        document = earlier.body
        is_plain = document.startswith(b"{")  # as the first release stored an operator's
        if not is_plain and (cipher := await self._cipher(attempt)):
            document = cipher.decrypt(
                document, table="idempotency_keys", column="body", row=_row_id(attempt)
            )
        stored = decode_json(document)
        return StoredResponse(
            status=earlier.status, body=base64.b64decode(stored["body"]), headers=stored["headers"]
        )

    async def _cipher(self, attempt: IdempotentRequest) -> TenantCipher | None:
        """Return the tenant's cipher, or for an operator one that lasts as long as its API key."""
        if attempt.tenant_id is not None:
            return await self._ciphers.of(attempt.tenant_id)
        if self._pepper is None:
            return None
        key = hmac.digest(self._pepper.get_secret_value().encode(), b"idempotency_keys", "sha256")
        return TenantCipher(TenantId(attempt.holder), key)

    def _transaction(self, holder: UUID) -> Transaction:
        # An operator has no tenant, so row-level security scopes its keys by the API key's id.
        return Transaction(self._database, TenantId(holder))


async def _read_earlier(
    tx: Transaction, attempts: Sequence[IdempotentRequest]
) -> dict[tuple[str, str], Row[Any]]:
    rows = await tx.connection.execute(_EARLIER, {"holder": tx.tenant_id} | _key_arrays(attempts))
    return {(row.route, row.key): row for row in rows}


def _to_record(
    attempt: IdempotentRequest, cipher: TenantCipher | None, response: StoredResponse
) -> KeyRecord:
    document = encode_json(
        {"headers": dict(response.headers), "body": base64.b64encode(response.body).decode()}
    )
    if cipher:
        document = cipher.encrypt(
            document.decode(), table="idempotency_keys", column="body", row=_row_id(attempt)
        )
    return KeyRecord(attempt, response.status, document)


def _primary_key(attempt: IdempotentRequest) -> tuple[str, str]:
    return attempt.route, attempt.key


def _key_arrays(attempts: Sequence[IdempotentRequest]) -> dict[str, object]:
    return {"routes": [each.route for each in attempts], "keys": [each.key for each in attempts]}


def _row_id(attempt: IdempotentRequest) -> UUID:
    """Derive a UUID from route and key, because the cipher binds ciphertext to a row id."""
    return uuid5(NAMESPACE_URL, f"{attempt.route} {attempt.key}")
