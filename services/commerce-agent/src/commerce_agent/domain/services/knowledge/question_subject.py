"""Chooses the customer's words with which a block names the question that staff were asked.

A block is not checked, and later replies may cite it. So it has none of the model's words, and
none of her codes, links, claims about an order, or numbers that are written as money.
"""

import re
from textwrap import shorten
from typing import Final

from commerce_agent.domain.services.intents.consent import is_quote
from commerce_agent.domain.services.reply_check.claims import ClaimKind, find_claims
from commerce_agent.domain.services.reply_check.scan import MASK, scan
from commerce_agent.domain.services.reply_check.vocabulary import content_words

_MAX_LENGTH: Final = 100
_MAX_READ_LENGTH: Final = 600
_TOPICS: Final = (ClaimKind.FREE, ClaimKind.DISCOUNT)
"""Words such as "gratis" are what she asks about. They promise nothing inside her question."""
_ATTACHMENT: Final = re.compile(r"\[[^\[\]]*\]+")
_SENTENCE_END: Final = re.compile(r"\n|(?<=[?!])\s|(?<=\w{4}\.)\s")
_QUESTION_MARKS: Final = re.compile(r" ?[?？]+")
_GAP: Final = re.compile(rf"{MASK}+(?:\s+{MASK}+)*")
_UNQUOTABLE: Final = str.maketrans("", "", '[]“”"')


def question_subject(question: str, said: str, written: str, currency: str) -> str:
    """Return her words that are closest to ``question``; empty if she wrote none.

    ``said`` is her unanswered messages, and ``written`` all that she wrote, oldest first.
    """
    words = question if is_quote(question, written) else _closest(question, said, written)
    words = " ".join(_ATTACHMENT.sub(" ", words).split())[:_MAX_READ_LENGTH]
    # with a question mark, the reply would count as asking her something after a recap
    words = _QUESTION_MARKS.sub(",", words).strip(" ,.!")
    text = scan(words.translate(_UNQUOTABLE), currency).text
    claims = [each for each in find_claims(text, currency=currency) if each.value not in _TOPICS]
    for claim in sorted(claims, key=lambda each: -len(each.text)):
        text = text.replace(claim.text, MASK)

    subject = shorten(_GAP.sub("…", text), _MAX_LENGTH, placeholder=" …")
    is_clean = all(each.value in _TOPICS for each in find_claims(subject, currency=currency))
    return subject if is_clean and any(map(str.isalpha, subject)) else ""


def _closest(question: str, said: str, written: str) -> str:
    """Return the latest of her sentences that share most words with a question, or ``said``."""
    wanted = content_words(question)
    for text in (said, written):
        sentences = reversed(_SENTENCE_END.split(text))
        closest = max(sentences, key=lambda each: len(wanted & content_words(each)))
        if wanted & content_words(closest):
            return closest
    return said
