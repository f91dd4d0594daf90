"""The console writes a date in one form, which `date_text` holds."""

import re
from pathlib import Path

INTERFACE = Path(__file__).parents[2] / "services/gateway/src/gateway/interface"
OWN_FORM = re.compile(r"%d[/ .]%|%[bB] %|\bd MMM")


def test_only_one_function_has_a_pattern_for_dates() -> None:
    files = [
        *INTERFACE.glob("templates/console/**/*.html"),
        *INTERFACE.glob("console/**/*.py"),
        *INTERFACE.glob("formatting/*.py"),
    ]
    found = [path.name for path in files for _ in OWN_FORM.findall(path.read_text())]
    assert found == ["values.py"]
