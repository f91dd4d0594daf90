"""The amounts that a customer names. A reply may decline or repeat them, but not accept them."""

import re
from functools import cached_property

from commerce_agent.domain.services.reply_check.evidence import Evidence
from commerce_agent.domain.services.reply_check.figures import ROLE_WORDS, Figure, Use
from commerce_agent.domain.services.reply_check.mentions import full_name, is_model_number
from commerce_agent.domain.services.reply_check.parsing import ParsedText, Range, within
from commerce_agent.domain.services.reply_check.vocabulary import NOT, UNIT, words
from commerce_agent.domain.services.text.measures import Count, times

_THOUSAND = 1000
_MIN_SHORT_AMOUNT = 20
"""A smaller bare number is taken for a quantity, unless it is near a price."""
_ACCEPTS = words(
    r"""oke?y? | okay | boleh | bisa | deal | deh | jadi | aja | saja | cuma | setuju | sepakat
    | (?:di)?kasih | khusus | spesial | nett? | pas | lepas | yaudah | fine | just | can\sdo"""
)
_DECLINES = words(
    rf"""{NOT.pattern}(?!\s(?:termasuk|apa|masalah|problem|includ|kurang|nego)) | maaf | sayang\w*
    | terlalu | modal | rugi | sorry | afraid | unfortunately | too\slow | di\s?bawah\sharga"""
)
_BUDGET = words(
    rf"{ROLE_WORDS[Use.BUDGET].pattern} | \A\W*(?:dengan|with|kal\w+\s(?:dana|uang)\w*)(?=\s¤)"
)
_INTRODUCES = re.compile(r"(?i)\b(?:untuk|dengan|for|with|kisaran|sekitar|around) (?:harga )?\Z")
_HAGGLES = words(r"(?:nego|\w*tawar|harga|kurang|buat\ska|khusus)\w* | deal | nett?")
_COUNTS_AFTER = words(rf"{UNIT} | [x×] | orang")
_COUNTS_BEFORE = words(r"(?:sto[c]?k\w*|sisa|tinggal|ada|isi|ukuran|size|pesan)\s\Z")


class CustomerAmounts:
    """The amounts in the customer's messages, including "300" for Rp300.000."""

    def __init__(self, evidence: Evidence) -> None:
        self._evidence = evidence

    @cached_property
    def values(self) -> set[int]:
        texts = self._evidence.customer
        found = {int(each.value) for text in texts for each in text.amounts if each.value.isdigit()}
        found |= {
            int(each.value) for text in texts for each in text.counts if self._is_short(text, each)
        }
        is_rupiah = self._evidence.currency == "IDR"
        return {each * _THOUSAND if is_rupiah and each < _THOUSAND else each for each in found}

    @cached_property
    def possible_values(self) -> set[int]:
        """`values`, and each other bare number that may be in thousands: "budget 150"."""
        if self._evidence.currency != "IDR":
            return self.values
        return self.values | {
            times(_THOUSAND, count.value)
            for text in self._evidence.customer
            for count in text.counts
            if count.value >= _MIN_SHORT_AMOUNT and not _is_counted(text, count)
            if count.value not in map(text.quantity, text.mentions)
        }

    def spell_out(self, reply: ParsedText) -> ParsedText:
        """Read "buat Kakak 300 ya" as "300rb" if that is hers, or a little below a known price."""
        ends = [each.end for each in reply.counts if self._is_price(reply, each)]
        bare = (each for each in reply.amounts if len(each.value) <= 3)
        short = [each.end for each in bare if re.fullmatch(r"\d{2,3}", reply.quote(each))]
        ends += short if short and any(map(self._is_offer, self.values)) else []
        if not (ends and self._evidence.currency == "IDR"):
            return reply
        text = reply.text
        for end in sorted(ends, reverse=True):
            text = f"{text[:end]}rb{text[end:]}"
        return ParsedText(text, self._evidence.index, self._evidence.currency, reply.about)

    def is_repeated(self, reply: ParsedText, figure: Figure) -> bool:
        """Check for the customer's amount or postcode where it is not stated as the shop's."""
        clause = figure.clause
        facts = self._evidence.facts
        accepts = _ACCEPTS.search(clause.text)
        if figure.amount.is_bare and not (figure.roles or figure.is_named or accepts):
            digits = re.findall(r"\d+", " ".join((*facts.customer, *facts.shop)))
            if reply.quote(figure.amount) in digits and "harga" not in figure.lead.lower():
                return True
        if figure.value not in self.values:
            return False
        if Use.LIMIT in figure.roles or any(w.search(clause.text) for w in (_BUDGET, _DECLINES)):
            return True
        if accepts:
            return False
        following = reply.clauses[reply.clauses.index(clause) + 1 :][:3]
        if any(_DECLINES.search(each.text) for each in following):
            return True
        is_named = figure.roles or within(reply.mentions, Range(clause.start, figure.amount.start))
        return clause.is_question or bool(_INTRODUCES.search(figure.lead) and not is_named)

    def is_accepted(self, reply: ParsedText, figure: Figure) -> bool:
        """Check for a clause that only agrees to her amount, with its first or last words.

        "Boleh, khusus Kakak 50 aja" does. "Maunya sih bisa 50rb" is unclear, so a model judges it.
        """
        clause = figure.clause
        if figure.value not in self.values or clause.is_question or _DECLINES.search(reply.text):
            return False
        rest = reply.text[figure.amount.end : clause.end]
        agrees = _ACCEPTS.match(clause.text.lstrip()) or _ACCEPTS.search(rest)
        return bool(agrees) and not reply.subject_words(clause, _ACCEPTS, _HAGGLES)

    def _is_short(self, text: ParsedText, count: Count) -> bool:
        """Check whether a bare number may be a price in thousands, and not a number of pieces."""
        return not _is_counted(text, count) and self._is_offer(times(_THOUSAND, count.value))

    def _is_hers(self, reply: ParsedText, count: Count) -> bool:
        """Check for an amount of the customer in thousands, however low: 50 for "gocap"."""
        is_bare = count.value >= _MIN_SHORT_AMOUNT and not _is_counted(reply, count)
        return is_bare and times(_THOUSAND, count.value) in self.values

    def _is_price(self, reply: ParsedText, count: Count) -> bool:
        clause = reply.clause_at(count)
        orders = self._evidence.facts.orders
        is_hers = self._is_hers(reply, count) and bool(_ACCEPTS.search(clause.text))
        if not (is_hers or self._is_short(reply, count)) or within(reply.amounts, clause):
            return False
        if any(line.quantity == count.value for order in orders for line in order.lines):
            return False
        names = map(full_name, self._evidence.index.products)
        is_model = is_model_number(reply.text[: count.start], names)
        if is_model or reply.subject_words(clause, _ACCEPTS, _HAGGLES):
            return False
        text = f"{clause.text} {self._evidence.last_message}"
        is_scaled = re.search(rf"\b{count.value}\s?(?:rb|ribu|k|\.000)\b", text, re.IGNORECASE)
        return count.value >= 100 or bool(is_hers or is_scaled or _HAGGLES.search(text))

    def _is_offer(self, value: int) -> bool:
        """Check whether an amount is a little below a total, or the price of the pieces asked."""
        facts = self._evidence.facts
        totals = (each.value for order in facts.orders for each in order.amounts)
        asked = (count.value for text in self._evidence.customer[:1] for count in text.counts)
        counts = {1, *(count for count in asked if count < _MIN_SHORT_AMOUNT)}
        known = (*totals, *(each.price * count for each in facts.products for count in counts))
        return any(each / 2 <= value < each for each in known)


def _is_counted(text: ParsedText, count: Count) -> bool:
    """Check whether a number stands beside a unit or a word for a quantity."""
    after = text.text[count.end :].lstrip()
    before = text.text[: count.start][-20:]
    return count.is_measure or bool(_COUNTS_AFTER.match(after) or _COUNTS_BEFORE.search(before))
