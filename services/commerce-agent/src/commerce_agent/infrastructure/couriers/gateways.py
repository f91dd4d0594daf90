"""Builds the courier gateway for a shop's account."""

from dataclasses import dataclass
from datetime import timedelta
from typing import Final

from commerce_agent.application.ports.couriers import CourierGateway, CouriersUnavailable
from commerce_agent.domain.services.shipping.couriers import RateProvider
from commerce_agent.infrastructure.couriers.biteship_client import BITESHIP_URL, BiteshipClient
from commerce_agent.infrastructure.couriers.sandbox import SandboxCouriers
from commerce_agent.infrastructure.payment.provider_http import ProviderHttp
from shared.config.settings import PlatformSettings
from shared.kernel.clock import utc_now

_TIMEOUT: Final = timedelta(seconds=8)
"""Short, because a customer is waiting."""


@dataclass(frozen=True, slots=True)
class HttpCourierGateways:
    """Implements `CourierGateways`. Close it with `aclose`."""

    http: ProviderHttp
    biteship_url: str = BITESHIP_URL
    has_sandbox: bool = False

    @classmethod
    def of(cls, settings: PlatformSettings) -> "HttpCourierGateways":
        return cls(
            ProviderHttp([*settings.courier_hosts, "api.biteship.com:443"], timeout=_TIMEOUT),
            settings.couriers.biteship_server_url or BITESHIP_URL,
            settings.http.simulator_enabled,
        )

    def open(self, provider: RateProvider, key: str) -> CourierGateway:
        if provider is RateProvider.BITESHIP:
            return BiteshipClient(self.http, key, self.biteship_url)
        if not self.has_sandbox:
            raise CouriersUnavailable("the sandbox is switched off on this server")
        return SandboxCouriers(utc_now)

    async def aclose(self) -> None:
        await self.http.aclose()
