"""The goods that a message names in the catalogue's own words."""

import pytest

from commerce_agent.domain.services.search.vocabulary import CatalogueVocabulary

NAMES = ["Semen Tiga Roda 50 kg", "Me-O Adult Tuna", "Kail Chinu No 6", "Besi Polos 10 SNI"]


@pytest.mark.parametrize(
    ("text", "goods"),
    [
        ("ada semen tiga roda? 20 sak", ["semen tiga roda"]),
        ("me-o adult tuna 7, kailnya 2", ["me o adult tuna", "kail"]),
        ("besi 10 sni 15", ["besi 10 sni"]),
        ("jl mawar no 6", []),
        ("", []),
    ],
)
def test_quantities_and_other_words_are_left_out(text, goods):
    assert CatalogueVocabulary(names=NAMES, synonyms={}).named_goods(text) == goods
