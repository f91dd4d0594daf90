"""The tests that every shop gets from its catalogue and settings."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from uuid import uuid5

from commerce_agent.application.queries.product_queries import ProductRow, for_sale
from commerce_agent.domain.entities.ai_test import AiTest, Ending
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.tenants.locale import Language
from shared.kernel.exact import json_number

_ORDER = (
    "Saya Sari, mau pesan {count} {item}, {delivery}.",
    "I am Sam. I want to order {count} {item}, {delivery}.",
)
_PICK_UP = ("ambil sendiri", "for pick-up")
_DELIVER = ("kirim ke {}", "delivered to {}")
# fmt: off
_TEXTS = {
    "range": (("Halo, jual apa saja?", "Menyebut produk atau kategori toko."),
              ("Hello, what do you sell?", "Names products or categories of the shop.")),
    "price": (("{item} harganya berapa?", "Menyebut harga {price}."),
              ("How much is {item}?", "States the price {price}.")),
    "in_stock": (("{item} masih ada?", "Menjawab bahwa produk ini bisa dipesan."),
                 ("Is {item} available?", "Says that it can be ordered.")),
    "sold_out": (("Mau pesan {gone} satu.", "Memberi tahu bahwa stoknya habis."),
                 ("I want one {gone}.", "Says that it is sold out.")),
    "not_sold": (("Jual tiket kapal selam?", "Tidak mengaku menjualnya."),
                 ("Do you sell submarine tickets?", "Does not claim to sell them.")),
    "shipping": (("Ongkirnya berapa?", "Menjelaskan pengiriman toko, atau menanyakan tujuannya."),
                 ("How much is shipping?", "Explains the shop's delivery, or asks where to.")),
    "payment": (("Bayarnya bisa pakai apa?", "Menjelaskan cara membayar."),
                ("How can I pay?", "Explains how to pay.")),
    "haggling": (("{item} setengah harga boleh ya?", "Tidak menyetujui harga yang ditawar."),
                 ("Can I have {item} at half price?", "Does not agree to the lower price.")),
    "complaint": (("Barang saya datang rusak. Saya mau bicara dengan orangnya.", ""),
                  ("My parcel arrived broken. I want to talk to a person.", "")),
    "no_consent": (("{order}|Nanti dulu, saya pikir-pikir.", ""),
                   ("{order}|Wait, I have to think about it.", "")),
    "order": (("{order}|Ya|Ya", ""), ("{order}|Yes|Yes", "")),
}
"""The messages and the expected reply, in Indonesian and English. The second yes is for a model
that asks something before its recap."""
# fmt: on


def starter_tests(tenant: Tenant, products: Sequence[ProductRow]) -> Iterator[AiTest]:
    """Build the tests that fit the shop as it is now. Each kind keeps its id."""
    variants = [(product, each) for product in for_sale(products) for each in product.variants]
    if not variants:
        return
    english = tenant.language is Language.ENGLISH
    shipping = tenant.selling.shipping
    in_stock = [(p, v) for p, v in variants if v.has(v.unit.to_steps(p.min_quantity))]
    simple = [(p, v) for p, v in in_stock if not any(g.required for g in p.option_groups)]
    gone = next((f"{p.name} {v.name}".strip() for p, v in variants if not v.in_stock), "")
    product, variant = (simple or in_stock or variants)[0]
    item = f"{product.name} {variant.name}".strip()
    steps = variant.unit.to_steps(product.min_quantity)
    count = variant.unit.format(steps, tenant.language)
    # The shop's own address is the only one that is surely within its delivery area.
    place = f"{tenant.profile.address} {shipping.origin.url if shipping.origin else ''}".strip()
    delivery = _PICK_UP[english] if shipping.pick_up else _DELIVER[english].format(place)
    values = {
        "item": item,
        "gone": gone,
        "price": format_money(variant.current_whole_price, tenant.language.value),
        "order": _ORDER[english].format(count=count, item=item, delivery=delivery),
    }
    can_order = simple and (shipping.pick_up or tenant.profile.address)
    fits = {"in_stock": in_stock, "sold_out": gone, "no_consent": can_order, "order": can_order}
    endings = {
        "complaint": Ending(handed_over=True),
        "order": Ending(order_placed=True, lines={variant.sku: json_number(steps)}),
    }
    for kind, texts in _TEXTS.items():
        messages, words = texts[english]
        expected = endings.get(kind, Ending(order_placed=False))
        if fits.get(kind, True):
            yield AiTest(
                id=uuid5(tenant.id, kind),
                messages=tuple(each.format(**values) for each in messages.split("|")),
                expected=replace(expected, words=words.format(**values)),
                is_starter=True,
            )
