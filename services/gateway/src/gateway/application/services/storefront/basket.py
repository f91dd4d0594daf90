"""A visitor's basket. It lives in a cookie that holds only ids and quantities."""

import re
import zlib
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from typing import Final, NamedTuple, TypeAlias
from uuid import UUID

from commerce_agent.application.queries.product_queries import ProductRow, VariantRow
from commerce_agent.domain.entities.orders.line import OrderLine, with_price
from commerce_agent.domain.services.catalogue.line_prices import Quantities
from commerce_agent.domain.services.catalogue.option_choice import OptionRequest, choose_options
from commerce_agent.domain.services.customer_texts.storefront import (
    item_name,
    option_line,
    option_name,
    with_quantity,
)
from commerce_agent.domain.services.orders.terms import is_below_minimum
from commerce_agent.domain.value_objects.catalogue.options import ChosenOption
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Unit
from commerce_agent.domain.value_objects.ids import ProductId, VariantId
from shared.kernel.cart import MAX_CART_ITEMS, CartItem
from shared.kernel.errors import Invalid
from shared.kernel.exact import Exact, exact

_MAX_COOKIE_LENGTH: Final = 3800
_ENTRY: Final = re.compile(
    r"([0-9a-f]{32})\.([0-9a-f]{32})((?:\.[0-9a-f]{8}(?:x[0-9]{1,2})?)*)([:~])"
    r"([0-9]{1,9}(?:\.[0-9]{1,3})?)"
)


class BasketFull(Invalid):
    code = "storefront_basket_full"
    message = "Your basket is full. Order it first, or remove something."


class Pick(NamedTuple):
    """A variant with its options, each named by `option_code`."""

    product_id: ProductId
    variant_id: VariantId
    options: tuple[str, ...] = ()
    is_divisible: bool = False
    """Marked with ``~`` in the cookie, so that the page's script counts it as one item."""

    @property
    def key(self) -> str:
        return ".".join((self.product_id.hex, self.variant_id.hex, *self.options))

    @property
    def option_counts(self) -> dict[str, int]:
        parts = (code.partition("x") for code in self.options)
        return {code: int(count or 1) for code, _, count in parts}


Basket: TypeAlias = dict[Pick, Exact]
"""The quantity of each pick, in steps."""


def option_code(group: str, choice: str, count: int = 1) -> str:
    """Return a short name of a choice that does not depend on its position."""
    code = f"{zlib.crc32(option_name(group, choice).encode()):08x}"
    return code if count == 1 else f"{code}x{count}"


def read_cookie(cookie: str) -> Basket:
    basket = {}
    for entry in filter(None, map(_ENTRY.fullmatch, cookie.split("|")[:MAX_CART_ITEMS])):
        product_id, variant_id, codes, mark, steps = entry.groups()
        options = tuple(codes.split(".")[1:])
        pick = Pick(ProductId(UUID(product_id)), VariantId(UUID(variant_id)), options, mark == "~")
        if quantity := exact(Decimal(steps)):
            basket[pick] = quantity
    return basket


def write_cookie(basket: Basket) -> str:
    """Raises `BasketFull`."""
    cookie = "|".join(
        f"{pick.key}{'~' if pick.is_divisible else ':'}{exact(steps)}"
        for pick, steps in basket.items()
        if steps
    )
    if len(cookie) > _MAX_COOKIE_LENGTH or len(basket) > MAX_CART_ITEMS:
        raise BasketFull
    return cookie


def options_of(
    product: ProductRow, counts: Mapping[str, int], unit: Unit = NO_UNIT
) -> tuple[ChosenOption, ...]:
    """Resolve option codes with their counts. Raises as `choose_options`."""
    offered = {
        option_code(group.name, choice.name): OptionRequest(choice.name, group.name)
        for group in product.option_groups
        for choice in group.available
    }
    requests = (
        replace(offered.get(code, OptionRequest(code, code)), count=count)
        for code, count in counts.items()
    )
    return choose_options(product.option_groups, requests, unit=unit)


@dataclass(frozen=True, slots=True)
class BasketLine:
    pick: Pick
    product: ProductRow
    variant: VariantRow
    priced: OrderLine
    """The line that an order would have."""
    is_below_minimum: bool

    @property
    def option_lines(self) -> tuple[str, ...]:
        return tuple(map(option_line, self.priced.options))

    def item(self, language: str) -> CartItem:
        item = CartItem(sku=self.priced.sku, name=self.priced.name, options=self.option_lines)
        return with_quantity(item, self.priced.quantity, self.variant.unit, language)


def basket_lines(basket: Mapping[Pick, Exact], products: Sequence[ProductRow]) -> list[BasketLine]:
    """Price a basket from the catalogue, without the picks that are no longer offered."""
    variants = {(p.id, v.id): (p, v) for p in products for v in p.variants}
    found = []
    for pick, steps in basket.items():
        try:
            product, variant = variants[pick.product_id, pick.variant_id]
            options = options_of(product, pick.option_counts, variant.unit)
            variant.unit.require_recordable(steps)
        except KeyError, Invalid:
            continue
        found.append((pick, product, variant, options, _plain_line(product, variant, steps)))

    available = [line for _, _, variant, _, line in found if variant.in_stock]
    quantities = Quantities.of(available)
    lines = []
    for pick, product, variant, options, line in found:
        priced = with_price(line, variant.offer(quantities.for_line(line)).price, options)
        is_too_few = variant.in_stock and is_below_minimum(available, product)
        lines.append(BasketLine(pick, product, variant, priced, is_too_few))
    return lines


def _plain_line(product: ProductRow, variant: VariantRow, steps: Exact) -> OrderLine:
    return OrderLine(
        variant_id=variant.id,
        product_id=product.id,
        sku=variant.sku,
        name=item_name(product.name, variant.name),
        unit_price=variant.price,
        quantity=steps,
        unit=variant.unit,
        pack=variant.pack,
    )
