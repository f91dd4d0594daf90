"""Counters of the shops that scenarios play in."""

from collections.abc import Callable
from pathlib import Path

import pytest

from ai_platform.scenarios.shops import shop_of
from tests.unit.offline_model.counter import Counter

_SHOPS = Path(__file__).parents[2] / "scenarios"


@pytest.fixture
def at() -> Callable[[str], Counter]:
    """One customer at the counter of the shop of this name."""
    return lambda shop: Counter(shop_of(shop, _SHOPS))
