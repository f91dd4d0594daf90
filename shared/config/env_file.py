"""Load a `.env` file into the environment without overriding variables that are already set."""

import functools
import io
import os
import sys
from codecs import BOM_UTF16_BE, BOM_UTF16_LE
from dataclasses import dataclass
from pathlib import Path

from dotenv import load_dotenv
from dotenv.parser import parse_stream

PATH_VARIABLE = "AI_PLATFORM_ENV_FILE"
"""Names a file to load instead of `./.env`. An empty value disables loading."""


@dataclass(frozen=True, slots=True)
class EnvFile:
    """A file that was loaded."""

    path: Path
    names: frozenset[str]
    """The variables that got their value from the file."""


@functools.cache
def load_env_file() -> EnvFile | None:
    """Load the file once per process. Return ``None`` if there is none.

    A problem is reported on standard error and does not stop the process: a service manager may
    already have loaded a file that the service's own user cannot read.
    """
    named = os.environ.get(PATH_VARIABLE)
    path = Path(named or ".env").absolute()
    # `.env` is also a common name for a virtual environment's folder
    if named == "" or (named is None and not path.is_file()):
        return None
    try:
        statements = _valid_statements(path)
    except OSError as error:
        _warn(f"{path} was not read: {error.strerror}")
        return None
    except UnicodeError:
        _warn(f"{path} was not read: save it as UTF-8 text")
        return None
    before = set(os.environ)
    load_dotenv(stream=io.StringIO(statements), override=False)
    return EnvFile(path, frozenset(os.environ.keys() - before))


def _valid_statements(path: Path) -> str:
    """Return the statements that set a value. ``NAME=`` means the same as no line."""
    raw = path.read_bytes()
    # Windows editors add a byte order mark, and PowerShell's `>` writes UTF-16
    text = raw.decode("utf-16" if raw.startswith((BOM_UTF16_LE, BOM_UTF16_BE)) else "utf-8-sig")
    if "\0" in text:
        raise UnicodeError
    statements = []
    for statement in parse_stream(io.StringIO(text, newline=None)):
        source = statement.original.string
        if statement.error or (statement.key and statement.value is None):
            blank_lines = source[: len(source) - len(source.lstrip())].count("\n")
            _warn(
                f"{path}, line {statement.original.line + blank_lines} is not NAME=value; skipped"
            )
        elif statement.value:
            statements.append(source)
    return "\n".join(statements)


def _warn(message: str) -> None:
    sys.stderr.write(f"ai-platform: {message}\n")
