"""Answers from the facts alone, for a turn whose drafts the reply check has refused."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from commerce_agent.domain.services.reply_check.check import check_reply
from commerce_agent.domain.services.reply_check.evidence import Evidence, Problem, Topic
from commerce_agent.domain.services.reply_check.mentions import full_name
from commerce_agent.domain.services.reply_check.reading import products_of
from commerce_agent.domain.services.reply_check.vocabulary import words
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.order_status import OrderStatus
from commerce_agent.domain.value_objects.replies import AmountRole, OrderFact, TurnFacts
from shared.kernel.money import Money

_MAX_PRODUCTS: Final = 8
_MAX_ORDERS: Final = 3
_ASKS_TOTAL: Final = words(r"total\w* | semuanya | tagihan\w* | altogether")
_TEXTS: Final[Mapping[str, Mapping[str, str]]] = {
    "id": {
        "products": "Ini info terbarunya ya, Kak:",
        "stock": "stok {stock}",
        "sold_out": "sedang habis",
        "made_to_order": "dibuat sesuai pesanan",
        "no_order": "Belum ada pesanan baru atau pembayaran yang tercatat di chat ini, Kak.",
        "empty_basket": "Keranjang Kakak masih kosong. Mau pesan yang mana, dan berapa?",
        "no_offer": "Maaf, Kak, saya tidak bisa menjanjikan diskon, bonus, atau pengembalian dana.",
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
        "products": "Here is the latest:",
        "stock": "{stock} in stock",
        "sold_out": "sold out",
        "made_to_order": "made to order",
        "no_order": "I see no new order and no payment in this chat yet.",
        "empty_basket": "Your basket is still empty. What would you like, and how many?",
        "no_offer": "Sorry, I can't promise a discount, a gift or a refund.",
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
    answer = _Answer(Evidence(facts, currency), language)
    parts = list(answer.parts(draft, topics))
    return "\n\n".join((*parts, answer.texts["staff"])) if parts else None


class _Answer:
    def __init__(self, evidence: Evidence, language: str) -> None:
        self._evidence, self._language = evidence, language
        self.texts = _TEXTS.get(language, _TEXTS["id"])

    def parts(self, draft: str, topics: set[Topic]) -> Iterator[str]:
        evidence = self._evidence
        orders = [each for each in evidence.facts.orders if each.lines][-_MAX_ORDERS:]
        if Topic.OFFER in topics:
            yield self.texts["no_offer"]
        asks_total = Topic.AMOUNT in topics and _ASKS_TOTAL.search(
            f"{evidence.last_message} {draft}"
        )
        if orders and (asks_total or topics & {Topic.ORDER, Topic.BASKET}):
            yield "\n".join(map(self._order, orders))
        elif Topic.BASKET in topics:
            yield self.texts["empty_basket"]
        elif Topic.ORDER in topics:
            yield self.texts["no_order"]
        elif products := list(self._products(draft)):
            yield "\n".join((self.texts["products"], *products))
        elif Topic.OFFER not in topics:
            yield from self._passage()

    def _order(self, order: OrderFact) -> str:
        total = next((each.value for each in order.amounts if each.role is AmountRole.TOTAL), 0)
        lines = ", ".join(f"{line.quantity} × {line.name}" for line in order.lines)
        if not order.number and order.status is not OrderStatus.DRAFT:
            return self.texts["empty_basket"]
        text = self.texts["part_paid" if order.part_paid else order.status]
        paid = self._money(order.part_paid)
        return text.format(number=order.number, total=self._money(total), lines=lines, paid=paid)

    def _products(self, draft: str) -> Iterator[str]:
        """List the products that the customer asked about, or else those that the draft named."""
        evidence = self._evidence
        named = evidence.topic or products_of(evidence.index.find(draft))
        for each in [each for each in evidence.facts.products if each in named][:_MAX_PRODUCTS]:
            uncounted = "made_to_order" if each.is_made_to_order else "sold_out"
            stock = self.texts["stock" if each.stock else uncounted].format(stock=each.stock)
            line = f"- {full_name(each)}: {self._money(each.price)} ({stock})"
            if self._passes(line):  # a product's name may hold a link
                yield line

    def _passage(self) -> Iterator[str]:
        return filter(self._passes, self._evidence.facts.knowledge[:1])

    def _passes(self, text: str) -> bool:
        return not check_reply(text, self._evidence.facts, currency=self._evidence.currency)

    def _money(self, amount: int) -> str:
        return format_money(Money(amount, self._evidence.currency), self._language)
