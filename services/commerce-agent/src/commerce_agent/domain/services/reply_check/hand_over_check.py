"""Checks statements that staff were called or told."""

from commerce_agent.domain.services.reply_check.clauses import Clause
from commerce_agent.domain.services.reply_check.evidence import Evidence
from commerce_agent.domain.services.reply_check.reading import Reading
from commerce_agent.domain.services.reply_check.vocabulary import PAST, STAFF, words
from commerce_agent.domain.value_objects.replies import STAFF_NOTIFIED

_NOT_HANDED_OVER = "nobody was called; call hand_over_to_human, or only offer it"
_CONNECTS = words(
    r"""(?:di|ter)?(?:sambung|hubung|alih)(?:kan|in) | terhubung | oper
    | (?:connect|transferr?|hand|putt?)(?:ed|ing)?\s(?:you|this)"""
)
_FORWARDS = words(
    r"""(?:di)?(?:terus|sampai|lapor|info|eskalasi)(?:kan|in) | (?:di)?panggil\w*
    | diterima | (?:di|ku)?kabari\w* | (?:di)?beri\s?tahu
    | forwarded | notified | passed | escalated | informed | alerted | told | flagged | contacted"""
)
_WILL_CONTACT = words(
    r"""(?:akan|segera)\s(?:menghubungi|menelepon)
    | will\s(?:contact|call|reach\sout|be\sin\stouch)"""
)
_OFFERS = words(r"bisa | dapat | boleh | mau | can | could | would | happy\sto | like")
_ASKS_TO_REPLY = words(r"balas | ketik | tulis | reply | type | write")


def hand_over_contradiction(reply: Reading, clause: Clause, evidence: Evidence) -> str | None:
    """A hand-over ends the turn without a draft, so a draft that announces one is wrong."""
    text = clause.text
    if not STAFF.search(text) or clause.is_question or clause.has_condition:
        return None
    if match := _CONNECTS.search(text):
        sentence = reply.words_of(reply.sentence(clause))
        is_offer = _OFFERS.search(text, 0, match.start()) or _ASKS_TO_REPLY.search(sentence)
        return None if is_offer or clause.denies(match.start()) else _NOT_HANDED_OVER
    match = _FORWARDS.search(text)
    is_forwarded = match and PAST.search(text) and clause.asserts(match.start())
    if is_forwarded or _WILL_CONTACT.search(text):
        return None if STAFF_NOTIFIED in evidence.facts.values else _NOT_HANDED_OVER
    return None
