"""Request and response schemas for channels."""

from typing import Literal

from pydantic import Field

from gateway.interface.schemas.common import RequestBody, ResponseBody
from shared.kernel.ids import ChannelId


class ChannelCreate(RequestBody):
    kind: Literal["waha", "simulator"]
    name: str = Field(max_length=100)
    session: str = Field(default="default", max_length=54, description="WAHA's session name.")
    base_url: str | None = Field(default=None, max_length=500, description="The WAHA server's URL.")
    api_key: str | None = Field(
        default=None, max_length=500, description="The WAHA server's API key."
    )


class ChannelUpdate(RequestBody):
    """Changes to a channel. Omitted fields keep their values."""

    name: str | None = Field(default=None, max_length=100)
    session: str | None = Field(default=None, max_length=54)
    base_url: str | None = Field(default=None, max_length=500)
    api_key: str | None = Field(default=None, max_length=500)
    active: bool | None = None


class ChannelResponse(ResponseBody):
    id: ChannelId
    kind: str
    name: str
    session: str
    base_url: str | None
    has_api_key: bool
    state: str
    phone: str | None
    active: bool
    rotating_secret: bool
    gap_repair: str
    is_test: bool = Field(default=False, description="Orders placed here are test orders.")
    version: int
    webhook_url: str = ""


class ChannelCreated(ChannelResponse):
    webhook_secret: str = Field(description="The HMAC key for WAHA. Shown only once.")


class NewSecret(ResponseBody):
    webhook_url: str
    webhook_secret: str = Field(
        description="Shown only once. The previous secret is still accepted."
    )
