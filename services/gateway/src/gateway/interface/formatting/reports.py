"""Jinja filters for report figures."""

from datetime import date
from decimal import Decimal
from typing import Final

from babel.dates import format_date, format_timedelta
from babel.numbers import format_currency, format_decimal, format_percent

from commerce_agent.application.services.reports.costs import EstimatedCost
from commerce_agent.application.services.reports.figures import Amount, Dollars
from commerce_agent.domain.services.text.money_format import format_money
from commerce_agent.domain.value_objects.reports.period import Interval
from commerce_agent.domain.value_objects.tenants.locale import minor_digits
from gateway.interface.formatting.chat import hand_over_lines
from gateway.interface.formatting.values import date_text, decimal_sign
from gateway.interface.i18n.translations import _, current_language
from shared.kernel.money import Money

NO_VALUE: Final = "\N{EN DASH}"


def figure(value: Amount | EstimatedCost | Dollars | float | None) -> str:
    """Format a count or an amount. Costs show fractions of a cent."""
    language = current_language.get()
    if value is None:
        return NO_VALUE
    if isinstance(value, Amount):
        sign = "\N{MINUS SIGN}" if value.amount < 0 else ""
        return sign + format_money(Money(abs(value.amount), value.currency), language)
    if isinstance(value, EstimatedCost):
        if 0 < value.amount < 1:
            return str(
                format_currency(value.amount, value.currency, "¤0.00##", language.value, False)
            )
        minor_units = round(value.amount.scaleb(minor_digits(value.currency)))
        return format_money(Money(minor_units, value.currency), language)
    if isinstance(value, Dollars):
        pattern = "#,##0.00" if value.amount >= 1 else "0.00##"
        return f"US${format_decimal(value.amount, pattern, locale=language.value)}"
    return str(format_decimal(value, locale=language.value))


def bank_amount(value: Decimal | int, currency: str, signed: bool = False) -> str:
    """Format a bank's amount, with its sen if it has any. ``signed`` marks money that came in."""
    sign = "\N{MINUS SIGN}" if value < 0 else "+" if signed and value else ""
    whole, sen = divmod(round(abs(Decimal(value)) * 100), 100)
    text = format_money(Money(whole, currency), current_language.get())
    if not sen:
        return sign + text
    separator = "" if minor_digits(currency) else decimal_sign(currency)
    return f"{sign}{text}{separator}{sen:02}"


def deduction(value: Amount) -> str:
    """Format an amount that a sum subtracts."""
    return figure(Amount(-value.amount, value.currency))


def plotted(value: Amount | EstimatedCost | Dollars | float | None) -> float | None:
    """Return a figure as the number that a chart draws."""
    if isinstance(value, Amount):
        return float(Decimal(value.amount).scaleb(-minor_digits(value.currency)))
    return float(value.amount) if isinstance(value, EstimatedCost | Dollars) else value


def percent(share: float | None) -> str:
    if share is None:
        return NO_VALUE
    return str(format_percent(share, locale=current_language.get().value))


def time_taken(seconds: float | None) -> str:
    """Format a duration in its most natural unit."""
    if seconds is None:
        return NO_VALUE
    locale = current_language.get().value
    return str(format_timedelta(max(round(seconds), 1), threshold=2, locale=locale))


def interval_name(start: date, interval: Interval) -> str:
    """Name the day, week or month that starts on a date."""
    if interval is not Interval.MONTH:
        return date_text(start)
    return str(format_date(start, "MMM y", locale=current_language.get().value))


def hand_over_reason(reason: str) -> str:
    """Put a reason into words. It is a code of the platform, or the model's own text."""
    if reason.startswith(("llm_", "model_")) and reason not in (
        "llm_budget_spent",
        "llm_cap_reached",
    ):
        return _("The AI could not answer")
    text = hand_over_lines({"reason": reason, "summary": ""})[0]
    return text[:1].upper() + text[1:]


def lost_reason(reason: str) -> str:
    return {
        "price": _("Price"),
        "shipping_cost": _("Shipping fee"),
        "sold_out": _("Sold out"),
        "not_sold_here": _("Not sold here"),
        "no_answer": _("No answer in time"),
        "did_not_pay": _("Did not pay"),
    }.get(reason, _("Other"))


def unpaid_stage(stage: str) -> str:
    return {
        "delivered": _("Delivered, not yet paid"),
        "shipped": _("On the way, not yet paid"),
        "paid_before": _("Paid earlier, with a new rest to pay"),
    }[stage]


FILTERS: Final = {
    each.__name__: each
    for each in (
        figure,
        bank_amount,
        deduction,
        plotted,
        percent,
        time_taken,
        interval_name,
        hand_over_reason,
        lost_reason,
    )
}
