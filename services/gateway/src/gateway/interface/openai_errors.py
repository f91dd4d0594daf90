"""Errors in the form that OpenAI's clients read."""

from collections.abc import Mapping
from typing import Any, Final

from gateway.interface.problem import Problem

OPENAI_PATHS: Final = ("/v1/chat/completions", "/v1/models")
_TYPES: Final = {401: "authentication_error", 403: "permission_error", 429: "rate_limit_error"}


def as_openai_error(problem: Problem) -> tuple[int, dict[str, Any]]:
    """Return the status and the body by which OpenAI's clients recognise an error."""
    status = 400 if problem.status == 422 else problem.status
    code = problem.code
    message = problem.detail
    field = problem.more.get("data", {}).get("field")
    if problem.errors:
        names = [_field_name(each) for each in problem.errors]
        causes = zip(names, problem.errors, strict=True)
        message = "; ".join(f"{name}: {each['detail']}".lstrip(": ") for name, each in causes)
        message = message.replace("Extra inputs are not permitted", "this field is not supported")
        field = names[0] or None
    if code == "unknown_llm_config":
        status, code, field = 404, "model_not_found", "model"
        message += " GET /v1/models lists the names."
    kind = _TYPES.get(status, "server_error" if status >= 500 else "invalid_request_error")
    return status, {"error": {"message": message, "type": kind, "param": field, "code": code}}


def _field_name(error: Mapping[str, str]) -> str:
    """Return the place of an invalid field, such as ``messages[0].content``."""
    steps = error.get("pointer", "#").split("/")[1:]
    path = "".join(f"[{step}]" if step.isdigit() else f".{step}" for step in steps)
    return path.removeprefix(".") or error.get("parameter", "")
