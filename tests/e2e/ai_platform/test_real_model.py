"""``up --real-model``: the demo shops spend a provider's key only in a run with the flag."""

import asyncio
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

import httpx2
import pytest

from ai_platform.chat.client import SimulatorClient
from ai_platform.chat.conversation import ReplyPoller
from tests.support.fakes.fake_llm import FakeLlm, Say
from tests.support.servers.postgres import TestDatabase
from tests.support.servers.up import NO_DELAYS, Up, ai_platform

KEY = "key-of-the-fake-model"
NO_PROVIDER_KEYS = {"OPENAI_API_KEY": "", "ANTHROPIC_API_KEY": ""}
HINT = "make run ARGS=--real-model"
ANSWER = "Good morning! What would you like?"
MODELS = "SELECT array_agg(llm_config_name ORDER BY slug) FROM tenants"

pytestmark = pytest.mark.private_database


@asynccontextmanager
async def started(data_dir: Path, env: dict[str, str], *flags: str) -> AsyncIterator[Up]:
    """Wait in threads, because the fake model answers in this event loop."""
    up = Up(data_dir, *flags, env=env)
    try:
        yield await asyncio.to_thread(up.ready)
    finally:
        await asyncio.to_thread(up.__exit__)


async def reply_to(up: Up, text: str) -> str:
    async with SimulatorClient(up.base_url, None) as simulator:
        phone = await simulator.join(await simulator.shop("kopi-braga"))
        reply = await ReplyPoller(time.monotonic).for_reply(phone, await phone.say(text))
    return "\n".join(bubble.text for bubble in reply.bubbles)


async def simulator_page(up: Up) -> str:
    async with httpx2.AsyncClient(trust_env=False, timeout=60) as http:
        return (await http.get(f"{up.base_url}/simulator")).raise_for_status().text


async def test_the_key_is_spent_only_in_a_run_with_the_flag(
    test_database: TestDatabase, tmp_path: Path
) -> None:
    env = NO_DELAYS | NO_PROVIDER_KEYS | {"DATABASE_URL": test_database.url, "LLM_KEY_FAKE": KEY}
    async with FakeLlm(lambda _: Say(ANSWER)) as llm:
        env["OUTBOUND_ALLOW_HOSTS"] = f"127.0.0.1:{llm.port}"
        # OPENAI_API_KEY goes only to OpenAI, so the built-in model gets another variable too.
        await test_database.execute(
            "UPDATE llm_configs SET provider = 'openai_compatible', base_url = $1,"
            " api_key_env = 'LLM_KEY_FAKE' WHERE name = 'default-fast'",
            llm.openai_url,
        )

        async with started(tmp_path, env, "--real-model") as up:
            assert "The demo shops use gpt-5.4-mini, which spends your key." in up.said
            assert HINT not in await simulator_page(up)
            assert await reply_to(up, "good morning") == ANSWER
        assert {request.key for request in llm.requests} == {KEY}
        assert await test_database.fetchval(MODELS) == ["demo-real-model", "demo-real-model"]

        llm.begin_anew()
        await test_database.execute(
            "UPDATE tenants SET llm_config_name = 'claude-smart' WHERE slug = 'demo-sekar'"
        )
        async with started(tmp_path, env) as up:
            assert HINT in "\n".join(up.said)
            assert "But demo-sekar keeps claude-smart, which was chosen in the console." in up.said
            assert HINT in await simulator_page(up)
            assert "Rp24.000" in await reply_to(up, "berapa harga croissant mentega?")
        assert llm.requests + llm.checks + llm.doubt_tests == []

    assert await test_database.fetchval(MODELS) == ["claude-smart", "offline"]
    assert not await test_database.fetchval(
        "SELECT bool_or(active) FROM llm_configs WHERE name = 'demo-real-model'"
    )


async def test_the_flag_without_a_key_names_the_variables(
    test_database: TestDatabase, tmp_path: Path
) -> None:
    env = NO_PROVIDER_KEYS | {"DATABASE_URL": test_database.url}
    with Up(tmp_path, "--real-model", env=env) as up:
        up.until("--real-model needs OPENAI_API_KEY or ANTHROPIC_API_KEY")
        assert up.ended(timeout=60) == 1
    assert await test_database.fetchval(MODELS) is None


def test_the_flag_needs_the_demo_shops(tmp_path: Path) -> None:
    told = ai_platform("up", "--real-model", "--no-demo", "--data-dir", str(tmp_path))
    assert told.returncode == 1
    assert "--real-model is for the demo shops" in told.stderr
