"""Takes back the last catalogue import, and keeps the sales and edits made since."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import datetime
from uuid import UUID

from commerce_agent.application.services.imports.runner import MAX_REPORTED_ERRORS, ROWS_PER_BATCH
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.services.imports.changes import Reversal, Skipped, SkipReason
from commerce_agent.domain.value_objects.catalogue.stock import MovementKind, StockCause
from shared.kernel.errors import Conflict


class NothingToUndo(Conflict):
    code = "nothing_to_undo"
    message = "There is no import to undo. Only the last import can be undone, and only once."


@dataclass(slots=True)
class UndoReport:
    """The result of an undo. Like an import's report, it counts variants."""

    deleted: int = 0
    archived: int = 0
    restored: int = 0
    skipped_count: int = 0
    skipped: list[Skipped] = field(default_factory=list)
    """The first `MAX_REPORTED_ERRORS`."""

    def skip(self, skipped: Sequence[Skipped]) -> None:
        self.skipped_count += len(skipped)
        self.skipped += skipped[: MAX_REPORTED_ERRORS - len(self.skipped)]


async def undo_batch(uow: UnitOfWork, import_id: UUID, report: UndoReport, at: datetime) -> bool:
    """Undo the import for some of its products, without committing. False if none are left."""
    ids = await uow.import_changes.products(import_id, ROWS_PER_BATCH)
    if not ids:
        return False
    products = {each.id: each for each in await uow.products.find_many(ids, lock=True)}
    counted = await uow.import_changes.counted_since(import_id, ids)
    created: list[Reversal] = []
    changed: list[Reversal] = []
    for change in await uow.import_changes.take(import_id, ids):
        is_new = change.created(change.product_id)
        if product := products.get(change.product_id):
            (created if is_new else changed).append(Reversal(product, change, counted))
        elif not is_new:
            report.skip([Skipped(change.name, SkipReason.DELETED)])
    uow.products.explain_stock(StockCause(MovementKind.IMPORTED))
    await _remove_products(uow, created, report, at)
    await _remove_variants(uow, changed, report, at)
    report.restored += sum(reversal.restore(at=at) for reversal in changed)
    for reversal in (*created, *changed):
        report.skip(reversal.skipped)
    return True


async def _remove_products(
    uow: UnitOfWork, reversals: list[Reversal], report: UndoReport, at: datetime
) -> None:
    unedited = [each for each in reversals if each.removable()]
    deleted = await uow.products.delete_unused([each.product for each in unedited], at=at)
    for reversal in unedited:
        if reversal.product in deleted:
            report.deleted += len(reversal.product.variants)
        else:
            reversal.product.retire(at=at)
            reversal.skip(SkipReason.IN_USE)
            report.archived += len(reversal.product.variants)


async def _remove_variants(
    uow: UnitOfWork, reversals: list[Reversal], report: UndoReport, at: datetime
) -> None:
    for reversal in reversals:
        product = reversal.product
        added = reversal.removable()
        ordered = await uow.products.ordered_variants(product) if added else frozenset()
        for variant in sorted(added, key=lambda variant: variant.pack is None):
            if variant.id in ordered or product.packs_of(variant) or len(product.variants) == 1:
                product.change_variant(variant.id, active=False, at=at)
                reversal.skip(SkipReason.IN_USE, variant.sku)
                report.archived += 1
            else:
                product.replace_variants(added=(), removed=[variant.id], at=at)
                report.deleted += 1
