"""The import wizard of products and of customers."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from dataclasses import replace
from typing import Annotated, Final, TypeAlias
from uuid import UUID

from fastapi import APIRouter, Depends, Form, Response, UploadFile

from commerce_agent.application.ports.imports.import_changes import LastImport
from commerce_agent.application.ports.imports.import_store import ImportNotFound, ImportRun
from commerce_agent.application.ports.imports.sheets import SheetFormat, Value
from commerce_agent.application.services.imports.catalogue_service import CatalogueSheets
from commerce_agent.application.services.imports.options import (
    DEFAULT_REPAIRS,
    ListKind,
    Repair,
)
from commerce_agent.application.services.imports.questions import counting_matters
from commerce_agent.application.services.imports.wizard import ImportWizard
from commerce_agent.domain.services.imports.number_format import NumberFormat
from gateway.domain.entities.api_key import Scope
from gateway.interface.console import import_texts
from gateway.interface.console.downloads import TranslatedFiles
from gateway.interface.console.forms import FieldError, FormModel, done, errors_on
from gateway.interface.console.routing import console_router
from gateway.interface.console.setup.steps import is_from_setup
from gateway.interface.console.view import CurrentView, View
from gateway.interface.http.files import sheet_download
from gateway.interface.i18n.translations import _
from shared.kernel import limits
from shared.kernel.errors import Invalid
from shared.media.conversion import normalize_image
from shared.media.kinds import image_type

_GetRun: TypeAlias = Callable[..., Awaitable[ImportRun]]

_EXAMPLES: Final[dict[ListKind, Sequence[Sequence[Value]]]] = {
    ListKind.PRODUCTS: (
        ("name", "colour", "size", "category", "price", "cost", "on_hand", "description"),
        ("Kaos Polos", "Hitam", "M", "Pakaian", 55000, 30000, 10, "Katun, lengan pendek"),
        ("Kaos Polos", "Hitam", "L", "Pakaian", 60000, 32000, 8, ""),
        ("Kaos Polos", "Putih", "M", "Pakaian", 55000, 30000, 12, ""),
        ("Kotak Kado", "", "", "Lainnya", 15000, "", "PO", "Dibuat sesuai pesanan"),
    ),
    ListKind.CUSTOMERS: (
        ("name", "phone", "address", "note"),
        ("Nama Pelanggan", "0812-0000-0000", "Jl. Contoh No. 1, Bandung", ""),
    ),
}


class ReadingForm(FormModel):
    """How to read the file. The columns' fields are numbered: ``column-0``."""

    sheet: str | None = None
    number_format: NumberFormat | None = None


class PasteForm(FormModel):
    text: str


class RepairsForm(FormModel):
    """Repairs to accept or, with ``accept`` false, to withdraw."""

    repair: list[Repair]
    accept: bool = True


class CountingForm(FormModel):
    counts_stock: bool


def _wizard(kind: ListKind, scope: Scope) -> APIRouter:
    router = console_router(f"/console/{kind}/import", scope)

    async def get_run(view: CurrentView, run_id: UUID) -> ImportRun:
        run = await view.services.import_wizard.get(view.tenant_id, run_id)
        if run.kind is not kind:
            raise ImportNotFound
        return run

    _add_upload_routes(router, kind)  # first, because "example" is no run's id
    _add_report_routes(router, kind, get_run)
    _add_choice_routes(router, kind, get_run)
    return router


def _add_upload_routes(router: APIRouter, kind: ListKind) -> None:
    """Add the first step: choosing a file."""

    @router.get("")
    async def upload_page(view: CurrentView) -> Response:
        return await view.page(
            "console/imports/upload.html",
            kind=kind,
            last=await _last_import(view, kind, view.services.catalogue_sheets),
        )

    @router.get("/example")
    async def example_file() -> Response:
        header, *rows = _EXAMPLES[kind]
        return _csv(f"{kind}-example", [str(name) for name in header], rows)

    @router.post("/upload")
    async def upload(view: CurrentView, file: list[UploadFile]) -> Response:
        contents = [await part.read() for part in file]
        if not all(contents):
            raise FieldError("file", _("This file is empty."))

        if kind is ListKind.PRODUCTS and all(map(_is_image, contents)):
            run = await _upload_images(view, view.services.import_wizard, contents)
        elif len(contents) > 1:
            raise FieldError("file", _("Choose one file. Only photos can be sent together."))
        else:
            run = await view.services.import_wizard.upload(
                view.tenant_id, kind, file[0].filename or "", contents[0]
            )
        return _open_run(view, run)


def _is_image(content: bytes) -> bool:
    """Include an iPhone's HEIC, so that its error names the picture formats."""
    return image_type(content) is not None or content[4:8] == b"ftyp"


async def _upload_images(view: View, wizard: ImportWizard, files: Sequence[bytes]) -> ImportRun:
    if len(files) > limits.LIST_IMAGES:
        message = _("Choose at most %(limit)s photos at a time.", limit=limits.LIST_IMAGES)
        raise FieldError("file", message)

    with errors_on("file", Invalid):
        images = [await asyncio.to_thread(normalize_image, file) for file in files]
        return await wizard.upload_images(view.tenant_id, _("Photographed list"), images)


def _open_run(view: View, run: ImportRun) -> Response:
    query = "?from=setup" if is_from_setup(view) else ""
    return done(go_to=f"/console/{run.kind}/import/{run.id}{query}")


def _add_report_routes(router: APIRouter, kind: ListKind, get_run: _GetRun) -> None:
    """Add the routes that show a run: its report, progress and errors."""

    @router.get("/{run_id}")
    async def run_page(view: CurrentView, run: Annotated[ImportRun, Depends(get_run)]) -> Response:
        return await view.page(
            "console/imports/run.html",
            kind=kind,
            run=run,
            texts=import_texts,
            counting_matters=counting_matters,
            shop_counts=await view.services.stock.counts_stock(view.tenant_id),
            last=await _last_import(view, kind, view.services.catalogue_sheets),
        )

    @router.get("/{run_id}/progress")
    async def progress(view: CurrentView, run: Annotated[ImportRun, Depends(get_run)]) -> Response:
        if not run.state.is_running:
            return done(reload=True)
        return view.fragment("console/imports/progress.html", run=run)

    @router.get("/{run_id}/errors")
    async def error_file(run: Annotated[ImportRun, Depends(get_run)]) -> Response:
        rows = [
            (
                import_texts.row_text(error.row, run),
                import_texts.field_name(error.column),
                import_texts.error_text(error),
            )
            for error in (run.report.faults if run.report else ())
        ]
        return _csv(f"{kind}-errors", (_("Row"), _("Column"), _("Problem")), rows)


def _add_choice_routes(router: APIRouter, kind: ListKind, get_run: _GetRun) -> None:
    """Add the routes that decide a run: how to read the file, what to repair, and to import it."""

    @router.post("/{run_id}/preview")
    async def preview(
        view: CurrentView,
        form: Annotated[ReadingForm, Form()],
        run: Annotated[ImportRun, Depends(get_run)],
    ) -> Response:
        fields = await view.request.form()
        options = replace(
            run.options,
            columns={},
            repairs=DEFAULT_REPAIRS,
            sheet=form.sheet or None,
            number_format=form.number_format,
        )
        if run.report is None or options.sheet in (run.options.sheet, run.report.sheet):
            columns = import_texts.columns_of(run)
            mapping = import_texts.chosen_mapping(columns, fields, run.options.columns)
            options = replace(options, columns=mapping, repairs=run.options.repairs)
        await view.services.import_wizard.preview(run, options)
        return done(reload=True)

    async def choose_repairs(
        form: Annotated[RepairsForm, Form()],
        view: CurrentView,
        run: Annotated[ImportRun, Depends(get_run)],
    ) -> Response:
        others = [repair for repair in run.options.repairs if repair not in form.repair]
        repairs = (*others, *form.repair) if form.accept else tuple(others)
        await view.services.import_wizard.preview(run, replace(run.options, repairs=repairs))
        return done(reload=True)

    async def choose_counting(
        form: Annotated[CountingForm, Form()],
        view: CurrentView,
        run: Annotated[ImportRun, Depends(get_run)],
    ) -> Response:
        await view.services.import_wizard.preview(
            run, replace(run.options, counts_stock=form.counts_stock)
        )
        return done(reload=True)

    if kind is ListKind.PRODUCTS:
        router.post("/{run_id}/repairs")(choose_repairs)
        router.post("/{run_id}/stock")(choose_counting)

    @router.post("/{run_id}/apply")
    async def apply(
        view: CurrentView,
        run: Annotated[ImportRun, Depends(get_run)],
        confirms_prices: bool = False,
    ) -> Response:
        await view.services.import_wizard.apply(run, confirms_prices=confirms_prices)
        return done(reload=True)


async def _last_import(view: View, kind: ListKind, sheets: CatalogueSheets) -> LastImport | None:
    return await sheets.last_import(view.tenant_id) if kind is ListKind.PRODUCTS else None


def _csv(name: str, header: Sequence[str], rows: Sequence[Sequence[Value]]) -> Response:
    async def batches() -> AsyncIterator[Sequence[Sequence[Value]]]:
        yield rows

    files = TranslatedFiles()
    return sheet_download(files.write(SheetFormat.CSV, header, batches()), name, SheetFormat.CSV)


products_router = _wizard(ListKind.PRODUCTS, Scope.PRODUCTS_WRITE)
customers_router = _wizard(ListKind.CUSTOMERS, Scope.CUSTOMERS_WRITE)


@products_router.post("/text/upload")
async def paste_list(view: CurrentView, form: Annotated[PasteForm, Form()]) -> Response:
    if not form.text:
        raise FieldError("text", _("Paste your price list first."))
    if len(form.text) > limits.LIST_TEXT:  # a `maxlength` would cut it without a word
        raise FieldError("text", _("This list is too long to paste. Upload it as a file."))

    run = await view.services.import_wizard.upload(
        view.tenant_id, ListKind.PRODUCTS, _("Pasted list"), form.text.encode()
    )
    return _open_run(view, run)


@products_router.post("/{import_id}/undo")
async def undo_import(view: CurrentView, import_id: UUID) -> Response:
    report = await view.services.catalogue_sheets.undo_import(view.tenant_id, import_id)
    return view.fragment("console/imports/undone.html", report=report, texts=import_texts)
