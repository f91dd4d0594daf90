"""The message that carries a visitor's basket from the public catalogue into the chat.

    Halo Butik Sari, saya mau pesan:

    2 x Gamis Aisyah, Navy / M [#GA-NV-M]
    + Bungkus: Kado
    + 2 x Bros: Mawar
    1,5 m x Kain Katun [#KATUN]

    Dari katalog https://example.com/shop/butik-sari

The customer can edit it before sending, so it has no price, and its names must match its SKUs.
"""

import re
from collections.abc import Iterable
from dataclasses import replace
from decimal import Decimal
from typing import Final

from commerce_agent.domain.value_objects.catalogue.options import ChosenOption
from commerce_agent.domain.value_objects.catalogue.units import (
    Unit,
    UnreadableQuantity,
    parse_quantity,
)
from shared.kernel import limits
from shared.kernel.cart import MAX_CART_ITEMS, Cart, CartItem, CartOrigin
from shared.kernel.exact import Exact

_WORDS: Final = {
    "id": ("Halo {shop}, saya mau pesan:", "Dari katalog {url}"),
    "en": ("Hello {shop}, I would like to order:", "From the catalogue {url}"),
}
_SKU: Final = re.compile(rf"\[#([A-Za-z0-9._/-]{{1,{limits.SKU}}})\]")
_QUANTITY: Final = re.compile(r"([0-9]{1,6}) ?[x×] (.+)", re.IGNORECASE)
_PAGE: Final = re.compile(r"/shop/([a-z0-9-]+)", re.IGNORECASE)
_NO_COUNT: Final = 0
"""The quantity of a line without a plain count. `read_quantity` may read it, given its unit."""


def storefront_path(slug: str) -> str:
    return f"/shop/{slug}"


def item_name(product: str, variant: str) -> str:
    return " ".join(", ".join(filter(None, (product, variant))).split())


def option_name(group: str, choice: str) -> str:
    return " ".join(f"{group}: {choice}".split())


def option_line(option: ChosenOption) -> str:
    name = option_name(option.group, option.choice)
    return name if option.count == 1 else f"{option.count} x {name}"


def read_option_line(written: str) -> tuple[int, str]:
    """Return the count and the name that `option_line` wrote."""
    counted = _QUANTITY.fullmatch(written)
    return (int(counted[1]), counted[2]) if counted else (1, written)


def with_quantity(item: CartItem, steps: Exact, unit: Unit, language: str) -> CartItem:
    """Give an item its quantity, as the message writes it."""
    if not unit.name:
        return replace(item, quantity=int(steps))
    return replace(item, name=f"{unit.format(steps, language)} x {item.name}", quantity=_NO_COUNT)


def read_quantity(item: CartItem, unit: Unit, language: str) -> tuple[Decimal, str]:
    """Return a line's whole units and its name. It may leave its unit out, but not name another.

    Raises `UnreadableQuantity`.
    """
    if item.quantity:
        return Decimal(item.quantity), item.name

    pattern = rf"(.{{1,20}}?) ?(?:{re.escape(unit.name)})? ?[x×] (.+)"
    measured = re.fullmatch(pattern, item.name, re.IGNORECASE)
    if not (measured and unit.name):
        raise UnreadableQuantity
    return parse_quantity(measured[1], language), measured[2]


def lettering(text: str) -> str:
    """Reduce a text to its letters and digits, because ``wa.me`` spoils emoji on computers."""
    return "".join(filter(str.isalnum, text.casefold()))


def basket_message(items: Iterable[CartItem], *, shop: str, url: str, language: str) -> str:
    """Write the message for a basket."""
    greeting, source = _WORDS[language]
    lines = []
    for item in items:
        count = f"{item.quantity} x " if item.quantity else ""
        lines.append(f"{count}{item.name} [#{item.sku}]")
        lines += (f"+ {option}" for option in item.options)
    return "\n".join([greeting.format(shop=shop), "", *lines, "", source.format(url=url)])


def read_basket_message(text: str, *, slug: str) -> Cart | None:
    """Read a message to the shop with this slug. Returns ``None`` unless a line has an SKU."""
    if not _SKU.search(text):
        return None
    items: list[CartItem] = []
    origin = CartOrigin.STOREFRONT
    follows_item = False
    for line in _lines(text):
        if follows_item and line.startswith("+ ") and not _SKU.search(line):
            items[-1] = replace(items[-1], options=(*items[-1].options, line[2:]))
            continue
        item = _item(line)
        follows_item = item is not None
        if item is not None:
            items.append(item)
        elif (page := _PAGE.search(line)) and page[1].lower() != slug:
            origin = CartOrigin.OTHER_SHOP
    if len(items) > MAX_CART_ITEMS:
        last = MAX_CART_ITEMS - 1
        items[last:] = [CartItem(name=f"{items[last].name} …", quantity=_NO_COUNT)]
    return Cart(items=tuple(items), origin=origin) if items else None


def basket_note(text: str, cart: Cart, *, shop: str) -> str:
    """Return the lines that the customer added to the message from which ``cart`` was read."""
    address = re.search(rf"\S*{_PAGE.pattern}", text)
    url = address[0] if address else ""
    own = {each.format(shop=shop, url=url) for words in _WORDS.values() for each in words}
    own |= {f"+ {option}" for item in cart.items for option in item.options}
    own = set(map(lettering, own))
    added = (line for line in _lines(text) if lettering(line) not in own)
    return "\n".join(line for line in added if _item(line) is None)


def _lines(text: str) -> list[str]:
    return [" ".join(line.split()) for line in text.splitlines() if line.strip()]


def _item(line: str) -> CartItem | None:
    """Read a line with an SKU or a quantity. Words after the SKU count as part of the name."""
    skus = _SKU.findall(line)
    name = " ".join(line.replace(f"[#{skus[-1]}]", "").split()) if skus else line
    sku = skus[-1] if skus else ""
    if counted := _QUANTITY.fullmatch(name):
        return CartItem(sku=sku, name=counted[2], quantity=int(counted[1]))
    return CartItem(sku=sku, name=name, quantity=_NO_COUNT) if sku else None
