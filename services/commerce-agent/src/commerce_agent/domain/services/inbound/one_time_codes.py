"""Masks one-time codes and PINs in Indonesian and English texts.

A number is a code only if the words beside it say so. A number that the trade needs, such as a
price or an order number, stays even in a message that also holds a code.
"""

import re
from collections.abc import Iterator, Mapping
from itertools import islice
from typing import Any, Final

MASK: Final = "••••••"
_CONTEXT_LENGTH: Final = 160
_BANK_PIN_LENGTH: Final = 6
_MAX_NUMBERS: Final = 200
"""Bounds the work for one text."""


def _pattern(source: str) -> re.Pattern[str]:
    return re.compile(source, re.IGNORECASE)


_NUMBER: Final = _pattern(
    r"(?:(?<=\bG-)|(?<=\bFB-)|(?<=OTP-)|(?<![^\W_])(?<!\w[-/])(?<!\d[.,])(?<!\d\d\d )(?<![#+]))"
    r"(?:\d{3}[- ]\d{3}|\d{4}[- ]\d{4}|\d{4,8}|\d\d \d\d \d\d|\d(?:(?:-|,? )\d){3,7})"
    r"(?![^\W_]|[-/.,]\d| \d{3})"
)
_MARKUP: Final = _pattern(r"[*_~`\"'“”()\[\]<>\u200b-\u200f\u202a-\u202e]|\b(?:G|FB)-$")

_ISSUER: Final = (
    r"(?:whatsapp(?: business)?|wa|telegram|google|facebook|instagram|gojek|gopay|grab|ovo|dana)"
)
_CODE_NAME: Final = (
    r"\b(?:otp|passcode|2fa|m-?pin|one[- ]time (?:password|pin|code)|(?:kode|sandi) sekali pakai"
    r"|(?:kode|kd|nomor) (?:verif(?:ikasi)?|keamanan|(?:au|o)tentikasi|otorisasi|aktivasi|login)"
    r"|kode (?:rahasia|akses|pemulihan|reset|(?:masuk|konfirmasi) (?:anda|akun))"
    r"|(?:verification|security|log-?in|sign[- ]in|authentication|activation|reset) code"
    rf"|kode (?:konfirmasi )?{_ISSUER}|{_ISSUER} (?:confirmation )?code)(?:-?(?:nya|mu|ku))?\b"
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
_BEFORE_CODE_NAME: Final = _pattern(
    rf"\s*(?:adalah|merupakan|sebagai|itu|ini|is|as)(?: [\w-]+){{0,3}} (?:{_CODE_NAME})"
    r"|\s*(?:adalah pin anda|is your pin|untuk (?:login|(?:mem)?verifikasi (?:akun|nomor)"
    r"|masuk ke akun|reset (?:kata sandi|password|pin))"
    r"|to (?:log ?in|sign in|verify your (?:account|number|phone)))\b"
)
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
    """Replace the digits of each one-time code or PIN with `MASK`."""
    masked: str = mask_codes_in_json(text)
    return masked


def mask_codes_in_json(value: Any) -> Any:
    """Mask the codes in a JSON value, also where another of its texts repeats the bare digits."""
    codes = {
        number[0]
        for text in _texts(value)
        for number in islice(_NUMBER.finditer(text), _MAX_NUMBERS)
        if _is_code(text, number)
    }
    return _masked(value, codes) if codes else value


def _is_code(text: str, number: re.Match[str]) -> bool:
    start, end = number.span()
    before = _plain(text[max(0, start - _CONTEXT_LENGTH) : start])
    after = _plain(text[end : end + _CONTEXT_LENGTH])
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
        value = _NUMBER.sub(lambda number: MASK if number[0] in codes else number[0], value)
        # such as in a link that fills in the code
        digits = {re.sub(r"\D", "", code) for code in codes}
        return re.sub(r"\b\d+\b", lambda run: MASK if run[0] in digits else run[0], value)
    if isinstance(value, Mapping):
        return {key: _masked(member, codes) for key, member in value.items()}
    if isinstance(value, list):
        return [_masked(member, codes) for member in value]
    return value
