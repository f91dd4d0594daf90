"""The program that extracts one document: bytes on standard input, JSON on standard output.

The variable ``EXTRACT_OPTIONS`` holds the keyword arguments of `extract`, as JSON. With
``split`` instead, a PDF's pages without text are returned as pictures.
"""

import json
import os
import resource
import sys
from contextlib import suppress
from dataclasses import asdict
from typing import Any, Final

from commerce_agent.domain.value_objects.knowledge import (
    READ_TIMEOUT_SECONDS,
    ReadFailure,
    UnreadableDocument,
)
from commerce_agent.infrastructure.documents.extract import extract

_LIMITS: Final = {
    resource.RLIMIT_CORE: 0,
    resource.RLIMIT_DATA: 512 << 20,
    resource.RLIMIT_CPU: READ_TIMEOUT_SECONDS,  # in case the parent is gone
}


def main() -> None:
    for kind, value in _LIMITS.items():
        with suppress(ValueError, OSError):  # a lower limit applies already, or macOS refuses it
            resource.setrlimit(kind, (value, value))
    sys.setrecursionlimit(20_000)  # unclosed tags nest old pages thousands deep
    options = json.loads(os.environ.get("EXTRACT_OPTIONS", "{}"))
    try:
        result = _read(sys.stdin.buffer.read(), options)
    except UnreadableDocument as error:
        result = {"error": error.reason}
    except MemoryError:
        result = {"error": ReadFailure.TOO_COMPLEX}
    json.dump(result, sys.stdout)


def _read(content: bytes, options: dict[str, str]) -> dict[str, Any]:
    if "split" not in options:
        return asdict(extract(content, **options))
    from commerce_agent.infrastructure.documents.pdf_pages import split_pdf  # loads PDFium

    return split_pdf(content)


if __name__ == "__main__":
    main()
