"""Generated purchases of one product, with every kind of price that can meet in them."""

from dataclasses import dataclass
from datetime import timedelta

from hypothesis import HealthCheck, Phase, example, given, settings
from hypothesis import strategies as st

from commerce_agent.domain.entities.catalogue.variant import VariantDraft
from commerce_agent.domain.entities.product import ProductDraft
from commerce_agent.domain.value_objects.catalogue.options import OptionChoice, OptionGroup
from commerce_agent.domain.value_objects.catalogue.prices import QuantityPrice, SalePrice
from shared.kernel.clock import utc_now
from shared.kernel.money import Money

COLOURS = ("Navy", "Sage")
PRINTS = {"Kecil": 2_500, "Besar": 7_000}
"""The choices of the option group Sablon, the cheapest first."""


@dataclass(frozen=True)
class Prices:
    """A variant's prices in rupiah."""

    regular: int
    sale: int | None = None
    steps: tuple[tuple[int, int], ...] = ()
    for_reseller: int | None = None


@dataclass(frozen=True)
class Line:
    colour: str
    quantity: int
    print: str | None = None


@dataclass(frozen=True)
class Purchase:
    prices: dict[str, Prices]
    lines: tuple[Line, ...]
    percent_off: int | None = None
    """``None`` if the customer has no price list."""
    needs_print: bool = False

    @property
    def units(self):
        return sum(line.quantity for line in self.lines)

    def product(self, name):
        variants = [_variant(name, colour, prices) for colour, prices in self.prices.items()]
        choices = tuple(OptionChoice(name=n, surcharge=_idr(price)) for n, price in PRINTS.items())
        group = OptionGroup(name="Sablon", choices=choices, required=self.needs_print)
        return ProductDraft(name=name, variants=variants, option_groups=(group,))

    def single_prices(self, product):
        """Return the prices that the reseller's list has for a stored product."""
        amounts = {each.id: self.prices[each.name].for_reseller for each in product.variants}
        return {variant_id: _idr(amount) for variant_id, amount in amounts.items() if amount}


def _idr(amount):
    return Money(amount, "IDR")


def _variant(name, colour, prices):
    last_day = utc_now().date() + timedelta(days=3)
    return VariantDraft(
        sku=f"{name}-{colour}".replace(" ", "-"),
        name=colour,
        price=_idr(prices.regular),
        on_hand=500,
        sale=prices.sale and SalePrice(price=_idr(prices.sale), last_day=last_day),
        quantity_prices=[QuantityPrice(min_quantity=n, price=_idr(p)) for n, p in prices.steps],
    )


@st.composite
def _prices(draw):
    # Few different amounts, so that prices often tie, and a step can lie above the regular price.
    amounts = st.integers(16, 26).map(lambda thousands: thousands * 1_000)
    regular = draw(st.sampled_from([25_000, 24_999, 27_500]))
    minimums = sorted(draw(st.sets(st.integers(2, 12), max_size=3)))
    step_prices = draw(st.sets(amounts, min_size=len(minimums), max_size=len(minimums)))
    return Prices(
        regular=regular,
        sale=draw(st.none() | amounts.filter(lambda amount: amount < regular)),
        steps=tuple(zip(minimums, sorted(step_prices, reverse=True), strict=True)),
        for_reseller=draw(st.none() | amounts),
    )


@st.composite
def _purchases(draw):
    needs_print = draw(st.booleans())
    prints = st.sampled_from([*PRINTS] if needs_print else [None, *PRINTS])
    line = st.builds(Line, st.sampled_from(COLOURS), st.integers(1, 8), prints)
    lines = st.lists(line, min_size=1, max_size=3, unique_by=lambda each: (each.colour, each.print))
    return Purchase(
        prices={colour: draw(_prices()) for colour in COLOURS},
        lines=tuple(draw(lines)),
        percent_off=draw(st.sampled_from([None, 0, 10, 25])),
        needs_print=needs_print,
    )


def for_any_purchase(test):
    """Run a test on generated purchases. It must give each its own product and customer."""
    wholesale = dict.fromkeys(COLOURS, Prices(25_000, sale=23_000, steps=((6, 21_000),)))
    across_variants = Purchase(wholesale, (Line("Navy", 4, "Besar"), Line("Sage", 2)))
    reseller = Purchase(wholesale, (Line("Sage", 5, "Kecil"),), percent_off=10, needs_print=True)
    quick = settings(
        max_examples=3,
        deadline=None,
        phases=[Phase.explicit, Phase.reuse, Phase.generate],
        suppress_health_check=[HealthCheck.function_scoped_fixture, HealthCheck.too_slow],
    )
    test = given(purchase=_purchases())(test)
    return quick(example(purchase=across_variants)(example(purchase=reseller)(test)))
