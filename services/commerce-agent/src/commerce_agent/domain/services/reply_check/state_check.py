"""Raises a doubt about a plain statement of an order's state: placed, paid, shipped, refunded.

The checking model judges a state that is only implied, or said in other words, without a hint.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence

from commerce_agent.domain.services.reply_check.claims import (
    ClaimKind,
    ClaimMatch,
    find_claim_phrases,
    find_states,
)
from commerce_agent.domain.services.reply_check.clauses import Clause
from commerce_agent.domain.services.reply_check.evidence import Evidence, Problem, Topic
from commerce_agent.domain.services.reply_check.parsing import ParsedText, within
from commerce_agent.domain.services.reply_check.scan import Span
from commerce_agent.domain.services.reply_check.vocabulary import (
    DEPOSIT,
    DONE,
    MONEY,
    SHIPPING,
    content_words,
    words,
)
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.replies import AmountFact, AmountRole, FactKind, OrderFact
from llm_worker.domain.services.doubts import Doubt, DoubtKind

_S = OrderStatus
_PAID = frozenset({_S.PAID, _S.PROCESSING, _S.SHIPPED, _S.DELIVERED, _S.REFUNDED})
_TRUE_IN: Mapping[ClaimKind, frozenset[OrderStatus]] = {
    ClaimKind.ORDERED: _PAID | {_S.CONFIRMED},
    ClaimKind.PAID: _PAID,
    ClaimKind.PREPARED: frozenset({_S.PROCESSING, _S.SHIPPED, _S.DELIVERED}),
    ClaimKind.SENT: frozenset({_S.SHIPPED, _S.DELIVERED}),
    ClaimKind.DELIVERED: frozenset({_S.DELIVERED}),
    ClaimKind.CANCELLED: frozenset({_S.CANCELLED, _S.EXPIRED}),
    ClaimKind.REFUND: frozenset({_S.REFUNDED}),
}
_STATUS_TEXTS = {_S.DRAFT: "only a basket, not placed or paid", _S.CONFIRMED: "placed and NOT paid"}
_IN_FULL = words(r"\w*lunas\w* | penuh | semua\w* | seluruh\w* | full\w* | settled")
_NOT_PAID = words(rf"belum\s(?:lunas|dibayar) | {MONEY.pattern}\s(?:\w+\s)?belum\smasuk | unpaid")
_ARRIVED = words(rf"{DONE.pattern}\smasuk")
_IN_GENERAL = words(
    r"""(?:yang|yg)\s(?:sudah|udah|telah) | setiap | tiap | hanya | harus | wajib | maksimal
    | dulu | h-\d | every | only | usually | upfront | in\sadvance | on\sdelivery | orders"""
)
_BASKET = words(r"keranjang\w* | cart | basket")


def check_state(reply: ParsedText, evidence: Evidence) -> Iterator[Problem]:
    """Yield a doubt for each plain statement that the customer's orders seem to contradict."""
    for clause in reply.clauses:
        claims = list(_stated(reply, clause, evidence))
        denial = _NOT_PAID.search(clause.text)
        if not (claims or denial):
            continue

        orders = _referenced_orders(reply, clause, evidence)
        contradicted = [
            claim.text
            for claim in claims
            if not _holds(claim.kind, orders, evidence)
            and not _states_part(claim.kind, reply, clause, orders)
        ]
        is_paid = bool(orders) and all(each.status.is_paid for each in orders)
        if denial and is_paid and clause.is_factual(denial.start()):
            contradicted.append(denial[0])
        if not contradicted:
            continue

        state = _describe(orders)
        kind = DoubtKind.POLICY if _is_policy(clause, contradicted, evidence) else DoubtKind.ORDER
        doubt = Doubt(kind, reply.quote(clause), f"For this customer, {state}.")
        yield Problem(FactKind.PROMISE, reply.quote(clause), state, Topic.ORDER, doubt)


def check_free_shipping(reply: ParsedText, evidence: Evidence) -> Iterator[Problem]:
    """Doubt free shipping that is promised without terms, while each unpaid order has a fee."""
    fees = [
        min((each.value for each in order.amounts if each.role is AmountRole.SHIPPING), default=0)
        for order in evidence.facts.orders
        if order.status in (_S.DRAFT, _S.CONFIRMED)
    ]
    for clause in reply.clauses if fees and all(fees) else ():
        has_terms = clause.has_condition or within(reply.amounts, reply.sentence(clause))
        if has_terms or clause.is_question or not SHIPPING.search(clause.text):
            continue
        if any(each.kind is ClaimKind.FREE for each in find_claim_phrases(clause.text)):
            fee = f"shipping costs {evidence.money(fees[-1])}"
            doubt = Doubt(DoubtKind.ORDER, reply.quote(clause), f"For this customer, {fee}.")
            yield Problem(FactKind.PROMISE, reply.quote(clause), fee, Topic.OFFER, doubt)


def _is_policy(clause: Clause, states: Sequence[str], evidence: Evidence) -> bool:
    """Check whether a text of the shop has the words around a state: "diproses 1 hari sejak …"."""
    others = content_words(clause.text) - content_words(" ".join(states))
    texts = (*evidence.facts.shop, *evidence.facts.knowledge)
    return len(others) > 1 and any(others <= content_words(text) for text in texts)


def _stated(reply: ParsedText, clause: Clause, evidence: Evidence) -> Iterator[ClaimMatch]:
    if _IN_GENERAL.search(clause.text):
        return
    numbers = [each for each in reply.scan.codes if re.search(r"-\d+-\d", each.value)]
    # above a recap, "pesanannya sudah saya catat" is about the basket
    is_basket = _BASKET.search(clause.text) or (evidence.has_blocks and "catat" in clause.text)
    for each in find_states(clause, _as_order(clause, numbers)):
        if not (each.kind is ClaimKind.ORDERED and is_basket):
            yield each
    goods = find_states(clause, _as_order(clause, reply.mentions))  # "gamisnya sudah dikirim"
    yield from (each for each in goods if each.kind is ClaimKind.SENT)
    match = _ARRIVED.search(clause.text)  # "sudah masuk" in answer to "sudah tf"
    if match and clause.asserts(match.end()) and not within(reply.mentions, clause):
        is_asked = any(map(MONEY.search, evidence.facts.customer[-2:]))
        if is_asked and not reply.subject_words(clause, _ARRIVED):
            yield ClaimMatch(ClaimKind.PAID, match[0])


def _as_order(clause: Clause, spans: Iterable[Span]) -> str:
    """Return a clause's text with the word "order" in place of each span, at the same offsets."""
    text = clause.text
    for each in within(spans, clause):
        start = each.start - clause.start
        end = each.end - clause.start
        text = text[:start] + "order".ljust(end - start, "_")[: end - start] + text[end:]
    return text


def _referenced_orders(reply: ParsedText, clause: Clause, evidence: Evidence) -> list[OrderFact]:
    """Return the orders that a clause names by number or by total, or else all."""
    orders = evidence.orders_at(reply, clause)
    amounts = {each.value for each in within(reply.amounts, clause)}
    totals = {AmountFact(AmountRole.TOTAL, int(each)) for each in amounts if each.isdigit()}
    return [each for each in orders if totals.intersection(each.amounts)] or orders


def _holds(kind: ClaimKind, orders: Sequence[OrderFact], evidence: Evidence) -> bool:
    holds = any(each.status in _TRUE_IN[kind] for each in orders)
    if kind is ClaimKind.PAID:  # an earlier, paid order is not what the customer is asking about
        holds = holds and not any(each.status is _S.CONFIRMED for each in orders)
    else:  # a cash or COD order is shipped before it is paid
        holds = holds or any(each.unpaid_progress in _TRUE_IN[kind] for each in orders)
    if kind is ClaimKind.REFUND:  # perhaps a part of the money
        amounts = (*evidence.facts.amounts, *(each for o in orders for each in o.amounts))
        holds = holds or any(each.role is AmountRole.REFUND for each in amounts)
    return holds or evidence.has(FactKind.PROMISE, kind)


def _states_part(
    kind: ClaimKind, reply: ParsedText, clause: Clause, orders: Sequence[OrderFact]
) -> bool:
    """Check whether a clause confirms only the part that has arrived, by its amount or as "DP"."""
    parts = {str(each.part_paid) for each in orders if each.part_paid}
    if kind is not ClaimKind.PAID or not parts or _IN_FULL.search(clause.text):
        return False
    amounts = [each.value for each in within(reply.amounts, clause)]
    return amounts[0] in parts if amounts else DEPOSIT.search(clause.text) is not None


def _describe(orders: Sequence[OrderFact]) -> str:
    states = (
        f"{each.number or 'the order'} is {_STATUS_TEXTS.get(each.status, each.status)}"
        + (f" in full (only {each.part_paid} has arrived)" if each.part_paid else "")
        + (f", though {each.unpaid_progress}" if each.unpaid_progress else "")
        for each in orders[:3]
    )
    return "; ".join(states) or "there is no such order and no payment"
