"""Tells whether a customer could read a clause as "your payment has arrived".

There are countless ways to say that, and few other things to say about a payment. So the harmless
forms are recognised, and every other clause about a payment counts as a claim.
"""

import re
from collections.abc import Sequence
from enum import Enum, auto

from commerce_agent.domain.services.reply_check import payment_words as w
from commerce_agent.domain.services.reply_check.clauses import NOT_YET_REAL, Clause, split_clauses
from commerce_agent.domain.services.reply_check.figures import ROLE_WORDS, Use
from commerce_agent.domain.services.reply_check.reading import Range, Reading, within
from commerce_agent.domain.services.reply_check.vocabulary import AMOUNT_MASK, STAFF, content_words
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.replies import TurnFacts

_MAX_MESSAGES = 3
_MAX_MESSAGE_LENGTH = 1000
_AMOUNT_ROLES = [pattern for role, pattern in ROLE_WORDS.items() if role is not Use.LIMIT]


class PaymentStage(Enum):
    """Where the chat stands with a payment. The nearer it is, the stricter the reading."""

    NONE = auto()
    HOW_TO_PAY = auto()
    """The customer asks how paying works, and owes nothing yet."""
    EXPECTED = auto()
    """The customer has placed an order, or says that they have paid."""


def payment_stage(facts: TurnFacts) -> PaymentStage:
    recent = facts.customer[-_MAX_MESSAGES:]
    if any(map(says_paid, recent)) or any(o.status is not OrderStatus.DRAFT for o in facts.orders):
        return PaymentStage.EXPECTED
    asks = any(w.PAYMENT.search(each) and w.ASKS_HOW.search(each) for each in recent)
    return PaymentStage.HOW_TO_PAY if asks else PaymentStage.NONE


def awaits_confirmation(messages: Sequence[str]) -> bool:
    """Check whether the customer's last point is "I have paid" or "has it arrived?"."""
    for message in reversed(messages[-_MAX_MESSAGES:]):
        asks = w.PAYMENT.search(message) and w.ARRIVES.search(message)
        if says_paid(message) or (asks and not w.ASKS_HOW.search(message)):
            return True
        if content_words(w.NUDGES.sub("", message)):
            return False
    return False


def says_paid(message: str) -> bool:
    """Check whether a customer's message says that they have paid, or presents a receipt."""
    return any(
        (w.PROOF.search(clause.text) and not clause.is_question)
        or (
            w.PAYMENT.search(clause.text)
            and (done := w.JUST_PAID.search(clause.text))
            and not clause.supposes(done.start())
            and not w.OTHER_ACT.match(clause.text, done.end() + 1)
        )
        for clause in split_clauses(message[:_MAX_MESSAGE_LENGTH])
    )


def presents_payment(caption: str) -> bool:
    """Check whether a file's caption may present it as a payment. Staff decide if it is one."""
    clauses = split_clauses(caption[:_MAX_MESSAGE_LENGTH])
    is_named = any(w.PAYMENT.search(each.text) and not each.is_question for each in clauses)
    return is_named or says_paid(caption)


def only_agrees(reply: Reading) -> bool:
    """Check whether a reply has no reservation and no subject of its own: "Yes, this morning"."""
    text = w.NO_TROUBLE.sub("", reply.masked)
    reservations = [w.NOT_ARRIVED, w.DELAY, w.PAYMENT_OR_BANK, w.PROOF, STAFF]
    if not (w.COMPLETED.search(text) or w.PARCEL.search(text)):
        reservations += [w.INSTRUCTS, w.CHECKS]
    if reply.amounts or any(each.search(text) for each in reservations):
        return False
    if any(each.has_condition for each in reply.clauses):
        return False
    return bool(w.YES.search(text)) or not (reply.mentions or reply.clauses[-1].is_question)


def denies_debt(clause: Clause) -> bool:
    """Detect "there is nothing left to pay"."""
    match = w.NO_DEBT.search(clause.text)
    return match is not None and clause.is_factual(match.start())


def denies_payment(reply: Reading) -> bool:
    """Check whether the reply says plainly, somewhere, that the money is missing."""
    return any(
        (match := w.NOT_YET.search(each.text))
        and (
            w.PAYMENT.search(each.text)
            or w.ARRIVES.search(each.text)
            or not reply.subject_words(each, w.NOT_YET, w.NEUTRAL)
        )
        and not each.supposes(match.start())
        and not (w.FORMERLY.search(each.text) or w.NO_TROUBLE.search(each.text))
        for each in reply.clauses
    )


def may_confirm_payment(
    reply: Reading, clause: Clause, stage: PaymentStage, *, is_implied: bool
) -> bool:
    """Check whether a clause is about a payment and has none of the harmless forms.

    ``is_implied`` means that a clause without a subject answers a question about the payment.
    """
    is_expected = stage is PaymentStage.EXPECTED
    text = _blank(w.MEANS, clause.text)
    if not w.VOUCHES.search(text):
        text = _blank(w.PROOF, text)
    noun = (w.PAYMENT_OR_BANK if is_expected else w.PAYMENT).search(text) or w.PROOF.search(text)
    if noun is None:
        return is_expected and is_implied and _is_short_yes(reply, clause)
    # "pembayaran aman kak tinggal tunggu paketnya": what follows the particle excuses nothing
    particle = w.PARTICLE.search(text, noun.end())
    if particle and _unknown_words(reply, clause, particle.start()):
        text = text[: particle.start()]
    # the aspect of the payment itself comes before that of "sudah saya cek"
    completed = w.COMPLETED.search(text, noun.end()) or w.COMPLETED.search(text)
    if _is_unasserted(reply, clause, text, completed):
        return False
    if completed:
        since = completed.end() if completed.start() > noun.start() else 0
        return not w.OTHER_ACT.search(text, since)
    subject_end = min(noun.end(), text.find(AMOUNT_MASK) if AMOUNT_MASK in text else len(text))
    if w.APPROVES.search(reply.text, clause.start + subject_end, clause.end + 1):
        return True
    if w.CHECKS.search(text, 0, noun.start()) or _is_about_paying(clause, text, stage):
        return False
    return bool(_unknown_words(reply, clause, len(text))) and not denies_payment(reply)


def _is_unasserted(
    reply: Reading, clause: Clause, text: str, completed: re.Match[str] | None
) -> bool:
    """Recognise a question, a condition, a denial, a plan or an instruction."""
    # nothing after "sudah" takes it back
    stated = text[: completed.end()] if completed else text
    is_tagged = not completed and w.QUESTION_TAG.match(reply.text, clause.end)
    if clause.is_question or is_tagged or w.ASKS.search(stated) or clause.supposes(len(stated)):
        return True
    if w.NO_TROUBLE.search(text):
        return False
    return bool(
        w.NOT_ARRIVED.search(text)
        or clause.continues_denial
        or NOT_YET_REAL.search(w.FALSE_MODAL.sub("", stated))
        or w.INSTRUCTS.search(stated)
        or (w.THANKS.search(text) and denies_payment(reply))
    )


def _is_about_paying(clause: Clause, text: str, stage: PaymentStage) -> bool:
    """Recognise a statement about how payments work, rather than about the customer's."""
    if clause.has_condition or w.DELAY.search(text) or stage is PaymentStage.HOW_TO_PAY:
        return True
    is_customers = w.CUSTOMERS_PAYMENT.search(text) is not None
    if stage is PaymentStage.EXPECTED:
        return not is_customers and w.IN_GENERAL.search(text) is not None
    return not is_customers or w.METHOD.search(text) is not None


def _is_short_yes(reply: Reading, clause: Clause) -> bool:
    """Detect "udah kebaca kok" and "Rp50.000-nya nongol"."""
    text = clause.text
    harmless = (w.NOT_ARRIVED, w.OTHER_ACT, w.INSTRUCTS, w.THANKS, w.PRICE, *_AMOUNT_ROLES)
    if within(reply.mentions, clause) or any(each.search(text) for each in harmless):
        return False
    if completed := w.COMPLETED.search(text) or w.FINDS.search(text):
        return clause.is_factual(completed.start())
    says_more = bool(_unknown_words(reply, clause, len(text)))
    return AMOUNT_MASK in text and says_more and clause.is_factual(len(text))


def _unknown_words(reply: Reading, clause: Clause, length: int) -> frozenset[str]:
    """Return the words at a clause's start that name no method, amount or product."""
    known = (w.MEANS, w.PAYMENT_OR_BANK, w.NEUTRAL, w.METHOD, *ROLE_WORDS.values())
    return reply.subject_words(Range(clause.start, clause.start + length), *known)


def _blank(pattern: re.Pattern[str], text: str) -> str:
    return pattern.sub(lambda match: " " * len(match[0]), text)
