"""Import and export of customers as a spreadsheet."""

from collections.abc import AsyncIterator, Callable
from dataclasses import dataclass
from functools import partial
from typing import BinaryIO, Final

from commerce_agent.application.ports.imports.sheets import (
    RowBatches,
    SheetFiles,
    SheetFormat,
    Value,
)
from commerce_agent.application.queries.customer_queries import (
    CustomerFilter,
    CustomerQueries,
    CustomerRow,
)
from commerce_agent.application.queries.page import all_pages
from commerce_agent.application.services.imports.customer_writer import CustomerWriter
from commerce_agent.application.services.imports.fields import CUSTOMER_FIELDS
from commerce_agent.application.services.imports.options import (
    ImportOptions,
    ListKind,
    ParseRequest,
)
from commerce_agent.application.services.imports.runner import ImportReport, SheetImport
from commerce_agent.domain.services.text.money_format import in_major_units
from shared.kernel.clock import Clock
from shared.kernel.ids import TenantId

_COLUMNS: Final = tuple(field.name for field in CUSTOMER_FIELDS)
_EXPORT_ONLY_COLUMNS: Final = (
    "total_orders",
    "total_spent",
    "vip",
    "blocked",
    "marketing_consent_source",
    "marketing_consent_at",
)
"""Columns that are exported but never imported: orders and staff determine them."""


@dataclass(frozen=True, slots=True)
class CustomerSheets:
    """Imports and exports a tenant's customers."""

    files: SheetFiles
    imports: SheetImport
    customers: CustomerQueries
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
        """Import a contact list. See `CustomerWriter` for how rows are applied.

        Raises as `SheetFiles.parse` does, before anything is changed.
        """
        request = ParseRequest(ListKind.CUSTOMERS, options or ImportOptions())
        at = self.now()
        async with self.files.parse(file, request) as sheet:
            report = await self.imports.run(
                tenant_id,
                sheet,
                lambda: CustomerWriter(tenant_id, at),
                dry_run=dry_run,
                all_or_nothing=all_or_nothing,
                show=show,
            )
        report.describe(sheet.report)
        return report

    def export_file(self, tenant_id: TenantId, form: SheetFormat) -> AsyncIterator[bytes]:
        """Export all customers, newest first, in a form that `import_file` can import."""
        return self.files.write(form, (*_COLUMNS, *_EXPORT_ONLY_COLUMNS), self._pages(tenant_id))

    async def _pages(self, tenant_id: TenantId) -> RowBatches:
        read = partial(self.customers.list, tenant_id, CustomerFilter(include_tests=False))
        async for customers in all_pages(read):
            yield [
                [*(getattr(row, name) for name in _COLUMNS), *_export_only_values(row)]
                for row in customers
            ]


def _export_only_values(row: CustomerRow) -> tuple[Value, ...]:
    consent = row.marketing_consent
    return (
        row.total_orders,
        in_major_units(row.total_spent),
        row.is_vip,
        row.blocked,
        consent.source.value if consent else None,
        consent.given_at.isoformat(timespec="seconds") if consent else None,
    )
