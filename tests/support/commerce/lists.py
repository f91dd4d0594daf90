"""A shop that imports and exports its catalogue."""

import io
import re
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

from commerce_agent.application.ports.imports.sheets import SheetFormat
from commerce_agent.application.services.imports.catalogue_service import CatalogueSheets
from commerce_agent.application.services.imports.runner import ImportReport, SheetImport
from commerce_agent.domain.entities.catalogue.variant import Variant
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.infrastructure.documents.reader import IsolatedDocumentReader
from commerce_agent.infrastructure.persistence.catalogue.queries import SqlProductQueries
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from commerce_agent.infrastructure.sheets.files import SpreadsheetFiles
from shared.persistence.database import Database
from tests.support.commerce.catalogue import NOW, Shop


class Lists:
    """One shop and its lists."""

    def __init__(self, sheets: CatalogueSheets, tenant: Tenant) -> None:
        self.sheets = sheets
        self.tenant = tenant

    async def take(self, text: str, **how: Any) -> tuple[int, int, int, int]:
        report = await self.report(text, **how)
        return report.created, report.updated, report.unchanged, report.failed

    async def report(self, text: str, **how: Any) -> ImportReport:
        return await self.sheets.import_file(self.tenant.id, io.BytesIO(text.encode()), **how)

    async def written(
        self, form: SheetFormat = SheetFormat.CSV, *, with_cost: bool = False
    ) -> bytes:
        """The export; as CSV without its last column, the time."""
        parts = self.sheets.export_file(self.tenant.id, form, with_cost=with_cost)
        file = b"".join([part async for part in parts])
        return file if form is SheetFormat.XLSX else re.sub(rb",[^,\r]*\r\n", b"\r\n", file)

    async def undo(self) -> tuple[tuple[int, int, int], list[tuple[str, str, str]]]:
        report = await self.sheets.undo_import(self.tenant.id)
        skipped = [(each.sku or each.product, each.field, each.reason) for each in report.skipped]
        return (report.deleted, report.archived, report.restored), sorted(skipped)

    @asynccontextmanager
    async def editing(self, sku: str) -> AsyncIterator[tuple[Product, Variant]]:
        async with self.sheets.imports.uow(self.tenant.id) as uow:
            [product] = await uow.products.find_listed(skus=[sku], names=[], lock=True)
            yield product, next(each for each in product.variants if each.sku == sku)
            await uow.commit()


async def new_lists(sql_shop: Shop, database: Database) -> Lists:
    sheets = CatalogueSheets(
        SpreadsheetFiles(),
        SheetImport(sql_shop.uow, SqlUnitOfWork.joining),
        SqlProductQueries(database),
        lambda: NOW,
        IsolatedDocumentReader(),
    )
    return Lists(sheets, await sql_shop.a_tenant())
