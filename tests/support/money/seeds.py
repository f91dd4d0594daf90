"""The seeds of the money property tests, which ``MONEY_SEEDS=100-110`` replaces."""

import os

_FIRST, _LAST = map(int, os.environ.get("MONEY_SEEDS", "1-3").split("-"))
SEEDS = range(_FIRST, _LAST + 1)
FEW_SEEDS = SEEDS if "MONEY_SEEDS" in os.environ else SEEDS[:2]
