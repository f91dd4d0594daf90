"""Proposal entity: something that the agent has read in a chat, for staff to accept."""

from dataclasses import replace
from datetime import datetime, timedelta
from enum import StrEnum
from typing import Any, Final, Self, TypeAlias
from uuid import UUID

from commerce_agent.domain.entities.proposals.content import (
    FURTHER_KINDS,
    FurtherContent,
    ProposalContent,
    ProposedOrder,
    ProposedPayday,
    ProposedPayment,
    ProposedRefund,
    ProposedReply,
)
from commerce_agent.domain.events.proposal_events import (
    ProposalClosed,
    ProposalCreated,
    ProposalReopened,
)
from commerce_agent.domain.value_objects.ids import OrderId, ProposalId
from shared.kernel.errors import Conflict, Invalid, NotFound
from shared.kernel.events import Aggregate
from shared.kernel.ids import ConversationId, TenantId, new_id

SAME_OCCASION: Final = timedelta(hours=12)
"""The longest gap between two records of a sale or payment. A regular may repeat it each day."""
_OfOrder: TypeAlias = ProposedPayment | ProposedRefund | ProposedPayday


class ProposalNotFound(NotFound):
    code = "proposal_not_found"
    message = "There is no such proposal."


class ProposalOutdated(Conflict):
    code = "proposal_outdated"
    message = "The chat has gone on since this proposal. Check the new one."


class ProposalDecided(Conflict):
    code = "proposal_decided"
    message = "This proposal has been dealt with already."


class ProposalRecorded(Conflict):
    code = "proposal_recorded"
    message = "This is in your books already."


class PossibleDuplicate(Conflict):
    code = "possible_duplicate"
    message = "Something similar was recorded meanwhile. Check whether it is the same."


class ProposalTotalChanged(Conflict):
    code = "proposal_total_changed"
    message = "The amount has changed. Check it, then record it again."


class ProposalWaits(Conflict):
    code = "proposal_waits"
    message = "Record the order first."


class AmountUnknown(Conflict):
    code = "amount_unknown"
    message = "The chat does not say how much it was. Enter the amount."


class NothingToRefund(Conflict):
    code = "nothing_to_refund"
    message = "Your books do not hold this much of the customer's money. Record her payment first."


class ProposalAsks(Conflict):
    code = "proposal_asks"
    message = "This proposal has a question. Answer it first."


class BadProposalEdit(Invalid):
    code = "bad_proposal_edit"
    message = "This correction does not fit the proposal."


class ProposalStatus(StrEnum):
    OPEN = "open"
    ACCEPTED = "accepted"
    """Staff took it unchanged."""
    EDITED = "edited"
    DISMISSED = "dismissed"
    RECORDED_ELSEWHERE = "recorded_elsewhere"
    """The order or the money reached the books in another way."""
    WITHDRAWN = "withdrawn"
    """A later reading of the chat replaced or dropped it."""


class Proposal(Aggregate):
    """Something to record or to send. Change it only under its conversation's lock.

    Its content never changes, so its id identifies what staff saw.
    """

    id: ProposalId
    tenant_id: TenantId
    conversation_id: ConversationId
    content: ProposalContent
    quoted_ids: tuple[UUID, ...]
    """The messages and sends that it rests on, oldest first."""
    created_at: datetime
    status: ProposalStatus = ProposalStatus.OPEN
    decided_at: datetime | None = None
    recorded_as: UUID | None = None
    """The order or the receipt that stands for it in the books, if that has another id."""
    version: int = 1

    @classmethod
    def create(
        cls,
        *,
        tenant_id: TenantId,
        conversation_id: ConversationId,
        content: ProposalContent,
        quoted_ids: tuple[UUID, ...],
        at: datetime,
        proposal_id: ProposalId | None = None,
    ) -> Self:
        """Make an open proposal. Its event updates the console and plans the evening's alert."""
        proposal = cls(
            id=proposal_id or ProposalId(new_id()),
            tenant_id=tenant_id,
            conversation_id=conversation_id,
            content=content,
            quoted_ids=quoted_ids,
            created_at=at,
        )
        proposal._record(ProposalCreated(**proposal._event_fields(at)))
        return proposal

    @property
    def is_open(self) -> bool:
        return self.status is ProposalStatus.OPEN

    @property
    def was_recorded_elsewhere(self) -> bool:
        return self.status is ProposalStatus.RECORDED_ELSEWHERE

    @property
    def has_corrected(self) -> bool:
        """True for a change that has corrected its order in place."""
        changed_id = self.content.replaces if isinstance(self.content, ProposedOrder) else None
        return changed_id is not None and changed_id == self.recorded_as

    @property
    def is_further(self) -> bool:
        return self.content.kind in FURTHER_KINDS

    @property
    def asks(self) -> bool:
        """True if staff must say whether money came or what it is for, or whether a sale holds."""
        content = self.content
        if isinstance(content, ProposedOrder):
            return content.is_called_off or content.is_unconfirmed
        if isinstance(content, ProposedReply):
            return False
        if isinstance(content, FurtherContent):
            return content.is_called_off
        return content.is_question or content.order_id is None

    @property
    def source_ids(self) -> tuple[UUID, ...]:
        """The messages against which staff check its amounts."""
        content = self.content
        return content.source_ids if isinstance(content, ProposedOrder | ProposedPayment) else ()

    def sets_total_of(self, order_id: UUID | None) -> bool:
        """Check for a proposed order that has this id, or that changes this order."""
        content = self.content
        if order_id is None or not isinstance(content, ProposedOrder):
            return False
        return order_id in (self.id, content.replaces)

    def pays(self, order_id: UUID) -> bool:
        """Check for a payment of this recorded or proposed order."""
        return isinstance(self.content, ProposedPayment) and self.content.order_id == order_id

    def names_order(self, order_id: UUID) -> bool:
        """Check for a payment, a refund or a day to pay of this recorded or proposed order."""
        return isinstance(self.content, _OfOrder) and self.content.order_id == order_id

    def move_to(self, order_id: OrderId) -> None:
        """Propose this for another order."""
        assert isinstance(self.content, _OfOrder)
        self.content = replace(self.content, order_id=order_id)

    def change_instead(self, order_id: OrderId | None) -> None:
        """Propose this change for another order, or with ``None`` as a sale of its own."""
        assert isinstance(self.content, ProposedOrder)
        claimed = self.content.claimed and replace(self.content.claimed, replaces=order_id)
        self.content = replace(self.content, replaces=order_id, claimed=claimed)

    def without_order(self, *, at: datetime) -> Proposal:
        """Withdraw this payment, and return its money as a new one for no known order."""
        assert isinstance(self.content, ProposedPayment)
        self.close(ProposalStatus.WITHDRAWN, at=at)
        return Proposal.create(
            tenant_id=self.tenant_id,
            conversation_id=self.conversation_id,
            content=replace(self.content, order_id=None, is_outside_books=True),
            quoted_ids=self.quoted_ids,
            at=at,
        )

    def require_open(self) -> None:
        """Raises `ProposalOutdated`, `ProposalDecided`."""
        if self.status is ProposalStatus.WITHDRAWN:
            raise ProposalOutdated
        if not self.is_open:
            raise ProposalDecided

    def close(
        self,
        status: ProposalStatus,
        *,
        at: datetime,
        recorded_as: UUID | None = None,
        actor: str = "",
    ) -> None:
        """End an open proposal. Raises as `require_open` does."""
        self.require_open()
        self.status = status
        self.decided_at = at
        self.recorded_as = recorded_as
        self._record(ProposalClosed(**self._event_fields(at), actor=actor))

    def reopen(self, *, at: datetime) -> None:
        """Undo `close`."""
        self.status = ProposalStatus.OPEN
        self.decided_at = None
        self.recorded_as = None
        self._record(ProposalReopened(**self._event_fields(at)))

    def propose_again(self, *, at: datetime) -> Proposal:
        """Withdraw a recorded order's proposal, and return it as an open one with a new id."""
        self.status = ProposalStatus.WITHDRAWN
        again = replace(self, id=ProposalId(new_id()), version=1)
        again.reopen(at=at)
        return again

    def _event_fields(self, at: datetime) -> dict[str, Any]:
        return {
            "tenant_id": self.tenant_id,
            "occurred_at": at,
            "proposal_id": self.id,
            "conversation_id": self.conversation_id,
        }
