"""The setting that forgets quiet chats, and its offer on Home."""

from collections.abc import Sequence
from typing import Annotated

from fastapi import Form, Response

from commerce_agent.domain.value_objects.ai_mode import AiMode
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import done
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from gateway.interface.i18n.translations import _

router = console_router("/console/settings/quiet-chats", Scope.TENANT_WRITE)


async def offers_forgetting(view: View, modes: Sequence[str | None]) -> bool:
    """Check whether to ask this member: a number has assisted chats, and it is not decided."""
    assists = AiMode.ASSIST in modes or AiMode.AFTER_HOURS in modes
    if view.is_demo or not (assists and view.caller.may(Scope.TENANT_WRITE)):
        return False
    tenant = await view.services.tenants.get(view.tenant_id)
    return tenant.forgets_quiet_chats is None


@router.post("")
async def switch_forgetting(
    view: CurrentView, forgets: Annotated[bool, Form()] = False
) -> Response:
    await view.services.tenants.switch_forgetting(view.tenant_id, is_on=forgets)
    return done(
        _("Quiet chats will be forgotten") if forgets else _("All chats are kept"), reload=True
    )
