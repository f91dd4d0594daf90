"""Import and export of the catalogue as a spreadsheet."""

import asyncio
from collections.abc import AsyncIterator, Callable, Sequence
from contextlib import AsyncExitStack
from dataclasses import dataclass, replace
from datetime import date
from functools import partial
from io import BytesIO
from typing import BinaryIO, Final
from uuid import UUID
from zoneinfo import ZoneInfo

from commerce_agent.application.ports.imports.import_changes import LastImport
from commerce_agent.application.ports.imports.list_reader import PdfReader
from commerce_agent.application.ports.imports.sheets import (
    RowBatches,
    Sheet,
    SheetFiles,
    SheetFormat,
    UnreadableFile,
)
from commerce_agent.application.queries.page import all_pages
from commerce_agent.application.queries.product_queries import ProductQueries
from commerce_agent.application.services.imports.catalogue_prices import PriceRules
from commerce_agent.application.services.imports.catalogue_writer import CatalogueWriter
from commerce_agent.application.services.imports.fields import (
    PRODUCT_FIELDS,
    UNIT_FIELDS,
    Field,
    exported_variants,
)
from commerce_agent.application.services.imports.layouts import UNIT_PRICE
from commerce_agent.application.services.imports.options import (
    ImportOptions,
    ListKind,
    ParseRequest,
)
from commerce_agent.application.services.imports.questions import (
    list_questions,
    warn_of_unused_answers,
)
from commerce_agent.application.services.imports.reading.prices import read_without_model
from commerce_agent.application.services.imports.reading.rows import ReadList
from commerce_agent.application.services.imports.repairs.consent import Repairs
from commerce_agent.application.services.imports.report import ColumnRead, FileReport, Warnings
from commerce_agent.application.services.imports.runner import ImportReport, SheetImport
from commerce_agent.application.services.imports.table import ENCODING_GUESSED, PLAIN_TEXT
from commerce_agent.application.services.imports.undo import NothingToUndo, UndoReport, undo_batch
from commerce_agent.application.services.imports.units.counting import CountingRules
from commerce_agent.application.services.imports.updates.plan import ListUpdate
from commerce_agent.application.services.imports.updates.shop import KnownVariant
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.imports.exported_stock import is_own_export
from shared.kernel import limits
from shared.kernel.clock import Clock
from shared.kernel.ids import TenantId

_PDF_START: Final = 1024
"""The format allows this many other bytes before its signature."""


def is_pdf(content: bytes) -> bool:
    return b"%PDF-" in content[:_PDF_START]


@dataclass(frozen=True, slots=True)
class CatalogueSheets:
    """Imports and exports a tenant's catalogue."""

    files: SheetFiles
    imports: SheetImport
    products: ProductQueries
    now: Clock
    pdfs: PdfReader

    async def import_file(
        self,
        tenant_id: TenantId,
        file: BinaryIO | ReadList,
        *,
        dry_run: bool = False,
        all_or_nothing: bool = False,
        show: Callable[[ImportReport], None] = lambda _: None,
        options: ImportOptions | None = None,
        import_id: UUID | None = None,
    ) -> ImportReport:
        """Import a catalogue file, or the rows of a list. `CatalogueWriter` applies them.

        Unclear rows wait: the report has their questions, and ``options`` the answers.
        Calls with the same ``import_id`` are undone together.
        Raises as `SheetFiles.parse` does, before anything is changed.
        """
        async with self.imports.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            today = (await uow.now()).astimezone(ZoneInfo(tenant.timezone)).date()
            has_counts = await uow.products.has_counted_stock()
        options = options or ImportOptions()
        shop_counts = tenant.selling.effective_counts_stock(has_counted_stock=has_counts)
        counting = CountingRules(options.counts_stock, shop_counts)
        keeps_counts = bool(has_counts or shop_counts or options.counts_stock)
        request = ParseRequest(ListKind.PRODUCTS, options, tenant.currency)
        repairs = Repairs(options.repairs)
        warnings = Warnings()
        if not isinstance(file, ReadList):
            file = await self._text_if_pdf(file, warnings)

        async with AsyncExitStack() as stack:
            source, parsed = await self._read(stack, file, request)
            plan_options = replace(options, counts_stock=keeps_counts)
            plan = await self._plan(tenant, source, parsed, plan_options, repairs)
            writer = self._writer(tenant, today, options, plan, parsed, repairs, warnings, counting)
            writer.import_id = import_id or writer.import_id
            report = await self.imports.run(
                tenant_id,
                plan,
                writer.restart,
                dry_run=dry_run,
                all_or_nothing=all_or_nothing,
                show=show,
            )

        plan.describe(writer.update)
        report.update = writer.update
        report.read_list = source if isinstance(source, ReadList) else None
        report.describe(parsed)
        _add_findings(report, writer, repairs)
        report.questions = list_questions(
            report,
            options,
            prices=plan.price_questions,
            doubtful_prices=writer.doubtful_prices,
            shop_counts=shop_counts,
        )
        report.warnings += warn_of_unused_answers(options, report.questions)
        if report.applied:
            await self._store_answers(plan, writer, options)
        return report

    async def _store_answers(
        self, plan: ListUpdate, writer: CatalogueWriter, options: ImportOptions
    ) -> None:
        """Keep an import's answers for later lists, and make it the one that an undo reaches."""
        answers = writer.update.answers(options.answers)
        answers |= plan.learned_codes | plan.newly_left_out()
        async with self.imports.uow(writer.tenant_id) as uow:
            await uow.import_changes.forget_others(writer.import_id, only_earlier=True)
            await uow.import_changes.add_answers(writer.import_id, answers)
            tenant = await uow.tenants.get(writer.tenant_id)
            if writer.counting.is_first_answer and tenant.selling.counts_stock is None:
                rules = replace(tenant.selling, counts_stock=options.counts_stock)
                tenant.set_selling_rules(rules, at=self.now())
            await uow.commit()

    def _writer(
        self,
        tenant: Tenant,
        today: date,
        options: ImportOptions,
        sheet: Sheet,
        parsed: FileReport,
        repairs: Repairs,
        warnings: Warnings,
        counting: CountingRules,
    ) -> CatalogueWriter:
        is_export = is_own_export(sheet.columns)
        prices = PriceRules(
            currency=tenant.currency,
            today=today,
            repairs=repairs,
            warnings=warnings,
            has_prices=bool({"price", UNIT_PRICE}.intersection(sheet.columns)),
            states_on_sale=is_export or ColumnRead("on_sale", "on_sale") in parsed.columns_read,
        )
        return CatalogueWriter(
            tenant.id,
            tenant.currency,
            self.now(),
            warnings=warnings,
            is_export=is_export,
            prices=prices,
            confirms_prices=bool(options.confirms_prices),
            counting=counting,
            renames=all(column.field not in ("name", "sku") for column in parsed.suggestions),
        )

    async def variants(self, tenant_id: TenantId, limit: int | None = None) -> list[KnownVariant]:
        """List the shop's variants. With a ``limit``, stop at the page that reaches it."""
        variants = []
        async for products in all_pages(partial(self.products.list, tenant_id)):
            variants += [
                KnownVariant(
                    product.name, variant, product.active and variant.active, product.category
                )
                for product in products
                for variant in product.variants
            ]
            if limit and len(variants) >= limit:
                break
        return variants

    async def _text_if_pdf(self, file: BinaryIO, warnings: Warnings) -> BinaryIO:
        """Return a PDF's text, or any other file as it is. Only a model can read scanned pages."""
        file.seek(0)
        if not is_pdf(file.read(_PDF_START)):
            return file

        file.seek(0)
        content = await self.pdfs.read_pdf(await asyncio.to_thread(file.read))
        if not content.text:
            raise UnreadableFile("this PDF has only pictures, which the console's AI can read")
        if pages := len(content.pictures) + content.pages_skipped:
            warnings.add("pages_not_read", f"pages that are pictures were not read: {pages}")
        return BytesIO(content.text.encode())

    async def _read(
        self, stack: AsyncExitStack, file: BinaryIO | ReadList, request: ParseRequest
    ) -> tuple[Sheet | ReadList, FileReport]:
        """Parse a file. Plain text becomes the rows of a list."""
        report = FileReport(layout=PLAIN_TEXT, header_row=0)
        if not isinstance(file, ReadList):
            sheet = await stack.enter_async_context(self.files.parse(file, request))
            if sheet.report.layout != PLAIN_TEXT or sheet.rows_expected > limits.LIST_LINES:
                return sheet, sheet.report

            report.warnings = [
                each for each in sheet.report.warnings if each.code == ENCODING_GUESSED
            ]
            file.seek(0)
            text = await asyncio.to_thread(
                self.files.text_of, file.read(), request.options.encoding
            )
            file = await asyncio.to_thread(read_without_model, text or "", request.currency)
        return file, replace(report, expected=len(file.rows))

    async def _plan(
        self,
        tenant: Tenant,
        source: Sheet | ReadList,
        parsed: FileReport,
        options: ImportOptions,
        repairs: Repairs,
    ) -> ListUpdate:
        async with self.imports.uow(tenant.id) as uow:
            answers = await uow.import_changes.answers()
        options = replace(options, answers=answers | dict(options.answers))
        variants = await self.variants(tenant.id)
        has_codes = any(column.field == "sku" for column in parsed.suggestions)
        return await asyncio.to_thread(
            ListUpdate,
            source,
            variants,
            options,
            repairs,
            currency=tenant.currency,
            has_suggested_codes=has_codes,
        )

    async def last_import(self, tenant_id: TenantId) -> LastImport | None:
        """Return the import that `undo_import` would take back."""
        async with self.imports.uow(tenant_id) as uow:
            return await uow.import_changes.last()

    async def undo_import(self, tenant_id: TenantId, import_id: UUID | None = None) -> UndoReport:
        """Take back the last import that changed something. If interrupted, call it again.

        Raises:
            NothingToUndo: there is none, or it is not ``import_id``.
        """
        async with self.imports.uow(tenant_id) as uow:
            last = await uow.import_changes.last()
            if last is None or import_id not in (None, last.id):
                raise NothingToUndo
            await uow.import_changes.forget_others(last.id, only_earlier=False)
            await uow.import_changes.forget_answers(last.id)
            await uow.commit()
        report = UndoReport()
        has_more = True
        while has_more:
            async with self.imports.uow(tenant_id) as uow:
                has_more = await undo_batch(uow, last.id, report, self.now())
                await uow.commit()
        return report

    async def export_file(
        self, tenant_id: TenantId, form: SheetFormat, *, with_cost: bool = False
    ) -> AsyncIterator[bytes]:
        """Export the whole catalogue in a form that `import_file` can import."""
        left_out = {"options"} if with_cost else {"options", "cost"}
        if not await self.products.has_units_or_uncounted(tenant_id):
            left_out |= UNIT_FIELDS

        fields = [column for column in PRODUCT_FIELDS if column.name not in left_out]
        names = [column.name for column in fields]
        async for part in self.files.write(form, names, self._pages(tenant_id, fields)):
            yield part

    async def _pages(self, tenant_id: TenantId, fields: Sequence[Field]) -> RowBatches:
        async for products in all_pages(partial(self.products.list, tenant_id)):
            ids = [product.id for product in products]
            async with self.imports.uow(tenant_id) as uow:  # the list's rows have no costs
                found = {each.id: each for each in await uow.products.find_many(ids, lock=False)}
                now = (await uow.now()).isoformat()
            yield [
                [each.export(product, variant) if each.export else now for each in fields]
                for product in filter(None, map(found.get, ids))
                for variant in exported_variants(product)
            ]


def _add_findings(report: ImportReport, writer: CatalogueWriter, repairs: Repairs) -> None:
    """Add what the writer has found to the parser's warnings and repairs."""
    report.readiness = writer.readiness.summary()
    report.warnings += writer.warnings.summary()
    report.repairs = repairs.summary(report.repairs)
    report.warnings += [offer.as_warning() for offer in report.repairs if offer.accepted]
