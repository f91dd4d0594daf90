"""Template values shared by the ticket pages: member, customer and board names."""

from collections.abc import Iterable, Set
from typing import Any

from commerce_agent.domain.entities.ticket import Ticket
from commerce_agent.domain.value_objects.ids import WALK_IN
from gateway.interface.console.view import View
from gateway.interface.i18n.translations import _, pgettext


def board_label(name: str) -> str:
    """Translate the name of a board or column, unless the shop has chosen it."""
    return {
        "Tickets": _("Tickets"),
        "Open": pgettext("ticket", "Open"),
        "In progress": pgettext("ticket", "In progress"),
        "Waiting": pgettext("ticket", "Waiting"),
        "Done": pgettext("ticket", "Done"),
    }.get(name, name)


async def ticket_context(
    view: View, tickets: Iterable[Ticket], hidden: Set[str] | None = None
) -> dict[str, Any]:
    """Load the names of the members and of these tickets' customers, and the hidden features."""
    members = await view.services.staff.list(view.tenant_id)
    customer_ids = {each.links.customer_id for each in tickets if each.links.customer_id}
    customer_ids.discard(WALK_IN)  # it stands for many people, and has no page
    return {
        "members": {member.id: member for member in members},
        "customer_names": await view.services.customer_queries.names(view.tenant_id, customer_ids),
        "hidden": await view.hidden() if hidden is None else hidden,
        "board_label": board_label,
    }
