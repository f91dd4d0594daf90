"""Import and export of the catalogue as a spreadsheet."""

from collections.abc import AsyncIterator, Callable
from dataclasses import dataclass
from typing import BinaryIO

import orjson

from commerce_agent.application.ports.imports.sheets import (
    RowBatches,
    SheetFiles,
    SheetFormat,
    Value,
)
from commerce_agent.application.queries.page import MAX_PAGE_SIZE
from commerce_agent.application.queries.product_queries import ProductQueries, ProductRow
from commerce_agent.application.services.imports.catalogue_writer import COLUMNS, CatalogueWriter
from commerce_agent.application.services.imports.options import (
    ImportOptions,
    ListKind,
    ParseRequest,
)
from commerce_agent.application.services.imports.report import Warnings
from commerce_agent.application.services.imports.runner import ImportReport, SheetImport
from commerce_agent.domain.services.text.money_format import in_major_units
from shared.kernel.clock import Clock
from shared.kernel.ids import TenantId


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
    ) -> ImportReport:
        """Import a catalogue file. See `CatalogueWriter` for how rows are applied.

        Raises as `SheetFiles.parse` does, before anything is changed.
        """
        async with self.imports.uow(tenant_id) as uow:
            currency = (await uow.tenants.get(tenant_id)).currency
        request = ParseRequest(ListKind.PRODUCTS, options or ImportOptions(), currency)
        at, warnings = self.now(), Warnings()
        async with self.files.parse(file, request) as sheet:
            report = await self.imports.run(
                tenant_id,
                sheet,
                lambda: CatalogueWriter(tenant_id, currency, at, warnings=warnings),
                dry_run=dry_run,
                all_or_nothing=all_or_nothing,
                show=show,
            )
        report.describe(sheet.report)
        report.warnings += warnings.summary()
        return report

    def export_file(self, tenant_id: TenantId, form: SheetFormat) -> AsyncIterator[bytes]:
        """Export the whole catalogue in a form that `import_file` can import."""
        return self.files.write(form, COLUMNS.names, self._pages(tenant_id))

    async def _pages(self, tenant_id: TenantId) -> RowBatches:
        cursor = None
        while True:
            page = await self.products.list(tenant_id, limit=MAX_PAGE_SIZE, cursor=cursor)
            yield [row for product in page.data for row in _rows(product)]
            cursor = page.next_cursor
            if cursor is None:
                return


def _rows(product: ProductRow) -> list[list[Value]]:
    return [
        [
            variant.sku,
            product.name,
            variant.name,
            product.category,
            product.description,
            in_major_units(variant.price),
            variant.on_hand,
            product.active and variant.active,
            " ".join(product.images),
            orjson.dumps(variant.attributes).decode() if variant.attributes else "",
            variant.weight_grams or "",
        ]
        for variant in product.variants
    ]
