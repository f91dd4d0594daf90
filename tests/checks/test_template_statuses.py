"""Templates ask the domain what an order, a payment or a return allows, and compare no status."""

import re
from pathlib import Path

import pytest

TEMPLATES = Path(__file__).parents[2] / "services/gateway/src/gateway/interface/templates"
MONEY_PAGES = re.compile(r"console/(orders|payments|returns|pricing|corrections)/|_orders\.html")
MONEY_SUBJECT = re.compile(r"order|payment|receipt|replacement|return|fulfilment")
OTHER_SUBJECT = re.compile(r"proof|ticket|shipment")
STATUS = r"[\w.]*status\b(?:\.value)?"
COMPARISON = re.compile(
    rf"""({STATUS})\s*(?:[=!]=|(?:not\s+)?in\s+[(\[]|is\s+(?:not\s+)?(?:eq|ne|in)\b)
    |[=!]=\s*({STATUS})(?![.(])
    |(\w+\|(?:select|reject)attr\(["']\w*status["'],)
    |\bset\s+[\w, ]+=(?:[^%]*,)?\s*({STATUS})\s*(?:,|-?%}})""",
    re.VERBOSE,
)


def comparisons(name: str, text: str) -> list[str]:
    """Find statuses that are compared, or put into a variable. A table of labels is allowed."""
    subjects = ["".join(groups) for groups in COMPARISON.findall(text)]
    if MONEY_PAGES.search(name):
        return [each for each in subjects if not OTHER_SUBJECT.search(each)]
    return [each for each in subjects if MONEY_SUBJECT.search(each)]


def test_no_template_compares_the_status_of_an_order_a_payment_or_a_return() -> None:
    found = {
        str(path.relative_to(TEMPLATES)): comparisons(path.as_posix(), path.read_text())
        for path in TEMPLATES.rglob("*.html")
    }

    assert {name: subjects for name, subjects in found.items() if subjects} == {}


@pytest.mark.parametrize(
    "text",
    [
        '{% if order.status == "paid" %}',
        '{% if "open" != payment.status %}',
        '{% if order_return.status not in ("refused", "cancelled") %}',
        "{% set stage = order.fulfilment_status %}",
        '{{ orders|selectattr("status", "eq", "expired") }}',
    ],
)
def test_a_comparison_is_found_on_any_page(text: str) -> None:
    assert comparisons("console/home.html", text)
