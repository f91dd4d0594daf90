"""The benchmark's search for the highest rate."""

import pytest

from bench.scenarios.end_to_end import RATE_PRECISION, highest_rate


def machine(capacity):
    async def is_carried(rate):
        return rate <= capacity

    return is_carried


@pytest.mark.parametrize("capacity", [1, 3, 8, 27, 500])
async def test_it_finds_the_capacity_from_below(capacity):
    assert capacity / RATE_PRECISION <= await highest_rate(machine(capacity)) <= capacity


async def test_a_machine_that_carries_nothing_is_an_error():
    with pytest.raises(RuntimeError, match="does not carry"):
        await highest_rate(machine(0))
