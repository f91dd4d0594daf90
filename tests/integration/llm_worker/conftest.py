"""Model servers over real HTTP, in the shape of each adapter."""

from collections.abc import AsyncIterator
from datetime import timedelta
from typing import Any

import pytest
import pytest_asyncio
from pydantic import SecretStr

from llm_worker.infrastructure.llm.llm_factory import LLMFactory
from shared.config.settings import LlmSettings
from shared.security.outbound import safe_transport
from tests.support.fakes.fake_llm import FakeLlm
from tests.support.llm.providers import ADAPTERS, MakeFactory, Provider


@pytest.fixture(params=ADAPTERS)
def shape(request: pytest.FixtureRequest) -> str:
    return str(request.param)


@pytest_asyncio.fixture
async def llm() -> AsyncIterator[FakeLlm]:
    async with FakeLlm() as server:
        yield server


@pytest.fixture
def provider(llm: FakeLlm, shape: str) -> Provider:
    return Provider(llm, shape)


@pytest.fixture
def settings() -> LlmSettings:
    return LlmSettings(
        openai_api_key=SecretStr("sk-the-operators"),
        anthropic_api_key=None,
        llm_retry_initial_delay=timedelta(milliseconds=1),
    )


@pytest_asyncio.fixture
async def make_factory(settings: LlmSettings) -> AsyncIterator[MakeFactory]:
    made: list[LLMFactory] = []

    def make(**changes: Any) -> LLMFactory:
        values: dict[str, Any] = {"transport": lambda: safe_transport(["127.0.0.1"])}
        made.append(LLMFactory(settings, **{**values, **changes}))
        return made[-1]

    yield make
    for factory in made:
        await factory.aclose()


@pytest.fixture
def factory(make_factory: MakeFactory) -> LLMFactory:
    return make_factory()
