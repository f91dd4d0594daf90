"""A basket message of the public catalogue fills the basket, or says what it left out."""

from commerce_agent.domain.entities.catalogue.variant import VariantDraft
from commerce_agent.domain.services.customer_texts.storefront import (
    basket_message,
    basket_note,
    item_name,
    read_basket_message,
)
from commerce_agent.domain.value_objects.catalogue.units import Unit
from shared.kernel.cart import Cart, CartItem
from shared.kernel.money import Money
from tests.support.commerce.entities import AT, GROUPS
from tests.support.commerce.payments.shop import PRICE


async def test_an_edited_message_never_gives_a_wrong_basket_in_silence(payment_env):
    product = payment_env.product
    variant = payment_env.product.variants[0]
    name = item_name(product.name, variant.name)
    sku = f"[#{variant.sku}]"
    line = f"2 x {name} {sku}"
    cases = [
        (f"Halo\n\n{line}\n\nDari katalog https://a.example/shop/toko", 2, []),
        (line, 2, []),
        (f"2 x \ufffd {name} {sku}", 2, []),
        (f"3x {name.upper()} {sku}\r\nharganya Rp1 ya", 3, []),
        (f"{line}\n1 x Topi [#TOPI]\n1 x Sarung", 2, ["unknown", "unclear"]),
        (f"5 x {name} XL {sku}", 2, ["unclear"]),
        (f"5 x {name} {sku} Rp1.000", 2, ["unclear"]),
        (f"5 x {name} {sku}\n+ Bungkus: Kado", 2, ["unclear"]),
        *((f"{count} x {name} {sku}", 2, ["unclear"]) for count in ("lima", "0", "-5", "1.5")),
        (f"5 x {name} {sku}\nhttps://a.example/shop/lain", 2, ["other_shop"]),
        (f"5 x {name} {sku}\nhttps://a.example/shop/lain ya kak", 2, ["other_shop"]),
        (f"99 x {name} {sku}", 10, ["fewer"]),
    ]
    for text, units, reasons in cases:
        cart = read_basket_message(text, slug="toko")
        assert Cart.find(cart.content()) == cart

        filled = await payment_env.orders.fill_basket(
            payment_env.tenant_id, payment_env.customer_id, cart
        )

        assert filled.order.subtotal.amount == units * PRICE, text
        assert [each.reason for each in filled.left_out] == reasons, text
    assert read_basket_message("2 x kopi [PROMO] /shop/toko", slug="toko") is None


def test_only_the_lines_that_the_customer_added_are_the_note():
    item = CartItem(sku="K1", name="Kue, 2 x Lapis", quantity=5, options=("Lilin: Ya",))
    for language in ("id", "en"):
        url = "https://a.example/shop/toko"
        text = basket_message([item], shop="Toko Kue", url=url, language=language)
        cart = read_basket_message(text, slug="toko")

        assert basket_note(text, cart, shop="Toko Kue") == ""
        assert basket_note(f"Pagi\n{text}\n+ kartu", cart, shop="Toko Kue") == "Pagi\n+ kartu"


def test_a_greeting_with_spoiled_emoji_is_no_note():
    item = CartItem(sku="K1", name="🔥 Kaos", quantity=2, options=("Bungkus: 🎁 Kado",))
    text = basket_message([item], shop="Butik 🌸", url="https://a.example/shop/toko", language="id")
    spoiled = "".join(each if each.isascii() else "\ufffd" for each in text)

    assert basket_note(spoiled, read_basket_message(spoiled, slug="toko"), shop="Butik 🌸") == ""


async def test_a_cart_counts_whole_units_and_a_message_is_never_rounded(payment_env):
    async with payment_env.orders.uow(payment_env.tenant_id) as uow:
        product = await uow.products.get(payment_env.product.id)
        by_kilo = VariantDraft(
            sku="KG", price=Money(2_000, "IDR"), unit=Unit("kg", 20), track_stock=False
        )
        product.add_variant(by_kilo, at=AT)
        product.set_option_groups(GROUPS, at=AT)
        await uow.commit()

    async def fill(cart):
        filled = await payment_env.orders.fill_basket(
            payment_env.tenant_id, payment_env.customer_id, cart
        )
        return [item.reason for item in filled.left_out] or filled.order.subtotal.amount

    assert await fill(Cart(items=(CartItem(sku="KG", quantity=2),))) == 80_000
    for quantity, options, expected in (
        ("0,25 kg", "", 10_000),
        ("1.5KG", "", 60_000),
        ("1/2", "", 20_000),
        ("3", "", 120_000),
        ("0,5 kg", "+ 2 x Topping: Boba", 25_000),
        ("1 kg", "+ Topping: Boba\n+ Topping: Boba", 50_000),
        ("1 kg", "+ 2 x Gula: Normal", ["needs_choice"]),
        ("0,33 kg", "", ["not_in_steps"]),
        ("250 g", "", ["unclear"]),
        ("0 kg", "", ["unclear"]),
    ):
        text = f"{quantity} x {product.name} [#KG]\n{options}"
        cart = read_basket_message(text, slug="toko")

        assert await fill(Cart.find(cart.content())) == expected, text
        assert basket_note(text, cart, shop="Toko") == ""
