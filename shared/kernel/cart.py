"""A cart from a WhatsApp catalogue or the public one, in the same form for every channel."""

from collections.abc import Mapping
from dataclasses import dataclass
from enum import StrEnum
from typing import Any

MAX_CART_ITEMS = 50


class CartOrigin(StrEnum):
    WHATSAPP = "whatsapp"
    STOREFRONT = "storefront"
    """A text from the shop's public catalogue, which the customer may have edited."""
    OTHER_SHOP = "other_shop"
    """Such a text from another shop's page."""


@dataclass(frozen=True, slots=True, kw_only=True)
class CartItem:
    """One line of a cart. It has no price, because the customer's device supplies that."""

    sku: str = ""
    """The catalogue's retailer id."""
    name: str = ""
    quantity: int = 1
    """In whole units. 0 if it is not a plain count: ``name`` then has it, as ``0,5 kg x Telur``."""
    options: tuple[str, ...] = ()
    """Each as ``group: choice``, or with a count as ``2 x group: choice``."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Cart:
    """The content of a message of type ``order``."""

    id: str | None = None
    items: tuple[CartItem, ...] = ()
    origin: CartOrigin = CartOrigin.WHATSAPP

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
                    | ({"options": list(each.options)} if each.options else {})
                    for each in items
                ],
            }
            | ({} if self.origin is CartOrigin.WHATSAPP else {"origin": self.origin.value})
        }

    @classmethod
    def find(cls, content: Mapping[str, Any]) -> Cart | None:
        """Read a stored message's ``content``. Returns ``None`` unless it lists a cart's items."""
        order = content.get("order") or {}
        items = tuple(
            CartItem(**each | {"options": tuple(each.get("options", ()))})
            for each in order.get("items", ())
        )
        origin = CartOrigin(order.get("origin", CartOrigin.WHATSAPP))
        return cls(id=order.get("id"), items=items, origin=origin) if items else None
