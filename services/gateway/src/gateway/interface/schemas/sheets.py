"""Imports over HTTP."""

from pydantic import Field

from gateway.interface.schemas.common import ResponseBody


class RowErrorResponse(ResponseBody):
    row: int = Field(description="As spreadsheet programs count; in a vCard file, the line.")
    column: str
    code: str
    detail: str


class ColumnReadResponse(ResponseBody):
    column: str = Field(description="The header as it stands in the file.")
    field: str


class SkippedResponse(ResponseBody):
    name: str = Field(description="A column without a header is named by position, such as `#5`.")
    reason: str


class ImportWarningResponse(ResponseBody):
    code: str
    detail: str
    rows: list[int] = Field(description="The first twenty; empty if it is about the whole file.")
    count: int = Field(description="The number of rows it applies to.")


class ImportResponse(ResponseBody):
    applied: bool = Field(
        description="False: nothing was changed, for a dry run or a bad row among all or nothing."
    )
    rows: int
    created: int
    updated: int
    unchanged: int
    failed: int
    faults: list[RowErrorResponse] = Field(description="The first thousand.")
    warnings: list[ImportWarningResponse] = Field(
        default=[], description="Things to check that stopped no row."
    )
    layout: str = Field(
        default="generic", description="The program whose export this is, or `generic`."
    )
    sheet: str | None = Field(
        default=None, description="The sheet that was read, if the file is a workbook."
    )
    header_row: int = Field(default=1, description="0 for a vCard file.")
    columns_read: list[ColumnReadResponse] = []
    columns_not_read: list[SkippedResponse] = []
    sheets_not_read: list[SkippedResponse] = []
