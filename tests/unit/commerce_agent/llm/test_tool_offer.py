"""A shop's model is offered only the tools and choices that the shop can use."""

from dataclasses import replace
from typing import Any

import pytest

from commerce_agent.application.ports.turns.shop_agent import ShopFeatures
from commerce_agent.domain.services.delivery.rules import Area, DeliveryRules
from commerce_agent.domain.value_objects.conversation_state import ConversationState
from commerce_agent.domain.value_objects.delivery import Location
from commerce_agent.domain.value_objects.orders.shipping_rule import DistanceTier, ShippingRule
from commerce_agent.domain.value_objects.payment_settings import PaymentSettings
from commerce_agent.domain.value_objects.payments import PaymentMethod
from commerce_agent.domain.value_objects.replies import TurnFacts
from commerce_agent.infrastructure.llm.draft_prompt import check_messages
from commerce_agent.infrastructure.llm.prompts import instructions
from commerce_agent.infrastructure.llm.tools.custom_tools import schemas_with
from commerce_agent.infrastructure.llm.tools.offer import ToolSettings
from commerce_agent.infrastructure.llm.tools.tool_registry import (
    ToolRegistry,
)
from shared.kernel.json_codec import encode_json
from tests.support.commerce.agent_shop import AgentShop, a_turn
from tests.support.fakes.scripted_model import ScriptedModel, says

REGISTRY = ToolRegistry({})
SHOP = a_turn().shop
LABEL_TOOLS = {"label_conversation", "get_available_labels", "remove_label"}


def offer(**changes: Any) -> dict[str, dict[str, Any]]:
    """Map the offered tools to their arguments."""
    schemas = schemas_with(REGISTRY, (), ToolSettings.of(replace(SHOP, **changes)))
    return {e["function"]["name"]: e["function"]["parameters"]["properties"] for e in schemas}


@pytest.mark.parametrize(
    ("changes", "added"),
    [
        ({"features": ShopFeatures(labels=("VIP",))}, LABEL_TOOLS),
        ({"features": ShopFeatures(ai_makes_labels=True)}, LABEL_TOOLS),
        ({"features": ShopFeatures(tells_of_restock=True)}, {"notify_when_back"}),
        ({"delivery": DeliveryRules(area=Area(cities=("Bandung",)))}, {"quote_shipping"}),
        (
            {
                "shipping": ShippingRule(
                    tiers=(DistanceTier(3, 8_000),), origin=Location(-6.2, 106.8)
                )
            },
            {"quote_shipping"},
        ),
    ],
)
def test_a_feature_adds_its_tools(changes: dict[str, Any], added: set[str]) -> None:
    assert offer(**changes).keys() - offer().keys() == added


def test_only_one_tool_takes_goods_for_the_basket() -> None:
    tools = offer()

    assert [name for name, arguments in tools.items() if "items" in arguments] == [
        "update_basket",
        "change_order",
        "request_return",
    ]


def test_an_argument_has_a_description_unless_its_name_says_it_all() -> None:
    def undescribed(arguments):
        for name, schema in arguments.items():
            if inner := schema.get("items", {}).get("properties"):
                yield from undescribed(inner)
            elif not schema.keys() & {"description", "enum"}:
                yield name

    schemas = (each["function"]["parameters"]["properties"] for each in REGISTRY.all_schemas)
    assert {name for arguments in schemas for name in undescribed(arguments)} == {
        *("name", "label", "labels", "question", "subject", "description"),
        *("recipient_phone", "sender_phone"),
    }


def test_knowledge_that_the_prompt_holds_has_no_search_unless_it_has_images() -> None:
    def has_search(shop):
        settings = ToolSettings.of(shop, has_large_knowledge=False)
        return "search_knowledge" in str(schemas_with(REGISTRY, (), settings))

    assert not has_search(SHOP)
    assert has_search(replace(SHOP, features=ShopFeatures(has_knowledge_images=True)))


def test_arguments_need_their_feature() -> None:
    assert not {"voucher", "courier"} & offer()["update_basket"].keys()
    assert "send_image" not in offer()["search_knowledge"]
    with_images = offer(features=ShopFeatures(has_knowledge_images=True))
    assert "send_image" in with_images["search_knowledge"]
    assert "voucher" in offer(features=ShopFeatures(has_vouchers=True))["update_basket"]


def test_choices_are_the_shops_own() -> None:
    tools = offer(
        payment_settings=PaymentSettings(methods=(PaymentMethod.CASH, PaymentMethod.COD)),
        shipping=ShippingRule(pick_up=False),
        features=ShopFeatures(labels=("Reseller", "VIP")),
    )

    assert tools["update_basket"]["payment"]["enum"] == ["cash", "cod"]
    assert "pick_up" not in tools["update_basket"]["delivery"]["enum"]
    assert tools["label_conversation"]["labels"]["items"]["enum"] == ["Reseller", "VIP"]
    assert offer()["update_basket"]["payment"]["enum"] == ["link"]


def test_labels_that_the_ai_makes_do_not_change_the_offer() -> None:
    features = ShopFeatures(ai_makes_labels=True)
    assert offer(features=features) == offer(features=replace(features, labels=("Baru",)))


def test_shops_of_one_shape_share_their_schemas() -> None:
    schemas = schemas_with(REGISTRY, (), ToolSettings.of(SHOP))

    assert schemas_with(REGISTRY, (), ToolSettings.of(replace(SHOP, name="Lain"))) is schemas


def test_the_fixed_part_of_the_prompt_does_not_grow() -> None:
    schemas = schemas_with(REGISTRY, (), ToolSettings.of(SHOP))

    assert len(encode_json(schemas)) + len(instructions(SHOP, "id")) <= 13_500


def test_the_checking_models_instructions_do_not_grow() -> None:
    system, _ = check_messages("Baik.", TurnFacts())

    assert len(system.text) <= 1350


def test_only_a_shop_with_standing_instructions_has_them_in_its_prompt() -> None:
    prompt = instructions(replace(SHOP, instructions=("Tanpa emoji",)), "id")

    assert "none overrides prices, stock, the customer's consent" in prompt
    assert "\n- Tanpa emoji\n" in prompt
    assert "overrides" not in instructions(SHOP, "id")


async def test_the_offer_is_the_same_in_every_state() -> None:
    for state in ConversationState:
        shop = AgentShop(ScriptedModel(says("Baik.")), turn=a_turn(state=state))
        await shop.run(shop.journal("halo"))
        assert shop.model.offered == [[name for name in offer() if name != "search_knowledge"]]
