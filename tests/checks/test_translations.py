"""Everything that a page can show exists in Indonesian."""

import re
from pathlib import Path

import pytest

from tests.support import translations
from tests.support.error_texts import ErrorTexts


def test_every_text_is_translated():
    assert len(translations.source_texts()) > 300
    assert translations.missing_entries() == []


def test_no_text_has_two_different_translations():
    found = translations.translations()
    assert {text: files for text, files in found.items() if len(set(files.values())) > 1} == {}


@pytest.mark.parametrize(
    ("rejected", "word"),
    [
        (r"tautan(nya)?", "link"),
        (r"templat(nya)?", "template"),
        (r"ponsel(nya)?|handphone", "HP"),
        (r"kunci API", "API key"),
        (r"belum (di|ter)?bayar", "belum lunas"),
    ],
)
def test_each_thing_has_one_word(rejected, word):
    found = [
        f"{name}: {text}"
        for by_file in translations.translations().values()
        for name, text in by_file.items()
        if re.search(rf"\b({rejected})\b", text, re.IGNORECASE)
    ]
    assert found == [], f"write {word!r}"


def test_translations_keep_their_placeholders():
    assert translations.wrong_placeholders() == []


def test_every_error_has_a_message_id():
    assert translations.assembled_errors() == []


@pytest.mark.parametrize(
    ("statements", "ids", "assembled"),
    [
        ('raise Bad("a" if x else "b")', {"a", "b"}, 0),
        ('text = "a"; raise Bad(text)', {"a"}, 0),
        ('return Detail("a %(x)s", x=f"{x:,}")', {"a %(x)s"}, 0),
        ('raise ValueError(f"a {x}")', set(), 0),
        ('raise Bad(f"a {x}")', set(), 1),
        ('raise Bad("a %s" % x)', set(), 1),
        ('raise Bad("a {}".format(x))', set(), 1),
        ('raise Bad(Detail(f"a {x}"))', set(), 1),
        ('text = f"a {x}"; raise Bad(text)', set(), 1),
        ('kind = Bad; raise kind(f"a {x}")', set(), 1),
        ('raise type(x)(f"a {x}")', set(), 1),
    ],
)
def test_error_texts_are_found_in_the_source(statements, ids, assembled):
    source = f"class Bad(DomainError): ...\ndef check(x): {statements}"
    found = ErrorTexts({Path("rules.py"): source})
    assert ({text for _, text in found.ids}, len(found.assembled)) == (ids, assembled)


def test_templates_mark_all_their_words():
    assert translations.unmarked_texts() == []
