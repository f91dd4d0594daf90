"""The versioning that prompt templates and agent configurations share."""

import builtins
from collections.abc import Sequence
from typing import Protocol

from shared.kernel.errors import Conflict, Forbidden, NotFound


class VersionNotFound(NotFound):
    code = "version_not_found"
    message = "There is no such version."


class NoEarlierVersion(Conflict):
    code = "no_earlier_version"
    message = "There is no earlier version to roll back to."


class VersionTaken(Conflict):
    code = "version_changed_meanwhile"
    message = "Another request saved or published a version at the same time. Try again."


class PlatformRowsAreReadOnly(Forbidden):
    code = "platform_row"
    message = "Only the operator can change platform defaults. Save your own version instead."


class PublishedRepository[Record, *Key](Protocol):
    """One tenant's versioned records. Its published version overrides the platform's.

    Each key has at most one published version. An unknown key raises the record's `NotFound` error.
    Writes affect only the tenant's rows, and raise `VersionTaken` on a concurrent write.
    """

    async def get(self, *key: *Key) -> Record:
        """Return the published version."""
        ...

    async def list(self) -> builtins.list[Record]:
        """Return the published version of every record, sorted by key."""
        ...

    async def versions(self, *key: *Key) -> Sequence[Record]:
        """Return the tenant's versions, or the platform's if it has none, newest first."""
        ...

    async def save(self, record: Record, *, publish: bool = True) -> Record:
        """Save the next version of the tenant's record, and publish it by default.

        Raises:
            PlatformRowsAreReadOnly: the record does not belong to this tenant.
        """
        ...

    async def publish(self, *key: *Key, version: int) -> None:
        """Publish one of the tenant's versions. Raises `VersionNotFound`."""
        ...

    async def roll_back(self, *key: *Key) -> int:
        """Publish the previous version and return its number.

        Raises:
            NotFound: the tenant has no published version.
            NoEarlierVersion: the first version is published.
        """
        ...

    async def withdraw(self, *key: *Key) -> None:
        """Unpublish the tenant's version, so that the platform's applies again.

        Raises:
            NotFound: the tenant has published none.
        """
        ...
