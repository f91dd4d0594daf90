"""The localized summary of what a customer owes, which the console calls their statement."""

from collections.abc import Iterator
from datetime import datetime
from typing import Final
from zoneinfo import ZoneInfo

from commerce_agent.domain.services.customer_texts.delivery import date_text
from commerce_agent.domain.services.customer_texts.payment_methods import ways_to_pay
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.customers.balance import CustomerBalance, OwedOrder
from commerce_agent.domain.value_objects.payment_settings import PaymentSettings

_TEXTS: Final = {
    "id": {
        "head": "🧾 *Rekap tagihan*\n{shop}, per {day}",
        "order": "*{number}*: sisa *{due}*",
        "opening_balance": "Utang lama",
        "money_holder": "Uang titipan",
        "paid": "Total {total}, dibayar {paid}",
        "deducted": "Dipotong {amount}",
        "due": "Jatuh tempo {day}",
        "overdue": "Lewat jatuh tempo {day}",
        "proof": "Bukti pembayarannya sedang kami cek.",
        "total": "*Total tagihan: {amount}*",
        "held": "Total ini sudah dipotong dana Kakak {amount} yang ada pada kami.",
        "ask": "Balas pesan ini untuk cara bayarnya ya.",
    },
    "en": {
        "head": "🧾 *Your statement*\n{shop}, as of {day}",
        "order": "*{number}*: *{due}* to pay",
        "opening_balance": "Old debt",
        "money_holder": "Money kept",
        "paid": "Total {total}, paid {paid}",
        "deducted": "Deducted {amount}",
        "due": "Due on {day}",
        "overdue": "Overdue since {day}",
        "proof": "We are checking your receipt.",
        "total": "*Total to pay: {amount}*",
        "held": "The {amount} that we hold for you is already deducted.",
        "ask": "Reply to this message to hear how to pay.",
    },
}


def balance_summary_text(
    balance: CustomerBalance,
    settings: PaymentSettings,
    language: str,
    *,
    shop: str,
    timezone: str,
    now: datetime,
) -> str:
    """Format the open orders, their total and how to pay."""
    words = _TEXTS[language]
    head = words["head"].format(shop=shop, day=_day(now, language, timezone))
    orders = ["\n".join(_order_lines(order, language, timezone)) for order in balance.orders]

    total = words["total"].format(amount=format_money(balance.owed, language))
    if balance.held.amount:
        total += "\n" + words["held"].format(amount=format_money(balance.held, language))
    how_to_pay = "\n".join(ways_to_pay(settings, language)) or words["ask"]
    return "\n\n".join((head, *orders, total, how_to_pay))


def money_holder_name(language: str) -> str:
    return _TEXTS[language]["money_holder"]


def opening_balance_name(language: str) -> str:
    return _TEXTS[language]["opening_balance"]


def _order_lines(order: OwedOrder, language: str, timezone: str) -> Iterator[str]:
    words = _TEXTS[language]
    name = words["opening_balance"] if order.is_opening_balance else order.number
    yield words["order"].format(number=name, due=format_money(order.due, language))
    yield words["paid"].format(
        total=format_money(order.total, language), paid=format_money(order.paid, language)
    )
    if order.deducted.amount:
        yield words["deducted"].format(amount=format_money(order.deducted, language))
    if order.due_at is not None:
        day = _day(order.due_at, language, timezone)
        yield words["overdue" if order.is_overdue else "due"].format(day=day)
    if order.has_waiting_proof:
        yield words["proof"]


def _day(moment: datetime, language: str, timezone: str) -> str:
    return date_text(moment.astimezone(ZoneInfo(timezone)).date(), language)
