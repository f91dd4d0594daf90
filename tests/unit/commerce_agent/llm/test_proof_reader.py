"""A model's reading of a receipt is used only where it has the form that was asked for."""

import json
from datetime import UTC, datetime
from types import SimpleNamespace

import pytest

from commerce_agent.infrastructure.llm.proof_reader import _reading

SHOP = SimpleNamespace(currency="IDR", timezone="Asia/Jakarta")


def test_amount_and_time_are_in_the_shops_units():
    text = '```json\n{"receipt": true, "amount": 12.5, "time": "2026-12-30T09:15"}\n```'

    reading = _reading(text, SimpleNamespace(currency="USD", timezone="Asia/Jakarta"))

    assert (reading.amount, reading.paid_at) == (1250, datetime(2026, 12, 30, 2, 15, tzinfo=UTC))


@pytest.mark.parametrize(
    ("amount", "time"),
    [
        ("Rp150.000", "kemarin"),
        (-5, "2026-12-30"),
        (1e30, "0001-01-01T00:00"),
        (True, 5),
        (150.000, None),
    ],
)
def test_other_forms_are_left_out(amount, time):
    reading = _reading(json.dumps({"receipt": True, "amount": amount, "time": time}), SHOP)

    assert (reading.is_proof, reading.amount, reading.paid_at) == (True, None, None)


@pytest.mark.parametrize("text", ["", "It is no receipt.", '{"receipt": "no"}'])
def test_an_unclear_response_is_no_reading(text):
    assert _reading(text, SHOP) is None
