"""Files of strangers in a browser: shown or kept, whole or in part, never run."""

import pytest

from gateway.interface.http.files import file_response

DATA = bytes(range(100))


def test_a_picture_is_shown_and_a_document_kept() -> None:
    shown = file_response(DATA, "image/png", None, wanted=None)
    kept = file_response(DATA, "text/plain", 'a"\r\nset-cookie: x\n’é.html', wanted=None)
    assert shown.headers["content-disposition"] == "inline; filename*=UTF-8''image.png"
    assert kept.headers["content-disposition"] == (
        "attachment; filename*=UTF-8''a%22%0D%0Aset-cookie%3A%20x%0A%E2%80%99%C3%A9.html"
    )
    for answer in (shown, kept):
        assert answer.headers["content-security-policy"] == "default-src 'none'; sandbox"
        assert answer.headers["cross-origin-resource-policy"] == "same-origin"
        assert answer.headers["cache-control"].startswith("private")


PARTS = {
    "bytes=0-9": (206, DATA[:10], "bytes 0-9/100"),
    "bytes=90-": (206, DATA[90:], "bytes 90-99/100"),
    "bytes=95-200": (206, DATA[95:], "bytes 95-99/100"),
    "bytes=-5": (206, DATA[-5:], "bytes 95-99/100"),
    "bytes=100-": (416, b"", "bytes */100"),
    "bytes=9-3": (416, b"", "bytes */100"),
    "bytes=0-1,5-6": (200, DATA, None),
    "bytes=-": (200, DATA, None),
    "seconds=1-2": (200, DATA, None),
}


@pytest.mark.parametrize("wanted", PARTS)
def test_range_requests_are_served(wanted: str) -> None:
    answer = file_response(DATA, "audio/ogg", None, wanted=wanted)
    told = answer.headers.get("content-range")
    assert (answer.status_code, answer.body, told) == PARTS[wanted]
