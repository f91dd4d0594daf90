"""Recognises credits that are no customer's transfer, by the marks that banks print.

A payer writes a part of the text. A mark therefore only ever keeps a line from matching.
"""

import re
from collections.abc import Sequence
from typing import Final

from commerce_agent.domain.entities.bank_line import LineOrigin
from commerce_agent.domain.value_objects.payment_settings import BankAccount

_MARKS: Final = {
    LineOrigin.QRIS: re.compile(r"\bQRIS|\b(MID|QR|DDR|MDR) ?:"),
    LineOrigin.PAYOUT: re.compile(
        r"^KR OTOMATIS|\b(SETTLEMENT|DISBURSEMENT|PAYOUT|PENCAIRAN|REMITTANCE|COD"
        r"|BITESHIP|MIDTRANS|XENDIT|MENGANTAR|CLODEO)\b"
    ),
}
_ANY_MARK: Final = re.compile("|".join(mark.pattern for mark in _MARKS.values()))
_CLEARING: Final = re.compile(r"^KR OTOMATIS (?=(TANGGAL ?:\S+ )?(LLG|RTGS|SKN)\b)")
"""BCA begins anybody's transfer through the clearing like a settlement."""
_TRANSFER: Final = re.compile(
    r"\b(TRSF|TRF|TRANSFER|BI-? ?FAST|SWITCHING|NBMB|LLG|RTGS|SKN|SETORAN)\b"
)
"""The banks' prefixes of lines that can carry a payer's remark."""
_FROM_COMPANY: Final = re.compile(
    r"\b(PT|BITESHIP|MIDTRANS|XENDIT|CLODEO)\b|\bMENGANTAR$|\b(MID|QR|DDR|MDR) ?: ?\d"
    rf"|\b(DARI|DR|FROM|NBMB) [\d ]*({_ANY_MARK.pattern})"
    rf"|({_ANY_MARK.pattern}) ({_ANY_MARK.pattern})"
)
"""A company's name, a settlement's field, a mark in the sender's place, or two marks in a row."""
_ENDS_WITH_SENDER: Final = re.compile(r"^TRSF E-BANKING CR .*\d\.00(?!\d)")
"""BCA's statement prints the amount, the remark and the sender, in this order."""


def origin_of(text: str, own_accounts: Sequence[BankAccount]) -> LineOrigin | None:
    """Return what a credit's text marks it as, or ``None`` if it may be a customer's transfer."""
    text = text.upper()
    for origin, mark in _MARKS.items():
        if mark.search(text):
            return origin
    if any(_is_sender(account, text) or _is_last(account, text) for account in own_accounts):
        return LineOrigin.OWN_TRANSFER
    return None


def is_marked_by_bank(text: str, own_accounts: Sequence[BankAccount]) -> bool:
    """Check for a mark that stands where a customer's remark cannot have put it."""
    text = _CLEARING.sub("", text.upper())
    if any(_is_certain_sender(account, text) for account in own_accounts):
        return True
    mark = _ANY_MARK.search(text)
    if mark is None:
        return False
    is_in_transfer = _TRANSFER.search(text, endpos=mark.start()) is not None
    return not is_in_transfer or _FROM_COMPANY.search(text) is not None


def names_provider(text: str) -> bool:
    """Check whether a payout is a payment provider's, and so no courier's."""
    return re.search(r"\b(MIDTRANS|XENDIT)\b", text.upper()) is not None


def _is_certain_sender(account: BankAccount, text: str) -> bool:
    is_only_name = re.search(rf"(^|\bCR |{_TRANSFER.pattern} ){_party(account)}$", text)
    if is_only_name or _is_sender(account, text):
        return True
    return _is_last(account, text) and _ENDS_WITH_SENDER.search(text) is not None


def _is_sender(account: BankAccount, text: str) -> bool:
    """Check for the account in the sender's place. BRI prints both parties."""
    after_mark = rf"(?:\b(?:DARI|DR|FROM|NBMB) |\d ?){_party(account)}(?:$| TO | KE | \d)"
    return re.search(after_mark, text) is not None


def _is_last(account: BankAccount, text: str) -> bool:
    """Check for the account at the end. A single word there may be a part of a customer's name."""
    at_end = rf"(?<!\bTO )(?<!\bKE ){_party(account)}$"
    return " " in account.holder and re.search(at_end, text) is not None


def _party(account: BankAccount) -> str:
    return f"(?:{re.escape(account.holder.upper())}|{account.number})"
