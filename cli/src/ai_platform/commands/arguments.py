"""Options that several commands share."""

import asyncio
from collections.abc import Coroutine
from pathlib import Path
from typing import Annotated, Any, TypeVar

import typer

from ai_platform.errors import CommandFailed, root_cause

T = TypeVar("T")

DataDirOption = Annotated[
    Path | None,
    typer.Option(
        "--data-dir",
        envvar="AI_PLATFORM_DATA_DIR",
        show_default="the user's data folder",
        help="Where the data lies.",
    ),
]


def run(work: Coroutine[Any, Any, T]) -> T:
    """Run a command's work; what the platform refuses becomes the sentence that is printed.

    Raises:
        CommandFailed: the platform said no, or something it needs is away.
    """
    try:
        return asyncio.run(work)
    except CommandFailed:
        raise  # a sentence already
    except Exception as error:
        said = _refusal(error)
        if said is None:
            raise
        raise CommandFailed(said) from error


def _refusal(error: Exception) -> str | None:
    """What to say of an error that is no fault of ours. Only a failure loads what it may come from:
    a command that speaks HTTP alone would wait for SQLAlchemy longer than for its answer."""
    import asyncpg
    from pydantic import ValidationError
    from sqlalchemy.exc import ArgumentError, SQLAlchemyError

    from shared.kernel.errors import DomainError
    from shared.persistence.connect import UnusableDatabaseUrl
    from shared.persistence.database import UnsafeRole
    from shared.security.crypto import WeakKey

    match error:
        case DomainError():
            return error.detail
        case UnsafeRole() | WeakKey() | UnusableDatabaseUrl():
            return str(error)
        case ArgumentError():
            return "DATABASE_URL or DATABASE_MIGRATION_URL is no address such as postgresql://user@host/db"
        case SQLAlchemyError() | asyncpg.PostgresError():
            return f"The database refused ({root_cause(error)})"
        case ValidationError():
            return settings_problem(error)
        case _:
            return None


def settings_problem(error: Any) -> str:
    """Which settings are wrong, without their values."""
    problems = (
        f"{'_'.join(str(part) for part in problem['loc']).upper()}: {problem['msg']}"
        for problem in error.errors(include_input=False, include_url=False)
    )
    return "Settings are wrong: " + "; ".join(problems)
