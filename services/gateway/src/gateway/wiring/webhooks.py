"""Incoming webhooks from WhatsApp and payment providers, and outgoing ones to integrators."""

from functools import partial

from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from commerce_agent.infrastructure.persistence.webhooks.endpoints import SqlWebhookEndpoints
from commerce_agent.infrastructure.persistence.webhooks.queries import SqlWebhookDeliveries
from commerce_agent.infrastructure.persistence.webhooks.secrets import SqlWebhookSecrets
from gateway.application.services.webhooks.payment_signature import PaymentWebhookAccess
from gateway.application.services.webhooks.whatsapp_signature import WebhookAccess
from gateway.container import (
    WebhookServices,
)
from gateway.infrastructure.persistence.payment_endpoints import StoredPaymentEndpoints
from gateway.infrastructure.persistence.webhook_endpoints import SqlEndpointSource
from gateway.wiring.resources import Resources
from shared.inbox import InboxWriter
from shared.persistence.database import Database
from shared.security.addresses import AllowedHosts


def build_webhooks(
    resources: Resources, inbox: InboxWriter, webhook_database: Database
) -> WebhookServices:
    settings, database = resources.settings, resources.database
    return WebhookServices(
        inbox=inbox,
        webhook_access=WebhookAccess(SqlEndpointSource(webhook_database, resources.keys)),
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
    )
