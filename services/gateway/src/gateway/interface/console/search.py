"""One search for the console's pages, the guide and the shop's orders, customers and products."""

from typing import Any, Final

from fastapi import Response

from commerce_agent.application.queries.customer_queries import CustomerFilter
from commerce_agent.application.queries.order_queries import OrderFilter
from commerce_agent.domain.value_objects.tenants.locale import Language
from gateway.domain.entities.api_key import Caller, Scope
from gateway.interface.console.guide_contents import guide_pages
from gateway.interface.console.navigation import MENU, SETTINGS_PAGES, Link, Page, visible_pages
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView
from gateway.interface.i18n.translations import catalogue
from shared.kernel import limits

router = console_router("/console/search")

_HITS: Final = 5


@router.get("")
async def search_page(view: CurrentView, q: str = "", unused: bool = False) -> Response:
    text = " ".join(q.split())[: limits.SEARCH]
    tenant_id = view.tenant_id
    may = view.caller.may
    found: dict[str, Any] = dict.fromkeys(
        ("pages", "unused", "guides", "orders", "customers", "products")
    )
    if text:
        found["pages"] = _pages(text, view.caller)[:_HITS]
        found["guides"] = [each for each in guide_pages().values() if _has_words(text, each.title)]
    elif unused:
        hidden = await view.hidden()
        found["unused"] = [hit for hit in _pages("", view.caller) if hit[1].feature in hidden]
    # The order list reads a lone "#" as no search, and would return every order.
    if text.removeprefix("#") and may(Scope.ORDERS_READ):
        which = OrderFilter(search=text)
        found["orders"] = (
            await view.services.order_overviews.list(tenant_id, which, limit=_HITS)
        ).data
    if text and may(Scope.CUSTOMERS_READ):
        customers = await view.services.customer_queries.list(
            tenant_id, CustomerFilter(search=text), limit=_HITS
        )
        found["customers"] = customers.data
    if text and may(Scope.PRODUCTS_READ):
        products = await view.services.product_queries.list(
            tenant_id, limit=_HITS, search=text, active=True, by_name=True
        )
        found["products"] = products.data
    return await view.page("console/shell/search.html", q=text, **found)


def _pages(text: str, caller: Caller) -> list[tuple[Page, Link]]:
    """List the member's tabs that have every word, those that have them in their name first."""
    found = [
        (page, tab)
        for page in visible_pages((*SETTINGS_PAGES, *MENU), caller)
        for tab in page.tabs
        if _has_words(text, page.label, tab.label, tab.description)
    ]
    return sorted(found, key=lambda hit: not _has_words(text, hit[1].label))


def _has_words(text: str, *messages: str) -> bool:
    """Look in both languages: people type "password" and "ongkir" whichever the console shows."""
    indonesian = catalogue(Language.INDONESIAN)[None]
    known = " ".join(f"{each} {indonesian.get(each, '')}" for each in messages).casefold()
    return all(word in known for word in text.casefold().split())
