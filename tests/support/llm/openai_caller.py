"""A shop whose programs call the platform with OpenAI's clients."""

import openai

from tests.support.llm.job_api import JobApi
from tests.support.servers.stack import Json

MODEL = "fake"
"""The shop's configuration, which the fake model answers."""


class Caller(JobApi):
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
        return (await self.call("GET", "/v1/jobs"))["data"]

    async def statuses(self) -> list[str]:
        return [job["status"] for job in await self.jobs()]
