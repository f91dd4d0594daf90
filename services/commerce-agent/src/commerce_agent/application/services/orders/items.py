"""Order lines against the catalogue: adding items, filling a basket, and current prices."""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, fields, replace
from datetime import datetime
from enum import StrEnum

from commerce_agent.application.services.pricing.order_terms import products_in, todays_sheet
from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.catalogue.variant import Variant
from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.orders.errors import BadOrder, BadQuantity, NotForSale
from commerce_agent.domain.entities.orders.line import OrderLine, PriceChange, custom_line, new_line
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.services.catalogue.option_choice import (
    OptionRequest,
    OptionRequired,
    TooManyOptions,
    UnknownOption,
    choose_options,
    requests_for,
)
from commerce_agent.domain.services.catalogue.stock_use import sellable_beside
from commerce_agent.domain.services.customer_texts.storefront import (
    item_name,
    lettering,
    option_name,
    read_option_line,
    read_quantity,
)
from commerce_agent.domain.services.orders.corrections import merged_lines
from commerce_agent.domain.services.orders.terms import require_minimums
from commerce_agent.domain.value_objects.catalogue.options import ChosenOption
from commerce_agent.domain.value_objects.catalogue.units import (
    QuantityNotInSteps,
    UnreadableQuantity,
)
from commerce_agent.domain.value_objects.ids import CUSTOM_PRODUCT, LineId, ProductId, VariantId
from commerce_agent.domain.value_objects.orders.corrections import ItemChange
from commerce_agent.domain.value_objects.pricing import Refunds
from shared.kernel.cart import Cart, CartItem, CartOrigin
from shared.kernel.errors import Detail
from shared.kernel.exact import Exact, rounds_to
from shared.kernel.money import Price

_NO_VARIANT = VariantId(CUSTOM_PRODUCT)


@dataclass(frozen=True, slots=True, kw_only=True)
class OrderItem:
    """A request for a line. Its price comes from the catalogue, unless it is custom."""

    product_id: ProductId = CUSTOM_PRODUCT
    variant_id: VariantId = _NO_VARIANT
    quantity: Exact
    options: Sequence[OptionRequest] = ()
    note: str = ""
    name: str | None = None
    unit_price: Price | None = None
    """With ``name``, for a custom line. Only staff give them."""
    agreed_price: Price | None = None
    """A product's unit price with its options, in an order that staff make."""

    @property
    def is_custom(self) -> bool:
        return self.product_id == CUSTOM_PRODUCT

    @classmethod
    def of(cls, line: OrderLine) -> OrderItem:
        """Request the same as an existing line."""
        return cls(
            product_id=line.product_id,
            variant_id=line.variant_id,
            quantity=line.quantity,
            options=requests_for(line.options),
            note=line.note,
            name=line.name if line.is_custom else None,
            unit_price=line.unit_price if line.is_custom else None,
        )

    def changed(self, change: ItemChange) -> OrderItem:
        """Take the values that a change has. Only the quantity passes to another product."""
        is_same_product = change.product_id in (None, self.product_id)
        given = {name: getattr(change, name) for name in _ITEM_FIELDS}
        return replace(
            self if is_same_product else OrderItem(quantity=self.quantity),
            **{name: value for name, value in given.items() if value is not None},
        )


_ITEM_FIELDS = [each.name for each in fields(OrderItem) if each.name != "agreed_price"]


async def add_to(
    uow: UnitOfWork, order: Order, item: OrderItem, *, limit: int | None = None
) -> OrderLine:
    """Add an item at its current price. Raises as `_line_for` and `Order.add` do."""
    added = await _line_for(uow, item)
    limit = limit or await max_units(uow, order, item.product_id)
    order.add_line(added, max_quantity=limit, at=await uow.now())
    await price_basket(uow, order)
    return order.line(added.id)


async def change_lines(uow: UnitOfWork, order: Order, changes: Sequence[ItemChange]) -> None:
    """Add, change or remove lines of a basket. Raises `LineNotFound`, and as `add_to` does."""
    added = []
    for change in changes:
        if change.line_id is None:
            added.append(OrderItem(quantity=1).changed(change))
            continue
        line = order.line(change.line_id)
        item = await _changed_item(uow, line, change)
        if item.quantity and replace(item, quantity=line.quantity) == OrderItem.of(line):
            limit = await max_units(uow, order, line.product_id)
            order.set_quantity(line.id, item.quantity, max_quantity=limit, at=await uow.now())
        else:
            order.remove(line.id, at=await uow.now())
            added.append(item)
    # last, or "M becomes L, and L becomes XL" would first merge the M into the old L
    for item in added:
        try:
            if item.quantity:
                await add_to(uow, order, item)
        except (OptionRequired, UnknownOption, TooManyOptions, BadQuantity) as error:
            error.data.setdefault("name", (await uow.products.get(item.product_id)).name)
            raise
    await price_basket(uow, order)


async def _changed_item(uow: UnitOfWork, line: OrderLine, change: ItemChange) -> OrderItem:
    """Apply a change to a line. Without a quantity, another variant gets the same whole units.

    Raises `ProductNotFound`, `VariantNotFound`, `QuantityNotInSteps`.
    """
    item = OrderItem.of(line).changed(change)
    is_sent_back = change.is_rounded and rounds_to(line.quantity, change.quantity, least=1)
    if item.is_custom or not (change.quantity is None or is_sent_back):
        return item
    if change.variant_id is None:
        return replace(item, quantity=line.quantity)

    product = await uow.products.get(item.product_id)
    unit = product.variant(item.variant_id).unit
    if is_sent_back:
        is_alike = unit.is_measured and (unit.key, unit.steps) == (line.unit.key, line.unit.steps)
        is_same = is_alike or item.variant_id == line.variant_id
        return replace(item, quantity=line.quantity) if is_same else item
    return replace(item, quantity=unit.to_steps(line.unit.to_units(line.quantity)))


async def _line_for(uow: UnitOfWork, item: OrderItem) -> OrderLine:
    """Raises `ProductNotFound`, `BadOrder`, and as `new_line` and `custom_line` do."""
    if item.is_custom:
        if item.options or item.note:
            raise BadOrder("An item that is not in the catalogue has no options and no note.")
        return custom_line(item.name, item.unit_price, item.quantity)
    if item.name is not None or item.unit_price is not None:
        raise BadOrder("A product has the name and the price that the catalogue gives it.")
    product = await uow.products.get(item.product_id)
    return new_line(product, item.variant_id, item.quantity, options=item.options, note=item.note)


async def max_units(uow: UnitOfWork, order: Order, product_id: ProductId) -> int:
    """Return the most whole units of one variant of a product that the order may have."""
    tenant = await uow.tenants.get(order.tenant_id)
    if product_id == CUSTOM_PRODUCT:
        return tenant.selling.most_per_line
    product = await uow.products.get(product_id)
    return tenant.selling.max_units_of(product)


async def price_basket(uow: UnitOfWork, order: Order) -> None:
    """Apply quantity prices and the customer's price list after a change to the lines."""
    order.follow_packaging(await products_in(uow, order))
    order.apply_prices((await todays_sheet(uow, order)).lower)


async def reprice(uow: UnitOfWork, order: Order, *, at: datetime) -> tuple[PriceChange, ...]:
    """Update a draft to the current prices and surcharges.

    Raises:
        NotForSale: a line's variant or one of its options is no longer on sale.
        OptionRequired, TooManyOptions: the product's groups changed since the line was added.
    """
    options = {}
    for line in order.catalogue_lines:
        product = await uow.products.get(line.product_id)
        variant = product.variant(line.variant_id)
        if not (product.active and variant.active):
            raise NotForSale(
                Detail("%(name)s is not on sale any more", name=line.name), sku=line.sku
            )
        options[line.id] = _current_options(product, line) if order.is_open else line.options
    order.follow_packaging(await products_in(uow, order))
    sheet = await todays_sheet(uow, order)
    return order.reprice(
        sheet.regular,
        at=at,
        options=options,
        lower=sheet.lower,
        surcharges=sheet.surcharges,
        packs=sheet.packs,
    )


def _current_options(product: Product, line: OrderLine) -> tuple[ChosenOption, ...]:
    try:
        return choose_options(product.option_groups, requests_for(line.options), unit=line.unit)
    except UnknownOption as error:
        detail = Detail("an option of %(name)s is not on sale any more", name=line.name)
        raise NotForSale(detail, sku=line.sku, **error.data) from error
    except (OptionRequired, TooManyOptions) as error:
        raise type(error)(
            Detail("%(name)s: %(cause)s", name=line.name, cause=error.detail),
            sku=line.sku,
            **error.data,
        ) from error


async def corrected_lines(
    uow: UnitOfWork, order: Order, changes: Sequence[ItemChange], *, takes_any_weight: bool = False
) -> tuple[OrderLine, ...]:
    """Return a placed order's lines after the changes, not yet priced on its terms.

    With ``takes_any_weight``, measured goods may fall below their minimum, as a scale can show.

    Raises `LineNotFound`, `BelowMinimum`, and as `add_to` and `merged_lines` do.
    """
    if not changes:
        return order.lines
    ids = {each.product_id for each in order.lines}
    ids |= {each.product_id for each in changes if each.product_id}
    products = {each: await uow.products.get(each) for each in sorted(ids - {CUSTOM_PRODUCT})}
    by_line = {order.line(each.line_id).id: each for each in changes if each.line_id}
    if len(by_line) < sum(each.line_id is not None for each in changes):
        raise BadOrder("Name each line only once.")
    left = {each.id: each.quantity for each in order.refunds.remaining(order.lines)}
    wanted: list[tuple[LineId | None, OrderLine]] = []
    for line in order.lines:
        kept = replace(line, quantity=left.get(line.id, 0))
        wanted.append((line.id, await _changed(uow, kept, by_line.get(line.id, ItemChange()))))
    wanted += [(None, await _changed(uow, None, each)) for each in changes if not each.line_id]
    wanted = [(place, _with_unit_as_sold(line, order, products)) for place, line in wanted]

    after = replace(order, lines=merged_lines(order, wanted))
    for line in after.lines:
        order.require_currency(line.unit_price)
        line.require_recordable(line.quantity)
        maximum = await max_units(uow, order, line.product_id)
        if after.units_of(line.variant_id) > max(
            maximum * line.unit.steps, order.units_of(line.variant_id)
        ):
            raise BadQuantity(most=maximum)
    changed = set(after.lines) ^ set(order.lines)
    touched = {
        each.product_id for each in changed if not (takes_any_weight and each.unit.is_measured)
    }
    require_minimums(
        replace(after, lines=tuple(each for each in after.lines if each.product_id in touched)),
        products,
    )
    return after.lines


def _with_unit_as_sold(
    line: OrderLine, order: Order, products: Mapping[ProductId, Product]
) -> OrderLine:
    """Keep the order's name of a unit that was renamed since, so that its lines count together."""
    for sold in order.catalogue_lines:
        unit_today = products[sold.product_id].variant(sold.variant_id).unit
        if (sold.product_id, unit_today) == (line.product_id, line.unit):
            return replace(line, unit=sold.unit)
    return line


async def _changed(uow: UnitOfWork, line: OrderLine | None, change: ItemChange) -> OrderLine:
    """Apply a change to a line, or to none."""
    old = OrderItem.of(line) if line else OrderItem(quantity=1)
    item = await _changed_item(uow, line, change) if line else old.changed(change)
    if item.quantity < 0 or not (line or item.quantity):
        raise BadQuantity
    if line and (not item.quantity or replace(item, quantity=old.quantity) == old):
        return replace(line, quantity=item.quantity)  # it may no longer be on sale
    is_new = line is None or item.product_id != line.product_id
    wants_custom = change.is_custom or change.name or change.unit_price
    if is_new and not (wants_custom or (change.product_id and change.variant_id)):
        raise BadOrder("Name the variant to add.")
    return await _line_for(uow, item)


class Shortfall(StrEnum):
    """Why an item is not in the basket as requested."""

    UNKNOWN = "unknown"
    UNAVAILABLE = "unavailable"
    FEWER = "fewer"
    """It was added, but stock or the shop's limit allows fewer."""
    NEEDS_CHOICE = "needs_choice"
    """The customer has to choose a variant or an option."""
    UNCLEAR = "unclear"
    """Its line in a basket message was edited, or the product has changed since."""
    NOT_IN_STEPS = "not_in_steps"
    """Its quantity is a fraction in which the variant is not sold."""
    OTHER_SHOP = "other_shop"


@dataclass(frozen=True, slots=True)
class LeftOut:
    name: str
    reason: Shortfall
    product_id: ProductId | None = None
    listed_name: str = ""
    """The catalogue's name for the SKU, if ``name`` is the sender's."""


@dataclass(frozen=True, slots=True)
class FilledBasket:
    order: Order
    left_out: tuple[LeftOut, ...]


async def fill_from_cart(uow: UnitOfWork, order: Order, cart: Cart) -> FilledBasket:
    """Replace the basket's products with the cart's. If none of those can be added, they stay."""
    if cart.origin is CartOrigin.OTHER_SHOP:
        return FilledBasket(order, (LeftOut("", Shortfall.OTHER_SHOP),))
    products = await uow.products.find_listed(
        skus=[each.sku for each in cart.items if each.sku],
        names=[each.name for each in cart.items if each.name],
        lock=False,
    )
    if cart.origin is CartOrigin.STOREFRONT:
        tenant = await uow.tenants.get(order.tenant_id)
        found = [_match_written(item, products, tenant.language) for item in cart.items]
    else:
        found = [_match(item, products) for item in cart.items]

    items = [each for each in found if isinstance(each, OrderItem)]
    trial = replace(order, lines=())
    left_out = await _add_all(uow, trial, items)
    if trial.lines:
        for line in order.catalogue_lines:
            order.remove(line.id, at=await uow.now())
        await _add_all(uow, order, items)
    return FilledBasket(order, (*(each for each in found if isinstance(each, LeftOut)), *left_out))


async def fill_from_order(
    uow: UnitOfWork, order: Order, lines: Sequence[OrderLine]
) -> FilledBasket:
    """Add earlier lines at current prices. What the basket already has of them is not doubled.

    Custom lines are left out, because only staff add them.
    """
    held = {each.id: each.quantity for each in order.lines}
    missing = (replace(each, quantity=each.quantity - held.get(each.id, 0)) for each in lines)
    items = [OrderItem.of(each) for each in missing if each.quantity > 0]
    return FilledBasket(order, await _add_all(uow, order, items))


async def changed_for_repeat(
    uow: UnitOfWork, basket: Order, earlier: Order, changes: Sequence[ItemChange]
) -> tuple[OrderLine, ...]:
    """Return an earlier order's changed lines, and clear the basket of the variants that change.

    So the same changes give the same basket again. Raises as `corrected_lines` does.
    """
    lines = await corrected_lines(uow, replace(earlier, refunds=Refunds()), changes)
    changed = {earlier.line(each.line_id).variant_id for each in changes if each.line_id}
    changed |= {each.variant_id for each in changes if each.variant_id}
    for line in basket.catalogue_lines:
        if line.variant_id in changed:
            basket.remove(line.id, at=await uow.now())
    return lines


def changes_between(order: Order, basket: Order) -> tuple[ItemChange, ...]:
    """Return the changes that give a placed order the lines of a basket."""
    wanted = {line.id: line for line in basket.lines}
    changes = []
    for line in order.lines:
        quantity = wanted.pop(line.id).quantity if line.id in wanted else 0
        if quantity != line.quantity:
            changes.append(ItemChange(line_id=line.id, quantity=quantity))
    for item in map(OrderItem.of, wanted.values()):
        values = {name: getattr(item, name) for name in _ITEM_FIELDS}
        values["options"] = tuple(item.options)
        changes.append(ItemChange(**values))
    return tuple(changes)


def _match(item: CartItem, products: Sequence[Product]) -> OrderItem | LeftOut:
    """Find a cart item by SKU, or else by the product's exact name."""
    listed = [(product, variant) for product in products for variant in product.variants]
    found = [(p, v) for p, v in listed if v.sku == item.sku] or [
        (p, v) for p, v in listed if p.name == item.name and p.active and v.active
    ]
    if not found:
        return LeftOut(item.name or item.sku, Shortfall.UNKNOWN)
    product, variant = found[0]
    if len(found) > 1:
        return LeftOut(product.name, Shortfall.NEEDS_CHOICE, product.id)
    steps = variant.unit.to_steps(item.quantity)
    return OrderItem(product_id=product.id, variant_id=variant.id, quantity=steps)


def _match_written(
    item: CartItem, products: Sequence[Product], language: str
) -> OrderItem | LeftOut:
    """Find a line of a basket message. Its words must agree with its SKU, or neither is trusted."""
    found = _match(item, products)
    if isinstance(found, LeftOut):
        # Without an SKU, a line that was not found may still name something that the shop sells.
        is_certain = found.product_id is not None or (item.sku and item.quantity >= 1)
        return found if is_certain else replace(found, reason=Shortfall.UNCLEAR)
    product = next(each for each in products if each.id == found.product_id)
    variant = product.variant(found.variant_id)
    name = item_name(product.name, variant.name)
    unclear = LeftOut(item.name, Shortfall.UNCLEAR, listed_name=name)
    try:
        units, written_name = read_quantity(item, variant.unit, language)
        steps = variant.unit.ordered_steps(units)
    except UnreadableQuantity:
        return unclear
    except QuantityNotInSteps:
        return replace(unclear, reason=Shortfall.NOT_IN_STEPS)

    options = _written_options(item.options, product)
    is_renamed = item.sku and lettering(written_name) != lettering(name)
    if steps <= 0 or is_renamed or options is None:
        return unclear
    return replace(found, quantity=steps, options=options)


def _written_options(lines: Sequence[str], product: Product) -> list[OptionRequest] | None:
    """Read an item's option lines, and add up repeats. Returns ``None`` if one is unclear."""
    offered = {
        option_name(group.name, choice.name): OptionRequest(choice.name, group.name)
        for group in product.option_groups
        for choice in group.choices
    }
    counts: Counter[OptionRequest] = Counter()
    for line in lines:
        count, name = (1, line) if line in offered else read_option_line(line)
        option = _written_option(name, offered)
        if option is None:
            return None
        counts[option] += count
    return [replace(option, count=count) for option, count in counts.items()]


def _written_option(written: str, offered: Mapping[str, OptionRequest]) -> OptionRequest | None:
    alike = [option for name, option in offered.items() if lettering(name) == lettering(written)]
    return offered.get(written) or (alike[0] if len(alike) == 1 else None)


async def _add_all(
    uow: UnitOfWork, order: Order, items: Sequence[OrderItem]
) -> tuple[LeftOut, ...]:
    left_out = []
    for item in items:
        if item.is_custom:
            left_out.append(LeftOut(item.name or "", Shortfall.UNKNOWN))
            continue
        product = await uow.products.get(item.product_id)
        variant = product.variant(item.variant_id)
        if reason := await _add_available(uow, order, item, variant):
            left_out.append(LeftOut(f"{product.name} {variant.name}".strip(), reason, product.id))
    return tuple(left_out)


async def _add_available(
    uow: UnitOfWork, order: Order, item: OrderItem, variant: Variant
) -> Shortfall | None:
    limit = await max_units(uow, order, item.product_id) * variant.unit.steps
    quantity = min(item.quantity, limit - order.units_of(variant.id))

    product = await uow.products.get(item.product_id)
    sellable = sellable_beside(variant, product.variants, order.lines)
    if sellable is not None:
        quantity = min(quantity, sellable)
    quantity = variant.unit.orderable_within(quantity)
    if quantity <= 0:
        return Shortfall.UNAVAILABLE
    try:
        await add_to(uow, order, replace(item, quantity=quantity))
    except NotForSale, BadOrder:
        return Shortfall.UNAVAILABLE
    except OptionRequired, UnknownOption, TooManyOptions:
        return Shortfall.NEEDS_CHOICE
    return Shortfall.FEWER if quantity < item.quantity else None
