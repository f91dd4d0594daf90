"""The charges that a shipping rule alone adds to a subtotal."""

from commerce_agent.domain.services.pricing import NO_TERMS, Charge, ChargeKind
from commerce_agent.domain.value_objects.pricing import Adjustments
from shared.kernel.money import Money


def charges(subtotal, delivery, rule):
    terms = NO_TERMS.under(rule, delivery, Adjustments())
    service = Charge(ChargeKind.SERVICE, Money(terms.service_fee, subtotal.currency))
    found = (terms.shipping(subtotal, Adjustments()), service)
    return tuple(charge for charge in found if charge.amount.amount)
