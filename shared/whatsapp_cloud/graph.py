"""The HTTP client of Meta's Graph API. It makes each request once and classifies every failure."""

import asyncio
import re
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import timedelta
from typing import Any, Final

import httpx2

from shared.channels.json_fields import Unreadable, as_dict, read_json
from shared.kernel.clock import utc_now
from shared.kernel.errors import Forbidden
from shared.kernel.retry_after import read_retry_after
from shared.whatsapp_cloud.errors import Failure, Remedy, classify, error_for

GRAPH_URL: Final = "https://graph.facebook.com"
GRAPH_VERSION: Final = "v25.0"

_VERSIONED: Final = re.compile(r"/v[0-9]+\.[0-9]+\Z")
_MEDIA_DOMAINS: Final = (".fbsbx.com", ".facebook.com", ".fbcdn.net", ".whatsapp.net")
_MAX_RESPONSE_BYTES: Final = 4 * 1024 * 1024
_MAX_RETRY_AFTER: Final = timedelta(minutes=5)
_NEVER_SENT: Final = (
    httpx2.ConnectError,
    httpx2.ConnectTimeout,
    httpx2.PoolTimeout,
    httpx2.UnsupportedProtocol,
)


@dataclass(frozen=True, slots=True, kw_only=True)
class CloudAccount:
    """A Cloud API number and the token that may use it."""

    phone_number_id: str
    business_account_id: str
    access_token: str = field(repr=False)
    base_url: str | None = None
    """Replaces `GRAPH_URL`. If it ends in a version, that replaces `GRAPH_VERSION`."""


@dataclass(frozen=True, slots=True)
class GraphClient:
    """Calls the Graph API for one number. ``http`` is SSRF-guarded, and its owner closes it.

    Every method raises:
        MetaRefused: the request had no effect, and repeating it will not help.
        MetaUnavailable: a temporary failure; ``failure.remedy`` says if it may have had an effect.
    """

    http: httpx2.AsyncClient
    account: CloudAccount
    timeout: timedelta
    """The limit for a whole call."""

    async def request(
        self,
        method: str,
        path: str,
        *,
        params: Mapping[str, str] | None = None,
        json: Mapping[str, Any] | None = None,
        data: Mapping[str, str] | None = None,
        files: Mapping[str, tuple[str, bytes, str]] | None = None,
    ) -> dict[str, Any]:
        """Call a path below the version, such as ``123/messages``, and return the JSON object."""
        request = self.http.build_request(
            method, f"{self._root}/{path}", params=params, json=json, data=data, files=files
        )
        return _json_object(await self._send(request, _MAX_RESPONSE_BYTES))

    async def download(self, url: str, *, max_bytes: int) -> bytes:
        """Download a media URL. The token goes only to Meta's hosts and the configured server."""
        if not self._may_receive_token(url):
            detail = "The media URL is not on one of Meta's servers."
            raise error_for(Failure(reason="media_refused", remedy=Remedy.FAIL, detail=detail))
        return await self._send(self.http.build_request("GET", url), max_bytes)

    @property
    def _root(self) -> str:
        base = self.account.base_url or GRAPH_URL
        return base if _VERSIONED.search(base) else f"{base}/{GRAPH_VERSION}"

    def _may_receive_token(self, address: str) -> bool:
        try:
            url = httpx2.URL(address)
            root = httpx2.URL(self._root)
        except httpx2.InvalidURL:
            return False
        is_same_server = (url.scheme, url.netloc) == (root.scheme, root.netloc)
        return is_same_server or (url.scheme == "https" and url.host.endswith(_MEDIA_DOMAINS))

    async def _send(self, request: httpx2.Request, max_bytes: int) -> bytes:
        request.headers["authorization"] = f"Bearer {self.account.access_token}"
        try:
            async with asyncio.timeout(self.timeout.total_seconds()):
                response = await self.http.send(request, stream=True)
                try:
                    body = await _read(response, max_bytes)
                finally:
                    await response.aclose()
        except Forbidden as error:  # the SSRF check rejected the address
            failure = Failure(reason=error.code, remedy=Remedy.HOLD, detail=error.detail)
            raise error_for(failure) from error
        except _NEVER_SENT as error:
            raise error_for(_no_response(Remedy.RETRY, error)) from error
        except (httpx2.HTTPError, TimeoutError) as error:
            raise error_for(_no_response(Remedy.UNKNOWN, error)) from error
        if not response.is_success:
            raise error_for(_failure_of(response, body))
        return body


async def _read(response: httpx2.Response, max_bytes: int) -> bytes:
    body = bytearray()
    async for chunk in response.aiter_bytes():
        body += chunk
        if len(body) > max_bytes:
            raise error_for(_outage(Remedy.UNKNOWN, "the response is too large"))
    return bytes(body)


def _json_object(body: bytes) -> dict[str, Any]:
    try:
        return read_json(body)
    except Unreadable:
        return {}


def _failure_of(response: httpx2.Response, body: bytes) -> Failure:
    failure = _classify_response(response.status_code, as_dict(_json_object(body).get("error")))
    header = response.headers.get("retry-after")
    wait = read_retry_after(header, now=utc_now(), max_wait=_MAX_RETRY_AFTER)
    return replace(failure, retry_after=wait or failure.retry_after)


def _classify_response(status: int, error: dict[str, Any]) -> Failure:
    if "code" in error:
        return classify(error)
    # Without Meta's error object, the answer came from a proxy or a load balancer.
    if status in (408, 425, 429):
        return _outage(Remedy.RETRY, f"HTTP {status}")
    if status >= 500:
        return _outage(Remedy.UNKNOWN, f"HTTP {status}")
    if status == 401:
        return Failure(reason="token_refused", remedy=Remedy.HOLD, detail="Meta: HTTP 401")
    return Failure(reason="send_refused", remedy=Remedy.FAIL, detail=f"Meta: HTTP {status}")


def _no_response(remedy: Remedy, error: Exception) -> Failure:
    return replace(_outage(remedy, type(error).__name__), has_response=False)


def _outage(remedy: Remedy, cause: str) -> Failure:
    return Failure(reason="meta_unavailable", remedy=remedy, detail=f"Meta: {cause}")
