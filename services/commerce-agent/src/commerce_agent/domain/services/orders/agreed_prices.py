"""Unit prices that staff agreed with a customer, in place of the catalogue's."""

from collections.abc import Mapping, Sequence

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.errors import BadOrder
from commerce_agent.domain.entities.orders.line import OrderLine
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.services.catalogue.price_sheets import (
    AgreedPrice,
    at_catalogue_prices,
    with_agreed,
)
from commerce_agent.domain.value_objects.ids import LineId, ProductId
from shared.kernel.money import Price


def agree_prices(
    order: Order,
    named: Sequence[tuple[LineId, Price | None]],
    products: Mapping[ProductId, Product],
) -> None:
    """Give a priced draft's lines the named unit prices, which then hold in corrections too.

    Raises `BadOrder`, `CurrencyMismatch`.
    """
    order.require_currency(*(price for _, price in named))
    wanted: dict[LineId, Price] = {}
    for line_id, named_price in named:
        price = order.line(line_id).unit_price if named_price is None else named_price
        if price.amount < 0:
            raise BadOrder("A price cannot be negative.")
        if wanted.setdefault(line_id, price) != price:
            raise BadOrder("The same item has two prices. Add a note to one of them.")
    if all(wanted[line.id] == line.unit_price for line in order.catalogue_lines):
        return

    listed = at_catalogue_prices(order.catalogue_lines, order.terms.sheets)
    special = {line.product_id for line in listed if wanted[line.id] != line.unit_price}
    agreed = tuple(
        _agreed_price(line, wanted[line.id], products[line.product_id])
        for line in listed
        if line.product_id in special
    )
    order.price_from(with_agreed(order.terms.sheets, agreed))


def specially_priced(order: Order) -> list[tuple[OrderLine, Price]]:
    """Return each line whose agreed price is not the catalogue's, with the catalogue's."""
    listed = at_catalogue_prices(order.lines, order.terms.sheets)
    pairs = zip(order.lines, listed, strict=True)
    return [
        (line, usual.unit_price) for line, usual in pairs if line.unit_price != usual.unit_price
    ]


def is_usual_price(line: OrderLine, order: Order, earlier: Sequence[Order]) -> bool:
    """Check for one of the variant's quantity prices, or for one that the customer had before."""
    wholesale = (
        step.price + line.surcharge
        for sheet in order.terms.sheets
        for step in sheet.lower.by_quantity.get(line.variant_id, ())
    )
    sold = (old for sale in earlier for old in sale.lines)
    given = (old.unit_price for old in sold if old.variant_id == line.variant_id)
    return line.unit_price in (*wholesale, *given)


def _agreed_price(line: OrderLine, unit_price: Price, product: Product) -> AgreedPrice:
    own = product.variant(line.variant_id)
    alike = frozenset(
        variant.id
        for variant in product.variants
        if (variant.price, variant.unit) == (own.price, own.unit)
    )
    return AgreedPrice(line_id=line.id, variant_ids=alike, price=unit_price + line.surcharge * -1)
