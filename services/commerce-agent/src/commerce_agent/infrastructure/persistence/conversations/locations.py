"""Reads the locations and map links in a customer's messages, with the texts around them."""

import re
from collections.abc import Iterator
from itertools import groupby
from typing import Any, Final

from sqlalchemy import text

from commerce_agent.application.ports.inbound import ChatPart, SharedLocation
from commerce_agent.domain.services.text.map_links import find_map_link
from commerce_agent.domain.value_objects.delivery import BadLocation, Location
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from shared.kernel.ids import ConversationId, TenantId

_RECENT: Final = text(
    """
    SELECT body, content, answered_by, answered_how FROM messages
    WHERE tenant_id = :tenant AND conversation_id = :conversation AND direction = 'in'
    AND kind = 'message' AND revoked_at IS NULL AND received_at > platform_now() - interval '1 day'
    ORDER BY sent_at DESC, inbox_sequence DESC NULLS LAST LIMIT 100
    """
)


class SqlLocationFinder(SqlQueries):
    """SQL implementation of `LocationFinder`."""

    async def recent(self, tenant_id: TenantId, conversation_id: ConversationId) -> list[ChatPart]:
        rows = await self._execute(
            tenant_id, _RECENT, {"tenant": tenant_id, "conversation": conversation_id}
        )
        groups = groupby(rows.all()[::-1], lambda row: (row.answered_by, row.answered_how))
        messages = ((turn, row) for turn, (_, group) in enumerate(groups) for row in group)
        return [each for turn, row in messages for each in _parts(turn, row.body, row.content)]


def _parts(turn: int, body: str | None, content: Any) -> Iterator[ChatPart]:
    if "latitude" in content and (pin := _to_location(content)):
        yield ChatPart(turn, pin.name, pin)
        return
    for piece in filter(str.strip, re.split(r"(\S*(?:google\.|goo\.gl/|g\.co/)\S*)", body or "")):
        link = find_map_link(piece)
        yield ChatPart(turn, piece, SharedLocation(link) if link else None)


def _to_location(content: Any) -> SharedLocation | None:
    try:
        location = Location(content["latitude"], content["longitude"])
    except BadLocation:
        return None
    named = (str(content.get(key) or "").strip() for key in ("name", "address"))
    return SharedLocation(location, ", ".join(filter(None, named)))
