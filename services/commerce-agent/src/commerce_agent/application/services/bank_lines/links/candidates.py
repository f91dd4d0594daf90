"""Finds bank lines' candidates, in the caller's transaction and without locks."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from typing import NamedTuple
from uuid import UUID

from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.bank_line import BankLine, LineOrigin, LinkKind
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.payment import Payment
from commerce_agent.domain.entities.proposals.content import ProposedOrder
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
    mistaken_payment,
    name_words,
    payer_words,
    proposed,
    recorded_payouts,
    recorded_settlements,
    repeated_payment,
    rough_fits,
    to_candidate,
)
from commerce_agent.domain.services.bank_lines.dating import BankCalendar
from commerce_agent.domain.services.bank_lines.hints import MAX_EARLIER_LINES, PayerHints
from commerce_agent.domain.services.bank_lines.matching import RecordedEntry, is_older, is_round
from commerce_agent.domain.services.bank_lines.proposals import OpenProposal, asked_amounts
from commerce_agent.domain.services.bank_lines.ranking import (
    certain_candidate,
    is_identified,
    names_other,
    rank,
    sender_words,
)
from commerce_agent.domain.services.payments.amount_search import Fit
from commerce_agent.domain.services.payments.debts import oldest_first
from commerce_agent.domain.services.payments.near_amounts import (
    near_due_now,
    near_earlier,
    near_outstanding,
    near_range,
    near_sum,
)
from commerce_agent.domain.services.payments.rounding import max_distance
from commerce_agent.domain.value_objects.ids import OrderId


class _Debtor(NamedTuple):
    id: UUID
    name: str
    words: frozenset[str]
    debts: Sequence[OpenOrder]


async def find_candidates(
    uow: UnitOfWork,
    lines: Sequence[BankLine],
    *,
    new_entry: RecordedEntry | None = None,
    taken: Collection[UUID] = (),
    proposal_amounts: Mapping[UUID, int] | None = None,
    with_hints: bool = True,
) -> dict[UUID, list[Candidate]]:
    """Return each line's candidates, the likeliest first. An explained line has none.

    Args:
        new_entry: An entry that is being recorded. It takes the place of its orders.
        taken: The entries that the transaction has linked, but not yet written.
        proposal_amounts: What proposals would book, where the caller has priced them.
        with_hints: Let `PayerHints` order equal candidates, and offer a known sender's debts.
            No automatic link may rest on them.
    """
    found: dict[UUID, list[Candidate]] = {line.id: [] for line in lines}
    unexplained = [line for line in lines if not line.is_explained]
    for account_id in {line.account_id for line in unexplained}:
        own = [line for line in unexplained if line.account_id == account_id]
        start, end = _searched_span(own)
        # Orders are read first: one that staff are paying now is then seen either way.
        orders = await uow.bank_matches.open_orders(start=start, end=end)
        entries = await uow.bank_matches.unlinked_entries(account_id, start=start, end=end)
        proposals = await _open_proposals(uow, orders, proposal_amounts or {})

        entries = [entry for entry in entries if entry.id not in taken]
        if new_entry is not None:
            entries = [new_entry, *(entry for entry in entries if new_entry.id not in entry.ids)]
            orders = [order for order in orders if order.id not in new_entry.order_ids]
        found |= await _search(uow, own, entries, orders, proposals, with_hints=with_hints)
    return found


async def find_for_report(uow: UnitOfWork, report: BankLine, sender_id: UUID) -> list[Candidate]:
    """Return the candidates of money that a chat reports, without those of the chat's customer.

    ``report`` comes from `as_line`. Its money may be in any account, and may have its line already.
    """
    start, end = _searched_span([report])
    orders = await uow.bank_matches.open_orders(start=start, end=end)
    entries = await uow.bank_matches.receipts(start=start, end=end)
    proposals = await _open_proposals(uow, orders, {})
    found = await _search(
        uow,
        [report],
        [entry for entry in entries if entry.payer_id != sender_id and not entry.is_from_courier],
        [order for order in orders if order.payer_id != sender_id],
        [each for each in proposals if each.payer_id != sender_id],
        with_hints=False,
    )
    return found[report.id]


async def find_lines_for_proposal(
    uow: UnitOfWork, proposal_id: UUID, amount: int
) -> list[BankLine]:
    """Return the credits of about an open proposal's ``amount`` that may be its money.

    Lines with the customer's name come first, then exact ones. A line that names another customer
    or is certainly something else is left out.
    """
    tenant = await uow.tenants.get(uow.tx.tenant_id)
    near = near_range(amount, 0, tenant.currency)
    start = await uow.now() - SEARCHED_WITHIN
    credits = await uow.bank_matches.unexplained_credits(near, start=start)
    lines = [line for line in credits if proposal_id not in line.rejected_ids]
    found = await find_candidates(uow, lines, proposal_amounts={proposal_id: amount})

    fitting = {}
    for line in lines:
        if certain_candidate(line, found[line.id]):
            continue
        for candidate in found[line.id]:
            if candidate.is_likely and proposal_id in candidate.ids and not candidate.names_other:
                fitting[line] = (not candidate.is_named, not candidate.is_exact)
    return sorted(fitting, key=fitting.__getitem__)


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
    ranges = {near_sum(map(near_due_now, orders)), near_sum(map(near_outstanding, orders))}
    if len(orders) == 1:
        ranges.update(near_earlier(orders[0]))
    for near in ranges:
        credits = await uow.bank_matches.unexplained_credits(near, start=start)
        lines |= {line.id: line for line in credits}

    fitting = {}
    for line_id, candidates in (await find_candidates(uow, list(lines.values()))).items():
        certain = certain_candidate(lines[line_id], candidates)
        if if_certain and certain is None:
            continue
        for candidate in [certain] if certain else candidates:
            if (
                candidate.is_likely
                and candidate.ids == set(order_ids)
                and not candidate.names_other
            ):
                fitting[lines[line_id]] = (not candidate.is_exact, not candidate.is_named)
    return sorted(fitting, key=fitting.__getitem__)


async def without_other_names(
    uow: UnitOfWork, lines: Sequence[BankLine], customer_id: UUID
) -> list[BankLine]:
    """Leave out the lines that name another customer instead of this one."""
    tenant = await uow.tenants.get(uow.tx.tenant_id)
    own = payer_words(await uow.bank_matches.customer_name(customer_id))
    customers = await _customers_named_by(uow, lines, tenant)
    return [
        line for line in lines if not names_other(sender_words(line.text, tenant), own, customers)
    ]


async def from_known_senders(uow: UnitOfWork, lines: Sequence[BankLine]) -> list[BankLine]:
    """Return the credits whose senders have paid for a customer before."""
    tenant = await uow.tenants.get(uow.tx.tenant_id)
    hints = await _payer_hints(uow, tenant)
    credits = (line for line in lines if line.is_credit)
    return [line for line in credits if hints.customers_of(sender_words(line.text, tenant))]


def _searched_span(lines: Sequence[BankLine]) -> tuple[datetime, datetime]:
    times = [line.paid_at for line in lines]
    return min(times) - SEARCHED_WITHIN, max(times) + SEARCHED_WITHIN


async def _search(
    uow: UnitOfWork,
    lines: Sequence[BankLine],
    entries: Sequence[RecordedEntry],
    open_orders: Sequence[OpenOrder],
    proposals: Sequence[OpenProposal],
    *,
    with_hints: bool,
) -> dict[UUID, list[Candidate]]:
    start, end = _searched_span(lines)
    items: list[Item] = [*entries, *open_orders]
    fits = list(rough_fits(lines, items))

    orders, receipts = await _load(uow, fits)
    by_amount = defaultdict(list)
    for fit in fits:
        if candidate := to_candidate(fit, orders, receipts):
            by_amount[fit.amount].append(candidate)

    amounts = await uow.bank_matches.unexplained_amounts(start=start, end=end)
    amounts |= {line.whole_amount for line in lines if line.is_credit and not line.is_private}
    arrived = OpenCredits.of(amounts, items, lines[0].currency)
    from_couriers = [entry for entry in entries if entry.is_from_courier]
    tenant = await uow.tenants.get(uow.tx.tenant_id)
    without_fee = await _payouts_without_fee(uow, lines, entries, amounts)
    transfers = [line for line in lines if line.is_credit and line.origin is None]
    hints = await _payer_hints(uow, tenant) if with_hints else None
    instalments = await _instalments(uow, transfers, _debtors(open_orders), tenant, hints)
    mistakes = await _mistakes(uow, transfers, tenant, start=start)
    repeats = await _repeats(uow, transfers, tenant, start=start)
    fitting = {}
    by_text = {}
    for line in lines:
        proposed_amounts, proposed_names = _proposed(line, proposals, tenant)
        fitting[line.id] = [
            *by_amount[line.whole_amount],
            *proposed_amounts,
            *recorded_payouts(line, arrived.unclaimed(from_couriers, line)),
            *gross_payouts(line, without_fee),
            *recorded_settlements(line, entries),
        ]
        by_text[line.id] = [*proposed_names, *instalments.get(line.id, ())]

    doubtful = [line for line in lines if any(each.is_from_customer for each in fitting[line.id])]
    customers = await _customers_named_by(uow, doubtful, tenant)
    found = {}
    for line in lines:
        ranked = rank(
            line, fitting[line.id], tenant, arrived=arrived, customers=customers, hints=hints
        )
        likely = [each for each in ranked if each.is_likely]
        others = []
        own = [each for each in likely if each.is_named and not each.names_other]
        if all(each.precedes(line) for each in own):
            others += [each for each in by_text[line.id] if not _has_better_use(line, each, ranked)]
        if not any(each.is_recorded or each.has_code for each in own):
            others += mistakes[line.id]
        if not any(is_identified(line, each) for each in likely):
            others += repeats.get(line.id, [])
        if others:
            candidates = [*fitting[line.id], *others]
            ranked = rank(
                line, candidates, tenant, arrived=arrived, customers=customers, hints=hints
            )
        found[line.id] = ranked
    return found


def _has_better_use(line: BankLine, candidate: Candidate, ranked: Sequence[Candidate]) -> bool:
    """Check whether a hinted customer has something that fits the line's amount.

    Even an unlikely receipt counts, because no name has raised its rating.
    """
    if not candidate.rests_on_hint:
        return False
    own = (each for each in ranked if each.payer_id == candidate.payer_id)
    return any((each.is_likely or each.entries) and not each.precedes(line) for each in own)


async def _customers_named_by(
    uow: UnitOfWork, lines: Sequence[BankLine], tenant: Tenant
) -> set[frozenset[str]]:
    """Return the `payer_words` of the customers whose names these lines may have."""
    words = {word for line in lines for word in sender_words(line.text, tenant)}
    names = await uow.bank_matches.customer_names(words) if words else []
    return {name for name in map(payer_words, names) if name <= words}


async def _payer_hints(uow: UnitOfWork, tenant: Tenant) -> PayerHints:
    linked = await uow.bank_matches.linked_texts(limit=MAX_EARLIER_LINES)
    return PayerHints.of([(payer_id, sender_words(text, tenant)) for payer_id, text in linked])


async def _open_proposals(
    uow: UnitOfWork, open_orders: Sequence[OpenOrder], priced: Mapping[UUID, int]
) -> list[OpenProposal]:
    found = await uow.bank_matches.open_proposals()
    if not found:
        return []
    contents = {each.proposal.id: each.proposal.content for each in found}
    sales = {key: sale for key, sale in contents.items() if isinstance(sale, ProposedOrder)}
    ids = {line.product_id for sale in sales.values() for line in sale.lines if line.product_id}
    products = await uow.products.find_many(list(ids), lock=False)
    variants = {variant.id: variant for product in products for variant in product.variants}

    dues: dict[UUID, frozenset[int]] = {
        order.id: frozenset({order.due_now, order.outstanding} - {0}) for order in open_orders
    }
    dues |= {key: asked_amounts(sale, variants) for key, sale in sales.items()}
    return [
        replace(each, amounts=frozenset([priced[each.id]])) if each.id in priced else each
        for each in (OpenProposal.of(proposal, dues) for proposal in found)
    ]


def _proposed(
    line: BankLine, proposals: Sequence[OpenProposal], tenant: Tenant
) -> tuple[list[Candidate], list[Candidate]]:
    """Return the proposals that a credit's amount fits, and the others whose customer it names."""
    if not (proposals and line.is_credit):
        return [], []
    words = sender_words(line.text, tenant)
    by_amount = []
    by_name = []
    for proposal in proposals:
        candidate = proposed(line, proposal)
        if line.whole_amount in candidate.recorded:
            by_amount.append(candidate)
        elif candidate.payer_words and candidate.payer_words <= words:
            by_name.append(candidate)
    return by_amount, by_name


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
    """Group each customer's debts. An order that is not on credit stays alone."""
    groups = defaultdict(list)
    for order in open_orders:
        may_be_paid = order.collect_later or order.needs_proof or not order.has_payment_method
        if may_be_paid and order.payer_id and order.outstanding:
            key = order.payer_id if order.collect_later else order.id
            groups[key, order.payer_id, order.payer].append(order)
    return [
        _Debtor(payer_id, name, payer_words(name), debts)
        for (_, payer_id, name), debts in groups.items()
    ]


async def _instalments(
    uow: UnitOfWork,
    lines: Sequence[BankLine],
    debtors: Sequence[_Debtor],
    tenant: Tenant,
    hints: PayerHints | None,
) -> dict[UUID, list[Candidate]]:
    """Return, by line, the orders of each customer whom it names or whose known sender it has.

    She may pay any amount.
    """
    payers = []
    for line in lines:
        words = sender_words(line.text, tenant)
        hinted = hints.customers_of(words) if hints else set()
        for debtor in debtors:
            is_named = bool(debtor.words) and debtor.words <= words
            if is_named or debtor.id in hinted:
                payers.append((line, debtor, is_named))
    ids = {debt.id for _, debtor, _ in payers for debt in debtor.debts}
    orders = {order.id: order for order in await uow.bank_matches.read_orders(ids)}

    calendar = BankCalendar.of(tenant)
    found = defaultdict(list)
    for line, debtor, is_named in payers:
        earlier = (debt for debt in debtor.debts if not is_older(line, debt.placed_at, calendar))
        if debts := oldest_first(orders[debt.id] for debt in earlier):
            candidate = instalment(line, debtor.name, debts)
            found[line.id].append(replace(candidate, rests_on_hint=not is_named))
    return found


async def _mistakes(
    uow: UnitOfWork, lines: Sequence[BankLine], tenant: Tenant, *, start: datetime
) -> defaultdict[UUID, list[Candidate]]:
    """Return, by line, its named customer's orders that a near line without her name has paid."""
    distance = max_distance(tenant.currency)
    amounts = {line.whole_amount for line in lines}
    by_name = defaultdict(list)
    for paid in await uow.bank_matches.paid_by_lines(amounts, distance=distance, start=start):
        name = payer_words(paid.payer)
        if name and not name <= set(name_words(paid.text)):
            by_name[name].append(paid)

    pairs = []
    for line in lines:
        words = sender_words(line.text, tenant)
        named = (paid for name in by_name if name <= words for paid in by_name[name])
        pairs += [
            (line, each) for each in named if abs(each.amount - line.whole_amount) <= distance
        ]
    ids = {paid.order_id for _, paid in pairs}
    orders = {order.id: order for order in await uow.bank_matches.read_orders(ids)}

    found = defaultdict(list)
    for line, paid in pairs:
        order = orders[paid.order_id]
        had_code = order.has_unique_amount and not is_round(paid.amount, tenant.currency)
        if not had_code:
            found[line.id].append(mistaken_payment(line, order, paid))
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
