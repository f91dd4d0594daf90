"""Chooses the words with which a block names the question that staff were asked.

A block is not checked, and later replies may cite it. So it has only a few words of the model's,
and no code, link, claim about an order, or number that is written as money.
"""

import re
from textwrap import shorten
from typing import Final

from commerce_agent.domain.services.intents.consent import is_quote
from commerce_agent.domain.services.reply_check.claims import ClaimKind, find_claims
from commerce_agent.domain.services.reply_check.scan import MASK, scan
from commerce_agent.domain.services.reply_check.vocabulary import content_words

_MAX_LENGTH: Final = 100
_MAX_TOPIC_WORDS: Final = 6
_MAX_READ_LENGTH: Final = 600
_TOPICS: Final = (ClaimKind.FREE, ClaimKind.DISCOUNT)
"""Words such as "gratis" are what she asks about. They promise nothing inside her question."""
_ATTACHMENT: Final = re.compile(r"\[[^\[\]]*\]+")
_SENTENCE_END: Final = re.compile(r"\n|(?<=[?!])\s|(?<=\w{4}\.)\s")
_QUESTION_MARKS: Final = re.compile(r" ?[?？]+")
_GAP: Final = re.compile(rf"{MASK}+(?:\s+{MASK}+)*")
_UNQUOTABLE: Final = str.maketrans("", "", '[]“”"')


def topic_subject(topic: str, currency: str) -> str:
    """Return the model's name for a question; empty if it is long or claims anything."""
    words = topic.split()
    text = " ".join(words).strip(" ,.!?")
    is_plain = len(words) <= _MAX_TOPIC_WORDS and not any(find_claims(text, currency=currency))
    return text if is_plain and text == question_subject(text, text, text, currency) else ""


def question_subject(question: str, customer_text: str, written: str, currency: str) -> str:
    """Return her words that are closest to ``question``; empty if she wrote none.

    ``customer_text`` is her unanswered messages, and ``written`` all that she wrote, oldest first.
    """
    words = question if is_quote(question, written) else _closest(question, customer_text, written)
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


def _closest(question: str, customer_text: str, written: str) -> str:
    """Return the latest of her sentences that share most words with a question, or all her text."""
    wanted = content_words(question)
    for text in (customer_text, written):
        sentences = reversed(_SENTENCE_END.split(text))
        closest = max(sentences, key=lambda each: len(wanted & content_words(each)))
        if wanted & content_words(closest):
            # an earlier sentence may only name the goods that she now asks about
            return (
                closest
                if text is customer_text or not content_words(customer_text)
                else f"{closest}, {customer_text}"
            )
    return customer_text
