"""Delivery of one outgoing message, and recovery when the outcome of a send is unknown.

The steps are read receipt, typing indicator, claim, send and saving the outcome. Each claim allows
at most one send call, and is granted only when all earlier messages of the conversation are
finished. A message found in ``sending`` belonged to a worker that died or lost its lease: it
becomes ``unknown`` and is never resent without a check.
"""

from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import timedelta
from random import Random
from uuid import UUID

import structlog

from messenger.application.bulkhead import ChannelBulkhead
from messenger.application.metrics import SEND_SECONDS, SENDS
from messenger.application.ports import Channel, Channels, SendRepository
from messenger.application.provider_failures import explain, provider_call
from messenger.domain import (
    MEDIA_NOT_SUPPORTED,
    ClaimOutcome,
    OutgoingMessage,
    Pace,
    SendState,
    SendTimeouts,
    resend_delay,
)
from shared.cache.port import Cache
from shared.channels.errors import (
    SENDS_FAILING,
    AccountProblem,
    NotSent,
    SendHeld,
    SendRefused,
    SendUnknown,
    SessionNotReady,
    reason_of,
)
from shared.health.service_calls import UNWATCHED, ServiceWatch
from shared.kernel.errors import DomainError, Unavailable
from shared.kernel.ids import ChannelId, ConversationId, SendId
from shared.kernel.tasks import Claim
from shared.messaging.port import Postpone
from shared.observability.tracing import call_span

log = structlog.get_logger()

_NOW = timedelta(0)
_BLOCKED_DELAY = timedelta(seconds=1)
_CHECK_DELAY = timedelta(seconds=10)
"""A finished check wakes its notice sooner."""
_MAX_WAIT = timedelta(hours=1)
_DATABASE_RETRY_DELAY = timedelta(seconds=1)
_ACK_INTERVAL = timedelta(milliseconds=500)
_ACK_CHECKS = 6
_MAX_FAILING_CHATS = 3
"""A session has failed once the calls for this many chats in a row have no known outcome."""


class _HistoryUnreadable(Exception):
    """The chat's history cannot show whether a message went out."""


@dataclass(frozen=True, slots=True, kw_only=True)
class SendHandler:
    """Handles ``send`` tasks on ``wa_messages``. The task key is the message id."""

    sends: SendRepository
    channels: Channels
    cache: Cache
    rooms: ChannelBulkhead
    pace: Pace
    windows: SendTimeouts
    monotonic: Callable[[], float]
    sleep: Callable[[float], Awaitable[object]]
    random: Random = field(default_factory=Random)
    watch: ServiceWatch = UNWATCHED
    _failing_chats: dict[ChannelId, set[ConversationId]] = field(default_factory=dict, init=False)

    async def handle(self, claim: Claim) -> None:
        """Advance the message as far as is possible now.

        Raises:
            Postpone: processing continues later.
        """
        send = await self.sends.load(claim.tenant_id, SendId(UUID(claim.key)))
        match send.state if send else None:
            case SendState.PENDING:
                assert send is not None
                with self.rooms.slot(send.channel_id):
                    await self._deliver(claim, send)
            case SendState.SENDING:
                assert send is not None
                await self._mark_unknown(
                    send, send.claim_no, "the messenger that claimed it is gone"
                )
            case SendState.UNKNOWN:
                assert send is not None
                await self._resolve(claim, send)
            case _:
                await self.sends.finish(claim)

    # -- pending messages --

    async def _deliver(self, claim: Claim, send: OutgoingMessage) -> None:
        if send.is_order_notification and send.age > _MAX_WAIT:
            await self.sends.fail_too_old(send)  # no claim reaches the messages behind it

        channel: Channel | None = None
        reserved_id = send.reserved_id
        if not send.doomed:
            try:
                channel = await self.channels.open(send.tenant_id, send.channel_id)
                reserved_id = await self._prepare(send, channel)
            except NotSent as error:
                await self.watch.record(provider_call(send), explain(error))
                await self._postpone(send, error)
        claimed_at = self.monotonic()
        try:
            result = await self.sends.claim(claim, send)
        except Unavailable:
            await self._release_claim(claim, send)
            raise
        if result.outcome == ClaimOutcome.BLOCKED:
            raise Postpone(_BLOCKED_DELAY)
        if result.outcome != ClaimOutcome.CLAIMED:
            await self._not_claimed(send, result.outcome)
            await _leave_chat(send, channel)
            return
        assert result.number is not None
        late = self.monotonic() - claimed_at >= self.windows.claim.total_seconds()
        if late or channel is None:
            await self._not_sent(send, result.number, NotSent("the claim grew old"), _NOW)
            return
        await self._call(claim, result.replacement or send, channel, result.number, reserved_id)
        await _leave_chat(send, channel)

    async def _release_claim(self, claim: Claim, send: OutgoingMessage) -> None:
        """Undo a claim whose commit is uncertain.

        No call follows it, but if it stayed, the message would be treated as possibly sent.
        """
        deadline = self.monotonic() + self.windows.call.total_seconds()
        while True:
            try:
                return await self.sends.take_back(claim, send)
            except Unavailable:
                if self.monotonic() >= deadline:
                    raise
            await self.sleep(_DATABASE_RETRY_DELAY.total_seconds())

    async def _prepare(self, send: OutgoingMessage, channel: Channel) -> str | None:
        """Apply the rate limit, send a read receipt, show typing and reserve a native id."""
        gap = self.pace.gap(self.random, send.capabilities.send_interval)
        wait = await self.sends.take_slot(send, gap)
        if wait > _NOW:
            raise Postpone(wait)
        if send.capabilities.pairing and channel.state not in ("working", "unknown"):
            await channel.ready()
            await self._report_state(send, "working")
        if send.awaits_history or (
            send.is_order_notification and await self.sends.request_check(send)
        ):
            raise Postpone(_CHECK_DELAY)

        may_be_down = send.marks_read and not await _is_answered(channel.mark_read(send))
        if (may_be_down or send.is_order_notification) and not send.capabilities.read_back:
            await channel.ready()  # a send with an unknown outcome could never be repeated

        if not send.is_broadcast or send.capabilities.ban_risk:
            await self._show_typing(send, channel)
        if send.capabilities.may_reorder:
            await self._await_previous(send)
        if send.reserved_id is not None:
            return send.reserved_id
        native_id = await channel.reserve_id(send)
        return await self.sends.save_reserved_id(send, native_id) if native_id else None

    async def _await_previous(self, send: OutgoingMessage) -> None:
        """Wait briefly for the previous message's receipt, so that this one cannot overtake it."""
        current: OutgoingMessage | None = send
        for _ in range(_ACK_CHECKS):
            if current is None or not current.follows_unconfirmed:
                return
            await self.sleep(_ACK_INTERVAL.total_seconds())
            current = await self.sends.load(send.tenant_id, send.id)

    async def _show_typing(self, send: OutgoingMessage, channel: Channel) -> None:
        is_answered = await _is_answered(channel.typing(send, on=True))
        if send.is_order_notification and not is_answered:
            await channel.ready()  # a failing server could not show whether the notice went out

        await self.sleep(self.pace.typing(send.body, self.random).total_seconds())
        with suppress(SendRefused, SendUnknown):
            await channel.typing(send, on=False)

    async def _call(
        self,
        claim: Claim,
        send: OutgoingMessage,
        channel: Channel,
        number: int,
        reserved_id: str | None,
        lost: SendRefused | None = None,
    ) -> None:
        """Send a claimed message. ``lost`` is why it goes without its picture."""
        try:
            span = call_span(f"send {send.channel_kind}", {"ai_platform.send.id": str(send.id)})
            with SEND_SECONDS.labels(send.channel_kind).time(), span:
                native_id = await channel.send(send, reserved_id)
        except SendRefused as error:
            if error.code == MEDIA_NOT_SUPPORTED and send.needs_caption:
                # refused before any call to the provider
                await self._call(claim, replace(send, media=None), channel, number, None, error)
                return
            await self._end(claim, send, number, SendState.FAILED, error=error)
            if isinstance(error, AccountProblem):
                await self._report_state(send, "failed", error)
        except SendHeld as held:
            await self._end(
                claim, send, number, SendState.SENT, native_id=held.native_id, error=held
            )
        except NotSent as error:
            await self.watch.record(provider_call(send), explain(error))
            await self._not_sent(send, number, error, resend_delay(send.age, self.random))
        except SendUnknown as error:
            await self.watch.record(provider_call(send), explain(error))
            await self._count_failing_chat(send)
            await self._mark_unknown(send, number, error.detail)
        else:
            self._failing_chats.pop(send.channel_id, None)
            await self._end(claim, send, number, SendState.SENT, native_id=native_id, error=lost)

    async def _count_failing_chat(self, send: OutgoingMessage) -> None:
        """Report a session whose sends keep failing, whatever its status says."""
        if not send.capabilities.pairing:
            return
        chats = self._failing_chats.setdefault(send.channel_id, set())
        chats.add(send.conversation_id)
        if len(chats) >= _MAX_FAILING_CHATS:
            del self._failing_chats[send.channel_id]
            await self._report_state(send, "failed", SessionNotReady(reason=SENDS_FAILING))

    async def _not_claimed(self, send: OutgoingMessage, outcome: str) -> None:
        """Handle a claim that ended the message or found it held by another worker."""
        if outcome in (SendState.SENDING, SendState.UNKNOWN):
            raise Postpone(_NOW)  # reload its current state
        if outcome in (SendState.CANCELLED, SendState.FAILED):
            self._count(send, outcome)
            log.info("send_not_sent", tenant_id=send.tenant_id, send_id=send.id, outcome=outcome)
        await self._publish_change(send)

    async def _postpone(self, send: OutgoingMessage, error: NotSent) -> None:
        """Postpone a message that was not claimed."""
        await self._note_session(send, error)
        self.channels.forget(send.channel_id)  # the next attempt sees whether it was restarted
        self._count(send, "held")
        raise Postpone(resend_delay(send.age, self.random))

    async def _not_sent(
        self, send: OutgoingMessage, number: int, error: NotSent, delay: timedelta
    ) -> None:
        """Requeue a claimed message that was certainly not sent."""
        await self.sends.put_back(send, number, reason_of(error))
        await self._note_session(send, error)
        self._count(send, "held")
        raise Postpone(error.retry_after or delay)

    # -- messages with an unknown outcome --

    async def _mark_unknown(self, send: OutgoingMessage, number: int, detail: str) -> None:
        """Mark the outcome unknown, and check again once WhatsApp's echo should have arrived."""
        if await self.sends.mark_unknown(send, number, detail):
            self._count(send, SendState.UNKNOWN)
            log.warning("send_unknown", tenant_id=send.tenant_id, send_id=send.id, detail=detail)
            await self._publish_change(send)
        raise Postpone(self.windows.unknown)

    async def _resolve(self, claim: Claim, send: OutgoingMessage) -> None:
        if send.since_claim < self.windows.unknown and not send.is_confirmed:
            raise Postpone(self.windows.unknown - send.since_claim)
        channel = await self._open_if_possible(send)
        native_id = send.echoed_id
        is_absent = False
        if native_id is None:
            with suppress(_HistoryUnreadable):
                native_id = await self._find_in_history(send, channel)
                is_absent = native_id is None
        if native_id is not None:
            await self._end(claim, send, send.claim_no, SendState.SENT, native_id=native_id)
        elif is_absent and send.repeatable:
            if await self.sends.put_back(send, send.claim_no, SendUnknown.code, resend=True):
                self._count(send, "repeated")
                log.warning("send_repeated", tenant_id=send.tenant_id, send_id=send.id)
            raise Postpone(_NOW)
        else:
            await self._end(claim, send, send.claim_no, SendState.FAILED, error=SendUnknown())

    async def _find_in_history(self, send: OutgoingMessage, channel: Channel | None) -> str | None:
        if channel is None or send.claimed_at is None:
            raise _HistoryUnreadable
        taken = await self.sends.other_native_ids(send)
        try:
            return await channel.find(send, send.claimed_at, taken)
        except Unavailable:
            # wait one more timeout: the server may just be restarting
            if send.unknown_for < 2 * self.windows.unknown:
                raise Postpone(2 * self.windows.unknown - send.unknown_for) from None
        except DomainError as error:
            log.info("read_back_refused", tenant_id=send.tenant_id, code=error.code)
        raise _HistoryUnreadable

    async def _open_if_possible(self, send: OutgoingMessage) -> Channel | None:
        try:
            return await self.channels.open(send.tenant_id, send.channel_id)
        except NotSent:
            return None

    # -- shared by all outcomes --

    async def _end(
        self,
        claim: Claim,
        send: OutgoingMessage,
        number: int,
        state: SendState,
        *,
        native_id: str | None = None,
        error: DomainError | None = None,
    ) -> None:
        ended = await self.sends.end(
            claim,
            send,
            number,
            state,
            native_id=native_id,
            error_code=reason_of(error) if error else None,
            error_detail=error.detail if error else None,
        )
        if not ended:
            raise Postpone(_NOW)  # its state has changed, so reload it
        self._count(send, state)
        log.info("send_ended", tenant_id=send.tenant_id, send_id=send.id, state=state.value)
        await self._publish_change(send)
        if state is SendState.SENT and not send.capabilities.simulated:
            await self.watch.clear(provider_call(send))

    async def _note_session(self, send: OutgoingMessage, error: NotSent) -> None:
        if isinstance(error, SessionNotReady):
            state = str(error.data.get("status", "unknown"))
            await self._report_state(send, state, error)

    async def _report_state(
        self, send: OutgoingMessage, state: str, error: DomainError | None = None
    ) -> None:
        problem = error.data.get("reason") if error else None
        if await self.sends.report_state(
            send,
            state,
            problem,
            detail=error.detail if error and problem else None,
            only_templates=send.is_template and isinstance(error, AccountProblem),
        ):
            self.channels.forget(send.channel_id)
            log.warning("channel_state", channel_id=send.channel_id, state=state)

    async def _publish_change(self, send: OutgoingMessage) -> None:
        topic = f"conversation:{send.tenant_id}:{send.conversation_id}"
        await self.cache.publish(topic, b'{"type":"changed"}')

    def _count(self, send: OutgoingMessage, outcome: str) -> None:
        SENDS.labels(send.channel_kind, outcome).inc()


async def _is_answered(call: Awaitable[None]) -> bool:
    """Make a call that may fail, and return whether the provider gave a clear answer."""
    try:
        with suppress(SendRefused):
            await call
    except SendUnknown:
        return False
    return True


async def _leave_chat(send: OutgoingMessage, channel: Channel | None) -> None:
    if channel is not None and send.has_mode:
        await channel.leave_chat(send)
