"""Verification of the senders of WhatsApp and payment webhooks."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import timedelta
from time import monotonic

from commerce_agent.domain.value_objects.ids import PaymentAccountId
from commerce_agent.domain.value_objects.payments import PaymentProvider
from gateway.application.ports.webhooks import (
    Endpoint,
    EndpointSource,
    PaymentEndpoint,
    PaymentEndpointSource,
)
from shared.kernel.errors import NotFound, Unauthorized
from shared.kernel.ids import ChannelId, TenantId
from shared.kernel.ttl_cache import TtlCache
from shared.security.signatures import hmac_sha512_matches, hub_signature_matches

SECRET_CACHE_TTL = timedelta(seconds=10)
SECRET_RELOAD_INTERVAL = timedelta(seconds=1)
"""Minimum interval, per tenant, between reloads caused by an unmatched signature."""

SIGNATURE_LENGTH = 128
"""Hexadecimal digits of an HMAC-SHA512."""


@dataclass(frozen=True, slots=True)
class SignatureScheme:
    """How a provider signs its webhooks."""

    length: int
    matches: Callable[[str, bytes, str | None], bool]


WAHA_SIGNATURE = SignatureScheme(SIGNATURE_LENGTH, hmac_sha512_matches)
META_SIGNATURE = SignatureScheme(len("sha256=") + 64, hub_signature_matches)


class UnknownEndpoint(NotFound):
    code = "unknown_webhook"
    message = "There is no webhook at this address."


class BadSignature(Unauthorized):
    code = "bad_signature"
    message = "The webhook signature is missing or invalid."


class WebhookAccess:
    """A verifier of WhatsApp webhooks. It caches each tenant's secrets for ten seconds."""

    def __init__(
        self,
        source: EndpointSource,
        *,
        now: Callable[[], float] = monotonic,
        scheme: SignatureScheme = WAHA_SIGNATURE,
    ) -> None:
        self._scheme = scheme
        self._endpoints: TtlCache[TenantId, Sequence[Endpoint] | None] = TtlCache(
            source.of_tenant, ttl=SECRET_CACHE_TTL, now=now
        )
        self._unknown: TtlCache[tuple[TenantId, ChannelId], Sequence[Endpoint] | None] = TtlCache(
            lambda key: self._endpoints.get_newer(key[0], timedelta(0)),
            ttl=SECRET_RELOAD_INTERVAL,
            now=now,
        )

    async def admit(
        self, tenant_id: TenantId, channel_id: ChannelId | None, signature: str | None
    ) -> None:
        """Reject an invalid request early, before its body is read.

        Raises:
            UnknownEndpoint: the tenant or the channel does not exist.
            BadSignature: the signature is missing or has the wrong length.
        """
        await self._get(tenant_id, channel_id)
        if signature is None or len(signature.strip()) != self._scheme.length:
            raise BadSignature

    async def verify(
        self, tenant_id: TenantId, channel_id: ChannelId | None, body: bytes, signature: str | None
    ) -> ChannelId:
        """Return the channel whose secret signed the body; the lowest id if several share it.

        Raises:
            BadSignature: no secret matches, even after reloading them.
        """
        cached = await self._endpoints.get(tenant_id)
        signed_by = self._signed_by(_choose_channel(cached, channel_id), body, signature)
        if signed_by is None:
            reloaded = await self._reread(tenant_id)
            if reloaded is not cached:
                signed_by = self._signed_by(_choose_channel(reloaded, channel_id), body, signature)
        if signed_by is None:
            raise BadSignature
        return signed_by

    async def endpoint(self, tenant_id: TenantId, channel_id: ChannelId) -> Endpoint:
        """Return a channel's endpoint and secrets, so that the simulator can sign events.

        Raises:
            UnknownEndpoint: the channel is unknown or inactive.
        """
        return (await self._get(tenant_id, channel_id))[0]

    async def _get(self, tenant_id: TenantId, channel_id: ChannelId | None) -> Sequence[Endpoint]:
        """Return the endpoints at an address. A channel is found as soon as it exists."""
        cached = await self._endpoints.get(tenant_id)
        if chosen := _choose_channel(cached, channel_id):
            return chosen
        if cached is None or channel_id is None:
            chosen = _choose_channel(await self._reread(tenant_id), channel_id)
        if not chosen and channel_id is not None:
            # limited per address, so that a recent read for another channel does not hide this one
            chosen = _choose_channel(await self._unknown.get((tenant_id, channel_id)), channel_id)
        if not chosen:
            raise UnknownEndpoint
        return chosen

    async def _reread(self, tenant_id: TenantId) -> Sequence[Endpoint] | None:
        return await self._endpoints.get_newer(tenant_id, SECRET_RELOAD_INTERVAL)

    def _signed_by(
        self, endpoints: Sequence[Endpoint], body: bytes, signature: str | None
    ) -> ChannelId | None:
        for endpoint in endpoints:
            for secret in endpoint.secrets:
                if self._scheme.matches(secret, body, signature):
                    return endpoint.channel_id
        return None


def _choose_channel(
    endpoints: Sequence[Endpoint] | None, channel_id: ChannelId | None
) -> Sequence[Endpoint]:
    if channel_id is None:
        return endpoints or ()
    for endpoint in endpoints or ():
        if endpoint.channel_id.int == channel_id.int:  # faster than UUID.__eq__
            return (endpoint,)
    return ()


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
        if _choose_account(await self._endpoints.get(tenant_id), provider, account_id):
            return
        # The account may be newer than the cache entry.
        reloaded = await self._endpoints.get_newer(tenant_id, SECRET_RELOAD_INTERVAL)
        if not _choose_account(reloaded, provider, account_id):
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
        sender = _sender(_choose_account(cached, provider, account_id), headers, body)
        if sender is None:
            reloaded = await self._endpoints.get_newer(tenant_id, SECRET_RELOAD_INTERVAL)
            if reloaded is not cached:
                sender = _sender(_choose_account(reloaded, provider, account_id), headers, body)
        if sender is None:
            raise BadSignature
        return sender


def _sender(
    endpoints: Sequence[PaymentEndpoint], headers: Mapping[str, str], body: bytes
) -> PaymentAccountId | None:
    genuine = (e.account_id for e in endpoints if e.gateway.is_genuine(headers, body))
    return next(genuine, None)


def _choose_account(
    endpoints: Sequence[PaymentEndpoint],
    provider: PaymentProvider,
    account_id: PaymentAccountId | None,
) -> Sequence[PaymentEndpoint]:
    return [
        endpoint
        for endpoint in endpoints
        if endpoint.provider is provider and account_id in (None, endpoint.account_id)
    ]
