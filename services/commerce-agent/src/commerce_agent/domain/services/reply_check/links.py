"""Detection of contact details in text: URLs, e-mail, @handles, phone and account numbers."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from enum import StrEnum

from commerce_agent.domain.services.reply_check.visible_text import visible_text
from commerce_agent.domain.value_objects.replies import Fact, FactKind

_TLDS = (
    "com net org info biz edu gov mil int id my sg au us uk eu jp cn kr tw hk th vn ph in ru de nl "
    "fr it es pt pl tr br mx ca za ae sa me io co ly gl gg ai tv cc tk ml ga cf gq pw ws la vc fm "
    "nu st is to be at ch se no dk fi cz gr ro hu ua kz ir app dev xyz shop store online site "
    "website link click live club top vip win world icu"
).replace(" ", "|")
"""Matched in any case. In lower case any ending counts, as there are over a thousand TLDs."""

_SCHEME = r"(?:https?|hxxps?|ftp|javascript|data|tel|sms|whatsapp|intent|market|upi)"
_LABELS = r"(?:[^\W_](?:[\w-]{0,62}[^\W_])?\.){1,30}"
_REST = r"(?::\d+)?(?:[/?#][^\s<>\"]*)?"
_ABBREVIATED = r"(?:jl|jln|no|tlp|telp|tgl|rp|hlm|dll|dsb)\."
_HAS_A_LETTER = r"(?=[\d_.-]{0,60}[^\W\d_])"
_ANY_ENDING = r"(?-i:[^\W\d_A-Z]{2,24})"
_GROUPED_NUMBER = r"\d+(?:\.\d{3}){3}(?![\d.])"
_URL = re.compile(
    rf"(?<![\w@.])(?:{_SCHEME}:(?://)?[^\s<>\"]+|www\.[^\s<>\"]+"
    rf"|{_LABELS}(?:{_TLDS})(?![\w-]){_REST}"
    rf"|(?!{_ABBREVIATED}){_HAS_A_LETTER}{_LABELS}{_ANY_ENDING}(?![\w-]){_REST}"
    rf"|(?!{_GROUPED_NUMBER})\d{{1,3}}(?:\.\d{{1,3}}){{3}}(?![\d.]){_REST})",
    re.IGNORECASE,
)
_DOT = r"(?:[\[({]\s?(?:dot|titik|\.)\s?[\])}]|[\s-](?:dot|titik)[\s-]|\s\.\s?|\[\.|\.\])"
_OBFUSCATED_URL = re.compile(
    rf"(?<!\w)(?:h\s?[tx]\s?[tx]\s?p\s?s?\s?:\s?/\s?/\s?\S+|[^\W_][\w-]{{0,62}}\s?{_DOT}\s?"
    rf"(?:{_TLDS}|[^\W_][\w-]{{0,62}}\s?(?:{_DOT}|\.)\s?(?:{_TLDS}))(?!\w)"
    r"|[\w-]{2,63},(?:com|net|org|xyz|shop)\b|\w{1,63}\s(?:com|net|org|ly|me|id|io|co)/\S+)",
    re.IGNORECASE,
)
_SPREAD = re.compile(r"(?<!\w)(?:[\w.:/-]\s){3,200}[\w.:/-](?!\w)")
_EMAIL = re.compile(
    r"(?<![^\s@<>\"])[^\s@<>\"]+(?:@|\s?[\[({]\s?at\s?[\])}]\s?)"
    r"[^\W_](?:[\w-]{0,62}[^\W_])?(?:\.[\w-]{1,63})+",
    re.IGNORECASE,
)
_HANDLE = re.compile(r"(?<![\w@.])@(?!(?:rp|idr)\.?\d)[a-z][\w.]{2,}", re.IGNORECASE)
_DIGITS = re.compile(r"(?<!\d)\+?\(?\d(?:[ \t.()-]{0,3}\d){7,}(?!\d)")
_GROUP = re.compile(r"\d+")
_ACCOUNT_CONTEXT = re.compile(
    r"\b(?:rek|norek|rekening\w*|accounts?|acct?|akun|iban|va|virtual account|transfer|bca|bri|bni"
    r"|mandiri|bsi|cimb|ovo|gopay|dana)\b[^\n]{0,30}\Z",
    re.IGNORECASE,
)


class ContactKind(StrEnum):
    """The kind of a contact detail."""

    ADDRESS = "address"
    PHONE = "phone"
    ACCOUNT = "account"


@dataclass(frozen=True, slots=True)
class ContactMatch:
    """A contact detail found in a text. ``end`` is exclusive."""

    kind: ContactKind
    start: int
    end: int
    value: str
    """The normalized form, for comparison."""


def find_addresses(text: str) -> Iterator[ContactMatch]:
    """Find URLs, e-mail addresses and @handles, including bare and obfuscated ones.

    ``text`` has been through `visible_text`, and not through `read_lookalikes`.
    """
    for match in _EMAIL.finditer(text):
        yield _address(match)
    for match in _OBFUSCATED_URL.finditer(text):
        yield _address(match)
    for match in _URL.finditer(text):
        yield _address(match)
    for match in _SPREAD.finditer(text):
        if _URL.search("".join(match[0].split())):
            yield _address(match)
    for match in _HANDLE.finditer(text):
        yield _address(match)


def find_long_numbers(text: str) -> Iterator[ContactMatch]:
    """Find phone and account numbers: eight or more digits, with optional spaces and dashes.

    Pairs of digits may be sizes, so they count only after a word such as "account".

    ``text`` has been through `visible_text`; amounts, dates and times are already masked.
    """
    for match in _DIGITS.finditer(text):
        groups = _GROUP.findall(match[0])
        value = normalize_number("".join(groups))
        is_phone = match[0].startswith("+") or value.startswith("0")
        single = all(len(group) == 1 for group in groups)
        whole = single or all(len(group) >= 3 for group in groups)
        before = text[max(0, match.start() - 50) : match.start()]
        if is_phone or whole or _ACCOUNT_CONTEXT.search(before):
            kind = ContactKind.PHONE if is_phone else ContactKind.ACCOUNT
            yield ContactMatch(kind, match.start(), match.end(), value)


def normalize_number(digits: str) -> str:
    """Normalize a number by replacing the Indonesian country code with 0."""
    return "0" + digits[2:] if digits.startswith("62") and len(digits) >= 10 else digits


def normalize_address(address: str) -> str:
    """Normalize an address by removing its scheme, "www." and trailing punctuation."""
    address = address.strip().rstrip(".,;:!?)]}'\"*_~").lower()
    return re.sub(r"\A(?:https?://)?(?:www\.)?", "", address).rstrip("/")


def link_fact(link: str) -> Fact:
    """Return the fact that lets a reply state this link."""
    return Fact(FactKind.URL, normalize_address(visible_text(link)))


def _address(match: re.Match[str]) -> ContactMatch:
    return ContactMatch(
        ContactKind.ADDRESS, match.start(), match.end(), normalize_address(match[0])
    )
