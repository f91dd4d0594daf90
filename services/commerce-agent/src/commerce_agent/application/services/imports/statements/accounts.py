"""Decide which of the shop's bank accounts a statement is of."""

import re
from collections.abc import Sequence
from decimal import ROUND_HALF_UP, Context, Decimal
from typing import Final

from commerce_agent.application.services.imports.statements.errors import (
    AccountRequired,
    OtherAccount,
)
from commerce_agent.domain.entities.money_account import MoneyAccount
from shared.kernel.errors import Detail

_BANK_NAMES: Final = {
    "bca": r"bca\b|central asia",
    "mandiri": r"mandiri|livin",
    "bri": r"\bbri(?:mo)?\b|rakyat indonesia",
    "bni": r"\bbni(?:46)?\b|negara indonesia",
}
"""By a statement's layout: the names that owners give its bank."""


def choose_account(
    accounts: Sequence[MoneyAccount], *, layout: str, number: str, chosen_number: str
) -> MoneyAccount:
    """Return the account that the file's ``number`` and the owner's choice agree on.

    Raises:
        OtherAccount: the file is of none of the accounts, or not of the chosen one.
        AccountRequired: the file does not settle it, and none is chosen.
    """
    chosen = _find_chosen(accounts, chosen_number) if chosen_number else None
    if number:
        fitting = [account for account in accounts if is_same_number(account.number, number)]
        if not fitting:
            raise OtherAccount(
                Detail(
                    "This statement is of the account %(number)s, which is not one of the shop's."
                    " Add that account first, or choose another file.",
                    number=number,
                ),
                account_number=number,
            )
        if chosen and chosen not in fitting:
            detail = Detail(
                "This statement is of the account %(number)s, not of %(account)s.",
                number=number,
                account=chosen.name,
            )
            raise OtherAccount(detail, account_number=number)
    elif chosen and layout in _BANK_NAMES and _bank_of(chosen) not in (layout, None):
        raise OtherAccount(
            Detail(
                "This is a statement from %(bank)s, not of %(account)s.",
                bank=layout.upper(),
                account=chosen.name,
            )
        )
    else:
        bank = layout if layout in _BANK_NAMES else None
        fitting = list(accounts) if [_bank_of(account) for account in accounts] == [bank] else []
    if chosen:
        return chosen
    if len(fitting) != 1:
        raise AccountRequired
    return fitting[0]


def _find_chosen(accounts: Sequence[MoneyAccount], number: str) -> MoneyAccount:
    digits = re.sub(r"[\s.-]", "", number).lstrip("0")
    for account in accounts:
        if account.number.lstrip("0") == digits:
            return account
    raise AccountRequired(Detail("The shop has no bank account %(number)s.", number=number))


def is_same_number(number: str, written: str) -> bool:
    """Compare with a number that Excel has stripped of zeros or rounded, or the bank has masked."""
    if "*" in written:
        start = written.partition("*")[0]
        end = written.rpartition("*")[2]
        return number.startswith(start) and number.endswith(end)
    if "E" in written:
        rounded = Decimal(written)
        shown = Context(prec=len(rounded.as_tuple().digits), rounding=ROUND_HALF_UP)
        return shown.create_decimal(number) == rounded
    return number.lstrip("0") == written.lstrip("0")


def _bank_of(account: MoneyAccount) -> str | None:
    name = account.name.lower()
    return next((bank for bank, names in _BANK_NAMES.items() if re.search(names, name)), None)
