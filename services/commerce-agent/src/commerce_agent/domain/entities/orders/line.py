"""The lines of an order."""

import json
from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Any
from uuid import uuid5

from commerce_agent.domain.entities.orders.errors import BadOrder, NotForSale
from commerce_agent.domain.entities.product import Product
from commerce_agent.domain.services.catalogue.option_choice import OptionRequest, choose_options
from commerce_agent.domain.value_objects.catalogue.options import (
    ChosenOption,
    line_amount,
    options_text,
    with_surcharges,
)
from commerce_agent.domain.value_objects.catalogue.prices import Offer, PriceKind
from commerce_agent.domain.value_objects.catalogue.units import NO_UNIT, Pack, Unit
from commerce_agent.domain.value_objects.ids import CUSTOM_PRODUCT, LineId, ProductId, VariantId
from commerce_agent.domain.value_objects.tenants.locale import Language
from commerce_agent.domain.value_objects.text import line as required_line
from commerce_agent.domain.value_objects.text import optional_line
from shared.kernel import limits
from shared.kernel.exact import Exact, json_number, with_decimals
from shared.kernel.money import Money, Price


@dataclass(frozen=True, slots=True, kw_only=True)
class OrderLine:
    """An ordered variant, with the name and price it had when it was added.

    An order has one line for each combination of variant, options and note.
    """

    variant_id: VariantId
    product_id: ProductId
    sku: str
    name: str
    unit_price: Price
    """The variant's price plus the surcharges of the options that are not charged by count."""
    quantity: Exact
    options: tuple[ChosenOption, ...] = ()
    note: str = ""
    price_kind: PriceKind = PriceKind.REGULAR
    saving: Exact = 0
    """How far the unit price is below the regular one, in minor units."""
    unit: Unit = NO_UNIT
    """The quantity counts its steps, and the unit price is that of one step."""
    pack: Pack | None = None

    @property
    def id(self) -> LineId:
        """Derived from variant, options and note. Without the last two, it is the variant's id."""
        if not (self.options or self.note):
            return LineId(self.variant_id)
        options = sorted(
            (option.group.casefold(), option.choice.casefold()) for option in self.repeated_options
        )
        return LineId(uuid5(self.variant_id, json.dumps([options, self.note])))

    @property
    def is_custom(self) -> bool:
        """True if staff named and priced it, so that it has no product, stock or cost."""
        return self.product_id == CUSTOM_PRODUCT

    @property
    def surcharge(self) -> Price:
        """The part of the unit price that the options add."""
        return with_surcharges(Money(0, self.unit_price.currency), self.options)

    @property
    def counted_extras(self) -> Money:
        """The sum of the line's options that are charged by count."""
        return line_amount(self.unit_price, 0, self.options)

    @property
    def listed_options(self) -> tuple[ChosenOption, ...]:
        """The options as a price sheet lists them: once each, and priced for a whole unit."""
        return tuple(option.as_listed(self.unit) for option in self.options)

    @property
    def repeated_options(self) -> tuple[ChosenOption, ...]:
        """Each option as many times as its count."""
        return tuple(option for option in self.options for _ in range(option.count))

    @property
    def regular_unit_price(self) -> Price:
        """The unit price without a sale, a quantity price or a price list."""
        return Price.of(self.unit_price.amount + self.saving, self.unit_price.currency)

    @property
    def list_price(self) -> Price:
        """The variant's regular price, without options."""
        return self.regular_unit_price + self.surcharge * -1

    @property
    def offer(self) -> Offer:
        """The offer at which its variant is priced."""
        price = self.unit_price + self.surcharge * -1
        return Offer(price=price, regular_price=self.list_price, kind=self.price_kind)

    @property
    def details(self) -> str:
        """The options and the note as one line of text."""
        return "; ".join(filter(None, (options_text(self.options), self.note)))

    @property
    def label(self) -> str:
        """The name, followed by any details in parentheses."""
        return f"{self.name} ({self.details})" if self.details else self.name

    @property
    def is_in_whole_steps(self) -> bool:
        """True if its amount is a whole unit price times a whole quantity."""
        has_decimals = with_decimals(self.quantity) or with_decimals(self.unit_price.amount)
        return not has_decimals and not any(option.by_count for option in self.options)

    @property
    def is_weighed(self) -> bool:
        """True if it is one weight or length, instead of a number of pieces."""
        return self.unit.is_divisible or not self.is_in_whole_steps

    @property
    def item_count(self) -> int:
        """The number of things to hand over. Weighed or measured goods are one."""
        return 1 if self.is_weighed else int(self.quantity)

    def require_recordable(self, quantity: Exact) -> None:
        """Raise `QuantityNotInSteps` for a part of a pack, or as `Unit.require_recordable`."""
        (NO_UNIT if self.pack else self.unit).require_recordable(quantity)

    @property
    def amount(self) -> Money:
        return line_amount(self.unit_price, self.quantity, self.options)


@dataclass(frozen=True, slots=True, kw_only=True)
class PriceChange:
    """A line whose price the shop has changed since it was added."""

    line: OrderLine
    price: Price


def price_changes(
    before: Sequence[OrderLine], after: Sequence[OrderLine]
) -> tuple[PriceChange, ...]:
    """Compare the same lines before and after they were priced again."""
    return tuple(
        PriceChange(line=old, price=new.unit_price)
        for old, new in zip(before, after, strict=True)
        if new.unit_price != old.unit_price
    )


def new_line(
    product: Product,
    variant_id: VariantId,
    quantity: Exact,
    *,
    options: Sequence[OptionRequest] = (),
    note: str = "",
) -> OrderLine:
    """Build a line at the regular price.

    Raises:
        VariantNotFound, NotForSale: the variant is unknown or inactive.
        UnknownOption, OptionRequired, TooManyOptions: the options do not fit the product.
        BadText: the note is invalid.
    """
    variant = product.variant(variant_id)
    if not (product.active and variant.active):
        raise NotForSale
    line = OrderLine(
        variant_id=variant_id,
        product_id=product.id,
        sku=variant.sku,
        name=f"{product.name} {variant.name}".strip(),
        unit_price=variant.price,
        quantity=quantity,
        note=optional_line(note, field="note", max_length=limits.LINE_NOTE),
        unit=variant.unit,
        pack=variant.pack,
    )
    chosen = choose_options(product.option_groups, options, unit=variant.unit)
    return with_price(line, variant.price, chosen)


def custom_line(name: str | None, unit_price: Price | None, quantity: Exact) -> OrderLine:
    """Build a line that is not in the catalogue. Its name and price give its id.

    Raises `BadOrder`, `BadText`.
    """
    if not name or unit_price is None or unit_price.amount < 0:
        raise BadOrder("An item that is not in the catalogue needs a name and a price.")
    name = required_line(name, field="name")
    return OrderLine(
        variant_id=VariantId(uuid5(CUSTOM_PRODUCT, f"{unit_price.amount} {name}")),
        product_id=CUSTOM_PRODUCT,
        sku="",
        name=name,
        unit_price=unit_price,
        quantity=quantity,
    )


def in_pieces(line: OrderLine) -> OrderLine:
    """Return a line for a provider's list of items, which has neither units nor fractions."""
    if not line.is_weighed:
        return replace(line, name=f"{line.name} ({line.unit.name})") if line.unit.name else line

    options = tuple(
        replace(
            option,
            surcharge=line_amount(option.surcharge, 1 if option.by_count else line.quantity),
            by_count=False,
        )
        for option in line.options
    )
    regular = line_amount(line.regular_unit_price, line.quantity, line.options)
    return replace(
        line,
        name=f"{line.unit.format(line.quantity, Language.INDONESIAN)} {line.name}",
        unit_price=line.amount,
        quantity=1,
        unit=NO_UNIT,
        options=options,
        saving=regular.amount - line.amount.amount,
    )


def with_price(line: OrderLine, price: Price, options: tuple[ChosenOption, ...]) -> OrderLine:
    """Return the line with these options, priced at the variant's ``price`` plus surcharges."""
    unit_price = with_surcharges(price, options)
    return replace(
        line, options=options, unit_price=unit_price, price_kind=PriceKind.REGULAR, saving=0
    )


def canonical_line(line: OrderLine) -> list[Any]:
    """Return what the recap's hash covers. A line lists only as much as it needs."""
    plain = [line.sku, line.name, json_number(line.unit_price.amount), json_number(line.quantity)]
    options = [[option.group, option.choice] for option in line.repeated_options]
    if any(option.by_count for option in line.options):
        plain.append(line.amount.amount)
    if line.saving:
        return [*plain, options, line.note, line.price_kind, json_number(line.saving)]
    return [*plain, options, line.note] if options or line.note else plain
