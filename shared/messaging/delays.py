"""Delay tiers. Five fixed delays limit the broker to five delay queues per work queue."""

from datetime import timedelta

DELAY_TIERS = tuple(timedelta(seconds=seconds) for seconds in (1, 5, 30, 120, 300))


def delay_tier(delay: timedelta) -> timedelta:
    """Round the delay up to the next tier, capped at the largest."""
    return next((step for step in DELAY_TIERS if delay <= step), DELAY_TIERS[-1])
