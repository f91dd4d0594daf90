"""Decides which errors of a send are failures of Meta or WAHA while the number looks connected."""

from messenger.domain import OutgoingMessage
from shared.channels.errors import NotSent, SendUnknown, reason_of
from shared.health.service_calls import Cause, OutsideService, ServiceCall, cause_of


def provider_call(send: OutgoingMessage) -> ServiceCall:
    name = "WAHA" if send.capabilities.pairing else "Meta"
    return ServiceCall(
        send.tenant_id, OutsideService.WHATSAPP, subject_id=send.channel_id, name=name
    )


def explain(error: NotSent | SendUnknown) -> Cause | None:
    # A subclass means a disconnected number or a closed channel.
    if type(error) not in (NotSent, SendUnknown) or error.data.get("is_of_storage"):
        return None
    if reason_of(error) == "rate_limited":
        return Cause.RATE_LIMITED
    # Meta's errors carry no HTTP status, because it reports some of its outages with 400.
    return Cause.ERROR if error.data.get("has_response") else cause_of(error)
