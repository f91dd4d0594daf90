"""The files and limits that the parser process and its parent agree on.

All of it is JSON, so that a parser that was fed a hostile file can hand back nothing but data.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from decimal import Decimal
from pathlib import Path
from typing import Final

import msgspec

from commerce_agent.application.ports.imports.sheets import SheetRow, UnreadableFile
from commerce_agent.application.services.imports.fields import PRODUCT_FIELDS
from commerce_agent.application.services.imports.header import MissingColumn
from commerce_agent.application.services.imports.options import (
    BadImportOption,
    ParseRequest,
)
from commerce_agent.application.services.imports.report import (
    FileReport,
    RowError,
)
from commerce_agent.application.services.imports.statements.errors import (
    BadStatement,
    BrokenBalance,
    DirectionRequired,
    PasswordRequired,
    WrongFilePassword,
)
from shared.kernel.errors import Detail, Invalid
from shared.kernel.json_codec import decode_json, encode_json

INPUT: Final = "input"
TIMEOUT_SECONDS: Final = 300
MAX_MEMORY_BYTES: Final = 1 << 30
OUT_OF_MEMORY: Final = 3
"""The parser's exit status."""
_REQUEST: Final = "request.json"
_ROWS: Final = "rows.jsonl"
_RESULT: Final = "result.json"
_NUMBERS: Final = frozenset(each.name for each in PRODUCT_FIELDS if each.is_number) | {"sale_price"}
_ERRORS: Final = {
    kind.code: kind
    for kind in (
        *(UnreadableFile, MissingColumn, BadImportOption),
        *(BadStatement, BrokenBalance, DirectionRequired, PasswordRequired, WrongFilePassword),
    )
}


def memory_limit(file_size: int) -> int:
    """Return a parser's memory limit. A small file that needs much is a decompression bomb."""
    return min((70 << 20) + 60 * file_size, MAX_MEMORY_BYTES)


def write_request(folder: Path, request: ParseRequest) -> None:
    """Write the request without its password, which goes to the parser's standard input."""
    (folder / _REQUEST).write_bytes(encode_json(replace(request, password="")))


def read_request(folder: Path) -> ParseRequest:
    return msgspec.json.decode((folder / _REQUEST).read_bytes(), type=ParseRequest)


@contextmanager
def row_writer(folder: Path) -> Iterator[Callable[[SheetRow], object]]:
    with (folder / _ROWS).open("wb") as file:
        # Decimals go as text, so that a cell keeps all of its digits.
        yield lambda row: file.write(msgspec.json.encode(row, enc_hook=str) + b"\n")


def read_rows(folder: Path) -> Iterator[SheetRow]:
    with (folder / _ROWS).open("rb") as file:
        for row in map(decode_json, file):
            cells = {k: Decimal(v) if k in _NUMBERS else v for k, v in row["cells"].items()}
            faults = [RowError(**fault) for fault in row["faults"]]
            yield SheetRow(row["number"], cells, faults, row["part"], row["names"])


def write_report(folder: Path, report: FileReport) -> None:
    (folder / _RESULT).write_bytes(encode_json(report))


def write_error(folder: Path, error: Invalid) -> None:
    result = {"error": error.code, "detail": Detail.of(error.detail).parts(), "data": error.data}
    (folder / _RESULT).write_bytes(encode_json(result))


def read_report(folder: Path) -> FileReport:
    """Read the parser's report, or raise the error that the parser recorded."""
    result = decode_json((folder / _RESULT).read_bytes())
    if "error" in result:
        raise _ERRORS[result["error"]](Detail.restore(**result["detail"]), **result["data"])
    return msgspec.convert(result, FileReport)
