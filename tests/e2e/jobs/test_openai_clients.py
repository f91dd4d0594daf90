"""Chat completions through OpenAI's Python and JavaScript SDKs and LangChain's ChatOpenAI."""

import asyncio
import json
import re
import subprocess
from base64 import b64encode
from io import BytesIO
from pathlib import Path
from typing import Literal

import openai
import pytest
import pytest_asyncio
from langchain_core.messages import HumanMessage, ToolMessage
from langchain_openai import ChatOpenAI
from PIL import Image
from pydantic import BaseModel, Field

from tests.support.fakes.fake_llm import CallTools, Fault, Reset, Say
from tests.support.images import jpeg_of
from tests.support.llm.openai_caller import MODEL, Caller
from tests.support.servers.programs import program
from tests.support.servers.stack import LONG_LEASES, Stack
from tests.support.waiting import until

SCRIPT = Path(__file__).with_name("openai_client.cjs")
NODE_MODULES = Path(__file__).parents[3] / ".tools/openai-js/node_modules"

QUESTION = "What is kopi luwak?"
ANSWER = "Coffee from beans that a civet has eaten ☕"
REQUEST = {"model": MODEL, "messages": [{"role": "user", "content": QUESTION}]}
USAGE = {"prompt_tokens": 19, "completion_tokens": 10, "total_tokens": 29}
"""What the fake model reports for each call."""


class Aspect(BaseModel):
    name: str
    score: int = Field(ge=1, le=5)


class Review(BaseModel):
    """A classified review."""

    sentiment: Literal["positive", "negative"]
    aspects: list[Aspect]
    best: Aspect | None


class Weather(BaseModel):
    """Look up a city's weather."""

    city: str


TASTE = {"name": "taste", "score": 5}
REVIEW = {"sentiment": "positive", "aspects": [TASTE], "best": TASTE}
OFF_SCHEMA = json.dumps(REVIEW | {"aspects": [{"name": "taste", "score": 9}]})
REVIEW_ANSWERS = pytest.mark.parametrize(
    "answers",
    [
        pytest.param([json.dumps(REVIEW)], id="valid"),
        pytest.param([f"```json\n{json.dumps(REVIEW)}\n```"], id="fenced"),
        pytest.param([OFF_SCHEMA, json.dumps(REVIEW)], id="repaired"),
    ],
)
TOOLS = [openai.pydantic_function_tool(Weather, name="get_weather")]
TWO_CALLS = CallTools(("get_weather", {"city": "Bandung"}), ("get_weather", {"city": "Ubud"}))
TWO_RESULTS = ["Sunny in Bandung", "Sunny in Ubud"]
WITH_AND_WITHOUT_USAGE = pytest.mark.parametrize(
    "options", [{}, {"stream_options": {"include_usage": True}}], ids=["no usage", "usage"]
)
PLAIN_AND_STREAMED = pytest.mark.parametrize("stream", [False, True], ids=["plain", "streamed"])


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def stack(tmp_path_factory, embedded_postgres):
    async with Stack(
        tmp_path_factory.mktemp("clients"),
        postgres=embedded_postgres,
        services=("gateway", "llm-worker"),
        settings=LONG_LEASES,
    ) as started:
        yield started


@pytest_asyncio.fixture(loop_scope="session")
async def caller(stack, llm):
    return await Caller.of_new_shop(stack, llm)


@pytest.fixture
def sent():
    """The HTTP requests of `client`."""
    return []


@pytest_asyncio.fixture(loop_scope="session")
async def client(caller, sent):
    async with caller.client(sent) as opened:
        yield opened


@pytest_asyncio.fixture(loop_scope="session")
async def chat(caller):
    with openai.DefaultHttpxClient(trust_env=False) as http:
        async with openai.DefaultAsyncHttpxClient(trust_env=False) as async_http:
            yield ChatOpenAI(
                model=MODEL,
                base_url=caller.base_url,
                api_key=caller.key,
                http_client=http,
                http_async_client=async_http,
            )


@pytest.fixture
def javascript(caller):
    """Run a case of the script. It prints `result` or `error`, and its number of `requests`."""
    node = program("node")
    if not NODE_MODULES.exists():
        pytest.skip("`make test-all` installs OpenAI's JavaScript SDK")

    async def run(case, *, model=MODEL, **options):
        ran = await asyncio.to_thread(
            subprocess.run,
            [node, SCRIPT, case, model, json.dumps(options)],
            env={
                "NODE_PATH": str(NODE_MODULES),
                "OPENAI_BASE_URL": caller.base_url,
                "OPENAI_API_KEY": caller.key,
            },
            capture_output=True,
            text=True,
            timeout=120,
            check=False,
        )
        assert ran.returncode == 0, ran.stderr
        return json.loads(ran.stdout)

    return run


def result_of(outcome):
    assert "error" not in outcome, outcome["error"]
    return outcome["result"]


def message_of(outcome):
    return result_of(outcome)["choices"][0]["message"]


def counts(usage):
    return usage and {name: usage[name] for name in USAGE}


def assert_is_stream_of_answer(chunks, options):
    assert len({(chunk["id"], chunk["object"], chunk["model"]) for chunk in chunks}) == 1
    if options:
        *chunks, last = chunks
        assert (last["choices"], counts(last["usage"])) == ([], USAGE)
    assert not any(chunk.get("usage") for chunk in chunks)
    choices = [chunk["choices"][0] for chunk in chunks]
    assert choices[0]["delta"]["role"] == "assistant"
    assert "".join(choice["delta"].get("content") or "" for choice in choices) == ANSWER
    assert [choice["finish_reason"] for choice in choices] == [None] * (len(choices) - 1) + ["stop"]


def image_message():
    data = b64encode(jpeg_of(Image.new("RGB", (60, 40), "red"))).decode()
    image = {"type": "image_url", "image_url": {"url": f"data:image/jpeg;base64,{data}"}}
    return {"role": "user", "content": [{"type": "text", "text": QUESTION}, image]}


def assert_has_image(request):
    [data] = request.images
    with Image.open(BytesIO(data)) as image:
        assert image.size == (60, 40)
    assert request.last_user_text == QUESTION


# -- OpenAI's Python SDK ---------------------------------------------------------------------------


@pytest.mark.quick
async def test_a_completion_is_answered_and_stored_as_a_job(client, caller, llm):
    llm.script(ANSWER)
    messages = [
        {"role": "system", "content": "Be brief."},
        {"role": "user", "content": "Hello"},
        {"role": "assistant", "content": "Hello!"},
        {"role": "user", "content": QUESTION},
    ]

    response = await client.chat.completions.with_raw_response.create(
        model=MODEL, messages=messages, temperature=0.3
    )

    completion = openai.types.chat.ChatCompletion.model_validate_json(response.text)
    [choice] = completion.choices
    assert (choice.message.content, choice.finish_reason) == (ANSWER, "stop")
    assert (completion.model, counts(completion.usage.to_dict())) == (MODEL, USAGE)
    [request] = llm.requests
    assert (request.messages, request.body["temperature"]) == (messages, 0.3)
    job = await caller.call("GET", f"/v1/jobs/{response.headers['x-job-id']}")
    assert (job["status"], job["result"]) == ("COMPLETED", ANSWER)


async def test_models_are_the_configurations_and_their_pipelines(client):
    models = [
        openai.types.Model.model_validate(each.to_dict()) async for each in client.models.list()
    ]

    assert {MODEL, f"multi/{MODEL}", "offline"} <= {model.id for model in models}


async def test_the_same_request_twice_makes_two_jobs(client, caller, llm):
    llm.script("First.", "Second.")

    completions = [await client.chat.completions.create(**REQUEST) for _ in range(2)]

    assert [each.choices[0].message.content for each in completions] == ["First.", "Second."]
    assert await caller.statuses() == ["COMPLETED", "COMPLETED"]


@REVIEW_ANSWERS
async def test_parse_returns_a_nested_model(client, llm, answers):
    llm.script(*answers)

    completion = await client.chat.completions.parse(**REQUEST, response_format=Review)

    assert completion.choices[0].message.parsed == Review(**REVIEW)
    assert completion.usage.total_tokens == len(answers) * USAGE["total_tokens"]


@REVIEW_ANSWERS
async def test_the_stream_helper_parses_a_nested_model(client, llm, answers):
    llm.script(*answers)

    async with client.chat.completions.stream(**REQUEST, response_format=Review) as stream:
        completion = await stream.get_final_completion()

    assert completion.choices[0].message.parsed == Review(**REVIEW)


@WITH_AND_WITHOUT_USAGE
async def test_a_stream_has_openais_chunks(client, llm, options):
    llm.script(ANSWER)

    stream = await client.chat.completions.create(**REQUEST, **options, stream=True)

    assert_is_stream_of_answer([chunk.to_dict() async for chunk in stream], options)


@WITH_AND_WITHOUT_USAGE
async def test_the_stream_helper_assembles_the_completion(client, llm, options):
    llm.script(ANSWER)

    async with client.chat.completions.stream(**REQUEST, **options) as stream:
        completion = await stream.get_final_completion()

    [choice] = completion.choices
    assert (choice.message.content, choice.finish_reason) == (ANSWER, "stop")
    assert counts(completion.model_dump()["usage"]) == (USAGE if options else None)


async def test_a_stream_that_the_model_breaks_off_is_whole_or_an_error(client, llm):
    """Which one depends on whether the first text had left the gateway before the retry."""
    llm.script(Reset("This text is withdrawn before its end.", chunks=4), ANSWER)

    try:
        async with client.chat.completions.stream(**REQUEST) as stream:
            outcome = (await stream.get_final_completion()).choices[0].message.content
    except openai.APIError as error:
        outcome = type(error)

    assert outcome in (ANSWER, openai.APIError)


@pytest.mark.parametrize("method", ["create", "parse", "stream"])
async def test_the_sdks_own_message_goes_back_with_tool_results(client, llm, method):
    llm.script(TWO_CALLS, ANSWER)

    async def choice_for(messages):
        request = {"model": MODEL, "messages": messages, "tools": TOOLS}
        if method != "stream":
            return (await getattr(client.chat.completions, method)(**request)).choices[0]
        async with client.chat.completions.stream(**request) as stream:
            return (await stream.get_final_completion()).choices[0]

    first = await choice_for(REQUEST["messages"])
    results = [
        {
            "role": "tool",
            "tool_call_id": call.id,
            "content": f"Sunny in {json.loads(call.function.arguments)['city']}",
        }
        for call in first.message.tool_calls
    ]
    second = await choice_for([*REQUEST["messages"], first.message, *results])

    assert (first.finish_reason, second.finish_reason) == ("tool_calls", "stop")
    assert second.message.content == ANSWER
    assert [request.tool_names for request in llm.requests] == [["get_weather"]] * 2
    assert llm.requests[1].tool_results == TWO_RESULTS
    _, asked, *answered = llm.requests[1].messages
    assert [call["id"] for call in asked["tool_calls"]] == [m["tool_call_id"] for m in answered]


async def test_an_image_reaches_the_model(client, llm):
    llm.script(ANSWER)

    completion = await client.chat.completions.create(model=MODEL, messages=[image_message()])

    assert completion.choices[0].message.content == ANSWER
    assert_has_image(llm.requests[0])


@PLAIN_AND_STREAMED
@pytest.mark.parametrize("field", ["max_tokens", "max_completion_tokens"])
async def test_an_answer_cut_off_at_the_limit_ends_with_length(client, llm, field, stream):
    llm.script(Say("Coffee from", finish="length"))

    response = await client.chat.completions.create(**REQUEST, **{field: 16}, stream=stream)

    if stream:
        choices = [chunk.choices[0] async for chunk in response]
        text = "".join(choice.delta.content or "" for choice in choices)
    else:
        choices = response.choices
        text = choices[0].message.content
    assert (text, choices[-1].finish_reason) == ("Coffee from", "length")
    [request] = llm.requests
    assert 16 in (request.body.get("max_tokens"), request.body.get("max_completion_tokens"))


async def test_parse_raises_for_json_that_was_cut_off(client, llm):
    llm.rule = lambda request: Say('{"sentiment": "posi', finish="length")

    with pytest.raises(openai.LengthFinishReasonError):
        await client.chat.completions.parse(**REQUEST, response_format=Review, max_tokens=16)


@PLAIN_AND_STREAMED
async def test_the_multi_agent_pipeline_is_a_model(client, caller, llm, stream):
    allowed = json.dumps({"verdict": "allowed"})
    llm.rule = lambda request: allowed if "<request>" in request.last_user_text else ANSWER

    response = await client.chat.completions.create(
        **REQUEST | {"model": f"multi/{MODEL}"}, stream=stream
    )

    if stream:
        text = "".join([chunk.choices[0].delta.content or "" async for chunk in response])
    else:
        text = response.choices[0].message.content
    assert text == ANSWER
    [job] = await caller.jobs()
    assert (job["pipeline"], job["config_name"], job["agent_type"]) == ("multi", MODEL, "main")
    assert job["moderation"]["verdict"] == "allowed"


REFUSALS = pytest.mark.parametrize(
    ("key", "fields", "error_class", "named"),
    [
        pytest.param("not-a-key", {}, "AuthenticationError", "key", id="bad key"),
        pytest.param(None, {"model": "gpt-0"}, "NotFoundError", "no model", id="unknown model"),
        pytest.param(None, {"n": 2}, "BadRequestError", r"\bn\b", id="n=2"),
    ],
)


@PLAIN_AND_STREAMED
@REFUSALS
async def test_a_refused_request_raises_its_class_and_makes_no_job(
    client, caller, sent, key, fields, error_class, named, stream
):
    with pytest.raises(getattr(openai, error_class)) as raised:
        await client.with_options(api_key=key).chat.completions.create(
            **REQUEST | fields, stream=stream
        )

    assert re.search(named, raised.value.body["message"])
    assert raised.value.code
    assert (len(sent), await caller.jobs()) == (1, [])


async def test_listing_models_with_a_bad_key_raises_an_authentication_error(client):
    with pytest.raises(openai.AuthenticationError) as raised:
        await client.with_options(api_key="not-a-key").models.list()

    assert "key" in raised.value.body["message"]


@pytest.mark.parametrize(
    ("step", "code"),
    [(Fault(401), "model_key_invalid"), (Say(OFF_SCHEMA), "model_answer_off_schema")],
    ids=["provider's key", "off schema"],
)
async def test_a_failed_job_raises_and_the_sdk_does_not_repeat_it(
    client, caller, llm, sent, step, code
):
    llm.rule = lambda request: step

    with pytest.raises(openai.InternalServerError) as raised:
        await client.chat.completions.parse(**REQUEST, response_format=Review)

    [job] = await caller.jobs()
    assert (job["status"], raised.value.code, len(sent)) == ("FAILED", code, 1)
    assert raised.value.body["message"] == job["error"]["detail"]
    assert raised.value.response.headers["x-job-id"] == job["job_id"]


async def test_a_failed_job_ends_its_stream_with_an_error(client, caller, llm, sent):
    llm.rule = lambda request: Fault(401)

    with pytest.raises(openai.APIError) as raised:
        async with client.chat.completions.stream(**REQUEST) as stream:
            await stream.until_done()

    assert (raised.value.code, len(sent)) == ("model_key_invalid", 1)
    assert await caller.statuses() == ["FAILED"]


async def test_a_retry_after_the_clients_timeout_joins_the_job(client, caller, llm, sent):
    release = asyncio.Event()
    llm.script(Say(ANSWER, after=release))
    impatient = client.with_options(timeout=1, max_retries=8)

    call = asyncio.create_task(impatient.chat.completions.create(**REQUEST))
    await until(lambda: llm.requests and len(sent) > 1)
    release.set()

    assert (await call).choices[0].message.content == ANSWER
    assert (await caller.statuses(), len(llm.requests)) == (["COMPLETED"], 1)


# -- LangChain -------------------------------------------------------------------------------------


async def test_langchain_invokes(chat, llm):
    llm.script(ANSWER)

    message = await asyncio.to_thread(chat.invoke, [("system", "Be brief."), ("user", QUESTION)])

    assert (message.text, message.response_metadata["finish_reason"]) == (ANSWER, "stop")
    assert message.usage_metadata["total_tokens"] == USAGE["total_tokens"]


async def test_langchain_streams(chat, llm):
    llm.script(ANSWER)

    first, *rest = await asyncio.to_thread(list, chat.stream(QUESTION, stream_usage=True))

    message = sum(rest, first)
    assert (message.text, message.response_metadata["finish_reason"]) == (ANSWER, "stop")
    assert message.usage_metadata["total_tokens"] == USAGE["total_tokens"]


@pytest.mark.parametrize(
    ("method", "step"),
    [("json_schema", Say(json.dumps(REVIEW))), ("function_calling", CallTools(("Review", REVIEW)))],
)
async def test_langchain_gets_structured_output(chat, llm, method, step):
    llm.script(step)

    review = await chat.with_structured_output(Review, method=method).ainvoke(QUESTION)

    assert review == Review(**REVIEW)


@PLAIN_AND_STREAMED
async def test_langchain_calls_tools_and_sends_their_results(chat, llm, stream):
    llm.script(TWO_CALLS, ANSWER)
    with_tools = chat.bind_tools(TOOLS)

    asked = await with_tools.ainvoke(QUESTION, stream=stream)
    results = [
        ToolMessage(f"Sunny in {call['args']['city']}", tool_call_id=call["id"])
        for call in asked.tool_calls
    ]
    answer = await with_tools.ainvoke([HumanMessage(QUESTION), asked, *results], stream=stream)

    assert (answer.text, llm.requests[1].tool_results) == (ANSWER, TWO_RESULTS)


# -- OpenAI's JavaScript SDK -----------------------------------------------------------------------


async def test_javascript_gets_a_completion_for_an_image(javascript, llm):
    llm.script(ANSWER)

    outcome = await javascript("create", messages=[image_message()])

    assert message_of(outcome)["content"] == ANSWER
    assert counts(result_of(outcome)["usage"]) == USAGE
    assert_has_image(llm.requests[0])


async def test_javascript_lists_models(javascript):
    models = result_of(await javascript("models"))

    assert {MODEL, f"multi/{MODEL}"} <= {model["id"] for model in models}


@pytest.mark.parametrize("case", ["parse", "streamParse"])
@REVIEW_ANSWERS
async def test_javascript_parses_a_nested_zod_schema(javascript, llm, case, answers):
    llm.script(*answers)

    assert message_of(await javascript(case))["parsed"] == REVIEW
    assert len(llm.requests) == len(answers)


@WITH_AND_WITHOUT_USAGE
async def test_javascript_reads_a_stream(javascript, llm, options):
    llm.script(ANSWER)

    assert_is_stream_of_answer(result_of(await javascript("chunks", **options)), options)


@WITH_AND_WITHOUT_USAGE
async def test_javascripts_stream_helper_assembles_the_completion(javascript, llm, options):
    llm.script(ANSWER)

    outcome = await javascript("streamHelper", **options)

    assert message_of(outcome)["content"] == ANSWER
    assert counts(result_of(outcome).get("usage")) == (USAGE if options else None)


@pytest.mark.parametrize(
    ("case", "stream"), [("tools", False), ("runTools", False), ("runTools", True)]
)
async def test_javascript_sends_its_own_message_back_with_tool_results(
    javascript, llm, case, stream
):
    llm.script(TWO_CALLS, ANSWER)

    assert message_of(await javascript(case, stream=stream))["content"] == ANSWER
    assert llm.requests[1].tool_results == TWO_RESULTS


async def test_javascript_sees_an_answer_that_was_cut_off(javascript, llm):
    llm.script(Say("Coffee from", finish="length"))

    [choice] = result_of(await javascript("create", max_tokens=16))["choices"]

    assert (choice["message"]["content"], choice["finish_reason"]) == ("Coffee from", "length")


@REFUSALS
async def test_javascript_throws_the_class_of_a_refusal(
    javascript, caller, key, fields, error_class, named
):
    outcome = await javascript("create", client={"apiKey": key or caller.key}, **fields)

    assert (outcome["error"]["class"], outcome["requests"]) == (error_class, 1)
    assert re.search(named, outcome["error"]["message"])
    assert await caller.jobs() == []


@pytest.mark.parametrize("case", ["create", "streamHelper"])
async def test_javascript_throws_for_a_failed_job_and_does_not_repeat_it(
    javascript, caller, llm, case
):
    llm.rule = lambda request: Fault(401)

    outcome = await javascript(case)

    [job] = await caller.jobs()
    assert (outcome["error"]["code"], outcome["requests"]) == ("model_key_invalid", 1)
    assert job["error"]["detail"] in outcome["error"]["message"]


async def test_javascripts_retry_after_its_timeout_joins_the_job(javascript, caller, llm):
    llm.script(Say(ANSWER, delay=2))

    outcome = await javascript("create", client={"timeout": 1000, "maxRetries": 8})

    assert message_of(outcome)["content"] == ANSWER
    assert outcome["requests"] > 1
    assert (await caller.statuses(), len(llm.requests)) == (["COMPLETED"], 1)
