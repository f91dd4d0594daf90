"""Chat completions on the wire: who waits for a job, and what a stream may take back."""

import asyncio
import json

import pytest

from tests.support.fakes.fake_llm import Fault, Raw, Say
from tests.support.waiting import until

ASKED = {"model": "fake", "messages": [{"role": "user", "content": "Hai"}]}
PATH = "/v1/chat/completions"


def post(api, body=ASKED, **headers):
    named = {name.replace("_", "-"): value for name, value in headers.items()}
    return api.stack.http.post(
        PATH, json=body, headers={"Authorization": f"Bearer {api.key}"} | named
    )


async def statuses(api):
    return [job["status"] for job in (await api.call("GET", "/v1/jobs"))["data"]]


def text_of(chunks):
    return "".join(json.loads(each)["choices"][0]["delta"].get("content", "") for each in chunks)


@pytest.mark.parametrize("stream", [False, True])
async def test_a_client_that_leaves_cancels_its_job(api, stream):
    api.llm.script(Say("Never", after=asyncio.Event()))
    waiting = asyncio.create_task(post(api, ASKED | {"stream": stream}))
    await until(lambda: api.llm.requests)
    waiting.cancel()

    async def is_cancelled():
        return await statuses(api) == ["CANCELLED"]

    await until(is_cancelled)


async def test_equal_requests_are_jobs_of_their_own_unless_one_is_a_retry(api):
    api.llm.script("Satu", "Dua")
    answers = [await post(api, x_stainless_retry_count=count) for count in "001"]
    texts = [answer.json()["choices"][0]["message"]["content"] for answer in answers]
    assert texts == ["Satu", "Dua", "Dua"]
    assert await statuses(api) == ["COMPLETED"] * 2


async def test_an_idempotency_key_returns_the_same_job(api):
    first, second = [await post(api, idempotency_key="one") for _ in range(2)]
    assert first.json() == second.json()
    assert len(api.llm.requests) == 1


async def test_a_spent_budget_refuses_at_once_although_jobs_may_wait(api):
    await post(api)
    await api.call("PUT", "/v1/llm-budget", {"tokens_per_day": 1, "over_budget": "queue"})
    refused = await asyncio.gather(*(post(api) for _ in range(3)))
    assert {(each.status_code, each.json()["error"]["code"]) for each in refused} == {
        (429, "llm_budget_spent")
    }


@pytest.mark.parametrize(("second", "is_continued"), [("Kopi dari luwak.", True), ("Teh.", False)])
async def test_a_stream_goes_on_only_if_the_next_attempt_continues_it(api, second, is_continued):
    sent = asyncio.Event()
    half = json.dumps({"choices": [{"delta": {"content": "Kopi dari"}}]})
    api.llm.script(Raw(f"data: {half}\n\n", content_type="text/event-stream"))
    api.llm.script(Say(second, after=sent))

    headers = {"Authorization": f"Bearer {api.key}"}
    body = ASKED | {"stream": True}
    received = []
    async with api.stack.http.stream("POST", PATH, json=body, headers=headers) as answer:
        async for line in answer.aiter_lines():
            sent.set()
            received += [line.removeprefix("data: ")] if line else []

    *chunks, last = received
    if is_continued:
        assert (text_of(chunks), last) == (second, "[DONE]")
    else:
        assert text_of(chunks) == "Kopi dari"
        assert json.loads(last)["error"]["code"] == "stream_interrupted"


async def test_the_response_names_the_fallback_that_answered(api):
    await api.add_model("first", model="away", fallbacks=["fake"])
    api.llm.rule = lambda request: Fault(404) if request.body["model"] == "away" else Say("Hai ya")
    body = ASKED | {"model": "first"}

    assert (await post(api, body)).json()["model"] == "fake"
    events = (await post(api, body | {"stream": True})).text.split("data: ")[1:-1]
    assert {json.loads(each)["model"] for each in events} == {"fake"}
    job = await api.run(prompt="Hai", config_name="first")
    assert (job["config_name"], job["answered_by"]) == ("first", "fake")


@pytest.mark.parametrize("model", ["fake", "multi/fake"])
@pytest.mark.parametrize("text", ["Kopi da", ""])
async def test_an_answer_at_the_callers_limit_is_returned_as_it_is(api, model, text):
    api.llm.script(Say(text, finish="length"))
    body = ASKED | {"model": model, "max_tokens": 2, "needs_moderation": False}
    [choice] = (await post(api, body)).json()["choices"]
    assert (choice["finish_reason"], choice["message"]["content"]) == ("length", text)
    assert len(api.llm.requests) == 1


async def test_only_a_violation_is_a_content_filter(api):
    api.llm.script('{"verdict": "violation"}', "Maaf.", "No idea", "No idea", "Maaf.")
    rejected, unread = [await post(api, ASKED | {"model": "multi/fake"}) for _ in range(2)]
    assert rejected.json()["choices"][0]["finish_reason"] == "content_filter"
    assert unread.json()["choices"][0]["finish_reason"] == "stop"
    assert unread.json()["agent_type"] == "fallback"


async def test_a_listed_model_can_be_retrieved(api):
    assert (await api.call("GET", "/v1/models/multi/fake"))["id"] == "multi/fake"
    missing = await api.call("GET", "/v1/models/nobody", status=404)
    assert missing["error"]["code"] == "model_not_found"
