"""The demo's clothes shop, for tests of colours, sizes, quantity prices and made-to-order goods."""

from ai_platform.demo.drafts import draft_of
from ai_platform.demo.shop import sekar_busana
from commerce_agent.application.services.catalogue import ProductService
from shared.kernel.clock import utc_now

DRESS = "Dress Laras"
"""Navy, Sage and Maroon in S, M and L (``LRS-NAV-M``), at Rp189.000. Sage / L is sold out."""
SHIRT = "Kaos Polos Combed"
"""Rp55.000, from 12 pieces Rp50.000 and from 36 Rp45.000. XL costs Rp5.000 more."""
UNIFORM = "Seragam Batik Parang"
"""Made to order in 14 days, from 6 pieces, at Rp150.000 with a deposit of half."""


def clothes(*names):
    """Return the drafts of the named products, or of all."""
    products = {each.name: each for each in sekar_busana().products}
    return [draft_of(products[name]) for name in names or products]


async def add_clothes(uow, tenant_id, *names):
    """Add the named products, or all, to a shop, and return them by name."""
    added = await ProductService(uow, utc_now).create_many(tenant_id, clothes(*names))
    return {each.name: each for each in added.created}
