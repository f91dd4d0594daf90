"""Unicode normalization of text to what a reader sees, so that one pattern matches all forms."""

import re
import unicodedata

_DROPPED = frozenset({"Cf", "Mn", "Me", "Cs", "Cc", "Co"})
"""Zero-width and bidi characters, tags, combining marks, lone surrogates, control characters."""

_PUNCTUATION_VARIANTS = str.maketrans("。\u066b\u066c\u2044\u2215’‘\u2212\u2043", ".,.//''--")
_LOOKALIKES = str.maketrans(
    "аеорсухіјѕԁһкмтвнАЕОРСУХІЈЅКМТВНΑΒΕΗΙΚΜΝΟΡΤΥΧοερυικ",
    "aeopcyxijsdhkmtbhAEOPCYXIJSKMTBHABEHIKMNOPTYXoepuik",
)
_NON_ASCII = re.compile(r"[^\x20-\x7e\n\t]")
_ZEROS = re.compile(r"(?<=[\d.,])[oO]+(?=[\doO.,]|\b)|\b[oO]+(?=\d)")
_ONES = re.compile(r"\b[lI|](?=\d[\d.,])|(?<=\d)[lI|](?=\d)")


def visible_text(text: str) -> str:
    """Remove invisible characters and normalize digits, spaces, dashes and full-width forms.

    Letters that only look Latin are unchanged, because a URL that uses them is a different URL.
    """
    shown = _NON_ASCII.sub(lambda match: _plain(match[0]), text)
    if shown.isascii():
        return shown
    shown = re.sub(r"(?<=\d)(?=[¼-¾])", " ", shown)  # or "1½" would become "11/2"
    shown = unicodedata.normalize("NFKC", shown)
    return _NON_ASCII.sub(lambda match: _plain(match[0]), shown).translate(_PUNCTUATION_VARIANTS)


def read_lookalikes(text: str) -> str:
    """Map homoglyphs to Latin letters, and O and l among digits to 0 and 1.

    Use it to find amounts and words, not to compare URLs.
    """
    text = text.translate(_LOOKALIKES)
    return _ONES.sub("1", _ZEROS.sub(lambda match: "0" * len(match[0]), text))


def _plain(character: str) -> str:
    category = unicodedata.category(character)
    if category in _DROPPED:
        return ""
    if category == "Zs":
        return " "
    if category == "Pd":
        return "-"
    if category == "Nd":
        return str(unicodedata.decimal(character))
    return character
