"""The answer that code writes about a product when the model's drafts are refused."""

from dataclasses import replace

import pytest

from commerce_agent.domain.services.reply_check.evidence import Problem, Topic
from commerce_agent.domain.services.reply_check.fact_reply import reply_from_facts
from commerce_agent.domain.value_objects.replies import FactKind, ProductFact, TurnFacts

SOLD_OUT = {"Sage / M", "Navy / M", "Navy / XL"}
DRESS = tuple(
    ProductFact("Gamis Aluna", variant, price, 0 if variant in SOLD_OUT else 17)
    for colour in ("Hitam", "Sage", "Navy")
    for size, price in (("M", 189_000), ("XL", 204_000))
    for variant in (f"{colour} / {size}",)
)


def answer(message, products=DRESS):
    facts = TurnFacts(products=products, customer=(message,))
    problems = [Problem(FactKind.AMOUNT, "Rp1", topic=Topic.AMOUNT)]
    text = reply_from_facts("Rp1", problems, facts, language="id", currency="IDR")
    return text and text.partition("\n")[0]


@pytest.mark.parametrize(
    ("message", "expected"),
    [
        (
            "aluna berapa?",
            "**Gamis Aluna** harganya Rp189.000 sampai Rp204.000."
            " Yang tersedia: Hitam, Sage; M, XL. Yang sedang habis: Sage M, Navy.",
        ),
        ("aluna hitam xl?", "**Gamis Aluna Hitam XL** harganya Rp204.000. Masih tersedia, Kak."),
        (
            "aluna navy ada?",
            "**Gamis Aluna** harganya Rp189.000 sampai Rp204.000."
            " Yang tersedia: Hitam, Sage; M, XL. Yang sedang habis: Navy, Sage M.",
        ),
    ],
)
def test_a_product_is_described_by_its_axes_without_counts(message, expected):
    assert answer(message) == expected


def test_a_link_in_a_name_is_not_sent():
    assert answer("aluna?", (replace(DRESS[0], name="Aluna www.lain.example"),)) is None
