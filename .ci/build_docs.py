"""Build the documentation site with Zensical, and fail on a broken link or anchor.

The pages are written to be read in the repository, so they are copied to build/docs and adapted:

- README.md becomes the home page, and docs/contents.md becomes the navigation.
- A link to a source file points below DOCS_SOURCE_URL, such as https://HOST/REPO/blob/main.
  Without that variable it becomes plain text with the path as its tooltip.
- Blocks inside numbered lists get the four spaces of indentation that Python-Markdown needs.

The section "Routes" is generated from the gateway's OpenAPI document, and exists only in the site.
"""

import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

from route_pages import route_pages

from gateway.main import create_api

ROOT = Path(__file__).resolve().parents[1]
DOCS = ROOT / "docs"
BUILD = ROOT / "build" / "docs"
PAGES = BUILD / "pages"
ROOT_PAGES = {
    ROOT / "README.md": PAGES / "index.md",
    ROOT / "CHANGELOG.md": PAGES / "changelog.md",
    ROOT / "CONTRIBUTING.md": PAGES / "contributing.md",
    ROOT / "SECURITY.md": PAGES / "security.md",
    ROOT / "bench" / "README.md": PAGES / "benchmarks.md",
}
# The theme breaks long variable names and routes in the middle of a word.
EXTRA_CSS = ".md-grid { max-width: 80rem } .md-typeset td code { word-break: normal }\n"
RELATIVE_LINK = re.compile(r"\[([^\[\]]*)\]\((?![a-z]+:|#)([^)#\s]+)(#[^)\s]*)?\)")


def site_path(source: Path) -> Path | None:
    """Return the path of a file's copy, or None if the file is not part of the site."""
    if source.is_relative_to(DOCS) and not source.is_dir():
        return PAGES / source.relative_to(DOCS)
    return ROOT_PAGES.get(source)


def rewrite_links(text: str, source: Path, copy: Path) -> str:
    def rewrite(link: re.Match[str]) -> str:
        label, path, anchor = link.groups("")
        target = (source.parent / path).resolve()
        if not target.exists():
            sys.exit(f"{source.relative_to(ROOT)}: broken link to {path}")
        if page := site_path(target):
            return f"[{label}]({os.path.relpath(page, copy.parent)}{anchor})"
        if base_url := os.environ.get("DOCS_SOURCE_URL"):
            return f"[{label}]({base_url.rstrip('/')}/{target.relative_to(ROOT)}{anchor})"
        return f'<abbr title="{target.relative_to(ROOT)}">{label}</abbr>'

    # The README's pictures are HTML, because Markdown cannot set their width.
    return RELATIVE_LINK.sub(rewrite, text).replace('<img src="docs/', '<img src="')


def indent_list_blocks(text: str) -> str:
    lines = []
    padding = None
    for line in text.splitlines():
        if line and not line.startswith(" "):
            padding = "" if re.match(r"\d\. ", line) else None
        elif line and padding == "":
            # The item's first indented line shows whether it uses three spaces or four.
            padding = None if line.startswith("    ") else " "
        lines.append(padding + line if padding and line else line)
    return "\n".join(lines) + "\n"


def navigation() -> list[object]:
    """Turn each heading of the table of contents into a section."""
    sections: list[object] = [{"Home": "index.md"}, {"Contents": "contents.md"}]
    for section in (PAGES / "contents.md").read_text().split("\n## ")[1:]:
        title, _, links = section.partition("\n")
        sections.append({title: [{label: path} for label, path, _ in RELATIVE_LINK.findall(links)]})
    return sections


def write_routes() -> dict[str, object]:
    """Write the route reference, and return its section of the navigation."""
    pages = route_pages(create_api().openapi())
    (PAGES / "routes").mkdir()
    for page in pages:
        (PAGES / "routes" / page.file_name).write_text(page.text)
    return {"Routes": [{page.title: f"routes/{page.file_name}"} for page in pages]}


def main() -> int:
    shutil.rmtree(BUILD, ignore_errors=True)
    shutil.copytree(DOCS, PAGES)
    copies = {page: PAGES / page.relative_to(DOCS) for page in DOCS.rglob("*.md")} | ROOT_PAGES
    for source, copy in copies.items():
        copy.write_text(indent_list_blocks(rewrite_links(source.read_text(), source, copy)))
    (PAGES / "extra.css").write_text(EXTRA_CSS)
    routes = write_routes()
    config = {
        "site_name": "AI Platform",
        "docs_dir": PAGES.name,
        "site_dir": "site",
        # With directory URLs, models.md and models/README.md would have the same address.
        "use_directory_urls": False,
        "theme": {"font": False, "features": ["content.code.copy", "navigation.footer"]},
        "extra_css": ["extra.css"],
        "nav": [*navigation(), routes],
    }
    (BUILD / "mkdocs.yml").write_text(json.dumps(config, indent=2))  # JSON is valid YAML
    command = [sys.executable, "-m", "zensical", "build", "--strict"]
    return subprocess.run(command, cwd=BUILD, check=False).returncode  # noqa: S603


if __name__ == "__main__":
    sys.exit(main())
