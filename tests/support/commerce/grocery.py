"""A grocery that sells by weight, by the carton, without a count and with toppings."""

from functools import partial

from commerce_agent.application.services.catalogue import ProductService
from commerce_agent.domain.entities.catalogue.variant import VariantDraft
from commerce_agent.domain.entities.product import ProductDraft
from commerce_agent.domain.value_objects.catalogue.options import OptionChoice, OptionGroup
from commerce_agent.domain.value_objects.catalogue.prices import QuantityPrice
from commerce_agent.domain.value_objects.catalogue.units import Pack, Unit
from commerce_agent.infrastructure.persistence.unit_of_work import SqlUnitOfWork
from shared.kernel.clock import utc_now
from shared.kernel.money import Money

KILO = Unit("kg", 20)
idr = partial(Money, currency="IDR")


def variant(sku, price, **fields):
    return VariantDraft(sku=sku, price=idr(price), **fields)


def group(name, *choices, price=0, **fields):
    listed = tuple(OptionChoice(name=choice, surcharge=idr(price)) for choice in choices)
    return OptionGroup(name=name, choices=listed, **fields)


def product(name, *variants, **fields):
    return ProductDraft(name=name, variants=variants, category="Warung", **fields)


FROM_TEN = [QuantityPrice(min_quantity=10, price=idr(113_000))]
GOODS = [
    product("Telur", variant("TELUR", 1_400, unit=KILO, on_hand=50)),
    product("Bawang", variant("BAWANG", 11_000, unit=Unit("kg", 4), on_hand=40)),
    product("Daging", variant("DAGING", 6_000, unit=KILO, on_hand=200), min_quantity=2),
    product(
        "Indomie",
        variant(
            "DUS",
            118_000,
            name="Dus",
            unit=Unit("dus"),
            pack=Pack("PCS", 40),
            quantity_prices=FROM_TEN,
        ),
        variant("PCS", 3_300, name="Ecer", unit=Unit("pcs"), on_hand=90),
    ),
    product(
        "Beras",
        variant("BERAS", 700, name="Curah", unit=KILO, on_hand=1000, active=False),
        variant("KARUNG", 330_000, name="Karung", unit=Unit("karung"), pack=Pack("BERAS", 500)),
    ),
    product(
        "Seblak",
        variant("SEBLAK", 15_000, track_stock=False, not_counted=True),
        option_groups=[
            group("Topping", "Ceker", price=4_000, multiple=True),
            group("Kuah", "Nyemek"),
        ],
    ),
    product(
        "Martabak",
        variant("MARTABAK", 40_000, on_hand=5),
        option_groups=[group("Rasa", "Keju", "Kacang", exactly=2)],
    ),
]


async def add_goods(env):
    await env.db.execute("UPDATE products SET active = false")  # so that the prompt lists the goods
    service = ProductService(partial(SqlUnitOfWork, env.work.database), utc_now)
    return [await service.create(env.tenant, draft) for draft in GOODS]
