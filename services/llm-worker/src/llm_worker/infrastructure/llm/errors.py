"""Translation of provider and SDK errors into platform errors.

Nothing is imported from a provider's SDK: its classes are recognised by the attributes and names
they share, so a process that uses one provider never loads the other's.
"""

import json
import re
from collections.abc import Callable, Mapping
from datetime import datetime
from typing import Any, ClassVar

from llm_worker.infrastructure.llm.error_response import RETRY_AFTER_CAP as RETRY_AFTER_CAP
from llm_worker.infrastructure.llm.error_response import ErrorResponse, redacted
from llm_worker.infrastructure.llm.response_validator import InvalidResponse
from shared.kernel.clock import utc_now
from shared.kernel.errors import DomainError, Invalid, Unavailable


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
    r"content[_ ](filter|policy|management)|safety system|requires moderation|was flagged",
    r"content exists risk|prohibited_content|refus\w+ to (answer|respond|generate)",
)
_MALFORMED = _any_of(
    r"tool_use_failed|json_validate_failed|output_parse_failed",  # Groq
    r"(error parsing|failed to parse) tool call|failed to parse input at pos",  # Ollama, llama.cpp
    r"malformed_function_call",  # Gemini
)
_NO_CREDIT = _any_of(
    r"insufficient[_ ](quota|balance|credits)|credit balance is too low|credits are depleted",
    r"billing_(error|hard_limit|not_active)|specified API usage limits|spend(ing)?[_ ](cap|limit)",
    r"key limit exceeded",  # OpenRouter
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
    if status is None or status < 300:
        return _without_status(response)
    if status in (402, 429):
        return _over_limit(response)
    if status not in _RETRYABLE_STATUS and status < 500:
        return _refusal(response) or _invalid_request(response)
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
    if (refusal := _refusal(response)) is not None:
        return refusal
    if "invalid_request_error" in text:
        return _invalid_request(response)
    return ModelUnavailable("The model's provider sent no readable answer")


def _refusal(response: ErrorResponse) -> DomainError | None:
    """Return the permanent refusal that the status or the text names, if any."""
    status, text = response.status, response.text
    if status == 401 or _BAD_KEY.search(text):  # not quoted: such a message repeats the key
        return ModelKeyInvalid("The provider does not accept the API key. Set a valid key.")
    if _REFUSED.search(text):
        return ModelRefused()
    if _OVER_RATE_LIMIT.search(text):
        return _too_large(response)
    if status == 413 or _CONTEXT.search(text):
        return ContextTooLong()
    if _NO_CREDIT.search(text) or _BILLING.search(text):
        return _no_credit(response)
    if status in (404, 410) or _NO_SUCH_MODEL.search(text):
        advice = "The provider does not offer this model. Check the model's name and base URL."
        return ModelNotFound(_quoting(response, advice))
    if status == 403:
        advice = "The provider denies access. Check the API key and its permissions."
        return ModelKeyInvalid(_quoting(response, advice))
    return None


def _unavailable(response: ErrorResponse) -> DomainError:
    detail = f"The model's provider answered {response.status}"
    return ModelUnavailable(detail, retry_after=response.retry_after)


def _no_credit(response: ErrorResponse) -> DomainError:
    advice = "The provider account is out of credit or quota. Top it up or raise its limit."
    return ModelQuotaSpent(_quoting(response, advice))


def _too_large(response: ErrorResponse) -> DomainError:
    advice = "The request is larger than the account allows. Lower max_tokens or raise the limit."
    return ContextTooLong(_quoting(response, advice))


def _invalid_request(response: ErrorResponse) -> DomainError:
    status = f" with status {response.status}" if response.status else ""
    advice = f"The provider rejected the request{status}. Check the model's settings."
    return ModelRequestInvalid(_quoting(response, advice))


def _quoting(response: ErrorResponse, advice: str) -> str:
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
