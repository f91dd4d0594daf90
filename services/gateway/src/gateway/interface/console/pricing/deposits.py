"""A deposit rule as people type it: ``30%`` or an amount."""

from commerce_agent.domain.value_objects.deposits import BadDeposit, DepositRule
from gateway.interface.console.forms import FieldError, errors_on, parse_money
from gateway.interface.formatting.values import money_input
from gateway.interface.i18n.translations import _
from shared.kernel.money import Money


def parse_deposit(field: str, text: str, currency: str) -> DepositRule | None:
    """Read a rule; no text is none. Raises `FieldError`."""
    if not text:
        return None
    with errors_on(field, BadDeposit):
        if not text.endswith("%"):
            amount = parse_money(field, text, currency).amount
            if currency == "IDR" and 0 < amount <= 100:  # surely meant as a percentage
                raise FieldError(field, _("For a percentage, add the percent sign."))
            return DepositRule(amount=amount)
        digits = text.rstrip("% ")
        if not digits.isdecimal():
            raise FieldError(field, _("Enter a percentage without decimals."))
        return DepositRule(percent=int(digits))


def deposit_input(rule: DepositRule | None, currency: str) -> str:
    """Write a rule as `parse_deposit` reads it."""
    if rule is None:
        return ""
    return f"{rule.percent}%" if rule.amount is None else money_input(Money(rule.amount, currency))
