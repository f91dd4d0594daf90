"""The weights that a customer's text can mean."""

from decimal import Decimal

import pytest

from commerce_agent.domain.services.text.measures import written
from commerce_agent.domain.value_objects.catalogue.units import Unit


@pytest.mark.parametrize(
    ("text", "kilos"),
    [
        ("granola .5 kg", ["0.5"]),
        ("granola 1.250 kg", ["1.25", "1250"]),
        ("granola 1.238 kg", ["1.238"]),
        ("granola 1.500 gram", ["1.5"]),
        ("granola.5 kg", ["5"]),
    ],
)
def test_a_decimal_point_is_not_lost(text, kilos):
    assert written(text, Unit("kg", 20)) == set(map(Decimal, kilos))
