"""Reading a provider's error response: its status, its text, its delay, and a message for staff.

Providers wrap the same facts differently: ``{"error": {"message": …}}``, ``{"error": "…"}``
(Ollama), a list of errors (Gemini), ``{"detail": …}`` (vLLM), or another provider's body as text
(OpenRouter).
"""

import json
import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timedelta
from string import punctuation
from typing import Any

from shared.kernel.retry_after import read_retry_after

RETRY_AFTER_CAP = timedelta(minutes=10)
MAX_MESSAGE_LENGTH = 300

_MAX_TEXT_LENGTH = 8000
_MAX_DEPTH = 8
_ECHO_FIELDS = frozenset({"failed_generation", "flagged_input", "input", "body"})
"""Fields that repeat the prompt or the model's output, whose words must not decide anything."""
_MESSAGE_FIELDS = ("message", "msg", "error", "detail")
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
    def of_exception(cls, exc: BaseException, *, now: datetime) -> "ErrorResponse":
        """Read the error of an SDK by the attributes that all of them share."""
        response, body = getattr(exc, "response", None), getattr(exc, "body", None)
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
    def of_body(cls, error: Any, *, now: datetime) -> "ErrorResponse":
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
    for name in _KEY_HEADERS:
        if key := request.headers.get(name, "").removeprefix("Bearer "):
            message = re.sub(rf"(?<!\w){re.escape(key)}(?!\w)", "[redacted]", message)
    message = redacted(message)
    try:
        sent = json.dumps(json.loads(request.content), ensure_ascii=False)
    except (ValueError, RuntimeError):  # a body that was streamed cannot be compared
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
    return read_retry_after(value, now=now, longest=RETRY_AFTER_CAP)


def _named_delay(text: str, now: datetime) -> timedelta | None:
    """Read a delay such as ``9m38.016s`` (Groq), ``26s`` (Gemini) or ``6 seconds`` (Azure)."""
    named = _DELAY.search(text)
    parts = _DELAY_PART.findall(named[1]) if named else []
    if not parts:
        return None
    seconds = sum(float(number) * _SECONDS_PER_UNIT[unit.lower()] for number, unit in parts)
    return read_retry_after(str(seconds), now=now, longest=RETRY_AFTER_CAP)
