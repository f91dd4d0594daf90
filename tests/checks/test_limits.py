"""The limit of an input is declared once, in `shared.kernel.limits`."""

import re
from pathlib import Path

import pytest

from shared.kernel import limits

ROOT = Path(__file__).parents[2]
SOURCES = {
    path.relative_to(ROOT).as_posix(): path.read_text("utf-8")
    for folder in ("shared", "services", "cli")
    for path in (ROOT / folder).rglob("*")
    if path.suffix in (".py", ".html") and "migrations" not in path.parts
}
LITERAL_LIMIT = re.compile(
    r"""(?:\bmax_?length|\bmax_length|\bmost)["']?\s*[=:]\s*["']?(?!1\b)\d[\d_]*\b(?! \*)""",
    re.IGNORECASE,
)
LITERAL_LENGTH_CHECK = re.compile(r"len\([\w.]+\) (?:>|<=) \d[\d_]+")


def lines_with(pattern: re.Pattern[str], *, folder: str = "") -> list[str]:
    return [
        f"{name}:{text.count(chr(10), 0, match.start()) + 1}: {match[0]}"
        for name, text in SOURCES.items()
        if folder in name
        for match in pattern.finditer(text)
    ]


@pytest.mark.parametrize(
    "source",
    [
        "Field(max_length=40)",
        'line(name, field="name", max_length=10_000)',
        'ui.field("name", label, maxlength=40)',
        '<input maxlength="40">',
        '{"maxLength": 200}',
    ],
)
def test_a_literal_limit_is_recognized(source) -> None:
    assert LITERAL_LIMIT.search(source)


def test_no_schema_form_check_or_template_has_a_literal_limit() -> None:
    found = lines_with(LITERAL_LIMIT) + lines_with(LITERAL_LENGTH_CHECK, folder="/domain/")
    assert found == [], "declare it in shared/kernel/limits.py"


def test_the_limits_in_use_are_those_declared() -> None:
    used = {name for text in SOURCES.values() for name in re.findall(r"\blimits\.([A-Z_]+)", text)}
    assert used == {name for name in vars(limits) if name.isupper()}
