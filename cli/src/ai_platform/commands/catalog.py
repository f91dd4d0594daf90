"""``ai-platform catalog`` and ``ai-platform customers``: import and export."""

import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import asdict
from functools import partial
from pathlib import Path
from typing import Annotated, Literal, cast

import typer

from ai_platform.commands.arguments import DataDirOption, blocking
from ai_platform.errors import CommandFailed
lazy from ai_platform.catalog.display import ImportProgress, print_report
lazy from ai_platform.targets import find_target
lazy from ai_platform.terminal import new_console
lazy from commerce_agent.application.ports.imports.sheets import SheetFormat
lazy from commerce_agent.application.services.imports.catalogue_service import CatalogueSheets
lazy from commerce_agent.application.services.imports.customer_service import CustomerSheets
lazy from commerce_agent.application.services.imports.options import (
    DEFAULT_REPAIRS,
    ImportOptions,
    Repair,
    parse_mapping,
)
lazy from commerce_agent.application.services.imports.questions import with_answers
lazy from commerce_agent.application.services.imports.runner import SheetImport
lazy from commerce_agent.domain.services.imports.number_format import NumberFormat
lazy from commerce_agent.infrastructure.documents.reader import IsolatedDocumentReader
lazy from commerce_agent.infrastructure.persistence.catalogue.queries import SqlProductQueries
lazy from commerce_agent.infrastructure.persistence.customers.queries import SqlCustomerQueries
lazy from commerce_agent.infrastructure.persistence.tenants.queries import SqlTenantQueries
lazy from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
lazy from commerce_agent.infrastructure.sheets.files import SpreadsheetFiles
lazy from gateway.domain.entities.audit_entry import ExportKind
lazy from gateway.infrastructure.persistence.audit_log import SqlAuditLog
lazy from shared.kernel.clock import utc_now
lazy from shared.kernel.ids import TenantId
lazy from shared.persistence.database import Database

catalog_commands = typer.Typer(no_args_is_help=True, help="Import and export a shop's products.")
customers_commands = typer.Typer(no_args_is_help=True, help="Import and export a shop's customers.")

TenantOption = Annotated[
    str | None, typer.Option(help="Slug or id of the shop; optional if there is only one.")
]
FileArgument = Annotated[
    Path,
    typer.Argument(
        exists=True,
        dir_okay=False,
        help="CSV, .xlsx, .xls or .ods; also a price list as text or PDF, or contacts as vCard.",
    ),
]
DryRunOption = Annotated[
    bool, typer.Option("--dry-run", help="Report what would happen and change nothing.")
]
AllOrNothingOption = Annotated[
    bool, typer.Option("--all-or-nothing", help="Import nothing if any row is invalid.")
]
ColumnOption = Annotated[
    list[str] | None,
    typer.Option(
        metavar="HEADER=FIELD",
        help="Map a column, as in 'Harga Ecer=price', '#3=name' or 'Jumlah=ignore'. "
        "Repeatable; the other columns are detected.",
    ),
]
SheetOption = Annotated[
    str | None, typer.Option(help="The sheet to read; by default the first with a header.")
]
NumberFormatOption = Annotated[
    Literal["decimal_point", "decimal_comma"] | None,
    typer.Option(help="1,234.50 or 1.234,50; by default inferred for each column."),
]
EncodingOption = Annotated[
    str | None,
    typer.Option(help=("Encoding of a text file, such as cp1251; by default detected.")),
]
RepairOption = Annotated[
    bool,
    typer.Option("--repair", help="For products: make all the repairs that the report offers."),
]
AnswerOption = Annotated[
    list[str] | None,
    typer.Option(metavar="KEY=ANSWER", help="For products: answer a question. Repeatable."),
]


@catalog_commands.command("import")
@customers_commands.command("import")
@blocking
async def import_file(
    file: FileArgument,
    tenant: TenantOption = None,
    dry_run: DryRunOption = False,
    all_or_nothing: AllOrNothingOption = False,
    data_dir: DataDirOption = None,
    column: ColumnOption = None,
    sheet: SheetOption = None,
    number_format: NumberFormatOption = None,
    encoding: EncodingOption = None,
    as_json: Annotated[bool, typer.Option("--json", help="Print the report as JSON.")] = False,
    context: typer.Context = None,  # type: ignore[assignment]
    repair: RepairOption = False,
    answer: AnswerOption = None,
) -> None:
    """Import a file. Importing it again changes nothing.

    Exits with 1 if a row is left out or waits for an answer.
    """
    customers = _is_customers(context)
    if repair and customers:
        raise typer.BadParameter("only an import of products has repairs", param_hint="--repair")
    if answer and customers:
        raise typer.BadParameter("only an import of products has questions", param_hint="--answer")

    options = ImportOptions(
        columns=parse_mapping(column or ()),
        sheet=sheet,
        number_format=NumberFormat(number_format) if number_format else None,
        encoding=encoding,
        repairs=tuple(Repair) if repair else DEFAULT_REPAIRS,
    )
    options = with_answers(options, answer or ())
    with file.open("rb") as opened, ImportProgress() as progress:
        async with _shop(data_dir, tenant, customers=customers) as (sheets, shop, _):
            report = await sheets.import_file(
                shop,
                opened,
                dry_run=dry_run,
                all_or_nothing=all_or_nothing,
                show=progress.show,
                options=options,
            )

    if as_json:
        typer.echo(json.dumps(report.as_json()))
    else:
        print_report(report, new_console())
    if not report.is_complete:
        raise typer.Exit(1)


@catalog_commands.command("undo")
@blocking
async def undo_import(
    tenant: TenantOption = None,
    data_dir: DataDirOption = None,
    as_json: Annotated[bool, typer.Option("--json", help="Print the result as JSON.")] = False,
) -> None:
    """Take back the last import of products, keeping later sales and edits."""
    async with _shop(data_dir, tenant, customers=False) as (sheets, shop, _):
        report = await cast("CatalogueSheets", sheets).undo_import(shop)
    if as_json:
        typer.echo(json.dumps(asdict(report)))
        return
    typer.echo(
        f"{report.deleted:,} deleted, {report.archived:,} archived, "
        f"{report.restored:,} restored, {report.skipped_count:,} skipped"
    )
    for each in report.skipped:
        subject = ", ".join(filter(None, (each.product, each.sku, each.field)))
        typer.echo(f"{subject}: {each.reason.replace('_', ' ')}")


@catalog_commands.command("export")
@customers_commands.command("export")
@blocking
async def export_file(
    file: Annotated[Path, typer.Argument(dir_okay=False, help="The output file, .csv or .xlsx.")],
    tenant: TenantOption = None,
    data_dir: DataDirOption = None,
    context: typer.Context = None,  # type: ignore[assignment]
) -> None:
    """Export all records to a file that `import` can read."""
    extension = file.suffix.lower().removeprefix(".")
    if extension not in set(SheetFormat):
        raise typer.BadParameter("the file name must end with .csv or .xlsx")
    customers = _is_customers(context)

    async with _shop(data_dir, tenant, customers=customers) as (sheets, shop, database):
        with file.open("wb") as opened:
            export_kind = ExportKind.CUSTOMERS if customers else ExportKind.PRODUCTS
            await SqlAuditLog(database).record_export(shop, export_kind)
            export = (
                partial(sheets.export_file, with_cost=True)
                if isinstance(sheets, CatalogueSheets)
                else sheets.export_file
            )
            async for part in export(shop, SheetFormat(extension)):
                opened.write(part)
    typer.echo(f"The customers are in {file}" if customers else f"The catalogue is in {file}")


def _is_customers(context: typer.Context | None) -> bool:
    return bool(context and context.parent and context.parent.info_name == "customers")


@asynccontextmanager
async def _shop(
    path: Path | None, tenant: str | None, *, customers: bool
) -> AsyncIterator[tuple[CatalogueSheets | CustomerSheets, TenantId, Database]]:
    async with find_target(path).open() as database:
        files = SpreadsheetFiles()
        imports = SheetImport(partial(SqlUnitOfWork, database), SqlUnitOfWork.joining)
        yield (
            CustomerSheets(files, imports, SqlCustomerQueries(database), utc_now)
            if customers
            else CatalogueSheets(
                files, imports, SqlProductQueries(database), utc_now, IsolatedDocumentReader()
            ),
            await _tenant(database, tenant),
            database,
        )


async def _tenant(database: Database, named: str | None) -> TenantId:
    tenants = SqlTenantQueries(database)
    if named is not None:
        return (await tenants.named(named)).id
    found = (await tenants.list(limit=2)).data
    if len(found) != 1:
        raise CommandFailed("Say which shop it is for: --tenant SLUG")
    return found[0].id
