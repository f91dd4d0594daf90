"""The evidence of a proposal: who wrote its messages, and whether staff have answered them.

A model judges what a message means. These rules check only its author, its place in the chat and
its numbers. The errors are written for the model, which may correct its proposal.
"""

from collections.abc import Iterable, Sequence, Set
from dataclasses import replace
from decimal import Decimal
from itertools import takewhile
from uuid import UUID

from commerce_agent.domain.entities.proposals.content import ProposedOrder
from commerce_agent.domain.entities.proposals.proposal import Proposal, ProposalStatus
from commerce_agent.domain.services.proposals.transcript import Lines, TranscriptLine
from commerce_agent.domain.services.reply_check.visible_text import visible_text
from commerce_agent.domain.services.text.number_words import find_numbers
from commerce_agent.domain.value_objects.tenants.locale import minor_digits
from shared.kernel.money import Price


class Unfounded(Exception):
    """The chat does not back a proposal."""


class NothingNew(Unfounded):
    """The chat proves that a proposal is known, over or no sale. Nothing is lost without it."""


class UnwrittenAmount(Unfounded):
    """Code cannot find an amount in the chat. It may be made up, or slang."""


def of_staff(lines: Iterable[TranscriptLine]) -> list[TranscriptLine]:
    """Return staff's lines to this customer. A broadcast states prices, but agrees to nothing."""
    own = (line for line in lines if line.by == "staff")
    return [line for line in own if not (line.is_deleted or line.is_broadcast)]


def with_guesses_as_staffs(lines: Lines) -> list[TranscriptLine]:
    """Count the lines that were only guessed to be the phone's greeting as staff's."""
    return [replace(line, by="staff") if line.may_be_staffs else line for line in lines]


def of_customer(lines: Iterable[TranscriptLine]) -> list[TranscriptLine]:
    return [line for line in lines if line.by == "customer" and not line.is_deleted]


def quotes_of(proposal: Proposal, transcript: Lines) -> list[TranscriptLine]:
    return [line for line in transcript if line.id in proposal.quoted_ids]


def answers(claims: Lines, lines: Lines, transcript: Lines) -> list[TranscriptLine]:
    """Return staff's ``lines`` that follow all of the claims, and their edits too."""
    last = max(map(transcript.index, claims), default=-1)
    edits = [claim.changed_at for claim in claims if claim.changed_at]
    return [
        line
        for line in of_staff(transcript[last + 1 :])
        if line in lines
        and not line.is_blank
        and all(line.written_at >= edited_at for edited_at in edits)
    ]


def customers_turn(line: TranscriptLine, transcript: Lines) -> list[TranscriptLine]:
    """Return what the customer wrote between a line and staff's next one."""
    later = transcript[transcript.index(line) + 1 :]
    return of_customer(takewhile(lambda other: not of_staff([other]), later))


def unanswered_claims(
    source: TranscriptLine | None, quoted: Lines, transcript: Lines
) -> list[TranscriptLine]:
    """Return the customer's claims of a term without a number that no quote of staff follows.

    If the model does not name its ``source``, all that the customer wrote last may claim it.
    """
    claims = of_customer(quoted if source is None else [source])
    last = of_staff(quoted)[-1:]
    if source is None and last and not answers(last, transcript, transcript):
        claims += customers_turn(last[0], transcript)
    return [line for line in claims if not answers([line], quoted, transcript)]


def with_claims(quoted: Lines, claims: Lines, transcript: Lines) -> list[TranscriptLine]:
    """Add the customer's claims to the quotes, with staff's first answer if none is quoted."""
    wanted = [*quoted, *claims]
    if claims and not answers(claims, quoted, transcript):
        wanted += answers(claims, transcript, transcript)[:1]
    return [line for line in transcript if line in wanted]


def has_staffs_word(quoted: Lines, proposal: Proposal, transcript: Lines) -> bool:
    """Check for a line of staff that is newer than a proposal, and follows the customer's."""
    last_words = answers(of_customer(quoted), quoted, transcript)
    return any(line.written_at > proposal.created_at for line in last_words)


def without_closing_lines(quoted: Lines) -> Lines:
    """Leave out what the customer wrote after staff's last line, such as "ok"."""
    own = of_staff(quoted)
    return quoted[: quoted.index(own[-1]) + 1] if own else quoted


def require_current(decisive: Lines) -> None:
    """Raise `Unfounded` if all of these lines are from before the number was linked."""
    if all(line.is_earlier for line in decisive):
        raise NothingNew("It was over before the books began. Leave it out.")


def require_sale(quoted: Lines, earlier: Sequence[Proposal], *, is_change: bool) -> None:
    """Raise `Unfounded` unless staff took part, and no earlier order has used these messages."""
    if not of_staff(quoted):
        raise NothingNew(
            "It quotes no message of staff. The customer's words alone are not enough."
        )
    require_current(quoted)
    require_unused(quoted, earlier, is_change=is_change)


def require_unused(quoted: Lines, earlier: Sequence[Proposal], *, is_change: bool) -> None:
    """Raise `Unfounded` if an earlier order has used these messages.

    A change, and what staff have dismissed, may use them again together with a later message.
    """
    ids = {line.id for line in quoted}
    for proposal in earlier:
        if not isinstance(proposal.content, ProposedOrder) or ids.isdisjoint(proposal.quoted_ids):
            continue
        may_reuse = is_change or proposal.status is ProposalStatus.DISMISSED
        if not (may_reuse and quoted[-1].at > proposal.created_at):
            raise NothingNew(
                "Its messages belong to an order in <books>. Leave it out if it is the same."
                " For a change, give replaces. For another one, quote only its own messages."
            )


def changed_quotes(proposal: Proposal, transcript: Lines) -> list[TranscriptLine]:
    """Return those of its messages that were edited or deleted after it was made."""
    quoted = quotes_of(proposal, transcript)
    return [line for line in quoted if line.changed_at and line.changed_at > proposal.created_at]


def numbers_in(lines: Iterable[TranscriptLine]) -> set[Decimal]:
    """Return the numbers of these messages as they are written: 45 for "45 aja"."""
    return {number for line in lines for number in _numbers(line)}


def _numbers(line: TranscriptLine) -> set[Decimal]:
    numbers = {number.value for number in find_numbers(visible_text(line.text))}
    if line.is_spoken:  # speech joins a price and a quantity: "tiga ribu satu" is Rp3.000 for one
        numbers |= {Decimal(int(number) // 100 * 100) for number in numbers if number > 1000}
    return numbers


def amounts_in(lines: Iterable[TranscriptLine]) -> set[Decimal]:
    """Return the numbers of these messages, also as thousands: "45 aja" may be Rp45.000."""
    numbers = numbers_in(lines)
    return numbers | {number * 1000 for number in numbers}


def posts_in(lines: Iterable[TranscriptLine]) -> list[TranscriptLine]:
    """Return the shop's quoted posts as broadcasts, each with the id of the line that quotes it."""
    return [
        TranscriptLine(id=line.id, by="staff", text=line.post, at=line.at, is_broadcast=True)
        for line in lines
        if line.post
    ]


def unproved_sources(readings: Set[Decimal], lines: Lines) -> list[UUID]:
    """Return the pictures, voice notes and posts with an amount that the shop never typed."""
    typed = [line for line in lines if line.by != "customer" and not line.is_spoken]
    if readings & numbers_in(typed):
        return []
    reported = [*posts_in(lines), *(line for line in lines if line.is_spoken)]
    ids = {line.id for line in reported if readings & amounts_in([line])}
    return [line.id for line in lines if line.id in ids or readings & line.pictured]


def as_number(money: Price) -> Decimal:
    """Return an amount in major units, as a chat states it."""
    return Decimal(money.amount).scaleb(-minor_digits(money.currency))
