"""The one form for a courier's money, which orders, bank lines and the list of debts open."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import Annotated, Final
from uuid import UUID

from fastapi import Depends, Query, Response

from commerce_agent.application.queries.bank_line_queries import BankLineFilter
from commerce_agent.domain.entities.bank_line import BankLine, LineOrigin
from commerce_agent.domain.entities.money_account import AccountKind
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.payments.courier_payouts import CodParcel
from commerce_agent.domain.value_objects.ids import MoneyAccountId, OrderId
from commerce_agent.domain.value_objects.pricing import MAX_AMOUNT
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.view import CurrentView
from shared.kernel import limits
from shared.kernel.money import Money

_MAX_OPEN_PAYOUTS: Final = 100


@dataclass(frozen=True)
class PayoutPrefill:
    """Renders the form with the values that the address gives."""

    view: CurrentView
    amount: Annotated[int, Query(ge=0, le=MAX_AMOUNT)] = 0
    courier: MoneyAccountId | None = None
    account: MoneyAccountId | None = None
    order: Annotated[tuple[OrderId, ...], Query(max_length=limits.PAID_ORDERS)] = ()
    day: date | None = None
    line: UUID | None = None

    async def render_for(self, order: Order) -> Response:
        """Fill the form in for one parcel. Without a tracking number, a driver brings cash."""
        tenant_id = self.view.tenant_id
        amount = order.courier_holds or order.outstanding.amount
        for courier in await self.view.services.receivables.couriers(tenant_id):
            if courier.account_id == order.courier_account_id and courier.paid_ahead.amount:
                amount = 0  # only staff know how much of it is new

        accounts = await self.view.services.money_accounts.accounts(tenant_id)
        drawers = (account.id for account in accounts if account.kind is AccountKind.CASH)
        account_id = None if order.tracking else next(drawers, None)
        filled = replace(self, amount=amount, account=account_id, order=(order.id,))
        return await filled.render(opened_from=order)

    async def render(self, opened_from: Order | None = None) -> Response:
        tenant_id = self.view.tenant_id
        currency = self.view.shop.currency
        accounts = await self.view.services.money_accounts.accounts(tenant_id)
        parcels = await self.view.services.courier_payout_queries.parcels(tenant_id)
        if self.courier is not None:
            parcels = [p for p in parcels if p.courier_account_id in (self.courier, None)]
        line = await self._bank_line()
        earlier = await self._earlier_payout(line, parcels) if line else None
        return self.view.fragment(
            "console/money/new_payout.html",
            chosen=self,
            amount=Money(self.amount, currency) if self.amount else None,
            line=line,
            may_be_recorded=await self._may_be_recorded(line),
            earlier=earlier,
            earlier_may_be_recorded=await self._may_be_recorded(earlier),
            opened_from=opened_from,
            couriers=await self.view.services.receivables.couriers(tenant_id),
            accounts=[each for each in accounts if each.takes_payouts],
            has_bookings=any(account.is_prepaid for account in accounts),
            parcels=parcels,
            max_parcels=limits.PAID_ORDERS,
            currency=currency,
        )

    async def _bank_line(self) -> BankLine | None:
        if self.line is None:
            return None
        self.view.require(Scope.BANK_READ)
        line = await self.view.services.bank_lines.get(self.view.tenant_id, self.line)
        line.require_unexplained()
        return line

    async def _earlier_payout(
        self, line: BankLine, parcels: Sequence[CodParcel]
    ) -> BankLine | None:
        """Find an older payout that is not booked, whose parcels this one would settle."""
        collected = [parcel.collected_at for parcel in parcels if parcel.collected_at]
        if self.order or not collected:
            return None
        which = BankLineFilter(
            origin=LineOrigin.PAYOUT,
            is_explained=False,
            is_private=False,
            first_day=min(collected).date(),
        )
        found = await self.view.services.bank_line_queries.list(
            self.view.tenant_id, which, limit=_MAX_OPEN_PAYOUTS
        )
        oldest = min([line, *found.data], key=lambda each: (each.paid_at, each.id))
        return None if oldest.id == line.id else oldest

    async def _may_be_recorded(self, line: BankLine | None) -> bool:
        if line is None:
            return False
        found = await self.view.services.bank_lines.candidates(self.view.tenant_id, [line])
        return any(candidate.entries and candidate.is_likely for candidate in found[line.id])


PayoutDialog = Annotated[PayoutPrefill, Depends()]
