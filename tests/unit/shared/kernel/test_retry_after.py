from datetime import UTC, datetime, timedelta

import pytest

from shared.kernel.retry_after import read_retry_after

NOW = datetime(2026, 11, 25, 12, tzinfo=UTC)


@pytest.mark.parametrize(
    ("value", "seconds"),
    [
        (None, None),
        ("20", 20),
        ("1.5", 1.5),
        ("6s", 6),
        ("0", 1),
        ("-1", 1),
        ("86400", 600),
        ("1e9", 600),
        ("inf", 600),
        ("nan", None),
        ("", None),
        ("soon", None),
        ("Wed, 25 Nov 2026 12:00:30 GMT", 30),
        ("Wed, 25 Nov 2026 11:00:00 GMT", 1),
        ("Wed, 25 Nov 2099 11:00:00 GMT", 600),
        ("Wed Nov 25 12:00:30 2026", 30),
        ("Wed, 25 Nov 99999 12:01:00 GMT", None),
        (f"Fri, 25 Dec {'9' * 30} 10:00:00 GMT", None),
        (" 7 ", 7),
        ("\u0661", None),
        pytest.param("9" * 5000, 600, id="5000 digits"),
    ],
)
def test_seconds_and_dates_are_read_within_bounds(value: str | None, seconds: float | None) -> None:
    expected = None if seconds is None else timedelta(seconds=seconds)
    assert read_retry_after(value, now=NOW, max_wait=timedelta(minutes=10)) == expected
