"""The seeds of the money property tests, which ``MONEY_SEEDS=100-110`` replaces."""

import os

import pytest

_FIRST, _LAST = map(int, os.environ.get("MONEY_SEEDS", "1-3").split("-"))
SEEDS = range(_FIRST, _LAST + 1)
FEW_SEEDS = SEEDS if "MONEY_SEEDS" in os.environ else SEEDS[:2]


def first_in_ci(seeds):
    """Parametrize ``seed``. Later seeds are ``whole``, unless ``MONEY_SEEDS`` names them."""
    later = () if "MONEY_SEEDS" in os.environ else pytest.mark.whole
    first, *others = seeds
    return pytest.mark.parametrize("seed", [first, *(pytest.param(e, marks=later) for e in others)])
