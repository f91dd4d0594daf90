"""The program that parses one file: ``python -m ….parser_process FOLDER``.

It reads the file and the request from the folder, and writes the rows and the result there.
Standard input holds a line with the file's password. `IsolatedParser` starts it.
"""

import re
import resource
import sys
from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Final

from commerce_agent.application.ports.imports.sheets import SheetRow
from commerce_agent.application.services.imports.options import ListKind, ParseRequest
from commerce_agent.application.services.imports.pipeline import parse_tables
from commerce_agent.application.services.imports.report import FileReport, Warnings
from commerce_agent.application.services.imports.statements.pdf.reader import parse_pdf_statement
from commerce_agent.infrastructure.imports import exchange
from commerce_agent.infrastructure.imports.formats import read_tables
from commerce_agent.infrastructure.imports.statement_file import read_statement_tables
from shared.kernel.errors import Invalid

_PDF: Final = re.compile(rb"[^,;]{0,1024}%PDF-")
"""The format allows other bytes before its signature."""


def main(folder: Path) -> None:
    """Parse the file in ``folder``. Running out of memory ends the process without a result."""
    source = folder / exchange.INPUT
    _limit(resource.RLIMIT_CORE, 0)
    _limit(resource.RLIMIT_DATA, exchange.memory_limit(source.stat().st_size))
    _limit(resource.RLIMIT_FSIZE, exchange.MAX_MEMORY_BYTES)
    _limit(resource.RLIMIT_CPU, exchange.TIMEOUT_SECONDS)  # in case the parent is gone
    password = sys.stdin.buffer.read().decode().removesuffix("\n")
    request = replace(exchange.read_request(folder), password=password)
    try:
        with exchange.row_writer(folder) as write:
            report = parse_file(source.read_bytes(), request, write)
        exchange.write_report(folder, report)
    except Invalid as error:
        exchange.write_error(folder, error)
    except MemoryError:
        sys.exit(exchange.OUT_OF_MEMORY)


def parse_file(
    data: bytes, request: ParseRequest, emit: Callable[[SheetRow], object]
) -> FileReport:
    """Pass each of a file's rows to ``emit``, and report how it was read."""
    warnings = Warnings()
    if request.kind is not ListKind.STATEMENT:
        tables = read_tables(data, warnings, encoding=request.options.encoding)
    elif _PDF.match(data):
        from commerce_agent.infrastructure.imports.pdf_reader import read_pdf_rows  # slow to import

        return parse_pdf_statement(read_pdf_rows(data, request.password), request, warnings, emit)
    else:
        tables = read_statement_tables(data, request, warnings)
    return parse_tables(tables, request, warnings, emit)


def _limit(kind: int, value: int) -> None:
    with suppress(ValueError, OSError):  # a lower limit applies already, or macOS refuses it
        resource.setrlimit(kind, (value, value))


if __name__ == "__main__":
    main(Path(sys.argv[1]))
