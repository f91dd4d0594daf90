"""The product that an image shows."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any
from uuid import UUID

from commerce_agent.domain.value_objects.ids import ProductId, VariantId


@dataclass(frozen=True, slots=True)
class ShownProduct:
    """A product in an image, with the variants that the image can stand for."""

    product_id: ProductId
    name: str
    """The product's name, followed by what sets these variants apart: "Gamis Aluna (Sage)"."""
    variant_ids: tuple[VariantId, ...] = ()
    """Empty if the image is of the product as a whole."""

    def to_json(self) -> dict[str, Any]:
        variants = [str(each) for each in self.variant_ids]
        return {"product_id": str(self.product_id), "name": self.name, "variant_ids": variants}

    @classmethod
    def from_json(cls, data: Mapping[str, Any]) -> "ShownProduct":
        variants = tuple(VariantId(UUID(each)) for each in data["variant_ids"])
        return cls(ProductId(UUID(data["product_id"])), data["name"], variants)
