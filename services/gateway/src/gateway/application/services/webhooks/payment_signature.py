"""Signature verification for payment provider webhooks."""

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
    """A verifier of payment webhooks. It caches each tenant's accounts for ten seconds."""

    def __init__(
        self, source: PaymentEndpointSource, *, now: Callable[[], float] = monotonic
    ) -> None:
        self._endpoints: TtlCache[TenantId, Sequence[PaymentEndpoint]] = TtlCache(
            source.of_tenant, ttl=SECRET_CACHE_TTL, now=now
        )

    async def admit(
        self, tenant_id: TenantId, provider: PaymentProvider, account_id: PaymentAccountId | None
    ) -> None:
        """Check that the tenant and the account exist. Raises `UnknownEndpoint`."""
        if _choose(await self._endpoints.get(tenant_id), provider, account_id):
            return
        # The account may be newer than the cache entry.
        reloaded = await self._endpoints.get_newer(tenant_id, SECRET_RELOAD_INTERVAL)
        if not _choose(reloaded, provider, account_id):
            raise UnknownEndpoint

    async def verify(
        self,
        tenant_id: TenantId,
        provider: PaymentProvider,
        account_id: PaymentAccountId | None,
        headers: Mapping[str, str],
        body: bytes,
    ) -> PaymentAccountId:
        """Return the account whose secret authenticates the request; the lowest id if several do.

        Raises:
            BadSignature: no secret matches, even after reloading them.
        """
        cached = await self._endpoints.get(tenant_id)
        sender = _sender(_choose(cached, provider, account_id), headers, body)
        if sender is None:
            reloaded = await self._endpoints.get_newer(tenant_id, SECRET_RELOAD_INTERVAL)
            if reloaded is not cached:
                sender = _sender(_choose(reloaded, provider, account_id), headers, body)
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
