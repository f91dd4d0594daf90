"""Count the imported products that a customer can order, and what stops the others."""

from collections import Counter
from collections.abc import Container
from dataclasses import dataclass
from enum import StrEnum

from commerce_agent.domain.entities.catalogue.variant import Variant, awaits_price
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.services.imports.updates import UNTIL_OFFERED


class Obstacle(StrEnum):
    """A reason why a product cannot be ordered. Of several, the first is reported."""

    SOLD_OUT = "sold_out"
    SOLD_OUT_TODAY = "sold_out_today"
    NO_PRICE = "no_price"
    OFF_SALE = "off_sale"


@dataclass(frozen=True, slots=True)
class Readiness:
    """The products of a file's valid rows."""

    products: int
    orderable: int
    obstacles: dict[Obstacle, int]

    @property
    def is_mostly_unpriced(self) -> bool:
        return 2 * self.obstacles.get(Obstacle.NO_PRICE, 0) > self.products


class ReadinessCount:
    """Collects products by name, because a preview creates them again in each batch."""

    def __init__(self) -> None:
        self._products: dict[str, dict[str, Obstacle | None]] = {}

    def add(self, product: Product, written_skus: Container[str]) -> None:
        """Record a product after a batch, which has written these variants."""
        known = self._products.setdefault(product.name.casefold(), {})
        for variant in product.variants:
            if variant.sku in written_skus or variant.sku not in known:
                known[variant.sku] = _obstacle(product, variant)

    def summary(self) -> Readiness:
        stopped = Counter(
            next(obstacle for obstacle in Obstacle if obstacle in variants.values())
            for variants in self._products.values()
            if all(variants.values())
        )
        total = len(self._products)
        return Readiness(total, total - stopped.total(), dict(stopped.most_common()))


def _obstacle(product: Product, variant: Variant) -> Obstacle | None:
    if awaits_price(variant.price, active=variant.active):
        return Obstacle.NO_PRICE
    if not product.active or not variant.active:
        return Obstacle.OFF_SALE
    if variant.sold_out_until not in (None, UNTIL_OFFERED):
        return Obstacle.SOLD_OUT_TODAY
    return None if variant.in_stock else Obstacle.SOLD_OUT
