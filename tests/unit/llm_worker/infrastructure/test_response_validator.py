import pytest

from llm_worker.infrastructure.llm.response_validator import (
    CompletionRefused,
    CompletionTruncated,
    InvalidResponse,
    ResponseQuality,
    checked_response,
    validate_response,
)

Q = ResponseQuality
TRACEBACK = 'Traceback (most recent call last):\n  File "a.py", line 1\nKeyError: 1'


@pytest.mark.parametrize(
    ("response", "quality"),
    [
        (None, Q.EMPTY),
        ("", Q.EMPTY),
        ("  \n\t ", Q.WHITESPACE_ONLY),
        ("\u200b\ufeff\u2060", Q.WHITESPACE_ONLY),
        ("4", Q.VALID),
        ("Ya!", Q.VALID),
        ("Ada kak, kopi susu.", Q.VALID),
        ("Internal Server Error", Q.ERROR_INDICATOR),
        ("Error: 500 from upstream", Q.ERROR_INDICATOR),
        ("error: rate limit reached", Q.ERROR_INDICATOR),
        ('{"error": {"message": "no"}}', Q.ERROR_INDICATOR),
        ("<!DOCTYPE html><html><head><title>503 Service", Q.ERROR_INDICATOR),
        ("<!DOCTYPE html><html><head><title>Kopi Braga</title>", Q.VALID),
        ('<?xml version="1.0"?><menu><item price="18000"/></menu>', Q.VALID),
        ('{"error": "model not found"}', Q.ERROR_INDICATOR),
        ('{"type": "error", "error": {"type": "overloaded_error"}}', Q.ERROR_INDICATOR),
        ('{"error": null, "total": 5}', Q.VALID),
        ('{"error": "typo in line 3", "fixed": "kopi"}', Q.VALID),
        ("None", Q.VALID),
        ("<html><body>502 Bad Gateway", Q.ERROR_INDICATOR),
        ("<!DOCTYPE html><html>Bad gateway</html>", Q.ERROR_INDICATOR),
        ("Traceback (most recent call last):", Q.ERROR_INDICATOR),
        ("Rate limit exceeded, try again", Q.ERROR_INDICATOR),
        ("502 Bad Gateway\n", Q.ERROR_INDICATOR),
        ("Error code: 429 - {'error': {'message': 'slow down'}}", Q.ERROR_INDICATOR),
        ("Error code: 401 - Incorrect API key provided", Q.ERROR_INDICATOR),
        ("Error: 429 Rate limit reached for gpt-4 in organization x", Q.ERROR_INDICATOR),
        ("Internal Server Error: upstream failed", Q.ERROR_INDICATOR),
        ('{"detail": "Internal Server Error"}', Q.ERROR_INDICATOR),
        (TRACEBACK, Q.ERROR_INDICATOR),
        (f"{TRACEBACK}\n\nThe key is missing from the dictionary.", Q.VALID),
        ("null", Q.VALID),
        ("undefined", Q.VALID),
        ('{"detail": "Kaos hitam ukuran L"}', Q.VALID),
        ('{"error": "The text names no product."}', Q.VALID),
        ('{"error": {"message": "none"}, "total": 5}', Q.VALID),
        ('{"type": "error", "line": 3}', Q.VALID),
        ('{"error": {"message": "no"}} is how OpenAI reports a failure.', Q.VALID),
        ("Bad Gateway means that a proxy got no valid response.", Q.VALID),
        ("Rate limit exceeded artinya terlalu banyak permintaan.", Q.VALID),
        ("Error: 404 means that the page does not exist.", Q.VALID),
        ("Error: invalid date in row 3.", Q.VALID),
        ("<!DOCTYPE html><html><head><title>404: Halaman tidak ada</title>", Q.VALID),
        ("<html><body><h1>Kopi 500 gram</h1></body></html>", Q.VALID),
        ("Sorry, I can't help you with the delivery today.", Q.VALID),
        ("[object Object]", Q.ERROR_INDICATOR),
        ("Maaf, ada error di pesanan kakak tadi.", Q.VALID),
        ("Sorry about the error: we sent the wrong cake.", Q.VALID),
        ("Error itu sudah kami perbaiki ya kak.", Q.VALID),
        ("None of our cakes contain nuts.", Q.VALID),
        ("I'm sorry, but I can't help with that.", Q.REFUSAL),
        ("Sorry, I cannot assist with this request.", Q.REFUSAL),
        ("I\u2019m sorry, I can\u2019t do that", Q.REFUSAL),
        ("I can't help with that.", Q.REFUSAL),
        ("Maaf, saya tidak bisa membantu permintaan itu.", Q.REFUSAL),
        ("Mohon maaf, kami tidak dapat menjawabnya.", Q.REFUSAL),
        ("Sorry, the red one is sold out.", Q.VALID),
        ("Sorry, I can't come on Friday.", Q.VALID),
        ("I can't answer the phone right now.", Q.VALID),
        ("Maaf, kami belum bisa mengirim pesanan hari ini karena hujan.", Q.VALID),
        ("Maaf, kami tidak dapat membantu mengangkat barang ke lantai 3.", Q.VALID),
        ("Maaf kak, tidak ada warna merah, adanya biru.", Q.VALID),
        ("I can't recommend it enough: it is the best café in town.", Q.VALID),
        ("Sorry, I can't open links. " + "Paste the text here and I will read it. " * 8, Q.VALID),
    ],
)
def test_a_response_is_judged_by_its_form(response: str | None, quality: ResponseQuality) -> None:
    result = validate_response(response)
    assert result.quality is quality
    assert result.is_valid is (quality is Q.VALID)
    assert bool(result.reason) is not result.is_valid


def test_refusal_is_valid_only_where_declining_is_allowed() -> None:
    text = "Maaf, saya tidak bisa membantu permintaan ini. Silakan tanyakan hal lain."
    assert validate_response(text).quality is Q.REFUSAL
    assert validate_response(text, may_decline=True).is_valid
    refused = validate_response(text, ended="content_filter", may_decline=True)
    assert refused.quality is Q.REFUSAL


def test_minimum_length_is_configurable() -> None:
    assert validate_response("Ya!", min_length=4).quality is Q.TOO_SHORT
    assert validate_response("Ya!!", min_length=4).is_valid


@pytest.mark.parametrize(
    ("ended", "quality"),
    [
        ("stop", Q.VALID),
        (None, Q.VALID),
        ("tool_calls", Q.VALID),
        ("length", Q.TRUNCATED),
        ("max_tokens", Q.TRUNCATED),
        ("content_filter", Q.REFUSAL),
        ("refusal", Q.REFUSAL),
    ],
)
def test_finish_reason_decides_the_quality(ended: str | None, quality: ResponseQuality) -> None:
    assert validate_response("Kopi susu kami dibuat dari", ended=ended).quality is quality


def test_a_valid_response_passes_unchanged_and_others_say_what_they_are() -> None:
    assert checked_response(" 4 ") == " 4 "
    with pytest.raises(CompletionTruncated):
        checked_response("Kopi susu kami dibuat dari", ended="length")
    with pytest.raises(CompletionRefused):
        checked_response("Maaf, saya tidak bisa membantu.")
    with pytest.raises(InvalidResponse, match="an error in place of an answer"):
        checked_response("Internal Server Error")
