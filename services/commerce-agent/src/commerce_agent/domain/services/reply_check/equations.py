"""Works out the equations that a reply writes, such as "2 x Rp18.000 + Rp9.000 = Rp45.000"."""

import re

from commerce_agent.domain.services.reply_check.figures import Figure
from commerce_agent.domain.services.reply_check.parsing import ParsedText, Range, within
from commerce_agent.domain.services.reply_check.vocabulary import AMOUNT_MASK
from commerce_agent.domain.value_objects.catalogue.units import Units

_TIMES = re.compile(r"(\d{1,5})\s?(?:[a-z]+\s)?(?:[x×@]|kali)\s?¤|¤\s?(?:[x×]|kali)\s?(\d{1,5})")
_OTHER_OPERATOR = re.compile(r"[-−%/]|\b(?:di)?kurang")
_MINUS = "-−–"


def equation_results(reply: ParsedText, figure: Figure) -> list[int]:
    """Return the result of the term before "=" and an amount; empty if code cannot read one.

    A dash after an amount may be a minus or may end a clause, so a term can have two results.
    """
    if not figure.lead.rstrip().endswith("="):
        return []
    text = reply.masked
    sign = text.rfind("=", 0, figure.amount.start)
    earlier_sign = text.rfind("=", 0, sign)

    starts = [figure.clause.start]
    for clause in reversed(within(reply.clauses, reply.sentence(figure.clause))):
        if clause.start < starts[0] and text[clause.end : starts[0]] == " - ":
            starts.insert(0, clause.start)

    terms = (Range(max(earlier_sign + 1, start), sign) for start in starts)
    results = (_evaluate(reply, term) for term in terms)
    return [result for result in results if result is not None]


def _evaluate(reply: ParsedText, term: Range) -> int | None:
    """Add up a term's parts. Each is one amount, with at most a written factor or divisor."""
    parts = _signed_parts(reply, term)
    total = 0
    for sign, part in parts:
        amounts = within(reply.amounts, part)
        counts = within(reply.counts, part)
        text = reply.words_of(part)
        if len(amounts) != 1 or not amounts[0].value.isdigit():
            return None
        value = int(amounts[0].value)

        operator = reply.masked[amounts[0].end : counts[0].start].strip() if counts else ""
        if len(counts) == 1 and operator in ("/", "÷"):
            divisor = counts[0].value
            is_exact = len(parts) == 1 and divisor > 0 and value % divisor == 0
            return int(value // divisor) if is_exact else None

        times = _TIMES.search(text)
        is_lone_amount = len(parts) == 1 and not times
        if is_lone_amount or _OTHER_OPERATOR.search(text) or len(counts) != bool(times):
            return None  # "2 donat (Rp10.000) =" is checked as a price
        factor: Units = int(times[1] or times[2]) if times else 1
        if counts and counts[0].is_measure:
            factor = counts[0].value
        total += sign * round(value * factor)
    return total if total >= 0 else None


def _signed_parts(reply: ParsedText, term: Range) -> list[tuple[int, Range]]:
    """Split a term at each plus, and at each dash that follows an amount."""
    text = reply.masked
    parts = []
    sign = 1
    start = term.start
    for at in range(term.start, term.end):
        if text[at] == "+" or (text[at] in _MINUS and text[start:at].rstrip()[-1:] == AMOUNT_MASK):
            parts.append((sign, Range(start, at)))
            sign = 1 if text[at] == "+" else -1
            start = at + 1
    return [*parts, (sign, Range(start, term.end))]
