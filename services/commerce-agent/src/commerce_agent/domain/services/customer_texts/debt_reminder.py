"""The localized reminder of all that a customer owes, which staff can change before it is sent."""

from collections.abc import Sequence
from datetime import tzinfo
from typing import Final
from zoneinfo import ZoneInfo

from commerce_agent.domain.entities.order import Order
from commerce_agent.domain.entities.tenant import Tenant
from commerce_agent.domain.services.customer_texts.delivery import date_text
from commerce_agent.domain.services.customer_texts.order_notifications import name_or_default
from commerce_agent.domain.services.customer_texts.orders import line_text
from commerce_agent.domain.services.customer_texts.payment_methods import account_lines
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.payments import PaymentMethod
from shared.kernel.money import Money

_MAX_DEBTS: Final = 8
_MAX_LINES: Final = 4
"""With these limits, a long tab still fits into one message."""

_TEXTS: Final = {
    "id": {
        "greeting": "Halo {name}, semoga sehat selalu. Izin mengingatkan yang belum lunas ya:",
        "debt": "- {goods} ({day}): {amount}",
        "rest": "- {goods} ({day}): sisa {amount}",
        "old": "- Bon sebelumnya: {amount}",
        "more_goods": "dan lainnya",
        "more_debts": "- {count} pesanan lainnya: {amount}",
        "total": "Total: *{amount}*",
        "transfer": "Bisa transfer ke:",
        "closing": "Kalau sudah dibayar, kabari saja ya. Terima kasih 🙏",
    },
    "en": {
        "greeting": "Hi {name}, we hope you are well. A friendly reminder of what is unpaid:",
        "debt": "- {goods} ({day}): {amount}",
        "rest": "- {goods} ({day}): {amount} left",
        "old": "- Earlier balance: {amount}",
        "more_goods": "and more",
        "more_debts": "- Further orders ({count}): {amount}",
        "total": "Total: *{amount}*",
        "transfer": "You can transfer it to:",
        "closing": "If you have paid already, just let us know. Thank you 🙏",
    },
}


def debt_reminder_text(
    tenant: Tenant, name: str | None, debts: Sequence[tuple[Order, Money]], language: str
) -> str:
    """Write the reminder. ``debts`` has each order with the amount to ask for, the oldest first."""
    words = _TEXTS[language]
    zone = ZoneInfo(tenant.timezone)

    def total(of: Sequence[tuple[Order, Money]]) -> str:
        return format_money(Money(sum(due.amount for _, due in of), tenant.currency), language)

    lines = [_debt_line(order, due, language, zone) for order, due in debts[:_MAX_DEBTS]]
    if more := debts[_MAX_DEBTS:]:
        lines.append(words["more_debts"].format(count=len(more), amount=total(more)))
    if len(debts) > 1:
        lines.append(words["total"].format(amount=total(debts)))

    paragraphs = [words["greeting"].format(name=name_or_default(name, language)), "\n".join(lines)]
    settings = tenant.payment_settings
    if settings.bank_accounts and PaymentMethod.BANK_TRANSFER in settings.methods:
        paragraphs.append("\n".join([words["transfer"], *account_lines(settings, language)]))
    return "\n\n".join([*paragraphs, words["closing"]])


def _debt_line(order: Order, due: Money, language: str, zone: tzinfo) -> str:
    """Name a debt without its day to pay, which may be the shop's default that she never heard."""
    words = _TEXTS[language]
    goods = [line_text(line, language) for line in order.refunds.remaining(order.lines)]
    if len(goods) > _MAX_LINES:
        goods[_MAX_LINES:] = [words["more_goods"]]
    if order.is_opening_balance:
        template = words["old"]
    else:
        template = words["debt" if due == order.total else "rest"]
    return template.format(
        goods=", ".join(goods) or order.number,
        day=date_text(order.sale_time.astimezone(zone), language),
        amount=format_money(due, language),
    )
