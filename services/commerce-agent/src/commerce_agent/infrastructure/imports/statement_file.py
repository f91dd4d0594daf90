"""Open a statement's tables, which may be in a locked workbook, or a CSV file inside one column."""

import io
from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from commerce_agent.application.ports.imports.sheets import UnreadableFile
from commerce_agent.application.services.imports.options import ParseRequest
from commerce_agent.application.services.imports.report import Warnings
from commerce_agent.application.services.imports.statements.errors import (
    PasswordRequired,
    WrongFilePassword,
)
from commerce_agent.application.services.imports.table import Record, Table
from commerce_agent.infrastructure.imports.csv_reader import read_csv
from commerce_agent.infrastructure.imports.formats import COMPOUND_FILE, read_tables

_DEFAULT_PASSWORD: Final = "VelvetSweatshop"  # noqa: S105
"""Excel encrypts with this when a workbook is only protected from changes."""


def read_statement_tables(data: bytes, request: ParseRequest, warnings: Warnings) -> list[Table]:
    """Read the tables. Raises `UnreadableFile`, `PasswordRequired`, `WrongFilePassword`."""
    if data.startswith(COMPOUND_FILE):
        data = _unlocked(data, request.password)
    tables = read_tables(data, warnings, encoding=request.options.encoding)
    return [_split_whole_rows(table) for table in tables]


def _unlocked(data: bytes, password: str) -> bytes:
    from msoffcrypto import OfficeFile  # slow to import, and seldom needed
    from msoffcrypto.exceptions import InvalidKeyError

    plain = io.BytesIO()
    try:
        workbook = OfficeFile(io.BytesIO(data))
        if not workbook.is_encrypted():
            return data
        workbook.load_key(password=password or _DEFAULT_PASSWORD)
        workbook.decrypt(plain)
    except InvalidKeyError as error:
        raise (WrongFilePassword if password else PasswordRequired) from error
    except MemoryError:
        raise
    except Exception as error:  # the library has no one error for a damaged file
        raise UnreadableFile from error
    return plain.getvalue()


def _split_whole_rows(table: Table) -> Table:
    """Split the rows that Excel has left in one cell each, where it expects semicolons."""

    def is_whole(record: Record) -> bool:
        return not any(record.cells[1:])

    is_one_column = all(map(is_whole, table.records()))

    def records() -> Iterator[Record]:
        for record in table.records():
            text = str(record.cells[0])
            # saved as CSV again, only the rows that have quotes stay in one cell
            if is_whole(record) and (is_one_column or ',"' in text):
                for split in read_csv(f"sep=,\n{text}").records():
                    yield replace(split, number=record.number)
            else:
                yield record

    return replace(table, records=records)
