"""The page of the names that the original design fixes."""

from pathlib import Path

ROOT = Path(__file__).parents[2]

PAGE = (ROOT / "docs/development/original-names.md").read_text()
