"""The id of a job."""

from functools import cached_property
from typing import Self
from uuid import UUID

from shared.kernel.errors import Invalid
from shared.kernel.ids import new_id


class InvalidJobId(Invalid):
    code = "invalid_job_id"
    message = "Invalid job id."


class JobId(UUID):
    """A UUIDv7: later jobs have greater ids."""

    def __str__(self) -> str:
        return self._text

    @cached_property
    def _text(self) -> str:
        """Cached, because a new job's id is formatted for its row, task, event, topic and URL."""
        return super().__str__()

    @classmethod
    def new(cls) -> Self:
        return cls.of(new_id())

    @classmethod
    def of(cls, value: UUID) -> Self:
        return cls(int=value.int)

    @classmethod
    def parse(cls, text: str) -> Self:
        """Parse an id from a URL or a message. Raises `InvalidJobId`."""
        try:
            return cls(text)
        except ValueError as error:
            raise InvalidJobId from error
