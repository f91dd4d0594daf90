"""The amounts that a customer names. A reply may decline or repeat them, but not accept them."""

import re
from functools import cached_property

from commerce_agent.domain.services.reply_check.evidence import Evidence
from commerce_agent.domain.services.reply_check.figures import ROLE_WORDS, Figure, Use, read_figures
from commerce_agent.domain.services.reply_check.mentions import full_name, is_model_number
from commerce_agent.domain.services.reply_check.parsing import ParsedText, Range, within
from commerce_agent.domain.services.reply_check.vocabulary import DONE, MONEY, NOT, UNIT, words
from commerce_agent.domain.services.text.measures import Count, times

_THOUSAND = 1000
_MIN_SHORT_AMOUNT = 20
"""A smaller bare number is taken for a quantity, unless it is near a price."""
_MIN_SLANG_AMOUNT = 10
"""The same, if she wrote that amount as money and never as a number: "ceban"."""
_ACCEPTS = words(
    r"""oke?y? | okay | boleh | bisa | deal | deh | jadi | aja | saja | cuma | setuju | sepakat
    | (?:di)?kasih | khusus | spesial | nett? | pas | lepas | yaudah | fine | just | can\sdo"""
)
_DECLINES = words(
    rf"""{NOT.pattern}(?!\s(?:termasuk|apa|masalah|problem|includ|kurang|nego)) | maaf | sayang\w*
    | terlalu | modal | rugi | sorry | afraid | unfortunately | too\slow | di\s?bawah\sharga"""
)
_HEDGES = words(r"sih | tapi | tetapi | namun | but | however | wish")
_BUDGET = words(
    rf"{ROLE_WORDS[Use.BUDGET].pattern} | \A\W*(?:dengan|with|kal\w+\s(?:dana|uang)\w*)(?=\s¤)"
)
_INTRODUCES = re.compile(r"(?i)\b(?:untuk|dengan|for|with|kisaran|sekitar|around) (?:harga )?\Z")
_BARGAINS = words(r"(?:nego|\w*tawar|khusus)\w* | deal | nett?")
_HAGGLES = words(rf"{_BARGAINS.pattern} | (?:harga|kurang|buat\ska)\w*")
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
        """Check for her amount as a price: of a product, beside a yes, or with no other words.

        "Boleh, khusus Kakak 50 aja" is one. A reply that may go on to decline it or to name
        another price, such as "Maunya sih bisa 50rb", is unclear, so a model judges it.
        """
        clause = figure.clause
        if figure.value not in self.values or clause.is_question:
            return False
        if self._is_her_money(figure.value):
            return False
        is_bare = not reply.subject_words(clause, _ACCEPTS, _HAGGLES)
        rest = reply.text[figure.amount.end : clause.end]
        if is_bare and (_ACCEPTS.match(clause.text.lstrip()) or _ACCEPTS.search(rest)):
            return not _DECLINES.search(clause.text)

        end = reply.sentence(clause).end
        later = within(reply.amounts, Range(figure.amount.end, len(reply.text)))
        higher = [e for e in later if e.value.isdigit() and int(e.value) > (figure.value or 0)]
        may_counter = higher or within(later, Range(clause.start, end))
        if may_counter or _DECLINES.search(reply.text) or _HEDGES.search(reply.text):
            return False
        words_of_price = (pattern.search(clause.text) for pattern in (_ACCEPTS, _HAGGLES))
        return is_bare or figure.is_named or any(words_of_price)

    def _is_her_money(self, value: int | None) -> bool:
        """Check whether she named an amount as her budget or her payment, and not as a price."""
        return any(
            figure.value == value and (figure.roles & {Use.BUDGET, Use.LIMIT} or _has_paid(figure))
            for text in self._evidence.customer
            for figure in read_figures(text)
        )

    def _is_short(self, text: ParsedText, count: Count) -> bool:
        """Check whether a bare number may be a price in thousands, and not a number of pieces."""
        is_bid = count.value >= _MIN_SHORT_AMOUNT and _BARGAINS.search(text.clause_at(count).text)
        is_offer = is_bid or self._is_offer(times(_THOUSAND, count.value))
        return bool(is_offer) and not _is_counted(text, count)

    def _is_price(self, reply: ParsedText, count: Count) -> bool:
        """Check whether a bare number of a reply is a price in thousands."""
        orders = self._evidence.facts.orders
        is_ordered = any(line.quantity == count.value for order in orders for line in order.lines)
        names = map(full_name, self._evidence.index.products)
        if is_ordered or _is_counted(reply, count):
            return False
        if is_model_number(reply.text[: count.start], names):
            return False

        clause = reply.clause_at(count)
        customer = self._evidence.customer
        value = times(_THOUSAND, count.value)
        is_large = count.value >= _MIN_SHORT_AMOUNT
        written = {amount.value for text in customer for amount in text.amounts}
        is_written = str(value) in written  # 50 for her "gocap"
        if is_written and is_large:
            return True
        if within(reply.amounts, clause) or reply.subject_words(clause, _ACCEPTS, _HAGGLES):
            return False

        text = f"{clause.text} {self._evidence.last_message}"
        is_haggled = bool(_HAGGLES.search(text))
        numbers = {each.value for message in customer for each in message.counts}
        if count.value not in numbers:
            is_hers = is_written and count.value >= _MIN_SLANG_AMOUNT
        else:
            is_hers = is_large and (value in self.values or bool(_BARGAINS.search(text)))
        if is_hers and _ACCEPTS.search(clause.text):
            return True
        is_scaled = re.search(rf"\b{count.value}\s?(?:rb|ribu|k|\.000)\b", text, re.IGNORECASE)
        return self._is_offer(value) and bool(count.value >= 100 or is_scaled or is_haggled)

    def _is_offer(self, value: int) -> bool:
        """Check whether an amount is a little below a total, or the price of the pieces asked."""
        facts = self._evidence.facts
        totals = (each.value for order in facts.orders for each in order.amounts)
        asked = (count.value for text in self._evidence.customer[:1] for count in text.counts)
        counts = {1, *(count for count in asked if count < _MIN_SHORT_AMOUNT)}
        known = (*totals, *(each.price * count for each in facts.products for count in counts))
        return any(each / 2 <= value < each for each in known)


def _has_paid(figure: Figure) -> bool:
    return bool(DONE.search(figure.lead) and MONEY.search(figure.lead))


def _is_counted(text: ParsedText, count: Count) -> bool:
    """Check whether a number stands beside a unit or a word for a quantity."""
    after = text.text[count.end :].lstrip()
    before = text.text[: count.start][-20:]
    return count.is_measure or bool(_COUNTS_AFTER.match(after) or _COUNTS_BEFORE.search(before))
