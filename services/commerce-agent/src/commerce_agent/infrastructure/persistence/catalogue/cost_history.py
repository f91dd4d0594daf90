"""Replays a variant's history, and corrects its cost and those of its sales and losses.

Movements that were undone are left out with those that undid them. A movement that explains a count
is a part of that count, and a sale that was recorded late has the place of its own time.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import datetime
from typing import Any, Final, NamedTuple
from uuid import UUID

from sqlalchemy import ColumnElement, Row, Table, delete, func, select, tuple_
from sqlalchemy.ext.asyncio import AsyncConnection

from commerce_agent.domain.services.catalogue.cost_replay import CostReplay, Entry, EntryKind, Loss
from commerce_agent.domain.value_objects.catalogue.stock import MovementKind
from commerce_agent.domain.value_objects.ids import OrderId, VariantId
from commerce_agent.infrastructure.persistence.base.bulk import insert_many
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.catalogue.cost_changes import CostSource
from commerce_agent.infrastructure.persistence.catalogue.movements import SETS_COUNT
from commerce_agent.infrastructure.persistence.catalogue.stock_losses import (
    correct_loss,
    read_losses,
)
from commerce_agent.infrastructure.persistence.orders.costs import correct_cost, read_costs
from commerce_agent.infrastructure.persistence.orders.tables import MOVEMENT, stock_movements
from commerce_agent.infrastructure.persistence.reports.tables import stock_losses
from commerce_agent.infrastructure.persistence.tables import cost_changes, variants
from shared.kernel.ids import TenantId

_TAKES: Final = (MovementKind.RESERVED, MovementKind.MADE_TO_ORDER)


class Place(NamedTuple):
    """A place in a variant's history. Without an id, it is before all entries of that moment."""

    at: datetime
    id: UUID = UUID(int=0)


class CostHistory(TenantStore):
    """A part of `SqlStock`, which locks a variant before it is replayed."""

    def __init__(self, connection: AsyncConnection, tenant_id: TenantId) -> None:
        super().__init__(connection, tenant_id)
        self._to_replay: dict[VariantId, Place] = {}
        self._revised: dict[VariantId, Place] = {}
        self._new_orders: set[OrderId] = set()
        self._undone_costs: set[UUID] = set()

    def replay_later(self, variant_id: VariantId, since: Place) -> None:
        """Work out all costs again from a place on, once the orders are written."""
        self._to_replay[variant_id] = min(since, self._to_replay.get(variant_id, since))

    def add_late_sale(self, variant_id: VariantId, order_id: OrderId, sold_at: datetime) -> None:
        """Give an order that is being placed the cost of its own time."""
        self.revise_units(variant_id, Place(sold_at))
        self._new_orders.add(order_id)

    def revise_units(self, variant_id: VariantId, since: Place) -> None:
        """Replay from a place at which the stock was different, if its cost has changed since."""
        self._revised[variant_id] = min(since, self._revised.get(variant_id, since))

    async def undo_cost(self, variant_id: VariantId, change_id: UUID) -> None:
        query = select(cost_changes.c.created_at).filter_by(
            tenant_id=self._tenant_id, variant_id=variant_id, id=change_id
        )
        if at := await self._connection.scalar(query):
            self._undone_costs.add(change_id)
            self.replay_later(variant_id, Place(at, change_id))

    async def flush(self) -> None:
        for variant_id, since in self._revised.items():
            if await self._cost_changes(variant_id, since):
                self.replay_later(variant_id, since)
        for variant_id, since in self._to_replay.items():
            await self._replay(variant_id, since)
        self._revised.clear()
        self._to_replay.clear()

    async def _replay(self, variant_id: VariantId, since: Place) -> None:
        since = await self._start(variant_id, since)
        rows = await self._movements(variant_id, since)
        changes = await self._cost_changes(variant_id, since)
        losses = await read_losses(self._connection, self._tenant_id, variant_id)
        query = select(*variants.c["sku", "cost", "on_hand", "reserved", "steps_per_unit"])
        query = query.where(variants.c.tenant_id == self._tenant_id, variants.c.id == variant_id)
        variant = (await self._connection.execute(query)).one()
        order_ids = {row.order_id for row in rows if row.order_id}
        booked = await read_costs(self._connection, self._tenant_id, order_ids, variant.sku)

        recorded_at = {key: loss.recorded_at for key, loss in losses.items() if loss.total.units}
        entries = [e for e in _entries(rows, recorded_at) if Place(e.at, e.id) >= since]
        entries += [
            Entry(kind=EntryKind.COST_SET, at=row.created_at, id=row.id, cost=row.new_cost)
            for row in changes
            if row.source == CostSource.SET and row.id not in self._undone_costs
        ]
        counts = {row.id: row.created_at for row in rows if row.sets_count}
        earlier = [loss.total for count_id, loss in losses.items() if count_id not in counts]
        replay = CostReplay(
            steps=variant.steps_per_unit,
            available=variant.on_hand - variant.reserved - sum(entry.moved for entry in entries),
            cost=changes[0].old_cost if changes else variant.cost,
            still_lost=Loss(sum(e.units for e in earlier), sum(e.cost for e in earlier)),
            holder_costs=dict(booked.items()),
        )
        replay.play(entries)

        await self._save(variant_id, since, replay)
        for order_id in sorted(booked):
            if (cost := replay.holder_costs[order_id]) != booked[order_id]:
                is_new = order_id in self._new_orders
                key = (self._tenant_id, order_id, variant.sku)
                await correct_cost(self._connection, *key, cost, is_new=is_new)
        for count_id, counted_at in counts.items():
            had = losses[count_id].total if count_id in losses else Loss()
            change = replay.losses.get(count_id, Loss()).minus(had)
            await correct_loss(
                self._connection, self._tenant_id, variant_id, count_id, counted_at, change
            )

    async def _start(self, variant_id: VariantId, since: Place) -> Place:
        """Go back to the counts of later losses, and to where later orders first got their cost."""
        first_counted = select(func.min(stock_losses.c.counted_at)).where(
            stock_losses.c.tenant_id == self._tenant_id,
            stock_losses.c.variant_id == variant_id,
            stock_losses.c.created_at >= since.at,
        )
        if (at := await self._connection.scalar(first_counted)) and at < since.at:
            since = Place(at)

        while (at := await self._first_reserved(variant_id, since)) and at < since.at:
            since = Place(at)

        opening = select(cost_changes.c.created_at).where(
            *self._since(cost_changes, variant_id, since),
            cost_changes.c.source == CostSource.OPENING,
        )
        opened_at = await self._connection.scalar(opening)
        return Place(opened_at) if opened_at else since

    async def _first_reserved(self, variant_id: VariantId, since: Place) -> datetime | None:
        """Return when the orders that take units since, or the exchanges that free some, began."""
        later = self._since(stock_movements, variant_id, since)
        taking = select(MOVEMENT.order_id).where(*later, MOVEMENT.kind.in_(_TAKES))
        freeing = select(MOVEMENT.order_id, MOVEMENT.return_id).where(*later, MOVEMENT.reserved < 0)
        moves = stock_movements.alias("own").c
        of_variant = (moves.tenant_id == self._tenant_id, moves.variant_id == variant_id)
        first = select(func.min(func.coalesce(moves.sold_at, moves.created_at))).where(*of_variant)
        query = select(
            func.least(
                first.where(moves.order_id.in_(taking)).scalar_subquery(),
                first.where(tuple_(moves.order_id, moves.return_id).in_(freeing)).scalar_subquery(),
            )
        )
        at: datetime | None = await self._connection.scalar(query)
        return at

    async def _movements(self, variant_id: VariantId, since: Place) -> Sequence[Row[Any]]:
        query = select(*MOVEMENT, SETS_COUNT.label("sets_count"))
        query = query.where(*self._since(stock_movements, variant_id, since))
        return list(await self._connection.execute(query))

    async def _cost_changes(self, variant_id: VariantId, since: Place) -> Sequence[Row[Any]]:
        query = select(cost_changes).where(*self._since(cost_changes, variant_id, since))
        query = query.order_by(cost_changes.c.created_at, cost_changes.c.id)
        return (await self._connection.execute(query)).all()

    async def _save(self, variant_id: VariantId, since: Place, replay: CostReplay) -> None:
        outdated = delete(cost_changes).where(
            *self._since(cost_changes, variant_id, since),
            cost_changes.c.source != CostSource.OPENING,
        )
        await self._connection.execute(outdated)
        rows = [
            {
                "tenant_id": self._tenant_id,
                "variant_id": variant_id,
                "created_at": entry.at,
                "id": entry.id,
                "source": _source(entry),
                "old_cost": before,
                "new_cost": after,
            }
            for entry, before, after in replay.changes
        ]
        await insert_many(self._connection, cost_changes, rows)
        await self._update_rows(variants, {"id": variant_id}, cost=replay.cost)

    def _since(
        self, table: Table, variant_id: VariantId, since: Place
    ) -> list[ColumnElement[bool]]:
        return [
            table.c.tenant_id == self._tenant_id,
            table.c.variant_id == variant_id,
            tuple_(table.c.created_at, table.c.id) >= tuple(since),
        ]


def _entries(rows: Sequence[Row[Any]], loss_recorded_at: dict[UUID, datetime]) -> Iterator[Entry]:
    undone = {movement_id for row in rows for movement_id in row.undoes or ()}
    units = {row.id: row.on_hand - row.reserved for row in rows}
    for row in rows:
        if row.explains in units:
            units[row.explains] += row.on_hand

    for row in rows:
        if row.explains or row.undoes or row.id in undone or row.kind == MovementKind.CONSUMED:
            continue
        entry = Entry(
            kind=_kind(row),
            at=row.sold_at or row.created_at,
            id=row.id,
            units=units[row.id],
            cost=row.cost,
            holder=row.return_id if row.return_id and row.reserved else row.order_id,
            kept=row.kept,
        )
        yield entry
        if row.sold_at:  # if no cost was known at its time, it takes that of its recording
            yield replace(entry, at=row.created_at, units=0, kept=0)
        if row.is_stocktake:
            yield replace(entry, kind=EntryKind.LOSS)
        elif row.sets_count and row.id in loss_recorded_at:
            yield replace(entry, kind=EntryKind.LOSS, at=loss_recorded_at[row.id])


def _source(entry: Entry) -> CostSource:
    return CostSource.SET if entry.kind is EntryKind.COST_SET else CostSource.AVERAGE


def _kind(row: Row[Any]) -> EntryKind:
    if row.order_id:
        return EntryKind.TAKEN if row.kind in _TAKES else EntryKind.GIVEN_BACK
    if row.kind == MovementKind.RECEIVED:
        return EntryKind.DELIVERY
    return EntryKind.COUNT if row.sets_count else EntryKind.ADJUSTMENT
