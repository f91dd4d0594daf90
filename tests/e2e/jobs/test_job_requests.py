"""What a job takes beyond a prompt reaches its model, and what comes back is checked."""

import asyncio
import json
from typing import Literal

import pytest
from pydantic import BaseModel

from tests.support.commerce.documents import a_pdf
from tests.support.fakes.fake_llm import CallTools, Fault, Say
from tests.support.llm.job_api import SHAPES, a_photo, file_part, image_part, user
from tests.support.waiting import until


class Topic(BaseModel):
    name: str
    score: int


class Review(BaseModel):
    why: str
    sentiment: Literal["positive", "negative"]
    topics: list[Topic]


FORMAT = {"type": "json_schema", "json_schema": {"name": "r", "schema": Review.model_json_schema()}}
FITS = '{"why": "Late", "sentiment": "negative", "topics": [{"name": "time", "score": 1}]}'
WRONG = FITS.replace("1}", '"one"}')
CITY = {"type": "object", "properties": {"city": {"type": "string"}}, "required": ["city"]}
WEATHER = {"type": "function", "function": {"name": "weather", "parameters": CITY}}
ALLOWED = '{"verdict": "allowed"}'
MULTI = {"pipeline": "multi", "needs_moderation": True}
every_shape = pytest.mark.parametrize("shape", SHAPES)


def roles(request):
    return [(each["role"], each["content"]) for each in request.messages]


@pytest.mark.parametrize("pipeline", ["single", "multi"])
async def test_all_of_a_history_arrives_with_its_roles(api, pipeline):
    history = [{"role": "user", "content": f"Pesan {number}"} for number in range(60)]
    history += [{"role": "ai", "content": [{"type": "text", "text": "Halo Ani"}], "at": 1}]
    history.insert(0, {"role": "system", "content": "Be brief."})
    context = {"history": history, "is_followup": False, "city": "Bandung"}
    job = await api.run(prompt="Namaku?", context=context, pipeline=pipeline)

    assert job["status"] == "COMPLETED"
    system, first, *rest = roles(api.llm.requests[0])
    assert system[1].endswith("</context>\n\nBe brief.")
    assert "Bandung" in system[1]
    assert (first, len(rest)) == (("user", "Pesan 0"), 61)
    assert rest[-2:] == [("assistant", "Halo Ani"), ("user", "Namaku?")]


async def test_messages_and_options_reach_the_model_as_they_were_sent(api):
    options = {"temperature": 0, "max_tokens": 7, "top_p": 0.5, "seed": 0, "stop": ["\n"]}
    job = await api.run(messages=[{"role": "developer", "content": "Hi"}, user("Ya")], **options)

    [request] = api.llm.requests
    assert roles(request) == [("system", "Hi"), ("user", "Ya")]
    assert options.items() <= request.body.items()
    assert (job["template_name"], job["template_version"]) == ("", None)

    again = await api.call("POST", f"/v1/jobs/{job['job_id']}/retry")
    await api.call("GET", f"/v1/jobs/{again['job_id']}?wait=30")
    assert api.llm.requests[1].body == request.body


async def test_an_option_that_a_provider_lacks_is_never_dropped(api):
    claude = await api.add_model("claude", "anthropic")
    job = await api.run(prompt="Hai", config_name=claude, seed=1)
    assert (job["status"], job["error"]["code"]) == ("FAILED", "model_request_invalid")
    assert "seed" in job["error"]["detail"]

    await api.run(prompt="Hai", config_name=claude, stop="END", presence_penalty=0)
    await api.run(prompt="Hai", config_name=await api.add_model("gpt", "responses"), seed=1)
    anthropic, openai = api.llm.requests
    assert anthropic.body["stop_sequences"] == ["END"]
    assert (openai.api, openai.body["seed"]) == ("openai", 1)


@every_shape
async def test_a_result_fits_its_schema_after_a_repair(api, shape):
    api.llm.script(WRONG, f"Here it is:\n```json\n{FITS}\n```")
    name = await api.add_model("other", shape)
    job = await api.run(prompt="Telat!", config_name=name, response_format=FORMAT)

    assert job["result"] == FITS
    first, second = await api.steps(job)
    assert (first["outcome"], first["output"]) == ("model_answer_off_schema", WRONG)
    assert "topics.0.score" in first["error"]
    assert second["outcome"] == "ok"
    asked, repair = api.llm.requests
    assert list(asked.answer_schema["properties"]) == ["why", "sentiment", "topics"]
    assert "Topic" in asked.answer_schema["$defs"]
    assert "topics.0.score" in repair.last_user_text


@pytest.mark.parametrize("pipeline", ["single", "multi"])
@pytest.mark.parametrize("answer", [WRONG, f"[{FITS}]", "I can't help with that."])
async def test_a_job_fails_if_its_result_does_not_fit(api, pipeline, answer):
    api.llm.script(answer, answer)
    job = await api.run(prompt="Telat!", response_format=FORMAT, pipeline=pipeline)
    assert (job["status"], job["result"]) == ("FAILED", None)
    assert job["error"]["code"] == "model_answer_off_schema"


async def test_moderation_fails_a_job_with_a_schema_instead_of_apologising(api):
    api.llm.script('{"verdict": "violation", "categories": ["fraud"]}')
    job = await api.run(prompt="Tipu", response_format=FORMAT, **MULTI)
    assert (job["error"]["code"], job["moderation"]["verdict"]) == ("job_not_allowed", "violation")


async def test_the_offline_model_fills_a_nested_schema(api):
    job = await api.run(prompt="Telat!", config_name="offline", response_format=FORMAT)
    assert Review.model_validate_json(job["result"]).why == "offline demo"


@every_shape
@pytest.mark.parametrize("stream", [False, True])
async def test_tool_calls_come_back_and_their_results_go_on(api, shape, stream):
    api.llm.script(CallTools(("weather", {"city": "Bogor"})), '{"name": "rain", "input": 1}')
    asked = {"config_name": await api.add_model("other", shape), "tools": [WEATHER]}
    job = await api.run(messages=[user("Cuaca?")], stream=stream, **asked)

    [call] = job["tool_calls"]
    assert (job["status"], job["result"]) == ("COMPLETED", "")
    assert call["function"] == {"name": "weather", "arguments": '{"city": "Bogor"}'}
    assert job == await api.call("GET", f"/v1/jobs/{job['job_id']}")

    called = {"role": "assistant", "content": None, "tool_calls": [call]}
    result = {"role": "tool", "tool_call_id": call["id"], "content": "Hujan"}
    job = await api.run(messages=[user("Cuaca?"), called, result], stream=stream, **asked)
    assert api.llm.requests[1].tool_results == ["Hujan"]
    assert (job["result"], job["tool_calls"]) == ('{"name": "rain", "input": 1}', None)


@pytest.mark.parametrize(
    "wrong", [CallTools(("weather", {"town": "Bogor"})), CallTools(("clock", {})), Say("Hujan.")]
)
async def test_a_call_that_the_caller_cannot_make_is_asked_for_again(api, wrong):
    strict = {"type": "function", "function": WEATHER["function"] | {"strict": True}}
    api.llm.script(wrong, CallTools(("weather", {"city": "Bogor"})))
    job = await api.run(prompt="Cuaca?", tools=[strict], tool_choice="required")
    assert json.loads(job["tool_calls"][0]["function"]["arguments"]) == {"city": "Bogor"}


@pytest.mark.parametrize(
    ("shape", "result", "reasoning"),
    [("openai", "<label>late</label>", "Twice."), ("anthropic", None, None)],
)
async def test_only_a_compatible_servers_reasoning_is_removed(api, shape, result, reasoning):
    written = "<reasoning>Twice.</reasoning>\n<label>late</label>"
    api.llm.script(written)
    job = await api.run(prompt="Classify", config_name=await api.add_model("other", shape))
    assert (job["result"], job["reasoning"]) == (result or written, reasoning)


@every_shape
async def test_images_and_pdfs_are_stored_and_seen(api, shape):
    parts = (image_part(), file_part(a_pdf("Nota nomor 4711 untuk Ibu Sari di Bandung")))
    name = await api.add_model("other", shape)
    job = await api.run(messages=[user("Baca", *parts)], config_name=name)

    assert job["status"] == "COMPLETED"
    [request] = api.llm.requests
    assert "Nota nomor 4711" in json.dumps(request.messages)
    image, text = sorted(api.files(), key=lambda path: path.suffix)
    assert request.images == [image.read_bytes()]
    assert "4711" in text.read_text()
    public = await api.stack.http.get(f"/media/{api.tenant_id}/chats/{image.name}")
    assert public.status_code == 404


async def test_a_model_that_cannot_see_fails_the_job(api):
    blind = await api.add_model("blind", sees_images=False, fallbacks=["fake"])
    job = await api.run(messages=[user(image_part())], config_name=blind)
    assert (job["error"]["code"], api.llm.requests) == ("model_cannot_see", [])


async def test_a_refused_job_leaves_no_file(api):
    good = {"config_name": "fake", "messages": [user(image_part())]}
    damaged = good | {"messages": [user("Baca", image_part(a_photo()[:40]))]}
    refused = await api.call("POST", "/v1/jobs/batch", {"jobs": [good, damaged]}, status=422)
    assert refused["detail"].startswith("job 1: messages[0].content[1]: The image is damaged")
    await api.call("POST", "/v1/jobs", good | {"needs_moderation": True}, status=422)
    assert api.files() == []


async def test_moderation_sees_what_the_main_agent_sees(api):
    template = {"name": "main-agent", "body": "Serve {{ who }}."}
    await api.call("POST", "/v1/prompt-templates", template)
    api.llm.script(ALLOWED)
    messages = [{"role": "system", "content": "Rule one"}, user("Earlier"), user(image_part())]
    context = {"is_followup": False, "note": "Hidden note"}
    await api.run(
        messages=messages, context=context, variables={"who": "Ani"}, max_tokens=5, **MULTI
    )

    moderation, main = api.llm.requests
    seen = json.dumps(moderation.messages)
    assert all(text in seen for text in ("Rule one", "Earlier", "Hidden note", "Ani"))
    assert moderation.images == main.images != []
    assert (moderation.body["max_tokens"], main.body["max_tokens"]) == (4096, 5)


async def test_steps_show_each_agent_with_its_true_outcome(api):
    api.llm.script(ALLOWED, Say("Setengah", finish="length"), "Maaf.")
    job = await api.run(prompt="Hai", **MULTI)

    steps = await api.steps(job)
    assert [(each["agent"], each["outcome"], each["verdict"]) for each in steps] == [
        ("moderation", "ok", "allowed"),
        ("router", "ok", "main"),
        ("main", "model_answer_truncated", None),
        ("fallback", "ok", None),
    ]
    assert [each["output"] for each in steps[2:]] == ["Setengah", "Maaf."]
    attempts = await api.call("GET", f"/v1/jobs/{job['job_id']}/attempts")
    assert attempts["data"] == [each for each in steps if each["model"]]


async def test_the_routers_own_call_has_its_verdict(api):
    api.llm.script("No idea", '{"agent": "followup"}', "Minggu tutup.")
    job = await api.run(messages=[user("Buka?"), user("Minggu?")], pipeline="multi")
    assert [(each["agent"], each["outcome"], each["verdict"]) for each in await api.steps(job)] == [
        ("router", "model_answer_off_schema", None),
        ("router", "ok", "followup"),
        ("followup", "ok", None),
    ]


async def test_a_draft_can_be_tried(api):
    await api.call("POST", "/v1/prompt-templates", {"name": "kasir", "body": "One"})
    await api.call("PUT", "/v1/prompt-templates/kasir", {"body": "Two", "publish": False})
    for version, body in ((2, "Two"), (None, "One")):
        job = await api.run(prompt="Hai", template_name="kasir", template_version=version)
        assert api.llm.requests[-1].messages[0]["content"] == body
        assert job["template_version"] == (version or 1)


async def test_a_batch_keeps_its_template_while_it_grows(api):
    await api.call("POST", "/v1/prompt-templates", {"name": "kasir", "body": "One"})
    job = {"prompt": "Hai", "config_name": "fake", "template_name": "kasir"}
    batch = await api.call("POST", "/v1/jobs/batch", {"jobs": [job]})
    await api.call("PUT", "/v1/prompt-templates/kasir", {"body": "Two"})

    async def is_published():
        return (await api.run(**job))["template_version"] == 2

    await until(is_published)
    more = await api.call("POST", "/v1/jobs/batch", {"jobs": [job], "batch_id": batch["batch_id"]})
    [added] = more["job_ids"]
    ended = await api.call("GET", f"/v1/jobs/{added}?wait=30")
    assert (more["total"], ended["template_version"]) == (2, 1)


async def test_a_cancelled_batch_stops_and_shows_its_cost(api):
    job = {"prompt": "Hai", "config_name": "fake"}
    batch = await api.call("POST", "/v1/jobs/batch", {"jobs": [job]})
    url = f"/v1/batches/{batch['batch_id']}"
    first = await api.call("GET", f"/v1/jobs/{batch['job_ids'][0]}?wait=30")
    again = await api.call("POST", f"/v1/jobs/{first['job_id']}/retry")
    await api.call("GET", f"/v1/jobs/{again['job_id']}?wait=30")

    api.llm.rule = lambda _: Say("Never", after=asyncio.Event())
    waiting = await api.call("POST", f"/v1/jobs/{again['job_id']}/retry")
    more = {"jobs": [job] * 250, "batch_id": batch["batch_id"]}
    await api.call("POST", "/v1/jobs/batch", more)
    cancelled = await api.call("POST", f"{url}/cancel")

    assert cancelled["counts"] == {"CANCELLED": 250, "COMPLETED": 1}
    assert float(cancelled["cost"]["amount"]) == 2 * float(first["cost"]["amount"]) > 0
    assert (await api.call("GET", f"/v1/jobs/{waiting['job_id']}"))["status"] == "CANCELLED"
    assert await api.call("POST", f"{url}/cancel") == cancelled
    refused = await api.call("POST", "/v1/jobs/batch", more, status=409)
    assert refused["code"] == "job_batch_cancelled"


async def test_one_jobs_refused_option_changes_no_other_request(api):
    claude = await api.add_model("claude", "anthropic", temperature=0.2)
    api.llm.script(Fault(400, message="`temperature` and `top_p` cannot both be specified"))
    for options in ({"top_p": 0.9}, {}):
        assert (await api.run(prompt="Hai", config_name=claude, **options))["status"] == "COMPLETED"
    assert [each.body.get("temperature") for each in api.llm.requests] == [0.2, None, 0.2]


async def test_the_offline_model_gives_up_on_a_schema_without_end(api):
    fields = {f"f{number}": {"$ref": "#/$defs/n"} for number in range(60)}
    schema = {"$ref": "#/$defs/n", "$defs": {"n": {"type": "object", "properties": fields}}}
    form = {"type": "json_schema", "json_schema": {"name": "n", "schema": schema}}
    job = await api.run(prompt="Hai", config_name="offline", response_format=form)
    assert job["error"]["code"] == "model_answer_off_schema"
