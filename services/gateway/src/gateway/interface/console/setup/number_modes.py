"""The choice of whom the AI answers on a number."""

from dataclasses import dataclass
from typing import Annotated, Literal

from fastapi import Form, Response

from commerce_agent.domain.entities.channels.channel import Channel
from commerce_agent.domain.services.delivery.schedule import opening_hours
from commerce_agent.domain.value_objects.ai_mode import AiMode
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FormModel, done
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from gateway.interface.i18n.translations import _
from shared.kernel.ids import ChannelId

router = console_router("/console/settings/numbers", Scope.CHANNELS_WRITE)


class ModeForm(FormModel):
    ai_mode: Literal["assist", "after_hours", "answer"] | None = None
    allows_demo_model: bool = False


@dataclass(frozen=True, slots=True)
class ModeFacts:
    """The facts on which the choice depends."""

    has_demo_model: bool
    has_hours: bool


async def mode_facts(view: View) -> ModeFacts | None:
    """Load the facts for a whole page. The choice is in no region."""
    if view.region:
        return None
    tenant = await view.services.tenants.get(view.tenant_id)
    hours = opening_hours(tenant.business_hours, tenant.profile.hours)
    progress = await view.services.setup.queries.progress(view.tenant_id)
    return ModeFacts(has_demo_model=not progress.model, has_hours=not hours.is_always)


async def save_mode(view: View, channel: Channel, form: ModeForm) -> None:
    """Store the form's mode, if it has one. A new phone then waits for its private contacts."""
    if form.ai_mode is None:
        return
    mode = AiMode(form.ai_mode)
    await view.services.ai_modes.set_number_mode(
        view.tenant_id,
        channel.id,
        mode,
        allows_demo_model=form.allows_demo_model,
        awaits_private_contacts=True if channel.awaits_first_link else None,
        actor=view.caller.name,
    )


@router.post("/{channel_id}/mode")
async def change_number_mode(
    view: CurrentView, channel_id: ChannelId, form: Annotated[ModeForm, Form()]
) -> Response:
    await save_mode(view, await view.services.channels.get(view.tenant_id, channel_id), form)
    return done(_("Number saved"), reload=True)


@router.post("/{channel_id}/mode/dismiss")
async def dismiss_mode_offer(view: CurrentView, channel_id: ChannelId) -> Response:
    await view.services.channels.dismiss_mode_offer(view.tenant_id, channel_id)
    return done(_("You can choose later on the number's page."))
