"""The tools and arguments that a shop's model is offered.

Every model call pays for their schemas, so the offer leaves out whatever cannot be used. A shop has
only two offers, for customers with and without orders, so that a provider can cache both.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Final, Self

from commerce_agent.application.ports.turns.shop_agent import ShopFeatures, ShopInfo
from commerce_agent.application.ports.turns.tool_names import CHANGE_ORDER, UPDATE_BASKET
from commerce_agent.domain.value_objects.payments import PaymentMethod

_ORDER_TOOLS: Final = (UPDATE_BASKET, CHANGE_ORDER)
_FOR_PLACED_ORDERS: Final = (
    *(CHANGE_ORDER, "request_return", "get_order_status", "get_customer_orders"),
    *("initiate_payment", "check_payment_status", "cancel_order.order", "update_basket.repeat"),
    "update_basket.new_order",
)
_MAX_LABEL_CHOICES: Final = 30


@dataclass(frozen=True, slots=True)
class ToolSettings:
    """The settings that decide the offer. Shops of one shape share their schemas."""

    features: ShopFeatures
    methods: tuple[PaymentMethod, ...]
    has_pick_up: bool
    has_places: bool
    has_couriers: bool
    has_checking_model: bool = True
    has_distance_fees: bool = False
    has_large_knowledge: bool = True
    """False if the prompt holds all of the knowledge."""
    has_orders: bool = True
    """False for a customer who has never placed an order."""

    @classmethod
    def of(
        cls, shop: ShopInfo, *, has_large_knowledge: bool = True, has_orders: bool = True
    ) -> Self:
        return cls(
            features=shop.features,
            methods=shop.payment_settings.methods,
            has_pick_up=shop.shipping.pick_up,
            has_places=shop.delivery.needs_place,
            has_couriers=shop.delivery.account is not None,
            has_checking_model=shop.checking_model is not None,
            has_distance_fees=bool(shop.shipping.tiers),
            has_large_knowledge=has_large_knowledge,
            has_orders=has_orders,
        )


def offered(
    schemas: Sequence[dict[str, Any]], shape: ToolSettings, without: Iterable[str] = ()
) -> list[dict[str, Any]]:
    """Reduce the schemas to what a shop can use, with its own choices as enums."""
    unused = {*_unused(shape), *without}
    choices = _choices(shape)
    functions = (schema["function"] for schema in schemas)
    used = (_narrowed(each, unused, choices) for each in functions if each["name"] not in unused)
    described: set[tuple[str, str]] = set()
    return [
        {
            "type": "function",
            "function": each | {"parameters": _once(each["parameters"], described)},
        }
        for each in used
    ]


def _once(
    schema: Mapping[str, Any], described: set[tuple[str, str]], name: str = ""
) -> dict[str, Any]:
    """Leave out the description of an argument that an earlier tool has described alike."""
    short = dict(schema)
    key = (name, schema.get("description", ""))
    if key in described:
        short.pop("description", None)
    described.add(key)

    if "items" in schema:
        short["items"] = _once(schema["items"], described)
    if "properties" in schema:
        own = schema["properties"].items()
        short["properties"] = {each: _once(value, described, each) for each, value in own}
    return short


def _unused(shape: ToolSettings) -> Iterator[str]:
    """Yield what is left out, as ``tool`` or ``tool.argument``."""
    features = shape.features
    if not shape.has_orders:
        yield from _FOR_PLACED_ORDERS
    if not (features.labels or features.ai_makes_labels):
        yield from ("label_conversation", "get_available_labels", "remove_label")
    if not shape.has_checking_model:  # silence needs its verdict
        yield "stay_silent"
    if not features.has_knowledge_images:
        yield "search_knowledge.send_image" if shape.has_large_knowledge else "search_knowledge"
    if not features.tells_of_restock:
        yield "notify_when_back"
    if not (shape.has_places or shape.has_distance_fees):  # the fee is among the policies
        yield "quote_shipping"
    has = {
        "region": shape.has_places,
        "courier": shape.has_couriers,
        "voucher": features.has_vouchers,
    }
    for tool in _ORDER_TOOLS:
        yield from (f"{tool}.{argument}" for argument, is_used in has.items() if not is_used)


def _choices(shape: ToolSettings) -> dict[str, list[str]]:
    pick_up = ["pick_up"] if shape.has_pick_up else []
    last_address = ["last_address"] if shape.has_orders else []
    choices = {}
    for tool in _ORDER_TOOLS:
        choices[f"{tool}.payment"] = [each.value for each in shape.methods]
        choices[f"{tool}.delivery"] = ["shipping", *pick_up, *last_address]
    labels = list(shape.features.labels)
    if not shape.features.ai_makes_labels and len(labels) <= _MAX_LABEL_CHOICES:
        choices |= {"label_conversation.labels": labels, "remove_label.label": labels}
    return choices


def _narrowed(
    function: Mapping[str, Any], unused: set[str], choices: Mapping[str, list[str]]
) -> dict[str, Any]:
    arguments = {}
    for name, schema in function["parameters"]["properties"].items():
        key = f"{function['name']}.{name}"
        if key in choices:
            enum = {"enum": choices[key]}
            narrower = {"items": schema["items"] | enum} if "items" in schema else enum
            arguments[name] = schema | narrower
        elif key not in unused:
            arguments[name] = schema
    return {**function, "parameters": function["parameters"] | {"properties": arguments}}
