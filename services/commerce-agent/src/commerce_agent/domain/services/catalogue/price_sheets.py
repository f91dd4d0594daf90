"""Copies of the catalogue's prices, from which an order's lines are priced."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace

from commerce_agent.domain.entities.orders.line import OrderLine, with_price
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.services.catalogue.line_prices import NO_LOWER_PRICES, LowerPrices
from commerce_agent.domain.value_objects.catalogue.options import ChosenOption
from commerce_agent.domain.value_objects.catalogue.prices import Offer, PricesAt
from commerce_agent.domain.value_objects.catalogue.units import Pack
from commerce_agent.domain.value_objects.ids import LineId, ProductId, VariantId
from shared.kernel.exact import Exact
from shared.kernel.money import Money, Price


@dataclass(frozen=True, slots=True, kw_only=True)
class AgreedPrice:
    """The price that staff agreed for one line."""

    line_id: LineId
    variant_ids: frozenset[VariantId]
    """The line's variant, and the others that may take its place at this price."""
    price: Price
    """Without the options, so it is negative if they cost more than was agreed."""


@dataclass(frozen=True, slots=True, kw_only=True)
class PriceSheet:
    """One customer's prices for all variants and options of some products, at one time."""

    regular: Mapping[VariantId, Price]
    surcharges: Mapping[ProductId, tuple[ChosenOption, ...]] = field(default_factory=dict)
    lower: LowerPrices = NO_LOWER_PRICES
    agreed: tuple[AgreedPrice, ...] = ()
    """These replace the prices of every sheet, whether they are lower or higher."""
    packs: Mapping[VariantId, Pack] = field(default_factory=dict)
    """The content that each pack's price is for."""

    @classmethod
    def of(cls, products: Iterable[Product], lower: LowerPrices) -> PriceSheet:
        regular: dict[VariantId, Price] = {}
        surcharges = {}
        packs: dict[VariantId, Pack] = {}
        for product in products:
            regular |= {each.id: each.price for each in product.variants}
            packs |= {variant.id: variant.pack for variant in product.variants if variant.pack}
            if product.option_groups:
                surcharges[product.id] = tuple(
                    ChosenOption.listed(group, each)
                    for group in product.option_groups
                    for each in group.choices
                )
        return cls(regular=regular, surcharges=surcharges, lower=lower, packs=packs)

    def with_regular(self, prices: Mapping[VariantId, Price]) -> PriceSheet:
        """Replace the regular prices of the variants that this sheet has."""
        regular = {key: prices.get(key, price) for key, price in self.regular.items()}
        return replace(self, regular=regular)

    def at(self, prices: Mapping[VariantId, PricesAt], currency: str) -> PriceSheet:
        """Give these variants their regular and sale prices of another moment."""
        regular = {key: Price.of(each.regular, currency) for key, each in prices.items()}
        on_sale = {key: price for key, price in self.lower.on_sale.items() if key not in prices}
        for key, each in prices.items():
            if each.on_sale is not None:
                on_sale[key] = Price.of(each.on_sale, currency)
        return replace(self.with_regular(regular), lower=replace(self.lower, on_sale=on_sale))


def price_lines(lines: Sequence[OrderLine], sheets: Sequence[PriceSheet]) -> tuple[OrderLine, ...]:
    """Price each line as staff agreed, or else as the catalogue had it."""
    agreed = agreed_on(sheets)
    return tuple(_at_agreed_price(line, agreed) for line in at_catalogue_prices(lines, sheets))


def agreed_on(sheets: Sequence[PriceSheet]) -> tuple[AgreedPrice, ...]:
    return tuple(price for sheet in sheets for price in sheet.agreed)


def with_agreed(
    sheets: Sequence[PriceSheet], agreed: tuple[AgreedPrice, ...]
) -> tuple[PriceSheet, ...]:
    """Return the sheets with these agreed prices in place of their own."""
    return (*(replace(sheet, agreed=()) for sheet in sheets), PriceSheet(regular={}, agreed=agreed))


def at_catalogue_prices(
    lines: Sequence[OrderLine], sheets: Sequence[PriceSheet]
) -> tuple[OrderLine, ...]:
    """Price each variant and option by the first sheet that has it. Other lines stay the same."""
    priced = tuple(lines)
    for sheet in reversed(sheets):
        lowered = sheet.lower.apply(_at_regular_price(each, sheet, sheets) for each in priced)
        priced = tuple(
            new if new.variant_id in sheet.regular else old
            for old, new in zip(priced, lowered, strict=True)
        )
    return priced


def offer_on(sheets: Sequence[PriceSheet], variant_id: VariantId, units: Exact) -> Offer | None:
    """Return a variant's offer on the first sheet that has it, for ``units`` of its product."""
    for sheet in sheets:
        if variant_id in sheet.regular:
            return sheet.lower.offer(variant_id, sheet.regular[variant_id], units)
    return None


def is_on_sheets(line: OrderLine, sheets: Sequence[PriceSheet]) -> bool:
    """Check that the sheets have the line's variant and all its options."""
    has_variant = any(line.variant_id in each.regular for each in sheets)
    return has_variant and all(_listed(line, each, sheets) for each in line.options)


def options_for_sheet(line: OrderLine, sheets: Sequence[PriceSheet]) -> tuple[ChosenOption, ...]:
    """Return a line's options at their own surcharges, as a sheet lists them.

    A line of pieces does not say whether weighed goods pay an option by count, so the sheets do.
    """
    if line.unit.is_measured:
        return line.listed_options
    return tuple(
        replace(option, by_count=(_listed(line, option, sheets) or option).by_count)
        for option in line.listed_options
    )


def _at_agreed_price(line: OrderLine, agreed: Sequence[AgreedPrice]) -> OrderLine:
    """Use the line's own price. After a change of its note, options or size, use the highest."""
    own = [each for each in agreed if each.line_id == line.id]
    found = own or [each for each in agreed if line.variant_id in each.variant_ids]
    if not found:
        return line
    price = max((each.price for each in found), key=lambda price: price.amount)
    if price.amount >= 0:
        return with_price(line, price, line.options)
    unit_price = Price.of(max(price.amount + line.surcharge.amount, 0), price.currency)
    nothing = Money(0, price.currency)
    free = tuple(
        option if option.by_count else replace(option, surcharge=nothing) for option in line.options
    )
    return with_price(line, unit_price, free)


def _at_regular_price(
    line: OrderLine, sheet: PriceSheet, sheets: Sequence[PriceSheet]
) -> OrderLine:
    if line.variant_id not in sheet.regular:
        return line
    options = []
    for option in line.options:
        listed = _listed(line, option, sheets)
        options.append(listed.for_line(option.count, line.unit) if listed else option)
    return with_price(line, sheet.regular[line.variant_id], tuple(options))


def _listed(
    line: OrderLine, option: ChosenOption, sheets: Sequence[PriceSheet]
) -> ChosenOption | None:
    offered = (each for sheet in sheets for each in sheet.surcharges.get(line.product_id, ()))
    return next((e for e in offered if (e.group, e.choice) == (option.group, option.choice)), None)
