"""Choosing the language of a reply."""

import pytest

from commerce_agent.domain.services.intents.language import choose_language


def test_customers_language_setting_overrides_detection() -> None:
    assert choose_language("en", ["halo, ada kopi apa?"], "id") == "en"


def test_the_latest_text_that_tells_decides() -> None:
    assert choose_language(None, ["ok", "how much is it?", "halo kak"], "id") == "en"


def test_without_a_sign_the_shop_decides() -> None:
    assert choose_language(None, ["ok", "2"], "en") == "en"
    assert choose_language("fr", [], "fr") == "id"


@pytest.mark.parametrize(
    "text",
    [
        "FORMAT ORDER\nNama : Dewi\nOrder : gamis kirana maroon L 1\nNote : please do not fold",
        "FORMAT ORDER / Nama : Dewi / Order : gamis kirana maroon L 1 / Pembayaran : COD",
        "kaos the north face for men 1",
        "order mug I Love You 2",
        "The Peak at Sudirman Tower A no 5",
        "iced coffee no sugar",
        "yes, thank you",
    ],
)
def test_forms_addresses_names_and_loan_words_change_no_language(text: str) -> None:
    assert choose_language(None, [text], "id") == "id"
    assert choose_language(None, [text, "do you have shirts?"], "id") == "en"


@pytest.mark.parametrize(
    "text", ["hi", "Hello!", "hey there", "menu please", "opening hours?", "what's popular here?"]
)
def test_a_few_english_words_begin_a_chat_in_english_but_change_none(text: str) -> None:
    assert choose_language(None, ["2", text], "id") == "en"
    assert choose_language(None, [text, "ada kopi?"], "id") == "id"
    assert choose_language(None, ["ada kopi?", text], "id") == "id"
    assert choose_language(None, [f"{text} kak"], "id") == "id"


def test_an_english_shop_leaves_its_language_for_a_sentence_only() -> None:
    assert choose_language(None, ["2 es kopi susu"], "en") == "en"
    assert choose_language(None, ["ada kopi apa kak?"], "en") == "id"
