"""The text with which staff present a product to a customer."""

from collections.abc import Sequence
from typing import Final

from commerce_agent.domain.services.text.money_format import format_money
from shared.kernel.money import Money

_SOLD_OUT: Final = {"id": "habis", "en": "sold out"}


def product_text(
    name: str, description: str, variants: Sequence[tuple[str, Money, bool]], language: str
) -> str:
    """Format a product in Markdown. A variant is its name, its price and whether it is in stock."""
    sold_out = _SOLD_OUT.get(language, _SOLD_OUT["id"])
    prices = [
        (f"{variant}: " if variant else "")
        + format_money(price, language)
        + ("" if in_stock else f" ({sold_out})")
        for variant, price, in_stock in variants
    ]
    return "\n".join(line for line in (f"**{name}**", description, *prices) if line)
