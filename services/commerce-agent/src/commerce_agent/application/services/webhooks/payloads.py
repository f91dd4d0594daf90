"""Payloads of outgoing webhooks: a job, as ``GET /v1/jobs/{id}`` returns it, or a shop event."""

from collections.abc import Mapping
from datetime import datetime
from decimal import Decimal
from typing import Any, Final
from uuid import UUID

import orjson

_COPIED_FIELDS: Final = (
    "status", "result", "agent_type", "retry_count", "max_retries", "next_retry_at", "tokens_in",
    "tokens_out", "config_name", "template_name", "template_version", "pipeline", "moderation",
    "priority", "stream", "metadata", "retry_of", "batch_id", "created_at", "started_at",
    "finished_at", "updated_at", "deadline_at",
)  # fmt: skip


def callback_body(event: str, job: Mapping[str, Any]) -> bytes:
    """Serialize a job callback. ``job`` is the database row; the timestamp is its finish time."""
    payload = {"type": event, "timestamp": job["finished_at"], "data": serialize_job(job)}
    return orjson.dumps(payload, default=_json_default, option=orjson.OPT_UTC_Z)


def event_body(name: str, at: datetime, body: Mapping[str, Any]) -> bytes:
    """Serialize the webhook payload of a shop event."""
    payload = {"type": name, "timestamp": at, "data": body}
    return orjson.dumps(payload, default=_json_default, option=orjson.OPT_UTC_Z)


def serialize_job(job: Mapping[str, Any]) -> dict[str, Any]:
    """Convert a job row to its REST representation. A test compares it with the REST schema."""
    code, detail = job["error_code"], job["error"]
    return {
        "job_id": job["id"],
        "error": None if code is None and detail is None else {"code": code, "detail": detail},
        "tokens": job["tokens_in"] + job["tokens_out"],
        "cost": {"amount": _dollars(job["cost_nanos"]), "currency": "USD"},
        **{name: job[name] for name in _COPIED_FIELDS},
    }


def _dollars(nanos: int) -> str:
    text = f"{Decimal(nanos).scaleb(-9):f}"
    return text.rstrip("0").rstrip(".") if "." in text else text


def _json_default(value: Any) -> Any:
    # orjson does not serialize the database driver's UUID subclass.
    if isinstance(value, UUID):
        return str(value)
    raise TypeError(f"{type(value).__name__} is no JSON value")
