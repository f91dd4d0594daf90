"""Handles: short codes for products and orders, so that the model never sees a database id."""

import re
from collections.abc import Iterable, Sequence
from itertools import count

from commerce_agent.application.ports.turns.shop_agent import AnyHandle, Handle, OrderHandle
from commerce_agent.application.ports.turns.small_catalogue import ListedVariant
from commerce_agent.domain.value_objects.ids import OrderId, ProductId, VariantId
from shared.kernel.errors import NotFound

_PRODUCT_CODE = re.compile(r"p(\d{1,6})")
_LETTERS = "abcdefghijklmnopqrstuvwxyz"


class UnknownHandle(NotFound):
    code = "unknown_product"
    message = "No product has this code or listed name. Call search_products and use its code."


class UnknownOrder(NotFound):
    code = "unknown_order"
    message = "No order of this number was shown here. List the customer's orders first."


class HandleRegistry:
    """The handles of one conversation.

    ``p1`` is a product and ``p1a`` its first variant; an order's handle is its number. A product
    keeps its code for the whole conversation, and new products continue the count. A product that
    the prompt lists can also be named, and then gets its code.
    """

    def __init__(self, known: Iterable[AnyHandle], listed: Sequence[ListedVariant] = ()) -> None:
        self._listed = listed
        shown = tuple(known)
        self._orders = {each.code: each for each in shown if isinstance(each, OrderHandle)}
        self._by_code = {each.code: each for each in shown if isinstance(each, Handle)}
        self._products = {
            handle.product_id: handle.code
            for handle in self._by_code.values()
            if handle.variant_id is None
        }
        self._variants = {
            handle.variant_id: handle.code
            for handle in self._by_code.values()
            if handle.variant_id is not None
        }
        numbers = (_PRODUCT_CODE.match(code) for code in self._by_code)
        self._last = max((int(match[1]) for match in numbers if match), default=0)
        self._new: list[AnyHandle] = []

    @property
    def has_orders(self) -> bool:
        """True if any order was shown."""
        return bool(self._orders)

    @property
    def product_ids(self) -> list[ProductId]:
        """The products that were shown, in the order of their first appearance."""
        return list(self._products)

    def restore_new(self, handles: Iterable[AnyHandle]) -> None:
        """Undo `take_new` for handles that were not journaled, so the next result stores them."""
        self._new += handles

    def get(self, code: str) -> Handle:
        """Resolve a product code, or a listed name. Raises `UnknownHandle`."""
        handle = self._by_code.get(code.strip().lower()) or self._named(code)
        if handle is None:
            raise UnknownHandle(product=code[:20])
        return handle

    def any_variant(self, code: str) -> VariantId | None:
        """Return the variant of a code, or the first of those that a name with a colour fits."""
        handle = self.get(code)
        named = (e for e in self._variants_named(code) if _words(e.product) != _words(code))
        return handle.variant_id or next((each.variant_id for each in named), None)

    def order(self, number: str) -> OrderId:
        """Resolve an order number. Raises `UnknownOrder`."""
        handle = self._orders.get(number.strip().upper())
        if handle is None:
            raise UnknownOrder(order=number[:30])
        return handle.order_id

    def show(
        self, product_id: ProductId, variant_ids: Sequence[VariantId]
    ) -> tuple[str, dict[VariantId, str]]:
        """Return the codes of a product and its variants, creating missing ones."""
        code = self._products.get(product_id)
        if code is None:
            self._last += 1
            code = self._products[product_id] = f"p{self._last}"
            self._add(Handle(code=code, product_id=product_id))
        return code, {each: self._variant(code, product_id, each) for each in variant_ids}

    def show_order(self, order_id: OrderId, number: str) -> None:
        """Register an order, so that tools may act on it."""
        if number not in self._orders:
            handle = self._orders[number] = OrderHandle(code=number, order_id=order_id)
            self._new.append(handle)

    def take_new(self) -> tuple[AnyHandle, ...]:
        """Return the handles created since the last call."""
        new = tuple(self._new)
        self._new = []
        return new

    def _named(self, name: str) -> Handle | None:
        """Return the listed variant that has these words, or else the product of several."""
        variants = self._variants_named(name)
        if len({each.product_id for each in variants}) != 1:
            return None
        ids = [variants[0].variant_id] if len(variants) == 1 else []
        code, codes = self.show(variants[0].product_id, ids)
        return self._by_code[codes[ids[0]] if ids else code]

    def _variants_named(self, name: str) -> list[ListedVariant]:
        """List the variants whose product's name begins ``name``, and whose own has the rest."""
        words = _words(name)
        exact = [each for each in self._listed if _words(f"{each.product} {each.name}") == words]
        return exact or [each for each in self._listed if _is_part_of_name(words, each)]

    def _variant(self, product_code: str, product_id: ProductId, variant_id: VariantId) -> str:
        code = self._variants.get(variant_id)
        if code is None:
            free = (product_code + _letters(number) for number in count())
            code = next(candidate for candidate in free if candidate not in self._by_code)
            self._variants[variant_id] = code
            self._add(Handle(code=code, product_id=product_id, variant_id=variant_id))
        return code

    def _add(self, handle: Handle) -> None:
        self._by_code[handle.code] = handle
        self._new.append(handle)


def _words(name: str) -> list[str]:
    return re.findall(r"\w+", name.casefold())


def _is_part_of_name(words: list[str], variant: ListedVariant) -> bool:
    product = _words(variant.product)
    rest = set(words[len(product) :])
    return words[: len(product)] == product and rest <= set(_words(variant.name))


def _letters(number: int) -> str:
    """Convert an index to a letter suffix: a … z, aa, ab …"""
    more, last = divmod(number, len(_LETTERS))
    return (_letters(more - 1) if more else "") + _LETTERS[last]
