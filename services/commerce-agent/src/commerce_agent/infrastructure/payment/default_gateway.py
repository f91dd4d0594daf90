"""Defaults for a payment client that only creates transactions and checks their status."""

import re
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import replace
from inspect import signature
from typing import Final, Protocol, cast

import httpx2

from commerce_agent.application.ports.payments.gateway import (
    Notification,
    PaymentGateway,
    PaymentPage,
    ProviderRefused,
    ProviderUnavailable,
    Transaction,
    TransactionState,
    TransactionStatus,
)
from shared.kernel.money import Money

_OPTIONAL: Final = ("cancel", "expire", "refund", "is_genuine", "parse_notification")
_REFERENCE: Final = re.compile(rb"(?<![\w-])[A-Za-z0-9-]{1,40}-[A-Z0-9]{4}-[A-Z]{1,3}(?![\w-])")
"""The form that `new_reference` produces."""


class PaymentClient(Protocol):
    """The part of `PaymentGateway` that every client must have."""

    async def create_transaction(self, page: PaymentPage) -> Transaction: ...

    async def check_transaction_status(self, reference: str) -> TransactionStatus: ...


def with_defaults(client: PaymentClient, *, is_production: bool) -> PaymentGateway:
    """Return the client itself if it is complete, or else with defaults for what it lacks."""
    if all(hasattr(client, name) for name in (*_OPTIONAL, "is_production")):
        return cast("PaymentGateway", client)
    gateway = DefaultGateway(client, is_production=is_production)
    for name in (*_OPTIONAL, "cancel_page"):
        if hasattr(client, name):
            setattr(gateway, name, getattr(client, name))
    return gateway


class DefaultGateway:
    """A `PaymentGateway` built on the two methods of a `PaymentClient`."""

    def __init__(self, client: PaymentClient, *, is_production: bool) -> None:
        self._client = client
        self.is_production: bool = getattr(client, "is_production", is_production)

    async def create_transaction(self, page: PaymentPage) -> Transaction:
        with _network_errors():
            return await self._client.create_transaction(page)

    async def check_transaction_status(
        self, reference: str, provider_id: str = ""
    ) -> TransactionStatus:
        check = self._client.check_transaction_status
        takes_id = "provider_id" in signature(check).parameters
        with _network_errors():
            status = await check(reference, **({"provider_id": provider_id} if takes_id else {}))
        if hasattr(self._client, "is_production"):
            return status
        return replace(status, is_production=self.is_production)

    async def cancel(self, reference: str, provider_id: str = "") -> TransactionStatus:
        return await self.expire(reference, provider_id)

    async def expire(self, reference: str, provider_id: str = "") -> TransactionStatus:
        """End an unpaid attempt here only. Money that still arrives is handled as late money."""
        status = await self.check_transaction_status(reference, provider_id)
        if status.state.has_money:
            return status
        return replace(status, state=TransactionState.EXPIRED)

    async def refund(
        self, reference: str, amount: Money, *, key: str, reason: str, provider_id: str = ""
    ) -> TransactionStatus:
        raise ProviderRefused(reason="this provider's client has no refunds")

    def is_genuine(self, headers: Mapping[str, str], body: bytes) -> bool:
        """Accept any webhook that names a reference: it can only cause a status check."""
        return _REFERENCE.search(body) is not None

    def parse_notification(self, headers: Mapping[str, str], body: bytes) -> Notification:
        found = _REFERENCE.search(body)
        if found is None:
            raise ProviderRefused(reason="the notification names no payment")
        return Notification(found[0].decode())


@contextmanager
def _network_errors() -> Iterator[None]:
    try:
        yield
    except (OSError, httpx2.HTTPError) as error:
        raise ProviderUnavailable from error
