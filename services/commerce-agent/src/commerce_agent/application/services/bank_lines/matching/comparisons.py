"""Compares the books with the bank, and offers an opening balance, matches and moves."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from uuid import UUID

from commerce_agent.application.ports.cash_book import Balances
from commerce_agent.application.queries.bank_comparisons import BankComparisonQueries
from commerce_agent.application.queries.supplier_debts import SupplierDebtQueries
from commerce_agent.application.services.bank_lines.matching.service import BankLineService
from commerce_agent.application.services.money_accounts.service import MoneyAccountService
from commerce_agent.domain.entities.activity.accounts import OpeningBalanceTaken
from commerce_agent.domain.entities.bank_line import BankLine
from commerce_agent.domain.entities.money_account import AccountKind
from commerce_agent.domain.entities.supplier_debt import SupplierDebt
from commerce_agent.domain.services.bank_lines.actions import LineAction, first_action
from commerce_agent.domain.services.bank_lines.candidates import Candidate
from commerce_agent.domain.services.bank_lines.moves import SuggestedMove, suggest_move
from commerce_agent.domain.value_objects.ids import MoneyAccountId
from shared.kernel.errors import Conflict
from shared.kernel.ids import TenantId
from shared.kernel.money import Money


class NoBankBalance(Conflict):
    code = "no_bank_balance"
    message = "The bank has given no balance for this account. Upload a statement that has one."


@dataclass(frozen=True, slots=True)
class BankComparisonService:
    queries: BankComparisonQueries
    accounts: MoneyAccountService
    supplier_debts: SupplierDebtQueries

    async def take_opening_balance(self, tenant_id: TenantId, account_id: MoneyAccountId) -> None:
        """Set the opening balance that leaves no remainder. A repeat changes nothing.

        Raises `MoneyAccountNotFound`, `NoBankBalance`.
        """
        [comparison] = (await self.queries.compare(tenant_id, account_id)).accounts
        if comparison.days is None or comparison.bank_balance is None:
            raise NoBankBalance
        if comparison.proposed_opening_balance is not None:
            opening = Money(comparison.proposed_opening_balance, comparison.currency)
            await self.accounts.set_opening_balance(
                tenant_id,
                account_id,
                opening,
                day=comparison.days.first_day,
                kind=OpeningBalanceTaken,
            )

    async def suggest_moves(
        self, tenant_id: TenantId, lines: Sequence[BankLine], balances: Balances
    ) -> dict[UUID, SuggestedMove | None]:
        """Return, for each unexplained line, the move that it provably is."""
        unexplained = [line for line in lines if not line.is_explained]
        opposite = await self.queries.counterparts(tenant_id, [line.id for line in unexplained])
        held = {each.account: each.balance.amount for each in balances.accounts}
        return {line.id: suggest_move(line, held, opposite.get(line.id)) for line in unexplained}


@dataclass(frozen=True, slots=True, kw_only=True)
class Offers:
    """The possible matches of bank lines, by line id."""

    candidates: Mapping[UUID, Sequence[Candidate]]
    moves: Mapping[UUID, SuggestedMove | None]
    couriers_hold_money: bool
    """Also while parcels are on the road: a payout can be the first news of their delivery."""
    supplier_debts: Sequence[SupplierDebt]

    def debts_paid_by(self, line: BankLine) -> list[SupplierDebt]:
        """Return the debts to suppliers that have the amount of a debit."""
        return [debt for debt in self.supplier_debts if debt.fits(-line.whole_amount)]

    def first_action(self, line: BankLine) -> LineAction:
        action = first_action(
            line,
            self.candidates[line.id],
            self.moves.get(line.id),
            couriers_hold_money=self.couriers_hold_money,
        )
        may_pay_debt = action is LineAction.PRIVATE and self.debts_paid_by(line)
        return LineAction.SUPPLIER if may_pay_debt else action


async def find_offers(
    service: BankLineService,
    comparisons: BankComparisonService,
    tenant_id: TenantId,
    lines: Sequence[BankLine],
    balances: Balances,
) -> Offers:
    couriers = (held for held in balances.accounts if held.account.kind is AccountKind.COURIER)
    is_held = any(held.balance.amount > 0 for held in couriers)
    return Offers(
        candidates=await service.candidates(tenant_id, lines),
        moves=await comparisons.suggest_moves(tenant_id, lines, balances),
        supplier_debts=await comparisons.supplier_debts.owed(tenant_id),
        couriers_hold_money=is_held or await comparisons.queries.has_parcels_on_the_road(tenant_id),
    )
