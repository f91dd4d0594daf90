"""Requests to Xendit, and the parts of its responses that all of its APIs share."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any, Final

from commerce_agent.application.ports.payments.gateway import AccountRefused
from commerce_agent.infrastructure.payment.provider_http import ProviderHttp, ProviderResponse
from commerce_agent.infrastructure.payment.wire import read_text

SERVER: Final = "https://api.xendit.co"
_KEY_ERRORS: Final = ("", "REQUEST_FORBIDDEN_ERROR", "ACCESS_SUSPENDED", "INVALID_API_KEY")
"""The 403s that concern the key. Others, such as ``REFUND_NOT_SUPPORTED``, reject one request."""


@dataclass(frozen=True, slots=True)
class XenditApi:
    """Xendit's server with one secret key."""

    http: ProviderHttp
    key: str = field(repr=False)
    server: str

    async def request(
        self,
        method: str,
        path: str,
        *,
        json: object = None,
        headers: Mapping[str, str] | None = None,
    ) -> ProviderResponse:
        """Make one request. Raises `ProviderUnavailable`, `AccountRefused`."""
        url = self.server + path
        response = await self.http.ask(
            method, url, key=self.key, json=json, headers=headers, returns_403=True
        )
        if response.status == 403 and read_text(response.body, "error_code") in _KEY_ERRORS:
            raise AccountRefused(status=403)
        return response


def listed_objects(response: ProviderResponse) -> Iterable[dict[str, Any]]:
    """Return the objects of a list response, in either of Xendit's formats."""
    found = response.body.get("list") or response.body.get("data")
    return [each for each in found if isinstance(each, dict)] if isinstance(found, list) else []


def error_reason(response: ProviderResponse) -> str:
    code = read_text(response.body, "error_code") or f"status {response.status}"
    return f"{code}: {read_text(response.body, 'message')}"


def parse_time(written: str) -> datetime | None:
    try:
        moment = datetime.fromisoformat(written)
    except ValueError:
        return None
    return moment if moment.tzinfo else None
