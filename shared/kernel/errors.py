"""The platform's error hierarchy.

DomainError
├── Invalid        the request can never succeed as written
│   └── Unauthorized   credentials are missing or unknown
├── Forbidden      the caller is authenticated but lacks permission
├── NotFound       the resource does not exist for this tenant
├── Conflict       the request conflicts with the current state
├── TooMany        a limit was reached; retry after ``retry_after``
└── Unavailable    a dependency is down; retry later

A concrete error subclasses one category and sets a stable ``code`` and a ``message``. Errors know
nothing about HTTP or queues: each of those layers maps the categories in one place.
"""

from datetime import timedelta
from typing import Any, ClassVar, Self


class Detail(str):
    """An error's English text, which keeps the message id and values that it was made from.

    The id is the English template, with ``%(name)s`` for each value. A text without values is its
    own id and is never formatted. A value that is a `Detail` is translated too.
    """

    message_id: str
    values: dict[str, str]

    def __new__(cls, message_id: str, /, **values: object) -> Self:
        texts = {k: v if isinstance(v, Detail) else format(v) for k, v in values.items()}
        return cls.restore(message_id % texts if texts else message_id, message_id, texts)

    @classmethod
    def of(cls, text: str) -> Self:
        """Return a detail as it is, and any other text as its own id."""
        return text if isinstance(text, cls) else cls(text)

    @classmethod
    def restore(cls, detail: str, message_id: str, values: dict[str, Any]) -> Self:
        """Rebuild a detail from its `parts`. A text without an id is its own."""
        self = str.__new__(cls, detail)
        self.message_id = message_id or detail
        self.values = {k: cls.restore(**v) if isinstance(v, dict) else v for k, v in values.items()}
        return self

    def parts(self) -> dict[str, Any]:
        """Return what must be stored to translate the text later."""
        values = {k: v.parts() if isinstance(v, Detail) else v for k, v in self.values.items()}
        return {"detail": str(self), "message_id": self.message_id, "values": values}


class DomainError(Exception):
    """An expected failure, with a stable code and the data that explains it."""

    code: ClassVar[str] = "error"
    message: ClassVar[str] = "Something went wrong."
    """The text for the user, unless the caller passes a more specific one."""

    def __init__(self, detail: str = "", /, **data: Any) -> None:
        self.detail = Detail.of(detail or self.message)
        self.data = data
        super().__init__(self.detail)


class Invalid(DomainError):
    """The request can never succeed as written."""

    code = "invalid"
    message = "The request is not valid."


class Unauthorized(Invalid):
    """The caller is not authenticated."""

    code = "unauthorized"
    message = "The credentials are missing or invalid."


class Forbidden(DomainError):
    """The caller is authenticated but lacks permission."""

    code = "forbidden"
    message = "You do not have permission to do this."


class NotFound(DomainError):
    """The resource does not exist for this tenant."""

    code = "not_found"
    message = "The resource was not found."


class Conflict(DomainError):
    code = "conflict"
    message = "The request conflicts with the current state."


class TooMany(DomainError):
    """A limit was reached. The caller may retry after ``retry_after``."""

    code = "too_many_requests"
    message = "A limit has been reached. Try again later."

    def __init__(self, detail: str = "", /, *, retry_after: timedelta, **data: Any) -> None:
        super().__init__(detail, **data)
        self.retry_after = retry_after


class Unavailable(DomainError):
    """A dependency is down. The caller may retry."""

    code = "unavailable"
    message = "A required service is temporarily unavailable. Try again later."

    def __init__(
        self, detail: str = "", /, *, retry_after: timedelta | None = None, **data: Any
    ) -> None:
        super().__init__(detail, **data)
        self.retry_after = retry_after
