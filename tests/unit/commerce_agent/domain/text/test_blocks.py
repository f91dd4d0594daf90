"""Placing code-written blocks in the model's reply."""

import pytest

from commerce_agent.domain.services.text.blocks import (
    insert_blocks,
    latest_blocks,
    strip_placeholders,
    unknown_placeholders,
)
from commerce_agent.domain.value_objects.replies import Block

RECAP = Block(name="order", text="Total: Rp50.000")
LINK = Block(name="payment KB-2611-0042", text="https://pay.example/x_1_y")
LOOKUP = Block(name="KB-2611-0042", text="dikirim", is_owed=False)


@pytest.mark.parametrize(
    ("written", "read"),
    [
        ("Siap, Kak!\n\n[[order]]\n\nAda lagi?", "Siap, Kak!\n\nTotal: Rp50.000\n\nAda lagi?"),
        ("Siap! [[order]] Ada lagi?", "Siap!\n\nTotal: Rp50.000\n\nAda lagi?"),
        ("**[[ Order ]]**.", "Total: Rp50.000"),
        ("[[order]]\n[[order]]", "Total: Rp50.000"),
        ("Siap, Kak!", "Siap, Kak!\n\nTotal: Rp50.000"),
        ("", "Total: Rp50.000"),
        ("Siap [[discount]]", "Siap\n\nTotal: Rp50.000"),
    ],
)
def test_an_owed_block_stands_at_its_mark_once_or_at_the_end(written: str, read: str) -> None:
    assert insert_blocks(written, [RECAP]) == read


def test_a_block_keeps_every_character() -> None:
    assert insert_blocks("[[payment kb-2611-0042]]", [LINK]) == LINK.text


def test_lookup_block_appears_only_at_its_placeholder() -> None:
    assert insert_blocks("Sudah di jalan.", [LOOKUP]) == "Sudah di jalan."
    assert insert_blocks("Ini:\n[[KB-2611-0042]]", [LOOKUP]) == "Ini:\n\ndikirim"


def test_of_one_name_the_newest_counts_and_an_empty_one_withdraws() -> None:
    later = Block(name="order", text="Total: Rp75.000")
    assert latest_blocks([RECAP, LINK, later]) == (LINK, later)
    assert latest_blocks([RECAP, LINK, Block(name="order", text="")]) == (LINK,)


def test_placeholders_inside_a_block_are_not_expanded() -> None:
    """A product's name is a shop's text, and an address is a customer's."""
    sly = Block(name="order", text="Kopi [[payment KB-2611-0042]]")
    assert insert_blocks("[[order]]", [sly, LOOKUP]) == "Kopi [[payment KB-2611-0042]]"


def test_a_mark_that_no_code_made_is_found() -> None:
    text = "Ini [[order]] dan [[Payment]]"
    assert unknown_placeholders(text, [RECAP]) == ("[[Payment]]",)
    assert strip_placeholders(text) == "Ini \n dan"
