"""The product that an image shows."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any, Final
from uuid import UUID

from commerce_agent.domain.value_objects.ids import ProductId, VariantId

SHOWS: Final = "shows"
"""The key, in a message's content or a send's media, of what its image shows.

It holds ``{"pending": True}`` while the image is compared, then ``products`` or a ``problem``.
"""


@dataclass(frozen=True, slots=True)
class ShownProduct:
    """A product in an image, with the variants that the image can stand for."""

    product_id: ProductId
    name: str
    """The product's name, followed by what sets these variants apart: "Gamis Aluna (Sage)"."""
    variant_ids: tuple[VariantId, ...] = ()
    """Empty if the image is of the product as a whole."""


def shows_content(products: Iterable[ShownProduct]) -> dict[str, Any]:
    """Build the `SHOWS` entry for these products."""
    rows = [
        {"id": str(p.product_id), "name": p.name, "variant_ids": list(map(str, p.variant_ids))}
        for p in products
    ]
    return {SHOWS: {"products": rows}}


def shown_products(content: Mapping[str, Any]) -> tuple[ShownProduct, ...]:
    """Read what `shows_content` wrote, if it is there."""
    return tuple(
        ShownProduct(
            ProductId(UUID(row["id"])),
            row["name"],
            tuple(VariantId(UUID(each)) for each in row["variant_ids"]),
        )
        for row in content.get(SHOWS, {}).get("products", ())
    )
