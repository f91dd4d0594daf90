"""The console's manual names every kind of work that Home lists."""

from pathlib import Path

from commerce_agent.infrastructure.persistence.work.kinds import KINDS

PAGE = Path(__file__).parents[3] / "docs" / "home.md"


def test_every_kind_of_work_stands_in_the_table_of_its_card() -> None:
    _, _, tables = PAGE.read_text().partition("| Under **Needs you now** |")
    now, _, upcoming = tables.partition("| Under **Coming up** |")

    missing = [
        kind.english.title
        for kind in KINDS
        if f"**{kind.english.title}**" not in (upcoming if kind.is_upcoming else now)
    ]

    assert missing == []
