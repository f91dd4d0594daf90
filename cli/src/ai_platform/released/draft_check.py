"""The reply check of 0.1.0, which compares single values. The platform uses `check_reply`."""

import re
from collections.abc import Collection, Iterable, Iterator
from functools import lru_cache

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.services.reply_check.check import MAX_DRAFT_LENGTH, draft_length
from commerce_agent.domain.services.reply_check.claims import Claim, ClaimKind, find_claims
from commerce_agent.domain.services.reply_check.evidence import Problem
from commerce_agent.domain.services.reply_check.links import link_fact, normalize_number
from commerce_agent.domain.services.reply_check.scan import MASK
from commerce_agent.domain.services.text.whatsapp_markup import to_whatsapp
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.replies import Fact, FactKind

_PAID = (ClaimKind.ORDERED, ClaimKind.PAID)
_CLAIMS_BY_STATUS = {
    OrderStatus.CONFIRMED: (ClaimKind.ORDERED,),
    OrderStatus.PAID: _PAID,
    OrderStatus.PROCESSING: (*_PAID, ClaimKind.PREPARED),
    OrderStatus.SHIPPED: (*_PAID, ClaimKind.PREPARED, ClaimKind.SENT),
    OrderStatus.DELIVERED: (*_PAID, ClaimKind.PREPARED, ClaimKind.SENT),
    OrderStatus.CANCELLED: (ClaimKind.CANCELLED,),
    OrderStatus.EXPIRED: (ClaimKind.CANCELLED,),
    OrderStatus.REFUNDED: (*_PAID, ClaimKind.REFUND),
}
"""The claims that a reply may make about an order in each status."""


def check_draft(draft: str, facts: Collection[Fact], *, currency: str = "IDR") -> list[Problem]:
    """Return the unsupported claims of a Markdown draft; empty if it may be sent.

    The check reads the text as the customer will see it. It covers amounts in any format, links
    even if obfuscated, and all numbers of eight or more digits. Quantities, times, dates, years and
    sizes are exempt. A problem's text is a normalized excerpt of the draft.
    """
    if (length := draft_length(draft)) > MAX_DRAFT_LENGTH:
        return [Problem(FactKind.NUMBER, f"{length} characters are too many")]
    known = {(fact.kind, fact.value) for fact in facts}
    names = [fact.value for fact in facts if fact.kind is FactKind.NAME]
    problems: dict[Problem, None] = {}
    for claim in find_claims(_without_names(to_whatsapp(draft), names), currency=currency):
        if not any((kind, claim.value) in known for kind in claim.kinds):
            problems[Problem(claim.kind, claim.text)] = None
    return list(problems)


def fixed_facts(
    texts: Iterable[str], links: Iterable[str] = (), *, currency: str = "IDR"
) -> frozenset[Fact]:
    """Extract the facts that any reply may state from the shop's own texts and links."""
    found = {
        Fact(kind, claim.value)
        for text in texts
        for claim in find_claims(text, currency=currency)
        for kind in claim.kinds
    }
    return frozenset(found | {link_fact(link) for link in links})


@lru_cache(maxsize=8192)
def name_fact(name: str, *, currency: str = "IDR") -> Fact | None:
    """Return a fact that allows a product name resembling a claim ("Paket Hemat 2").

    Returns ``None`` if the name needs no fact, or if it contains an amount, a link or a long
    number: a catalogue entry must not be able to redirect customers.
    """
    claims = list(find_claims(name, currency=currency))
    kinds = {claim.kind for claim in claims if not _is_number(claim)}
    harmless = kinds <= {FactKind.PROMISE, FactKind.PRODUCT_CODE}
    return Fact(FactKind.NAME, name) if claims and harmless else None


def phone_fact(number: str) -> Fact:
    digits = "".join(character for character in number if character.isdigit())
    return Fact(FactKind.PHONE, normalize_number(digits))


def order_facts(order: Order) -> Iterator[Fact]:
    """Yield an order's values for `check_draft`."""
    amounts = [order.subtotal, order.total, *(charge.amount for charge in order.charges)]
    for line in order.lines:
        amounts += [line.unit_price.rounded(), line.amount]
        if fact := name_fact(line.name, currency=order.currency):
            yield fact
    yield from (Fact(FactKind.AMOUNT, str(abs(amount.amount))) for amount in amounts)
    claims = (
        (ClaimKind.CANCELLED,) if order.is_reversed else _CLAIMS_BY_STATUS.get(order.status, ())
    )
    yield from (Fact(FactKind.PROMISE, claim) for claim in claims)
    for number in (order.number, order.tracking):
        if number:
            yield Fact(FactKind.ORDER_NUMBER, number.lower())


def _is_number(claim: Claim) -> bool:
    return FactKind.NUMBER in claim.kinds


def _without_names(text: str, names: Iterable[str]) -> str:
    for name in sorted(names, key=len, reverse=True):
        text = re.sub(rf"(?<!\w){re.escape(name)}(?!\w)", MASK, text, flags=re.IGNORECASE)
    return text
