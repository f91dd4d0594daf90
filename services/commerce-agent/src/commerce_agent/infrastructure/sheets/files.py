"""Spreadsheets as files: CSV and Excel workbooks."""

from collections.abc import AsyncIterator, Sequence
from contextlib import AbstractAsyncContextManager
from typing import BinaryIO

from commerce_agent.application.ports.imports.sheets import (
    ParsedSheet,
    RowBatches,
    SheetFormat,
)
from commerce_agent.application.services.imports.options import ParseRequest
from commerce_agent.infrastructure.imports.isolated_parser import IsolatedParser
from commerce_agent.infrastructure.sheets.writing import write_csv, write_xlsx


class SpreadsheetFiles:
    """A `SheetFiles` for CSV files and Excel workbooks."""

    def __init__(self) -> None:
        self._parser = IsolatedParser()

    def parse(
        self, file: BinaryIO, request: ParseRequest
    ) -> AbstractAsyncContextManager[ParsedSheet]:
        return self._parser.parse(file, request)

    def text_of(self, content: bytes, encoding: str | None = None) -> str | None:
        from commerce_agent.infrastructure.imports.formats import text_of  # slow to import

        return text_of(content, encoding)

    def write(
        self, form: SheetFormat, columns: Sequence[str], pages: RowBatches
    ) -> AsyncIterator[bytes]:
        write = write_csv if form is SheetFormat.CSV else write_xlsx
        return write(columns, pages)
