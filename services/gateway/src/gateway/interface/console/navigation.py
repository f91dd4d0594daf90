"""The console's sections and settings pages, each with the scope that makes it visible."""

from dataclasses import dataclass
from typing import Final

from gateway.domain.entities.api_key import Caller, Scope
from gateway.interface.i18n.translations import N_


@dataclass(frozen=True, slots=True)
class Link:
    """A navigation entry. ``name`` is its address below ``/console`` and names its icon."""

    name: str
    label: str
    scope: Scope
    description: str = ""

    @property
    def url(self) -> str:
        return f"/console/{self.name}"


SECTIONS: Final = (
    Link("home", N_("Home"), Scope.TENANT_READ),
    Link("inbox", N_("Inbox"), Scope.CONVERSATIONS_READ),
    Link("orders", N_("Orders"), Scope.ORDERS_READ),
    Link("products", N_("Products"), Scope.PRODUCTS_READ),
    Link("payments", N_("Payments"), Scope.ORDERS_READ),
    Link("returns", N_("Returns"), Scope.ORDERS_READ),
    Link("customers", N_("Customers"), Scope.CUSTOMERS_READ),
    Link("vouchers", N_("Vouchers"), Scope.PRODUCTS_READ),
    Link("broadcasts", N_("Broadcasts"), Scope.BROADCASTS_READ),
    Link("tickets", N_("Tickets"), Scope.TICKETS_READ),
    Link("reports", N_("Reports"), Scope.REPORTS_READ),
    Link("ai", N_("AI assistant"), Scope.TENANT_WRITE),
    Link("knowledge", N_("Knowledge"), Scope.KNOWLEDGE_READ),
    Link("jobs", N_("Jobs"), Scope.JOBS_READ),
    Link("settings", N_("Settings"), Scope.TENANT_READ),
)
"""On a phone, the first four stand in the bottom bar and the rest under "More"."""

SETTINGS: Final = {
    N_("Your shop"): (
        Link(
            "setup", N_("Set up your shop"), Scope.TENANT_WRITE, N_("The steps to your first order")
        ),
        Link(
            "settings/shop",
            N_("Shop profile"),
            Scope.TENANT_WRITE,
            N_("Name, address, language and time zone"),
        ),
        Link(
            "settings/storefront",
            N_("Public catalogue"),
            Scope.TENANT_WRITE,
            N_("A page with your products, for your Instagram profile"),
        ),
        Link(
            "settings/hours", N_("Opening hours"), Scope.DESK_WRITE, N_("Weekly hours and holidays")
        ),
        Link(
            "settings/shipping",
            N_("Shipping"),
            Scope.TENANT_WRITE,
            N_("Pick-up, delivery and fees"),
        ),
        Link(
            "settings/delivery",
            N_("Zones and couriers"),
            Scope.TENANT_WRITE,
            N_("Delivery area, courier rates and times"),
        ),
        Link(
            "settings/returns",
            N_("Return policy"),
            Scope.TENANT_WRITE,
            N_("Your terms for returns and exchanges"),
        ),
        Link(
            "settings/payment-methods",
            N_("Payment methods"),
            Scope.PAYMENT_ACCOUNTS_WRITE,
            N_("Transfer, QRIS, cash, COD or a payment link"),
        ),
        Link(
            "settings/payment-accounts",
            N_("Payment accounts"),
            Scope.PAYMENT_ACCOUNTS_WRITE,
            N_("Midtrans or Xendit, for payment links"),
        ),
        Link(
            "price-lists",
            N_("Reseller prices"),
            Scope.PRODUCTS_READ,
            N_("Lower prices for chosen customers"),
        ),
        Link("settings/tax", N_("Tax and service charge"), Scope.TENANT_WRITE, N_("PB1 or PPN")),
        Link(
            "settings/numbers",
            N_("WhatsApp numbers"),
            Scope.CHANNELS_WRITE,
            N_("Connect or reconnect a number"),
        ),
    ),
    N_("Chats"): (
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
        Link(
            "settings/whatsapp-templates",
            N_("WhatsApp templates"),
            Scope.CHANNELS_WRITE,
            N_("Approved messages for after 24 hours"),
        ),
        Link("settings/labels", N_("Labels"), Scope.DESK_WRITE, N_("Sort chats by topic")),
        Link(
            "settings/quick-replies",
            N_("Quick replies"),
            Scope.DESK_WRITE,
            N_("Answers that you type often"),
        ),
    ),
    N_("People"): (
        Link(
            "settings/team", N_("Team"), Scope.MEMBERS_WRITE, N_("Invite staff and set their roles")
        ),
        Link(
            "settings/alerts",
            N_("Alerts"),
            Scope.TENANT_READ,
            N_("Be told when something needs you"),
        ),
        Link(
            "settings/audit-log", N_("Audit log"), Scope.ALL, N_("Who signed in and changed what")
        ),
        Link("account", N_("Your account"), Scope.TENANT_READ, N_("Breaks, language and password")),
    ),
    N_("For developers"): (
        Link(
            "settings/api-keys",
            N_("API keys"),
            Scope.ALL,
            N_("Let other programs use your shop"),
        ),
        Link(
            "settings/webhooks",
            N_("Webhooks"),
            Scope.WEBHOOKS_WRITE,
            N_("Send events to other programs"),
        ),
        Link(
            "settings/tools",
            N_("AI tools"),
            Scope.WEBHOOKS_WRITE,
            N_("Let the AI ask your own programs"),
        ),
    ),
}


def visible(links: tuple[Link, ...], caller: Caller) -> list[Link]:
    """Return the links that the member may open."""
    return [link for link in links if caller.may(link.scope)]
