"""What a shop sets for a channel: its server, secrets and AI mode, and whether it is in use."""

import re
from collections.abc import Mapping
from dataclasses import field
from datetime import datetime

from commerce_agent.domain.entities.channels.errors import (
    BadChannel,
    ChannelNotFound,
)
from commerce_agent.domain.entities.channels.server_address import (
    hosted_session_prefix,
    parse_base_url,
    parse_session_name,
)
from commerce_agent.domain.entities.channels.session_upkeep import Shutdown
from commerce_agent.domain.events.tenant_events import (
    ChannelSecretRotated,
    ChannelUpdated,
)
from commerce_agent.domain.value_objects.ai_mode import AiMode
from commerce_agent.domain.value_objects.text import line, paragraph
from shared.channels.capabilities import Capabilities, ChannelKind, capabilities_of
from shared.kernel import limits
from shared.kernel.errors import Detail
from shared.kernel.events import Aggregate
from shared.kernel.ids import ChannelId, TenantId

_ADDRESS_FIELDS = frozenset({"session", "base_url"})
_META_ID = re.compile(r"[0-9]{1,32}")


class ChannelSettings(Aggregate):
    """The part of `Channel` that the shop changes. Secrets are held only in encrypted form."""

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
    active: bool = True
    version: int = 1
    is_test: bool = False
    """True for a simulator in which the shop tries itself out. Its orders are test orders."""
    business_account_id: str | None = None
    verify_token_ciphertext: bytes | None = field(default=None, repr=False)
    webhook_verified_at: datetime | None = None
    """When Meta first confirmed the webhook with the current verify token."""
    ai_mode: AiMode | None = None
    """``None`` until the owner chooses. The AI then answers everyone."""
    allows_demo_model: bool = False
    """True if the offline model may answer although a mode is chosen."""
    awaits_private_contacts: bool = False
    """True until the owner has ticked her private contacts. No model reads the number till then."""
    mode_offer_dismissed: bool = False
    """True if Home no longer asks for a mode."""
    greeting_text: str | None = None
    away_text: str | None = None
    """The phone's automatic text. Empty if it is off; ``None`` until the owner confirms."""
    deleted_at: datetime | None = None
    """A deleted number is switched off and not listed. Its chats stay."""
    shutdown: Shutdown = field(default_factory=Shutdown)

    @property
    def capabilities(self) -> Capabilities:
        return capabilities_of(self.kind)

    @property
    def is_hosted(self) -> bool:
        """True if it runs on the platform's WAHA server, whose key the shop does not know."""
        return self.session.startswith(hosted_session_prefix(self.tenant_id))

    @property
    def auto_reply_texts(self) -> tuple[str, str] | None:
        """The greeting and the away text, once the owner has confirmed them."""
        if self.greeting_text is None or self.away_text is None:
            return None
        return (self.greeting_text, self.away_text)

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
    ) -> None:
        """Update the given fields; ``None`` leaves a field unchanged.

        Switching it off has its session stopped.

        Raises:
            BadChannel: a setting is invalid.
            ChannelNotFound: it is deleted.
        """
        if self.deleted_at is not None:
            raise ChannelNotFound
        wanted = {
            "name": None
            if name is None
            else line(name, field="name", max_length=limits.CHANNEL_NAME),
            "session": None if session is None else parse_session_name(session),
            "base_url": None if base_url is None else parse_base_url(base_url),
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
        if "active" in changes and not self.active:
            self.shutdown.reset()

    def delete(self, *, at: datetime) -> None:
        """Switch it off and hide it. Raises `BadChannel` for a simulator, and `ChannelNotFound`."""
        if self.capabilities.simulated:
            raise BadChannel("a simulator cannot be deleted: switch it off instead")
        self.update(active=False, at=at)
        self._apply({"deleted_at": at}, at)
        self.shutdown.reset()  # a session that is already stopped must still be unlinked

    def restore(self, *, name: str, api_key_ciphertext: bytes | None, at: datetime) -> None:
        """Take a deleted number into use again. Raises `BadText`."""
        self._apply({"deleted_at": None}, at)
        self.update(name=name, api_key_ciphertext=api_key_ciphertext, active=True, at=at)
        self.shutdown.reset()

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

    def record_handshake(self, *, at: datetime) -> None:
        """Note that Meta has verified the webhook."""
        self.webhook_verified_at = at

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

    def dismiss_mode_offer(self) -> None:
        self.mode_offer_dismissed = True

    def confirm_auto_replies(self, *, greeting_text: str, away_text: str) -> None:
        """Store the only texts that the phone sends by itself. Raises `BadText`."""
        self.greeting_text = paragraph(greeting_text, field="greeting_text")
        self.away_text = paragraph(away_text, field="away_text")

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
