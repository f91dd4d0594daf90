"""Testing, subscribing and registering a Cloud API number through the Graph API."""

import hmac
from collections.abc import Awaitable
from dataclasses import dataclass, replace
from typing import Any, Final

from commerce_agent.application.ports.channels.cloud_numbers import NumberCheck
from commerce_agent.application.services.channels.secrets import ChannelSecrets
from commerce_agent.domain.entities.channel import Channel
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.infrastructure.whatsapp_cloud.graph_clients import GraphClients
from shared.channels.json_fields import as_list, dig, name
from shared.whatsapp_cloud.errors import Failure, MetaRefused, Remedy
from shared.whatsapp_cloud.graph import GraphClient

_NUMBER_FIELDS: Final = {"fields": "display_phone_number,verified_name,platform_type"}
_UNREGISTERED: Final = ("NOT_APPLICABLE", "ON_PREMISE")


@dataclass(frozen=True, slots=True)
class GraphCloudNumbers:
    """Implements `CloudNumbers`."""

    clients: GraphClients

    async def connect(self, tenant: Tenant, channel: Channel) -> NumberCheck:
        app_secret = ChannelSecrets.of(tenant, self.clients.keys).webhook_secret(channel)
        async with self.clients.open(tenant, channel) as graph:
            try:
                return await _connect(graph, app_secret)
            except MetaRefused as refusal:
                return NumberCheck(problem=refusal.failure.reason, detail=refusal.detail)

    async def register(self, tenant: Tenant, channel: Channel, pin: str) -> None:
        async with self.clients.open(tenant, channel) as graph:
            body = {"messaging_product": "whatsapp", "pin": pin}
            await graph.request("POST", f"{graph.account.phone_number_id}/register", json=body)


async def _connect(graph: GraphClient, app_secret: str) -> NumberCheck:
    number_id, account_id = graph.account.phone_number_id, graph.account.business_account_id
    number = await _blame("wrong_number_id", graph.request("GET", number_id, params=_NUMBER_FIELDS))
    found = NumberCheck(
        phone=name(number.get("display_phone_number")),
        verified_name=name(number.get("verified_name")),
    )
    listing = graph.request("GET", f"{account_id}/phone_numbers", params={"limit": "100"})
    numbers = as_list((await _blame("wrong_account_id", listing)).get("data"))
    if number_id not in (dig(each, "id") for each in numbers):
        return replace(found, problem="wrong_account_id")
    # Meta verifies this proof, so a wrong secret shows now and not as rejected webhooks later.
    proof = hmac.new(app_secret.encode(), graph.account.access_token.encode(), "sha256").hexdigest()
    proving = graph.request("GET", number_id, params={"appsecret_proof": proof})
    await _blame("wrong_app_secret", proving)
    await _blame("permission_missing", graph.request("POST", f"{account_id}/subscribed_apps"))
    if number.get("platform_type") in _UNREGISTERED:
        return replace(found, problem="number_not_registered")
    return found


async def _blame(problem: str, request: Awaitable[dict[str, Any]]) -> dict[str, Any]:
    """Name the setting that a request tests, if Meta refuses it as merely invalid."""
    try:
        return await request
    except MetaRefused as refusal:
        if refusal.failure.remedy is not Remedy.FAIL:
            raise
        failure = Failure(reason=problem, remedy=Remedy.FAIL, detail=refusal.detail)
        raise MetaRefused(failure) from refusal
