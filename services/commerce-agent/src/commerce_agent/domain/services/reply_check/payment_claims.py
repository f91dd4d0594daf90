"""Recognises a customer's report of a payment. Staff decide whether there was one."""

from commerce_agent.domain.services.reply_check.clauses import split_clauses
from commerce_agent.domain.services.reply_check.vocabulary import DONE, MONEY, words

_MAX_MESSAGE_LENGTH = 1000
PAYMENT = words(
    rf"""{MONEY.pattern} | \w+bayar\w* | \w*lunas\w* | setoran\w* | pay(?:ing)? | transfers
    | transferred | owe[sd]? | remittance"""
)
PROOF = words(
    r"""buktinya | (?:bukti|screenshot|ss|foto)\s(?:transfer|tf|(?:pem)?bayar)\w*
    | struk(?:nya)? | proof\sof\s\w+ | (?:transfer\s)?receipt(?!\sof)"""
)
JUST_PAID = words(
    rf"""{DONE.pattern} | dh | uda | tadi | td | (?:baru|h?abis)(?=\s(?:aja|bayar|tf|transfer))
    | ha(?:s|ve)(?=\s(?:been|\w+ed)) | \w+'ve | was | already | done | ago | paid | sent
    | transferred"""
)
OTHER_ACT = words(
    r"""\w*cek | termasuk | \w*[pm]ilih | lewat | habis | bisa | boleh | \w*[pm]esan | check\w*"""
)
"""Things that may have happened while nothing was paid."""


def says_paid(message: str) -> bool:
    """Check whether a customer's message says that they have paid, or presents a receipt."""
    return any(
        (PROOF.search(clause.text) and not clause.is_question)
        or (
            PAYMENT.search(clause.text)
            and (done := JUST_PAID.search(clause.text))
            and not clause.supposes(done.start())
            and not OTHER_ACT.match(clause.text, done.end() + 1)
        )
        for clause in split_clauses(message[:_MAX_MESSAGE_LENGTH])
    )


def presents_payment(caption: str) -> bool:
    """Check whether a file's caption may present it as a payment."""
    clauses = split_clauses(caption[:_MAX_MESSAGE_LENGTH])
    is_named = any(PAYMENT.search(each.text) and not each.is_question for each in clauses)
    return is_named or says_paid(caption)
