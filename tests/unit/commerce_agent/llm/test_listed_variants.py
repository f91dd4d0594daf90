"""The variants that the catalogue tools show."""

from commerce_agent.application.ports.turns.shop_agent import DraftRejectedStep
from commerce_agent.domain.value_objects.catalogue.axes import Axis
from shared.media.shop import DEMO_FOLDER
from tests.support.commerce.agent_shop import AgentShop, MemoryCatalogue, a_product, a_variant
from tests.support.fakes.scripted_model import ScriptedModel, asks, says


async def test_the_variant_that_was_asked_for_is_listed():
    others = [a_variant(f"Redmi {number}") for number in range(12)]
    product = a_product("Softcase iPhone", *others, a_variant("iPhone 13", price=41_000))
    model = ScriptedModel(
        asks(("search_products", {"query": "softcase iphone"})),
        otherwise=says("Softcase iPhone 13 harganya Rp41.000."),
    )
    shop = AgentShop(model, catalogue=MemoryCatalogue(product))
    journal = shop.journal("ada softcase iphone?")

    await shop.run(journal)

    assert not any(isinstance(each, DraftRejectedStep) for each in journal.steps)


async def test_a_colour_is_sent_with_its_own_photo():
    photos = {colour: f"{DEMO_FOLDER}/{colour}.jpg" for colour in ("navy", "sage")}
    variants = [a_variant(colour, attributes={"Warna": colour}) for colour in photos]
    axis = Axis(name="Warna", values=tuple(photos), images=photos)
    product = a_product("Gamis", *variants, images=tuple(photos.values()), axes=(axis,))
    model = ScriptedModel(
        asks(("search_products", {"query": "gamis"})),
        asks(("send_product_image", {"product": "p1b"})),
        otherwise=says("Ini ya, Kak."),
    )
    shop = AgentShop(model, catalogue=MemoryCatalogue(product))
    journal = shop.journal("lihat gamis yang sage")

    await shop.run(journal)

    assert photos["sage"] in str(journal.steps)
    assert photos["navy"] not in str(journal.steps)
