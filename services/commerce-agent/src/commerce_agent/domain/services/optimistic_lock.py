"""Optimistic locking by version number."""

from shared.kernel.errors import Conflict


class VersionConflict(Conflict):
    code = "changed_meanwhile"
    message = "This record was changed by someone else. Reload it and try again."


def expect_version(actual: int, expected: int | None) -> None:
    """Check that the caller saw the latest version; ``None`` skips the check.

    Raises:
        VersionConflict: the versions differ.
    """
    if expected is not None and expected != actual:
        raise VersionConflict(version=actual)
