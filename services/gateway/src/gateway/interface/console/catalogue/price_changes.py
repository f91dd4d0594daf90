"""The question before a doubtful price is saved, and the undo after a price has changed."""

from collections.abc import Iterable, Sequence
from typing import Annotated, Final, NamedTuple

from fastapi import Form, Response
from pydantic import Field, Json, TypeAdapter

from commerce_agent.application.services.variants import VariantChange, VariantService
from commerce_agent.domain.services.catalogue.price_warnings import PriceWarning, price_warning
from commerce_agent.domain.value_objects.catalogue.prices import QuantityPrice
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Unit
from gateway.crm.dependencies import Service
from gateway.domain.entities.api_key import Scope
from gateway.interface.console.forms import FormModel, Question, Undo, done
from gateway.interface.console.routing import console_router
from gateway.interface.console.view import CurrentView, View
from gateway.interface.formatting.values import quantity, unit_price
from gateway.interface.i18n.translations import N_, _
from shared.kernel.exact import Exact
from shared.kernel.money import Price

router = console_router("/console/products/undo-prices", Scope.PRODUCTS_WRITE)

_LISTED: Final = 3
_TEXTS: Final = {
    PriceWarning.ZERO: N_("%(name)s would be free."),
    PriceWarning.TINY: N_("%(name)s would cost only %(price)s."),
    PriceWarning.LARGE_CHANGE: N_("%(name)s would go from %(old)s to %(price)s."),
}
_Moves = list[tuple[Annotated[str, Field(pattern=r"^[!-~]+$")], Exact, Exact]]
"""The SKU, the old amount and the new amount."""


class NewPrice(NamedTuple):
    """A price that is about to be saved. Like ``old``, it is that of a step of ``unit``."""

    name: str
    price: Price
    old: Price | None = None
    sku: str = ""
    unit: Unit = NO_UNIT

    @property
    def warning(self) -> PriceWarning | None:
        old = self.unit.whole_price(self.old) if self.old else None
        return price_warning(self.unit.whole_price(self.price), old)


class UndoForm(FormModel):
    moves: Json[_Moves]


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


def cost_warnings(cost: Price | None, unit: Unit = NO_UNIT) -> list[str]:
    if cost is None or price_warning(unit.whole_price(cost)) is not PriceWarning.TINY:
        return []
    return [_("The cost price would be only %(price)s.", price=unit_price(cost, unit))]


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


def undo_of(prices: Iterable[NewPrice]) -> Undo | None:
    moves = [
        (each.sku, each.old.amount, each.price.amount)
        for each in prices
        if each.old and each.old != each.price
    ]
    values = {"moves": TypeAdapter(_Moves).dump_json(moves).decode()}
    return Undo(router.prefix, values) if moves else None


@router.post("")
async def undo_prices(
    view: CurrentView, form: Annotated[UndoForm, Form()], variants: Service[VariantService]
) -> Response:
    """Put the old prices back, except where somebody has changed the price again."""
    currency = view.shop.currency
    changes = [
        VariantChange(sku=sku, price=Price.of(old, currency), if_price=Price.of(new, currency))
        for sku, old, new in form.moves
    ]
    restored = await variants.change_many(view.tenant_id, changes)
    if kept := len(changes) - len(restored):
        return done(_("Prices that were changed again and stay as they are: %(count)s", count=kept))
    return done(_("The price change was undone"))


def _sentence(change: NewPrice, text: str) -> str:
    old = unit_price(change.old, change.unit) if change.old else ""
    return _(text, name=change.name, price=unit_price(change.price, change.unit), old=old)
