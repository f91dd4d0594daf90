"""Unique codes that are the same in every run."""

import pytest

from commerce_agent.application.services.payments import methods
from commerce_agent.domain.services.payments.unique_codes import choose_code


@pytest.fixture(autouse=True)
def fixed_codes(monkeypatch):
    """Count codes up from 394. A random one, or a sum of two, is sometimes a round amount."""

    def choose(payable, taken, *, seed, at):
        return choose_code(payable, taken, seed=393, at=at)

    monkeypatch.setattr(methods, "choose_code", choose)
