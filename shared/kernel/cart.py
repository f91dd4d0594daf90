"""A cart from a WhatsApp catalogue, in the same form for every channel."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

MAX_CART_ITEMS = 50


@dataclass(frozen=True, slots=True, kw_only=True)
class CartItem:
    """One line of a cart. It has no price, because the customer's device supplies that."""

    sku: str = ""
    """The catalogue's retailer id."""
    name: str = ""
    quantity: int = 1


@dataclass(frozen=True, slots=True, kw_only=True)
class Cart:
    """The content of a message of type ``order``."""

    id: str | None = None
    items: tuple[CartItem, ...] = ()

    def content(self) -> dict[str, Any]:
        """Return the cart as a message's ``content``."""
        items = self.items[:MAX_CART_ITEMS]
        return {
            "order": {
                "id": self.id,
                "item_count": sum(each.quantity for each in self.items),
                "total": None,
                "currency": None,
                "items": [
                    {"sku": each.sku, "name": each.name, "quantity": each.quantity}
                    for each in items
                ],
            }
        }

    @classmethod
    def find(cls, content: Mapping[str, Any]) -> "Cart | None":
        """Read a stored message's ``content``. Returns ``None`` unless it lists a cart's items."""
        order = content.get("order") or {}
        items = tuple(CartItem(**each) for each in order.get("items", ()))
        return cls(id=order.get("id"), items=items) if items else None
