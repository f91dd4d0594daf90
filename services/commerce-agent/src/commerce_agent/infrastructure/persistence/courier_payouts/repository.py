"""SQL storage for couriers' payouts, and the parcels that await one."""

from collections.abc import Collection, Sequence
from datetime import datetime
from typing import Any
from uuid import UUID

from sqlalchemy import RowMapping, Select, insert, select

from commerce_agent.domain.entities.payments.courier_payout import (
    CourierPayout,
    CourierPayoutNotFound,
    SettledParcel,
)
from commerce_agent.domain.services.payments.courier_payouts import CodParcel, CourierPosition
from commerce_agent.domain.value_objects.ids import CourierPayoutId, MoneyAccountId, OrderId
from commerce_agent.infrastructure.persistence.base.repository import TenantStore
from commerce_agent.infrastructure.persistence.courier_payouts.parcels import IS_HELD, read_parcels
from commerce_agent.infrastructure.persistence.courier_payouts.tables import courier_payouts
from commerce_agent.infrastructure.persistence.orders.tables import orders
from commerce_agent.infrastructure.persistence.reports.cash_totals import read_balances
from shared.kernel.money import Money
from shared.persistence.mapping import from_row, to_row

_AMOUNTS = ("amount", "fee", "kept_shipping", "left_over")


class SqlCourierPayoutRepository(TenantStore):
    """SQL implementation of `CourierPayoutRepository`."""

    async def get(self, payout_id: CourierPayoutId) -> CourierPayout:
        payout = await self._find(select(courier_payouts).filter_by(id=payout_id))
        if payout is None:
            raise CourierPayoutNotFound
        return payout

    async def find_by_entry(self, entry_id: UUID) -> CourierPayout | None:
        return await self._find(select(courier_payouts).filter_by(entry_id=entry_id))

    async def add(self, payout: CourierPayout) -> None:
        parcels = [
            {"order_id": str(each.order_id), "number": each.number, "amount": each.amount.amount}
            for each in payout.parcels
        ]
        row = to_row(
            payout,
            courier_payouts,
            currency=payout.amount.currency,
            parcels=parcels,
            **{name: getattr(payout, name).amount for name in _AMOUNTS},
        )
        keys = {"tenant_id": self._tenant_id, "id": payout.id}
        await self._connection.execute(insert(courier_payouts).values(keys | row))

    async def mark_reversed(self, payout_id: CourierPayoutId, *, actor: str, at: datetime) -> None:
        await self._update_rows(
            courier_payouts, {"id": payout_id}, reversed_at=at, reversed_by=actor
        )

    async def parcels(self) -> Sequence[CodParcel]:
        return await read_parcels(self._connection, self._tenant_id)

    async def lock_parcels(self, also: Collection[OrderId]) -> None:
        own = select(orders.c.id).filter_by(tenant_id=self._tenant_id)
        query = own.where(IS_HELD | orders.c.id.in_(also)).order_by(orders.c.id)
        await self._connection.execute(query.with_for_update())

    async def position(self, courier_id: MoneyAccountId) -> CourierPosition:
        parcels = await self._held_by(courier_id)
        while True:  # a delivery can commit between the two reads
            balances = await read_balances(self._connection, self._tenant_id)
            afterwards = await self._held_by(courier_id)
            if afterwards == parcels:
                return CourierPosition(parcels, balances.of(courier_id).balance.amount)
            parcels = afterwards

    async def _held_by(self, courier_id: MoneyAccountId) -> list[CodParcel]:
        is_theirs = IS_HELD & (orders.c.courier_account_id == courier_id)
        return await read_parcels(self._connection, self._tenant_id, is_theirs)

    async def _find(self, query: Select[Any]) -> CourierPayout | None:
        rows = await self._connection.execute(query.filter_by(tenant_id=self._tenant_id))
        return next(map(to_payout, rows.mappings()), None)


def to_payout(row: RowMapping) -> CourierPayout:
    currency = row["currency"]
    parcels = tuple(
        SettledParcel(
            order_id=OrderId(UUID(parcel["order_id"])),
            number=parcel["number"],
            amount=Money(parcel["amount"], currency),
        )
        for parcel in row["parcels"]
    )
    return from_row(
        CourierPayout,
        row,
        parcels=parcels,
        **{name: Money(row[name], currency) for name in _AMOUNTS},
    )
