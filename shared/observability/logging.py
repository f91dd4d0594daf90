"""Structured logging: one JSON line per event, with personal data and secrets redacted.

A log line needs only an event name and ids. As a safeguard, sensitive fields are masked by key
name, and phone numbers and API keys by pattern.
"""

import json
import logging
import re
import sys
from collections.abc import Callable, Hashable, Mapping, MutableMapping, Sequence
from contextvars import ContextVar
from datetime import UTC, datetime
from functools import lru_cache, partial
from traceback import walk_tb
from typing import Any
from uuid import UUID

import msgspec
import structlog

from shared.config.settings import ObservabilitySettings
from shared.observability.repeats import RepeatLimit

REQUEST_ID: ContextVar[str | None] = ContextVar("request_id", default=None)
"""Added to every log line while it is set.

Much cheaper than structlog's context binding, which matters for requests that log nothing.
"""

_MASK = "[redacted]"
_PRIVATE_KEYS = re.compile(
    r"(^|_)(text|body|prompt|answer|message|content|draft|phone|address|name|email|password|secret"
    r"|token|api_?key|authorization|cookie|signature|url|dsn)($|_)",
    re.IGNORECASE,
)
_PRIVATE_PATTERNS = (
    re.compile(r"aip_[a-z0-9]{12}_[A-Za-z0-9_-]{43}"),
    re.compile(r"\b(?:sk|pk|rk|SB-Mid|Mid|xnd)[-_][A-Za-z0-9_-]{12,}"),
    re.compile(r"\b[a-z][a-z0-9+]*://[^\s/:@]*:[^\s/@]+@"),
    re.compile(r"\b\d{5,}@(?:c\.us|lid|s\.whatsapp\.net)\b"),
    re.compile(r"(?<![\w-])\+?\d[\d\s().-]{7,}\d(?![\w-])"),
)
_SAFE_NAMES = frozenset(
    {"event", "level", "timestamp", "logger", "service", "exc_type", "setup_link"}
)
_HARMLESS = frozenset({int, float, bool, type(None)})
_ID_KEYS = re.compile(r"(^|_)id$|^(queue|kind|key|state|outcome|code|error|tenant|route)$")


def configure(service: str, settings: ObservabilitySettings) -> None:
    """Set up structlog and the standard library's logging for this process, once."""
    shared: list[structlog.typing.Processor] = [
        structlog.contextvars.merge_contextvars,
        structlog.processors.add_log_level,
        partial(_add_context, service),
        _exception_type,
        redact,
    ]
    renderer: structlog.typing.Processor
    if settings.log_format == "console":
        renderer = structlog.dev.ConsoleRenderer(colors=sys.stderr.isatty())
    else:
        renderer = structlog.processors.JSONRenderer(_json)
    level = logging.getLevelNamesMapping()[settings.log_level]
    structlog.configure(
        processors=[*shared, renderer],
        wrapper_class=structlog.make_filtering_bound_logger(level),
        logger_factory=structlog.WriteLoggerFactory(sys.stderr),
        cache_logger_on_first_use=True,
    )
    handler = logging.StreamHandler(sys.stderr)
    repeats = RepeatLimit()
    handler.addFilter(lambda record: repeats.allows(record.name, record.lineno, _cause(record)))
    handler.setFormatter(
        structlog.stdlib.ProcessorFormatter(
            processors=[structlog.stdlib.ProcessorFormatter.remove_processors_meta, renderer],
            foreign_pre_chain=[_library_line, *shared],
            pass_foreign_args=True,
        )
    )
    logging.basicConfig(handlers=[handler], level=max(level, logging.WARNING), force=True)


def _cause(record: logging.LogRecord) -> Hashable:
    """Return the place where a record's exception was raised, if it has one."""
    frames = record.exc_info and list(walk_tb(record.exc_info[2]))
    return (frames[-1][0].f_code, frames[-1][1]) if frames else None


def _json(event: Any, *, default: Callable[[Any], Any]) -> str:
    try:
        return msgspec.json.encode(event, enc_hook=default).decode()
    except TypeError, ValueError:  # a lone surrogate, or a key that JSON cannot have
        return json.dumps(event, default=default, separators=(",", ":"))


def redact(_: Any, __: str, event: MutableMapping[str, Any]) -> MutableMapping[str, Any]:
    """Mask sensitive values. This is the last processor before rendering."""
    private, others = _partition_keys(*event)
    for key in private:
        event[key] = _MASK
    for key in others:
        if type(value := event[key]) is str:
            event[key] = _mask_patterns(value)
        elif type(value) not in _HARMLESS:
            event[key] = _clean(value)
    return event


@lru_cache(maxsize=1000)  # one entry per logging call site
def _partition_keys(*keys: str) -> tuple[Sequence[str], Sequence[str]]:
    """Split keys into those masked by name and those whose values must be scanned."""
    unsafe = [key for key in keys if key not in _SAFE_NAMES]
    private = [key for key in unsafe if _PRIVATE_KEYS.search(key) and not _ID_KEYS.search(key)]
    return private, [key for key in unsafe if key not in private]


def _clean(value: Any) -> Any:
    if isinstance(value, str):
        return _mask_patterns(value)
    if isinstance(value, UUID):  # asyncpg's subclass would be written as "UUID('…')"
        return str(value)
    if isinstance(value, Mapping):
        return {k: _MASK if _PRIVATE_KEYS.search(str(k)) else _clean(v) for k, v in value.items()}
    if isinstance(value, list | tuple):
        return [_clean(item) for item in value]
    return value


@lru_cache(maxsize=1000)  # most values repeat: methods, routes, tenants
def _mask_patterns(value: str) -> str:
    if value.isalnum() and not value.isdigit():  # fast path for ids: no pattern matches these
        return value
    for pattern in _PRIVATE_PATTERNS:
        value = pattern.sub(_MASK, value)
    return value


def _add_context(
    service: str, _: Any, __: str, event: MutableMapping[str, Any]
) -> MutableMapping[str, Any]:
    """Add the timestamp, service name and request id."""
    event["timestamp"] = datetime.now(UTC).isoformat(timespec="microseconds")[:-6] + "Z"
    event.setdefault("service", service)
    if (request_id := REQUEST_ID.get()) is not None:
        event.setdefault("request_id", request_id)
    return event


def _exception_type(_: Any, __: str, event: MutableMapping[str, Any]) -> MutableMapping[str, Any]:
    """Log an exception's type and stack frames, but not its message, which may be private."""
    exc_info = event.pop("exc_info", None)
    if not exc_info:
        return event
    error = exc_info if isinstance(exc_info, BaseException) else sys.exc_info()[1]
    if isinstance(exc_info, tuple):
        error = exc_info[1]
    if error is None:
        return event
    event["exc_type"] = type(error).__name__
    frames = []
    trace = error.__traceback__
    while trace is not None:
        code = trace.tb_frame.f_code
        frames.append(f"{code.co_filename.rsplit('/', 1)[-1]}:{trace.tb_lineno} {code.co_name}")
        trace = trace.tb_next
    event["trace"] = frames[-8:]
    return event


def _library_line(_: Any, __: str, event: MutableMapping[str, Any]) -> MutableMapping[str, Any]:
    """Reduce a library's log record to its origin: its text may hold private data.

    A format string is kept without its arguments. A text without arguments may have been formatted
    already, so it is dropped.
    """
    record = event.get("_record")
    if record is not None:
        event["event"] = "library_message"
        event["logger"] = record.name
        event["source"] = f"{record.filename}:{record.lineno} {record.funcName}"
        if event.pop("positional_args", None) and isinstance(record.msg, str):
            event["format"] = record.msg
        event["exc_info"] = record.exc_info
    return event
