"""Finds the account from which a bank line's money provably came, or to which it went."""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from decimal import Decimal
from typing import Final

from commerce_agent.domain.entities.bank_line import BankLine
from commerce_agent.domain.entities.money_account import AccountKind, MoneyAccount
from commerce_agent.domain.value_objects.ids import MoneyAccountId

_SETTLEMENT: Final = re.compile(r"\bQR ?: ?(\d{1,13}(?:\.\d\d)?) ?DDR ?: ?(\d{1,13}(?:\.\d\d)?)")
"""BCA prints a QRIS settlement's gross amount and its fee."""


@dataclass(frozen=True, slots=True)
class SuggestedMove:
    account: MoneyAccount
    fee: int = 0


def qris_fee(line: BankLine) -> int | None:
    """Return the fee of a QRIS settlement, if the printed gross and fee make the line's amount.

    The fee takes the rounding of sen, so that the QRIS account loses exactly the gross.
    """
    printed = _SETTLEMENT.search(line.text.upper())
    if printed is None or not line.is_credit:
        return None
    gross = Decimal(printed[1])
    is_proved = gross - Decimal(printed[2]) == line.amount
    return max(round(gross) - line.whole_amount, 0) if is_proved else None


def suggest_move(
    line: BankLine, balances: Mapping[MoneyAccount, int], counterpart: MoneyAccountId | None
) -> SuggestedMove | None:
    """Suggest a QRIS settlement, an own transfer, or the payout of all that somebody holds.

    ``counterpart`` is the account that has a line of the opposite amount.
    """
    fee = qris_fee(line)
    for account in balances:
        if fee is not None and account.kind is AccountKind.QRIS:
            return SuggestedMove(account, fee)
        if fee is None and account.id == counterpart:
            return SuggestedMove(account)

    holders = [
        account
        for account, held in balances.items()
        if account.pays_out and held == line.whole_amount
    ]
    return SuggestedMove(holders[0]) if line.is_credit and len(holders) == 1 else None
