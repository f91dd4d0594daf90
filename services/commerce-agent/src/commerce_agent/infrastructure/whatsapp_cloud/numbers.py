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
from shared.whatsapp_cloud.health import read_block, read_messaging_limit

_LIMIT_FIELD: Final = "whatsapp_business_manager_messaging_limit"
_NUMBER_FIELDS: Final = {
    "fields": f"display_phone_number,verified_name,platform_type,health_status,{_LIMIT_FIELD}"
}
_UNREGISTERED: Final = ("NOT_APPLICABLE", "ON_PREMISE")


@dataclass(frozen=True, slots=True)
class GraphCloudNumbers:
    """Implements `CloudNumbers`."""

    clients: GraphClients

    async def connect(self, tenant: Tenant, channel: Channel) -> NumberCheck:
        app_secret = ChannelSecrets.of(tenant, self.clients.keys).webhook_secret(channel)
        async with self.clients.open(tenant, channel) as graph:
            return await _or_refusal(_connect(graph, app_secret))

    async def read_health(self, tenant: Tenant, channel: Channel) -> NumberCheck:
        async with self.clients.open(tenant, channel) as graph:
            return await _or_refusal(_read_number(graph))

    async def register(self, tenant: Tenant, channel: Channel, pin: str) -> None:
        async with self.clients.open(tenant, channel) as graph:
            body = {"messaging_product": "whatsapp", "pin": pin}
            await graph.request("POST", f"{graph.account.phone_number_id}/register", json=body)


async def _or_refusal(check: Awaitable[NumberCheck]) -> NumberCheck:
    try:
        return await check
    except MetaRefused as refusal:
        return NumberCheck(problem=refusal.failure.reason, detail=refusal.detail)


async def _read_number(graph: GraphClient) -> NumberCheck:
    reading = graph.request("GET", graph.account.phone_number_id, params=_NUMBER_FIELDS)
    number = await _failing_as("wrong_number_id", reading)
    block = read_block(number.get("health_status"))
    found = NumberCheck(
        phone=name(number.get("display_phone_number")),
        verified_name=name(number.get("verified_name")),
        problem=block.reason if block else None,
        detail=block.detail if block else None,
        is_limited=dig(number, "health_status", "can_send_message") == "LIMITED",
        messaging_limit=read_messaging_limit(number.get(_LIMIT_FIELD)),
    )
    is_unregistered = number.get("platform_type") in _UNREGISTERED
    return replace(found, problem="number_not_registered") if is_unregistered else found


async def _connect(graph: GraphClient, app_secret: str) -> NumberCheck:
    number_id, account_id = graph.account.phone_number_id, graph.account.business_account_id
    found = await _read_number(graph)
    listing = graph.request("GET", f"{account_id}/phone_numbers", params={"limit": "100"})
    numbers = as_list((await _failing_as("wrong_account_id", listing)).get("data"))
    if number_id not in (dig(each, "id") for each in numbers):
        return replace(found, problem="wrong_account_id", detail=None)
    # Meta verifies this proof, so a wrong secret shows now and not as rejected webhooks later.
    proof = hmac.new(app_secret.encode(), graph.account.access_token.encode(), "sha256").hexdigest()
    proving = graph.request("GET", number_id, params={"appsecret_proof": proof})
    await _failing_as("wrong_app_secret", proving)
    await _failing_as("permission_missing", graph.request("POST", f"{account_id}/subscribed_apps"))
    return found


async def _failing_as(problem: str, request: Awaitable[dict[str, Any]]) -> dict[str, Any]:
    """Name the setting that a request tests, if Meta refuses it as merely invalid."""
    try:
        return await request
    except MetaRefused as refusal:
        if refusal.failure.remedy is not Remedy.FAIL:
            raise
        failure = Failure(reason=problem, remedy=Remedy.FAIL, detail=refusal.detail)
        raise MetaRefused(failure) from refusal
