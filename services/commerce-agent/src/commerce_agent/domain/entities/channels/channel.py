"""Channel entity: a shop's WhatsApp number, real or simulated."""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from enum import StrEnum
from ipaddress import ip_address
from urllib.parse import urlsplit

from commerce_agent.domain.events.tenant_events import (
    ChannelAdded,
    ChannelSecretRotated,
    ChannelStateChanged,
    ChannelUpdated,
)
from commerce_agent.domain.value_objects.ai_mode import AiMode
from commerce_agent.domain.value_objects.customers.phone import Phone
from commerce_agent.domain.value_objects.text import line, paragraph
from shared.channels.addresses import phone_of
from shared.channels.capabilities import Capabilities, capabilities_of
from shared.channels.capabilities import ChannelKind as ChannelKind
from shared.channels.errors import SENDS_FAILING
from shared.channels.lockouts import Lockout
from shared.kernel import limits
from shared.kernel.errors import Conflict, Detail, Invalid, NotFound
from shared.kernel.events import Aggregate
from shared.kernel.ids import ChannelId, TenantId

PLAYGROUND_SESSION = "playground"
"""The session name of a test channel that a shop got later, for trying its AI."""
_ASSUMED_RESTRICTION = timedelta(days=1)
"""The length of a restriction whose end WhatsApp does not give."""
_RECONNECT_TIME = timedelta(seconds=45)
"""How long an engine may try to reconnect by itself."""
_FIRST_RESTART_DELAY = timedelta(minutes=2)
_MAX_RESTART_DELAY = timedelta(minutes=30)
_PRESENCE_RETRY_DELAY = timedelta(minutes=30)
_BACKOFF_RESET = timedelta(hours=1)
_HISTORY_SYNC_TIME = timedelta(minutes=10)
"""The time allowed for a newly linked phone to copy its chats. WhatsApp does not signal the end."""
_HISTORY_QUIET_TIME = timedelta(minutes=2)
"""A history that has grown counts as complete once it has not changed for this long."""
_LATE_ARRIVAL_TIME = timedelta(hours=1)
"""How long after a reconnection a missed message is still expected, at most."""


class ChannelNotFound(NotFound):
    code = "channel_not_found"
    message = "There is no such channel."


class NumberDeleted(Conflict):
    code = "number_deleted"
    message = "The number of this chat was deleted, so nothing can be sent from it."


class ChannelNameTaken(Conflict):
    code = "channel_name_taken"
    message = "Another channel of this shop has this name."


class BadChannel(Invalid):
    code = "bad_channel"
    message = "The channel settings are not valid."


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


@dataclass(eq=False, kw_only=True)
class Channel(Aggregate):
    """A WhatsApp number that customers write to. Secrets are held only in encrypted form."""

    id: ChannelId
    tenant_id: TenantId
    kind: ChannelKind
    name: str
    session: str
    """The WAHA session name, or Meta's phone number id."""
    webhook_secret_ciphertext: bytes = field(repr=False)
    """The key of the webhook signature: one that the platform generated, or Meta's app secret."""
    previous_webhook_secret_ciphertext: bytes | None = field(default=None, repr=False)
    """Also accepted until the secret rotation ends."""
    api_key_ciphertext: bytes | None = field(default=None, repr=False)
    """WAHA's API key, or Meta's access token."""
    base_url: str | None = None
    state: ChannelState = ChannelState.UNKNOWN
    phone: Phone | None = None
    active: bool = True
    version: int = 1
    restored_at: datetime | None = None
    """Time of the last backup restore. The old installation may have answered earlier messages."""
    is_test: bool = False
    """True for a simulator in which the shop tries itself out. Its orders are test orders."""
    business_account_id: str | None = None
    verify_token_ciphertext: bytes | None = field(default=None, repr=False)
    webhook_verified_at: datetime | None = None
    """When Meta first confirmed the webhook with the current verify token."""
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
    restarts: int = 0
    """The restarts that followed each other closely, the last of them at ``restarted_at``."""
    restarted_at: datetime | None = None
    first_linked_at: datetime | None = None
    """When its phone was first linked. ``None`` also if a release before 0.6.0 linked it."""
    mode_offer_dismissed: bool = False
    """True if Home no longer asks for a mode."""
    greeting_text: str | None = None
    away_text: str | None = None
    """The phone's automatic text. Empty if it is off; ``None`` until the owner confirms."""
    ai_mode: AiMode | None = None
    """``None`` until the owner chooses. The AI then answers everyone."""
    allows_demo_model: bool = False
    """True if the offline model may answer although a mode is chosen."""
    awaits_private_contacts: bool = False
    """True until the owner has ticked her private contacts. No model reads the number till then."""
    heard_until: datetime | None = None
    """Messages sent after this may be missing. ``None`` while the number hears everything.

    An outage (the trigger ``track_unheard_time``), the platform's downtime and a restore set it.
    """
    reconnected_at: datetime | None = None
    """When it last began to catch up. Whatever holds ``heard_until`` back clears this."""
    history_grew_at: datetime | None = None
    """When a missed message was last found in the history, since ``reconnected_at``."""
    presence_due_at: datetime | None = None
    """The earliest time at which the session goes online again, to stay linked."""
    presence_tried_since: datetime | None = None
    """The first attempt to go online since the last one that succeeded."""
    online_since: datetime | None = None
    """Set before the session goes online, and cleared once it is certainly offline."""
    lockout: Lockout | None = None
    """Why WhatsApp refuses to connect the session. It ends when the session connects."""
    lockout_until: datetime | None = None
    deleted_at: datetime | None = None
    """A deleted number is switched off and not listed. Its chats stay."""
    keeps_session: bool = False
    """True if a program switched it off, and may still use the session on its own server."""
    shut_down_at: datetime | None = None
    """When the session of this unused number was stopped or unlinked, or was left to others."""
    shutdown_failing_since: datetime | None = None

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
            name=line(name, field="name", longest=limits.CHANNEL_NAME),
            session=_session(session),
            webhook_secret_ciphertext=webhook_secret_ciphertext,
            api_key_ciphertext=api_key_ciphertext,
            base_url=_base_url(base_url) if base_url else None,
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
    def capabilities(self) -> Capabilities:
        return capabilities_of(self.kind)

    @property
    def is_hosted(self) -> bool:
        """True if it runs on the platform's WAHA server, whose key the shop does not know."""
        return self.session.startswith(hosted_session_prefix(self.tenant_id))

    @property
    def awaits_first_link(self) -> bool:
        """True if it needs a phone and has never had one."""
        was_linked = self.first_linked_at or self.phone or self.state is ChannelState.WORKING
        return self.capabilities.pairing and not was_linked

    @property
    def history_copied_at(self) -> datetime | None:
        """The time by which its phone has copied its chats to the server, once it is linked."""
        return self.first_linked_at and self.first_linked_at + _HISTORY_SYNC_TIME

    def may_history_grow(self, at: datetime) -> bool:
        """Check whether the phone may still be copying its chats to the server."""
        copied_at = self.history_copied_at
        return self.awaits_first_link if copied_at is None else at < copied_at

    @property
    def is_catching_up(self) -> bool:
        """True if messages reach it again, but some that it missed may be yet to come."""
        is_cut_off = self.capabilities.pairing and self.unable_to_send_since is not None
        return self.heard_until is not None and not is_cut_off

    def record_catch_up(self, found: Iterable[datetime], *, at: datetime) -> datetime:
        """Note the send times of newly found messages, and return when to stop expecting more."""
        missed_since = self.heard_until or at
        if self.reconnected_at is None:
            self.reconnected_at = at
            self.history_grew_at = None
        # Later messages do not count, or a busy number would never catch up.
        if any(missed_since <= sent_at <= self.reconnected_at for sent_at in found):
            self.history_grew_at = at

        if self.history_grew_at is not None:
            return self.history_grew_at + _HISTORY_QUIET_TIME
        if self.capabilities.history:
            return self.reconnected_at + _HISTORY_SYNC_TIME
        # The longer a webhook has failed, the less often Meta tries it again.
        retry_time = max(self.reconnected_at - missed_since, _HISTORY_SYNC_TIME)
        return self.reconnected_at + min(retry_time, _LATE_ARRIVAL_TIME)

    def expects_missed_messages(self, at: datetime) -> bool:
        """Check whether the time of the last outage is still worth reading again."""
        if self.heard_until is not None:
            return True
        return self.reconnected_at is not None and at - self.reconnected_at < _LATE_ARRIVAL_TIME

    def end_wait(self) -> None:
        """Stop waiting for missed messages."""
        self.heard_until = None

    def dismiss_mode_offer(self) -> None:
        self.mode_offer_dismissed = True

    def is_own(self, addresses: Iterable[str]) -> bool:
        """Check whether a chat with these addresses is the number's chat with itself."""
        return self.phone is not None and self.phone in map(phone_of, addresses)

    def is_named(self, session: str) -> bool:
        """Check whether an event with this session, number id or account id is for this channel."""
        return session in (self.session, self.business_account_id)

    def update(
        self,
        *,
        at: datetime,
        name: str | None = None,
        session: str | None = None,
        base_url: str | None = None,
        api_key_ciphertext: bytes | None = None,
        active: bool | None = None,
        business_account_id: str | None = None,
        webhook_secret_ciphertext: bytes | None = None,
        verify_token_ciphertext: bytes | None = None,
        stop_session: bool = False,
    ) -> None:
        """Update the given fields; ``None`` leaves a field unchanged.

        Switching it off stops a hosted session, and with ``stop_session`` any other too.

        Raises:
            BadChannel: a setting is invalid.
            ChannelNotFound: it is deleted.
        """
        if self.deleted_at is not None:
            raise ChannelNotFound
        wanted = {
            "name": None if name is None else line(name, field="name", longest=limits.CHANNEL_NAME),
            "session": None if session is None else _session(session),
            "base_url": None if base_url is None else _base_url(base_url),
            "api_key_ciphertext": api_key_ciphertext,
            "active": active,
            "business_account_id": business_account_id,
            "webhook_secret_ciphertext": webhook_secret_ciphertext,
            "verify_token_ciphertext": verify_token_ciphertext,
        }
        changes = self._changes(wanted)
        if self.is_hosted and api_key_ciphertext is None and changes.keys() & _ADDRESS_FIELDS:
            # the platform's key must reach neither another server nor another shop's session
            raise BadChannel("moving this number to another server or session needs an api_key")
        if self.business_account_id and api_key_ciphertext is None and "base_url" in changes:
            raise BadChannel("changing base_url needs the access_token again")
        self._apply(changes, at)
        self._check_account()
        if verify_token_ciphertext is not None:
            self.webhook_verified_at = None
        if "active" in changes or (stop_session and not self.active):
            self.keeps_session = not (self.active or stop_session or self.is_hosted)
            if not self.active:
                self.reset_shutdown()

    def delete(self, *, at: datetime) -> None:
        """Switch it off and hide it. Raises `BadChannel` for a simulator, and `ChannelNotFound`."""
        if self.capabilities.simulated:
            raise BadChannel("a simulator cannot be deleted: switch it off instead")
        self.update(active=False, stop_session=True, at=at)
        self._apply({"deleted_at": at}, at)

    def restore(self, *, name: str, api_key_ciphertext: bytes | None, at: datetime) -> None:
        """Take a deleted number into use again. Raises `BadText`."""
        self._apply({"deleted_at": None}, at)
        self.update(name=name, api_key_ciphertext=api_key_ciphertext, active=True, at=at)
        self.reset_shutdown()

    def record_shutdown(self, *, is_stopped: bool, at: datetime) -> None:
        """Note that nothing is left to do about the session of an unused number."""
        self.shut_down_at = at
        self.shutdown_failing_since = None
        if is_stopped:
            self.end_presence()
            self.report_state(ChannelState.STOPPED, at=at)

    def fail_shutdown(self, at: datetime) -> None:
        self.shutdown_failing_since = self.shutdown_failing_since or at

    def reset_shutdown(self) -> None:
        """Forget an earlier shutdown, because the number is in use or needs another."""
        self.shut_down_at = None
        self.shutdown_failing_since = None

    def set_ai_mode(
        self,
        mode: AiMode | None,
        *,
        at: datetime,
        allows_demo_model: bool | None = None,
        awaits_private_contacts: bool | None = None,
    ) -> None:
        """Choose whom the AI answers; ``None`` leaves a field unchanged. Raises `BadChannel`."""
        if mode is AiMode.PRIVATE:
            raise BadChannel("only a contact can be private, not a number", field="ai_mode")
        wanted = {
            "ai_mode": mode,
            "allows_demo_model": allows_demo_model,
            "awaits_private_contacts": awaits_private_contacts,
        }
        self._apply(self._changes(wanted), at)

    def _changes(self, wanted: Mapping[str, object]) -> dict[str, object]:
        return {
            field: value
            for field, value in wanted.items()
            if value is not None and value != getattr(self, field)
        }

    def _apply(self, changes: Mapping[str, object], at: datetime) -> None:
        for changed, value in changes.items():
            setattr(self, changed, value)
        if changes:
            fields = tuple(name.removesuffix("_ciphertext") for name in changes)
            self._record(
                ChannelUpdated(
                    tenant_id=self.tenant_id, occurred_at=at, channel_id=self.id, fields=fields
                )
            )

    def _check_account(self) -> None:
        """Require Meta's ids and tokens on a Cloud API number, and on no other."""
        if self.kind is not ChannelKind.WHATSAPP_CLOUD:
            if self.business_account_id or self.verify_token_ciphertext:
                raise BadChannel("Meta's ids and tokens belong to a whatsapp_cloud channel")
            return
        ids = {"phone_number_id": self.session, "business_account_id": self.business_account_id}
        for name, value in ids.items():
            if not _META_ID.fullmatch(value or ""):
                raise BadChannel(
                    Detail("%(name)s must be the digits that Meta shows", name=name), field=name
                )
        if self.api_key_ciphertext is None or self.verify_token_ciphertext is None:
            raise BadChannel("a whatsapp_cloud channel needs an access_token and a verify_token")

    def rotate_secret(self, *, new: bytes, previous: bytes, at: datetime) -> None:
        """Switch to the ``new`` webhook secret and accept ``previous`` until `end_rotation`.

        Each ciphertext is bound to its column, so the caller re-encrypts the old secret.

        Raises:
            BadChannel: the secret is Meta's.
        """
        if self.kind is ChannelKind.WHATSAPP_CLOUD:
            raise BadChannel("Meta issues this channel's secret: update app_secret instead")
        self.webhook_secret_ciphertext = new
        self.previous_webhook_secret_ciphertext = previous
        self._record(
            ChannelSecretRotated(tenant_id=self.tenant_id, occurred_at=at, channel_id=self.id)
        )

    def end_rotation(self) -> None:
        """Stop accepting the previous webhook secret."""
        self.previous_webhook_secret_ciphertext = None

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

    def may_restart(self, at: datetime) -> bool:
        """Check whether the wait after the last restart, which doubles each time, is over."""
        if self.restarted_at is None:
            return True
        delay: timedelta = _FIRST_RESTART_DELAY * 2 ** min(self.restarts - 1, 8)
        return at - self.restarted_at >= min(delay, _MAX_RESTART_DELAY)

    def record_restart(self, at: datetime) -> None:
        """Count a restart of the session. Messages may be tried again after it."""
        is_repeated = self.restarted_at is not None and at - self.restarted_at < _BACKOFF_RESET
        self.restarts = self.restarts + 1 if is_repeated else 1
        self.restarted_at = at
        self.problem = None

    def plan_presence(self, due_at: datetime) -> None:
        """Set the next time to go online, and forget the failed attempts."""
        self.presence_due_at = due_at
        self.presence_tried_since = None

    def begin_presence(self, at: datetime) -> None:
        """Take on the duty to go offline. The attempt counts as failed until `plan_presence`."""
        self.online_since = at
        self.presence_tried_since = self.presence_tried_since or at
        self.presence_due_at = at + _PRESENCE_RETRY_DELAY

    def end_presence(self) -> None:
        self.online_since = None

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

    @property
    def auto_reply_texts(self) -> tuple[str, str] | None:
        """The greeting and the away text, once the owner has confirmed them."""
        if self.greeting_text is None or self.away_text is None:
            return None
        return (self.greeting_text, self.away_text)

    def confirm_auto_replies(self, *, greeting_text: str, away_text: str) -> None:
        """Store the only texts that the phone sends by itself. Raises `BadText`."""
        self.greeting_text = paragraph(greeting_text, field="greeting_text")
        self.away_text = paragraph(away_text, field="away_text")

    def record_handshake(self, *, at: datetime) -> None:
        """Note that Meta has verified the webhook."""
        self.webhook_verified_at = at

    def record_number(self, phone: Phone | None) -> None:
        """Take the number that the provider reports, if it names one."""
        self.phone = phone or self.phone

    def record_messaging_limit(self, limit: int | None) -> None:
        self.messaging_limit = limit

    def record_obstacle(self, obstacle: str | None) -> None:
        """Note what keeps the session from working; ``None`` if nothing does."""
        self.problem_detail = obstacle


def hosted_session_prefix(tenant_id: TenantId) -> str:
    """Return how the names of a shop's sessions on the platform's WAHA server begin."""
    return f"shop-{tenant_id.hex}-"


def was_made_by_setup(channels: Iterable[Channel]) -> bool:
    """Check whether a shop with these channels was made through the set-up link."""
    return any(channel.is_test and channel.session != PLAYGROUND_SESSION for channel in channels)


_BROKEN_STATES = (ChannelState.STARTING, ChannelState.FAILED, ChannelState.STOPPED)
_ADDRESS_FIELDS = frozenset({"session", "base_url"})
_META_ID = re.compile(r"[0-9]{1,32}")
_SESSION = re.compile(rf"[A-Za-z0-9_-]{{1,{limits.SESSION_NAME}}}")


def _session(name: str) -> str:
    if not _SESSION.fullmatch(name):
        raise BadChannel(
            Detail(
                "a session name must be 1 to %(limit)s letters, digits, hyphens or underscores",
                limit=limits.SESSION_NAME,
            )
        )
    return name


_PLAIN_ADDRESS = re.compile(rf"[!-~]{{1,{limits.BASE_URL}}}")
_HOST_NAME = re.compile(r"[a-z0-9_](?:[a-z0-9_-]{0,61}[a-z0-9_])?(?:\.[a-z0-9_-]{1,63})*\.?")
_NUMBER = re.compile(r"[0-9]+|0x[0-9a-f]*")


def _base_url(address: str) -> str:
    """Validate a base URL, accepting only forms that all URL parsers read the same way."""
    if not _PLAIN_ADDRESS.fullmatch(address):
        raise BadChannel(
            Detail(
                "base_url must be 1 to %(limit)s printable ASCII characters without spaces",
                limit=limits.BASE_URL,
            )
        )
    try:
        parts = urlsplit(address)
        host = parts.hostname
        _ = parts.port
    except ValueError as error:
        raise BadChannel("base_url is not a valid URL") from error
    if parts.scheme not in ("http", "https") or not host:
        raise BadChannel("base_url must start with http:// or https:// and name a host")
    if parts.username is not None or parts.query or parts.fragment:
        raise BadChannel("base_url must not contain a user, query or fragment")
    if not (_is_host_name(host) or _is_ip_address(host)):
        raise BadChannel("base_url has an invalid host")
    return address.rstrip("/")


def _is_host_name(host: str) -> bool:
    last = host.rstrip(".").rpartition(".")[2]
    return _HOST_NAME.fullmatch(host) is not None and not _NUMBER.fullmatch(last)


def _is_ip_address(host: str) -> bool:
    """Accept standard notation only: some resolvers read 2130706433 as 127.0.0.1."""
    try:
        ip_address(host)
    except ValueError:
        return False
    return "%" not in host
