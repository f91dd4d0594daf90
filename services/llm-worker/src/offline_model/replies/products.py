"""The product part of a reply: lists, prices, stock and photos."""

from collections.abc import Sequence

from offline_model.dialogue import Dialogue, Result
from offline_model.parsing.intents import Intent
from offline_model.parsing.messages import Request
from offline_model.policy import lookups, naming
from offline_model.policy.lookups import is_by_price
from offline_model.policy.variants import find_variants
from offline_model.replies import formatting
from offline_model.replies.formatting import Reply

_MAX_CHEAPEST = 3


class ProductAnswers:
    """Writer of answers to product questions, based on this turn's tool results."""

    def __init__(self, dialogue: Dialogue, reply: Reply) -> None:
        self._dialogue = dialogue
        self._reply = reply
        self._words = reply.words
        self._listed = 0
        self._max_list_length = max(2, formatting.MAX_PRODUCTS // max(1, _lists_in(dialogue)))

    def answer(self, request: Request, position: int) -> None:
        queries = lookups.resolve(self._dialogue, request, position)
        if queries:
            for query in queries:
                self._found(request, position, query)
        elif request.ordinal is not None:
            self._reply.ask("no_such_number" if self._dialogue.listed else "which_product")
        elif lookups.needs_topic(request):
            self._reply.ask("order_what" if request.intent is Intent.ORDER else "which_product")
        else:
            self._overview(request)

    def _found(self, request: Request, position: int, query: str) -> None:
        result = lookups.search_result(self._dialogue, query)
        products = self._candidates(request, query)
        if result is None or result.failed:
            self._reply.say("tool_failed")
        elif not products:
            self._nothing_found(request, result)
        elif request.wants_cheapest and request.budget is None:
            self._cheapest(products)
        elif not is_by_price(request) and (one := self._single_match(result, query, position)):
            whole = lookups.detailed(self._dialogue, one)
            self._one(request, self._with_asked_variants(whole, position), products)
        else:
            self._several(request, products, result)

    def _candidates(self, request: Request, query: str) -> Sequence[naming.Product]:
        searched = lookups.sorted_query(self._dialogue, request, query)
        products = naming.products_of(lookups.search_result(self._dialogue, searched))
        return _direct_matches(products, query) if is_by_price(request) else products

    def _single_match(self, result: Result, query: str, position: int) -> naming.Product | None:
        return lookups.single_match(result, query) or lookups.best_match(
            result, lookups.mentioned_item(self._dialogue, position), query
        )

    def _with_asked_variants(self, product: naming.Product, position: int) -> naming.Product:
        """Return the product with only the variants that the question is about."""
        mentions = self._dialogue.incoming[position].purchase.mentions
        asked = [kind for item in mentions for kind in find_variants(product, item, loosely=True)]
        kinds = [each for each in naming.variants_of(product) if each in asked]
        return {**product, "variants": kinds} if kinds else product

    def _cheapest(self, products: Sequence[naming.Product]) -> None:
        available = [each for each in products if naming.is_available(each)] or products
        self._list(
            (self._words["cheapest"], sorted(available, key=naming.lowest_price)[:_MAX_CHEAPEST]),
            None,
        )

    def _overview(self, request: Request) -> None:
        result = lookups.search_result(self._dialogue, "")
        products = self._candidates(request, "")
        if not products:
            self._reply.say("tool_failed")
            return
        head = {Intent.RECOMMEND: "recommend", Intent.ORDER: "order_list"}.get(request.intent)
        self._list(self._narrowed(request, products, head or "list_no_topic"), result)
        groups = formatting.categories(products, result.data) if result else []
        if request.intent is Intent.BROWSE and len(groups) > 1:
            self._reply.ask("categories", categories=", ".join(groups))

    def _several(
        self, request: Request, products: Sequence[naming.Product], result: Result
    ) -> None:
        if request.intent is Intent.ORDER:
            head = self._words["order_list"]
        elif result.is_near:
            head = self._words["list_near"]
        elif request.intent is Intent.RECOMMEND:
            head = self._words["recommend"]
        else:
            head = "list_found"
        self._list(self._narrowed(request, products, head), result)
        if request.intent is Intent.ORDER:
            self._reply.ask("order_which")

    def _narrowed(
        self, request: Request, products: Sequence[naming.Product], head: str
    ) -> tuple[str, list[naming.Product]]:
        """Sort and filter by price as requested. Return the heading and the products."""
        head = self._words.get(head, head)
        chosen = list(products)
        if request.intent is Intent.RECOMMEND:
            chosen = [each for each in chosen if naming.is_available(each)][:5] or chosen
        if is_by_price(request):
            chosen.sort(key=naming.lowest_price)
            head = self._words["cheapest"]
        if request.budget is not None:
            fitting = [each for each in chosen if naming.lowest_price(each) <= request.budget]
            head = self._words["within_budget" if fitting else "nothing_within_budget"]
            chosen = fitting or chosen[:3]
        return head, chosen

    def _list(self, chosen: tuple[str, Sequence[naming.Product]], result: Result | None) -> None:
        head, products = chosen
        shown = products[: self._max_list_length]
        self._reply.parts.append(f"{head}\n\n{self._numbered(shown)}")
        total = result.data.get("total") if result else None
        if isinstance(total, int) and total > len(shown) == self._max_list_length:
            self._reply.say("more")
        self._reply.ask("which_one")

    def _numbered(self, products: Sequence[naming.Product]) -> str:
        """Continue the numbering across the lists of a reply, so each number is unique."""
        text = formatting.numbered(products, self._words, first=self._listed + 1)
        self._listed += len(products)
        return text

    def _one(
        self, request: Request, product: naming.Product, products: Sequence[naming.Product]
    ) -> None:
        if request.intent is Intent.STOCK:
            self._stock_of(product, products)
        elif request.intent is Intent.PHOTO:
            self._photo_of(product)
        else:
            self._describe(request, product, products)

    def _describe(
        self, request: Request, product: naming.Product, products: Sequence[naming.Product]
    ) -> None:
        is_priced = request.intent is Intent.PRICE
        wants_text = not is_priced and not self._dialogue.is_retry
        shown = formatting.block(product, self._words, description=wants_text)
        is_known = request.intent in (Intent.DETAILS, Intent.COMPARE) or request.ordinal is not None
        key = "price" if is_priced else "details" if is_known else "one"
        if naming.is_available(product):
            self._reply.say(key, product=shown)
            self._reply.ask("anything_else")
        else:
            self._reply.say(f"{key}_sold_out", product=shown)
            self._suggest_alternatives(product, products)

    def _stock_of(self, product: naming.Product, products: Sequence[naming.Product]) -> None:
        data = lookups.detailed(self._dialogue, product)
        asked = {each.get("code") for each in naming.variants_of(product)}
        variants = [each for each in naming.variants_of(data) if each.get("code") in asked]
        data = {**data, "variants": variants} if variants else data
        self._reply.parts.append(formatting.stock(data, self._words))
        if naming.is_available(data):
            self._reply.ask("anything_else")
        else:
            self._suggest_alternatives(product, products)

    def _photo_of(self, product: naming.Product) -> None:
        """Introduce the photo attached to the reply, or say that there is none."""
        result = self._dialogue.result(lookups.IMAGE, {"product": product.get("code")})
        is_sent = result is not None and result.data.get("sent_with_reply") is True
        shown = formatting.block(product, self._words)
        self._reply.say("photo" if is_sent else "no_photo", product=shown)
        self._reply.ask("anything_else")

    def _suggest_alternatives(
        self, product: naming.Product, products: Sequence[naming.Product]
    ) -> None:
        """Suggest alternatives: other variants first, then other search results."""
        asked = {each.get("code") for each in naming.variants_of(product)}
        whole = next((each for each in products if each.get("code") == product.get("code")), {})
        kinds = [
            each
            for each in naming.variants_of(lookups.detailed(self._dialogue, whole))
            if each.get("code") not in asked and each.get("available") is not False
        ]
        if kinds:
            shown = formatting.block({**whole, "variants": kinds}, self._words, description=False)
            self._reply.parts.append(f"{self._words['instead']}\n\n{shown}")
            self._reply.ask("anything_else")
            return
        others = [
            each
            for each in products
            if each.get("code") != product.get("code") and naming.is_available(each)
        ]
        if others:
            self._reply.parts.append(f"{self._words['instead']}\n\n{self._numbered(others[:3])}")
        self._reply.ask("anything_else")

    def _nothing_found(self, request: Request, empty: Result) -> None:
        if request.intent is Intent.RECOMMEND and naming.products_of(
            lookups.search_result(self._dialogue, "")
        ):
            if not self._listed:  # after a list, "for a dark room" only states the purpose
                self._overview(request)
            return
        self._reply.say("not_found")
        overview = lookups.search_result(self._dialogue, "") or empty
        groups = formatting.categories(naming.products_of(overview), overview.data)
        self._reply.ask("categories" if groups else "offer_person", categories=", ".join(groups))


def _lists_in(dialogue: Dialogue) -> int:
    """Count the product lists in the reply, which share `MAX_PRODUCTS` entries."""
    return sum(
        max(1, len(lookups.resolve(dialogue, request, position)))
        for position, parsed in enumerate(dialogue.incoming)
        for request in parsed.requests
        if parsed.product is request
    )


def _direct_matches(products: Sequence[naming.Product], query: str) -> Sequence[naming.Product]:
    """Prefer matches by category or first word: the cheapest coffee is not a coffee cup."""
    direct = []
    for each in products:
        names = (*naming.category_of(each), *naming.words_of(naming.name_of(each))[:1])
        if any(naming.contains_word(names, word) for word in query.split()):
            direct.append(each)
    return direct or products
