"""The parser of sheets, run in the test's process.

A parser process takes far longer to import its libraries than to read a test's file. This
replacement passes the same JSON, but sets no limit on memory or time.
"""

import asyncio
from dataclasses import replace
from pathlib import Path

from commerce_agent.infrastructure.imports import exchange
from shared.kernel.errors import Invalid


async def parse_sheet(_parser: object, folder: Path, password: str) -> None:
    """Replace `IsolatedParser._run`."""
    await asyncio.to_thread(_parse_sheet, folder, password)


def _parse_sheet(folder: Path, password: str) -> None:
    from commerce_agent.infrastructure.imports.parser_process import parse_file  # slow to import

    request = replace(exchange.read_request(folder), password=password)
    try:
        with exchange.row_writer(folder) as write:
            report = parse_file((folder / exchange.INPUT).read_bytes(), request, write)
        exchange.write_report(folder, report)
    except Invalid as error:
        exchange.write_error(folder, error)
