"""A REST client for LLM jobs and AI tests."""

import asyncio
import builtins
import json
import re
import time
from collections.abc import AsyncIterator, Mapping, Sequence
from typing import Any
from uuid import uuid4

import httpx2

from ai_platform.errors import CommandFailed

Json = dict[str, Any]

_TIMEOUT = httpx2.Timeout(15.0)
_BATCH_TIMEOUT = httpx2.Timeout(120.0, connect=15.0)
_LONG_POLL = 30
_MAX_STREAM_FAILURES = 8
_MAX_RETRY_DELAY = 4.0
_RETRY_TIMEOUT = 180.0
"""In seconds. Long enough for a server to restart."""
FINAL = frozenset({"COMPLETED", "FAILED", "CANCELLED"})


class RequestRejected(CommandFailed):
    """An error response from the server."""

    def __init__(
        self, sentence: str, *, status: int, code: str | None, detail: str, data: Json | None = None
    ) -> None:
        super().__init__(sentence)
        self.status = status
        self.code = code
        self.detail = detail
        self.data = data or {}


class JobsClient:
    """A client for one server and API key. Failures are raised as `CommandFailed`."""

    def __init__(self, base_url: str, key: str, *, connections: int = 10) -> None:
        self.base_url = base_url.rstrip("/")
        # no proxy: the server is local, or one that the user named
        self._http = httpx2.AsyncClient(
            base_url=self.base_url,
            headers={"Authorization": f"Bearer {key}"},
            timeout=_TIMEOUT,
            limits=httpx2.Limits(max_connections=connections),
            trust_env=False,
        )

    async def __aenter__(self) -> JobsClient:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self._http.aclose()

    async def submit(self, job: Mapping[str, Any], *, key: str | None = None) -> Json:
        """Submit a job. Repeating an idempotency ``key`` returns the same job."""
        headers = {"Idempotency-Key": key} if key else {}
        return await self._request("POST", "/v1/jobs", json=dict(job), headers=headers)

    async def get(self, job_id: str) -> Json:
        return await self._request("GET", f"/v1/jobs/{job_id}")

    async def ended(self, job_id: str) -> Json:
        """Wait for the job to finish, without a timeout, and return it."""
        timeout = httpx2.Timeout(_TIMEOUT.connect, read=_LONG_POLL + 15.0)
        while True:
            job = await self._request_with_retries(
                "GET", f"/v1/jobs/{job_id}", params={"wait": _LONG_POLL}, timeout=timeout
            )
            if job["status"] in FINAL:
                return job

    async def submit_batch(self, request: Json, *, key: str) -> Json:
        """Create a batch or add to one, retrying while the server is unavailable or busy."""
        return await self._request_with_retries(
            "POST",
            "/v1/jobs/batch",
            json=request,
            headers={"Idempotency-Key": key},
            timeout=_BATCH_TIMEOUT,
        )

    async def batch(self, batch_id: str) -> Json:
        return await self._request("GET", f"/v1/batches/{batch_id}")

    async def is_cancelled(self, batch_id: str) -> bool:
        """Return whether a batch is cancelled. One that retention has removed is not."""
        try:
            batch = await self._request_with_retries("GET", f"/v1/batches/{batch_id}")
        except RequestRejected as error:
            if error.status != 404:
                raise
            return False
        return batch["cancelled_at"] is not None

    async def cancel_batch(self, batch_id: str) -> Json:
        return await self._request("POST", f"/v1/batches/{batch_id}/cancel", timeout=_BATCH_TIMEOUT)

    async def steps(self, job_id: str) -> Sequence[Json]:
        """Return a job's steps, or none if the server is older than that route."""
        try:
            return [step async for step in self._items(f"/v1/jobs/{job_id}/steps", {})]
        except RequestRejected as error:
            if error.status != 404:
                raise
            return []

    async def find(self, name: str, value: str) -> str | None:
        """Return the id of the newest job with this metadata value, if any."""
        query = {f"metadata.{name}": value, "limit": 1}
        page = await self._request_with_retries("GET", "/v1/jobs", params=query)
        return str(page["data"][0]["job_id"]) if page["data"] else None

    async def run_ai_tests(self, shop: str, model: str | None) -> Json:
        """Run a shop's tests, and return the completed run."""
        runs = f"/v1/crm/tenants/{shop}/ai/test-runs"
        run = await self._request("POST", runs, json={"model": model})
        while run["status"] == "running":
            await asyncio.sleep(1)
            run = await self._request_with_retries("GET", f"{runs}/{run['id']}")
        return run

    async def list(self, *, status: str | None, limit: int) -> builtins.list[Json]:
        """Return up to ``limit`` jobs, newest first."""
        found: list[Json] = []
        query: Json = {} if status is None else {"status": status}
        while len(found) < limit:
            query["limit"] = min(200, limit - len(found))
            page = await self._request("GET", "/v1/jobs", params=query)
            found += page["data"]
            if page["next_cursor"] is None:
                break
            query["cursor"] = page["next_cursor"]
        return found

    async def cancel(self, job_id: str) -> Json:
        return await self._request("POST", f"/v1/jobs/{job_id}/cancel")

    async def retry(self, job_id: str) -> Json:
        return await self._request("POST", f"/v1/jobs/{job_id}/retry")

    async def retry_once(self, job_id: str) -> Json:
        """Retry a job. Repeating the call returns the same new job."""
        headers = {"Idempotency-Key": f"retry-{job_id}"}
        return await self._request_with_retries("POST", f"/v1/jobs/{job_id}/retry", headers=headers)

    async def retry_failed(self, request: Json) -> Json:
        """Retry up to 1000 failed jobs of a batch or a period."""
        headers = {"Idempotency-Key": uuid4().hex}
        return await self._request_with_retries(
            "POST", "/v1/jobs/retry", json=request, headers=headers
        )

    async def server_time(self, selection: Json) -> str:
        """Return the server's time. Fails at once if it is away or rejects the selection."""
        return str((await self._request("GET", "/v1/jobs/progress", params=selection))["as_of"])

    async def progress(self, selection: Json) -> Json:
        return await self._request_with_retries("GET", "/v1/jobs/progress", params=selection)

    def results(self, selection: Json) -> AsyncIterator[Json]:
        """Yield each job of a batch or a period with its newest retry."""
        return self._items("/v1/jobs/results", selection)

    async def events(self, job_id: str) -> AsyncIterator[tuple[str, Json]]:
        """Yield server-sent events as (name, data) until the job ends, reconnecting on errors."""
        failures = 0
        while True:
            try:
                async for name, data in self._stream(f"/v1/jobs/{job_id}/events"):
                    failures = 0
                    yield name, data
                    if name == "status" and data["status"] in FINAL:
                        return
            except httpx2.HTTPError as error:
                failures += 1
                if failures == _MAX_STREAM_FAILURES:
                    raise self._unreachable() from error
                await asyncio.sleep(min(2.0**failures / 4, 5))

    async def _items(self, path: str, filters: Json) -> AsyncIterator[Json]:
        query = filters | {"limit": 200}
        page = await self._request("GET", path, params=query)
        while True:
            for item in page["data"]:
                yield item
            if page["next_cursor"] is None:
                return
            query["cursor"] = page["next_cursor"]
            page = await self._request_with_retries("GET", path, params=query)

    async def _stream(self, path: str) -> AsyncIterator[tuple[str, Json]]:
        timeout = httpx2.Timeout(_TIMEOUT.connect, read=60.0)
        async with self._http.stream("GET", path, timeout=timeout) as response:
            if not response.is_success:
                await response.aread()
                raise self._error_from(response)
            name = ""
            async for line in response.aiter_lines():
                field, _, value = line.partition(":")
                if field == "event":
                    name = value.strip()
                elif field == "data":
                    yield name, json.loads(value)

    async def _request_with_retries(self, method: str, path: str, **content: Any) -> Json:
        end = time.monotonic() + _RETRY_TIMEOUT
        pause = 0.5
        while True:
            try:
                return await self._request(method, path, **content)
            except CommandFailed as error:
                if time.monotonic() >= end or not _is_temporary(error):
                    raise
            await asyncio.sleep(pause)
            pause = min(pause * 2, _MAX_RETRY_DELAY)

    async def _request(self, method: str, path: str, **content: Any) -> Json:
        try:
            response = await self._http.request(method, path, **content)
        except (httpx2.HTTPError, httpx2.InvalidURL) as error:
            raise self._unreachable() from error
        if not response.is_success:
            raise self._error_from(response)
        body: Json = response.json()
        return body

    def _unreachable(self) -> CommandFailed:
        return CommandFailed(
            f"No server answers at {self.base_url}; start one with: ai-platform up"
        )

    def _error_from(self, response: httpx2.Response) -> RequestRejected:
        try:
            problem = response.json()
            code = problem.get("code")
            data = problem.get("data")
            detail = str(problem["detail"])
            detail += "".join(f"; {_field_error(each)}" for each in problem.get("errors", ()))
        except ValueError, KeyError, TypeError, AttributeError:
            code = None
            data = None
            detail = ""
        status = response.status_code
        if status == 401:
            sentence = f"{self.base_url} does not know this key: give one with --key"
        elif code == "scope_missing":
            sentence = f"This key may not do that: {detail}"
        elif code is None:
            sentence = f"{self.base_url} answered {status}: is it an AI Platform?"
        else:
            sentence = f"The platform refused: {detail} ({code})"
        return RequestRejected(sentence, status=status, code=code, detail=detail, data=data)


def _field_error(error: Json) -> str:
    """Name the field as the user wrote it, without the job's place in a batch request."""
    field = re.sub(r"^#(/jobs/\d+)?/?", "", error.get("pointer") or error.get("parameter", ""))
    return f"{field}: {error['detail']}" if field else str(error["detail"])


def _is_temporary(error: CommandFailed) -> bool:
    """Return whether the request may succeed if it is retried."""
    if not isinstance(error, RequestRejected):
        return True  # no response
    if error.code == "llm_budget_spent":
        return False  # it lasts until the next day
    return error.status in (429, 503) or error.code == "request_in_progress"
