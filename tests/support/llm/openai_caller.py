"""A tenant whose programs call the platform with OpenAI's clients."""

from dataclasses import dataclass
from uuid import UUID, uuid4

import openai

from shared.kernel.ids import TenantId
from tests.support.fakes.fake_llm import FakeLlm
from tests.support.servers.stack import Json, Stack

MODEL = "assistant"
"""The tenant's configuration, which the fake model answers."""


@dataclass(frozen=True)
class Caller:
    stack: Stack
    key: str

    @classmethod
    async def create(cls, stack: Stack, llm: FakeLlm) -> "Caller":
        body = {"slug": f"caller-{uuid4().hex[:8]}", "name": "Caller"}
        tenant = await stack.call("POST", "/v1/crm/tenants", body)
        key = await stack.api_key(TenantId(UUID(tenant["id"])))
        stack.auditor.secret(key)
        config = {
            "provider": "openai_compatible",
            "model": "fake-model",
            "base_url": llm.openai_url,
            "api_key": "fake-provider-key",
            "sees_images": True,
        }
        await stack.call("PUT", f"/v1/llm-configs/{MODEL}", config, key=key)
        return cls(stack, key)

    @property
    def base_url(self) -> str:
        return f"{self.stack.base_url}/v1"

    def client(self, sent: list | None = None) -> openai.AsyncOpenAI:
        """Return the Python SDK with its default retries. It adds each HTTP request to ``sent``."""

        async def record(request):
            if sent is not None:
                sent.append(request)

        http = openai.DefaultAsyncHttpxClient(trust_env=False, event_hooks={"request": [record]})
        return openai.AsyncOpenAI(
            base_url=self.base_url, api_key=self.key, timeout=60, http_client=http
        )

    async def jobs(self) -> list[Json]:
        return (await self.stack.call("GET", "/v1/jobs", key=self.key))["data"]

    async def statuses(self) -> list[str]:
        return [job["status"] for job in await self.jobs()]
