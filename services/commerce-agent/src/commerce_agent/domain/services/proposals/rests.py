"""Checks what a chat says about the debt that stays after a payment: its size and its day."""

from dataclasses import replace
from datetime import datetime

from commerce_agent.domain.entities.proposals.content import ProposedPayment
from commerce_agent.domain.services.proposals.evidence import (
    Unfounded,
    amounts_in,
    as_number,
    unanswered_claims,
)
from commerce_agent.domain.services.proposals.transcript import Lines, TranscriptLine
from shared.kernel.money import Money


def with_old_debt(payment: ProposedPayment, total: Money, transcript: Lines) -> ProposedPayment:
    """Add the whole of its old debt. Raises `Unfounded` unless the chat names that or its rest."""
    readings = {as_number(total)}
    if payment.amount is not None:
        readings.add(as_number(total) - as_number(payment.amount))
    if readings.isdisjoint(amounts_in(transcript)):
        raise Unfounded("Nobody wrote this old_debt_total or its rest. Correct it or leave it out.")
    return replace(payment, old_debt_total=total, is_outside_books=True)


def with_payday(
    payment: ProposedPayment,
    pay_by: datetime,
    source: TranscriptLine | None,
    quoted: Lines,
    transcript: Lines,
) -> tuple[ProposedPayment, Lines]:
    """Add the day for the rest, as agreed or as a claim. Return the payment with its messages."""
    claims = [] if pay_by == payment.pay_by else unanswered_claims(source, quoted, transcript)
    lines = [line for line in transcript if line in (*quoted, *claims, source)]
    if claims:
        return replace(payment, claimed_pay_by=pay_by), lines
    return replace(payment, pay_by=pay_by, claimed_pay_by=None), lines
