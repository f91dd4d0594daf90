"""Reads the question about a difference in a page."""

from selectolax.lexbor import LexborHTMLParser


def answers_in(html):
    """Return the answers on offer. The default has a star."""
    radios = LexborHTMLParser(html).css(".question [type=radio]")
    return [radio.attrs["value"] + "*" * ("checked" in radio.attrs) for radio in radios]


def as_answered(html, answer=None):
    """Return the hidden and ticked fields around a question, with this answer or the default."""
    fields = LexborHTMLParser(html).css("input[type=hidden], input[checked]")
    values = {field.attrs["name"]: field.attrs["value"] for field in fields}
    return values | ({"answer": answer} if answer else {})
