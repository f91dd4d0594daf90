"""Builders of WAHA-format webhook events for the simulator."""

from collections.abc import Mapping
from dataclasses import asdict, dataclass
from datetime import datetime
from typing import Any

from gateway.application.ports.simulated_phone import SimulatedShop
from shared.kernel.cart import Cart
from shared.kernel.json_codec import encode_json

_SHOP_ADDRESS = "628000000000@c.us"
"""The WhatsApp address of every simulated shop."""


@dataclass(frozen=True, slots=True)
class MediaAttachment:
    url: str
    mimetype: str
    filename: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class MessageContent:
    """The parts of a message that differ by its kind."""

    body: str | None = None
    media: MediaAttachment | None = None
    location: Mapping[str, Any] | None = None
    cart: Cart | None = None
    choice_id: str | None = None


def message_event(
    content: MessageContent,
    *,
    shop: SimulatedShop,
    address: str,
    name: str,
    native_id: str,
    event_id: str,
    at: datetime,
    by_owner: bool = False,
) -> bytes:
    """Build the event for a customer's message, or for one typed on the owner's phone."""
    payload: dict[str, Any] = {
        "id": f"{str(by_owner).lower()}_{address}_{native_id}",
        "timestamp": int(at.timestamp()),
        "from": _SHOP_ADDRESS if by_owner else address,
        "fromMe": by_owner,
        "source": "app",
        "to": address if by_owner else _SHOP_ADDRESS,
        "participant": None,
        "body": content.body,
        "hasMedia": content.media is not None,
        "media": None,
        "ack": 2,
        "ackName": "DEVICE",
        "vCards": [],
        "replyTo": None,
        "_data": {"notifyName": shop.name if by_owner else name},
    }
    if content.media is not None:
        payload["media"] = {**asdict(content.media), "error": None}
    if content.choice_id is not None:
        payload["_data"]["selectedButtonId"] = content.choice_id
    if content.location is not None:
        payload["location"] = {"live": False, **content.location}
    if content.cart is not None:
        products = [
            {"retailerId": each.sku, "name": each.name, "quantity": each.quantity}
            for each in content.cart.items
        ]
        payload["_data"] |= {"type": "order", "orderId": native_id, "products": products}
    return _envelope("message.any" if by_owner else "message", payload, shop, event_id, at)


def read_receipt_event(
    *, shop: SimulatedShop, address: str, native_id: str, event_id: str, at: datetime
) -> bytes:
    """Build the ``message.ack`` event for a message that the customer has read."""
    payload: dict[str, Any] = {
        "id": f"true_{address}_{native_id}",
        "from": _SHOP_ADDRESS,
        "to": address,
        "participant": None,
        "fromMe": True,
        "ack": 3,
        "ackName": "READ",
        "_data": {},
    }
    return _envelope("message.ack", payload, shop, event_id, at)


def _envelope(
    event: str, payload: Mapping[str, Any], shop: SimulatedShop, event_id: str, at: datetime
) -> bytes:
    return encode_json(
        {
            "id": f"evt_{event_id.lower()}",
            "timestamp": int(at.timestamp() * 1000),
            "event": event,
            "session": shop.session,
            "metadata": {},
            "me": {"id": _SHOP_ADDRESS, "pushName": shop.name},
            "payload": payload,
            "engine": "SIMULATOR",
            "environment": {"version": "simulator", "engine": "SIMULATOR", "tier": "CORE"},
        }
    )
