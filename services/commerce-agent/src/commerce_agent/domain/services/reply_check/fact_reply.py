"""Answers from the facts alone, for a turn whose drafts the reply check has refused."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import zip_longest
from typing import Final

from commerce_agent.domain.services.reply_check.check import check_reply
from commerce_agent.domain.services.reply_check.evidence import Evidence, Problem, Topic
from commerce_agent.domain.services.reply_check.mentions import axes, full_name
from commerce_agent.domain.services.reply_check.parsing import products_of
from commerce_agent.domain.services.reply_check.scan import scan
from commerce_agent.domain.services.reply_check.vocabulary import words
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.replies import (
    AmountRole,
    LineFact,
    OrderFact,
    ProductFact,
    TurnFacts,
)
from llm_worker.domain.services.doubts import DoubtKind
from shared.kernel.money import Money

_MAX_PRODUCTS: Final = 4
_MAX_VALUES: Final = 12
_MAX_SOLD_OUT: Final = 4
_MAX_ORDERS: Final = 3
_ASKS_TOTAL: Final = words(r"total\w* | semuanya | tagihan\w* | altogether")
_TEXTS: Final[Mapping[str, Mapping[str, str]]] = {
    "id": {
        "price": "**{name}** harganya {price}.",
        "range": "**{name}** harganya {price} sampai {highest}.",
        "available": "Masih tersedia, Kak.",
        "choices": "Yang tersedia: {values}.",
        "sold_out": "Maaf, Kak, sedang habis.",
        "except": "Yang sedang habis: {values}.",
        "more": "dan lainnya",
        "no_order": "Belum ada pesanan baru atau pembayaran yang tercatat di chat ini, Kak.",
        "no_offer": "Maaf, Kak, diskon sebesar itu belum bisa kami berikan.",
        "staff": "Kalau perlu bantuan tim kami, balas *minta staf* ya. 🙏",
        "draft": "Isi keranjang Kakak: {lines}. Total sementara {total}, belum dipesan.",
        "confirmed": "Pesanan {number} ({total}) masih menunggu pembayaran.",
        "part_paid": "Pesanan {number} ({total}) baru dibayar {paid}.",
        "paid": "Pesanan {number} ({total}) sudah lunas.",
        "processing": "Pesanan {number} ({total}) sudah lunas dan sedang disiapkan.",
        "shipped": "Pesanan {number} ({total}) sudah dikirim.",
        "delivered": "Pesanan {number} ({total}) sudah sampai.",
        "cancelled": "Pesanan {number} ({total}) sudah dibatalkan.",
        "expired": "Batas waktu pembayaran pesanan {number} ({total}) sudah lewat.",
        "refunded": "Dana pesanan {number} ({total}) sudah dikembalikan.",
    },
    "en": {
        "price": "**{name}** is {price}.",
        "range": "**{name}** is {price} to {highest}.",
        "available": "It is available.",
        "choices": "Available: {values}.",
        "sold_out": "Sorry, it is sold out at the moment.",
        "except": "Sold out: {values}.",
        "more": "and more",
        "no_order": "I see no new order and no payment in this chat yet.",
        "no_offer": "Sorry, we can't give that discount.",
        "staff": "If you need our team, just reply *talk to staff*. 🙏",
        "draft": "Your basket: {lines}. That is {total} so far, and not ordered yet.",
        "confirmed": "Order {number} ({total}) is still waiting for payment.",
        "part_paid": "Of order {number} ({total}), {paid} is paid so far.",
        "paid": "Order {number} ({total}) is paid.",
        "processing": "Order {number} ({total}) is paid and being prepared.",
        "shipped": "Order {number} ({total}) has been shipped.",
        "delivered": "Order {number} ({total}) has been delivered.",
        "cancelled": "Order {number} ({total}) is cancelled.",
        "expired": "The time to pay for order {number} ({total}) has run out.",
        "refunded": "Order {number} ({total}) has been refunded.",
    },
}


def reply_from_facts(
    draft: str, problems: Sequence[Problem], facts: TurnFacts, *, language: str, currency: str
) -> str | None:
    """Say what is true about the subject of a refused draft; ``None`` if staff have to answer."""
    topics = {each.topic for each in problems}
    if topics & {Topic.HAND_OVER, Topic.UNSOURCED}:
        return None
    is_policy = any(each.doubt and each.doubt.kind is DoubtKind.POLICY for each in problems)
    if is_policy and not facts.orders:  # "no payment is recorded" would answer nothing she asked
        return None
    answer = _Answer(Evidence(facts, currency), language)
    parts = list(answer.parts(draft, topics))
    return "\n\n".join((*parts, answer.texts["staff"])) if parts else None


class _Answer:
    def __init__(self, evidence: Evidence, language: str) -> None:
        self._evidence = evidence
        self._language = language
        self.texts = _TEXTS.get(language, _TEXTS["id"])

    def parts(self, draft: str, topics: set[Topic]) -> Iterator[str]:
        evidence = self._evidence
        orders = [each for each in evidence.facts.orders if each.lines]
        orders = [o for o in orders if o.number or o.status is OrderStatus.DRAFT][-_MAX_ORDERS:]
        if Topic.OFFER in topics:
            yield self.texts["no_offer"]
        asks_total = Topic.AMOUNT in topics and _ASKS_TOTAL.search(
            f"{evidence.last_message} {draft}"
        )
        if orders and (asks_total or Topic.ORDER in topics):
            yield "\n".join(map(self._order, orders))
        elif Topic.ORDER in topics:
            yield self.texts["no_order"]
        elif products := list(self._products(draft)):
            yield from products
        elif Topic.OFFER not in topics:
            yield from filter(self._passes, evidence.facts.knowledge[:1])

    def _order(self, order: OrderFact) -> str:
        total = next((each.value for each in order.amounts if each.role is AmountRole.TOTAL), 0)
        lines = ", ".join(map(self._line, order.lines))
        text = self.texts["part_paid" if order.part_paid else order.status]
        paid = self._money(order.part_paid)
        return text.format(number=order.number, total=self._money(total), lines=lines, paid=paid)

    def _line(self, line: LineFact) -> str:
        steps = line.unit.to_steps(line.quantity)
        return f"{line.unit.format(steps, self._language)} × {line.name}"

    def _products(self, draft: str) -> Iterator[str]:
        """Describe the products that the customer asked about, or else those in the draft."""
        evidence = self._evidence
        named = evidence.topic or products_of(evidence.index.find(draft))
        names = dict.fromkeys(each.name for each in evidence.facts.products if each in named)
        for name in list(names)[:_MAX_PRODUCTS]:
            variants = [each for each in evidence.facts.products if each.name == name]
            asked = [each for each in variants if each in evidence.topic]
            is_in_stock = any(each.in_stock is not False for each in asked)
            text = self._product(asked if is_in_stock else variants, () if is_in_stock else asked)
            found = scan(text, evidence.currency)
            if not (found.links or found.long_numbers):  # a product's name may hold one
                yield text

    def _product(self, variants: Sequence[ProductFact], asked: Sequence[ProductFact]) -> str:
        """Give the price and the choices by axis. ``asked`` are sold out, and are named first."""
        name = variants[0].name if variants[1:] else full_name(variants[0]).replace(" / ", " ")
        by_price = sorted(variants, key=lambda variant: variant.price)
        low, high = (self._money(end.price) + end.unit.per for end in (by_price[0], by_price[-1]))
        price = self.texts["price" if low == high else "range"]
        parts = [price.format(name=name, price=low, highest=high)]
        offered = [axes(each) for each in variants if each.in_stock is not False]
        if not offered or len(variants) == 1:
            return f"{parts[0]} {self.texts['available' if offered else 'sold_out']}"
        by_axis = [list(dict.fromkeys(filter(None, each))) for each in zip_longest(*offered)]
        parts.append(self.texts["choices"].format(values="; ".join(map(self._list, by_axis))))
        left = {value for values in by_axis for value in values}
        # a colour that is sold out in every size is named once
        sold_out = [
            next((value for value in axes(each) if value not in left), " ".join(axes(each)))
            for each in (*asked, *variants)
            if each.in_stock is False
        ]
        if sold_out := list(dict.fromkeys(sold_out)):
            parts.append(self.texts["except"].format(values=self._list(sold_out, _MAX_SOLD_OUT)))
        return " ".join(parts)

    def _list(self, values: Sequence[str], maximum: int = _MAX_VALUES) -> str:
        return ", ".join([*values[:maximum], self.texts["more"]] if values[maximum:] else values)

    def _passes(self, text: str) -> bool:
        return not check_reply(text, self._evidence.facts, currency=self._evidence.currency)

    def _money(self, amount: int) -> str:
        return format_money(Money(amount, self._evidence.currency), self._language)
