"""Splits a text into clauses, and tells what each asserts, denies, asks or supposes."""

import re
from collections.abc import Iterator
from dataclasses import dataclass

from commerce_agent.domain.services.reply_check.vocabulary import DONE, NOT, words

_SENTENCE_END = re.compile(
    r"(?<!\b(?:no|jl))(?<!\b(?:a\.n|min|max))(?<!\bmaks)[.!?]+(?=\s|\Z)"
    r"|\n|[\u2600-\u27bf\U0001f300-\U0001faff]+\??",
    re.IGNORECASE,
)
_CLAUSE_END = re.compile(
    r"""
    (?: ,(?!\s*(?:ya\s)?(?:kak|kakak|ya|sis|bu|pak)\W*\Z)(?!\d) | [;()|·•] | \s-\s
      | (?<=[a-z])\s?[—–]\s?(?=[a-z])
      # reassurances are not denials
      | \b(?:(?:tidak|tak|n?g+ak?)\s(?:(?:perlu|usah)\s)?|jangan\s)
        (?:khawatir|kuatir|masalah|lupa)\b
      | \b(?:no\s(?:worries|problem)|don't\s(?:worry|forget))\b
      | (?<=\bya\skak)\s(?=\w) | (?<=\w\skak)\s(?=mau\s)
      | (?<!ahead)\s(?=(?:tapi|tetapi|namun|sedangkan|karena|soalnya|lalu|dan|kalau|kalo
              |jika|sehingga|tp|krn|karna|sebab|berhubung|since|now\sthat
              |(?<!soon\s)(?<!long\s)as\s(?:your|the|we)
              |but|however|while|whereas|because|so|and|ada\slagi)\s)
    )""",
    re.IGNORECASE | re.VERBOSE,
)
_JOINED = re.compile(r"\s*(?:dan|and|atau|or)\b", re.IGNORECASE)
_ASKS = re.compile(
    r"\W*(?:apa(?:kah)?|sudahkah|kapan|have|has|did|do|is|are|was|could|can|would|shall)\b",
    re.IGNORECASE,
)
_IF = words(
    r"""(?:kalau|kalo|klo|kl)(?!\s(?:begitu|gitu)) | jika | bila | apabila | asal\w* | selama
    | (?:setelah|sesudah)(?!\s(?:saya\s|kami\s|aku\s|di)(?:cek|periksa|lihat)) | sebelum | ketika
    | (?<!kalau\s)(?<!kalo\s)begitu | saat(?!\s(?:ini|(?:kami\s|saya\s|aku\s|di)cek))
    | supaya | agar | biar | hingga | apakah
    | (?:selesai|h?abis)(?=\s(?:bayar|transfer|dibayar))
    | samp(?:ai|e)(?=\s(?:pembayaran|dana|uang|transfer))
    | if | upon | in\scase | when | once | after(?!\schecking) | before | until | unless
    | whether | as\ssoon\sas"""
)
NOT_YET_REAL = words(
    r"""akan | bakal | nanti | segera | besok | bisa | dapat | boleh | mau | ingin | perlu | harus
    | silakan | tolong | pastikan | (?:me)?nunggu | tunggu | biasanya | otomatis | mungkin | semoga
    | bilang | katanya | menurut\s(?:kakak|anda)
    | will | \w+'ll | (?:can|could)(?!\s(?:see|confirm)) | would | may | might | must
    | should(?!\sknow) | shall | needs? | to\sbe | being(?=\s(?:verified|checked|confirmed))
    | make\ssure | a?wait\w* | please(?!\s(?:note|be)) | usually | automatically
    | said | (?<!to\s)say | mentioned | understand(?=\s(?:that\s)?you)"""
)
_CONFIRMS = words(
    r"""(?:bisa|dapat)\s(?:saya|kami)\s\w+ | (?:perlu|ingin|mau)\s(?:\w+\s){1,2}bahwa
    | (?:saya|kami)\s(?:bisa\s)?pastikan | bisa\stenang
    | (?<=sudah\s)otomatis | otomatis(?=\ssudah)"""
)
_THEN = words(r"berarti | artinya | means")


@dataclass(frozen=True, slots=True)
class Clause:
    """A clause. Its methods take an offset into ``text``."""

    start: int
    end: int
    text: str
    sentence: int
    """The index of its sentence."""
    is_question: bool
    is_supposed: bool
    """True if it continues a condition: "kalau sudah dibayar *dan dikonfirmasi*"."""
    has_condition: bool
    """True if its sentence has a condition anywhere."""
    continues_denial: bool
    """True for the second half of "belum ada promo *dan diskon*"."""

    def denies(self, at: int) -> bool:
        return self.continues_denial or NOT.search(self.text, 0, at) is not None

    def is_conditional(self, at: int) -> bool:
        """Check whether the word is inside a condition."""
        return self.is_supposed or _IF.search(self.text, 0, at) is not None

    def is_factual(self, at: int) -> bool:
        """Check that the word is not in a question, a condition, a plan, a wish or hearsay."""
        if self.is_question or self.is_conditional(at):
            return False
        before = _CONFIRMS.sub("", self.text[:at])
        if NOT_YET_REAL.search(before):
            return False
        # "sudah" states a fact even beside a condition, unless it is the condition's meaning
        return not self.has_condition or bool(DONE.search(before) and not _THEN.search(before))

    def asserts(self, at: int) -> bool:
        return self.is_factual(at) and not self.denies(at)


def split_clauses(text: str) -> list[Clause]:
    """Split a text, in which amounts and names are masked, into its clauses."""
    clauses: list[Clause] = []
    for index, (start, end, mark) in enumerate(_segments(text, _SENTENCE_END)):
        clauses += _clauses(text[start:end], start, index, is_question="?" in mark)
    return clauses


def _clauses(sentence: str, offset: int, index: int, *, is_question: bool) -> Iterator[Clause]:
    spans = [(start, end) for start, end, _ in _segments(sentence, _CLAUSE_END)]
    conditions = [n for n, (start, end) in enumerate(spans) if _IF.search(sentence, start, end)]
    last: Clause | None = None
    asks = False
    for number, (start, end) in enumerate(spans):
        text = sentence[start:end]
        joined = last if _JOINED.match(text) else None
        asks = is_question and (asks or bool(_ASKS.match(text)) or number == len(spans) - 1)
        # a later condition belongs to this clause only if no comma stands between them
        follows = number + 1 in conditions and not sentence[end : spans[number + 1][0]].strip()
        last = Clause(
            offset + start,
            offset + end,
            text,
            index,
            is_question=asks,
            is_supposed=joined is not None and joined.is_conditional(len(joined.text)),
            has_condition=follows or any(each <= number for each in conditions),
            continues_denial=joined is not None
            and joined.denies(len(joined.text))
            and len(text.split()) <= 3
            and not DONE.search(text),
        )
        yield last


def _segments(text: str, separator: re.Pattern[str]) -> Iterator[tuple[int, int, str]]:
    """Yield the start, end and closing separator of each piece that is not blank."""
    start = 0
    for match in separator.finditer(text):
        if text[start : match.start()].strip():
            yield start, match.start(), match[0]
        start = match.end()
    if text[start:].strip():
        yield start, len(text), ""
