"""Broadcast entity: one marketing message to many customers."""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from enum import StrEnum
from typing import Final

from commerce_agent.domain.events.broadcast_events import BroadcastMoved
from commerce_agent.domain.services.broadcasts.texts import validate_text
from commerce_agent.domain.value_objects.audience import Audience
from commerce_agent.domain.value_objects.ids import BroadcastId, ProductId, WhatsAppTemplateId
from commerce_agent.domain.value_objects.text import line, paragraph
from shared.kernel import limits
from shared.kernel.errors import Conflict, Detail, Invalid, NotFound
from shared.kernel.events import Aggregate
from shared.kernel.ids import ChannelId, TenantId, new_id

_EARLIEST_START: Final = timedelta(minutes=-5)
_LATEST_START: Final = timedelta(days=366)
_RECHECK_DELAY: Final = timedelta(seconds=30)


class BroadcastNotFound(NotFound):
    code = "broadcast_not_found"
    message = "There is no such broadcast."


class BroadcastStatusConflict(Conflict):
    """``data['status']`` is the current status."""

    code = "broadcast_status_conflict"
    message = "This is not possible in the broadcast's current status."


class BadBroadcastMessage(Invalid):
    code = "bad_broadcast_message"
    message = "A broadcast needs either a text or a WhatsApp template of its number."


class BadStartTime(Invalid):
    code = "bad_start_time"
    message = "The start must be in the future, and within a year."


class NoRecipients(Conflict):
    code = "no_recipients"
    message = "No customer who matches has agreed to marketing and can be reached on this number."


class NoMarketingConsent(Conflict):
    code = "no_marketing_consent"
    message = (
        "A test goes only to the alert number of an owner or admin, or to a customer who has agreed"
        " to offers."
    )


class BroadcastStatus(StrEnum):
    DRAFT = "draft"
    SCHEDULED = "scheduled"
    RUNNING = "running"
    PAUSED = "paused"
    FINISHED = "finished"
    CANCELLED = "cancelled"


class PauseReason(StrEnum):
    """Why a broadcast is paused. Only staff resume it."""

    STAFF = "staff"
    FAILURES = "failures"
    OPT_OUTS = "opt_outs"
    TEMPLATE = "template"
    RESTORED = "restored"
    ERROR = "error"


class WaitReason(StrEnum):
    """Why a running broadcast is not sending. It continues by itself."""

    QUIET_HOURS = "quiet_hours"
    DAILY_LIMIT = "daily_limit"
    CHANNEL = "channel"
    OTHER_BROADCAST = "other_broadcast"
    RESTORE_REVIEW = "restore_review"


@dataclass(frozen=True, slots=True, kw_only=True)
class BroadcastDraft:
    """What staff choose: the number, the message, the audience and the pace."""

    name: str
    channel_id: ChannelId
    text: str = ""
    photo_product_id: ProductId | None = None
    """The product whose main photo carries ``text`` as its caption."""
    poster: str = ""
    """The path of an uploaded picture, which is sent instead of the product's photo."""
    template_id: WhatsAppTemplateId | None = None
    template_values: Mapping[str, str] = field(default_factory=dict)
    """The template's variables that are the same for every recipient."""
    audience: Audience = field(default_factory=Audience)
    per_minute: int | None = None
    daily_limit: int | None = None
    """``None`` for either selects the number's default."""
    respects_quiet_hours: bool = True

    def validated(self) -> BroadcastDraft:
        """Return the draft with normalized texts.

        Raises:
            BadText, InvalidTemplate, UnknownPlaceholder, BadBroadcastMessage: it is invalid.
        """
        has_image = self.poster or self.photo_product_id
        max_length = limits.BROADCAST_CAPTION if has_image else limits.BROADCAST_TEXT
        text = paragraph(self.text, field="text", max_length=max_length)
        if bool(text) == bool(self.template_id) or (has_image and not text):
            raise BadBroadcastMessage
        validate_text(text)
        values = {
            name: line(value, field=name, max_length=limits.BROADCAST_VALUE)
            for name, value in self.template_values.items()
        }
        name = line(self.name, field="name", max_length=limits.BROADCAST_NAME)
        return replace(self, name=name, text=text, template_values=values)


class Broadcast(Aggregate):
    """A broadcast. Its recipients are fixed when it starts, and released a few at a time.

    Every method that changes the status raises `BroadcastStatusConflict` if it does not apply.
    """

    id: BroadcastId
    tenant_id: TenantId
    draft: BroadcastDraft
    created_by: str
    created_at: datetime
    status: BroadcastStatus = BroadcastStatus.DRAFT
    pause_reason: PauseReason | None = None
    wait_reason: WaitReason | None = None
    waits_until: datetime | None = None
    starts_at: datetime | None = None
    started_at: datetime | None = None
    running_since: datetime | None = None
    """The start or the last resume. Failures and opt-outs count from here."""
    ended_at: datetime | None = None
    next_at: datetime | None = None
    """When the next step is due; set while it is scheduled or running."""
    version: int = 1

    @classmethod
    def create(
        cls, tenant_id: TenantId, draft: BroadcastDraft, *, actor: str, at: datetime
    ) -> Broadcast:
        """Create a draft. Raises as `BroadcastDraft.validated` does."""
        return cls(
            id=BroadcastId(new_id()),
            tenant_id=tenant_id,
            draft=draft.validated(),
            created_by=actor,
            created_at=at,
        )

    @property
    def is_editable(self) -> bool:
        return self.started_at is None and self.status is not BroadcastStatus.CANCELLED

    def edit(self, draft: BroadcastDraft) -> None:
        """Replace the settings of a broadcast that has not started."""
        self._require(self.is_editable)
        self.draft = draft.validated()

    def schedule(self, starts_at: datetime | None, *, at: datetime) -> None:
        """Set or change the start; ``None`` is now. Raises `BadStartTime`."""
        self._require(self.is_editable)
        if starts_at is not None and not at + _EARLIEST_START <= starts_at <= at + _LATEST_START:
            raise BadStartTime
        self.starts_at = max(starts_at or at, at)
        self._move(BroadcastStatus.SCHEDULED, at, next_at=self.starts_at)

    def start(self, *, at: datetime) -> None:
        self._require(self.status is BroadcastStatus.SCHEDULED)
        self.started_at = self.running_since = at
        self._move(BroadcastStatus.RUNNING, at, next_at=at)

    def pause(self, reason: PauseReason, *, at: datetime) -> None:
        self._require(self.status in (BroadcastStatus.SCHEDULED, BroadcastStatus.RUNNING))
        self._move(BroadcastStatus.PAUSED, at, reason=reason)

    def resume(self, *, at: datetime) -> None:
        self._require(self.status is BroadcastStatus.PAUSED)
        if self.started_at is None:
            self._move(BroadcastStatus.SCHEDULED, at, next_at=max(self.starts_at or at, at))
        else:
            self.running_since = at
            self._move(BroadcastStatus.RUNNING, at, next_at=at)

    def cancel(self, *, at: datetime) -> None:
        self._require(self.status is not BroadcastStatus.DRAFT and self.ended_at is None)
        self.ended_at = at
        self._move(BroadcastStatus.CANCELLED, at)

    def finish(self, *, at: datetime) -> None:
        self._require(self.status is BroadcastStatus.RUNNING)
        self.ended_at = at
        self._move(BroadcastStatus.FINISHED, at)

    def require_draft(self) -> None:
        self._require(self.status is BroadcastStatus.DRAFT)

    def continue_at(self, next_at: datetime) -> None:
        self.next_at = next_at
        self.wait_reason = None
        self.waits_until = None

    def wait(self, reason: WaitReason, *, at: datetime, until: datetime | None = None) -> None:
        """Stop sending for now. It looks again soon, because the shop may change its settings."""
        self.wait_reason = reason
        self.waits_until = until
        self.next_at = at + _RECHECK_DELAY

    def _require(self, is_allowed: bool) -> None:
        if not is_allowed:
            detail = Detail(
                "this is not possible while the broadcast's status is %(status)s",
                status=self.status,
            )
            raise BroadcastStatusConflict(detail, status=self.status.value)

    def _move(
        self,
        status: BroadcastStatus,
        at: datetime,
        *,
        next_at: datetime | None = None,
        reason: PauseReason | None = None,
    ) -> None:
        self.status = status
        self.pause_reason = reason
        self.next_at = next_at
        self.wait_reason = self.waits_until = None
        self._record(
            BroadcastMoved(
                tenant_id=self.tenant_id,
                occurred_at=at,
                broadcast_id=self.id,
                status=status.value,
                reason=reason.value if reason else None,
            )
        )
