"""Staff's tap that ends the notice about a chat's unread files."""

from typing import Annotated

from fastapi import Form, Response

from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import done
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.schemas.common import Moment
from shared.kernel.ids import ConversationId

router = console_router("/console/proposals/unread", Scope.CONVERSATIONS_WRITE)


@router.post("/{conversation_id}")
async def mark_files_checked(
    view: CurrentView, conversation_id: ConversationId, until: Annotated[Moment, Form()]
) -> Response:
    await view.helpdesk.proposals.mark_files_checked(view.tenant_id, conversation_id, until=until)
    return done()
