"""Options and notes on order lines."""

from dataclasses import replace
from uuid import uuid5

import pytest

from commerce_agent.domain.entities.catalogue.variant import VariantDraft
from commerce_agent.domain.entities.orders.errors import BadQuantity, LineAmbiguous
from commerce_agent.domain.entities.orders.line import canonical_line, new_line
from commerce_agent.domain.services.catalogue.line_prices import NO_LOWER_PRICES
from commerce_agent.domain.services.catalogue.option_choice import (
    OptionRequest,
    OptionRequired,
    TooManyOptions,
    UnknownOption,
    cheapest_options,
    choose_options,
)
from commerce_agent.domain.services.catalogue.price_sheets import PriceSheet, price_lines
from commerce_agent.domain.services.customer_texts.orders import basket_text
from commerce_agent.domain.value_objects.catalogue.options import (
    BadOptionGroup,
    OptionChoice,
    OptionNameRepeated,
    options_text,
)
from commerce_agent.domain.value_objects.catalogue.units import Unit
from shared.kernel.money import CurrencyMismatch, Money
from tests.support.commerce.entities import (
    AT,
    GROUPS,
    ICE,
    MAJORITY,
    RULE,
    SUGAR,
    TOPPING,
    a_draft,
    a_product,
    group,
)


def a_drink():
    product = a_product()
    product.set_option_groups(GROUPS, at=AT)
    return product


def add(order, product, quantity, *words, note=""):
    options = [OptionRequest(each) for each in words]
    variant = product.variants[0].id
    return order.add(
        product, variant, quantity, max_quantity=MAJORITY, at=AT, options=options, note=note
    )


@pytest.mark.parametrize(
    ("words", "chosen"),
    [
        ("less sugar", "Gula: Sedikit"),
        ("gulanya dikit aja", "Gula: Sedikit"),
        ("no sugar", "Gula: Tanpa gula"),
        ("ga pake gula", "Gula: Tanpa gula"),
        ("esnya dikit", "Es: Sedikit"),
        ("ES: normal", "Es: Normal"),
        ("pakai boba", "Topping: Boba"),
        ("extra boba", "Topping: Boba"),
    ],
)
def test_a_customers_words_choose_an_option(words, chosen):
    assert options_text(choose_options(GROUPS, [OptionRequest(words)])) == chosen


@pytest.mark.parametrize("words", ["tanpa boba", "sedikit", "normal", "no ice", "keju", "gula", ""])
def test_unclear_words_are_refused_with_the_choices(words):
    with pytest.raises(UnknownOption) as refused:
        choose_options(GROUPS, [OptionRequest(words)])

    assert refused.value.data["choices"][-1] == {"group": "Topping", "choices": ["Boba", "Cincau"]}


def test_a_group_enforces_required_single_and_available_choices():
    sold_out = replace(TOPPING, choices=(replace(TOPPING.choices[0], active=False),))

    with pytest.raises(OptionRequired, match="Gula"):
        choose_options([replace(SUGAR, required=True)], [])
    with pytest.raises(TooManyOptions):
        choose_options(GROUPS, [OptionRequest("less sugar"), OptionRequest("no sugar")])
    with pytest.raises(UnknownOption):
        choose_options([sold_out], [OptionRequest("Boba", "Topping")])


@pytest.mark.parametrize(
    ("groups", "error"),
    [
        ([SUGAR, replace(ICE, name="gula")], OptionNameRepeated),
        ([group("Gula", {"Less": 0, "less ": 0})], OptionNameRepeated),
        ([replace(TOPPING, exactly=1)], BadOptionGroup),
        ([group("Gula", {})], BadOptionGroup),
        ([group("Gula", {"Less": -1})], BadOptionGroup),
        (
            [replace(ICE, choices=(OptionChoice(name="A", surcharge=Money(1, "USD")),))],
            CurrencyMismatch,
        ),
    ],
)
def test_invalid_groups_are_refused(groups, error):
    with pytest.raises(error):
        a_product().set_option_groups(groups, at=AT)


def test_one_variant_has_a_line_for_each_combination():
    product = a_drink()
    order = a_draft(product, quantity=1)

    add(order, product, 1, "cincau", "boba", "less sugar")
    add(order, product, 1, "less sugar", "boba", "cincau")
    add(order, product, 1, note="untuk Budi")

    assert basket_text(order, "id").splitlines()[1:] == [
        "1. Kopi Susu KS-1 × 1 – Rp25.000",
        "2. Kopi Susu KS-1 × 2 – Rp66.000 · Gula: Sedikit; Topping: Boba, Cincau (+Rp8.000)",
        "3. Kopi Susu KS-1 × 1 – Rp25.000 · Catatan: untuk Budi",
        "Subtotal: Rp116.000",
    ]
    assert [each.quantity for each in order.pull_events()] == [2, 3, 4]


def test_the_quantity_limit_counts_all_lines_of_a_variant():
    product = a_drink()
    order = a_draft(product, quantity=MAJORITY - 1)
    boba = add(order, product, 1, "boba")

    with pytest.raises(BadQuantity):
        add(order, product, 1, "cincau")
    with pytest.raises(BadQuantity):
        order.set_quantity(boba.id, 2, max_quantity=MAJORITY, at=AT)


def test_a_variant_id_names_the_plain_line_or_else_the_only_line():
    product = a_drink()
    order = a_draft(product)
    variant = product.variants[0].id
    boba = add(order, product, 1, "boba")

    order.remove(variant, at=AT)
    assert order.line(variant) == boba
    add(order, product, 1, "cincau")
    with pytest.raises(LineAmbiguous):
        order.line(variant)


@pytest.mark.parametrize("change", [{"options": ()}, {"note": "tanpa sedotan"}])
def test_the_recap_covers_free_options_and_notes(change):
    product = a_drink()
    order = a_draft(product)
    line = add(order, product, 1, "less sugar")
    agreed = order.show(RULE, at=AT)

    order.lines = (order.lines[0], replace(line, **change))

    assert order.recap != agreed


def test_repricing_adds_the_current_surcharges():
    product = a_drink()
    order = a_draft(product)
    line = add(order, product, 1, "boba")
    dearer = (replace(line.options[0], surcharge=Money(6_000, "IDR")),)

    [change] = order.reprice(
        {line.variant_id: product.variants[0].price}, at=AT, options={line.id: dearer}
    )

    assert (change.line.unit_price.amount, change.price.amount) == (30_000, 31_000)
    assert [each.unit_price.amount for each in order.lines] == [25_000, 31_000]


def with_boba(product, count):
    options = [OptionRequest("Boba", count=count)]
    return new_line(product, product.variants[0].id, 1, options=options)


def test_a_count_is_charged_and_makes_another_line():
    product = a_drink()
    single = with_boba(product, 1)
    double = with_boba(product, 2)

    assert (double.unit_price.amount, double.details) == (35_000, "Topping: Boba ×2")
    assert double.id != single.id == uuid5(single.variant_id, '[[["topping", "boba"]], ""]')
    assert canonical_line(double)[4] != canonical_line(single)[4] == [["Topping", "Boba"]]


def least_surcharge(*args, **unit):
    return sum(option.surcharge.amount for option in cheapest_options(*args, **unit))


def test_a_repeat_is_charged_twice_or_refused():
    requests = [OptionRequest("boba"), OptionRequest("extra boba")]

    assert least_surcharge(GROUPS, requests) == 10_000
    with pytest.raises(TooManyOptions):
        choose_options(GROUPS, [OptionRequest("less sugar")] * 2)


@pytest.mark.parametrize(
    ("words", "count", "cause"),
    [("less sugar", 2, "only one for Gula"), ("boba", 0, "1 to 99"), ("boba", 100, "1 to 99")],
)
def test_a_count_that_does_not_fit_is_refused(words, count, cause):
    with pytest.raises(TooManyOptions, match=cause):
        choose_options(GROUPS, [OptionRequest(words, count=count)])


def test_a_group_can_ask_for_exactly_two():
    groups = [replace(TOPPING, exactly=2)]
    double = OptionRequest("Boba", count=2)
    cincau = OptionRequest("Cincau")

    assert options_text(choose_options(groups, [double])) == "Topping: Boba ×2"
    assert least_surcharge(groups) == 6_000
    assert least_surcharge(groups, [OptionRequest("Boba")]) == 8_000
    with pytest.raises(OptionRequired, match="exactly 2 for Topping, not 1"):
        choose_options(groups, [cincau])
    with pytest.raises(TooManyOptions, match="not 3"):
        choose_options(groups, [double, cincau])


def test_a_price_sheet_charges_each_count():
    product = a_drink()
    lines = (with_boba(product, 3), with_boba(product, 1))
    sheet = PriceSheet.of([product], NO_LOWER_PRICES)
    from_a_line = replace(sheet, surcharges={product.id: lines[0].listed_options})

    assert price_lines(lines, [sheet]) == price_lines(lines, [from_a_line]) == lines


BY_LITRE = VariantDraft(sku="LITRE", price=Money(3_000, "IDR"), unit=Unit("l", 20))


def test_a_fraction_pays_its_share_of_a_surcharge():
    product = a_drink()
    variant = product.add_variant(BY_LITRE, at=AT)
    double = [OptionRequest("Boba", count=2)]
    quarter = new_line(product, variant.id, 5, options=double)
    lines = (quarter, with_boba(product, 1))
    sheet = PriceSheet.of([product], NO_LOWER_PRICES)
    from_a_line = replace(sheet, surcharges={product.id: quarter.listed_options})

    assert quarter.amount.amount == (60_000 + 10_000) / 4
    assert least_surcharge(GROUPS, double, unit=variant.unit) == 500
    assert price_lines(lines, [sheet]) == price_lines(lines, [from_a_line]) == lines


@pytest.mark.parametrize(("by_count", "amount", "per"), [(True, 17_500, ""), (False, 15_625, "/l")])
def test_a_fraction_pays_a_counted_option_in_full(by_count, amount, per):
    product = a_drink()
    variant = product.add_variant(BY_LITRE, at=AT)
    toppings = replace(group("Topping", {"Boba": 1_250}), multiple=True, by_count=by_count)
    product.set_option_groups([toppings], at=AT)
    double = [OptionRequest("Boba", count=2)]
    lines = (new_line(product, variant.id, 5, options=double), with_boba(product, 2))

    assert (lines[0].amount.amount, toppings.per(product.units)) == (amount, per)
    assert lines[1].surcharge.amount == 2_500  # each piece has its own
    assert price_lines(lines, [PriceSheet.of([product], NO_LOWER_PRICES)]) == lines
