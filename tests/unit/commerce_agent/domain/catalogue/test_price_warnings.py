"""Which prices a person is asked to check."""

import pytest

from commerce_agent.domain.services.catalogue.price_warnings import PriceWarning, price_warning
from shared.kernel.money import Money


@pytest.mark.parametrize(
    ("currency", "old", "new", "doubt"),
    [
        ("IDR", None, 0, PriceWarning.ZERO),
        ("IDR", None, 25, PriceWarning.TINY),
        ("IDR", None, 500, None),
        ("IDR", 185_000, 18_500, PriceWarning.LARGE_CHANGE),
        ("IDR", 185_000, 1_850_000, PriceWarning.LARGE_CHANGE),
        ("IDR", 100_000, 50_000, None),
        ("IDR", 0, 0, None),
        ("IDR", 25, 25_000, None),
        ("USD", None, 25, None),
        ("USD", None, 2, PriceWarning.TINY),
    ],
)
def test_a_doubtful_price_is_named(
    currency: str, old: int | None, new: int, doubt: PriceWarning | None
) -> None:
    before = None if old is None else Money(old, currency)

    assert price_warning(Money(new, currency), before) is doubt
