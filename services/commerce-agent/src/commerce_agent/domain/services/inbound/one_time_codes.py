"""Masks one-time codes and PINs in Indonesian and English texts.

Digits or letters are a code only if the words beside them say so. What the trade needs, such as a
price, an order number or a voucher's code, stays even in a message that also holds a code.
"""

import re
from collections.abc import Iterator, Mapping
from itertools import islice
from typing import Any, Final

MASK: Final = "••••••"
_CONTEXT_LENGTH: Final = 160
_BANK_PIN_LENGTH: Final = 6
_MAX_CANDIDATES: Final = 200
"""Bounds the work for one text."""


def _pattern(source: str) -> re.Pattern[str]:
    return re.compile(source, re.IGNORECASE)


_NUMBER: Final = _pattern(
    r"(?:(?<=\bG-)|(?<=\bFB-)|(?<=OTP-)|(?<![^\W_])(?<!\w[-/])(?<!\d[.,])(?<!\d\d\d )(?<![#+]))"
    r"(?:\d{3}[- ]\d{3}|\d{4}[- ]\d{4}|\d{4,8}|\d\d \d\d \d\d|\d(?:(?:-|,? )\d){3,7})"
    r"(?![^\W_]|[-/.,]\d| \d{3})"
)
_MIXED_HALF: Final = r"(?=\d{0,3}[A-Z])(?=[A-Z]{0,3}\d)[A-Z\d]{3,4}"
_LETTERED: Final = re.compile(
    r"(?:(?<=OTP-)|(?<![^\W_])(?<!\w[-/])(?<![#@])(?!OTP-))"
    rf"(?:{_MIXED_HALF} {_MIXED_HALF}|(?=[\d-]{{0,9}}[A-Za-z])"
    r"(?:[A-Za-z\d]{3,5}-[A-Za-z\d]{3,6}|[A-Za-z\d]{4,10}))"
    r"(?![^\W_]|[-/@]\w|[.,]\d)"
)
"""``A7K92Q``, ``X82-4KD`` or any word, but no part of ``TR-2701-0006`` or ``Rp150.000``."""
_WORD_AND_NUMBER: Final = _pattern(r"[a-z]{2,}-?\d+(?:k|rb)?|\d+-?[a-z]{2,}|[a-z]\d+")
"""The shape of a voucher code, SKU or size: ``HEMAT20``, ``KOP-001``, ``500ML``, ``A1205``."""
_EVERYDAY: Final = re.compile(r"\d+[a-z]+|(?i:rp\d+|[a-z]{2}[2-9]{2})")
"""``3kali``, ``Rp5000``, or a recap's confirmation code such as ``KR47``."""
_MARKUP: Final = _pattern(r"[*_~`\"'“”()\[\]<>\u200b-\u200f\u202a-\u202e]|\b(?:G|FB)-$")

_ISSUER: Final = (
    r"(?:whatsapp(?: business)?|wa|telegram|google|facebook|instagram|gojek|gopay|grab|ovo|dana)"
)
_SURE_NAME: Final = (
    r"\b(?:otp|passcode|2fa|m-?pin|one[- ]time (?:password|pin)|sandi sekali pakai"
    r"|(?:kode|kd|nomor) (?:verif(?:ikasi)?|keamanan|(?:au|o)tentikasi|otorisasi|login)"
    r"|kode (?:pemulihan|reset|masuk (?:anda|akun))"
    r"|(?:verification|security|log-?in|sign[- ]in|authentication|reset) code"
    r")(?:-?(?:nya|mu|ku))?\b"
)
"""Terms that mean a one-time code, and never a voucher."""
_CODE_NAME: Final = (
    rf"(?:{_SURE_NAME}|\b(?:(?:one[- ]time|activation) code|(?:kode|kd|nomor) aktivasi"
    r"|kode (?:sekali pakai|rahasia|akses|konfirmasi (?:anda|akun))"
    rf"|kode (?:konfirmasi )?{_ISSUER}|{_ISSUER} (?:confirmation )?code)(?:-?(?:nya|mu|ku))?\b)"
)
_FEW_WORDS: Final = r"(?: (?:[\w-]|\.(?=\w))+){0,4}"
_LINK: Final = r"[\s:=,-]*$"
_CLAUSE: Final = r"(?:[^.?!]|\.(?=\w| \d)){0,100}(?:\badalah|\byaitu|\bis|:)"
# A pin is also an article, so only these words may stand between it and its digits.
_LOCKED_BY_PIN: Final = (
    rf"(?:{_ISSUER}|atm|kartu|debit|kredit|card|bank|(?:m-?|mobile )?banking|(?:m-?)?bca|bri|brimo"
    r"|bni|bsi|mandiri|livin|shopeepay|rekening|akun|hp|brankas|transaksi)(?:nya|ku|mu)?"
)
_PIN_WORD: Final = (
    rf"(?:{_LOCKED_BY_PIN}|anda|kamu|saya|aku|ibu|mama|bapak|papa|ayah|punya|nya|ku|mu|yang|baru"
    r"|lama|sementara|adalah|itu|ini|ya|is|number|code)"
)
_CODE_OR_PIN: Final = rf"(?:{_CODE_NAME}|\bpin {_LOCKED_BY_PIN})"
_AFTER_CODE_NAME: Final = _pattern(rf"{_CODE_OR_PIN}(?:{_FEW_WORDS}|{_CLAUSE}){_LINK}")
_DIRECTLY_AFTER_CODE_NAME: Final = _pattern(rf"{_CODE_OR_PIN}(?: {_PIN_WORD})*\.?{_LINK}")
_AFTER_PIN: Final = _pattern(rf"\bpin(?:-?(?:nya|mu|ku))?(?: {_PIN_WORD})*{_LINK}")
_AFTER_ANY_CODE: Final = _pattern(rf"\b(?:kode|code|pin|otp|token)(?:nya|mu)?\b{_FEW_WORDS}{_LINK}")
_IS_THE: Final = r"\s*(?:adalah|merupakan|sebagai|itu|ini|is|as)(?: [\w-]+){0,3} "
_TO_LOG_IN: Final = (
    r"\s*(?:adalah pin anda|is your pin|untuk (?:login|(?:mem)?verifikasi (?:akun|nomor)"
    r"|masuk ke akun|reset (?:kata sandi|password|pin))"
    r"|to (?:log ?in|sign in|verify your (?:account|number|phone)))\b"
)
_BEFORE_CODE_NAME: Final = _pattern(rf"{_IS_THE}{_CODE_NAME}|{_TO_LOG_IN}")
_BEFORE_SURE_NAME: Final = _pattern(rf"{_IS_THE}{_SURE_NAME}|{_TO_LOG_IN}")
_DIRECTLY_AFTER_SURE_NAME: Final = _pattern(rf"{_SURE_NAME}(?: {_PIN_WORD})*{_LINK}")
_AFTER_LABEL: Final = _pattern(rf"{_SURE_NAME}{_FEW_WORDS}(?: adalah| yaitu| is| ?[:=]){_LINK}")
_AFTER_COMPLAINT: Final = _pattern(
    rf"{_CODE_NAME}(?: \w+)? (?:n?g?gak?|tidak|tdk|belum|blm|gagal|error|not|never)\b"
    rf"(?! boleh|.*{_CODE_NAME})[^.?!]*$"
)
_AFTER_PAYING: Final = _pattern(rf"\b(?:transfer|tf|bayar)(?: {_PIN_WORD})*{_LINK}")
_SENTENCE_END: Final = re.compile(r"[*_ ]*(?:$|[\n.,(]|[A-Z]?[a-z])")
"""Also where capitals end, as in "XKQWPD jangan bagikan"."""
_OFFER: Final = _pattern(r"\b(?:voucher|promo|kupon|coupon|diskon|discount|potongan|cashback)")
_BEFORE_ANY_CODE: Final = _pattern(r"\s*(?:adalah kode|is your(?: \w+){0,2} code)\b")
_WARNING: Final = _pattern(
    r"\b(?:jangan|jgn)(?: pernah)? (?:di|mem)?(?:beri|bagi|sebar|kasih|bilang)\w*"
    r"(?: [\w/]+){0,3} (?:kode ini|siapa ?pun|pihak|kepada|kpd|tah?u)|\b(?:bersifat|ini) rahasia"
    r"|\brahasiakan|\bjangan (?:di)?(?:bagikan|sebar|beritahu)|\buntuk verifikasi(?: akun|[.!]|$)"
    r"|\b(?:do not|don.?t|never) (?:share|give|disclose)"
    r"|\b(?:berlaku(?: selama)?|valid for|expires in) \d+ (?:menit|minutes)"
)
_TRADE_WORD: Final = (
    r"(?:rp|idr|harga|price|total|ongkir|sebesar|senilai|nominal|transfer|tf|bayar|order|orderan"
    r"|pesanan|pesan|invoice|nota|booking|ref|resi|awb|tracking|(?:no)?rek|rekening|va|artikel"
    r"|article|art|sku|barang|produk|product|item|model|tipe|seri|voucher|promo|kupon|coupon|diskon"
    r"|discount|unik|(?:kode)?pos|postal|zip|hubungi|call|ending(?: in)?|berakhiran|tahun"
    r"|sisa|kurang)"
)
_AFTER_TRADE_WORD: Final = _pattern(
    rf"\b{_TRADE_WORD}(?:nya)?(?: (?:code|number|nomor|no|id|anda|saya|kamu|adalah|is))*\.?{_LINK}"
)
_BEFORE_TRADE_WORD: Final = _pattern(
    r" ?(?:rb|ribu|rupiah|pcs|buah|biji|gram|gr|kg|ml|per|ada|ready|masih)\b(?! berlaku)"
    rf"| (?:adalah kode|is your) {_TRADE_WORD}\b"
)


def mask_codes(text: str) -> str:
    """Replace each one-time code or PIN with `MASK`."""
    masked: str = mask_codes_in_json(text)
    return masked


def mask_codes_in_json(value: Any) -> Any:
    """Mask the codes in a JSON value, also where another of its texts repeats the bare code."""
    codes = {code for text in _texts(value) for code in _codes(text)}
    return _masked(value, codes) if codes else value


def _codes(text: str) -> Iterator[str]:
    numbers = islice(_NUMBER.finditer(text), _MAX_CANDIDATES)
    yield from (number[0] for number in numbers if _is_numeric_code(number))

    lettered = filter(_may_be_code, _LETTERED.finditer(text))
    yield from (word[0] for word in islice(lettered, _MAX_CANDIDATES) if _is_lettered_code(word))


def _context(found: re.Match[str]) -> tuple[str, str]:
    """Return the plain text before and after a match."""
    start, end = found.span()
    before = found.string[max(0, start - _CONTEXT_LENGTH) : start]
    after = found.string[end : end + _CONTEXT_LENGTH]
    return _plain(before), _plain(after)


def _is_numeric_code(number: re.Match[str]) -> bool:
    before, after = _context(number)
    if _BEFORE_TRADE_WORD.match(after):
        return False
    if _DIRECTLY_AFTER_CODE_NAME.search(before):
        return True
    is_price = number[0].endswith(("00", "50") if len(number[0]) < _BANK_PIN_LENGTH else "000")
    if _AFTER_PIN.search(before) and not is_price:
        return True
    if _AFTER_TRADE_WORD.search(before):
        return False
    if _BEFORE_CODE_NAME.match(after):
        return True
    if _AFTER_CODE_NAME.search(before) and not number[0].endswith(("000", "500")):
        return True

    has_warning = _WARNING.search(before + after.lstrip())
    return bool(has_warning and (_AFTER_ANY_CODE.search(before) or _BEFORE_ANY_CODE.match(after)))


def _may_be_code(word: re.Match[str]) -> bool:
    """Check for a digit, or for capitals that are not part of a sentence in capitals."""
    if _has_digit(word[0]):
        return True
    return word[0].isupper() and bool(_SENTENCE_END.match(word.string, word.end()))


def _is_lettered_code(word: re.Match[str]) -> bool:
    """Decide on a code with letters. The more it looks like the trade's, the more must be said.

    ``KR47`` and ``XKQWPD`` need a label, as in "Kode OTP: XKQWPD". ``ABC123`` needs a name that no
    voucher has, as in "otp ABC123". For ``A7K92Q``, "Kode A7K92Q, jangan bagikan" is enough.
    """
    before, after = _context(word)
    if _BEFORE_TRADE_WORD.match(after) or _AFTER_COMPLAINT.search(before):
        return False
    has_label = _AFTER_LABEL.search(before)
    if _AFTER_TRADE_WORD.search(before):
        return bool(has_label and _AFTER_PAYING.search(before))  # "OTP untuk transfer: A7K92Q"
    if has_label or _BEFORE_SURE_NAME.match(after):
        return True
    if _EVERYDAY.fullmatch(word[0]) or not _has_digit(word[0]):
        return False
    if _DIRECTLY_AFTER_SURE_NAME.search(before):
        return True

    context = before + after.lstrip()
    if _WORD_AND_NUMBER.fullmatch(word[0]) or _OFFER.search(context):
        return False
    is_named = _DIRECTLY_AFTER_CODE_NAME.search(before) or _AFTER_CODE_NAME.search(before)
    if is_named or _BEFORE_CODE_NAME.match(after):
        return True
    is_some_code = _AFTER_ANY_CODE.search(before) or _BEFORE_ANY_CODE.match(after)
    return bool(is_some_code and _WARNING.search(context))


def _has_digit(word: str) -> bool:
    return any(map(str.isdigit, word))


def _plain(text: str) -> str:
    return re.sub(r"\s+", " ", _MARKUP.sub("", text))


def _texts(value: Any) -> Iterator[str]:
    if isinstance(value, str):
        yield value
    elif isinstance(value, Mapping | list):
        for member in value.values() if isinstance(value, Mapping) else value:
            yield from _texts(member)


def _masked(value: Any, codes: set[str]) -> Any:
    if isinstance(value, str):
        for pattern in (_LETTERED, _NUMBER):
            value = pattern.sub(lambda found: MASK if found[0] in codes else found[0], value)
        # such as in a link that fills in the code
        bare = {re.sub(r"\W", "", code) for code in codes}
        return re.sub(r"\w+", lambda run: MASK if run[0] in bare else run[0], value)
    if isinstance(value, Mapping):
        return {key: _masked(member, codes) for key, member in value.items()}
    if isinstance(value, list):
        return [_masked(member, codes) for member in value]
    return value
