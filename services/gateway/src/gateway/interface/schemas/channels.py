"""Request and response schemas for channels."""

from datetime import datetime, timedelta
from typing import Annotated, Any, Literal

from pydantic import Field, model_validator

from commerce_agent.domain.value_objects.ai_mode import AiMode
from gateway.interface.schemas.common import RequestBody, ResponseBody
from shared.channels.lockouts import Lockout
from shared.kernel import limits
from shared.kernel.ids import ChannelId

MetaId = Annotated[str, Field(pattern=r"^[0-9]{1,32}$")]
MetaSecret = Annotated[str, Field(pattern=rf"^[ -~]{{1,{limits.SECRET}}}$")]


class CloudFields(RequestBody):
    """The settings of a `whatsapp_cloud` channel. The three secrets are never returned."""

    phone_number_id: MetaId | None = Field(default=None, description="Not the phone number.")
    business_account_id: MetaId | None = None
    access_token: MetaSecret | None = Field(
        default=None, repr=False, description="A system user's token."
    )
    app_secret: MetaSecret | None = Field(
        default=None, repr=False, description="It signs Meta's webhooks."
    )
    verify_token: MetaSecret | None = Field(
        default=None,
        repr=False,
        description="Any text. Enter it at Meta together with `webhook_url`.",
    )

    def settings(self, given: dict[str, Any]) -> dict[str, Any]:
        """Rename the given fields to the arguments of `ChannelService`."""
        renamed = {"phone_number_id": "session", "access_token": "api_key"}
        values = {name: value for name, value in given.items() if name not in renamed}
        return values | {new: given[old] for old, new in renamed.items() if given.get(old)}


class AiModeFields(RequestBody):
    """The choice of whom the AI answers on a number."""

    ai_mode: AiMode | None = Field(
        default=None,
        description="Until one is chosen, the AI answers everyone. Only a customer is `private`.",
    )
    allows_demo_model: bool | None = Field(
        default=None, description="Lets the offline model answer although `ai_mode` is set."
    )


class ChannelCreate(CloudFields, AiModeFields):
    """A channel. Only `whatsapp_cloud` takes Meta's ids and secrets, and it needs all five."""

    kind: Literal["waha", "simulator", "whatsapp_cloud"]
    name: str = Field(max_length=limits.CHANNEL_NAME)
    session: str = Field(
        default="default", max_length=limits.SESSION_NAME, description="WAHA's session name."
    )
    base_url: str | None = Field(
        default=None,
        max_length=limits.BASE_URL,
        description="The WAHA server's URL, or a replacement for https://graph.facebook.com.",
    )
    api_key: str | None = Field(
        default=None, max_length=limits.SECRET, description="The WAHA server's API key."
    )

    @model_validator(mode="after")
    def _require_fields_of_kind(self) -> ChannelCreate:
        is_cloud = self.kind == "whatsapp_cloud"
        wrong = [
            name for name in CloudFields.model_fields if (getattr(self, name) is None) is is_cloud
        ]
        if wrong:
            verb = "needs" if is_cloud else "takes no"
            raise ValueError(f"a {self.kind} channel {verb} {', '.join(wrong)}")
        return self


class ChannelUpdate(CloudFields, AiModeFields):
    """Changes to a channel. Omitted fields keep their values."""

    name: str | None = Field(default=None, max_length=limits.CHANNEL_NAME)
    session: str | None = Field(default=None, max_length=limits.SESSION_NAME)
    base_url: str | None = Field(default=None, max_length=limits.BASE_URL)
    api_key: str | None = Field(default=None, max_length=limits.SECRET)
    active: bool | None = None


class CapabilitiesResponse(ResponseBody):
    """What the channel's kind supports."""

    buttons: bool = Field(description="Otherwise choices are sent as numbered text.")
    templates: bool
    service_window: timedelta | None = Field(
        description="Time after the customer's last message in which free text can be sent."
    )
    history: bool = Field(description="Messages that were missed during an outage are recovered.")
    ban_risk: bool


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
    phone_number_id: str | None = None
    business_account_id: str | None = None
    webhook_verified_at: datetime | None = Field(
        default=None, description="When Meta completed the webhook handshake."
    )
    problem: str | None = Field(default=None, description="Why the number has `failed`.")
    problem_detail: str | None = Field(default=None, description="The cause, in English.")
    problem_until: datetime | None = Field(default=None, description="When a restriction expires.")
    unable_to_send_since: datetime | None = Field(
        default=None, description="When the number's current outage began."
    )
    heard_until: datetime | None = Field(
        default=None,
        description="Messages sent after this may be missing. Null once the number has caught up.",
    )
    lockout: Lockout | None = Field(
        default=None, description="Why WhatsApp refuses to connect the session, if it says."
    )
    lockout_until: datetime | None = Field(default=None, description="When a ban ends.")
    ai_mode: AiMode | None = Field(default=None, description="Null until one is chosen.")
    allows_demo_model: bool = False
    awaits_private_contacts: bool = Field(
        default=False,
        description="No model reads the number until its private contacts are chosen.",
    )
    capabilities: CapabilitiesResponse | None = None


class ChannelCreated(ChannelResponse):
    webhook_secret: str = Field(
        description="The HMAC key for WAHA, shown only once. Empty for `whatsapp_cloud`."
    )


class NewSecret(ResponseBody):
    webhook_url: str
    webhook_secret: str = Field(
        description="Shown only once. The previous secret is still accepted."
    )
