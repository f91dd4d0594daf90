"""The views of the staff inbox, their counts, and a member's unread mentions."""

from collections.abc import Mapping, Set
from dataclasses import replace
from enum import StrEnum
from typing import Final, Protocol

from commerce_agent.application.queries.conversation_queries import ConversationFilter
from commerce_agent.domain.value_objects.ids import UserId
from shared.kernel.ids import ConversationId, TenantId

MAX_COUNT: Final = 100
"""Counting stops here, so that a count costs the same in a shop of any size."""


class InboxView(StrEnum):
    """A tab of the inbox."""

    NEEDS_PERSON = "needs_person"
    MINE = "mine"
    UNASSIGNED = "unassigned"
    ALL = "all"

    def narrow(self, which: ConversationFilter, member_id: UserId | None) -> ConversationFilter:
        """Limit a filter to this view. ``member_id`` is required for `MINE`."""
        assert member_id is not None or self is not InboxView.MINE
        return replace(
            which,
            needs_person=self is InboxView.NEEDS_PERSON,
            unassigned=self is InboxView.UNASSIGNED,
            involving=member_id if self is InboxView.MINE else None,
        )


class InboxQueries(Protocol):
    """Counts of the conversations that the viewer may see, each at most `MAX_COUNT`."""

    async def needs_person(self, tenant_id: TenantId) -> int:
        """Count the conversations that wait for staff."""
        ...

    async def model_failures(self, tenant_id: TenantId) -> int:
        """Count those of them that wait because no model answered."""
        ...

    async def counts(
        self, tenant_id: TenantId, which: ConversationFilter, member_id: UserId | None
    ) -> Mapping[InboxView, int]:
        """Count the matches of a filter in each view. Without a member, `MINE` is left out."""
        ...

    async def unread_mentions(self, tenant_id: TenantId, member_id: UserId) -> Set[ConversationId]:
        """Return the conversations in which a note mentions the member, who has not looked yet."""
        ...
