"""Finds bank lines' candidates, in the caller's transaction and without locks."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Sequence
from datetime import datetime
from typing import NamedTuple
from uuid import UUID

from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.bank_line import BankLine, LineOrigin, LinkKind
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.bank_lines.candidates import (
    PAID_BEFORE_ORDERING,
    SEARCHED_WITHIN,
    Candidate,
    Item,
    OpenCredits,
    OpenOrder,
    gross_payouts,
    instalment,
    payer_words,
    recorded_payouts,
    recorded_settlements,
    repeated_payment,
    rough_fits,
    to_candidate,
)
from commerce_agent.domain.services.bank_lines.dating import BankCalendar
from commerce_agent.domain.services.bank_lines.matching import RecordedEntry, is_older, is_round
from commerce_agent.domain.services.bank_lines.ranking import (
    certain_candidate,
    is_identified,
    rank,
    sender_words,
)
from commerce_agent.domain.services.payments.amount_search import Fit
from commerce_agent.domain.services.payments.debts import oldest_first
from commerce_agent.domain.services.payments.near_amounts import (
    near_due_now,
    near_outstanding,
    near_sum,
)
from commerce_agent.domain.value_objects.ids import OrderId


class _Debtor(NamedTuple):
    name: str
    words: frozenset[str]
    debts: Sequence[OpenOrder]


async def find_candidates(
    uow: UnitOfWork, lines: Sequence[BankLine]
) -> dict[UUID, list[Candidate]]:
    """Return each line's candidates, the likeliest first. An explained line has none."""
    found: dict[UUID, list[Candidate]] = {line.id: [] for line in lines}
    unexplained = [line for line in lines if not line.is_explained]
    for account_id in {line.account_id for line in unexplained}:
        own = [line for line in unexplained if line.account_id == account_id]
        found |= await _search_account(uow, account_id, own)
    return found


async def find_lines_for(
    uow: UnitOfWork, order_ids: Collection[OrderId], *, if_certain: bool
) -> list[BankLine]:
    """Return the credits that are likely to pay just these orders, exact ones first.

    A line that is certainly something else is left out, and with ``if_certain`` one that may be.
    """
    orders = await uow.bank_matches.read_orders(order_ids)
    placed = [order.confirmed_at for order in orders if order.confirmed_at]
    if not placed:
        return []
    start = max(placed) - PAID_BEFORE_ORDERING
    lines: dict[UUID, BankLine] = {}
    for near in {near_sum(map(near_due_now, orders)), near_sum(map(near_outstanding, orders))}:
        credits = await uow.bank_matches.unexplained_credits(near, start=start)
        lines |= {line.id: line for line in credits}

    fitting = {}
    for line_id, candidates in (await find_candidates(uow, list(lines.values()))).items():
        certain = certain_candidate(lines[line_id], candidates)
        if if_certain and certain is None:
            continue
        for candidate in [certain] if certain else candidates:
            if candidate.is_likely and candidate.ids == set(order_ids):
                fitting[lines[line_id]] = (not candidate.is_exact, not candidate.is_named)
    return sorted(fitting, key=fitting.__getitem__)


async def _search_account(
    uow: UnitOfWork, account_id: UUID, lines: Sequence[BankLine]
) -> dict[UUID, list[Candidate]]:
    start = min(line.paid_at for line in lines) - SEARCHED_WITHIN
    end = max(line.paid_at for line in lines) + SEARCHED_WITHIN
    # Orders are read first: one that staff are paying now is then seen either way.
    open_orders = await uow.bank_matches.open_orders(start=start, end=end)
    entries = await uow.bank_matches.unlinked_entries(account_id, start=start, end=end)
    items: list[Item] = [*entries, *open_orders]
    fits = list(rough_fits(lines, items))

    orders, receipts = await _load(uow, fits)
    by_amount = defaultdict(list)
    for fit in fits:
        if candidate := to_candidate(fit, orders, receipts):
            by_amount[fit.amount].append(candidate)

    amounts = await uow.bank_matches.unexplained_amounts(start=start, end=end)
    arrived = OpenCredits.of(amounts, items, lines[0].currency)
    from_couriers = [entry for entry in entries if entry.is_from_courier]
    tenant = await uow.tenants.get(uow.tx.tenant_id)
    without_fee = await _payouts_without_fee(uow, lines, entries, amounts)
    transfers = [line for line in lines if line.is_credit and line.origin is None]
    instalments = await _instalments(uow, transfers, open_orders, tenant)
    repeats = await _repeats(uow, transfers, tenant, start=start)
    found = {}
    for line in lines:
        candidates = [
            *by_amount[line.whole_amount],
            *recorded_payouts(line, arrived.unclaimed(from_couriers, line)),
            *gross_payouts(line, without_fee),
            *recorded_settlements(line, entries),
        ]
        ranked = rank(line, candidates, tenant, arrived=arrived)
        likely = [each for each in ranked if each.is_likely]
        others = []
        if not any(each.is_named for each in likely):
            others += instalments.get(line.id, [])
        if not any(is_identified(line, each) for each in likely):
            others += repeats.get(line.id, [])
        if others:
            ranked = rank(line, [*candidates, *others], tenant, arrived=arrived)
        found[line.id] = ranked
    return found


async def _payouts_without_fee(
    uow: UnitOfWork,
    lines: Sequence[BankLine],
    entries: Sequence[RecordedEntry],
    arrived: Collection[int],
) -> list[RecordedEntry]:
    """Return the entries of couriers' payouts that have no fee, and no line of their amount."""
    if not any(line.origin is LineOrigin.PAYOUT for line in lines):
        return []
    found = []
    for entry in entries:
        is_payout = entry.is_from_courier and entry.kind is LinkKind.ACCOUNT_ENTRY
        if is_payout and entry.amount not in arrived:
            payout = await uow.courier_payouts.find_by_entry(entry.id)
            if payout and not payout.fee.amount:
                found.append(entry)
    return found


def _debtors(open_orders: Sequence[OpenOrder]) -> list[_Debtor]:
    """Group each customer's debts. An order that awaits a transfer stays alone."""
    groups = defaultdict(list)
    for order in open_orders:
        if (order.collect_later or order.needs_proof) and order.payer_id and order.outstanding:
            key = order.payer_id if order.collect_later else order.id
            groups[key, order.payer].append(order)
    return [_Debtor(name, payer_words(name), debts) for (_, name), debts in groups.items()]


async def _instalments(
    uow: UnitOfWork, lines: Sequence[BankLine], open_orders: Sequence[OpenOrder], tenant: Tenant
) -> dict[UUID, list[Candidate]]:
    """Return, by line, the orders of each customer whom its text names. She may pay any amount."""
    debtors = [debtor for debtor in _debtors(open_orders) if debtor.words]
    named = []
    for line in lines:
        words = sender_words(line, tenant)
        named += [(line, debtor) for debtor in debtors if debtor.words <= words]
    ids = {debt.id for _, debtor in named for debt in debtor.debts}
    orders = {order.id: order for order in await uow.bank_matches.read_orders(ids)}

    calendar = BankCalendar.of(tenant)
    found = defaultdict(list)
    for line, debtor in named:
        earlier = (debt for debt in debtor.debts if not is_older(line, debt.placed_at, calendar))
        if debts := oldest_first(orders[debt.id] for debt in earlier):
            found[line.id].append(instalment(line, debtor.name, debts))
    return found


async def _repeats(
    uow: UnitOfWork, lines: Sequence[BankLine], tenant: Tenant, *, start: datetime
) -> dict[UUID, list[Candidate]]:
    """Return, by line, the earlier orders with a code that have already received its amount."""
    amounts = {
        line.whole_amount for line in lines if not is_round(line.whole_amount, line.currency)
    }
    paid = await uow.bank_matches.orders_paid_with(amounts, start=start)
    orders = await uow.bank_matches.read_orders({order_id for _, order_id in paid})
    coded = [order for order in orders if order.has_unique_amount and not order.is_test]

    calendar = BankCalendar.of(tenant)
    return {
        line.id: [
            repeated_payment(line, order)
            for order in coded
            if (line.whole_amount, order.id) in paid
            and not is_older(line, order.confirmed_at or order.created_at, calendar)
        ]
        for line in lines
    }


async def _load(
    uow: UnitOfWork, fits: Iterable[Fit[Item]]
) -> tuple[dict[OrderId, Order], dict[UUID, Payment]]:
    """Load the fits' open orders, and the receipts that may need a correction with theirs."""
    order_ids: set[OrderId] = set()
    receipt_ids: set[UUID] = set()
    for fit in fits:
        for item in fit.parts:
            if isinstance(item, OpenOrder):
                order_ids.add(item.id)
            elif item.kind is LinkKind.RECEIPT and not fit.is_exact:
                receipt_ids.update(item.ids)

    receipts = await uow.bank_matches.read_receipts(receipt_ids)
    order_ids.update(key for receipt in receipts for key in receipt.order_ids)
    orders = await uow.bank_matches.read_orders(order_ids)
    return {order.id: order for order in orders}, {receipt.id: receipt for receipt in receipts}
