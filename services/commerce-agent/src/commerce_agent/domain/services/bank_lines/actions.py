"""Chooses what staff are offered first for an unexplained bank line."""

from collections.abc import Sequence
from enum import StrEnum

from commerce_agent.domain.entities.bank_line import BankLine, LineOrigin
from commerce_agent.domain.entities.money_account import AccountKind
from commerce_agent.domain.services.bank_lines.candidates import Candidate
from commerce_agent.domain.services.bank_lines.matching import is_round
from commerce_agent.domain.services.bank_lines.moves import SuggestedMove
from commerce_agent.domain.services.bank_lines.origins import names_provider
from commerce_agent.domain.services.bank_lines.ranking import certain_candidate, is_identified


class LineAction(StrEnum):
    ACCEPT = "accept"
    """Accept the first candidate."""
    PROPOSAL = "proposal"
    """Open the proposal that is the first candidate."""
    CHOOSE = "choose"
    """Choose among the candidates and the suggested move."""
    MOVE = "move"
    """Book the suggested move."""
    ASK_PAYOUT = "ask_payout"
    ASK_ACCOUNT = "ask_account"
    SUPPLIER = "supplier"
    """Pay a debt to a supplier that has its amount."""
    PRIVATE = "private"


def first_action(
    line: BankLine,
    candidates: Sequence[Candidate],
    move: SuggestedMove | None,
    *,
    couriers_hold_money: bool,
) -> LineAction:
    """Offer to book new money only if the line is unlikely to be anything else."""
    certain = certain_candidate(line, candidates)
    if certain and (move is None or not certain.orders or is_identified(line, certain)):
        return LineAction.CHOOSE if is_guess(line, certain) else LineAction.ACCEPT
    if likely := [candidate for candidate in candidates if candidate.is_likely]:
        return LineAction.PROPOSAL if _leads_to_proposal(likely) else LineAction.CHOOSE

    action = _without_candidates(line, move, couriers_hold_money=couriers_hold_money)
    may_be_recorded = any(candidate.entries and candidate.is_exact for candidate in candidates)
    return LineAction.CHOOSE if may_be_recorded and action is not LineAction.PRIVATE else action


def is_guess(line: BankLine, candidate: Candidate) -> bool:
    """Check whether only a common amount points to an order: no code, name or proof."""
    has_proof = any(order.proof_at for order in candidate.orders)
    is_supported = bool(candidate.entries) or candidate.is_named or has_proof
    return not (is_supported or candidate.is_instalment or is_identified(line, candidate))


def has_returned(line: BankLine, candidates: Sequence[Candidate]) -> bool:
    """Check whether a private line has a likely candidate that staff have not rejected."""
    return line.is_private and any(
        candidate.is_likely and not candidate.subject_ids <= line.rejected_ids
        for candidate in candidates
    )


def _leads_to_proposal(likely: Sequence[Candidate]) -> bool:
    """Check that the first candidate is a proposal, and that no other customer's fits as well."""
    first = likely[0]
    equals = (each for each in likely if each.proposal and each.is_named == first.is_named)
    return first.proposal is not None and all(each.payer_id == first.payer_id for each in equals)


def _without_candidates(
    line: BankLine, move: SuggestedMove | None, *, couriers_hold_money: bool
) -> LineAction:
    if move is not None:
        is_by_amount_alone = line.origin is None and move.account.kind is not AccountKind.BANK
        may_be_chance = is_by_amount_alone and is_round(line.whole_amount, line.currency)
        return LineAction.CHOOSE if may_be_chance else LineAction.MOVE
    if line.origin is LineOrigin.PAYOUT and couriers_hold_money and not names_provider(line.text):
        return LineAction.ASK_PAYOUT
    if line.origin in (LineOrigin.PAYOUT, LineOrigin.QRIS):
        return LineAction.ASK_ACCOUNT
    return LineAction.PRIVATE
