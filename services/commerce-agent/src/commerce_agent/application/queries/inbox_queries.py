"""The views of the staff inbox, their counts, and a member's unread mentions."""

from dataclasses import replace
from enum import StrEnum
from typing import Final

from commerce_agent.application.queries.conversation_queries import ConversationFilter
from commerce_agent.domain.value_objects.ids import UserId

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
