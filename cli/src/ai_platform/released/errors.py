"""Errors whose codes a release offered, and which nothing raises any more."""

from shared.kernel.errors import Invalid


class PriceNotInSteps(Invalid):
    code = "price_not_in_steps"
    message = "The smallest quantity would not have a whole price."
