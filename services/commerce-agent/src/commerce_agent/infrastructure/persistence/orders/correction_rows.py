"""The JSON form of a customer's request to correct an order."""

from typing import Any, Final

from pydantic import TypeAdapter

from commerce_agent.domain.value_objects.orders.corrections import RequestedCorrection

_ADAPTER: Final[TypeAdapter[RequestedCorrection | None]] = TypeAdapter(RequestedCorrection | None)


def requested_row(requested: RequestedCorrection | None) -> Any:
    return _ADAPTER.dump_python(requested, mode="json", exclude_defaults=True)


def to_requested(row: Any) -> RequestedCorrection | None:
    return _ADAPTER.validate_python(row)
