"""The financial summary as lines of text, from which its page is drawn."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import timedelta
from typing import Final, Literal

from babel.dates import format_date

from commerce_agent.application.services.reports.figures import Amount
from commerce_agent.application.services.reports.financial_summary import FinancialSummary
from commerce_agent.domain.entities.expense import ExpenseCategory
from commerce_agent.domain.value_objects.reports.period import Period, next_month
from gateway.interface.formatting.reports import figure
from gateway.interface.formatting.values import date_text
from gateway.interface.i18n.translations import _, current_language
from gateway.interface.pages import macro_text

_MAX_NAMES: Final = {"owed": 12, "owing": 6, "accounts": 6}
"""By section, as many as fit on the first page. The others follow it."""


@dataclass(frozen=True, slots=True)
class Line:
    label: str
    amount: int
    kind: Literal["plain", "signed", "sum", "detail"] = "plain"
    """A ``signed`` line adds to the next sum. A ``detail`` is a part of the line before it."""


type _NamesAndTotals = tuple[Sequence[Line], Sequence[Line]]


@dataclass(frozen=True, slots=True)
class Section:
    name: str
    title: str
    lines: Sequence[Line]


@dataclass(frozen=True, slots=True, kw_only=True)
class Sheet:
    period: str
    currency: str
    headlines: Sequence[Line]
    columns: tuple[Sequence[Section], Sequence[Section]]
    continued: Sequence[Section]
    """The names for which the columns have no room."""

    def amount_of(self, line: Line) -> str:
        sign = "+" if line.kind == "signed" and line.amount > 0 else ""
        return sign + figure(Amount(line.amount, self.currency))


def sheet_of(summary: FinancialSummary) -> Sheet:
    day = date_text(min(summary.period.last, summary.today))
    left = [
        Section("sales", _("What you sold"), [*_sales(summary)]),
        Section("money", _("Money in and out"), [*_money(summary)]),
        Section("profit", _("Profit"), [*_profit(summary)]),
    ]
    titles = {
        "owed": _("Who owes you, on %(day)s", day=day),
        "owing": _("Whom you owe, on %(day)s", day=day),
        "accounts": _("Where the money is, on %(day)s", day=day),
    }
    lists = {"owed": _debtors, "owing": _suppliers, "accounts": _accounts}
    right = []
    continued = []
    for name, title in titles.items():
        named, totals = lists[name](summary)
        shown = [*named[: _MAX_NAMES[name]]]
        if rest := named[len(shown) :]:
            others = _("%(count)s more, listed below", count=figure(len(rest)))
            shown.append(Line(others, sum(each.amount for each in rest)))
            continued.append(Section(f"{name}_rest", _("%(title)s (continued)", title=title), rest))
        right.append(Section(name, title, [*shown, *totals]))
    right.append(Section("bridge", _("From turnover to money"), [*_bridge(summary)]))
    return Sheet(
        period=period_text(summary.period),
        currency=summary.currency,
        headlines=[
            Line(_("Turnover"), summary.turnover),
            Line(_("Money in"), summary.money_in),
            Line(_("Money out"), summary.money_out),
            Line(_("What is left"), summary.left),
        ],
        columns=([each for each in left if each.lines], right),
        continued=continued,
    )


def period_text(period: Period) -> str:
    """Name a whole month, or else the first and the last day."""
    if period.first.day == 1 and period.last + timedelta(days=1) == next_month(period.first):
        return str(format_date(period.first, "MMMM y", locale=current_language.get().value))
    if period.days == 1:
        return date_text(period.first)
    return f"{date_text(period.first)} \N{EN DASH} {date_text(period.last)}"


def _sales(summary: FinancialSummary) -> Iterator[Line]:
    flows = summary.sums.flows
    yield Line(_("Orders handed over: %(count)s", count=figure(flows.orders)), flows.sold)
    yield from _unless_zero("detail", (_("Of which shipping fees"), flows.shipping))
    yield from _unless_zero("signed", (_("Returned or refunded"), -flows.returned))
    yield Line(_("Turnover"), summary.turnover, "sum")
    yield from _unless_zero("detail", (_("Of which tax that you charged"), flows.tax))
    last = min(summary.period.last, summary.today)
    year = str(summary.period.last.year)
    label = _("Turnover in %(year)s until %(day)s", year=year, day=date_text(last))
    yield Line(label, summary.year_turnover)


def _money(summary: FinancialSummary) -> Iterator[Line]:
    sums = summary.sums
    spent = [
        (macro_text("payments/_expenses.html", "expense_label", category), amount)
        for category, amount in sorted(sums.expenses.items(), key=lambda each: (-each[1], each[0]))
        if category is not ExpenseCategory.OWNER_DRAWING
    ]
    yield Line(_("Money in"), summary.money_in)
    received = (_("Paid by customers"), sums.received)
    yield from _unless_zero("detail", received, (_("Other income"), sums.other_income))
    yield Line(_("Money out"), -summary.money_out, "signed")
    yield from _unless_zero("detail", *spent, (_("Refunds"), sums.refunded))
    yield Line(_("What is left"), summary.left, "sum")
    drawings = macro_text("payments/_expenses.html", "expense_label", "owner_drawing")
    if summary.drawings:
        yield Line(drawings, -summary.drawings, "signed")
        yield Line(_("Left after your drawings"), summary.left - summary.drawings, "sum")
    yield Line(_("Opening balance"), sums.opening.accounts, "signed")
    yield Line(_("Closing balance"), sums.closing.accounts, "sum")


def _profit(summary: FinancialSummary) -> Iterator[Line]:
    flows = summary.sums.flows
    costs = summary.costs
    if costs and summary.profit is not None and (summary.cost_of_goods or costs.stock_losses):
        yield Line(_("Turnover"), summary.turnover)
        yield from _unless_zero(
            "signed",
            (_("Items outside the catalogue"), -flows.unlisted),
            (_("Tax"), -flows.tax),
            (_("Amounts waived"), -flows.waived),
            (_("Deposits kept"), flows.kept),
            (_("Other income"), summary.sums.other_income),
            (_("Cost of goods"), -(summary.cost_of_goods or 0)),
            (_("Goods lost in stock counts"), -costs.stock_losses),
            (_("Expenses other than stock"), -summary.running_costs),
        )
        label = _("Profit without those items") if flows.unlisted else _("Net profit")
        yield Line(label, summary.profit, "sum")
    if summary.stock_value:
        yield Line(_("Today's stock, at cost"), summary.stock_value)


def _debtors(summary: FinancialSummary) -> _NamesAndTotals:
    closing = summary.sums.closing
    no_name = _("Customer without a name")
    return [Line(name or no_name, amount) for name, amount in summary.sums.debtors], [
        Line(_("Owed to you"), closing.owed, "sum"),
        *_unless_zero("plain", (_("COD not yet paid out"), closing.with_couriers)),
    ]


def _suppliers(summary: FinancialSummary) -> _NamesAndTotals:
    deposits = summary.sums.closing.deposits
    return [Line(name, amount) for name, amount in summary.suppliers], [
        Line(_("Owed to suppliers"), sum(each.amount for each in summary.suppliers), "sum"),
        *_unless_zero("plain", (_("Customers' deposits that you hold"), deposits)),
    ]


def _accounts(summary: FinancialSummary) -> _NamesAndTotals:
    held = [
        Line(_account_name(account.label if account else ""), amount)
        for account, amount in sorted(summary.sums.accounts, key=lambda each: -abs(each.amount))
    ]
    return held, [Line(_("Closing balance"), summary.sums.closing.accounts, "sum")]


def _bridge(summary: FinancialSummary) -> Iterator[Line]:
    sums = summary.sums
    yield Line(_("Turnover"), summary.turnover)
    yield from _unless_zero(
        "signed",
        (_("Owed to you at the start"), sums.opening.owed),
        (_("Owed to you at the end"), -sums.closing.owed),
        (_("Deposits at the start"), -sums.opening.deposits),
        (_("Deposits at the end"), sums.closing.deposits),
        (_("COD not paid out at the start"), sums.opening.with_couriers),
        (_("COD not paid out at the end"), -sums.closing.with_couriers),
        (_("Deposits kept"), sums.flows.kept),
        (_("Amounts waived"), -sums.flows.waived),
        (_("Kept by couriers and banks"), -sums.flows.withheld),
        (_("Paid and then refunded"), sums.refunded),
    )
    yield Line(_("Paid by customers"), sums.received, "sum")


def _account_name(label: str) -> str:
    return macro_text("money/_accounts.html", "account_text", label)


def _unless_zero(
    kind: Literal["plain", "signed", "detail"], *lines: tuple[str, int]
) -> Iterable[Line]:
    return (Line(label, amount, kind) for label, amount in lines if amount)
