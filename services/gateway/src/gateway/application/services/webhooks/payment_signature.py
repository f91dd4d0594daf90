"""Whether a payment provider's webhook is what it says it is."""

from collections.abc import Callable, Mapping, Sequence
from time import monotonic

from commerce_agent.domain.value_objects.ids import PaymentAccountId
from commerce_agent.domain.value_objects.payment_provider import PaymentProvider
from gateway.application.ports.payment_endpoints import PaymentEndpoint, PaymentEndpointSource
from gateway.application.services.webhooks.whatsapp_signature import (
    SECRET_CACHE_TTL,
    SECRET_RELOAD_INTERVAL,
    BadSignature,
    UnknownEndpoint,
)
from gateway.application.ttl_cache import TtlCache
from shared.kernel.ids import TenantId


class PaymentWebhookAccess:
    """Holds every tenant's payment accounts for ten seconds, as `WebhookAccess` holds channels."""

    def __init__(
        self, source: PaymentEndpointSource, *, now: Callable[[], float] = monotonic
    ) -> None:
        self._endpoints: TtlCache[TenantId, Sequence[PaymentEndpoint]] = TtlCache(
            source.of_tenant, ttl=SECRET_CACHE_TTL, now=now
        )

    async def admit(
        self, tenant_id: TenantId, provider: PaymentProvider, account_id: PaymentAccountId | None
    ) -> None:
        """Raises `UnknownEndpoint`: no such tenant, or no such account of it."""
        if _choose(await self._endpoints.get(tenant_id), provider, account_id):
            return
        # it may have been made a moment ago
        present = await self._endpoints.get_newer(tenant_id, SECRET_RELOAD_INTERVAL)
        if not _choose(present, provider, account_id):
            raise UnknownEndpoint

    async def verify(
        self,
        tenant_id: TenantId,
        provider: PaymentProvider,
        account_id: PaymentAccountId | None,
        headers: Mapping[str, str],
        body: bytes,
    ) -> PaymentAccountId:
        """The account whose secret the sender knows; the lowest id if several share it.

        Raises:
            BadSignature: it knows none, also after a look at the present ones.
        """
        known = await self._endpoints.get(tenant_id)
        sender = _sender(_choose(known, provider, account_id), headers, body)
        if sender is None:
            present = await self._endpoints.get_newer(tenant_id, SECRET_RELOAD_INTERVAL)
            if present is not known:
                sender = _sender(_choose(present, provider, account_id), headers, body)
        if sender is None:
            raise BadSignature
        return sender


def _sender(
    endpoints: Sequence[PaymentEndpoint], headers: Mapping[str, str], body: bytes
) -> PaymentAccountId | None:
    genuine = (e.account_id for e in endpoints if e.gateway.is_genuine(headers, body))
    return next(genuine, None)


def _choose(
    endpoints: Sequence[PaymentEndpoint],
    provider: PaymentProvider,
    account_id: PaymentAccountId | None,
) -> Sequence[PaymentEndpoint]:
    return [
        endpoint
        for endpoint in endpoints
        if endpoint.provider is provider and account_id in (None, endpoint.account_id)
    ]
