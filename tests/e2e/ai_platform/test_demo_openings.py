"""Both demo shops answer a visitor's first message, in its language and without staff."""

from itertools import count
from pathlib import Path

import pytest
import pytest_asyncio

from ai_platform.scenarios.environment import open_environment
from ai_platform.scenarios.expectations import missing
from ai_platform.scenarios.play import ScenarioPlayer
from ai_platform.scenarios.scenario import Scenario
from ai_platform.scenarios.shop_builder import ShopBuilder
from ai_platform.scenarios.shops import shop_of
from commerce_agent.domain.services.intents.language import choose_language

SHOPS = ("kopi-braga", "demo-sekar")
NAME = ("Kopi Braga", "Sekar Busana")
CATEGORY = ("Kopi Dingin", "Atasan")
HOURS = ("08.00–22.00", "09.00–21.00")
ADDRESS = ("Jl. Braga No. 12", "Jl. Sidoluhur No. 8")
PRODUCTS = r"/1\. \*.+\* – .*Rp/"
WAYS_TO_PAY = "/transfer.*QRIS.*COD/"

# What the answer must contain: one text for both shops, or one for each.
ENGLISH = {
    "hi": NAME,
    "Hello": NAME,
    "what do you sell?": CATEGORY,
    "menu please": CATEGORY,
    "can I see the menu?": CATEGORY,
    "what do you recommend?": PRODUCTS,
    "what's your cheapest item?": ("1. *Air Mineral*", "1. *Hijab Voal"),
    "how do I order?": "what you'd like and how many",
    "how can I pay?": WAYS_TO_PAY,
    "can I pay by QRIS?": WAYS_TO_PAY,
    "do you deliver?": "We deliver",
    "how much is delivery?": ("free in Bandung", "Rp8.000 in Solo"),
    "how long does delivery take?": "depends on",
    "can I pick up my order?": "pick it up at the shop",
    "is there a minimum order?": "no minimum",
    "what are your opening hours?": HOURS,
    "where are you located?": ADDRESS,
    "what is your return policy?": "within 7 days",
    "can I get a refund?": "within 7 days",
    "what if it arrives damaged?": "within 7 days",
    "Hi there, what are you selling?": CATEGORY,
    "I'm new here, what should I try?": PRODUCTS,
    "do you take Visa?": WAYS_TO_PAY,
    "shipping fee to Surabaya?": "/JNE.*Rp/",
    "which courier do you use?": "SiCepat",
    "do you have a physical store?": ADDRESS,
    "can I talk in English?": "speak English",
    "could you send me your price list?": CATEGORY,
    "is shipping free?": ("free in Bandung", "Rp8.000 in Solo"),
    "when would my order arrive?": "depends on",
    "what days are you open?": HOURS,
    "can I visit the shop?": ADDRESS,
    "how do returns work?": "within 7 days",
    "do you have any promotions going on?": "no promotion",
    "who am I talking to?": "automatic assistant",
    "how can I find your store?": ADDRESS,
    "how much do you charge for shipping?": ("free in Bandung", "Rp8.000 in Solo"),
    "is this a real person?": "automatic assistant",
    "any discounts?": "no promotion",
    "show me what's available": CATEGORY,
    "what kinds of things do you carry?": CATEGORY,
    "anything new?": CATEGORY,
    "how expensive are your things?": PRODUCTS,
    "what's popular here?": PRODUCTS,
    "what do people usually order?": PRODUCTS,
    "what's your bank account?": WAYS_TO_PAY,
}
INDONESIAN = {
    "halo kak": NAME,
    "jual apa aja kak?": CATEGORY,
    "yang paling laris apa?": PRODUCTS,
    "cara pesannya gimana?": "produk dan jumlahnya",
    "bayarnya gimana kak?": WAYS_TO_PAY,
    "bisa pakai QRIS?": WAYS_TO_PAY,
    "bisa COD?": "Biaya COD Rp2.000",
    "ongkirnya berapa?": ("gratis di Bandung", "Rp8.000"),
    "bisa kirim ke luar kota?": "kecamatan dan kotanya",
    "bisa ambil di toko?": "bisa diambil",
    "buka jam berapa?": HOURS,
    "alamatnya di mana?": ADDRESS,
    "bisa retur ga?": "7 hari",
    "kirim pakai apa?": "SiCepat",
    "harga mulai dari berapa?": PRODUCTS,
    "kak mau tanya2 dulu boleh?": "Ada yang bisa dibantu",
    "best sellernya apa kak?": PRODUCTS,
    "sampai berapa hari ya?": "bergantung pada",
    "ada promo?": "Belum ada info promo",
    "ada yang baru?": CATEGORY,
    "norek nya berapa kak?": WAYS_TO_PAY,
    "estimasi sampai kapan ya?": "bergantung pada",
}
_NEEDS_STAFF = """
    SELECT owner <> 'ai' OR promised_at IS NOT NULL FROM conversations
    WHERE tenant_id = $1 AND address = $2
"""
_visitors = count()


def _openings():
    """CI asks for each answer once in each language, and in the two shops by turns."""
    seen = set()
    for language, openings in (("en", ENGLISH), ("id", INDONESIAN)):
        for text, expected in openings.items():
            in_ci = None if (language, expected) in seen else SHOPS[len(seen) % 2]
            seen.add((language, expected))
            for shop in SHOPS:
                marks = () if shop == in_ci else pytest.mark.whole
                yield pytest.param(shop, text, language, expected, marks=marks, id=f"{text}-{shop}")


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def ask(postgres):
    """Send a new visitor's first message to a demo shop, and return the reply."""
    async with postgres.borrow() as made, open_environment(made.settings) as env:
        builder = ShopBuilder(env, "offline")
        shops = {name: await builder.open(shop_of(name, Path()), f"t-{name}") for name in SHOPS}

        async def ask(shop, text):
            phone = f"+62812555{next(_visitors):05}"
            chat = {"title": text, "phone": phone, "chat": [{"customer": text}]}
            player = ScenarioPlayer(env, shops[shop], Scenario.model_validate(chat))
            reply = "\n".join((await player.run()).answers)
            address = (await player.customer()).address
            assert (
                await env.owner.fetchval(_NEEDS_STAFF, shops[shop].tenant_id, address) is False
            ), reply
            return reply

        yield ask


@pytest.mark.parametrize(("shop", "text", "language", "expected"), list(_openings()))
async def test_an_opening_is_answered(ask, shop, text, language, expected):
    reply = await ask(shop, text)

    wanted = expected if isinstance(expected, str) else expected[SHOPS.index(shop)]
    assert not missing([wanted], [reply]), reply
    prose = (line for line in reply.split("\n") if not line[:1].isdigit())  # without product names
    other = "id" if language == "en" else "en"
    assert choose_language(None, ["\n".join(prose)], other, default=language) == language, reply


@pytest.mark.parametrize("text", ["2 of the cheapest pastry", "mau pastry yang paling murah 2"])
async def test_the_cheapest_of_a_kind_goes_into_the_basket(ask, text):
    assert "Donat Kentang × 2" in await ask("kopi-braga", text)
