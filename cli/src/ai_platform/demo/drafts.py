"""A demo shop's products as input for the catalogue."""

from ai_platform.demo.shop import COLOUR, DemoProduct, DemoVariant
from commerce_agent.domain.entities.catalogue.variant import VariantDraft
from commerce_agent.domain.entities.product import ProductDraft
from commerce_agent.domain.value_objects.catalogue.axes import Axis
from commerce_agent.domain.value_objects.catalogue.prices import QuantityPrice
from commerce_agent.domain.value_objects.catalogue.units import Unit
from commerce_agent.domain.value_objects.deposits import DepositRule
from shared.kernel.money import Money
from shared.media.shop import DEMO_FOLDER


def draft_of(product: DemoProduct, *, with_images: bool = True) -> ProductDraft:
    """Return the product's draft. Its images are those that `images.draw_missing` draws."""
    images = {
        colour: f"{DEMO_FOLDER}/{product.image_name(colour)}"
        for colour in product.illustrations
        if with_images
    }
    percent = product.deposit_percent
    return ProductDraft(
        name=product.name,
        category=product.category,
        description=product.description,
        images=list(images.values()),
        option_groups=[each.group() for each in product.options],
        variants=[_variant(each) for each in product.variants],
        axes=[
            Axis(
                name=name,
                values=tuple(dict.fromkeys(each.attributes[name] for each in product.variants)),
                images=images if name == COLOUR else {},
            )
            for name in product.variants[0].attributes
        ],
        lead_days=product.lead_days,
        min_quantity=product.min_quantity,
        deposit=DepositRule(percent=percent) if percent else None,
    )


def _variant(variant: DemoVariant) -> VariantDraft:
    return VariantDraft(
        sku=variant.sku,
        name=variant.name,
        price=Money(variant.price, "IDR"),
        on_hand=variant.stock,
        weight_grams=variant.weight_grams,
        attributes=variant.attributes,
        track_stock=variant.track_stock,
        unit=Unit(variant.unit, variant.steps),
        cost=None if variant.cost is None else Money(variant.cost, "IDR"),
        quantity_prices=[
            QuantityPrice(min_quantity=quantity, price=Money(price, "IDR"))
            for quantity, price in variant.quantity_prices.items()
        ],
    )
