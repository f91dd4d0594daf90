"""Recognises payment methods in a customer's words: "tf aja", "bayar di tempat"."""

import re
from typing import Final

from commerce_agent.domain.services.payments.rules import PaymentMethodUnavailable, switched_off
from commerce_agent.domain.value_objects.payment_settings import PaymentSettings
from commerce_agent.domain.value_objects.payments import VIRTUAL_ACCOUNTS, PaymentMethod

_VA: Final = r"(?:va|virtual[ _]?(?:account|akun)|rekening virtual)"
_ANY_VA: Final = "virtual_account"
"""Stands for a virtual account whose bank is not named."""
_WORDS: Final[dict[str, str]] = {
    **{
        method.value: rf"(?:transfer )?(?:{_VA}[ _](?:bank )?{bank}|{bank}[ _]{_VA})"
        for method, bank in VIRTUAL_ACCOUNTS.items()
    },
    _ANY_VA: rf"(?:transfer )?{_VA}",
    PaymentMethod.DYNAMIC_QRIS: r"qris (?:otomatis|dinamis)|(?:dynamic|instant)[ _]qris",
    PaymentMethod.COD: r"cod|(?:cash|pay) on delivery|bayar (?:di ?tempat|di ?rumah|ke kurir)",
    PaymentMethod.CASH: r"cash|tunai|kontan|bayar di ?(?:toko|kasir|kedai)",
    PaymentMethod.BANK_TRANSFER: r"(?:bank[ _]|di)?transfer(?: bank)?|tr?f|norek|rekening",
    PaymentMethod.QRIS: r"qris|qr",
    PaymentMethod.LINK: r"(?:payment )?link|tautan",
}
"""Each method's names. Where two match at one place, the earlier wins."""
_METHOD: Final = re.compile(
    rf"\b(?:{'|'.join(f'(?P<{method}>{words})' for method, words in _WORDS.items())})(?:nya)?\b",
    re.IGNORECASE,
)
_NEGATION: Final = re.compile(
    r"\b(?:jangan|bukan|tidak|e?n?g+a?k?|not?|don'?t)\b(?: \w+){0,2} $", re.IGNORECASE
)
_BANK: Final = re.compile(r"\b(?:bank|bca|bni|bri|bsi|mandiri|m-?banking|atm)\b", re.IGNORECASE)
_WALLET: Final = re.compile(r"\b(?:e-?wallet|go-?pay|ovo|dana|shopee ?pay)\b", re.IGNORECASE)
_CARD: Final = re.compile(r"\b(?:kartu|card|kredit|credit|debit|online)\b", re.IGNORECASE)
_SUBSTITUTES: Final[dict[PaymentMethod, tuple[PaymentMethod, ...]]] = {
    PaymentMethod.CASH: (PaymentMethod.COD,),
    PaymentMethod.COD: (PaymentMethod.CASH,),
    PaymentMethod.BANK_TRANSFER: (*VIRTUAL_ACCOUNTS, PaymentMethod.LINK),
    PaymentMethod.QRIS: (PaymentMethod.DYNAMIC_QRIS, PaymentMethod.LINK),
    PaymentMethod.DYNAMIC_QRIS: (PaymentMethod.LINK, PaymentMethod.QRIS),
    **dict.fromkeys(VIRTUAL_ACCOUNTS, (PaymentMethod.LINK, PaymentMethod.BANK_TRANSFER)),
}
"""What serves a customer who names a method that is switched off, best first."""


def resolve_method(words: str, settings: PaymentSettings) -> PaymentMethod:
    """Return the shop's method for its value or a name. Raises `PaymentMethodUnavailable`."""
    if not (named := _wanted(words)):
        raise PaymentMethodUnavailable(
            "Choose one of the shop's payment methods.",
            choices=[each.value for each in settings.methods],
        )
    substitutes = [other for each in named for other in _SUBSTITUTES.get(each, ())]
    banks = [m for m, bank in VIRTUAL_ACCOUNTS.items() if re.search(rf"(?i)\b{bank}\b", words)]
    for method in (*named, *substitutes):
        is_other_bank = method.bank and banks and method not in banks
        if method in settings.methods and not is_other_bank:
            return method
    raise switched_off(settings)


def names_other_method(text: str, method: PaymentMethod | None) -> bool:
    """Check whether a reply to a recap asks for another method than the recap names."""
    return method is not None and not all(
        _is_same(match, method) for match in _METHOD.finditer(text)
    )


def without_method(text: str, method: PaymentMethod | None) -> str:
    """Remove what only repeats the recap's method, as in "ya, COD"."""
    if method is None:
        return text
    return _METHOD.sub(lambda match: " " if _is_same(match, method) else match[0], text)


def before_method(text: str) -> str:
    """Return the words before the first method that a text names; none if it names none."""
    match = _METHOD.search(text)
    return text[: match.start()] if match else ""


def _wanted(words: str) -> tuple[PaymentMethod, ...]:
    """Return the meanings of the last name that is not refused: "jangan COD, transfer aja"."""
    for match in reversed(list(_METHOD.finditer(words))):
        if not _NEGATION.search(words[: match.start()]):
            return _meanings(match)
    if _BANK.search(words):
        return (PaymentMethod.BANK_TRANSFER,)
    if _WALLET.search(words):
        return (PaymentMethod.QRIS,)
    return (PaymentMethod.LINK,) if _CARD.search(words) else ()


def _meanings(match: re.Match[str]) -> tuple[PaymentMethod, ...]:
    name = str(match.lastgroup)
    return tuple(VIRTUAL_ACCOUNTS) if name == _ANY_VA else (PaymentMethod(name),)


def _is_same(match: re.Match[str], method: PaymentMethod) -> bool:
    return any(
        named is method
        or (named.is_paid_at_hand_over and method.is_paid_at_hand_over)
        or (named is PaymentMethod.QRIS and method is PaymentMethod.DYNAMIC_QRIS)
        for named in _meanings(match)
    )
