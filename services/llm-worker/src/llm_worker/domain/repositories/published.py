"""Versioning errors shared by prompt templates and agent configurations."""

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
