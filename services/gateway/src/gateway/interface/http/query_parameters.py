"""Reject unknown query parameters, since a misspelled filter would otherwise list everything."""

from collections.abc import Iterator
from dataclasses import dataclass
from difflib import get_close_matches

from fastapi import Request
from fastapi.dependencies.models import Dependant
from fastapi.dependencies.utils import get_flat_params
from fastapi.exceptions import RequestValidationError
from fastapi.params import Query

_MAX_NAME_LENGTH = 100


@dataclass(frozen=True, slots=True)
class QueryParameters:
    """The query parameters that one route accepts."""

    names: frozenset[str]
    families: tuple[str, ...]
    """Accepted name prefixes, which dependencies declare in ``reads`` and parse themselves."""

    @classmethod
    def of(cls, route: Dependant) -> QueryParameters:
        fields = get_flat_params(route)
        return cls(
            names=frozenset(each.alias for each in fields if isinstance(each.field_info, Query)),
            families=tuple(_prefixes(route)),
        )

    def check(self, request: Request) -> None:
        """Raise `RequestValidationError` for unknown parameters, suggesting close matches."""
        if not request.scope["query_string"]:
            return
        unknown = [
            name[:_MAX_NAME_LENGTH]
            for name in request.query_params
            if name not in self.names and not name.startswith(self.families)
        ]
        if unknown:
            raise RequestValidationError(
                [
                    {"type": "unknown", "loc": ("query", name), "msg": self._error_message(name)}
                    for name in unknown
                ]
            )

    def _error_message(self, name: str) -> str:
        matches = get_close_matches(name, sorted(self.names), n=1)
        return f"Unknown parameter; did you mean {matches[0]}?" if matches else _UNKNOWN_PARAMETER


_UNKNOWN_PARAMETER = "Unknown parameter"


def _prefixes(dependant: Dependant) -> Iterator[str]:
    for each in dependant.dependencies:
        yield from getattr(each.call, "reads", ())
        yield from _prefixes(each)
