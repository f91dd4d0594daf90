"""What an amount pays among the items of one payer."""

import pytest

from commerce_agent.domain.services.payments.amount_search import find_fits
from commerce_agent.domain.services.payments.near_amounts import near_range

ASKED = {index: [near_range(10_000 * 2**index + 100, 100, "IDR")] for index in range(10)}


@pytest.mark.parametrize("paid", [[3], [0, 2, 5], [*range(7)], [*range(2, 10)]])
@pytest.mark.parametrize(("extra", "fits"), [(-1, False), (0, True), (1_000, True), (2_000, False)])
def test_neighbours_and_long_runs_fit_from_their_price_to_the_next_thousand(paid, extra, fits):
    price = sum(10_000 * 2**index for index in paid)

    found = [list(fit.parts) for fit in find_fits([price + extra], ASKED)]

    assert found == ([paid] if fits else [])
