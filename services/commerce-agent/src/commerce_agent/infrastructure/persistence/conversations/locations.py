"""Find the latest location or map link in a customer's messages."""

from typing import Any, Final

from sqlalchemy import text

from commerce_agent.application.ports.inbound import SharedLocation
from commerce_agent.domain.services.text.map_links import find_map_link
from commerce_agent.domain.value_objects.delivery import BadLocation, Location
from commerce_agent.infrastructure.persistence.base.queries import SqlQueries
from shared.kernel.ids import ConversationId, TenantId
from shared.persistence.unit_of_work import Transaction

_LATEST: Final = text(
    r"""
    SELECT body, content FROM messages
    WHERE tenant_id = :tenant AND conversation_id = :conversation AND direction = 'in'
      AND kind = 'message' AND revoked_at IS NULL
      AND received_at > platform_now() - interval '1 day'
      AND (content_type = 'location' OR body ~* '(google\.|goo\.gl/|g\.co/)')
    ORDER BY sent_at DESC, inbox_sequence DESC NULLS LAST LIMIT 5
    """
)


class SqlLocationFinder(SqlQueries):
    """SQL implementation of `LocationFinder`."""

    async def latest(
        self, tenant_id: TenantId, conversation_id: ConversationId
    ) -> SharedLocation | None:
        async with Transaction(self._database, tenant_id) as tx:
            rows = await tx.connection.execute(
                _LATEST, {"tenant": tenant_id, "conversation": conversation_id}
            )
            found = (_to_location(row.body or "", row.content) for row in rows)
            return next((location for location in found if location is not None), None)


def _to_location(body: str, content: Any) -> SharedLocation | None:
    if "latitude" not in content:
        link = find_map_link(body)
        return None if link is None else SharedLocation(link)
    try:
        location = Location(content["latitude"], content["longitude"])
    except BadLocation:
        return None
    named = (str(content.get(key) or "").strip() for key in ("name", "address"))
    return SharedLocation(location, ", ".join(filter(None, named)))
