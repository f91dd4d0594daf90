"""Setting up a shop in the browser."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import timedelta
from functools import partial
from urllib.parse import urlsplit

import httpx2
from pydantic import SecretStr

from commerce_agent.application.services.payments.payment_account_service import (
    PaymentAccountConnection,
)
from gateway.application.services.auth.passwords import Passwords
from gateway.application.services.setup.model_choice import ModelChoice
from gateway.application.services.setup.numbers import HostedNumbers
from gateway.application.services.setup.opening import SetupLinks, ShopOpening
from gateway.application.services.setup.playground import Playground
from gateway.application.services.setup.public_address import PublicAddressCheck
from gateway.infrastructure.persistence.setup import SqlSetup
from gateway.infrastructure.persistence.staff import SqlAccounts
from gateway.wiring.commerce import CommerceServices
from gateway.wiring.conversations import ConversationServices
from gateway.wiring.jobs import JobServices
from gateway.wiring.resources import Resources
from shared.kernel.clock import utc_now
from shared.security.addresses import AddressRefused
from shared.security.crypto import read_secret_key
from shared.security.outbound import open_client

_FETCH_TIMEOUT = timedelta(seconds=3)
_GATEWAY_ERRORS = (502, 503, 504)


@dataclass(frozen=True, kw_only=True)
class SetupServices:
    """Setting up a shop in the browser."""

    links: SetupLinks
    opening: ShopOpening
    queries: SqlSetup
    address: PublicAddressCheck
    numbers: HostedNumbers
    models: ModelChoice
    playground: Playground
    payments: PaymentAccountConnection


def build_shop_setup(
    resources: Resources,
    pepper: SecretStr,
    jobs: JobServices,
    conversations: ConversationServices,
    commerce: CommerceServices,
) -> SetupServices:
    settings = resources.settings
    store = SqlSetup(resources.database, sends_email=bool(settings.email.smtp_host))
    base_url = settings.http.base_url
    # the operator named both servers, and inside a network they may have private addresses
    fetch = partial(_fetch, (*settings.outbound_hosts, urlsplit(base_url).hostname or ""))
    return SetupServices(
        links=SetupLinks(store, settings.http.browser_url),
        opening=ShopOpening(
            store, SqlAccounts(resources.database), Passwords(), resources.keys, utc_now
        ),
        queries=store,
        address=PublicAddressCheck(base_url, fetch, read_secret_key(pepper, "API_KEY_PEPPER")),
        numbers=HostedNumbers(
            channels=conversations.channels,
            server=settings.waha.waha_server_url,
            api_key=settings.waha.waha_api_key,
            default_tenant=settings.security.default_tenant,
            fetch=fetch,
        ),
        models=ModelChoice(commerce.tenants, jobs.llm_configs),
        playground=Playground(conversations.channels, conversations.simulator),
        payments=PaymentAccountConnection(commerce.payment_accounts, commerce.payment_probe),
    )


async def _fetch(allow_hosts: Sequence[str], url: str) -> str | None:
    try:
        async with (
            open_client(allow_hosts, timeout=_FETCH_TIMEOUT) as client,
            client.stream("GET", url) as response,
        ):
            if response.status_code in _GATEWAY_ERRORS:
                return None
            return await anext(response.aiter_text(100), "")
    except httpx2.HTTPError, AddressRefused:
        return None
