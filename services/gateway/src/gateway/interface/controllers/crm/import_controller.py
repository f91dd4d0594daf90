"""Routes to import and export products and customers as spreadsheets."""

from collections.abc import Awaitable, Callable, Sequence
from dataclasses import replace
from typing import Annotated, Any, TypeAlias

from fastapi import APIRouter, Depends, Query, Request
from fastapi.responses import StreamingResponse
from pydantic import Field

from commerce_agent.application.ports.imports.sheets import SheetFormat
from commerce_agent.application.services.imports.catalogue_service import CatalogueSheets
from commerce_agent.application.services.imports.customer_service import CustomerSheets
from commerce_agent.application.services.imports.options import (
    ImportOptions,
    Repair,
    parse_mapping,
)
from commerce_agent.application.services.imports.questions import with_answers
from commerce_agent.application.services.imports.undo import UndoReport
from commerce_agent.domain.services.imports.changes import SkipReason
from commerce_agent.domain.services.imports.number_format import NumberFormat
from commerce_agent.domain.services.imports.readiness import Obstacle
from commerce_agent.domain.services.imports.updates import ChangeKind
from gateway.crm.dependencies import CurrentCaller, PathTenant, provider
from gateway.domain.entities.api_key import Right, Scope
from gateway.domain.entities.audit_entry import ExportKind
from gateway.interface.errors import errors
from gateway.interface.http.api_route import ApiRoute
from gateway.interface.http.audit_actor import audit_export
from gateway.interface.http.files import file_body, sheet_download, sheet_responses, spooled_body
from gateway.interface.schemas.common import ResponseBody
from shared.kernel import limits
from shared.kernel.ids import TenantId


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
    """A possible problem that rejected no row. `detail` explains it. The codes are:

    - Rows: `rows_skipped` (titles, totals or a repeated header), `short_row`, `no_rows`,
      `duplicate_column` (the more specific header was read), `encoding_guessed`,
      `pages_not_read` (a PDF's scanned pages).
    - Names: `name_from_above` (a variant's row took the name of the row above), `several_values` (a
      cell such as `S/M/L` was read as one value), `sku_generated`, `name_changed`,
      `description_shortened`.
    - Prices: `zero_price`, `low_price`, `large_price_change`, `price_read_as_thousands`,
      `other_price_read` (another sales channel's price), `sale_end_assumed`, `sale_not_imported`,
      `unlikely_cost`.
    - Stock: `no_stock`, `negative_stock`, `stock_not_tracked`, `stock_not_imported`, `stock_kept`,
      `stock_moved`, `undated_export`, `not_counted`, `count_not_imported`,
      `pack_stock_not_imported`.
    - Suggestions and units: `price_chosen` (several columns hold amounts), `unit_not_imported`,
      `figure_without_unit`, `sold_whole`, `mark_not_applied`.
    - Cells that were left out: `pictures_not_imported`, `weight_not_imported`, `cost_not_imported`,
      `term_not_imported`, `status_not_read`.
    - Contacts: `phones_not_imported`, `not_a_mobile_number`, `phone_rounded`.
    - Answers: `answer_not_used` (the file raises no question with its key).

    A repair that was made adds a warning with its own code.
    """

    code: str
    detail: str
    rows: list[int] = Field(description="The first 20 rows; empty if it applies to the whole file.")
    count: int = Field(description="The number of rows it applies to.")


class ImportRepairResponse(ImportWarningResponse):
    """Faults with one cause, and their remedy. The codes are:

    - `variant_column`: names repeat, so an unread column that tells them apart names the variants.
    - `price_in_thousands`: most rupiah prices are below 1,000 and some below 100, so those below
      1,000 are multiplied by 1,000.
    - `price_fraction`: a fraction that the currency lacks is rounded.
    - `small_price`: a few prices from Rp100 to Rp999 are read as written.
    - `missing_price`: a new variant is priced 0 and off sale, and a known one keeps its price.
    - `price_erased`: a variant keeps its price although the file says 0.
    - `newly_priced`: a variant that is off sale at 0 gets a price and goes on sale.
    - `zero_price`: a new variant at 0 is off sale. This repair is made by default.
    - `large_discount`: a sale starts although its price is below half of the regular one.
    - `bad_code`, `missing_code`: a SKU is cleaned, or made from the name.
    - `shared_code`: rows with one SKU each get their name added to it.
    - `duplicate_row`: a row that equals an earlier one is skipped.
    - `negative_stock`, `stock_fraction`, `unreadable_stock`: the count is read as 0, cut to a whole
      number, or left out.
    - `long_text`: a text is cut or cleaned.
    """

    accepted: bool = Field(description="False if the repair is only on offer.")
    column: str = Field(description="For `variant_column`, the column that names the variants.")
    before: str = Field(description="The first row's cell or name, as an example.")
    after: str = Field(description="Its repaired form; empty if the repair rewrites no cell.")


class ImportReadinessResponse(ResponseBody):
    products: int = Field(description="The products of the valid rows.")
    orderable: int = Field(description="Those that a customer can order after the import.")
    obstacles: dict[Obstacle, int] = Field(description="The others, by what stops them.")


class ImportQuestionResponse(ResponseBody):
    """A question that the console asks about this file. The keys are:

    - `repair:CODE`: whether to make one of the `repairs`.
    - `note:…`: what a mark, note or heading means. The answer holds for later lists.
    - `name:…`: whether a name means the shop's similar one. The answer holds for later lists.
    - `price:SKU`: the price of a line such as "Bayam 5-6rb", written as `5500`. A new product is
      created under the name in `text`.
    - `doubtful_prices`: whether to import prices that may be typing errors.
    - `counts_stock`: whether this list's stock is counted. A shop that has never counted keeps
      its first answer.
    - `unlisted`: whether the uncounted goods that the list lacks are sold out.
    """

    key: str = Field(description="Send `answer=KEY=ANSWER` with the same file.")
    detail: str = Field(description="The question as a sentence.")
    choices: list[str] = Field(description="The possible answers. Empty for a price.")
    answer: str = Field(description="`open` until it is answered.")
    waits: bool = Field(description="Its rows are not fully imported until it is answered.")
    rows: list[int] = Field(description="The first 20 rows; empty if it applies to the whole file.")
    text: str = Field(description="The note, the name on the list, or a cell to repair.")
    twin: str = Field(description="For `name:…`, the shop's similar name.")


class ImportUpdateResponse(ResponseBody):
    counts: dict[ChangeKind, int] = Field(description="The variants, by what happens to them.")
    questions: list[ImportQuestionResponse]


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
    repairs: list[ImportRepairResponse] = Field(
        default=[], description="Faults of a catalogue by cause, which `repair=true` repairs."
    )
    layout: str = Field(
        default="generic", description="The program that exported the file, or `generic`."
    )
    sheet: str | None = Field(
        default=None, description="The sheet that was read, if the file is a workbook."
    )
    header_row: int = Field(default=1, description="0 for a vCard file or plain text.")
    columns_read: list[ColumnReadResponse] = []
    columns_not_read: list[SkippedResponse] = []
    sheets_read: list[str] = Field(
        default=[],
        description="The sheets of a catalogue if there are several. The row numbers of "
        "each start 10,000,000 higher than those of the one before.",
    )
    sheets_not_read: list[SkippedResponse] = []
    suggestions: list[ColumnReadResponse] = Field(
        default=[], description="The columns that were chosen by their cells."
    )
    readiness: ImportReadinessResponse | None = Field(
        default=None, description="Null for customers."
    )
    update: ImportUpdateResponse | None = Field(default=None, description="Null for customers.")


class UndoSkippedResponse(ResponseBody):
    product: str = Field(description="The product's name.")
    sku: str = Field(description="Empty if it concerns the product.")
    field: str = Field(description="Empty if it concerns the whole product or variant.")
    reason: SkipReason = Field(
        description="`edited` since the import; `in_use` by an order, basket, voucher or "
        "broadcast, so archived; `stock_sold`, so that none is left available; `deleted` since; "
        "or the old value is `not_valid` now."
    )


class ImportUndoResponse(ResponseBody):
    deleted: int = Field(description="Variants that the import had created.")
    archived: int = Field(description="Variants that the import had created and that are in use.")
    restored: int = Field(description="Variants that got earlier values back.")
    skipped_count: int
    skipped: list[UndoSkippedResponse] = Field(description="The first 1000.")


Sheets: TypeAlias = CatalogueSheets | CustomerSheets

router = APIRouter(prefix="/v1/crm/tenants/{tenant_id}", route_class=ApiRoute)

DryRun = Annotated[bool, Query(description="Report what would happen without changing anything.")]
AllOrNothing = Annotated[bool, Query(description="Import nothing if any row is invalid.")]
SHEET_TYPES = (
    *(form.media_type for form in SheetFormat),
    "application/vnd.ms-excel",
    "application/vnd.oasis.opendocument.spreadsheet",
    "text/vcard",
)
SHEET_BODY = file_body(*SHEET_TYPES)


async def import_options(
    column: Annotated[
        list[str] | None,
        Query(
            max_length=limits.IMPORT_COLUMNS,
            description="Map a column as `HEADER=FIELD`, such as `Harga Ecer=price`, `#3=name` "
            "or `Jumlah=ignore`. Repeat it for each column; the others are detected.",
        ),
    ] = None,
    sheet: Annotated[
        str | None, Query(description="The sheet to read; by default the first with a header.")
    ] = None,
    number_format: Annotated[
        NumberFormat | None, Query(description="By default inferred for each column.")
    ] = None,
    encoding: Annotated[
        str | None,
        Query(description="A text file's encoding, such as `cp1251`; by default detected."),
    ] = None,
) -> ImportOptions:
    return ImportOptions(
        columns=parse_mapping(column or ()),
        sheet=sheet,
        number_format=number_format,
        encoding=encoding,
    )


async def product_import_options(
    options: Annotated[ImportOptions, Depends(import_options)],
    repair: Annotated[
        bool, Query(description="Make all the repairs that `repairs` lists, each with a warning.")
    ] = False,
    answer: Annotated[
        list[str] | None,
        Query(max_length=limits.IMPORT_COLUMNS, description="Answer a question as `KEY=ANSWER`."),
    ] = None,
) -> ImportOptions:
    if repair:
        options = replace(options, repairs=tuple(Repair))
    return with_answers(options, answer or ())


def _add_routes(
    name: str,
    sheets: Callable[..., Awaitable[Sheets]],
    row: str,
    *,
    read: Scope,
    write: Scope,
    read_options: Callable[..., Awaitable[ImportOptions]] = import_options,
    media_types: Sequence[str] = SHEET_TYPES,
) -> None:
    """Add the import and export routes for ``name``. ``row`` says what one row represents."""

    @router.post(
        f"/{name}/import",
        name=f"import_{name}",
        tags=[name],
        description=(
            f"Import {name} from a file with one row for each {row}. Invalid rows are listed in "
            "`faults`. Returns 422 `unreadable_file`, `missing_column` or `bad_import_option` if "
            "the file as a whole cannot be imported."
        ),
        response_model=ImportResponse,
        responses=errors(409),
        openapi_extra=file_body(*media_types),
    )
    async def import_file(
        request: Request,
        tenant: Annotated[TenantId, Depends(PathTenant(write))],
        files: Annotated[Sheets, Depends(sheets)],
        options: Annotated[ImportOptions, Depends(read_options)],
        dry_run: DryRun = False,
        all_or_nothing: AllOrNothing = False,
    ) -> dict[str, Any]:
        async with spooled_body(request) as file:
            report = await files.import_file(
                tenant, file, dry_run=dry_run, all_or_nothing=all_or_nothing, options=options
            )
        return report.as_json()

    @router.get(
        f"/{name}/export",
        name=f"export_{name}",
        tags=[name],
        description=(
            f"Export all {name} in the format that `import` accepts. Returns 403 `right_missing` "
            "to an agent if the shop does not let agents export."
        ),
        response_class=StreamingResponse,
        responses=sheet_responses(),
    )
    async def export_file(
        request: Request,
        tenant: Annotated[TenantId, Depends(PathTenant(read))],
        files: Annotated[Sheets, Depends(sheets)],
        caller: CurrentCaller,
        format: SheetFormat = SheetFormat.CSV,
    ) -> StreamingResponse:
        caller.require_right(Right.EXPORT)
        await audit_export(request, caller, tenant, ExportKind(name))
        content = (
            files.export_file(tenant, format, with_cost=caller.may(write))
            if isinstance(files, CatalogueSheets)
            else files.export_file(tenant, format)
        )
        return sheet_download(content, name, format)


@router.post(
    "/products/import/undo",
    tags=["products"],
    response_model=ImportUndoResponse,
    responses=errors(409),
)
async def undo_product_import(
    tenant: Annotated[TenantId, Depends(PathTenant(Scope.PRODUCTS_WRITE))],
    sheets: Annotated[CatalogueSheets, Depends(provider(CatalogueSheets))],
) -> UndoReport:
    """Take back the last import that changed the catalogue, keeping later sales and edits.

    Returns 409 `nothing_to_undo` if there is none or it has been undone.

    An earlier import cannot be reached. If the undo is interrupted, call it again.
    """
    return await sheets.undo_import(tenant)


_add_routes(
    "products",
    provider(CatalogueSheets),
    "SKU",
    read=Scope.PRODUCTS_READ,
    write=Scope.PRODUCTS_WRITE,
    read_options=product_import_options,
    media_types=(*SHEET_TYPES, "text/plain", "application/pdf"),
)
_add_routes(
    "customers",
    provider(CustomerSheets),
    "telephone number",
    read=Scope.CUSTOMERS_READ,
    write=Scope.CUSTOMERS_WRITE,
)
