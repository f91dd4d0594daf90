"""Base schemas and shared types: money, pagination and ETags."""

import re
from collections.abc import Callable, Container
from datetime import UTC, datetime
from typing import Annotated, Any, ClassVar, Literal, NoReturn, Protocol, Self, cast

from fastapi import Depends, Header, Query, Response
from pydantic import (
    AfterValidator,
    AwareDatetime,
    BaseModel,
    BeforeValidator,
    ConfigDict,
    Field,
    GetJsonSchemaHandler,
    ModelWrapValidatorHandler,
    ValidationError,
    model_validator,
)
from pydantic.json_schema import JsonSchemaValue
from pydantic_core import CoreSchema, InitErrorDetails, PydanticCustomError

from commerce_agent.application.queries.page import Page
from commerce_agent.domain.services.optimistic_lock import VersionConflict
from shared.kernel import limits
from shared.kernel.money import Money

_ETAG = re.compile(r'"(\d{1,9})"\Z', re.ASCII)
_UNSTORABLE_CHARACTERS = re.compile("[\0\ud800-\udfff]")
_MAX_PLACE_DEPTH = 10
"""Each value gets a copy of its path, so deep nesting would take quadratic memory."""
MAX_BODY_VALUES = 10_000
"""Limit on the values in one body, since each invalid value produces its own validation error.

A product with a hundred variants has about a third of this.
"""


def refuse(message: str, *place: str | int) -> NoReturn:
    """Raise a validation error for a field within the value that is being validated."""
    error = PydanticCustomError("value_error", "{message}", {"message": message})
    details = InitErrorDetails(type=error, loc=place, input=None)
    raise ValidationError.from_exception_data("request", [details])


def _require_convertible(moment: datetime) -> datetime:
    try:
        moment.astimezone(UTC)
    except OverflowError:
        raise ValueError("this time is out of range") from None
    return moment


Moment = Annotated[AwareDatetime, AfterValidator(_require_convertible)]
"""A time with its zone, in a request."""


def _place_of(text: str, body: object) -> tuple[str | int, ...]:
    """Return the path to a text in a body. A key has the path of its object."""
    parts: list[tuple[tuple[str | int, ...], object]] = [((), body)]
    for place, part in parts:  # grows during the loop
        if part is text or (isinstance(part, dict) and text in part):
            return place
        if isinstance(part, dict | list):
            children = part.items() if isinstance(part, dict) else enumerate(part)
            parts += [((*place, name)[:_MAX_PLACE_DEPTH], child) for name, child in children]
    return ()


class StrictInput(BaseModel):
    """Base class for a model that rejects unknown fields in a request.

    As part of a response its schema allows them, so that a client accepts a later release's fields.
    """

    model_config = ConfigDict(extra="forbid")

    @classmethod
    def __get_pydantic_json_schema__(
        cls, source: CoreSchema, handler: GetJsonSchemaHandler
    ) -> JsonSchemaValue:
        schema = handler(source)
        if handler.mode == "serialization":
            handler.resolve_ref_schema(schema).pop("additionalProperties", None)
        return schema


class RequestBody(StrictInput):
    """Base class for request bodies. Unknown fields are rejected, so a typo is never ignored."""

    max_values: ClassVar[int] = MAX_BODY_VALUES

    @model_validator(mode="before")
    @classmethod
    def _check_storable(cls, value: Any) -> Any:
        parts = [value]
        for part in parts:  # grows during the loop, so deep nesting needs no recursion
            if isinstance(part, str):
                if _UNSTORABLE_CHARACTERS.search(part):
                    message = "text must not contain NUL characters or unpaired surrogates"
                    refuse(message, *_place_of(part, value))
            elif isinstance(part, dict | list):
                parts += [*part, *part.values()] if isinstance(part, dict) else part
                if len(parts) > cls.max_values:
                    raise ValueError(f"a body may contain at most {cls.max_values} values")
        return value

    def changes(self) -> dict[str, Any]:
        """Return the fields that the client sent, including those set to null."""
        return {name: getattr(self, name) for name in self.model_fields_set}

    def build[T](self, target: type[T], /, *, but: Container[str] = (), **given: object) -> T:
        """Build ``target`` from ``given`` and this body's other fields, except ``but``."""
        return target(**read_fields(self, type(self), but=but) | given)


class ResponseBody(BaseModel):
    """Base class for response bodies, filled from entity and row attributes by field name."""

    model_config = ConfigDict(from_attributes=True)


def read_fields(
    source: object, schema: type[BaseModel], *, but: Container[str] = ()
) -> dict[str, Any]:
    """Return the attributes of ``source`` that match the schema's fields, except ``but``."""
    return {name: getattr(source, name) for name in schema.model_fields if name not in but}


def from_attributes[M: BaseModel](schema: type[M], source: object, /, **given: object) -> M:
    """Build ``schema`` from ``given`` and, for every other field, the attribute of its name."""
    return schema(**read_fields(source, schema, but=given), **given)


class MoneyAmount(StrictInput):
    """An amount in the currency's minor units. The rupiah has none, so 25000 is Rp25.000."""

    model_config = ConfigDict(from_attributes=True)

    amount: int = Field(strict=True, ge=0, le=10**12)
    currency: str = Field(pattern=r"^[A-Z]{3}$", examples=["IDR"])

    @model_validator(mode="wrap")
    @classmethod
    def _show_any_money(cls, value: object, validate: ModelWrapValidatorHandler[Self]) -> Self:
        """Limit only input: an earlier release stored larger orders, and sums have no limit."""
        if isinstance(value, Money):
            return cast(Self, cls.model_construct(amount=value.amount, currency=value.currency))
        return validate(value)

    def money(self) -> Money:
        return Money(self.amount, self.currency)


class Cost(ResponseBody):
    """An exact cost in US dollars, as a decimal string."""

    amount: str = Field(pattern=r"^[0-9]+(\.[0-9]+)?$", examples=["0.000123"])
    currency: Literal["USD"] = "USD"

    @classmethod
    def of(cls, nanos: int) -> Cost:
        """Build a cost from billionths of a US dollar."""
        dollars, rest = divmod(nanos, 10**9)
        return cls(amount=f"{dollars}.{rest:09}".rstrip("0").rstrip("."), currency="USD")


class PageOf[T](BaseModel):
    """One page of a list. `next_cursor` is null on the last page."""

    data: list[T]
    next_cursor: str | None = None


def page_of[T](page: Page[Any], schema: Callable[[Any], T]) -> PageOf[T]:
    """Convert a page of rows to a page of response bodies."""
    return PageOf(data=[schema(row) for row in page.data], next_cursor=page.next_cursor)


def require_digits(value: Any) -> Any:
    """Reject integer spellings that would otherwise parse: ``1_0``, ``5.0``, or with spaces.

    Put it after the bounds in ``Annotated``, or OpenAPI gets ``ge`` instead of ``minimum``.
    """
    if isinstance(value, str) and not re.fullmatch(r"-?[0-9]+", value):
        raise ValueError("must be an integer written in digits only")
    return value


Limit = Annotated[
    int,
    Query(ge=1, le=200, description="Maximum number of items on the page."),
    BeforeValidator(require_digits),
]
Cursor = Annotated[
    str | None, Query(max_length=limits.CURSOR, description="The previous page's `next_cursor`.")
]


class _Versioned(Protocol):
    @property
    def version(self) -> int: ...


def with_etag[T: _Versioned](response: Response, resource: T) -> T:
    """Return the resource, and set the ETag that a later update can send as ``If-Match``."""
    response.headers["etag"] = f'"{resource.version}"'
    return resource


def expected_version(
    if_match: Annotated[
        str | None,
        Header(
            description=(
                "The ETag from an earlier read. Returns 412 if the resource has changed since."
            )
        ),
    ] = None,
) -> int | None:
    """Parse ``If-Match`` into the version that an update requires, or ``None`` for any.

    Raises:
        VersionConflict: this server did not issue the ETag.
    """
    if if_match is None or if_match.strip() == "*":
        return None
    match = _ETAG.match(if_match.strip())
    if match is None:
        raise VersionConflict
    return int(match[1])


ExpectedVersion = Annotated[int | None, Depends(expected_version)]


IncludeTests = Annotated[
    bool, Query(description="Also list what belongs to the simulator's test customers.")
]
