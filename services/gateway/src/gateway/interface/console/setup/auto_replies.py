"""The page on which the owner confirms her phone's greeting and away texts."""

from typing import Annotated

from fastapi import Form, Response
from pydantic import Field

from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FormModel, done
from gateway.interface.console.routing import console_router
from gateway.interface.console.setup.steps import errors_by_field
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.ids import ChannelId

router = console_router("/console/settings/numbers", Scope.CHANNELS_WRITE)


class AutoRepliesForm(FormModel):
    greeting_text: str = Field(default="", max_length=limits.PARAGRAPH)
    away_text: str = Field(default="", max_length=limits.PARAGRAPH)


@router.get("/{channel_id}/auto-replies")
async def auto_replies_page(view: CurrentView, channel_id: ChannelId) -> Response:
    channel = await view.services.channel_queries.get(view.tenant_id, channel_id)
    is_confirmed = channel.greeting_text is not None
    likely = (
        ()
        if is_confirmed
        else await view.services.channel_queries.likely_auto_replies(view.tenant_id, channel_id)
    )
    return await view.page(
        "console/setup/auto_replies.html", channel=channel, is_confirmed=is_confirmed, likely=likely
    )


@router.post("/{channel_id}/auto-replies")
async def confirm_auto_replies(
    view: CurrentView, channel_id: ChannelId, form: Annotated[AutoRepliesForm, Form()]
) -> Response:
    with errors_by_field():
        await view.services.auto_reply_texts.confirm(
            view.tenant_id, channel_id, greeting_text=form.greeting_text, away_text=form.away_text
        )
    return done(_("Saved"), go_to="/console/home")
