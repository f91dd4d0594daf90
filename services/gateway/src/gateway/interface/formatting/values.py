"""Jinja filters that format names, times, money and WhatsApp markup for the console."""

import re
from collections.abc import Iterator
from datetime import date, datetime, timedelta
from decimal import Decimal
from typing import Final

import msgspec
from babel.dates import format_date
from babel.numbers import format_decimal
from jinja2 import pass_context
from jinja2.runtime import Context
from markupsafe import Markup, escape

from commerce_agent.application.queries.conversation_queries import ConversationRow
from commerce_agent.domain.services.text.money_format import format_money, in_major_units
from commerce_agent.domain.value_objects.bank_readings import has_known_time
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Unit
from commerce_agent.domain.value_objects.delivery import has_hour
from gateway.interface.i18n.errors import message_for_code
from gateway.interface.i18n.translations import _, current_language, pgettext
from shared.kernel.exact import Exact
from shared.kernel.json_codec import decode_json, encode_json
from shared.kernel.money import Money, Price

_LINK: Final = re.compile(r"https?://[^\s<>\"']+[^\s<>\"'.,;:!?)\]]")
_STYLES: Final = (
    ("strong", re.compile(r"(?<!\w)\*(?=\S)([^\n*]+?)(?<=\S)\*(?!\w)")),
    ("em", re.compile(r"(?<!\w)_(?=\S)([^\n_]+?)(?<=\S)_(?!\w)")),
    ("s", re.compile(r"(?<!\w)~(?=\S)([^\n~]+?)(?<=\S)~(?!\w)")),
)
_CODE: Final = re.compile(r"```(.+?)```", re.DOTALL)
_MARKS: Final = re.compile(r"([*_~`])(\S.*?)\1")
_TONES: Final = 8


def whatsapp(text: str) -> Markup:
    """Render WhatsApp markup (bold, italic, strikethrough, code, links) and escape the rest."""
    return Markup("").join(_render_parts(text))


def strip_markup(text: str | None) -> str:
    """Strip WhatsApp markup, for a one-line preview."""
    return _MARKS.sub(r"\2", text or "")


def initials(name: str) -> str:
    """Return up to two initials for an avatar."""
    return "".join(word[0].upper() for word in name.split()[:2]) or "?"


def avatar_colour(name: str) -> str:
    """Return one of eight colour classes, always the same for a given name."""
    return f"tone-{sum((index + 1) * ord(letter) for index, letter in enumerate(name)) % _TONES}"


def words(code: str | None) -> str:
    """Turn a code such as ``customer_asked`` into words."""
    return (code or "").replace("_", " ")


def date_text(value: date) -> str:
    """Format a date in the console's one form, such as "6 Jan 2027"."""
    return str(format_date(value, "d MMM y", locale=current_language.get().value))


def moment_text(local: datetime) -> str:
    """Format a time in the shop's zone, or only its date if that was agreed without an hour."""
    return f"{date_text(local)}, {local:%H:%M}" if has_hour(local) else date_text(local)


@pass_context
def short_date(context: Context, at: date | str) -> str:
    """Format a date, an ISO date, or a moment's date in ``zone``, the shop's time zone."""
    if isinstance(at, str):
        return date_text(date.fromisoformat(at))
    return date_text(at.astimezone(context["zone"]) if isinstance(at, datetime) else at)


@pass_context
def time_of_day(context: Context, at: datetime) -> str:
    return f"{at.astimezone(context['zone']):%H:%M}"


@pass_context
def hour(context: Context, at: datetime) -> str:
    """Format the time of day, or nothing for a day that was agreed without an hour."""
    return time_of_day(context, at) if has_hour(at.astimezone(context["zone"])) else ""


@pass_context
def with_hour(context: Context, day_name: str, at: datetime) -> str:
    """Add the `hour` to a formatted day."""
    return ", ".join(filter(None, (day_name, hour(context, at))))


@pass_context
def date_and_time(context: Context, at: datetime) -> str:
    return moment_text(at.astimezone(context["zone"]))


@pass_context
def paid_when(context: Context, at: datetime, currency: str) -> str:
    """Format when money moved, without a time if only the day is known."""
    if has_known_time(at, currency, str(context["zone"])):
        return date_and_time(context, at)
    return short_date(context, at)


@pass_context
def day(context: Context, at: datetime) -> str:
    """Format a moment as its date, or as "Today"."""
    return _("Today") if _is_today(context, at) else short_date(context, at)


@pass_context
def due_day(context: Context, value: date) -> str:
    """Format a day as "Today" or "Tomorrow", or as its weekday and date."""
    days_ahead = (value - context["now"].astimezone(context["zone"]).date()).days
    if days_ahead in (0, 1):
        return pgettext("due date", "Tomorrow") if days_ahead else _("Today")
    return f"{format_date(value, 'EEE', locale=current_language.get().value)}, {date_text(value)}"


@pass_context
def time_or_date(context: Context, at: datetime) -> str:
    """Format today's timestamps as a time, and older ones as a date."""
    return time_of_day(context, at) if _is_today(context, at) else short_date(context, at)


def number(value: float | Decimal) -> str:
    """Format a number with the language's separators."""
    return str(format_decimal(value, locale=current_language.get().value))


def size(count: int) -> str:
    """Format a byte count as kB or MB."""
    return f"{count / 1e6:.1f} MB" if count >= 1e5 else f"{max(1, round(count / 1e3))} kB"


@pass_context
def ago(context: Context, since: datetime) -> str:
    """Format the elapsed time in a single unit. The page's script keeps it up to date."""
    return _duration(context["now"] - since)


@pass_context
def time_left(context: Context, until: datetime) -> str:
    """Format the remaining time in a single unit. The page's script keeps it up to date."""
    return _duration(until - context["now"])


def error_text(detail: str, code: str | None) -> str:
    """Translate an error that was stored as its code and English text."""
    return message_for_code(code or "", detail)


def _duration(length: timedelta) -> str:
    minutes = int(length.total_seconds() // 60)
    if minutes < 60:
        return _("%(count)s min", count=minutes if minutes > 0 else "<1")
    if minutes < 60 * 24:
        return _("%(count)s h", count=minutes // 60)
    return _("%(count)s d", count=minutes // (60 * 24))


def dollars(nanos: int) -> str:
    """Format billionths of a dollar. Zero means that the model has no known price."""
    return f"${nanos / 1e9:.4f}" if nanos else "no price set"


def money(amount: Money) -> str:
    return format_money(amount, current_language.get())


def quantity(steps: Exact, unit: Unit) -> str:
    return unit.format(steps, current_language.get())


def grouped(steps: Exact, unit: Unit) -> str:
    """Format a quantity with thousands separators, as the catalogue's pages show stock."""
    return unit.format(steps, current_language.get(), grouped=True)


def unit_price(step_price: Price, unit: Unit) -> str:
    return unit.format_price(step_price, current_language.get())


def money_in(minor_units: int, currency: str) -> str:
    return money(Money(minor_units, currency))


def as_money(minor_units: int | None, currency: str) -> Money | None:
    """Return an optional amount for a money field. Zero leaves the field empty."""
    return Money(minor_units, currency) if minor_units else None


def money_input(amount: Money | None) -> str:
    """Format an amount for an input field, without its currency."""
    if amount is None:
        return ""
    value = in_major_units(amount)
    return f"{value:,}".replace(",", ".") if amount.currency == "IDR" else str(value)


def price_input(step_price: Price | None, unit: Unit | None) -> str:
    """Format the price of a whole unit for an input field."""
    return "" if step_price is None else money_input((unit or NO_UNIT).whole_price(step_price))


def quantity_input(steps: Exact | None, unit: Unit | None) -> str:
    """Format a quantity for an input field, without its unit."""
    return "" if steps is None else (unit or NO_UNIT).number(steps, current_language.get())


def input_mode(unit: Unit | None) -> str:
    """Return the keypad for a quantity of this unit."""
    return "decimal" if unit and unit.is_measured else "numeric"


def decimal_sign(currency: str) -> str:
    """Return the page's decimal sign for a currency. Rupiah look the same in every language."""
    return "," if currency == "IDR" or current_language.get() == "id" else "."


def rate(value: Decimal, currency: str) -> str:
    """Format a price that may have a fraction of the minor unit, without its currency."""
    locale = "id" if decimal_sign(currency) == "," else "en"
    return str(format_decimal(value, locale=locale, decimal_quantization=False))


def price(value: Decimal, currency: str) -> str:
    """Format a `rate` with its currency."""
    return ("Rp" if currency == "IDR" else f"{currency} ") + rate(value, currency)


def name(row: ConversationRow) -> str:
    """Return the customer's display name."""
    return row.customer_name or row.customer_phone or row.address.partition("@")[0]


def pretty_json(value: object) -> str:
    """Pretty-print JSON, which most tool results are. Other text is returned unchanged."""
    try:
        data = decode_json(value) if isinstance(value, str) else value
    except ValueError:
        return str(value)
    return msgspec.json.format(encode_json(data)).decode()


FILTERS: Final = {
    "whatsapp": whatsapp,
    "strip_markup": strip_markup,
    "initials": initials,
    "avatar_colour": avatar_colour,
    "words": words,
    "time_of_day": time_of_day,
    "hour": hour,
    "with_hour": with_hour,
    "day": day,
    "due_day": due_day,
    "time_or_date": time_or_date,
    "date_and_time": date_and_time,
    "paid_when": paid_when,
    "short_date": short_date,
    "number": number,
    "money_input": money_input,
    "price_input": price_input,
    "quantity_input": quantity_input,
    "input_mode": input_mode,
    "money_in": money_in,
    "as_money": as_money,
    "ago": ago,
    "time_left": time_left,
    "error_text": error_text,
    "size": size,
    "dollars": dollars,
    "money": money,
    "quantity": quantity,
    "grouped": grouped,
    "unit_price": unit_price,
    "rate": rate,
    "price": price,
    "name": name,
    "pretty_json": pretty_json,
}


def _is_today(context: Context, at: datetime) -> bool:
    today: datetime = context["now"].astimezone(context["zone"])
    return at.astimezone(context["zone"]).date() == today.date()


def _render_parts(text: str) -> Iterator[Markup]:
    for index, part in enumerate(_CODE.split(text)):
        if index % 2:
            yield Markup("<code>{}</code>").format(part)
        else:
            yield from _linked(part)


def _linked(text: str) -> Iterator[Markup]:
    end = 0
    for match in _LINK.finditer(text):
        yield _styled(text[end : match.start()])
        yield Markup(
            '<a href="{0}" target="_blank" rel="noopener noreferrer nofollow">{0}</a>'
        ).format(match[0])
        end = match.end()
    yield _styled(text[end:])


def _styled(text: str) -> Markup:
    html = str(escape(text))
    for tag, marked in _STYLES:
        html = marked.sub(rf"<{tag}>\1</{tag}>", html)
    return Markup(html)  # noqa: S704 - escaped above; only our own tags were added
