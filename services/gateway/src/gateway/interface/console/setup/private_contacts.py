"""Ticking private contacts among a linked phone's recent chats."""

import asyncio
from typing import Annotated, Final

from fastapi import Form, Query, Response
from pydantic import BaseModel, Field, Json

from gateway.application.services.whatsapp.sessions import NothingToPair, WhatsAppSessions
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FieldError, FormModel, done
from gateway.interface.console.routing import console_router
from gateway.interface.console.setup.steps import after_step
from gateway.interface.console.view import CurrentView, View
from gateway.interface.i18n.errors import error_message
from gateway.interface.i18n.translations import _
from shared.channels.addresses import phone_of
from shared.kernel import limits
from shared.kernel.errors import Conflict, DomainError
from shared.kernel.ids import ChannelId
from shared.persistence.unit_of_work import all_or_nothing
from shared.waha.errors import WahaRefused
from shared.waha.recent_chats import RecentChat

_PATH: Final = "/console/settings/numbers"
router = console_router(_PATH, Scope.CHANNELS_WRITE)

_PAGE_SIZE: Final = 50
_MAX_SHOWN: Final = 5000
_MAX_TICKED: Final = 500
_TIMEOUT_SECONDS: Final = 12
_Address = Annotated[str, Field(pattern=r"^[0-9]{1,32}@(c\.us|lid)$")]


class TickedContact(BaseModel):
    addresses: tuple[_Address, ...] = Field(min_length=1, max_length=limits.CHAT_ADDRESSES)
    name: str = Field(default="", max_length=limits.NAME)


class PrivateContactsForm(FormModel):
    contacts: list[Json[TickedContact]] = Field(default=[], max_length=_MAX_TICKED)
    erase: bool = False


@router.get("/{channel_id}/private")
async def private_contacts_page(
    view: CurrentView,
    channel_id: ChannelId,
    *,
    q: Annotated[str, Query(max_length=limits.SEARCH)] = "",
    shown: Annotated[int, Query(ge=1, le=_MAX_SHOWN)] = _PAGE_SIZE,
) -> Response:
    channel = await view.services.channels.get(view.tenant_id, channel_id)
    if not channel.capabilities.pairing:
        raise NothingToPair
    chats, problem = await _read_chats(view, view.services.sessions, channel_id)
    found = [chat for chat in chats if chat.matches(q.strip())]
    has_more = shown < min(len(found), _MAX_SHOWN)
    private = await view.services.private_contact_step.private_addresses(view.tenant_id)
    unlisted = private.difference(*(chat.addresses for chat in chats))
    return await view.page(
        "console/setup/private_contacts.html",
        channel=channel,
        problem=problem,
        q=q,
        total=len(chats),
        chats=found[:shown],
        private={chat for chat in found if private.intersection(chat.addresses)},
        has_private=bool(private),
        unlisted_phones=sorted(filter(None, map(phone_of, unlisted))),
        more=min(2 * shown, _MAX_SHOWN) if has_more else None,
    )


@router.post("/{channel_id}/private")
async def save_private_contacts(
    view: CurrentView, channel_id: ChannelId, form: Annotated[PrivateContactsForm, Form()]
) -> Response:
    """Make the ticked contacts private and end the step. Without any, it is skipped."""
    if form.erase and form.contacts:
        view.require(Scope.TENANT_WRITE)
    await view.services.channels.get(view.tenant_id, channel_id)
    actor = view.caller.name
    async with all_or_nothing():
        for each in form.contacts:
            try:
                await view.helpdesk.contact_modes.mark_private(
                    view.tenant_id, each.addresses, each.name or None, erase=form.erase, actor=actor
                )
            except Conflict as error:
                who = each.name or phone_of(each.addresses[0]) or _("Hidden number")
                raise FieldError("ticked", f"{who}: {error_message(error)}") from error
    await view.services.private_contact_step.finish(view.tenant_id, channel_id, actor=actor)
    message = _("Private contacts saved") if form.contacts else ""
    return done(message, go_to=after_step(view, f"{_PATH}/{channel_id}"))


async def _read_chats(
    view: View, sessions: WhatsAppSessions, channel_id: ChannelId
) -> tuple[list[RecentChat], str | None]:
    """Return the chats, or none and the reason."""
    try:
        async with asyncio.timeout(_TIMEOUT_SECONDS):
            if not (await sessions.status(view.tenant_id, channel_id)).working:
                return [], "not_linked"
            return await sessions.recent_chats(view.tenant_id, channel_id), None
    except WahaRefused:
        return [], "no_store"
    except DomainError, TimeoutError:
        return [], "unreachable"
