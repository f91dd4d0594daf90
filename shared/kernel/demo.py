"""The slugs of the demo shops, which the command line creates and the console marks as made up."""

from typing import Final

COFFEE_SHOP: Final = "kopi-braga"
CLOTHES_SHOP: Final = "demo-sekar"
DEMO_SLUGS: Final = (COFFEE_SHOP, CLOTHES_SHOP)
