"""Order lines against the catalogue: adding an item, and updating to current prices."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from commerce_agent.application.unit_of_work import UnitOfWork
from commerce_agent.domain.entities.order import NotForSale, Order, OrderLine, PriceChange
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.services.option_choice import (
    OptionRequest,
    OptionRequired,
    TooManyOptions,
    UnknownOption,
    choose_options,
    requests_for,
)
from commerce_agent.domain.value_objects.ids import ProductId, VariantId
from commerce_agent.domain.value_objects.options import ChosenOption
from shared.kernel.errors import Detail


@dataclass(frozen=True, slots=True, kw_only=True)
class OrderItem:
    """A request for a line. Its price comes from the catalogue."""

    product_id: ProductId
    variant_id: VariantId
    quantity: int
    options: Sequence[OptionRequest] = ()
    note: str = ""

    @classmethod
    def of(cls, line: OrderLine) -> "OrderItem":
        """Request the same as an existing line."""
        return cls(
            product_id=line.product_id,
            variant_id=line.variant_id,
            quantity=line.quantity,
            options=requests_for(line.options),
            note=line.note,
        )


async def add_to(uow: UnitOfWork, order: Order, item: OrderItem) -> OrderLine:
    """Add an item at its current price. Raises `ProductNotFound`, and as `Order.add`."""
    tenant = await uow.tenants.get(order.tenant_id)
    return order.add(
        await uow.products.get(item.product_id),
        item.variant_id,
        item.quantity,
        most=tenant.selling.most_per_line,
        at=await uow.now(),
        options=item.options,
        note=item.note,
    )


async def reprice(uow: UnitOfWork, order: Order, *, at: datetime) -> tuple[PriceChange, ...]:
    """Update a draft to the current prices and surcharges.

    Raises:
        NotForSale: a line's variant or one of its options is no longer on sale.
        OptionRequired, TooManyOptions: the product's groups changed since the line was added.
    """
    prices, options = {}, {}
    for line in order.lines:
        product = await uow.products.get(line.product_id)
        variant = product.variant(line.variant_id)
        if not (product.active and variant.active):
            raise NotForSale(
                Detail("%(name)s is not on sale any more", name=line.name), sku=line.sku
            )
        prices[variant.id] = variant.price
        options[line.id] = _current_options(product, line) if order.is_open else line.options
    return order.reprice(prices, at=at, options=options)


def _current_options(product: Product, line: OrderLine) -> tuple[ChosenOption, ...]:
    try:
        return choose_options(product.option_groups, requests_for(line.options))
    except UnknownOption as error:
        detail = Detail("an option of %(name)s is not on sale any more", name=line.name)
        raise NotForSale(detail, sku=line.sku, **error.data) from error
    except (OptionRequired, TooManyOptions) as error:
        raise type(error)(
            Detail("%(name)s: %(cause)s", name=line.name, cause=error.detail),
            sku=line.sku,
            **error.data,
        ) from error
