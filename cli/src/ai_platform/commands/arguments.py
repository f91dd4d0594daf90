"""Options that several commands share."""

import asyncio
import getpass
import signal
import sys
from collections.abc import Callable, Coroutine
from functools import wraps
from pathlib import Path
from typing import Annotated, Any

import typer
lazy import asyncpg
lazy from pydantic import ValidationError
lazy from sqlalchemy.exc import ArgumentError, SQLAlchemyError

from ai_platform.errors import CommandFailed, root_cause
from shared.kernel.audit_actor import ActorKind, AuditActor, Via, acting_as
lazy from shared.kernel.errors import DomainError
lazy from shared.observability.process import settings_problem
lazy from shared.persistence.connect import UnusableDatabaseUrl
lazy from shared.persistence.database import UnsafeRole
lazy from shared.persistence.revision import SchemaConflict
lazy from shared.security.crypto import WeakKey

DataDirOption = Annotated[
    Path | None,
    typer.Option(
        "--data-dir",
        envvar="AI_PLATFORM_DATA_DIR",
        show_default="the user's data folder",
        help="The data directory.",
    ),
]
JsonOption = Annotated[bool, typer.Option("--json", help="Print JSON.")]


def run[T](work: Coroutine[Any, Any, T]) -> T:
    """Run a command's coroutine, converting expected errors into messages for the user.

    Raises:
        CommandFailed: the request was rejected, or a dependency is unavailable.
    """
    try:
        with acting_as(AuditActor(kind=ActorKind.OPERATOR, name=_user_name(), via=Via.CLI)):
            return asyncio.run(work)
    except CommandFailed:
        raise  # already a message for the user
    except Exception as error:
        message = _error_message(error)
        if message is None:
            raise
        raise CommandFailed(message) from error


def blocking[**P](command: Callable[P, Coroutine[Any, Any, None]]) -> Callable[P, None]:
    """Let Typer `run` an async command. It must not prompt: Ctrl-C would not end the prompt."""

    @wraps(command)
    def call(*args: P.args, **kwargs: P.kwargs) -> None:
        run(command(*args, **kwargs))

    return call


async def interruptible[T](work: Coroutine[Any, Any, T], message: str) -> T:
    """Let ``work`` clean up on SIGTERM as on Ctrl-C, then fail with ``message``."""
    task = asyncio.ensure_future(work)
    if sys.platform != "win32":
        asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, task.cancel)
    try:
        return await task
    except asyncio.CancelledError:
        raise CommandFailed(message) from None


def _user_name() -> str:
    try:
        return getpass.getuser()
    except KeyError, OSError:  # a container's user may have no name
        return ""


def _error_message(error: Exception) -> str | None:
    """Return the message for an expected error, or ``None`` for a bug.

    The imports are deferred so that HTTP-only commands do not wait for SQLAlchemy to load.
    """
    match error:
        case DomainError():
            return error.detail
        case UnsafeRole() | WeakKey() | UnusableDatabaseUrl() | SchemaConflict():
            return str(error)
        case ArgumentError():
            return (
                "DATABASE_URL or DATABASE_MIGRATION_URL is not a URL like postgresql://user@host/db"
            )
        case SQLAlchemyError() | asyncpg.PostgresError():
            return f"The database refused ({root_cause(error)})"
        case ValidationError():
            return settings_problem(error)
        case _:
            return None
