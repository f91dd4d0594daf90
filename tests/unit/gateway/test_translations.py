"""Everything that a page can show exists in Indonesian."""

import pytest

from commerce_agent.domain.value_objects.language import Language
from commerce_agent.domain.value_objects.text import BadText
from gateway.interface.i18n.errors import error_message
from gateway.interface.i18n.negotiation import preferred_language
from gateway.interface.i18n.translations import use_language
from tests.support import translations


def test_every_text_is_translated():
    assert len(translations.source_texts()) > 300
    assert translations.missing_entries() == []


def test_no_text_has_two_different_translations():
    found = translations.translations()
    assert {text: files for text, files in found.items() if len(set(files.values())) > 1} == {}


def test_translations_keep_their_placeholders():
    assert translations.wrong_placeholders() == []


def test_templates_mark_all_their_words():
    assert translations.unmarked_texts() == []


@pytest.mark.parametrize(
    ("header", "language"),
    [
        ("id-ID,id;q=0.9,en-US;q=0.8", "id"),
        ("en-GB, id", "en"),
        ("jv, en;q=0.3, id;q=0.7", "id"),
        ("id;q=0", "en"),
        ("de;q=x,,;", "en"),
    ],
)
def test_the_browsers_best_supported_language_is_chosen(header, language):
    assert preferred_language(header) == language


def test_an_error_without_a_translation_of_its_cause_still_names_it():
    with use_language(Language.INDONESIAN):
        assert error_message(BadText()) == "Teks tidak valid."
        assert error_message(BadText("a new cause")) == "Teks tidak valid. (a new cause)"
    assert error_message(BadText("a new cause")) == "A new cause."
