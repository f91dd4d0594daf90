"""Links and paths in the documentation exist."""

import re
import tomllib
from pathlib import Path

import pytest

from shared.version import VERSION
from tests.support.recipe import RECIPES, recipe

ROOT = Path(__file__).parents[3]
PAGES = [
    ROOT / "README.md",
    ROOT / "CHANGELOG.md",
    ROOT / "CONTRIBUTING.md",
    ROOT / "SECURITY.md",
    ROOT / "bench" / "README.md",
    *sorted((ROOT / "docs").rglob("*.md")),
]
LINK = re.compile(r"\]\((?!https?://|mailto:)([^)\s]+)\)")
PLACE = re.compile(r"`((?:shared|services|cli|tests|docs|infra|bench)/[\w./-]+)`")

MADE = {
    step.file
    for page in RECIPES.glob("add-*.md")
    for step in recipe(page.stem)
    if step.kind == "python"
}
"""Files that the recipes create."""


def _anchors(page: Path) -> set[str]:
    text = page.read_text()
    headings = re.findall(r"^#+ (.+)$", text, re.MULTILINE)
    slugs = {re.sub(r"[^\w\- ]", "", each).strip().lower().replace(" ", "-") for each in headings}
    return slugs | set(re.findall(r'<a id="([\w-]+)">', text))


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.name)
def test_links_lead_somewhere(page: Path) -> None:
    for target in LINK.findall(page.read_text()):
        path, _, anchor = target.partition("#")
        place = (page.parent / path).resolve() if path else page
        assert place.exists(), target
        if anchor and place.suffix == ".md":
            assert anchor in _anchors(place), target


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.name)
def test_named_places_exist(page: Path) -> None:
    for place in PLACE.findall(page.read_text()):
        assert (ROOT / place).exists() or place in MADE, place


def test_the_contents_list_every_page() -> None:
    """They are also the site's navigation."""
    docs = ROOT / "docs"
    listed = {docs / path for path in LINK.findall((docs / "contents.md").read_text())}
    assert set(docs.rglob("*.md")) - listed == {docs / "contents.md"}


def test_the_changelog_the_checklist_and_the_chart_have_the_current_version() -> None:
    assert re.findall(r"^## (.+)", (ROOT / "CHANGELOG.md").read_text(), re.MULTILINE)[0] == VERSION
    assert f"leads to {VERSION}." in (ROOT / "docs/operations/upgrade.md").read_text()
    assert f"\nversion: {VERSION}\n" in (ROOT / "infra/helm/ai-platform/Chart.yaml").read_text()


def test_the_diagram_of_features_has_the_rows_of_the_import_contract() -> None:
    project = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))
    contracts = project["tool"]["importlinter"]["contracts"]
    services = ["commerce_agent.application.services"]
    [contract] = [each for each in contracts if each.get("containers") == services]
    page = (ROOT / "docs/development/layout.md").read_text("utf-8")

    assert re.findall(r"^[│▼] +(.+)", page, re.MULTILINE) == contract["layers"]
