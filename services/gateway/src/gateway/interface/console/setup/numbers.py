"""``/console/settings/numbers``: adding WhatsApp numbers and linking their phones."""

import asyncio
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from itertools import chain, count
from typing import Annotated, Final
from urllib.parse import urlsplit

from fastapi import Form, Response
from fastapi.responses import JSONResponse, RedirectResponse
from pydantic import Field, Json

from commerce_agent.domain.entities.channels.channel import Channel
from commerce_agent.domain.entities.channels.errors import BadChannel, ChannelNameTaken
from commerce_agent.domain.value_objects.customers.phone import BadPhone
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FieldError, FormModel, done, errors_on
from gateway.interface.console.routing import console_router
from gateway.interface.console.setup.number_modes import ModeForm, mode_facts, save_mode
from gateway.interface.console.setup.steps import errors_by_field, is_from_setup
from gateway.interface.console.view import CurrentView, View
from gateway.interface.i18n.translations import _
from gateway.interface.schemas.whatsapp import PasskeyAssertion
from shared.channels.capabilities import ChannelKind
from shared.kernel import limits
from shared.kernel.errors import DomainError
from shared.kernel.ids import ChannelId
from shared.persistence.unit_of_work import all_or_nothing
from shared.security.addresses import AddressRefused
from shared.waha.client import SessionState
from shared.waha.errors import WahaRefused, WahaTooOld, WahaUnauthorized, WahaUnavailable

_PATH: Final = "/console/settings/numbers"
router = console_router(_PATH, Scope.CHANNELS_WRITE)

_STATUS_TIMEOUT_SECONDS: Final = 4
_DOCKER_RUN: Final = (
    "docker run -d --name waha --restart unless-stopped --network host -v waha:/app/.sessions"
    " -e WAHA_GOWS_DEVICE_REQUIRE_FULL_SYNC=false"
    " -e WAHA_GOWS_DEVICE_HISTORY_SYNC_FULL_SYNC_DAYS_LIMIT=7"
    " -e WAHA_GOWS_DEVICE_HISTORY_SYNC_RECENT_SYNC_DAYS_LIMIT=7"
    " -e WAHA_API_KEY={key} -e WHATSAPP_DEFAULT_ENGINE=GOWS devlikeapro/waha:gows-2026.12.1"
)
_INSTALL: Final = (
    f"KEY=$(openssl rand -hex 24) && {_DOCKER_RUN.format(key='$KEY')} && printf"
    " '\\nWAHA_SERVER_URL=http://localhost:3000\\nWAHA_API_KEY=%s\\n' $KEY >> .env"
)


@dataclass(frozen=True, slots=True)
class WahaState:
    """The platform's WAHA server as one shop sees it."""

    is_offered: bool
    is_configured: bool
    command: str | None
    """The command that starts it; ``None`` if it is running."""

    @property
    def is_usable(self) -> bool:
        return self.is_offered and self.command is None


async def waha_state(view: View) -> WahaState:
    numbers = view.services.setup.numbers
    if numbers.server is None:
        command = _INSTALL
    elif await numbers.is_running():
        command = None
    elif urlsplit(numbers.server).hostname == "waha":
        command = "docker compose up --detach waha"
    else:
        command = f"docker start waha || (. ./.env && {_DOCKER_RUN.format(key='$WAHA_API_KEY')})"
    is_offered = await numbers.is_offered(view.tenant_id, view.shop.slug)
    return WahaState(is_offered, numbers.server is not None, command)


class NumberForm(FormModel):
    name: str = Field(default="", max_length=limits.CHANNEL_NAME)


class NewNumberForm(NumberForm, ModeForm):
    """A number's name and mode."""


class OwnServerForm(NewNumberForm):
    base_url: str = Field(max_length=limits.BASE_URL)
    api_key: str = Field(default="", max_length=limits.SECRET, repr=False)
    session: str = Field(default="default", pattern=rf"^[A-Za-z0-9_-]{{1,{limits.SESSION_NAME}}}$")


class PasskeyForm(FormModel):
    assertion: Json[PasskeyAssertion]


class PhoneForm(FormModel):
    phone: str = Field(max_length=limits.PHONE)


class NewCodeForm(FormModel):
    code_phone: str = Field(default="", max_length=limits.PHONE)
    """The number that the expired code was for. Empty after a QR code."""


@router.get("")
async def numbers_page(view: CurrentView) -> Response:
    channels = await view.services.channel_queries.list(view.tenant_id, limit=200)
    numbers = [channel for channel in channels.data if not channel.capabilities.simulated]
    waha = None if view.region else await waha_state(view)
    return await view.page(
        "console/setup/numbers.html", numbers=numbers, waha=waha, mode_facts=await mode_facts(view)
    )


@router.post("")
async def add_number(view: CurrentView, form: Annotated[NewNumberForm, Form()]) -> Response:
    """Add a number on the platform's WAHA server and open its page."""
    async with all_or_nothing():
        with errors_by_field(), errors_on("name", ChannelNameTaken):
            channel = await view.services.setup.numbers.add(
                view.tenant_id, view.shop.slug, form.name or await free_name(view)
            )
        await save_mode(view, channel, form)
    return await _start_and_open(view, channel.id)


@router.post("/own-server")
async def add_own_number(view: CurrentView, form: Annotated[OwnServerForm, Form()]) -> Response:
    async with all_or_nothing():
        with (
            errors_by_field(),
            errors_on("name", ChannelNameTaken),
            errors_on("base_url", BadChannel),
        ):
            channel, _secret = await view.services.channels.create(
                view.tenant_id,
                kind=ChannelKind.WAHA,
                name=form.name or await free_name(view),
                session=form.session,
                base_url=form.base_url,
                api_key=form.api_key or None,
            )
        await save_mode(view, channel, form)
    return await _start_and_open(view, channel.id)


@router.get("/{channel_id}")
async def number_page(view: CurrentView, channel_id: ChannelId) -> Response:
    """Render a number's live state and the next step towards a linked phone."""
    channel = await view.services.channels.get(view.tenant_id, channel_id)
    if channel.kind is ChannelKind.WHATSAPP_CLOUD:
        return RedirectResponse(f"{_PATH}/cloud/{channel_id}", status_code=303)
    session = await _session(view, channel_id) if channel.active else _state("off")
    passkey_code = None
    if session.status == "passkey_confirmation_required":
        with suppress(WahaRefused, WahaUnavailable):  # the page then offers to reconnect
            passkey_code = await view.services.sessions.passkey_code(view.tenant_id, channel_id)
    is_too_old = False
    if channel.active and session.status != "unreachable":
        with suppress(DomainError, TimeoutError):
            async with asyncio.timeout(_STATUS_TIMEOUT_SECONDS):
                is_too_old = (
                    await view.services.sessions.version(view.tenant_id, channel_id)
                ).is_too_old
    is_on_own_server = channel.base_url == view.services.setup.numbers.server
    return await view.page(
        "console/setup/number.html",
        channel=channel,
        mode_facts=await mode_facts(view),
        state=session,
        stage=_stage(channel, session.status),
        is_too_old=is_too_old,
        passkey_code=passkey_code,
        waha=await waha_state(view)
        if is_on_own_server and session.status == "unreachable"
        else None,
    )


@router.get("/{channel_id}/qr.png")
async def qr_code(view: CurrentView, channel_id: ChannelId) -> Response:
    image = await view.services.sessions.qr(view.tenant_id, channel_id)
    return Response(image, media_type="image/png", headers={"cache-control": "no-store"})


@router.post("/{channel_id}/pairing-code")
async def pairing_code(
    view: CurrentView, channel_id: ChannelId, form: Annotated[PhoneForm, Form()]
) -> Response:
    return await _show_code(view, channel_id, form.phone)


@router.post("/{channel_id}/new-code")
async def new_code(
    view: CurrentView, channel_id: ChannelId, form: Annotated[NewCodeForm, Form()]
) -> Response:
    """Replace an expired code with one of the same kind."""
    await view.services.sessions.renew_pairing(view.tenant_id, channel_id)
    if not form.code_phone:
        return done(reload=True)
    return await _show_code(view, channel_id, form.code_phone)


async def _show_code(view: View, channel_id: ChannelId, phone: str) -> Response:
    if phone.startswith("8") and view.shop.currency == "IDR":
        phone = f"0{phone}"
    try:
        with errors_on("phone", BadPhone):
            code = await view.services.sessions.pairing_code(view.tenant_id, channel_id, phone)
    except (WahaRefused, WahaUnavailable) as error:
        message = _("WhatsApp gave no code. Check the number and try again, or scan the QR code.")
        raise FieldError("phone", message) from error
    return view.fragment("console/setup/pairing_code.html", code=code, phone=phone)


@router.get("/{channel_id}/passkey")
async def passkey_challenge(view: CurrentView, channel_id: ChannelId) -> Response:
    with _passkey_step():
        challenge = await view.services.sessions.passkey_challenge(view.tenant_id, channel_id)
    return JSONResponse(challenge, headers={"cache-control": "no-store"})


@router.post("/{channel_id}/passkey")
async def submit_passkey(
    view: CurrentView, channel_id: ChannelId, form: Annotated[PasskeyForm, Form()]
) -> Response:
    assertion = form.assertion.model_dump(by_alias=True)
    with _passkey_step():
        await view.services.sessions.submit_passkey(view.tenant_id, channel_id, assertion)
    return done()


@router.post("/{channel_id}/passkey/confirm")
async def confirm_passkey(view: CurrentView, channel_id: ChannelId) -> Response:
    with _passkey_step():
        await view.services.sessions.confirm_passkey(view.tenant_id, channel_id)
    return done()


@contextmanager
def _passkey_step() -> Iterator[None]:
    """Replace the advice of a refused step, which names REST routes."""
    try:
        yield
    except (WahaRefused, WahaUnavailable) as error:
        raise WahaRefused("The passkey step failed. Reconnect and link the phone again.") from error


@router.post("/{channel_id}/reconnect")
async def reconnect(view: CurrentView, channel_id: ChannelId) -> Response:
    """Switch the number on and restart its session. The reload removes a former pairing code."""
    await view.services.channels.update(view.tenant_id, channel_id, active=True)
    await view.services.sessions.reconnect(view.tenant_id, channel_id)
    return done(reload=True)


@router.post("/{channel_id}/unlink")
async def unlink(view: CurrentView, channel_id: ChannelId) -> Response:
    await view.services.sessions.logout(view.tenant_id, channel_id)
    await view.services.sessions.start(view.tenant_id, channel_id)
    return done(_("Phone unlinked"), reload=True)


@router.post("/{channel_id}/switch-off")
async def switch_off(view: CurrentView, channel_id: ChannelId) -> Response:
    await view.services.channels.update(view.tenant_id, channel_id, active=False)
    return done(_("Number switched off"))


@router.post("/{channel_id}/delete")
async def delete_number(view: CurrentView, channel_id: ChannelId) -> Response:
    channel = await view.services.channels.get(view.tenant_id, channel_id)
    if channel.active:  # the page was opened before it was switched on
        return done(_("This number is switched on, so it was not deleted"), reload=True)
    await view.services.channels.delete(
        view.tenant_id, channel_id, expected_version=channel.version
    )
    return done(_("Number deleted"), go_to=_PATH)


class ChangeForm(NumberForm):
    base_url: str = Field(default="", max_length=limits.BASE_URL)
    api_key: str = Field(default="", max_length=limits.SECRET, repr=False)


@router.post("/{channel_id}")
async def change_number(
    view: CurrentView, channel_id: ChannelId, form: Annotated[ChangeForm, Form()]
) -> Response:
    changes = {name: value for name, value in form.model_dump().items() if value}
    with errors_by_field(), errors_on("name", ChannelNameTaken), errors_on("base_url", BadChannel):
        await view.services.channels.update(view.tenant_id, channel_id, **changes)
    return done(_("Number saved"), reload=True)


async def free_name(view: View) -> str:
    """Return a name that none of the shop's numbers has."""
    taken = {channel.name for channel in await view.services.channels.list(view.tenant_id)}
    names = chain(["WhatsApp"], (f"WhatsApp {number}" for number in count(2)))
    return next(name for name in names if name not in taken)


async def _start_and_open(view: View, channel_id: ChannelId) -> Response:
    with suppress(DomainError):  # the number's page says what is wrong
        await view.services.sessions.start(view.tenant_id, channel_id)
    return done(go_to=f"{_PATH}/{channel_id}" + ("?from=setup" if is_from_setup(view) else ""))


async def _session(view: View, channel_id: ChannelId) -> SessionState:
    try:
        async with asyncio.timeout(_STATUS_TIMEOUT_SECONDS):
            return await view.services.sessions.observe(view.tenant_id, channel_id)
    except WahaUnauthorized:
        return _state("wrong_key")
    except WahaTooOld:
        return _state("too_old")
    except AddressRefused:
        return _state("address_refused")
    except WahaUnavailable, WahaRefused, TimeoutError:
        return _state("unreachable")


def _stage(channel: Channel, status: str) -> str:
    """Choose what the page shows: the session's status, a lockout, ``expired`` or ``down``."""
    if channel.lockout and status in ("starting", "failed", "stopped"):
        return channel.lockout.value
    if status == "failed" and channel.needs_pairing:
        return "expired"
    is_down = channel.unable_to_send_since is not None and not channel.needs_pairing
    return "down" if is_down and status in ("working", "starting") else status


def _state(status: str) -> SessionState:
    return SessionState(status, None, None)
