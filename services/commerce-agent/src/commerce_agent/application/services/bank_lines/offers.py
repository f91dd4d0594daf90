"""Gathers what staff are offered for bank lines."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from uuid import UUID

from commerce_agent.application.ports.cash_book import Balances
from commerce_agent.application.services.bank_lines.comparisons import BankComparisonService
from commerce_agent.application.services.bank_lines.service import BankLineService
from commerce_agent.domain.entities.bank_line import BankLine
from commerce_agent.domain.entities.money_account import AccountKind
from commerce_agent.domain.services.bank_lines.actions import LineAction, first_action
from commerce_agent.domain.services.bank_lines.candidates import Candidate
from commerce_agent.domain.services.bank_lines.moves import SuggestedMove
from shared.kernel.ids import TenantId


@dataclass(frozen=True, slots=True, kw_only=True)
class Offers:
    """The possible matches of bank lines, by line id."""

    candidates: Mapping[UUID, Sequence[Candidate]]
    moves: Mapping[UUID, SuggestedMove | None]
    couriers_hold_money: bool
    """Also while parcels are on the road: a payout can be the first news of their delivery."""

    def first_action(self, line: BankLine) -> LineAction:
        return first_action(
            line,
            self.candidates[line.id],
            self.moves.get(line.id),
            couriers_hold_money=self.couriers_hold_money,
        )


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
        couriers_hold_money=is_held or await comparisons.queries.has_parcels_on_the_road(tenant_id),
    )
