"""Errors that the CLI prints as a message instead of a traceback."""


class CommandFailed(Exception):
    """A command cannot do its work; the message says why and what to do, in a sentence or two."""


class EmbeddedServerError(CommandFailed):
    """An embedded server cannot run here; the message says why and what to do."""


def root_cause(error: BaseException) -> str:
    """Return the class name of the innermost cause. Driver messages may contain passwords."""
    while error.__cause__ is not None:
        error = error.__cause__
    return type(error).__name__
