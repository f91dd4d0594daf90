"""Import and export of the catalogue as a spreadsheet."""

from collections.abc import AsyncIterator, Callable, Sequence
from dataclasses import dataclass
from functools import partial
from typing import BinaryIO
from uuid import UUID
from zoneinfo import ZoneInfo

from commerce_agent.application.ports.imports.import_changes import LastImport
from commerce_agent.application.ports.imports.sheets import (
    RowBatches,
    SheetFiles,
    SheetFormat,
)
from commerce_agent.application.queries.page import MAX_PAGE_SIZE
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
from commerce_agent.application.services.imports.repairs.consent import Repairs
from commerce_agent.application.services.imports.report import ColumnRead, Warnings
from commerce_agent.application.services.imports.runner import (
    SAMPLE_ROWS,
    TEXT_SAMPLE_ROWS,
    ImportReport,
    SheetImport,
)
from commerce_agent.application.services.imports.table import PLAIN_TEXT
from commerce_agent.application.services.imports.undo import NothingToUndo, UndoReport, undo_batch
from commerce_agent.application.services.imports.units.counting import CountingRules
from commerce_agent.domain.services.imports.readiness import ReadinessCount
from shared.kernel.clock import Clock
from shared.kernel.ids import TenantId, new_id


@dataclass(frozen=True, slots=True)
class CatalogueSheets:
    """Imports and exports a tenant's catalogue."""

    files: SheetFiles
    imports: SheetImport
    products: ProductQueries
    now: Clock

    async def import_file(
        self,
        tenant_id: TenantId,
        file: BinaryIO,
        *,
        dry_run: bool = False,
        all_or_nothing: bool = False,
        show: Callable[[ImportReport], None] = lambda _: None,
        options: ImportOptions | None = None,
        import_id: UUID | None = None,
    ) -> ImportReport:
        """Import a catalogue file. See `CatalogueWriter` for how rows are applied.

        Calls with the same ``import_id`` are undone together.
        Raises as `SheetFiles.parse` does, before anything is changed.
        """
        async with self.imports.uow(tenant_id) as uow:
            tenant = await uow.tenants.get(tenant_id)
            today = (await uow.now()).astimezone(ZoneInfo(tenant.timezone)).date()
        currency = tenant.currency
        request = ParseRequest(ListKind.PRODUCTS, options or ImportOptions(), currency)
        at = self.now()
        warnings = Warnings()
        key = import_id or new_id()
        repairs = Repairs(request.options.repairs)
        readiness = ReadinessCount()
        counting = CountingRules(
            suggests=request.suggests,
            answer=request.options.counts_stock,
            shop_counts=tenant.selling.counts_stock,
        )
        async with self.files.parse(file, request) as sheet:
            # Exports up to release 0.3.0 have no time, and are known by their other columns.
            found = set(sheet.columns)
            is_export = "exported_at" in found or found >= {"sku", "on_sale", "attributes"}
            has_own_header = ColumnRead("on_sale", "on_sale") in sheet.report.columns_read
            prices = PriceRules(
                currency=currency,
                today=today,
                repairs=repairs,
                warnings=warnings,
                has_prices=bool(found & {"price", UNIT_PRICE}),
                states_on_sale=is_export or has_own_header,
            )
            writer = partial(
                CatalogueWriter,
                warnings=warnings,
                import_id=key,
                is_export=is_export,
                prices=prices,
                counting=counting,
                renames=all(column.field != "name" for column in sheet.report.suggestions),
                readiness=readiness,
            )
            report = await self.imports.run(
                tenant_id,
                sheet,
                lambda: writer(tenant_id, currency, at),
                dry_run=dry_run,
                all_or_nothing=all_or_nothing,
                show=show,
                sample_rows=TEXT_SAMPLE_ROWS if sheet.report.layout == PLAIN_TEXT else SAMPLE_ROWS,
            )
        if report.applied:
            async with self.imports.uow(tenant_id) as uow:
                await uow.import_changes.forget_others(key, only_earlier=True)
                await uow.commit()
        report.describe(sheet.report)
        report.readiness = readiness.summary()
        # the parser's low prices include the writer's
        named = {each.code for each in report.warnings} & {"low_price"}
        report.warnings += [each for each in warnings.summary() if each.code not in named]
        report.repairs = repairs.summary(report.repairs)
        report.warnings += [offer.as_warning() for offer in report.repairs if offer.accepted]
        return report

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
        cursor = None
        while True:
            page = await self.products.list(tenant_id, limit=MAX_PAGE_SIZE, cursor=cursor)
            ids = [each.id for each in page.data]
            async with self.imports.uow(tenant_id) as uow:  # the list's rows have no costs
                found = {each.id: each for each in await uow.products.find_many(ids, lock=False)}
                now = (await uow.now()).isoformat()
            yield [
                [each.export(product, variant) if each.export else now for each in fields]
                for product in filter(None, map(found.get, ids))
                for variant in exported_variants(product)
            ]
            cursor = page.next_cursor
            if cursor is None:
                return
