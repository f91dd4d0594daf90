"""Channel entity: a shop's WhatsApp number, real or simulated, and whether it works."""

from collections.abc import Iterable
from dataclasses import field
from datetime import datetime, timedelta
from enum import StrEnum

from commerce_agent.domain.entities.channels.catch_up import HISTORY_SYNC_TIME, CatchUp
from commerce_agent.domain.entities.channels.errors import (
    BadChannel,
)
from commerce_agent.domain.entities.channels.server_address import (
    parse_base_url,
    parse_session_name,
)
from commerce_agent.domain.entities.channels.session_upkeep import Presence, Restarts
from commerce_agent.domain.entities.channels.settings import ChannelSettings
from commerce_agent.domain.events.tenant_events import (
    ChannelAdded,
    ChannelStateChanged,
)
from commerce_agent.domain.value_objects.customers.phone import Phone
from commerce_agent.domain.value_objects.text import line
from shared.channels.addresses import phone_of
from shared.channels.capabilities import ChannelKind
from shared.channels.errors import SENDS_FAILING
from shared.channels.lockouts import Lockout
from shared.kernel import limits
from shared.kernel.ids import ChannelId, TenantId

PLAYGROUND_SESSION = "playground"
"""The session name of a test channel that a shop got later, for trying its AI."""
_ASSUMED_RESTRICTION = timedelta(days=1)
"""The length of a restriction whose end WhatsApp does not give."""
_RECONNECT_TIME = timedelta(seconds=45)
"""How long an engine may try to reconnect by itself."""


class ChannelState(StrEnum):
    """WAHA session status in lower case. Unrecognized values map to ``unknown``."""

    UNKNOWN = "unknown"
    STARTING = "starting"
    SCAN_QR_CODE = "scan_qr_code"
    PASSKEY_REQUIRED = "passkey_required"
    PASSKEY_CONFIRMATION_REQUIRED = "passkey_confirmation_required"
    WORKING = "working"
    FAILED = "failed"
    STOPPED = "stopped"

    @classmethod
    def _missing_(cls, value: object) -> ChannelState:
        lowered = str(value).lower()
        return next((state for state in cls if state.value == lowered), cls.UNKNOWN)


_BROKEN_STATES = (ChannelState.STARTING, ChannelState.FAILED, ChannelState.STOPPED)


class Channel(ChannelSettings):
    """A WhatsApp number that customers write to, with the state that its provider reports."""

    state: ChannelState = ChannelState.UNKNOWN
    phone: Phone | None = None
    restored_at: datetime | None = None
    """Time of the last backup restore. The old installation may have answered earlier messages."""
    problem: str | None = None
    """The reason for the state ``failed``, if the provider gave one."""
    problem_detail: str | None = None
    """The provider's explanation."""
    problem_until: datetime | None = None
    """When a restriction expires. A restricted WAHA number stays ``working``."""
    only_templates_fail: bool = False
    """True if no reply has shown the problem. Meta can block templates while replies go out."""
    state_as_of: datetime | None = None
    """The time of the last failure or recovery. Older evidence does not change the state."""
    messaging_limit: int | None = None
    """How many customers Meta lets the business write to first in 24 hours, once it is read."""
    unable_to_send_since: datetime | None = None
    """The start of the current outage. The trigger ``track_outage`` follows the state with it."""
    needs_pairing: bool = False
    """True once the session has asked for a phone, until it works. Set by the same trigger."""
    first_linked_at: datetime | None = None
    """When its phone was first linked. ``None`` also if a release before 0.6.0 linked it."""
    lockout: Lockout | None = None
    """Why WhatsApp refuses to connect the session. It ends when the session connects."""
    lockout_until: datetime | None = None
    restarts: Restarts = field(default_factory=Restarts)
    presence: Presence = field(default_factory=Presence)
    catch_up: CatchUp = field(default_factory=CatchUp)

    @classmethod
    def create(
        cls,
        *,
        channel_id: ChannelId,
        tenant_id: TenantId,
        kind: ChannelKind,
        name: str,
        session: str,
        webhook_secret_ciphertext: bytes,
        at: datetime,
        base_url: str | None = None,
        api_key_ciphertext: bytes | None = None,
        is_test: bool = False,
        business_account_id: str | None = None,
        verify_token_ciphertext: bytes | None = None,
    ) -> Channel:
        """Create a channel. The caller generates the id because the secrets are encrypted for it.

        Raises:
            BadChannel: a setting that the kind needs is missing or invalid.
            BadText: the name is invalid.
        """
        if kind is ChannelKind.WAHA and not base_url:
            raise BadChannel("a WAHA channel needs a base_url")
        channel = cls(
            id=channel_id,
            tenant_id=tenant_id,
            kind=kind,
            name=line(name, field="name", max_length=limits.CHANNEL_NAME),
            session=parse_session_name(session),
            webhook_secret_ciphertext=webhook_secret_ciphertext,
            api_key_ciphertext=api_key_ciphertext,
            base_url=parse_base_url(base_url) if base_url else None,
            # A simulated number needs no pairing.
            state=ChannelState.WORKING if kind is ChannelKind.SIMULATOR else ChannelState.UNKNOWN,
            is_test=is_test and kind is ChannelKind.SIMULATOR,
            business_account_id=business_account_id,
            verify_token_ciphertext=verify_token_ciphertext,
        )
        channel._check_account()
        channel._record(
            ChannelAdded(
                tenant_id=tenant_id, occurred_at=at, channel_id=channel_id, kind=kind.value
            )
        )
        return channel

    @property
    def awaits_first_link(self) -> bool:
        """True if it needs a phone and has never had one."""
        was_linked = self.first_linked_at or self.phone or self.state is ChannelState.WORKING
        return self.capabilities.pairing and not was_linked

    @property
    def history_copied_at(self) -> datetime | None:
        """The time by which its phone has copied its chats to the server, once it is linked."""
        return self.first_linked_at and self.first_linked_at + HISTORY_SYNC_TIME

    def may_history_grow(self, at: datetime) -> bool:
        """Check whether the phone may still be copying its chats to the server."""
        copied_at = self.history_copied_at
        return self.awaits_first_link if copied_at is None else at < copied_at

    @property
    def is_catching_up(self) -> bool:
        """True if messages reach it again, but some that it missed may be yet to come."""
        is_cut_off = self.capabilities.pairing and self.unable_to_send_since is not None
        return self.catch_up.heard_until is not None and not is_cut_off

    def is_own(self, addresses: Iterable[str]) -> bool:
        """Check whether a chat with these addresses is the number's chat with itself."""
        return self.phone is not None and self.phone in map(phone_of, addresses)

    def record_shutdown(self, *, is_stopped: bool, at: datetime) -> None:
        """Note that nothing is left to do about the session of an unused number."""
        self.shutdown.finish(at)
        if is_stopped:
            self.presence.end()
            self.report_state(ChannelState.STOPPED, at=at)

    def fail(
        self,
        problem: str,
        *,
        as_of: datetime,
        at: datetime,
        detail: str | None = None,
        until: datetime | None = None,
        only_templates: bool = False,
    ) -> None:
        """Start an outage, or add to what is known about the current one."""
        is_new = self.state is not ChannelState.FAILED
        self.only_templates_fail = only_templates and (is_new or self.only_templates_fail)
        self.problem_until = until or (None if is_new else self.problem_until)
        self.problem_detail = detail
        self.state_as_of = max(as_of, self.state_as_of or as_of)
        self.report_state(ChannelState.FAILED, at=at, problem=problem)

    def recover(self, *, as_of: datetime, at: datetime) -> None:
        """Record that the number worked at ``as_of``, unless it has failed since."""
        if self.state is ChannelState.FAILED:
            if self.state_as_of is not None and as_of < self.state_as_of:
                return
            self.state_as_of = as_of
        self.problem_detail = None
        self.problem_until = None
        self.only_templates_fail = False
        self.report_state(ChannelState.WORKING, at=at)

    def report_restriction(self, *, is_active: bool, until: datetime | None, at: datetime) -> None:
        """Store a limit on writing to new contacts, or its end. Replies still go out."""
        self.problem_until = (until or at + _ASSUMED_RESTRICTION) if is_active else None

    def report_lockout(self, lockout: Lockout | None, until: datetime | None = None) -> None:
        self.lockout = lockout
        self.lockout_until = until

    def is_restricted(self, at: datetime) -> bool:
        """Check for a restriction that has not expired."""
        return self.problem_until is not None and at < self.problem_until

    def has_recovered_since(self, moment: datetime) -> bool:
        is_later = self.state_as_of is not None and self.state_as_of > moment
        return is_later and self.state is ChannelState.WORKING

    def state_for(self, status: str) -> ChannelState:
        """Translate WAHA's status. A missing session has failed, unless it was never started."""
        was_started = self.phone is not None or self.state is not ChannelState.UNKNOWN
        return ChannelState.FAILED if status == "missing" and was_started else ChannelState(status)

    def observe(self, status: str, *, at: datetime, phone: Phone | None = None) -> None:
        """Store the status that WAHA gave when it was asked.

        An engine reports every brief reconnection as ``starting``, so that state is an outage only
        if a check meets it.
        """
        state = self.state_for(status)
        if state not in _BROKEN_STATES or (self.lockout_until and self.lockout_until <= at):
            self.report_lockout(None)
        if state is ChannelState.WORKING and self.problem == SENDS_FAILING:
            return
        self.report_state(state, at=at, phone=phone)
        if state is ChannelState.STARTING and self.phone is not None:
            self.unable_to_send_since = self.unable_to_send_since or at

    def needs_restart(self, at: datetime) -> bool:
        """Check for an outage that neither ends by itself nor waits for a person."""
        if self.problem == SENDS_FAILING:
            return True
        if self.unable_to_send_since is None or self.needs_pairing:
            return False
        if self.lockout_until is not None:
            return False
        is_broken = self.state in _BROKEN_STATES
        return is_broken and at - self.unable_to_send_since >= _RECONNECT_TIME

    def record_restart(self, at: datetime) -> None:
        """Count a restart of the session. Messages may be tried again after it."""
        self.restarts.record(at)
        self.problem = None

    def report_state(
        self,
        state: ChannelState,
        *,
        at: datetime,
        phone: Phone | None = None,
        problem: str | None = None,
    ) -> None:
        """Store the state that the provider reported and, if given, the number's ``phone``."""
        self.problem = problem
        if self.awaits_first_link and (phone or state is ChannelState.WORKING):
            self.first_linked_at = at
        if phone is not None:
            if self.phone not in (None, phone):
                self._forget_former_phone(at)
            self.phone = phone
        if state is not self.state:
            self.state = state
            self._record(
                ChannelStateChanged(
                    tenant_id=self.tenant_id, occurred_at=at, channel_id=self.id, state=state.value
                )
            )

    def _forget_former_phone(self, at: datetime) -> None:
        """Start over for another number, which has its own restriction, texts and contacts."""
        self.problem_until = None
        self.greeting_text = None
        self.away_text = None
        if self.first_linked_at is not None:
            self.first_linked_at = at
        if self.ai_mode is not None and self.capabilities.pairing:
            self.set_ai_mode(None, awaits_private_contacts=True, at=at)

    def record_number(self, phone: Phone | None) -> None:
        """Take the number that the provider reports, if it names one."""
        self.phone = phone or self.phone

    def record_messaging_limit(self, limit: int | None) -> None:
        self.messaging_limit = limit

    def record_obstacle(self, obstacle: str | None) -> None:
        """Note what keeps the session from working; ``None`` if nothing does."""
        self.problem_detail = obstacle


def was_made_by_setup(channels: Iterable[Channel]) -> bool:
    """Check whether a shop with these channels was made through the set-up link."""
    return any(channel.is_test and channel.session != PLAYGROUND_SESSION for channel in channels)
