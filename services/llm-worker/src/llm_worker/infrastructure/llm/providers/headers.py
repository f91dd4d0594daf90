"""The headers of requests to a model's server."""

from collections.abc import Mapping

import httpx2

from llm_worker.infrastructure.llm.errors import SENT_HEADERS

FROM_SDK = ("accept", "content-type", "content-length", "x-stainless-raw-response")
"""The SDKs read the last one back to see whether the caller wants the raw response."""


def send_only(http: httpx2.AsyncClient, headers: Mapping[str, str]) -> None:
    """Replace the headers of every request on ``http`` with ``headers`` and those HTTP needs.

    The SDKs add headers from the environment (OPENAI_ORG_ID, ANTHROPIC_CUSTOM_HEADERS and more).
    Those belong to the operator's account and must not reach a tenant's server.
    """

    async def replace(request: httpx2.Request) -> None:
        needed = {name: request.headers[name] for name in FROM_SDK if name in request.headers}
        own = {"host": request.url.netloc.decode(), "user-agent": "ai-platform"}
        request.headers = httpx2.Headers({**own, **needed, **headers})
        request.extensions[SENT_HEADERS] = request.headers

    http.event_hooks["request"].append(replace)
