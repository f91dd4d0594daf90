"""Checks a proposal's evidence: who wrote its messages, and where its amounts stand.

The errors are written for the model, which may correct its proposal.
"""

from collections.abc import Iterator, Sequence
from decimal import Decimal

from commerce_agent.domain.entities.proposals.content import ProposedOrder, ProposedPayment
from commerce_agent.domain.entities.proposals.proposal import Proposal, ProposalStatus
from commerce_agent.domain.services.proposals.transcript import TranscriptLine
from commerce_agent.domain.services.reply_check.visible_text import visible_text
from commerce_agent.domain.services.text.number_words import find_numbers
from commerce_agent.domain.value_objects.tenants.locale import minor_digits
from shared.kernel.money import Money


class Unfounded(Exception):
    """The chat does not back a proposal."""


class UnwrittenAmount(Unfounded):
    """Code cannot find an amount in the chat. It may be made up, or slang."""


def require_evidence(
    content: ProposedOrder | ProposedPayment,
    quoted: Sequence[TranscriptLine],
    transcript: Sequence[TranscriptLine],
) -> None:
    """Raise `Unfounded` unless staff took part, and wrote or answered each amount."""
    staff = [line for line in quoted if line.by == "staff"]
    if not staff:
        raise Unfounded("It quotes no message of staff. The customer's words alone are not enough.")
    decisive = staff if isinstance(content, ProposedPayment) else quoted
    if all(line.is_earlier for line in decisive):
        raise Unfounded("It was over before the books began. Leave it out.")

    answered = transcript[: transcript.index(staff[-1])]
    sources = [
        line
        for line in transcript
        if line.by != "customer" or (line in quoted and line in answered)
    ]
    if isinstance(content, ProposedPayment) and any(line.has_file for line in quoted):
        return  # its amount may stand on a receipt
    written = _numbers(sources)
    for name, readings in _amounts(content):
        if written.isdisjoint(readings):
            raise UnwrittenAmount(
                f"Staff did not write this {name}, nor answer one of `messages` that has it."
                " Give the amount that they named, or leave it out."
            )


def has_customers_amount(order: ProposedOrder, transcript: Sequence[TranscriptLine]) -> bool:
    """Check for an amount that the shop never wrote. Only the model says that staff accepted it."""
    written = _numbers([line for line in transcript if line.by != "customer"])
    return any(written.isdisjoint(readings) for _, readings in _amounts(order))


def require_new(
    content: ProposedOrder | ProposedPayment,
    quoted: Sequence[TranscriptLine],
    earlier: Sequence[Proposal],
    *,
    is_change: bool,
) -> None:
    """Raise `Unfounded` if an earlier proposal of the same kind has used these messages.

    A change, and what staff have dismissed, may use them again together with a later message.
    """
    ids = {line.id for line in quoted}
    for proposal in earlier:
        if proposal.content.kind is not content.kind or ids.isdisjoint(proposal.quoted_ids):
            continue
        may_reuse = is_change or proposal.status is ProposalStatus.DISMISSED
        if not (may_reuse and quoted[-1].at > proposal.created_at):
            raise Unfounded(
                f"Its messages belong to a {content.kind} in <books>. Leave it out if it is the"
                " same. For a change, give replaces. For another one, quote only its own messages."
            )


def has_changed_quote(proposal: Proposal, transcript: Sequence[TranscriptLine]) -> bool:
    """Check whether one of its messages was edited or deleted after it was made."""
    changes = (line.changed_at for line in transcript if line.id in proposal.quoted_ids)
    return any(at is not None and at > proposal.created_at for at in changes)


def _numbers(lines: Sequence[TranscriptLine]) -> set[Decimal]:
    """Return the numbers of these messages, also as thousands: "45 aja" is Rp45.000.

    Zero is among them, because people say "free" without a number.
    """
    values = {each.value for line in lines for each in find_numbers(visible_text(line.text))}
    return {Decimal(0), *values, *(value * 1000 for value in values)}


def _amounts(content: ProposedOrder | ProposedPayment) -> Iterator[tuple[str, set[Decimal]]]:
    """Yield the name of each amount, with the numbers by which a chat may state it."""
    if isinstance(content, ProposedPayment):
        yield "amount", {_major(content.amount)}
        return
    for line in content.lines:
        price = _major(line.agreed_price)
        yield f"price of {line.name}", {price * line.unit.steps, price * line.quantity}
    deal = content.deal
    goods = _major(deal.goods_total)
    fee = _major(deal.shipping_fee)
    yield "goods_total", {goods, goods + fee}
    yield "shipping_fee", {fee}
    yield "discount", {_major(deal.discount)}
    yield "percent", {Decimal(deal.percent or 0)}
    total = _major(content.stated_total)
    yield "total", {total, total - fee}


def _major(money: Money | None) -> Decimal:
    if money is None:
        return Decimal(0)
    return Decimal(money.amount).scaleb(-minor_digits(money.currency))
