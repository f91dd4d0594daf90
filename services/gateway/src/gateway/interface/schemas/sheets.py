"""Response schemas for spreadsheet imports."""

from pydantic import Field

from gateway.interface.schemas.common import ResponseBody


class RowErrorResponse(ResponseBody):
    row: int = Field(
        description="The row number as in a spreadsheet program, or the line of a vCard file."
    )
    column: str
    code: str
    detail: str


class ColumnReadResponse(ResponseBody):
    column: str = Field(description="The header as written in the file.")
    field: str


class SkippedResponse(ResponseBody):
    name: str = Field(description="A column without a header is named by position, such as `#5`.")
    reason: str


class ImportWarningResponse(ResponseBody):
    code: str
    detail: str
    rows: list[int] = Field(description="The first 20 rows; empty if it applies to the whole file.")
    count: int = Field(description="The number of rows it applies to.")


class ImportResponse(ResponseBody):
    applied: bool = Field(
        description=(
            "False if nothing was changed: in a dry run, or with `all_or_nothing` and an invalid "
            "row."
        )
    )
    rows: int
    created: int
    updated: int
    unchanged: int
    failed: int
    faults: list[RowErrorResponse] = Field(description="The first 1000 row errors.")
    warnings: list[ImportWarningResponse] = Field(
        default=[], description="Possible problems that rejected no row."
    )
    layout: str = Field(
        default="generic", description="The program that exported the file, or `generic`."
    )
    sheet: str | None = Field(
        default=None, description="The sheet that was read, if the file is a workbook."
    )
    header_row: int = Field(default=1, description="0 for a vCard file.")
    columns_read: list[ColumnReadResponse] = []
    columns_not_read: list[SkippedResponse] = []
    sheets_not_read: list[SkippedResponse] = []
