"""SQL storage for turns and their journals."""

from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Any, Final

from sqlalchemy import BigInteger, Text, func, insert, select, update
from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.dialects.postgresql import UUID as PG_UUID

from commerce_agent.application.ports.turns.shop_agent import (
    AnyHandle,
    JournalStep,
    ModelResponseStep,
    ToolResultStep,
)
from commerce_agent.application.ports.turns.store import JournalEntry, OpenTurn, TurnOutcome
from commerce_agent.domain.entities.conversations.ownership import HandOver
from commerce_agent.domain.repositories.conversation_repository import Lease
from commerce_agent.domain.value_objects.ids import ReplyId, TurnId
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.tables import turn_steps, turns
from commerce_agent.infrastructure.persistence.turns.journal_codec import (
    from_json,
    kind_of,
    to_json,
)
from llm_worker.infrastructure.persistence.llm_usage import add_usage_sql
from shared.kernel.ids import ConversationId, TenantId, new_id
from shared.persistence.database import Database
from shared.persistence.driver.prepared import Prepared
from shared.persistence.driver.single_statement import SingleStatement

MAX_HANDLES: Final = 1000
"""Product and order codes stored per conversation. Older ones can no longer be referred to."""

_STEPS = """
    INSERT INTO turn_steps (tenant_id, turn_id, step, call, kind, name, body, result, lease_epoch,
                            milliseconds)
    SELECT :tenant, :turn, s.step, s.call, s.kind, s.name, s.body, s.result, :epoch, s.milliseconds
    FROM {held}jsonb_to_recordset(:steps) AS s (
        step integer, call integer, kind text, name text, body jsonb, result text,
        milliseconds integer)
"""
_MERGED_HANDLES = """(
    SELECT coalesce(jsonb_agg(each ORDER BY place), '[]') FROM (
        SELECT each, place
        FROM jsonb_array_elements(handles || :shown) WITH ORDINALITY AS every (each, place)
        WHERE place <= jsonb_array_length(handles)
           OR NOT handles @> jsonb_build_array(jsonb_build_object('code', each -> 'code'))
        ORDER BY place DESC LIMIT :max_rows) AS kept
)"""
_LOCK_CONVERSATION = """
    SELECT id FROM conversations
    WHERE tenant_id = :tenant AND id = :conversation AND lease_epoch = :epoch FOR NO KEY UPDATE
"""
_UPDATE_CONVERSATION = f"""
    UPDATE conversations SET state = coalesce(:state, state), handles = {_MERGED_HANDLES}
    WHERE tenant_id = :tenant AND id = :conversation AND lease_epoch = :epoch RETURNING id
"""  # noqa: S608 - constants
_ADD_TURN_USAGE = """
    UPDATE turns SET model = coalesce(nullif(:author, ''), model),
                     tokens_in = tokens_in + :tokens_in, tokens_out = tokens_out + :tokens_out
    FROM held WHERE turns.tenant_id = :tenant AND turns.id = :turn
"""
_ADD_DAILY_USAGE = add_usage_sql(
    "SELECT CAST(:tenant AS uuid) AS tenant_id, :tokens_in + :tokens_out AS tokens,"
    " :cost_nanos AS cost_nanos, 1 AS calls, :platform_cost_nanos AS platform_cost_nanos,"
    " :unpriced_calls AS unpriced_calls FROM held WHERE :model <> ''",
    "platform_cost_nanos",
    "unpriced_calls",
)
"""Synthetic steps have no model and do not count as calls."""
_INSERT_TURN = """
    INSERT INTO turns (tenant_id, id, conversation_id, llm_config_name)
    VALUES (:tenant, :turn, :conversation, :llm_config_name)
"""


_TYPES: Final[dict[str, Any]] = {
    "tenant": PG_UUID,
    "turn": PG_UUID,
    "epoch": BigInteger,
    "model": Text,
    "author": Text,
    "tokens_in": BigInteger,
    "tokens_out": BigInteger,
    "cost_nanos": BigInteger,
    "platform_cost_nanos": BigInteger,
    "unpriced_calls": BigInteger,
    "steps": JSONB,
    "shown": JSONB,
}


def _types_in(sql: str) -> dict[str, Any]:
    """Return the types of the parameters that PostgreSQL cannot infer."""
    return {name: kind for name, kind in _TYPES.items() if f":{name}" in sql}


def _statement(sql: str) -> Prepared:
    return Prepared(sql, **_types_in(sql))


def _fenced_step(held: str, *effects: str) -> SingleStatement:
    """Prepare the statement that stores a step if ``held`` finds and locks the conversation.

    ``held`` checks the lease epoch, and a row that changed during the wait is checked again.
    """
    stored = f"stored AS ({_STEPS.format(held='held, ')} RETURNING step)"
    parts = ", ".join((f"held AS ({held})", *effects, stored))
    types = {name: kind for name, kind in _types_in(parts).items() if name != "tenant"}
    return SingleStatement(parts, "TABLE stored", **types)


_BEGIN = _statement(f"WITH begun AS ({_INSERT_TURN}) {_STEPS.format(held='')}")
_APPEND = _statement(_STEPS.format(held=""))
_STORE_STEP = _fenced_step(_LOCK_CONVERSATION)
_STORE_MODEL_STEP = _fenced_step(
    _LOCK_CONVERSATION, f"turn AS ({_ADD_TURN_USAGE})", f"day AS ({_ADD_DAILY_USAGE})"
)
_STORE_TOOL_STEP = _fenced_step(_UPDATE_CONVERSATION)
_ADD_HANDLES = _statement(
    f"UPDATE conversations SET handles = {_MERGED_HANDLES}"  # noqa: S608 - constants
    " WHERE tenant_id = :tenant AND id = :conversation"
)
_END = Prepared(
    """
    UPDATE turns SET state = 'ended', outcome = :outcome, reply_id = :reply, reason = :reason,
                     summary = :summary, prompt_version = :prompt_version, ended_at = platform_now()
    WHERE tenant_id = :tenant AND id = :turn
    """
)
_END_OPEN = Prepared(
    """
    UPDATE turns SET state = 'ended', outcome = :outcome, ended_at = platform_now()
    WHERE tenant_id = :tenant AND conversation_id = :conversation AND state = 'open'
    """
)


class SqlTurnStore(TenantStore):
    """SQL implementation of `TurnStore`."""

    async def begin(
        self,
        conversation_id: ConversationId,
        *,
        llm_config_name: str,
        entries: Sequence[JournalEntry],
        lease_epoch: int,
    ) -> OpenTurn:
        turn_id = TurnId(new_id())
        await self._fetch(
            _BEGIN,
            turn=turn_id,
            conversation=conversation_id,
            llm_config_name=llm_config_name,
            epoch=lease_epoch,
            steps=[_step(entry) for entry in entries],
        )
        return OpenTurn(id=turn_id, discards=0)

    async def entries(self, turn_id: TurnId) -> list[JournalEntry]:
        rows = await self._connection.execute(
            select(turn_steps)
            .where(turn_steps.c.tenant_id == self._tenant_id, turn_steps.c.turn_id == turn_id)
            .order_by(turn_steps.c.step, turn_steps.c.call)
        )
        return [
            JournalEntry(step=row.step, call=row.call, body=from_json(row.kind, row.body))
            for row in rows
        ]

    async def append(
        self, turn_id: TurnId, entries: Sequence[JournalEntry], *, lease_epoch: int
    ) -> None:
        steps = [_step(entry) for entry in entries]
        await self._fetch(_APPEND, turn=turn_id, steps=steps, epoch=lease_epoch)

    async def find_result(self, turn_id: TurnId, *, step: int, call: int) -> ToolResultStep | None:
        found = await self._connection.execute(
            select(turn_steps.c.kind, turn_steps.c.body).filter_by(
                tenant_id=self._tenant_id, turn_id=turn_id, step=step, call=call
            )
        )
        row = found.one_or_none()
        step_done = None if row is None else from_json(row.kind, row.body)
        return step_done if isinstance(step_done, ToolResultStep) else None

    async def has_new_facts(
        self, conversation_id: ConversationId, *, since: datetime, within: timedelta
    ) -> bool:
        known = turn_steps.c.body["known"]
        new_facts = (
            select(func.count())
            .select_from(turns.join(turn_steps))
            .where(turns.c.tenant_id == self._tenant_id, turns.c.conversation_id == conversation_id)
            .where(turns.c.started_at > since - within, known.astext != "{}")
            .group_by(known)
            .having(func.min(turns.c.started_at) >= since)
        )
        return bool(await self._connection.scalar(select(new_facts.exists())))

    async def count_discard(self, turn_id: TurnId) -> None:
        await self._update_rows(turns, {"id": turn_id}, discards=turns.c.discards + 1)

    async def end(
        self,
        turn_id: TurnId,
        outcome: TurnOutcome,
        *,
        reply_id: ReplyId | None = None,
        prompt_version: str | None = None,
        reason: str | None = None,
        summary: str | None = None,
    ) -> None:
        values = {
            "tenant": self._tenant_id,
            "turn": turn_id,
            "outcome": outcome.value,
            "reply": reply_id,
            "prompt_version": prompt_version,
            "reason": reason,
            "summary": summary,
        }
        await _END.defer(self._connection, values)

    async def hand_over(self, chat: ConversationId, cause: HandOver, reply_id: ReplyId) -> None:
        own = {"tenant_id": self._tenant_id, "conversation_id": chat}
        end = {"state": "ended", "outcome": TurnOutcome.HANDED_OVER.value, "reply_id": reply_id}
        row = end | {
            "reason": cause.reason,
            "summary": cause.summary,
            "ended_at": func.platform_now(),
        }
        open_turn = update(turns).filter_by(**own, state="open")
        if not (await self._connection.execute(open_turn.values(row))).rowcount:
            await self._connection.execute(insert(turns).values(id=new_id(), **own, **row))

    async def end_open(self, conversation_id: ConversationId, outcome: TurnOutcome) -> None:
        await self._fetch(_END_OPEN, conversation=conversation_id, outcome=outcome.value)

    async def show(self, conversation_id: ConversationId, handles: Sequence[AnyHandle]) -> None:
        if handles:
            await self._fetch(_ADD_HANDLES, conversation=conversation_id, **_handle_params(handles))


async def commit_step(
    database: Database, tenant_id: TenantId, turn_id: TurnId, entry: JournalEntry, lease: Lease
) -> bool:
    """Do what `UnitOfWork.commit_step` says, in one round trip."""
    statement, values = _storing(turn_id, entry, lease)
    return bool(await statement.commit(database, tenant_id, values))


def _storing(
    turn_id: TurnId, entry: JournalEntry, lease: Lease
) -> tuple[SingleStatement, dict[str, Any]]:
    """Choose the statement that stores a step with its side effects, and its parameters."""
    step = entry.body
    values = {
        "conversation": lease.conversation_id,
        "turn": turn_id,
        "epoch": lease.epoch,
        "steps": [_step(entry)],
    }
    if isinstance(step, ModelResponseStep):
        costs = ("cost_nanos", "platform_cost_nanos", "unpriced_calls")
        used = ("model", "tokens_in", "tokens_out", *costs)
        author = {"author": "" if step.is_check else step.model}
        return _STORE_MODEL_STEP, values | {name: getattr(step, name) for name in used} | author
    if isinstance(step, ToolResultStep) and (step.state or step.handles):
        state = step.state.value if step.state else None
        return _STORE_TOOL_STEP, values | {"state": state} | _handle_params(step.handles)
    return _STORE_STEP, values


def _handle_params(handles: Sequence[AnyHandle]) -> dict[str, Any]:
    return {"shown": handles, "max_rows": MAX_HANDLES}


def _step(entry: JournalEntry) -> dict[str, Any]:
    step = entry.body
    return {
        "step": entry.step,
        "call": entry.call,
        "kind": kind_of(step),
        "name": _name(step),
        "body": to_json(step),
        "result": step.result if isinstance(step, ToolResultStep) else None,
        "milliseconds": step.milliseconds if isinstance(step, ModelResponseStep) else None,
    }


def _name(step: JournalStep) -> str | None:
    if isinstance(step, ToolResultStep):
        return step.request.name
    return step.model or None if isinstance(step, ModelResponseStep) else None
