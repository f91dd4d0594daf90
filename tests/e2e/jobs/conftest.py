"""The gateway and an LLM worker as real processes, and a new shop for each test."""

import pytest_asyncio

from tests.support.fakes.fake_llm import FakeLlm
from tests.support.llm.job_api import JobApi
from tests.support.servers.stack import Stack


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def job_services(tmp_path_factory, embedded_postgres):
    folder = tmp_path_factory.mktemp("job-api")
    services = ("gateway", "llm-worker")
    async with (
        FakeLlm() as llm,
        Stack(folder, postgres=embedded_postgres, services=services) as stack,
    ):
        yield stack, llm


@pytest_asyncio.fixture(loop_scope="session")
async def api(job_services):
    return await JobApi.of_new_shop(*job_services)
