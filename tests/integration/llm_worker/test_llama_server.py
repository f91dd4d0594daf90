"""The OpenAI-compatible adapter against a real ``llama-server``. Opt-in.

TEST_LLAMA_SERVER names the program and TEST_LLAMA_MODEL a GGUF file. TEST_LLAMA_TEMPLATE may name
a chat template with tools, for a model whose own has none.

It has passed with SmolLM2-135M-Instruct and a ChatML template with ``<tool_call>`` tags, such as
Qwen 2.5's. That proves the protocol, and says nothing about selling.

    TEST_LLAMA_SERVER=$(command -v llama-server) TEST_LLAMA_MODEL=model.gguf pytest THIS_FILE
"""

import asyncio
import os
from contextlib import suppress
from datetime import timedelta

import httpx2
import pytest
import pytest_asyncio
from langchain_core.messages import HumanMessage

from gateway.interface.schemas.llm.models import LLMConfigBody
from llm_worker.infrastructure.llm.agent_nodes import Route
from llm_worker.infrastructure.llm.circuit_breaker import CircuitBreakerRegistry
from llm_worker.infrastructure.llm.model_call import ModelCaller
from llm_worker.infrastructure.llm.probe import round_trip
from llm_worker.infrastructure.llm.structured import OutputSchema
from tests.support.servers.ports import free_port
from tests.support.waiting import until

SERVER, MODEL, TEMPLATE = (
    os.environ.get(f"TEST_LLAMA_{name}") for name in ("SERVER", "MODEL", "TEMPLATE")
)


@pytest_asyncio.fixture
async def config():
    port = free_port()
    arguments = ["--model", MODEL, "--jinja", "--host", "127.0.0.1", "--port", str(port)]
    if TEMPLATE:
        arguments += ["--chat-template-file", TEMPLATE]
    server = await asyncio.create_subprocess_exec(SERVER, *arguments)
    try:
        await _until_ready(server, f"http://127.0.0.1:{port}/health")
        body = {"preset": "llama_cpp", "base_url": f"http://127.0.0.1:{port}", "model": "local"}
        yield LLMConfigBody(**body, temperature=0, max_tokens=100).config(None, "llama")
    finally:
        with suppress(ProcessLookupError):
            server.kill()
        await server.wait()


async def _until_ready(server, address):
    async def is_ready():
        assert server.returncode is None, "llama-server has ended"
        with suppress(httpx2.TransportError):
            return (await http.get(address)).is_success

    async with httpx2.AsyncClient(trust_env=False) as http:
        await until(is_ready, seconds=120)


@pytest.mark.skipif(not (SERVER and MODEL), reason="needs TEST_LLAMA_SERVER and TEST_LLAMA_MODEL")
async def test_a_tool_round_trip_and_a_form(config, factory, settings):
    caller = ModelCaller(factory, CircuitBreakerRegistry(), settings)

    *_, call, answer = await round_trip(caller, config)
    assert (call.outcome, answer.outcome) == ("ok", "ok")
    assert answer.tokens_in > call.tokens_in  # the server has read the call and its result

    form = OutputSchema(Route)
    reply = await caller.call_recorded(
        [config],
        [HumanMessage("Good morning!")],  # without the schema, the model would greet back
        tools=form.tools,
        by_schema=True,
        deadline=timedelta(minutes=1),
    )
    assert form.read(reply.completion).agent in ("main", "followup")
