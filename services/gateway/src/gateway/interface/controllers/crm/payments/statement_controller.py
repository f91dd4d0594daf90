"""The route that imports a bank statement."""

from contextlib import suppress
from dataclasses import asdict, replace
from typing import Annotated
from uuid import UUID

from fastapi import Depends, Header, Query, Request
from pydantic import Field

from commerce_agent.application.services.imports.options import ImportOptions
from commerce_agent.application.services.imports.statements.directions import parse_directions
from commerce_agent.application.services.statements import StatementService
from gateway.crm.dependencies import Service
from gateway.interface.controllers.crm.import_controller import (
    SHEET_TYPES,
    ColumnReadResponse,
    DryRun,
    ImportWarningResponse,
    SkippedResponse,
    import_options,
)
from gateway.interface.controllers.crm.payments.bank_line_controller import BankRecorder
from gateway.interface.errors import errors
from gateway.interface.http.api_route import tenant_router
from gateway.interface.http.files import file_body, spooled_body
from gateway.interface.schemas.common import ResponseBody
from shared.kernel import limits

router = tenant_router("", tag="payments")
_BODY = file_body(*SHEET_TYPES, "application/pdf")


class StatementImportResponse(ResponseBody):
    applied: bool = Field(description="False in a dry run, which changes nothing.")
    account_id: UUID
    account_number: str
    rows: int = Field(description="The lines in the file.")
    added: int = Field(description="The lines that were new.")
    known: int = Field(description="The lines that an earlier file, a feed or a program gave.")
    paid: int = Field(description="The lines that paid an order.")
    linked: int = Field(description="The lines that match an entry that was already recorded.")
    layout: str = Field(description="`bca`, `mandiri`, `bri`, `bni`, `pdf` or `generic`.")
    sheet: str | None = Field(description="The sheet that was read, if the file is a workbook.")
    header_row: int
    columns_read: list[ColumnReadResponse]
    columns_not_read: list[SkippedResponse]
    sheets_not_read: list[SkippedResponse]
    warnings: list[ImportWarningResponse]


@router.post("/bank-lines/import", responses=errors(422), openapi_extra=_BODY)
async def import_bank_lines(
    request: Request,
    tenant: BankRecorder,
    statements: Service[StatementService],
    options: Annotated[ImportOptions, Depends(import_options)],
    account_number: Annotated[
        str,
        Query(
            max_length=limits.BANK_NUMBER,
            description="The account that the file must be of. Needed if the file names none, "
            "unless the shop has only one and it is at the file's bank.",
        ),
    ] = "",
    file_password: Annotated[
        str,
        Header(
            max_length=limits.PASSWORD_ATTEMPT,
            description="The password of a locked PDF or workbook. It is not stored.",
        ),
    ] = "",
    direction: Annotated[
        list[str] | None,
        Query(
            max_length=limits.DIRECTION_WORDS,
            description="Explain a word of `unknown_directions` as `WORD=in` or `WORD=out`, "
            "such as `Kirim Uang=out`. Repeat it for each word. `in` or `out` alone is the "
            "direction of all amounts without a sign. One that does not fit the file gives the "
            "warning `direction_not_used`.",
        ),
    ] = None,
    dry_run: DryRun = False,
    import_anyway: Annotated[
        bool,
        Query(description="Import despite `in_other_account` and `opposite_direction`."),
    ] = False,
) -> StatementImportResponse:
    """Add and match the lines of a PDF, CSV or Excel statement. Known lines are not added again.

    Also needs the scope `payments:record`. A column can be mapped to `date`, `time`, `text`,
    `amount`, `direction`, `money_in`, `money_out`, `balance` or `account_number`.

    Returns 422, and stores nothing, with `broken_balance` or `bad_statement`, which name the `row`;
    `other_account` or `account_required`; `password_required` or `wrong_file_password`;
    `unreadable_file`, `missing_column` or `bad_import_option`. `direction_required` needs
    `direction`, and so does a `bad_statement` that lists words in `unknown_directions`.
    `in_other_account` means that the file names no account, and another one has some of its lines.
    `opposite_direction` means that the account has some with the other sign: undo that import.
    """
    async with spooled_body(request) as file:
        imported = await statements.import_file(
            tenant,
            file,
            options=replace(options, directions=parse_directions(direction or ())),
            account_number=account_number,
            password=_as_utf8(file_password),
            import_anyway=import_anyway,
            dry_run=dry_run,
        )
    result = imported.result
    return StatementImportResponse.model_validate(
        {
            **asdict(imported.report),
            "applied": imported.applied,
            "account_id": imported.account.id,
            "account_number": imported.account.number,
            "rows": len(result.lines),
            "added": result.added,
            "known": result.known,
            "paid": result.paid,
            "linked": result.linked,
        }
    )


def _as_utf8(header: str) -> str:
    """Undo the server's reading of a header as Latin-1, if the client sent UTF-8."""
    with suppress(UnicodeError):
        return header.encode("latin-1").decode()
    return header
