"""A shop's counter in memory: catalogue, basket and orders, answering as the agent's tools do.

It keeps the promises that the offline model relies on: which tool is there in which state, what
results look like, and that only code takes the customer's yes.
"""

import json
from collections.abc import Sequence
from dataclasses import dataclass, field
from string import ascii_lowercase
from typing import Any

from langchain_core.messages import (
    AIMessage,
    BaseMessage,
    SystemMessage,
    ToolMessage,
)

from ai_platform.scenarios.shops import ProductSpec, ShopSpec
from commerce_agent.application.ports.turns.actions import action_of
from commerce_agent.domain.services.customer_texts.delivery import delivery_terms
from commerce_agent.domain.services.intents.language import choose_language
from commerce_agent.domain.services.intents.order_confirmation import agrees
from commerce_agent.domain.services.pricing import until_free_shipping
from commerce_agent.domain.services.search.query_terms import words_of
from commerce_agent.domain.services.search.synonyms import with_tenant_words
from commerce_agent.domain.services.search.vocabulary import CatalogueVocabulary
from llm_worker.infrastructure.llm.offline_model import OfflineChatModel
from shared.kernel.money import Money
from tests.unit.offline_model.small_shop import said, tool_schemas

TOOLS = (
    *("search_products", "get_product_details", "send_product_image", "update_basket"),
    *("change_order", "cancel_order", "get_order_status", "get_customer_orders"),
    *("initiate_payment", "check_payment_status", "get_customer_profile"),
    *("update_customer_profile", "hand_over_to_human"),
)

Json = dict[str, Any]


def rupiah(amount: int) -> str:
    return f"Rp{amount:,}".replace(",", ".")


@dataclass
class Order:
    lines: dict[str, int] = field(default_factory=dict)
    """Quantity by the code of a variant."""
    delivery: Json | None = None
    note: str = ""
    number: str | None = None
    status: str = "draft"


class Refused(Exception):
    def __init__(self, code: str, **more: Any) -> None:
        self.error = {"code": code, "message": code, **more}


class Counter:
    """One customer at the counter of ``shop``."""

    def __init__(self, shop: ShopSpec) -> None:
        self.shop = shop
        self.state = "greeting"
        self.orders: list[Order] = []
        self.profile: Json = {"name": None, "language": None, "address": None, "note": None}
        self.handed_over = False
        self.has_pictures = True
        self.calls: list[tuple[str, Json]] = []
        self._words = CatalogueVocabulary(
            names=[product.name for product in shop.products],
            categories=sorted({product.category for product in shop.products if product.category}),
            variant_names=[v.name for product in shop.products for v in product.variants],
            synonyms=with_tenant_words(shop.synonyms.items()),
        )
        self._codes = {
            f"p{number}": product for number, product in enumerate(shop.products, start=1)
        }
        self._history: list[BaseMessage] = []
        self._customer_texts: list[str] = []
        self._asks = False
        self._blocks: dict[str, str] = {}

    # -- the chat -------------------------------------------------------------------------------

    @property
    def _way(self) -> tuple[str, str]:
        """By which way the order goes that was shown, and where."""
        places = [each.delivery for each in self.orders if each.status == "draft"]
        place = (places[-1] or {}) if places else {}
        return str(place.get("method", "")), str(place.get("address", ""))

    async def say(self, *texts: str) -> str:
        """Write to the shop; returns what the customer then reads."""
        self.calls = []
        self._blocks = {}
        began = self.state
        self._customer_texts = [*texts[::-1], *self._customer_texts]
        self._language = choose_language(self.profile["language"], self._customer_texts[:6], "id")
        turn: list[BaseMessage] = [said(text) for text in texts]
        if self._asks and agrees("\n".join(texts), "XX99", *self._way):
            self._call(turn, "confirm_order", {}, "code")
        for _ in range(8):
            tools = tool_schemas(TOOLS)
            model: Any = OfflineChatModel().bind_tools(tools)
            message: AIMessage = await model.ainvoke([self._prompt(began), *self._history, *turn])
            results = [
                self._answer(call["name"], call["args"], str(call["id"]))
                for call in message.tool_calls
            ]
            text = message.text
            if results and not any(each.text.startswith('{"error"') for each in results):
                text = message.tool_calls[-1]["args"].get("reply")
            if text:
                answer = self._placed(text)
                self._history += [*(said(text) for text in texts), AIMessage(answer)]
                return answer
            turn += [message, *results]
        raise AssertionError(f"the model does not stop calling tools: {self.calls}")

    def _prompt(self, state: str) -> SystemMessage:
        shop = self.shop
        delivery = delivery_terms(shop.shipping_rule, "IDR", shop.language)
        policies = "\n".join(f"- {policy}" for policy in (*shop.policies, *delivery))
        return SystemMessage(
            f"Shop: {shop.name}\nLanguage: {self._language}\nConversation: {state}\n"
            f"About: {shop.about}\nAddress: {shop.address}\nHours: {shop.hours}\n"
            f"Policies:\n{policies}\n\nAnswer."
        )

    def _placed(self, text: str) -> str:
        for mark, block in self._blocks.items():
            is_owed = not block.startswith("📦")
            text = f"{text}\n\n{mark}" if is_owed and mark not in text else text
            text = text.replace(mark, block)
        assert "[[" not in text, text
        return text.replace("**", "*")

    def _call(self, turn: list[BaseMessage], name: str, args: Json, call_id: str) -> None:
        turn.append(AIMessage("", tool_calls=[{"name": name, "args": args, "id": call_id}]))
        turn.append(self._answer(name, args, call_id))

    def _answer(self, name: str, args: Json, call_id: str) -> ToolMessage:
        args = {key: value for key, value in args.items() if key != "reply"}
        self.calls.append((name, args))
        execute = getattr(self, f"_{action_of(name, args)}")
        try:
            result = execute(**args)
        except Refused as refused:
            result = {"error": refused.error}
        return ToolMessage(json.dumps(result, ensure_ascii=False), tool_call_id=call_id)

    # -- the catalogue ----------------------------------------------------------------------------

    def _search_products(self, query: str) -> Json:
        terms = [[set(phrase) for phrase in term.phrases] for term in self._words.terms(query)]
        scored = [(self._fits(product, terms), code) for code, product in self._codes.items()]
        full = [code for (count, _), code in scored if count == len(terms)]
        full.sort(key=lambda code: -next(score for score, each in scored if each == code)[1])
        near = [] if full else [code for (count, _), code in scored if count]
        near.sort(
            key=lambda code: next((-count, -name) for (count, name), c in scored if c == code)
        )
        if self.state in ("greeting", "completed") and (full or near):
            self.state = "browsing"
        cards = (self._card(code) for code in (full or near)[:8])
        found = [_cut(card, query) for card in cards]
        note = {"note": "nothing fits exactly; these are the nearest"} if near else {}
        return {"products": found, "total": len(full or near), "query": query, **note} | (
            {} if found else {"categories": sorted({each.category for each in self.shop.products})}
        )

    def _search_knowledge(self, query: str) -> Json:
        asked = {word for word in words_of(query) if len(word) > 3} - {"bisa", "yang", "berapa"}
        found = [title for title in self.shop.faq if asked and asked <= set(words_of(title))]
        return {"passages": [{"title": title, "text": self.shop.faq[title]} for title in found]}

    def _fits(self, product: ProductSpec, terms: Sequence[Sequence[set[str]]]) -> tuple[int, int]:
        name = set(words_of(f"{product.name} {product.category}"))
        kinds = " ".join(each.name for each in product.variants)
        every = name | set(words_of(f"{product.description} {kinds}"))
        return (
            sum(any(_begins(phrase, every) for phrase in term) for term in terms),
            sum(any(_begins(phrase, name) for phrase in term) for term in terms),
        )

    def _get_product_details(self, product: str) -> Json:
        return {"product": self._card(self._product_code(product))}

    def _send_product_image(self, product: str) -> Json:
        return {
            "product": product,
            "name": self._codes[self._product_code(product)].name,
            "sent_with_reply": self.has_pictures,
        }

    def _card(self, code: str) -> Json:
        product = self._codes[code]
        return {
            "code": code,
            "name": product.name,
            "category": product.category,
            "variants": [
                {
                    "code": f"{code}{ascii_lowercase[at]}",
                    "name": variant.name,
                    "price": rupiah(variant.price),
                    "stock": variant.stock,
                    "available": variant.stock > 0,
                }
                | ({"unit": variant.unit, "step": 1 / variant.order_steps} if variant.unit else {})
                for at, variant in enumerate(product.variants)
            ],
            "description": product.description,
        }

    def _product_code(self, code: str) -> str:
        return code.rstrip(ascii_lowercase)

    def _variant(self, code: str) -> tuple[ProductSpec, Any]:
        product = self._codes[self._product_code(code)]
        if code[-1].isdigit():
            if len(product.variants) > 1:
                raise Refused("which_variant")
            return product, product.variants[0]
        return product, product.variants[ascii_lowercase.index(code[-1])]

    # -- the basket -------------------------------------------------------------------------------

    @property
    def basket(self) -> Order | None:
        return next(
            (order for order in self.orders if order.status == "draft" and order.lines), None
        )

    @property
    def baskets(self) -> list[dict[str, int]]:
        """Of all orders with something in them, oldest first."""
        return [self.skus(order) for order in self.orders if order.lines]

    def skus(self, order: Order) -> dict[str, int]:
        return {self._variant(code)[1].sku: units for code, units in order.lines.items()}

    def _fill_basket(self, repeat: str, new_order: bool = False) -> Json:
        placed = [each for each in self.orders if each.number]
        if not placed:
            raise Refused("no_order")
        return [self._add(code, units) for code, units in placed[-1].lines.items()][-1]

    def _change_order(self) -> Json:
        placed = self._latest(None, "confirmed")
        self.orders.append(Order(dict(placed.lines), placed.delivery, placed.note))
        return self._shown(self.orders[-1], "ordering")

    def _add(self, product: str, quantity: int) -> Json:
        self._variant(product)
        order = self.basket
        if order is None:
            order = Order()
            self.orders.append(order)
        order.lines[product] = order.lines.get(product, 0) + quantity
        return self._shown(order, "ordering")

    def _change_basket(
        self, items: Sequence[Json], new_order: bool = False, **details: str
    ) -> Json:
        for item in items:
            self._variant(item["product"])
        if self.basket is None:
            self.orders.append(Order())
        order = self.basket or self.orders[-1]
        lines = order.lines | {item["product"]: item["quantity"] for item in items}
        order.lines = {code: units for code, units in lines.items() if units}
        saved = self._shown(order, "ordering" if order.lines else "browsing")
        has_recap = order.lines and (order.delivery or details)
        return self._quote_total(**details) if has_recap else saved

    def _quote_total(
        self, delivery: str | None = None, address: str | None = None, note: str | None = None
    ) -> Json:
        order = self._open()
        order.note = note or order.note
        if delivery == "pick_up":
            order.delivery = {"method": "pick_up", "address": ""}
        elif delivery or address:
            known = address or (order.delivery or {}).get("address") or self.profile["address"]
            if not known:
                raise Refused("order_incomplete", missing="address")
            order.delivery = {"method": "shipping", "address": known}
        if order.delivery is None:
            raise Refused("order_incomplete", missing="delivery")
        self._asks = True
        result = self._shown(order, "checkout") | {"asks": True}
        ask = "Reply *YES*" if self._language == "en" else "Balas *YA*"
        self._blocks["[[order]]"] = f"🧾 *Ringkasan pesanan*\n{self._bill(order)}\n\n{ask}"
        return result

    def _confirm_order(self) -> Json:
        order = self._open()
        for code, units in order.lines.items():
            product, variant = self._variant(code)
            if units > variant.stock:
                raise Refused("out_of_stock", name=product.name, available=variant.stock)
        order.status = "confirmed"
        order.number = f"KB-2612-{len(self.orders):04}"
        return self._shown(order, "payment") | {"confirmed": True}

    def _cancel_order(self, order: str | None = None) -> Json:
        found = self.basket or self._latest(order, "confirmed")
        found.status = "cancelled"
        self.state = "browsing"
        self._blocks["[[order]]"] = "Dibatalkan."
        return {"cancelled": True, "block": "[[order]]"}

    def _open(self) -> Order:
        if self.basket is None:
            raise Refused("no_order")
        return self.basket

    def _latest(self, number: str | None = None, *statuses: str) -> Order:
        for order in reversed(self.orders):
            if (
                order.lines
                and number in (None, order.number)
                and order.status in (statuses or [order.status])
            ):
                return order
        raise Refused("unknown_order" if number else "no_order")

    def _bill(self, order: Order) -> str:
        prices = {code: self._variant(code)[1].price * units for code, units in order.lines.items()}
        lines = [
            f"{number}. {self._name(code)} × {units} – {rupiah(prices[code])}"
            for number, (code, units) in enumerate(order.lines.items(), start=1)
        ]
        place = order.delivery or {"address": ""}
        where = place["address"] or "Diambil di toko"
        return "\n".join((*lines, f"*Total: {rupiah(sum(prices.values()))}*", where, order.note))

    def _name(self, code: str) -> str:
        product, variant = self._variant(code)
        return f"{product.name} {variant.name}".strip()

    def _shown(self, order: Order, state: str | None = None) -> Json:
        self.state = state or self.state
        self._asks = self._asks and state in (None, "checkout")
        mark = f"[[{order.number or 'order'}]]"
        if state:
            self._blocks[mark] = f"🛒 *Keranjang*\n{self._bill(order)}"
        lines = [
            {
                "product": code,
                "name": self._name(code),
                "quantity": units,
            }
            for code, units in order.lines.items()
        ]
        number = {"number": order.number, "status": order.status} if order.number else {}
        card = {"lines": lines, "delivery": order.delivery, "note": order.note, **number}
        prices = (self._variant(code)[1].price * units for code, units in order.lines.items())
        lacking = until_free_shipping(Money(sum(prices), "IDR"), self.shop.shipping_rule)
        if order.status == "draft" and lacking is not None:
            card["until_free_shipping"] = rupiah(lacking.amount) if lacking.amount else 0
        return {"order": card, "block": mark}

    # -- placed orders ----------------------------------------------------------------------------

    def _get_order_status(self, order: str | None = None) -> Json:
        found = self._latest(order)
        mark = f"[[{found.number or 'order'}]]"
        told = f"📦 {found.number or ''}: {found.status}"
        self._blocks.setdefault(mark, f"{told}\n{self._bill(found)}")
        return self._shown(found)

    def _get_customer_orders(self) -> Json:
        placed = [order for order in reversed(self.orders) if order.number]
        self._blocks["[[orders]]"] = "Pesanan"
        return {"orders": [{"number": each.number} for each in placed], "block": "[[orders]]"}

    def _initiate_payment(self, order: str | None = None) -> Json:
        found = self._latest(order, "confirmed")
        mark = f"[[payment {found.number}]]"
        self._blocks[mark] = "💳 https://pay.example/1"
        return {"order": found.number, "block": mark}

    def _check_payment_status(self, order: str | None = None) -> Json:
        found = self._latest(order, "confirmed", "paid")
        mark = f"[[payment {found.number}]]"
        self._blocks[mark] = "✅ lunas" if found.status == "paid" else "⏳ belum kami terima"
        return {"order": found.number, "paid": found.status == "paid", "block": mark}

    # -- the customer -----------------------------------------------------------------------------

    def _get_customer_profile(self) -> Json:
        return self.profile

    def _update_customer_profile(self, **changes: str) -> Json:
        self.profile |= changes
        return {"updated": sorted(changes)}

    def _hand_over_to_human(self, reason: str, summary: str) -> Json:
        self.handed_over = bool(reason and summary)
        return {"handed_over": True}


def _cut(card: Json, query: str) -> Json:
    """Of more than eight variants, keep only those that share a word with the query."""
    if len(card["variants"]) <= 8:
        return card
    rows = [v for v in card["variants"] if set(words_of(v["name"])) & set(words_of(query))]
    return card | {"variants": rows[:8], "price": card["variants"][0]["price"], "more": "cut"}


def _begins(phrase: set[str], words: set[str]) -> bool:
    """Whether each word of a phrase is there, or begins one, as in the shop's search."""
    return all(
        word in words or (len(word) > 2 and any(other.startswith(word) for other in words))
        for word in phrase
    )
