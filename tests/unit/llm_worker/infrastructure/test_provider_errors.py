"""Error responses in each provider's shape, raised by the real SDK, and what they mean here."""

from datetime import timedelta

import httpx2
import openai
import pytest

from llm_worker.infrastructure.llm.errors import (
    ContextTooLong,
    MalformedToolCall,
    ModelCallFailed,
    ModelKeyInvalid,
    ModelNotFound,
    ModelQuotaSpent,
    ModelRefused,
    ModelRequestInvalid,
    ModelUnavailable,
    as_platform_error,
)
from llm_worker.infrastructure.llm.providers.openai_chat import build_client

KEY = "local-secret"
PROMPT = "alamat saya Jalan Melati nomor 12 Bandung"
QUOTA = "You exceeded your current quota, please check your plan and billing details."
UPGRADE = "Need more tokens? Upgrade at https://console.groq.com/settings/billing"


async def translated(status, body, headers=None):
    content = {"text": body} if isinstance(body, str) else {"json": body}
    transport = httpx2.MockTransport(lambda _: httpx2.Response(status, headers=headers, **content))
    async with httpx2.AsyncClient(transport=transport) as http:
        client = build_client(base_url="http://127.0.0.1/v1", api_key=KEY, http=http)
        with pytest.raises(openai.APIStatusError) as caught:
            await client.chat.completions.create(
                model="claude-sonnet-4-5", messages=[{"role": "user", "content": PROMPT}]
            )
    return as_platform_error(caught.value)


def error(message, code=None, **more):
    return {"error": {"message": message, "code": code, **more}}


def gemini_limit(quota_id, message=QUOTA, delay="26s"):
    details = [
        {"violations": [{"quotaId": quota_id}]},
        {"@type": "type.googleapis.com/google.rpc.RetryInfo", "retryDelay": delay},
    ]
    return [error(message, 429, status="RESOURCE_EXHAUSTED", details=details)]


def groq_limit(delay):
    message = f"Rate limit reached on tokens per minute (TPM). Please try again in {delay}."
    return error(f"{message} {UPGRADE}", "rate_limit_exceeded")


RATE_LIMITS = {
    "Groq, seconds": (groq_limit("4.77s"), 4.77),
    "Groq, minutes": (groq_limit("9m38.5s"), 578.5),
    "Groq, milliseconds": (groq_limit("340ms"), 1),
    "Groq, hours": (groq_limit("1h2m3s"), 600),
    "Groq, no delay": (error(f"Rate limit reached. {UPGRADE}"), None),
    "Gemini, in the details": (gemini_limit("RequestsPerMinutePerModel-FreeTier"), 26),
    "Gemini, in the message": ([error(f"{QUOTA}\nPlease retry in 20.5s.", 429)], 20.5),
    "Gemini, no delay": ([error(QUOTA, 429, status="RESOURCE_EXHAUSTED")], None),
    "Azure": (error("Exceeded the token rate limit. Please retry after 6 seconds.", "429"), 6),
    "OpenAI": (error("Rate limit reached. Please try again in 20s. Add billing details."), 20),
}


@pytest.mark.parametrize("case", RATE_LIMITS)
async def test_a_rate_limit_is_no_empty_account(case):
    body, seconds = RATE_LIMITS[case]
    found = await translated(429, body)
    assert type(found) is ModelUnavailable
    assert found.retry_after == (seconds and timedelta(seconds=seconds))


@pytest.mark.parametrize("status", [402, 429])
async def test_the_header_outranks_the_text(status):
    found = await translated(status, groq_limit("4s"), {"retry-after": "9"})
    assert found.retry_after == timedelta(seconds=9)


KINDS = {
    "OpenAI, no credit": (429, error(QUOTA, "insufficient_quota"), ModelQuotaSpent),
    "OpenAI, no credit, no code": (429, error(QUOTA), ModelQuotaSpent),
    "Anthropic, spend limit": (
        400, error("You have reached your specified API usage limits."), ModelQuotaSpent),
    "DeepSeek, no credit": (402, error("Insufficient Balance"), ModelQuotaSpent),
    "OpenRouter, key limit": (403, error("Key limit exceeded", 403), ModelQuotaSpent),
    "Gemini, the day's quota": (429, gemini_limit("RequestsPerDayPerModel"), ModelQuotaSpent),
    "Gemini, no quota at all": (
        429, gemini_limit("RequestsPerMinute", f"{QUOTA} limit: 0, model: x"), ModelQuotaSpent),
    "Gemini, bad key": (400, [error("API key not valid.", 400)], ModelKeyInvalid),
    "OpenAI, region": (403, error("Country not supported"), ModelKeyInvalid),
    "OpenAI, no access": (403, error("No access to this model", "model_not_found"), ModelNotFound),
    "Groq, retired": (400, error("No longer supported", "model_decommissioned"), ModelNotFound),
    "OpenRouter, no model": (400, error("a/b is not a valid model ID", 400), ModelNotFound),
    "DeepSeek, no model": (400, error("Model Not Exist"), ModelNotFound),
    "Azure, no deployment": (404, error("Not there", "DeploymentNotFound"), ModelNotFound),
    "Ollama, no model": (404, {"error": "model 'qwen' not found"}, ModelNotFound),
    "Groq, over the limit": (
        413, error(f"Request too large. {UPGRADE}", "rate_limit_exceeded"), ContextTooLong),
    "OpenAI, over the limit": (
        429, error("Request too large on tokens per min", "rate_limit_exceeded"), ContextTooLong),
    "Groq, tool call": (
        400, error("No", "tool_use_failed", failed_generation="context length"), MalformedToolCall),
    "Groq, JSON": (400, error("No", "json_validate_failed"), MalformedToolCall),
    "Ollama, tool call": (500, error("error parsing tool call: raw='{'"), MalformedToolCall),
    "llama.cpp, no tools": (500, error("tools param requires --jinja flag"), ModelRequestInvalid),
    "llama.cpp, loading": (503, error("Loading model", 503), ModelUnavailable),
    "Groq, no capacity": (498, error("Flex tier capacity exceeded"), ModelUnavailable),
    "OpenRouter, moderation": (403, error("Your input was flagged", 403), ModelRefused),
    "Azure, moderation": (400, error("Filtered", "content_filter"), ModelRefused),
    "a field named refusal": (400, error("messages.2.refusal: unknown"), ModelRequestInvalid),
    "an echoed prompt": (
        422, {"detail": [{"msg": "Field required", "input": "my billing"}]}, ModelRequestInvalid),
}  # fmt: skip


@pytest.mark.parametrize("case", KINDS)
async def test_an_error_response_is_classified(case):
    status, body, kind = KINDS[case]
    assert type(await translated(status, body)) is kind


MESSAGES = {
    "plain": (error("Unsupported value: 'temperature'"), "Unsupported value: 'temperature'"),
    "the model's name": (error("model: claude-sonnet-4-5"), "model: claude-sonnet-4-5"),
    "a list": ([error("Missing signature")], "Missing signature"),
    "a text": ({"error": "x does not support tools"}, "x does not support tools"),
    "behind OpenRouter": (
        error("Provider returned error", metadata={"raw": '{"error": {"message": "No tools"}}'}),
        "No tools",
    ),
    "our key": (error(f"Header {KEY} is odd"), "Header [redacted] is odd"),
    "other keys": (error("sk-ab***cd of org_01j5"), "[redacted] of [redacted]"),
    "the prompt": (error(f"Cannot read '{PROMPT}' at all"), "Cannot read …"),
    "control characters": (error("one\x00two\nthree"), "one two three"),
    "very long": (error("no " * 5000), "no " * 100 + "…"),
}


@pytest.mark.parametrize("case", MESSAGES)
async def test_the_providers_message_is_quoted_without_keys_or_prompt(case):
    body, quoted = MESSAGES[case]
    assert (await translated(400, body)).detail.endswith(f"The provider says: {quoted}")


@pytest.mark.parametrize(
    ("status", "body"), [(401, error("Wrong: hunter2")), (404, "<html>hunter2</html>")]
)
async def test_a_key_error_or_a_web_page_is_not_quoted(status, body):
    assert "hunter2" not in (await translated(status, body)).detail


def test_a_setting_that_the_integration_rejects_is_named():
    found = as_platform_error(ValueError("`temperature` is not supported by this model"))
    assert type(found) is ModelCallFailed
    assert "`temperature` is not supported" in found.detail
