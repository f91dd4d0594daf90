"""Making a contact private by typing their number."""

import asyncio
from collections.abc import Sequence
from contextlib import suppress
from typing import Annotated, Final

from fastapi import Form, Response
from pydantic import Field

from commerce_agent.domain.entities.channels.channel import Channel, ChannelState
from commerce_agent.domain.services.inbound.alias_rules import addresses_of, phone_address
from commerce_agent.domain.value_objects.customers.phone import (
    BadPhone,
    Phone,
    is_in_numbering_plan,
    parse_phone,
)
from gateway.application.services.whatsapp.sessions import WhatsAppSessions
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FieldError, FormModel, Question, done, errors_on
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.errors import Conflict, DomainError

router = console_router("/console/settings/private-number", Scope.CHANNELS_WRITE)

_LOOKUP_SECONDS: Final = 3


class PrivateNumberForm(FormModel):
    phone: str = Field(default="", max_length=limits.PHONE)
    name: str = Field(default="", max_length=limits.NAME)
    erase: bool = False
    agreed: str = ""


@router.get("")
async def private_number_dialog(view: CurrentView, erase: bool = False) -> Response:
    return view.fragment("console/setup/private_number.html", erase=erase)


@router.post("")
async def save_private_number(
    view: CurrentView, form: Annotated[PrivateNumberForm, Form()]
) -> Response:
    if form.erase:
        view.require(Scope.TENANT_WRITE)
    numbers = await view.services.channels.list(view.tenant_id)
    phone = _read_phone(form)
    if {number.phone for number in numbers if number.phone} == {phone}:
        raise FieldError("phone", _("This is the shop's own number. Type the other person's."))

    address = phone_address(phone)
    addresses = addresses_of(address, await _find_lid(view.services.sessions, numbers, address))
    with errors_on("phone", Conflict):
        await view.helpdesk.contact_modes.mark_private(
            view.tenant_id, addresses, form.name or None, erase=form.erase, actor=view.caller.name
        )
    return done(_("%(phone)s is now private.", phone=phone))


def _read_phone(form: PrivateNumberForm) -> Phone:
    try:
        phone = parse_phone(form.phone)
    except BadPhone as error:
        message = _("Type one whole number, such as 0812 3456 7890 or +62 812 3456 7890.")
        raise FieldError("phone", message) from error
    # With a mistyped number, she would wrongly believe that the chat is private.
    question = _("%(phone)s looks mistyped. Make it private anyway?", phone=phone)
    if not is_in_numbering_plan(phone) and form.agreed != question:
        raise Question(question)
    return phone


async def _find_lid(
    sessions: WhatsAppSessions, numbers: Sequence[Channel], address: str
) -> str | None:
    """Ask for the person's hidden address, under which a chat may be stored already.

    If that fails, the address is resolved before their next message is stored.
    """
    for number in numbers:
        if number.active and number.capabilities.pairing and number.state is ChannelState.WORKING:
            with suppress(DomainError, TimeoutError):
                async with asyncio.timeout(_LOOKUP_SECONDS):
                    if lid := await sessions.find_lid(number.tenant_id, number.id, address):
                        return lid
    return None
