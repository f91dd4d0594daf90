"""Explains a bank line by one of its candidates, in the caller's transaction."""

import random
from collections.abc import Collection, Sequence
from uuid import UUID

from commerce_agent.application.services.bank_lines.links.candidates import find_candidates
from commerce_agent.application.services.bank_lines.links.entries import explain_with_booked
from commerce_agent.application.services.payments.applications import lock_orders
from commerce_agent.application.services.payments.booking import ReceiptOptions, book_receipts
from commerce_agent.application.services.payments.corrections import correct_amounts
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.bank_line import BankLine, LineLink, LinkKind
from commerce_agent.domain.services.bank_lines.candidates import Candidate
from commerce_agent.domain.services.bank_lines.ranking import certain_candidate
from commerce_agent.domain.services.payments.near_amounts import near_receipt
from commerce_agent.domain.value_objects.ids import OrderId, PaymentId
from commerce_agent.domain.value_objects.payments import ManualMethod
from shared.kernel.errors import Conflict
from shared.kernel.money import Money


class NoSuchCandidate(Conflict):
    code = "no_such_candidate"
    message = "This does not fit the bank line now. Nothing was recorded. Look at the line again."


async def accept_candidate(
    uow: UnitOfWork,
    line_id: UUID,
    ids: Collection[UUID],
    *,
    if_certain: bool,
    actor: str,
    rng: random.Random,
) -> BankLine:
    """Link the candidate's entries, corrected to what came, and pay its orders with the rest."""
    await lock_orders_of(uow, ids)
    line = await uow.bank_lines.get(line_id)
    line.require_unexplained()
    candidate = await _get_candidate(uow, line, ids, if_certain=if_certain)

    links = await _link_recorded(uow, candidate, actor, rng)
    if candidate.orders:
        links += await _pay_orders(uow, line, candidate, actor, rng)
    await explain_with_booked(uow, line, links, actor=actor)
    return line


async def lock_orders_of(uow: UnitOfWork, ids: Collection[UUID]) -> None:
    """Lock the orders among these ids, and those of the receipts among them."""
    orders = await uow.bank_matches.read_orders([OrderId(key) for key in ids])
    receipts = await uow.bank_matches.read_receipts(ids)
    paid = [key for receipt in receipts for key in receipt.order_ids]
    await lock_orders(uow, [*paid, *(order.id for order in orders)])


async def restore_amounts(
    uow: UnitOfWork, links: Sequence[LineLink], *, actor: str, rng: random.Random
) -> None:
    """Take back the corrections that a released line made, where the receipts still allow it."""
    for link in links:
        if link.corrected_from is None:
            continue
        receipt = await uow.payments.get(PaymentId(link.entry_id))
        orders = await lock_orders(uow, receipt.order_ids)
        if link.corrected_from in near_receipt(receipt, orders):
            await correct_amounts(uow, [receipt], link.corrected_from, actor=actor, rng=rng)


async def _get_candidate(
    uow: UnitOfWork, line: BankLine, ids: Collection[UUID], *, if_certain: bool
) -> Candidate:
    found = await find_candidates(uow, [line])
    candidates = found[line.id]
    acceptable = (candidate for candidate in candidates if candidate.can_be_accepted)
    named = next((candidate for candidate in acceptable if candidate.ids == set(ids)), None)
    if named is None:
        raise NoSuchCandidate
    if if_certain and named is not certain_candidate(line, candidates):
        raise NoSuchCandidate
    return named


async def _link_recorded(
    uow: UnitOfWork, candidate: Candidate, actor: str, rng: random.Random
) -> list[LineLink]:
    """Correct the entries to their share of the line, and return the links to them."""
    total = candidate.amount - candidate.new_money
    if total == candidate.recorded.exact:
        return [link for entry in candidate.entries for link in entry.links]

    recorded = [await uow.payments.get(PaymentId(key)) for key in candidate.entry_ids]
    before: dict[PaymentId | None, int] = {each.id: each.balance.captured for each in recorded}
    return [
        LineLink(
            kind=LinkKind.RECEIPT, entry_id=receipt.id, corrected_from=before.get(receipt.corrects)
        )
        for receipt in await correct_amounts(uow, recorded, total, actor=actor, rng=rng)
    ]


async def _pay_orders(
    uow: UnitOfWork, line: BankLine, candidate: Candidate, actor: str, rng: random.Random
) -> list[LineLink]:
    claims = [(await uow.orders.get(key), claim) for key, claim in candidate.claims().items()]
    amount = Money(candidate.new_money, line.currency)
    options = ReceiptOptions(
        bank_line=line,
        paid_at=line.paid_at,
        accept_near=True,
        accept_earlier=candidate.is_earlier_total,
    )
    transfer = ManualMethod.BANK_TRANSFER
    receipts = await book_receipts(uow, claims, transfer, amount, actor, options, rng)
    return [LineLink(kind=LinkKind.RECEIPT, entry_id=each.id, is_booked=True) for each in receipts]
