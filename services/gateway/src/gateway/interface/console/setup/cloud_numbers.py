"""``/console/settings/numbers/cloud``: connecting a number through Meta's Cloud API."""

import secrets
from typing import Annotated, Any, Final

from fastapi import Form, Response
from pydantic import Field

from commerce_agent.application.services.channels.cloud_numbers import BadPin
from commerce_agent.domain.entities.channels.errors import (
    BadChannel,
    ChannelNameTaken,
    ChannelNotFound,
)
from gateway.application.public_urls import PublicAddresses
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FieldError, FormModel, done, errors_on
from gateway.interface.console.routing import console_router
from gateway.interface.console.setup.number_modes import ModeForm, mode_facts, save_mode
from gateway.interface.console.setup.numbers import free_name
from gateway.interface.console.setup.steps import is_from_setup
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import _
from shared.channels.capabilities import ChannelKind
from shared.kernel import limits
from shared.kernel.ids import ChannelId
from shared.persistence.unit_of_work import all_or_nothing
from shared.whatsapp_cloud.errors import MetaRefused

_PATH: Final = "/console/settings/numbers/cloud"
router = console_router(_PATH, Scope.CHANNELS_WRITE)


class CloudForm(FormModel):
    name: str = Field(default="", max_length=limits.CHANNEL_NAME)
    phone_number_id: str = Field(max_length=limits.PROVIDER_ID)
    business_account_id: str = Field(max_length=limits.PROVIDER_ID)
    access_token: str = Field(default="", max_length=limits.SECRET, repr=False)
    app_secret: str = Field(default="", max_length=limits.SECRET, repr=False)
    base_url: str = Field(default="", max_length=limits.BASE_URL)

    def settings(self, *, needs_secrets: bool) -> dict[str, Any]:
        """Return the filled-in fields as arguments of `ChannelService`. Raises `FieldError`."""
        for field in ("phone_number_id", "business_account_id"):
            value = getattr(self, field)
            if not (value.isascii() and value.isdecimal()) or value[0] == "0" or len(value) > 32:
                raise FieldError(field, _("Copy the ID from Meta. It is not the phone number."))
        for field in ("access_token", "app_secret"):
            value = getattr(self, field)
            if (needs_secrets and not value) or not (value.isascii() and value.isprintable()):
                raise FieldError(field, _("Paste it exactly as Meta shows it."))
        given = {
            "session": self.phone_number_id,
            "business_account_id": self.business_account_id,
            "api_key": self.access_token,
            "app_secret": self.app_secret,
            "base_url": self.base_url,
        }
        return {name: value for name, value in given.items() if value}


class NewCloudForm(CloudForm, ModeForm):
    """A number's details and mode."""


class PinForm(FormModel):
    pin: str = Field(max_length=limits.RAW_TEXT, repr=False)


@router.get("")
async def new_cloud_number_page(view: CurrentView) -> Response:
    is_https = view.services.setup.address.is_https
    return await view.page(
        "console/setup/cloud_new.html", is_https=is_https, mode_facts=await mode_facts(view)
    )


@router.post("")
async def add_cloud_number(view: CurrentView, form: Annotated[NewCloudForm, Form()]) -> Response:
    async with all_or_nothing():
        with errors_on("name", ChannelNameTaken), errors_on("base_url", BadChannel):
            channel, _secret = await view.services.channels.create(
                view.tenant_id,
                kind=ChannelKind.WHATSAPP_CLOUD,
                name=form.name or await free_name(view),
                verify_token=secrets.token_urlsafe(24),
                **form.settings(needs_secrets=True),
            )
        await save_mode(view, channel, form)
    return done(go_to=f"{_PATH}/{channel.id}" + ("?from=setup" if is_from_setup(view) else ""))


@router.get("/{channel_id}")
async def cloud_number_page(view: CurrentView, channel_id: ChannelId) -> Response:
    """Render the remaining steps from what is stored. Only the test button calls Meta."""
    tenant_id = view.tenant_id
    channel = await view.services.channel_queries.get(tenant_id, channel_id)
    if channel.deleted_at is not None:
        raise ChannelNotFound
    addresses = PublicAddresses(view.services.settings.http.base_url)
    return await view.page(
        "console/setup/cloud_number.html",
        channel=channel,
        mode_facts=await mode_facts(view),
        verify_token=await view.services.cloud_setup.verify_token(tenant_id, channel_id),
        webhook_url=addresses.webhook(tenant_id, channel_id, channel.kind),
        traffic=await view.services.channel_queries.traffic(tenant_id, channel_id),
        is_https=view.services.setup.address.is_https,
    )


@router.post("/{channel_id}")
async def change_cloud_number(
    view: CurrentView, channel_id: ChannelId, form: Annotated[CloudForm, Form()]
) -> Response:
    with errors_on("name", ChannelNameTaken), errors_on("base_url", BadChannel):
        await view.services.channels.update(
            view.tenant_id, channel_id, name=form.name or None, **form.settings(needs_secrets=False)
        )
    await view.services.cloud_setup.check(view.tenant_id, channel_id)
    return done(_("Number saved"), reload=True)


@router.post("/{channel_id}/check")
async def check_cloud_connection(view: CurrentView, channel_id: ChannelId) -> Response:
    result = await view.services.cloud_setup.check(view.tenant_id, channel_id)
    return done() if result.problem else done(_("Meta accepts these details"))


@router.post("/{channel_id}/register")
async def register_with_pin(
    view: CurrentView, channel_id: ChannelId, form: Annotated[PinForm, Form()]
) -> Response:
    try:
        with errors_on("pin", BadPin):
            await view.services.cloud_setup.register(view.tenant_id, channel_id, form.pin)
    except MetaRefused as problem:
        raise FieldError("pin", problem.detail) from problem
    return done()


@router.post("/{channel_id}/switch-on")
async def switch_cloud_number_on(view: CurrentView, channel_id: ChannelId) -> Response:
    await view.services.channels.update(view.tenant_id, channel_id, active=True)
    return done()
