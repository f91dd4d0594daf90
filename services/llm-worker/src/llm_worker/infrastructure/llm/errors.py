"""Translation of provider and SDK errors into platform errors.

Nothing is imported from a provider's SDK: its classes are recognised by the attributes and names
they share, so a process that uses one provider never loads the other's.

Providers wrap the same facts differently: ``{"error": {"message": …}}``, ``{"error": "…"}``
(Ollama), a list of errors (Gemini), ``{"detail": …}`` (vLLM), or another provider's body as text
(OpenRouter).
"""

import json
import re
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timedelta
from string import punctuation
from typing import Any, ClassVar

from llm_worker.infrastructure.llm.response_validator import InvalidResponse
from shared.kernel.clock import utc_now
from shared.kernel.errors import DomainError, Invalid, Unavailable
from shared.kernel.retry_after import read_retry_after

RETRY_AFTER_CAP = timedelta(minutes=10)
MAX_MESSAGE_LENGTH = 300

_MAX_TEXT_LENGTH = 8000
_MAX_DEPTH = 8
_ECHO_FIELDS = frozenset({"failed_generation", "flagged_input", "input", "body"})
"""Fields that repeat the prompt or the model's output, whose words must not decide anything."""
_MESSAGE_FIELDS = ("message", "msg", "error", "detail")
SENT_HEADERS = "ai_platform.sent_headers"
"""The name in ``request.extensions`` of the headers as sent. An SDK's error lacks the API key."""
_KEY_HEADERS = ("authorization", "x-api-key", "api-key", "x-goog-api-key")
_QUOTE_WORDS = 4
"""This many words in a row that are also in the request are a quotation from it."""

_DELAY = re.compile(
    r"(?:try again in|retry in|retry after|retryDelay)\W{1,8}((?:\d[\d.]* ?[a-z]+ ?){1,4})",
    re.IGNORECASE,
)
_DELAY_PART = re.compile(r"(\d+(?:\.\d+)?)\s*(ms|milli|h|m|s)", re.IGNORECASE)
_SECONDS_PER_UNIT = {"ms": 0.001, "milli": 0.001, "s": 1, "m": 60, "h": 3600}
_SECRET = re.compile(
    r"\b(?:sk|gsk|xai|org|proj)[-_][\w*.-]+|\bAIza[\w-]+|\bBearer\s+\S+|[A-Za-z0-9+]{24,}"
)
"""Keys and account ids, also masked ones and those of a provider behind a gateway."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ErrorResponse:
    """A provider's error in one shape."""

    status: int | None
    text: str
    """Its codes and messages, for classifying it. Never shown or logged."""
    message: str = ""
    """Its message without keys and without quotations from the request; may be empty."""
    retry_after: timedelta | None = None

    @classmethod
    def of_exception(cls, exc: BaseException, *, now: datetime) -> ErrorResponse:
        """Read the error of an SDK by the attributes that all of them share."""
        response = getattr(exc, "response", None)
        body = getattr(exc, "body", None)
        statuses = (getattr(holder, "status_code", None) for holder in (exc, response))
        text = _text_of(body) or str(exc)[:_MAX_TEXT_LENGTH]
        request = vars(exc).get("request")  # httpx has a property of that name, which may raise
        is_json = isinstance(body, Mapping | list) or _is_json(response)
        return cls(
            status=next((status for status in statuses if isinstance(status, int)), None),
            text=text,
            message=_safe(_message_of(body), request) if is_json and request is not None else "",
            retry_after=_header_delay(response, now) or _named_delay(text, now),
        )

    @classmethod
    def of_body(cls, error: Any, *, now: datetime) -> ErrorResponse:
        """Read the ``error`` of a response that came with a 200; any JSON value."""
        code = error.get("code") or error.get("status") if isinstance(error, Mapping) else None
        text = _text_of(error)
        return cls(
            status=code if isinstance(code, int) and code >= 400 else None,
            text=text,
            retry_after=_named_delay(text, now),
        )


def redacted(message: str) -> str:
    """Return one short printable line without anything that looks like a key."""
    printable = "".join(c if c.isprintable() else " " for c in message[:_MAX_TEXT_LENGTH])
    line = _SECRET.sub("[redacted]", " ".join(printable.split()))
    return line if len(line) <= MAX_MESSAGE_LENGTH else f"{line[:MAX_MESSAGE_LENGTH]}…"


def _safe(message: str, request: Any) -> str:
    """Remove the request's key, and cut the message where it starts to quote the request."""
    headers = getattr(request, "extensions", {}).get(SENT_HEADERS, request.headers)
    for name in _KEY_HEADERS:
        if key := headers.get(name, "").removeprefix("Bearer "):
            message = re.sub(rf"(?<!\w){re.escape(key)}(?!\w)", "[redacted]", message)
    message = redacted(message)
    try:
        sent = json.dumps(json.loads(request.content), ensure_ascii=False)
    except ValueError, RuntimeError:  # a body that was streamed cannot be compared
        return ""
    words = message.split()
    for start in range(len(words) - _QUOTE_WORDS + 1):
        if " ".join(words[start : start + _QUOTE_WORDS]).strip(punctuation) in sent:
            return " ".join([*words[:start], "…"])
    return message


def _is_json(response: Any) -> bool:
    return "json" in getattr(response, "headers", {}).get("content-type", "")


def _text_of(body: Any) -> str:
    return " ".join(_strings(body, _MAX_DEPTH))[:_MAX_TEXT_LENGTH]


def _strings(value: Any, depth: int) -> Iterator[str]:
    if isinstance(value, str):
        yield value
    elif depth and isinstance(value, list):
        for item in value:
            yield from _strings(item, depth - 1)
    elif depth and isinstance(value, Mapping):
        for name, item in value.items():
            if name == "retryDelay":  # the one field whose value says nothing without its name
                yield name
            if name not in _ECHO_FIELDS:
                yield from _strings(item, depth - 1)


def _message_of(body: Any) -> str:
    for _ in range(_MAX_DEPTH):
        if isinstance(body, list) and body:
            body = body[0]
        elif isinstance(body, Mapping):
            body = _upstream(body) or next(filter(None, map(body.get, _MESSAGE_FIELDS)), None)
    return body if isinstance(body, str) else ""


def _upstream(error: Mapping[str, Any]) -> Any:
    """Return the error of the provider behind OpenRouter, whose own message names no cause."""
    with suppress(KeyError, TypeError, ValueError, RecursionError):
        return json.loads(error["metadata"]["raw"])
    return None


def _header_delay(response: Any, now: datetime) -> timedelta | None:
    headers = getattr(response, "headers", {})
    value = headers.get("retry-after")
    with suppress(ValueError):  # OpenAI's own header is the more exact one, where it is there
        value = str(float(headers.get("retry-after-ms", "")) / 1000)
    return read_retry_after(value, now=now, max_wait=RETRY_AFTER_CAP)


def _named_delay(text: str, now: datetime) -> timedelta | None:
    """Read a delay such as ``9m38.016s`` (Groq), ``26s`` (Gemini) or ``6 seconds`` (Azure)."""
    named = _DELAY.search(text)
    parts = _DELAY_PART.findall(named[1]) if named else []
    if not parts:
        return None
    seconds = sum(float(number) * _SECONDS_PER_UNIT[unit.lower()] for number, unit in parts)
    return read_retry_after(str(seconds), now=now, max_wait=RETRY_AFTER_CAP)


class ModelUnavailable(Unavailable):
    code = "model_unavailable"
    message = "The model is temporarily unavailable."
    blames_provider: ClassVar[bool] = True
    """True if a circuit breaker counts this error as a failure of the provider."""


class ModelNotCalled(ModelUnavailable):
    """No call was made, because a circuit is open or the concurrency limit is reached.

    It is not retried within the call and does not count as a job retry.
    """

    code = "model_not_called"
    message = "The model was not called because it is failing or at capacity."
    blames_provider = False


class CompletionUnfinished(ModelUnavailable):
    message = "The model's provider did not finish its answer."


class ModelRefused(Invalid):
    code = "model_refused"
    message = "The provider refuses to answer this content."


class ModelKeyInvalid(Invalid):
    code = "model_key_invalid"
    message = "The provider does not accept this key."


class ModelQuotaSpent(ModelKeyInvalid):
    code = "model_quota_spent"
    message = "The provider's account behind this key is out of credit."


class ModelRequestInvalid(Invalid):
    code = "model_request_invalid"
    message = "The provider rejected the request."


class ModelNotFound(ModelRequestInvalid):
    code = "model_not_found"
    message = "The provider has no model of this name."


class ContextTooLong(ModelRequestInvalid):
    code = "model_context_too_long"
    message = "The conversation is longer than the model can read."


class ModelCannotSee(ModelRequestInvalid):
    code = "model_cannot_see"
    message = "The job has images, and its model cannot see them."


class MalformedToolCall(InvalidResponse):
    code = "model_tool_call_malformed"
    message = "The model wrote a tool call or JSON that its provider could not parse."


class ModelCallFailed(DomainError):
    """An unclassified failure. The original exception is its ``__cause__``."""

    code = "model_call_failed"
    message = "The model call failed with an unexpected error."


def _any_of(*patterns: str) -> re.Pattern[str]:
    return re.compile("|".join(patterns), re.IGNORECASE)


_RETRYABLE_STATUS = frozenset({408, 409, 425, 429, 498, 499})
"""Besides 5xx. 498 and 499 are Groq's: no capacity, and cancelled."""
_CONTEXT = _any_of(
    r"context[_ ]?(length|window|size)|exceeds?(\s+\w+){0,4}\s+context|prompt is too long",
    r"too many (input )?tokens|maximum (number of )?(input )?tokens|input tokens exceed",
    r"reduce the length of",
)
_OVER_RATE_LIMIT = _any_of(r"request too large")
"""One request is larger than the account's tokens per minute (OpenAI, Groq): no wait helps."""
_REFUSED = _any_of(
    r"content[_ ](filter(?!_error)|policy|management)|safety system|requires moderation",
    r"was flagged|data_inspection_failed|blocked\b.{0,40}\b(safety|recitation|blocklist|spii)",
    r"content exists risk|prohibited_content|refus\w+ to (answer|respond|generate)",
    r"identifier\b.{0,80}\bblocked|identifier_blocked",  # OpenAI, for one customer
)
_MALFORMED = _any_of(
    r"tool_use_failed|json_validate_failed|output_parse_failed",  # Groq
    r"(error parsing|failed to parse) tool call|failed to parse input at pos",  # Ollama, llama.cpp
    r"malformed_function_call",  # Gemini
)
_NO_CREDIT = _any_of(
    r"insufficient[_ ](quota|balance|credits)|credit balance is too low|credits are depleted",
    r"billing_(error|hard_limit|not_active)|specified API usage limits|spend(ing)?[_ ](cap|limit)",
    r"credit_balance_exhausted|organization_usage_limit",  # OpenAI
    r"key limit exceeded",  # OpenRouter
    r"budget_exceeded",  # LiteLLM
    r"limit: 0\b|PerDay|free-models-per-day",  # Gemini names a delay of seconds even for these
)
_BILLING = _any_of(r"exceeded your current quota|billing")
"""Said of an empty account, but also of Groq's and Gemini's limits per minute."""
_RATE_LIMIT = _any_of(r"rate[_ -]?limit|resource_exhausted|per ?min|too many requests")
_BUSY = _any_of(r"overloaded|try again")
_BAD_KEY = _any_of(
    r"invalid[_ ](x-)?api[_ -]key|incorrect api key|authentication_error",
    r"api[_ ]key[_ ](invalid|not valid|expired)|pass a valid api key",  # Gemini, with a 400
)
_NO_SUCH_MODEL = _any_of(
    r"model_(not_found|decommissioned|deprecated)|not_found_error|DeploymentNotFound",
    r"(unknown|invalid)[_ ]model\b|not a valid model|model not exist|supported API model names",
    r"\bmodel\W+\S+ (does not exist|(is |was )?not found|has been (decommissioned|deprecated))",
)
_UNSUPPORTED = _any_of(r"not_supported_error|requires --jinja")
"""llama.cpp answers 5xx to a request that its start-up flags rule out."""
_TIMEOUT_NAMES = frozenset(
    {"APITimeoutError", "ModelTimeoutError", "TimeoutException", "StreamChunkTimeoutError"}
)
_CONNECTION_NAMES = frozenset(
    {"APIConnectionError", "ModelConnectionError", "RequestError", "ConnectError"}
)
_PAYLOAD_NAMES = frozenset({"APIResponseValidationError", "OpenAIError", "AnthropicError"})


def as_platform_error(exc: Exception, *, now: Callable[[], datetime] = utc_now) -> DomainError:
    """Translate an error of a model call.

    `ModelUnavailable` is worth another try after its ``retry_after``; every other kind would fail
    again. The detail of a permanent refusal says what to fix and quotes the provider's message,
    without keys and without what it repeats of the prompt.
    """
    domain_error = _find_domain_error(exc)
    if domain_error is not None:
        return domain_error
    names = {kind.__name__ for kind in type(exc).__mro__}
    response = ErrorResponse.of_exception(exc, now=now())
    if response.status is not None:
        return _classify(response)
    if "ContextOverflowError" in names:
        return ContextTooLong()
    if "ModelRefusalError" in names:
        return ModelRefused()
    if isinstance(exc, TimeoutError) or names & _TIMEOUT_NAMES:
        return ModelUnavailable("The model took too long")
    if isinstance(exc, OSError) or names & _CONNECTION_NAMES:
        return ModelUnavailable("The model cannot be reached")
    if "APIError" in names or names & _PAYLOAD_NAMES:  # an error inside a stream that began well
        return _classify(response)
    is_builtin = isinstance(exc, ValueError | KeyError | TypeError | IndexError | AttributeError)
    if is_builtin and _is_malformed_response(exc, response.text):
        # how LangChain says that a 200 held an error, no choices or no JSON
        held = exc.args[0] if exc.args else None
        return error_in_response(held) if isinstance(held, Mapping) else _classify(response)
    if type(exc) is ValueError:  # how LangChain rejects a setting that the model does not take
        return ModelCallFailed(f"The request could not be made: {redacted(response.text)}")
    return ModelCallFailed(f"The call failed with an unexpected error: {type(exc).__name__}")


def _find_domain_error(exc: BaseException) -> DomainError | None:
    """Find a platform error in the cause chain: SDKs wrap the errors of our transport."""
    cause: BaseException | None = exc
    for _ in range(8):
        if cause is None or isinstance(cause, DomainError):
            return cause
        cause = cause.__cause__
    return None


def error_in_response(error: Any) -> DomainError:
    """Translate the ``error`` of a body that came with a 200; any JSON value, or nothing."""
    return _classify(ErrorResponse.of_body(error, now=utc_now()))


def _classify(response: ErrorResponse) -> DomainError:
    status = response.status
    if _MALFORMED.search(response.text):
        return MalformedToolCall()
    if status not in (401, 402, 429) and _REFUSED.search(response.text):  # a gateway may say 502
        return ModelRefused()
    if status is None or status < 300:
        return _without_status(response)
    if status in (402, 429):
        return _over_limit(response)
    if status not in _RETRYABLE_STATUS and status < 500:
        return _permanent_error(response) or _invalid_request(response)
    if _CONTEXT.search(response.text):  # several servers say "exceeds context" as a 500
        return ContextTooLong()
    if _UNSUPPORTED.search(response.text):
        return _invalid_request(response)
    return _unavailable(response)


def _over_limit(response: ErrorResponse) -> DomainError:
    """Distinguish a temporary rate limit from an account that is out of credit."""
    text = response.text
    if _NO_CREDIT.search(text):
        return _no_credit(response)
    if _OVER_RATE_LIMIT.search(text):
        return _too_large(response)
    if response.retry_after is not None:
        return _unavailable(response)
    if response.status == 402 or (_BILLING.search(text) and not _RATE_LIMIT.search(text)):
        return _no_credit(response)
    return _unavailable(response)


def _without_status(response: ErrorResponse) -> DomainError:
    """Classify by the text alone; one that names no known cause means "try again"."""
    text = response.text
    if _CONTEXT.search(text):
        return ContextTooLong()
    if _NO_CREDIT.search(text):
        return _no_credit(response)
    if _RATE_LIMIT.search(text) or _BUSY.search(text):
        return ModelUnavailable("The model's provider is busy", retry_after=response.retry_after)
    if (error := _permanent_error(response)) is not None:
        return error
    if "invalid_request_error" in text:
        return _invalid_request(response)
    return ModelUnavailable("The model's provider sent no readable answer")


def _permanent_error(response: ErrorResponse) -> DomainError | None:
    """Return the permanent refusal that the status or the text names, if any."""
    status = response.status
    text = response.text
    if status == 401 or _BAD_KEY.search(text):  # not quoted: such a message repeats the key
        return ModelKeyInvalid("The provider does not accept the API key. Set a valid key.")
    if _OVER_RATE_LIMIT.search(text):
        return _too_large(response)
    if status == 413 or _CONTEXT.search(text):
        return ContextTooLong()
    if _NO_CREDIT.search(text) or _BILLING.search(text):
        return _no_credit(response)
    if status in (404, 410) or _NO_SUCH_MODEL.search(text):
        advice = "The provider does not offer this model. Check the model's name and base URL."
        return ModelNotFound(_with_provider_text(response, advice))
    if status == 403:
        advice = "The provider denies access. Check the API key and its permissions."
        return ModelKeyInvalid(_with_provider_text(response, advice))
    return None


def _unavailable(response: ErrorResponse) -> DomainError:
    detail = f"The model's provider answered {response.status}"
    return ModelUnavailable(detail, retry_after=response.retry_after)


def _no_credit(response: ErrorResponse) -> DomainError:
    advice = "The provider account is out of credit or quota. Top it up or raise its limit."
    return ModelQuotaSpent(_with_provider_text(response, advice))


def _too_large(response: ErrorResponse) -> DomainError:
    advice = "The request is larger than the account allows. Lower max_tokens or raise the limit."
    return ContextTooLong(_with_provider_text(response, advice))


def _invalid_request(response: ErrorResponse) -> DomainError:
    status = f" with status {response.status}" if response.status else ""
    advice = f"The provider rejected the request{status}. Check the model's settings."
    return ModelRequestInvalid(_with_provider_text(response, advice))


def _with_provider_text(response: ErrorResponse, advice: str) -> str:
    return f"{advice} The provider says: {response.message}" if response.message else advice


def _is_malformed_response(exc: BaseException, text: str) -> bool:
    return (
        isinstance(exc, json.JSONDecodeError)
        or "choices" in text
        or "Unexpected response type" in text
        or "No generation" in text
        or "object has no attribute 'model_dump'" in text  # the body is a string or a list
        or "'NoneType' object is not iterable" in text  # an object without content
        or bool(exc.args and isinstance(exc.args[0], Mapping))
    )
