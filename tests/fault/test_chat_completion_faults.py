"""Chat completions of OpenAI's Python SDK while a worker or the gateway is killed."""

import asyncio

import openai
import pytest
import pytest_asyncio

from tests.support.fakes.fake_llm import Drip, Hang, Say
from tests.support.llm.openai_caller import MODEL, Caller
from tests.support.servers.stack import KILL_LEASES, Stack
from tests.support.waiting import until

ANSWER = "Coffee from beans that a civet has eaten."
REQUEST = {"model": MODEL, "messages": [{"role": "user", "content": "What is kopi luwak?"}]}


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def shared_stack(tmp_path_factory, embedded_postgres):
    """Each test has a shop of its own, and starts again what it has killed."""
    async with Stack(
        tmp_path_factory.mktemp("stack"),
        postgres=embedded_postgres,
        services=("gateway", "llm-worker"),
        settings=KILL_LEASES,
    ) as stack:
        yield stack


@pytest_asyncio.fixture(loop_scope="session")
async def caller(shared_stack, llm):
    yield await Caller.of_new_shop(shared_stack, llm)
    await shared_stack.audit()


async def kill_and_restart(stack, service):
    stack.kill(service)
    stack.start(service)
    await stack.ready()
    await stack.auditor.fault_ended()


async def text_of(client, *, stream):
    if not stream:
        return (await client.chat.completions.create(**REQUEST)).choices[0].message.content
    async with client.chat.completions.stream(**REQUEST) as events:
        return (await events.get_final_completion()).choices[0].message.content


@pytest.mark.parametrize("stream", [False, True], ids=["plain", "streamed"])
async def test_a_request_survives_its_workers_death_before_the_first_token(caller, llm, stream):
    llm.script(Hang(), ANSWER)
    sent = []
    async with caller.client(sent) as client:
        call = asyncio.create_task(text_of(client, stream=stream))
        await until(lambda: llm.requests)

        await kill_and_restart(caller.stack, "llm-worker")

        assert await call == ANSWER
    assert (len(sent), len(llm.requests)) == (1, 2)
    assert await caller.statuses() == ["COMPLETED"]


async def test_a_stream_whose_worker_dies_after_text_was_sent_raises(caller, llm):
    doomed = "This text is never finished. " * 100
    llm.script(Drip(doomed, seconds=0.001), ANSWER)
    texts = []

    async def read(client):
        async for chunk in await client.chat.completions.create(**REQUEST, stream=True):
            assert chunk.choices[0].finish_reason is None
            texts.append(chunk.choices[0].delta.content or "")

    async with caller.client() as client:
        reading = asyncio.create_task(read(client))
        await until(lambda: any(texts))

        await kill_and_restart(caller.stack, "llm-worker")

        with pytest.raises(openai.APIError) as raised:
            await reading
    assert raised.value.code
    assert doomed.startswith("".join(texts))
    assert len(await caller.jobs()) == 1


async def test_a_retry_after_the_gateways_restart_makes_no_second_job(caller, llm):
    release = asyncio.Event()
    llm.script(Say(ANSWER, after=release))
    sent = []
    async with caller.client(sent) as client:
        call = asyncio.create_task(text_of(client.with_options(max_retries=10), stream=False))
        await until(lambda: llm.requests)

        await kill_and_restart(caller.stack, "gateway")
        release.set()

        assert await call == ANSWER
    assert len(sent) > 1
    assert (await caller.statuses(), len(llm.requests)) == (["COMPLETED"], 1)
