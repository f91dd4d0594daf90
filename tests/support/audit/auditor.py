"""Looks at what a run has left: the database, the ledgers of the fakes, the logs.

    auditor = Auditor(database, wahas=[waha], llms=[llm], logs=lambda: stack.logs)
    auditor.accepted(shop.id, webhook.body)      # answered 2xx
    auditor.canary(shop.id, "kenari")            # must never show up at another tenant's
    await auditor.assert_clean()                 # waits until all is done, then looks

Each call looks only at the tenants whose rows or calls have changed since the last one. The rules
over the database are the product's own (`ai_platform.audit`); here stand those that need to know
what went in and what came out:

- `webhook-lost`: Every webhook that got a 2xx is in the inbox, under its tenant.
- `waha-call-unknown`: Only committed messages are sent to WAHA.
- `send-called-twice`: A message is sent by at most one call that may have succeeded; a repeated
  notification by at most two.
- `send-called-out-of-order`, `send-called-early`: Send calls are made in commit order, one at a
  time.
- `send-called-unclaimed`: No send call precedes its claim.
- `send-sent-by-nobody`: Every message marked as sent has a call to WAHA.
- `callback-call-unknown`, `callback-call-unwritten`: A receiver gets only committed callbacks, and
  no more calls than recorded attempts.
- `callback-said-otherwise`, `callback-called-early`: A callback has the job's own status, and
  arrives after the job finished.
- `callback-taken-by-nobody`: Every delivery marked as delivered was received.
- `llm-use-of-another-day`: Model usage counts on the day it occurred, in the shop's time zone.
- `waha-to-no-person`: No WAHA call targets a chat that is not with a person.
- `canary-in-row`, `canary-in-prompt`, `canary-in-reply`, `canary-in-log`: A marker word of one
  tenant appears in no other tenant's rows (any text, JSON or binary column), prompts or replies,
  and in no log.
- `secret-in-prompt`, `secret-in-log`: No prompt or log contains a key or secret.
- `text-in-log`, `phone-in-log`: No log contains a message text or a customer's phone number.
"""

from collections import defaultdict
from collections.abc import AsyncIterator, Callable, Collection, Iterator, Sequence
from contextlib import asynccontextmanager, suppress
from dataclasses import replace
from hashlib import sha256
from uuid import UUID

import asyncpg

from ai_platform.audit.audit import audit_database
from ai_platform.audit.rules import Bounds, Violation
from tests.support.audit.audit_ledgers import ReceiverLedger, WahaLedger, prompt_text
from tests.support.audit.audit_texts import LogBook, Tables
from tests.support.fakes.fake_llm import FakeLlm
from tests.support.fakes.fake_waha import FakeWaha
from tests.support.fakes.receiver import Receiver
from tests.support.servers.postgres import TestDatabase
from tests.support.waiting import until

_WITH_OPEN_WORK = """
    SELECT tenant_id FROM queue_messages
    UNION SELECT tenant_id FROM inbox_events WHERE state = 'received'
    UNION SELECT tenant_id FROM sends WHERE state IN ('pending', 'sending', 'unknown')
    """
_LOST = """
    SELECT DISTINCT g.tenant_id, g.body_sha256
    FROM unnest($1::uuid[], $2::bytea[]) AS g(tenant_id, body_sha256)
    WHERE NOT EXISTS (SELECT FROM inbox_events i WHERE i.tenant_id = g.tenant_id
                      AND i.body_sha256 = g.body_sha256)
    """
_DAYS = """
    WITH calls AS (
        SELECT a.tenant_id, least(a.started_at, j.updated_at) AS began,
               greatest(a.started_at, j.updated_at) AS kept,
               a.tokens_in + a.tokens_out AS tokens, a.cost_nanos AS cost
        FROM job_attempts a JOIN jobs j ON j.tenant_id = a.tenant_id AND j.id = a.job_id
        UNION ALL
        SELECT tenant_id, created_at, created_at, coalesce((body->>'tokens_in')::bigint, 0)
               + coalesce((body->>'tokens_out')::bigint, 0),
               coalesce((body->>'cost_nanos')::bigint, 0)
        FROM turn_steps WHERE kind = 'model'
    ), used AS (
        SELECT c.*, CAST(c.began AT TIME ZONE t.timezone AS date) AS first,
               CAST(c.kept AT TIME ZONE t.timezone AS date) AS last
        FROM calls c JOIN tenants t ON t.id = c.tenant_id WHERE t.id = ANY($1)
    )
    SELECT u.tenant_id, u.day, u.tokens, u.cost_nanos FROM llm_usage u,
    LATERAL (SELECT coalesce(sum(tokens), 0) AS tokens, coalesce(sum(cost), 0) AS cost,
                    coalesce(sum(tokens) FILTER (WHERE first = last), 0) AS sure_tokens,
                    coalesce(sum(cost) FILTER (WHERE first = last), 0) AS sure_cost
             FROM used WHERE tenant_id = u.tenant_id AND u.day BETWEEN first AND last) d
    WHERE u.tenant_id = ANY($1)
      AND (u.tokens - u.other_tokens NOT BETWEEN d.sure_tokens AND d.tokens
           OR u.cost_nanos - u.other_cost_nanos NOT BETWEEN d.sure_cost AND d.cost)
    """
"""A job that began before midnight counts when its run has ended."""
_KEEP_PLANS = "SET plan_cache_mode = force_generic_plan"


@asynccontextmanager
async def audit_connection(database: TestDatabase) -> AsyncIterator[asyncpg.Connection]:
    """A connection that plans each rule once: on few rows, planning is most of an audit."""
    async with database.admin() as connection:
        await connection.execute(_KEEP_PLANS)
        yield connection


class Auditor:
    """The instrument that every end-to-end, fault and load run ends with."""

    def __init__(
        self,
        database: TestDatabase,
        *,
        wahas: Sequence[FakeWaha] = (),
        llms: Sequence[FakeLlm] = (),
        receivers: Sequence[Receiver] = (),
        logs: Callable[[], str] | None = None,
        bounds: Bounds | None = None,
    ) -> None:
        self.bounds = bounds or Bounds()
        self._database = database
        self._wahas: list[FakeWaha] = []
        self._llms: list[FakeLlm] = []
        self._receivers = receivers
        self._logs = logs
        self._accepted: set[tuple[UUID, bytes]] = set()
        self._canaries: dict[UUID, set[str]] = defaultdict(set)
        self._secrets: set[str] = set()
        self._has_new_strings = False
        self._tables: Tables | None = None
        self._prints: dict[UUID, str] = {}
        self._seen: dict[object, int] = defaultdict(int)
        """How much of each ledger was looked at before."""
        self._log_book = LogBook()
        for waha in wahas:
            self.watch(waha=waha)
        for llm in llms:
            self.watch(llm=llm)

    def watch(self, *, waha: FakeWaha | None = None, llm: FakeLlm | None = None) -> None:
        """Look at this server's ledger too."""
        if waha is not None and waha not in self._wahas:
            self._wahas.append(waha)
            self.secret(waha.api_key)
        if llm is not None and llm not in self._llms:
            self._llms.append(llm)

    def accepted(self, tenant_id: UUID, body: bytes) -> None:
        """A webhook was answered 2xx."""
        self._accepted.add((tenant_id, sha256(body).digest()))

    def canary(self, tenant_id: UUID, *values: str) -> None:
        """Strings that must never show up at another tenant's. A prompt belongs to nobody by
        itself: give each tenant a canary that its own prompts hold, such as its name."""
        self._canaries[tenant_id].update(values)
        self._has_new_strings = True

    def secret(self, *values: str) -> None:
        """Strings that must never be logged, or be in a prompt."""
        self._secrets.update(values)
        self._has_new_strings = True

    async def fault_ended(self) -> None:
        """Time before now counts against no bound."""
        now = await self._database.fetchval("SELECT platform_now()")
        self.bounds = replace(self.bounds, faults_until=now)

    async def is_at_rest(self) -> bool:
        """Whether nobody has any work left."""
        return not await self._database.fetch(_WITH_OPEN_WORK)

    async def assert_clean(self, *, settled: bool = True) -> None:
        """Nothing is broken. With ``settled`` what is under way first gets its time to end, and
        nothing may be left open then."""
        earlier = await self._database.fetchval("SELECT ARRAY(SELECT id FROM queue_messages)")
        if settled:
            await self._come_to_rest()
        found = await self.violations(settled=settled)
        if settled:
            found = await self._without_passing(found, earlier)
        assert not found, f"{len(found)} violations:\n" + "\n".join(map(str, found))

    async def _without_passing(self, found: list[Violation], earlier) -> list[Violation]:
        """Drop work that a sweep planned during the audit, if it ends in its time.

        A new repair need not end: its number's fake WAHA may have closed with an earlier test.
        """
        if not any(each.rule == "queue-row-open" for each in found):
            return found
        await self._come_to_rest()
        rows = await self._database.fetch(
            "SELECT id FROM queue_messages WHERE kind <> 'channel.repair' OR id = ANY($1)", earlier
        )
        left = {f"queue:{row['id']}" for row in rows}
        return [each for each in found if each.rule != "queue-row-open" or left & set(each.ids)]

    async def _come_to_rest(self) -> None:
        is_idle = f"SELECT NOT EXISTS ({_WITH_OPEN_WORK})"
        async with self._database.admin() as connection:
            with suppress(TimeoutError):  # the audit names what is still open
                await until(
                    lambda: connection.fetchval(is_idle), seconds=self.bounds.late.total_seconds()
                )

    async def violations(self, *, settled: bool = True) -> list[Violation]:
        """What breaks a promise, of the tenants touched since the last call."""
        async with audit_connection(self._database) as connection:
            touched = await self._touched(connection)
            found = await self._lost(connection)
            found += await audit_database(
                connection, tenants=touched, settled=settled, bounds=self.bounds
            )
            found += await self._other_days(connection, touched)
            everybody = set(self._prints) | touched
            found += await self._strangers(
                connection, everybody if self._has_new_strings else touched
            )
            for waha in self._wahas:
                ledger = await WahaLedger.read(connection, waha, touched)
                found += ledger.violations()
                found += self._in_replies(waha, ledger)
            for receiver in self._receivers:
                found += (await ReceiverLedger.read(connection, receiver)).violations()
            await self._log_book.learn(connection, touched)
        found += self._in_prompts()
        if self._logs is not None:
            found += self._log_book.look(self._logs(), self._secrets, self._canaries)
        self._has_new_strings = False
        return found

    async def _touched(self, connection: asyncpg.Connection) -> set[UUID]:
        """Tenants with other rows than last time, with open work, or with new calls at WAHA."""
        self._tables = self._tables or await Tables.read(connection)
        rows = await connection.fetch(self._tables.fingerprints)
        prints = {row["tenant_id"]: row["print"] for row in rows}
        touched = {tenant for tenant in prints if prints[tenant] != self._prints.get(tenant)}
        self._prints = prints
        touched |= {row["tenant_id"] for row in await connection.fetch(_WITH_OPEN_WORK)}
        for waha in self._wahas:
            fresh = waha.calls[self._seen[waha] :]
            self._seen[waha] = len(waha.calls)
            sessions = {str(call.json.get("session")) for call in fresh}
            touched |= set((await self._sessions(connection, waha, sessions)).values())
        return touched

    @staticmethod
    async def _sessions(
        connection: asyncpg.Connection, waha: FakeWaha, sessions: Collection[str]
    ) -> dict[str, UUID]:
        rows = await connection.fetch(
            "SELECT session, tenant_id FROM channels WHERE session = ANY($1) AND base_url ~ $2",
            list(sessions),
            waha.address_pattern,
        )
        return {row["session"]: row["tenant_id"] for row in rows}

    async def _lost(self, connection: asyncpg.Connection) -> list[Violation]:
        """Webhooks that were answered 2xx and are not in the inbox."""
        for waha in self._wahas:
            echoed = [hook for hook, status in waha.echoes if 200 <= status < 300]
            named = {hook.json["session"] for hook in echoed}
            sessions = await self._sessions(connection, waha, named)
            for hook in echoed:
                if tenant := sessions.get(hook.json["session"]):
                    self.accepted(tenant, hook.body)
        pairs = list(self._accepted)
        self._accepted.clear()
        rows = await connection.fetch(
            _LOST, [tenant for tenant, _ in pairs], [digest for _, digest in pairs]
        )
        return [
            Violation(
                rule="webhook-lost",
                tenant_id=row["tenant_id"],
                ids=(f"sha256:{row['body_sha256'].hex()}",),
                detail="answered 2xx and not in the inbox",
            )
            for row in rows
        ]

    @staticmethod
    async def _other_days(
        connection: asyncpg.Connection, tenants: Collection[UUID]
    ) -> list[Violation]:
        """Days that count what was used on others. Only a test knows that no shop has moved to
        another time zone since."""
        return [
            Violation(
                rule="llm-use-of-another-day",
                tenant_id=row["tenant_id"],
                ids=(f"day:{row['day']}",),
                detail=f"counts {row['tokens']} tokens and {row['cost_nanos']} billionths, which"
                " its calls did not use",
            )
            for row in await connection.fetch(_DAYS, tenants)
        ]

    async def _strangers(
        self, connection: asyncpg.Connection, tenants: Collection[UUID]
    ) -> list[Violation]:
        assert self._tables is not None
        return await self._tables.strangers(connection, self._canaries, tenants)

    def _in_replies(self, waha: FakeWaha, ledger: WahaLedger) -> Iterator[Violation]:
        for call in waha.calls:
            tenant = ledger.tenants.get(str(call.json.get("session")))
            if tenant is None:
                continue
            for owner in self._owners(str(call.json.get("text") or call.json.get("caption") or "")):
                if owner != tenant:
                    yield Violation(
                        rule="canary-in-reply",
                        tenant_id=tenant,
                        ids=(f"waha-call:{call.index}",),
                        detail=f"says what is tenant {owner}'s",
                    )

    def _in_prompts(self) -> Iterator[Violation]:
        for llm in self._llms:
            begin = 0 if self._has_new_strings else self._seen[llm]
            self._seen[llm] = len(llm.requests)
            for index, request in enumerate(llm.requests[begin:], begin):
                text = prompt_text(request)
                owners = self._owners(text)
                if len(owners) > 1:
                    yield Violation(
                        rule="canary-in-prompt",
                        tenant_id=owners[0],
                        ids=(f"llm-request:{index}",),
                        detail=f"holds what is tenant {owners[1]}'s",
                    )
                if any(secret in text for secret in self._secrets):
                    yield Violation(
                        rule="secret-in-prompt",
                        tenant_id=owners[0] if owners else None,
                        ids=(f"llm-request:{index}",),
                        detail="holds a secret",
                    )

    def _owners(self, text: str) -> list[UUID]:
        """Whose canaries a text holds."""
        return [
            tenant
            for tenant, values in self._canaries.items()
            if any(value in text for value in values)
        ]
