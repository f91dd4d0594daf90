"""Follow-up entity: one message that the shop sends later, unless something prevents it."""

from datetime import datetime, timedelta
from enum import StrEnum
from typing import Final

from commerce_agent.domain.entities.conversation import Conversation
from commerce_agent.domain.events.follow_up_events import ConversationRated, FollowUpChanged
from commerce_agent.domain.value_objects.follow_up_rules import FollowUpKind
from commerce_agent.domain.value_objects.ids import FollowUpId, OrderId, ProductId, VariantId
from shared.kernel.errors import Conflict, NotFound
from shared.kernel.events import Aggregate
from shared.kernel.ids import ConversationId, TenantId, new_id

STOCK_REQUEST_LIFETIME: Final = timedelta(days=60)


class FollowUpNotFound(NotFound):
    code = "follow_up_not_found"
    message = "There is no such follow-up."


class FollowUpClosed(Conflict):
    code = "follow_up_closed"
    message = "This follow-up has already been sent, skipped or cancelled."


class FollowUpState(StrEnum):
    """``waiting ⇄ scheduled → queued``; ``skipped`` or ``cancelled`` before it is queued."""

    WAITING = "waiting"
    """Until a product is back in stock."""
    SCHEDULED = "scheduled"
    QUEUED = "queued"
    """Given to the messenger. The outcome is that of its send."""
    SKIPPED = "skipped"
    CANCELLED = "cancelled"

    @property
    def is_open(self) -> bool:
        return self in (FollowUpState.WAITING, FollowUpState.SCHEDULED)


class SkipReason(StrEnum):
    """Why a follow-up was not sent. The first group comes from ``follow_up_obstacle()``."""

    OPTED_OUT = "opted_out"
    BLOCKED = "blocked"
    SWITCHED_OFF = "switched_off"
    BOUGHT = "bought"
    BASKET_EMPTIED = "basket_emptied"
    REFUNDED = "refunded"
    TAKEN_OVER = "taken_over"
    REPLIED = "replied"
    REOPENED = "reopened"
    SOLD_OUT = "sold_out"
    ORDERING = "ordering"
    """A rating question would compete with a basket: "2" could be a quantity."""
    ASKED_RECENTLY = "asked_recently"

    WINDOW_CLOSED = "window_closed"
    EXPIRED = "expired"
    """The product did not come back in time."""
    TOO_LATE = "too_late"
    RESTORED = "restored"
    ERROR = "error"


class FollowUp(Aggregate):
    """A message planned for one conversation. Change it only under the conversation's lock.

    Its id is also the ``reply_id`` of its send. Methods that change the state raise
    `FollowUpClosed` once it is queued, skipped or cancelled.
    """

    id: FollowUpId
    tenant_id: TenantId
    conversation_id: ConversationId
    kind: FollowUpKind
    created_at: datetime
    planned_at: datetime
    """Replies, purchases and takeovers after this time prevent the message."""
    due_at: datetime
    """While it is waiting, the time at which it expires."""
    state: FollowUpState = FollowUpState.SCHEDULED
    reason: SkipReason | None = None
    author: str | None = None
    """The staff member or API key that created it."""
    text: str = ""
    """A scheduled message's text. Automatic kinds get theirs when they are queued."""
    template: str = ""
    """The name of a scheduled message's WhatsApp template, for outside the 24-hour window."""
    is_unconditional: bool = False
    """Send it even after a reply, a purchase or a takeover, but never after an opt-out."""
    order_id: OrderId | None = None
    product_id: ProductId | None = None
    variant_id: VariantId | None = None
    """``None`` with a product means any of its variants."""
    queued_at: datetime | None = None
    rating: int | None = None
    rated_at: datetime | None = None
    version: int = 1

    @classmethod
    def plan(
        cls,
        follow_up_id: FollowUpId,
        kind: FollowUpKind,
        *,
        tenant_id: TenantId,
        conversation_id: ConversationId,
        due_at: datetime,
        at: datetime,
        state: FollowUpState = FollowUpState.SCHEDULED,
    ) -> FollowUp:
        follow_up = cls(
            id=follow_up_id,
            tenant_id=tenant_id,
            conversation_id=conversation_id,
            kind=kind,
            created_at=at,
            planned_at=at,
            due_at=due_at,
        )
        follow_up._become(state, at)
        return follow_up

    @classmethod
    def stock_request(
        cls,
        conversation: Conversation,
        product_id: ProductId,
        variant_id: VariantId | None,
        *,
        author: str | None,
        at: datetime,
    ) -> FollowUp:
        """Create a back-in-stock message that waits for its product."""
        request = cls.plan(
            FollowUpId(new_id()),
            FollowUpKind.BACK_IN_STOCK,
            tenant_id=conversation.tenant_id,
            conversation_id=conversation.id,
            due_at=at + STOCK_REQUEST_LIFETIME,
            at=at,
            state=FollowUpState.WAITING,
        )
        request.product_id = product_id
        request.variant_id = variant_id
        request.author = author
        return request

    def schedule(self, delay: timedelta, *, at: datetime) -> None:
        """Make it due after ``delay``. What happened before ``at`` no longer prevents it."""
        self._become(FollowUpState.SCHEDULED, at)
        self.planned_at = at
        self.due_at = at + delay

    def postpone(self, until: datetime, *, at: datetime) -> None:
        self._become(FollowUpState.SCHEDULED, at)
        self.due_at = until

    def wait_for_stock(self, *, at: datetime) -> None:
        self._become(FollowUpState.WAITING, at)
        self.due_at = self.created_at + STOCK_REQUEST_LIFETIME

    def queue(self, text: str, *, at: datetime) -> None:
        self._become(FollowUpState.QUEUED, at)
        self.text = text
        self.queued_at = at

    def skip(self, reason: SkipReason, *, at: datetime) -> None:
        self._become(FollowUpState.SKIPPED, at, reason)

    def cancel(self, *, at: datetime) -> None:
        self._become(FollowUpState.CANCELLED, at)

    def rate(self, rating: int, *, at: datetime) -> None:
        """Record the customer's answer to this rating question."""
        self.rating = rating
        self.rated_at = at
        self._record(
            ConversationRated(
                tenant_id=self.tenant_id,
                conversation_id=self.conversation_id,
                occurred_at=at,
                follow_up_id=self.id,
                rating=rating,
                order_id=self.order_id,
            )
        )

    def write(self, text: str, *, author: str, template: str, is_unconditional: bool) -> None:
        """Give a scheduled message the content that staff wrote."""
        self.text = text
        self.author = author
        self.template = template
        self.is_unconditional = is_unconditional

    def refer_to_order(self, order_id: OrderId | None) -> None:
        self.order_id = order_id

    def accept_any_variant(self) -> None:
        """Widen a stock request to the whole product."""
        self.variant_id = None

    def _become(self, state: FollowUpState, at: datetime, reason: SkipReason | None = None) -> None:
        if not self.state.is_open:
            raise FollowUpClosed
        self.state = state
        self.reason = reason
        self._record(
            FollowUpChanged(
                tenant_id=self.tenant_id,
                conversation_id=self.conversation_id,
                occurred_at=at,
                follow_up_id=self.id,
                kind=self.kind.value,
                state=state.value,
                reason=reason and reason.value,
            )
        )
