"""The language of a page follows the browser."""

import pytest

from gateway.interface.i18n.negotiation import preferred_language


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
