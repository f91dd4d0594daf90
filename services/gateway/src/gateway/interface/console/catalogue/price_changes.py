"""The question before a doubtful price or cost is saved."""

from collections.abc import Iterable, Sequence
from typing import Final, NamedTuple

from commerce_agent.domain.services.catalogue.price_warnings import (
    PriceWarning,
    cost_warning,
    price_warning,
)
from commerce_agent.domain.value_objects.catalogue.prices import QuantityPrice
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Unit
from gateway.interface.console.forms import Question
from gateway.interface.console.view import View
from gateway.interface.formatting.values import quantity, unit_price
from gateway.interface.i18n.translations import N_, _
from shared.kernel.money import Price

_LISTED: Final = 3
_TEXTS: Final = {
    PriceWarning.ZERO: N_("%(name)s would be free."),
    PriceWarning.TINY: N_("%(name)s would cost only %(price)s."),
    PriceWarning.LARGE_CHANGE: N_("%(name)s would go from %(old)s to %(price)s."),
}
_COST_TEXTS: Final = {
    PriceWarning.ZERO: N_("The cost price would be only %(price)s."),
    PriceWarning.TINY: N_("The cost price would be only %(price)s."),
    PriceWarning.LARGE_CHANGE: N_("The cost price of %(name)s would be %(price)s. It was %(old)s."),
    PriceWarning.ABOVE_PRICE: N_(
        "The cost price of %(name)s would be %(price)s, but it sells for %(selling)s."
    ),
}


class NewPrice(NamedTuple):
    """A price that is about to be saved. Like ``old``, it is that of a step of ``unit``."""

    name: str
    price: Price
    old: Price | None = None
    unit: Unit = NO_UNIT

    @property
    def warning(self) -> PriceWarning | None:
        old = self.unit.whole_price(self.old) if self.old else None
        return price_warning(self.unit.whole_price(self.price), old)


def quantity_prices_as_new(steps: Iterable[QuantityPrice], unit: Unit = NO_UNIT) -> list[NewPrice]:
    text = N_("From %(count)s, it") if unit.name else N_("From %(count)s units, each")
    return [
        NewPrice(_(text, count=quantity(tier.min_quantity, unit)), tier.price, unit=unit)
        for tier in steps
    ]


def price_warnings(prices: Iterable[NewPrice]) -> list[str]:
    """Return sentences about the first few doubtful prices."""
    doubtful = [(price, price.warning) for price in prices if price.warning]
    return shortened([_sentence(each, _TEXTS[kind]) for each, kind in doubtful])


def cost_warnings(
    name: str, cost: Price | None, old: Price | None, price: Price, unit: Unit = NO_UNIT
) -> list[str]:
    """Return a sentence about a doubtful cost. All amounts are those of a step of ``unit``."""
    whole = unit.whole_price
    old_cost = None if old is None else whole(old)
    if cost is None or not (warning := cost_warning(whole(cost), old_cost, whole(price))):
        return []
    values = {"name": name, "price": unit_price(cost, unit), "selling": unit_price(price, unit)}
    return [_(_COST_TEXTS[warning], old=unit_price(old, unit) if old else "", **values)]


def examples_of(prices: Sequence[NewPrice]) -> list[str]:
    return shortened([_sentence(each, _TEXTS[PriceWarning.LARGE_CHANGE]) for each in prices])


def shortened(sentences: Sequence[str]) -> list[str]:
    more = len(sentences) - _LISTED
    return [*sentences[:_LISTED], *([_("And %(count)s more.", count=more)] if more > 0 else [])]


async def require_agreement(view: View, sentences: Sequence[str]) -> None:
    """Raise `Question`, unless there is nothing to ask or the member has agreed to just this."""
    question = "\n".join([*sentences, _("Is that right?")])
    agreed = str((await view.request.form()).get("agreed", ""))
    if sentences and agreed.splitlines() != question.splitlines():
        raise Question(question)


def _sentence(change: NewPrice, text: str) -> str:
    old = unit_price(change.old, change.unit) if change.old else ""
    return _(text, name=change.name, price=unit_price(change.price, change.unit), old=old)
