"""Incoming webhooks from WhatsApp and payment providers, and outgoing ones to integrators."""

from dataclasses import dataclass
from datetime import timedelta
from functools import partial

from commerce_agent.application.services.channels.cloud_numbers import CloudSetup
from commerce_agent.application.services.custom_tools import CustomToolCaller, CustomToolService
from commerce_agent.infrastructure.custom_tools import HttpToolEndpoints
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from commerce_agent.infrastructure.persistence.webhooks.endpoints import SqlWebhookEndpoints
from commerce_agent.infrastructure.persistence.webhooks.queries import SqlWebhookDeliveries
from commerce_agent.infrastructure.persistence.webhooks.secrets import SqlWebhookSecrets
from commerce_agent.infrastructure.whatsapp_cloud import GraphClients, GraphCloudNumbers
from gateway.application.services.webhooks import (
    META_SIGNATURE,
    PaymentWebhookAccess,
    WebhookAccess,
)
from gateway.infrastructure.persistence.webhooks import SqlEndpointSource, StoredPaymentEndpoints
from gateway.wiring.resources import Resources
from shared.inbox import InboxWriter
from shared.persistence.database import Database
from shared.security.addresses import AllowedHosts

_META_TIMEOUT = timedelta(seconds=8)


@dataclass(frozen=True, kw_only=True)
class WebhookServices:
    """Incoming webhooks from WhatsApp and payment providers, and outgoing ones to integrators."""

    inbox: InboxWriter
    webhook_access: WebhookAccess
    payment_webhook_access: PaymentWebhookAccess
    webhook_deliveries: SqlWebhookDeliveries
    webhook_endpoints: SqlWebhookEndpoints
    webhook_secrets: SqlWebhookSecrets
    cloud_webhook_access: WebhookAccess
    cloud_setup: CloudSetup
    custom_tools: CustomToolService
    tool_caller: CustomToolCaller


def build_webhooks(
    resources: Resources, inbox: InboxWriter, webhook_database: Database
) -> WebhookServices:
    settings = resources.settings
    database = resources.database
    endpoints = SqlEndpointSource(webhook_database, resources.keys)
    graph = GraphClients(resources.keys, settings.outbound_hosts, _META_TIMEOUT)
    uow = partial(SqlUnitOfWork, database)
    tool_endpoints = HttpToolEndpoints(settings.security.outbound_allow_hosts)
    database.on_close(tool_endpoints.aclose)
    return WebhookServices(
        inbox=inbox,
        webhook_access=WebhookAccess(endpoints),
        cloud_webhook_access=WebhookAccess(endpoints, scheme=META_SIGNATURE),
        cloud_setup=CloudSetup(uow, resources.keys, GraphCloudNumbers(graph)),
        payment_webhook_access=PaymentWebhookAccess(
            StoredPaymentEndpoints(
                partial(SqlUnitOfWork, webhook_database),
                resources.keys,
                resources.gateways.providers,
            )
        ),
        webhook_deliveries=SqlWebhookDeliveries(database),
        webhook_endpoints=SqlWebhookEndpoints(
            database, resources.keys, AllowedHosts(settings.security.outbound_allow_hosts)
        ),
        webhook_secrets=SqlWebhookSecrets(database, resources.keys),
        custom_tools=CustomToolService(uow, resources.keys, tool_endpoints),
        tool_caller=CustomToolCaller(uow, resources.keys, tool_endpoints),
    )
