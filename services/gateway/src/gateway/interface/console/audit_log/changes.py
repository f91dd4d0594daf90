"""The old and new values of an audit log entry, as people read them."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import datetime
from decimal import Decimal
from typing import Any, Final
from zoneinfo import ZoneInfo

from babel.dates import get_day_names
from babel.units import format_unit

from commerce_agent.application.services.reports.figures import Dollars
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Unit
from commerce_agent.domain.value_objects.reports.cost_rates import USD, CostRates
from gateway.domain.entities.audit_entry import AuditEntry
from gateway.interface.console.audit_log.labels import FIELDS, VALUES
from gateway.interface.console.settings.notifications import LABELS
from gateway.interface.formatting.placeholders import with_labels
from gateway.interface.formatting.reports import figure
from gateway.interface.formatting.values import (
    moment_text,
    money,
    money_in,
    number,
    price,
    quantity,
    unit_price,
    words,
)
from gateway.interface.i18n.translations import _, current_language
from shared.kernel.exact import exact
from shared.kernel.money import Price

_MONEY_FIELDS: Final = frozenset(
    {"price", "amount", "amount_off", "max_discount", "min_spend", "shipping_fee", "limit"}
    | {"fee", "fee_per_kg", "flat_fee", "service_fee", "free_from", "spent"}
    | {"cash_rounding", "min_total", "round_to", "sale_price", "total", "opening_balance"}
)
_CODED_FIELDS: Final = frozenset(
    {"role", "sees", "status", "methods", "agent_rights", "outside", "over_budget", "language"}
    | {"tone", "collection", "kind", "rights", "work", "payment_method"}
)
_SECONDS_IN: Final = {
    **dict.fromkeys(("delay_seconds", "timeout_seconds"), 1),
    **dict.fromkeys(("hold_minutes", "remind_minutes", "lead_minutes", "ai_returns_after"), 60),
    **dict.fromkeys(("reopen_days", "due_days"), 86400),
    "targets": 60,
}
"""The unit of each field that holds a duration, or several."""
_CONTAINERS: Final = frozenset(
    {"profile", "selling", "service", "tax", "delivery", "payment_settings", "discount", "rule"}
)
"""Columns that only group their fields, and so need no place in a label."""


@dataclass(frozen=True, slots=True)
class ChangeLine:
    """An empty text stands for no value."""

    label: str
    old: str
    new: str


def change_lines(
    entry: AuditEntry, currency: str, zone: ZoneInfo, rates: CostRates | None = None
) -> list[ChangeLine]:
    """List what changed. For something added or deleted, only the values that were recorded."""
    unit = Unit(**entry.details.get("unit", {}))
    values = _Formatter(entry.details.get("currency", currency), zone, rates, unit)
    lines = []
    for change in entry.changes:
        is_work = change.field == "preset" and entry.kind == "member"  # a model has a preset too
        field = "work" if is_work else change.field
        parts = field.split(".")
        name = next((each for each in parts if each in (*_SECONDS_IN, "cost_rates")), parts[-1])
        old = values.format(name, change.old)
        new = values.format(name, change.new)
        if not change.hidden and name != "qris_image":
            lines.append(ChangeLine(_label(field), old, new))
        elif entry.action.endswith(".updated"):
            lines.append(ChangeLine(_label(field), "", _("Changed (not shown)")))
    return lines


def order_change_lines(
    changes: Iterable[Mapping[str, Any]], currency: str, zone: ZoneInfo
) -> list[ChangeLine]:
    """List the ``changes`` of an order's event."""
    text = _Formatter(currency, zone, None).format
    rows = ((each["field"], each["old"], each["new"]) for each in changes)
    return [ChangeLine(_label(name), text(name, old), text(name, new)) for name, old, new in rows]


def _label(field: str) -> str:
    *groups, last = field.split(".")
    parts = [*(each for each in groups if each not in _CONTAINERS), last]
    return ": ".join(_(FIELDS.get(each) or VALUES.get(each) or words(each)) for each in parts)


@dataclass(frozen=True, slots=True)
class _Formatter:
    currency: str
    zone: ZoneInfo
    rates: CostRates | None
    unit: Unit = NO_UNIT
    """The unit of the variant whose prices are formatted."""

    def format(self, name: str, value: Any) -> str:
        match value:
            case None:
                return ""
            case bool():
                return _("Yes") if value else _("No")
            case int() | float():
                return self._number(name, value)
            case {"amount": int(amount), "currency": str(currency)}:
                return money_in(amount, currency)
            case {"label": str(label), "quantity": int() | float() as steps, "unit": dict(fields)}:
                unit = Unit(**fields)
                whole_price = self._part("price", value["price"]) + unit.per
                return f"{quantity(exact(steps), unit)} × {label}, {whole_price}"
            case dict():
                keys = sorted(value, key=lambda key: key != "name")
                return ", ".join(self._part(key, value[key]) for key in keys if value[key])
            case list() if name == "week":
                return _opening_hours(value)
            case [float() | int() as kilometres, int(fee)] if name == "tiers":
                return f"{number(kilometres)} km: {money_in(fee, self.currency)}"
            case [str(begins), str(ends)] if name == "quiet_hours":
                return f"{begins[:5]}–{ends[:5]}"
            case [str(sku), int() | float() as count, str(unit), int(steps)] if name == "pack":
                return f"{Unit(unit, steps).format(exact(count), current_language.get())} × {sku}"
            case list() if name == "product_ids":
                return number(len(value))
            case list():
                separator = "\n" if any(isinstance(each, dict | list) for each in value) else ", "
                return separator.join(self.format(name, each) for each in value)
            case _:
                return self._text(name, value)

    def _part(self, name: str, value: Any) -> str:
        text = self.format(name, value)
        return text if isinstance(value, str | dict | list) else f"{_label(name)} {text}"

    def _number(self, name: str, value: float) -> str:
        if name in _MONEY_FIELDS:
            return unit_price(Price.of(value, self.currency), self.unit)
        if name in _SECONDS_IN:
            return _duration(round(value * _SECONDS_IN[name]))
        if name == "cost_nanos_per_day" or name.endswith("_per_million"):
            dollars = Decimal(str(value)).scaleb(-9 if "nanos" in name else 0)
            own = self.rates and self.currency != "USD" and self.rates.cost({USD: dollars})
            return figure(Dollars(dollars)) + (f" (≈ {money(own)})" if own else "")
        return f"{number(value / 100)}%" if name.endswith("basis_points") else number(value)

    def _text(self, name: str, value: str) -> str:
        if name.endswith("_at"):
            return moment_text(datetime.fromisoformat(value).astimezone(self.zone))
        if name == "cost_rates":
            return price(Decimal(value), self.currency)
        if name == "text":
            return with_labels(value, LABELS)
        if name in _CODED_FIELDS:
            return _(VALUES[value]) if value in VALUES else words(value)
        return value


def _duration(seconds: int) -> str:
    """Format a duration exactly, in the largest unit that divides it."""
    units = {"day": 86400, "hour": 3600, "minute": 60, "second": 1}
    unit = next(unit for unit, size in units.items() if seconds % size == 0)
    locale = current_language.get().value
    return format_unit(seconds // units[unit], f"duration-{unit}", locale=locale)


def _opening_hours(week: list[list[list[int]]]) -> str:
    """Format each day's shifts, which are stored as minutes since midnight."""
    names = get_day_names("abbreviated", locale=current_language.get().value)
    return "\n".join(
        f"{names[day]} {_clock(opens)}–{_clock(closes)}"
        for day, shifts in enumerate(week)
        for opens, closes in shifts
    )


def _clock(minutes: int) -> str:
    return f"{minutes // 60:02}:{minutes % 60:02}"
