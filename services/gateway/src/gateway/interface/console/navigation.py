"""The console's menu and settings: their pages, and each tab with the scope that shows it."""

from collections.abc import Set
from dataclasses import dataclass, replace
from typing import Final
from urllib.parse import urljoin

from gateway.domain.entities.api_key import Caller, Scope
from gateway.domain.value_objects.features import Feature
from gateway.interface.i18n.translations import N_


@dataclass(frozen=True, slots=True)
class Link:
    """A tab. ``name`` is its address below ``/console``; the search reads its description.

    An address with ``#`` is a part of another tab, which the search and the settings list name.
    """

    name: str
    label: str
    scope: Scope
    description: str = ""
    feature: Feature | None = None
    """The tab is left to the search while this feature is hidden."""

    @property
    def url(self) -> str:
        return urljoin("/console/", self.name)

    def holds(self, path: str) -> bool:
        """Check whether an address is this tab or lies below it."""
        return f"{path}/".startswith(f"{self.url}/")


@dataclass(frozen=True, slots=True)
class Page:
    """An entry of the menu or the settings. ``name`` names its icon and its count."""

    name: str
    label: str
    tabs: tuple[Link, ...]

    @property
    def url(self) -> str:
        return self.tabs[0].url

    def holds(self, path: str) -> bool:
        """Check whether an address is one of the tabs or lies below one."""
        return any(tab.holds(path) for tab in self.tabs)


def _page(name: str, label: str, *tabs: Link) -> Page:
    return Page(name, label, tabs)


def _section(
    name: str,
    label: str,
    scope: Scope,
    *below: Link,
    about: str = "",
    feature: Feature | None = None,
) -> Page:
    return _page(name, label, Link(name, label, scope, about, feature), *below)


_AI: Final = _page(
    "ai",
    N_("AI assistant"),
    Link("ai", N_("Settings"), Scope.TENANT_WRITE, N_("The bot's model, key, tone and budget")),
    Link("knowledge", N_("Knowledge"), Scope.KNOWLEDGE_READ, N_("FAQ and documents for the AI")),
    Link("knowledge/questions", N_("Not yet answered"), Scope.KNOWLEDGE_WRITE),
    Link("ai/tests", N_("Tests"), Scope.TENANT_WRITE, feature=Feature.AI_TESTS),
)

SETTINGS_PAGES: Final = (
    _page(
        "shop",
        N_("Shop"),
        Link(
            "settings/shop",
            N_("Shop profile"),
            Scope.TENANT_WRITE,
            N_("Name, address, language and time zone"),
        ),
        Link(
            "settings/shop#hours",
            N_("Opening hours"),
            Scope.TENANT_WRITE,
            N_("Weekly hours and holidays"),
        ),
        Link(
            "settings/storefront",
            N_("Public catalogue"),
            Scope.TENANT_WRITE,
            N_("A page with your products, for your Instagram profile"),
        ),
    ),
    _page(
        "shipping",
        N_("Shipping"),
        Link(
            "settings/shipping",
            N_("Shipping"),
            Scope.TENANT_WRITE,
            N_("Pick-up, delivery and fees"),
        ),
        Link(
            "settings/shipping#zones",
            N_("Zones and couriers"),
            Scope.TENANT_WRITE,
            N_("Delivery area, courier rates and times"),
        ),
        Link(
            "settings/returns",
            N_("Return policy"),
            Scope.TENANT_WRITE,
            N_("Your terms for returns and exchanges"),
            feature=Feature.RETURN_POLICY,
        ),
    ),
    _page(
        "payment-methods",
        N_("Ways to pay"),
        Link(
            "settings/payment-methods",
            N_("Payment methods"),
            Scope.PAYMENT_ACCOUNTS_WRITE,
            N_("Bank accounts, transfer, QRIS, cash, COD, deposits and payment links"),
        ),
        Link(
            "settings/payment-methods#accounts",
            N_("Payment accounts"),
            Scope.PAYMENT_ACCOUNTS_WRITE,
            N_("Midtrans or Xendit, for payment links"),
        ),
        Link(
            "settings/bank-feed",
            N_("Automatic transfer check"),
            Scope.PAYMENT_ACCOUNTS_WRITE,
            N_("Connect Moota, so that transfers confirm themselves"),
            feature=Feature.BANK_FEED,
        ),
        Link("settings/tax", N_("Tax"), Scope.TENANT_WRITE, N_("PB1, PPN and service charge")),
    ),
    _page(
        "numbers",
        "WhatsApp",
        Link(
            "settings/numbers",
            N_("WhatsApp numbers"),
            Scope.CHANNELS_WRITE,
            N_("Connect or reconnect a number"),
        ),
        Link(
            "settings/whatsapp-templates",
            N_("Templates"),
            Scope.CHANNELS_WRITE,
            N_("Approved messages for after 24 hours"),
            feature=Feature.META,
        ),
        Link(
            "settings/rates",
            N_("Rates"),
            Scope.TENANT_WRITE,
            N_("Message costs and the exchange rate"),
            feature=Feature.META,
        ),
    ),
    _page(
        "notifications",
        N_("Automatic messages"),
        Link(
            "settings/notifications",
            N_("Customer notifications"),
            Scope.TENANT_WRITE,
            N_("What customers are told about their orders"),
        ),
        Link(
            "settings/follow-ups",
            N_("Follow-ups"),
            Scope.TENANT_WRITE,
            N_("Basket reminders, back in stock, ratings and quiet hours"),
        ),
    ),
    _page(
        "quick-replies",
        N_("Chats"),
        Link(
            "settings/quick-replies",
            N_("Quick replies"),
            Scope.HELPDESK_WRITE,
            N_("Answers that you type often"),
        ),
        Link(
            "settings/labels",
            N_("Labels"),
            Scope.HELPDESK_WRITE,
            N_("Sort chats by topic"),
            feature=Feature.LABELS,
        ),
    ),
    _page(
        "team",
        N_("Team"),
        Link(
            "settings/team",
            N_("Members"),
            Scope.MEMBERS_WRITE,
            N_("Invite staff, cashiers and admins, and set their roles and rights"),
        ),
        Link(
            "settings/audit-log",
            N_("Audit log"),
            Scope.ALL,
            N_("Who signed in and changed what"),
            feature=Feature.AUDIT_LOG,
        ),
    ),
    _page(
        "account",
        N_("Your account"),
        Link(
            "account",
            N_("Account"),
            Scope.TENANT_READ,
            N_("Breaks, language, password and two-step sign-in"),
        ),
        Link(
            "settings/alerts",
            N_("Alerts"),
            Scope.TENANT_READ,
            N_("Be told when something needs you"),
        ),
    ),
    _page(
        "webhooks",
        N_("For programmers"),
        Link(
            "settings/api-keys",
            N_("API keys"),
            Scope.ALL,
            N_("Let other programs use your shop"),
            feature=Feature.PROGRAMS,
        ),
        Link(
            "settings/webhooks",
            N_("Webhooks"),
            Scope.WEBHOOKS_WRITE,
            N_("Send events to other programs"),
            feature=Feature.PROGRAMS,
        ),
        Link(
            "settings/tools",
            N_("AI tools"),
            Scope.WEBHOOKS_WRITE,
            N_("Let the AI ask your own programs"),
            feature=Feature.PROGRAMS,
        ),
        Link("jobs", N_("Jobs"), Scope.JOBS_READ, feature=Feature.PROGRAMS),
        Link("jobs/failed", N_("Failed work"), Scope.WORK_READ, feature=Feature.PROGRAMS),
        Link("jobs/models", N_("Model status"), Scope.MODELS_READ, feature=Feature.PROGRAMS),
        Link("/docs", N_("API documentation"), Scope.WEBHOOKS_WRITE, feature=Feature.PROGRAMS),
    ),
)
"""The last page is set apart from the others, because an owner does not need it."""

MENU: Final = (
    _section("home", N_("Home"), Scope.TENANT_READ),
    _section(
        "inbox",
        N_("Inbox"),
        Scope.CONVERSATIONS_READ,
        Link(
            "inbox?with=notes",
            N_("Note for colleagues"),
            Scope.CONVERSATIONS_WRITE,
            feature=Feature.NOTES,
        ),
        Link(
            "inbox?with=team",
            N_("Assigning chats"),
            Scope.CONVERSATIONS_WRITE,
            feature=Feature.TEAM,
        ),
    ),
    _section(
        "orders",
        N_("Orders"),
        Scope.ORDERS_READ,
        Link("packing", N_("Packing"), Scope.ORDERS_READ, N_("Labels and tracking numbers")),
        Link(
            "orders/new?with=dropship",
            N_("Sender (dropshipper)"),
            Scope.ORDERS_WRITE,
            feature=Feature.DROPSHIP,
        ),
        about=N_("From chats, and new sales at the counter"),
    ),
    _section(
        "products",
        N_("Products"),
        Scope.PRODUCTS_READ,
        Link(
            "price-lists",
            N_("Reseller prices"),
            Scope.ORDERS_WRITE,
            N_("Lower prices for chosen customers"),
            feature=Feature.PRICE_LISTS,
        ),
        about=N_("Menu, prices, stock and variants"),
    ),
    _section(
        "proposals",
        N_("To record"),
        Scope.CONVERSATIONS_WRITE,
        about=N_("Orders and payments that the AI proposes from your chats"),
        feature=Feature.PROPOSALS,
    ),
    _section(
        "payments",
        N_("Payments"),
        Scope.CUSTOMERS_READ,  # a packer has no use for it
        Link("payments?tab=accounts", N_("Account balances"), Scope.BANK_READ),
        Link("payments/bank", N_("Bank lines"), Scope.BANK_READ),
        about=N_("Cash book, closing the day, expenses, tabs and debts"),
    ),
    _section(
        "activity",
        N_("Activity"),
        Scope.ORDERS_READ,
        about=N_("Undo a mistake: each day's sales, payments, goods and cards"),
    ),
    _section("returns", N_("Returns"), Scope.ORDERS_READ, feature=Feature.RETURNS),
    _section(
        "customers",
        N_("Customers"),
        Scope.CUSTOMERS_READ,
        about=N_("Buyers, and private contacts such as family"),
    ),
    _section(
        "vouchers",
        N_("Vouchers"),
        Scope.ORDERS_WRITE,
        about=N_("Discount codes"),
        feature=Feature.VOUCHERS,
    ),
    _section(
        "broadcasts",
        N_("Broadcasts"),
        Scope.BROADCASTS_READ,
        about=N_("Send promotions"),
        feature=Feature.BROADCASTS,
    ),
    _section("tickets", N_("Tickets"), Scope.TICKETS_READ, feature=Feature.TICKETS),
    _section(
        "reports",
        N_("Reports"),
        Scope.REPORTS_READ,
        about=N_("Turnover, profit and loss, and the month's financial summary"),
    ),
    _AI,
    _section(
        "settings",
        N_("Settings"),
        Scope.TENANT_READ,
        Link(
            "setup", N_("Set up your shop"), Scope.TENANT_WRITE, N_("The steps to your first order")
        ),
    ),
    _section("guide", N_("Guide"), Scope.TENANT_READ),
)
"""On a phone, the first four stand in the bottom bar and the rest under "More"."""


def visible(links: tuple[Link, ...], caller: Caller) -> list[Link]:
    """Return the links that the member may open."""
    return [link for link in links if caller.may(link.scope)]


def visible_pages(pages: tuple[Page, ...], caller: Caller) -> list[Page]:
    """Return the pages that the member may open, each with only their tabs."""
    allowed = ((page, tuple(visible(page.tabs, caller))) for page in pages)
    return [replace(page, tabs=tabs) for page, tabs in allowed if tabs]


def shown_pages(
    pages: tuple[Page, ...], caller: Caller, hidden: Set[str], path: str = ""
) -> list[Page]:
    """Return the member's pages without hidden features, except the one open at ``path``."""
    shown = []
    for page in visible_pages(pages, caller):
        left_out = hidden - {tab.feature for tab in page.tabs if tab.holds(path)}
        if tabs := tuple(tab for tab in page.tabs if tab.feature not in left_out):
            shown.append(replace(page, tabs=tabs))
    return shown


def tabbed_page(path: str, caller: Caller, hidden: Set[str] = frozenset()) -> Page | None:
    """Return the page whose title and tabs stand above this address, if there is one."""
    pages = shown_pages((*SETTINGS_PAGES, _AI), caller, hidden, path)
    return next((page for page in pages if any(tab.url == path for tab in page.tabs)), None)
