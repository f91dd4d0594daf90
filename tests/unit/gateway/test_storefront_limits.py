"""The limits on visitors of the public catalogue."""

from datetime import timedelta

import pytest

from gateway.application.services.storefront.limits import RateLimit, Slots, StorefrontBusy


def test_each_visitor_has_a_burst_that_refills():
    clock = [0.0]
    limit = RateLimit(per_second=1, burst=2, now=lambda: clock[0])
    limit.spend("a", 2)
    limit.spend("b", 2)
    with pytest.raises(StorefrontBusy):
        limit.spend("a", 1)

    clock[0] = 100
    limit.spend("a", 2)
    with pytest.raises(StorefrontBusy):
        limit.spend("a", 1)


async def test_work_beyond_the_slots_is_refused_and_a_failure_frees_its_slot():
    slots = Slots(1, wait=timedelta(milliseconds=1))
    for _ in range(2):
        entered = []
        with pytest.raises(StorefrontBusy):  # noqa: PT012
            async with slots.take():
                entered.append("first")
                async with slots.take():
                    entered.append("second")
        assert entered == ["first"]
