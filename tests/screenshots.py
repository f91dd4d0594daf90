"""Render the demo shop's pages for desktop and phone, and report what is wrong with them.

``make screenshots`` visits every page; ``ARGS="/console/orders --dark"`` chooses.
"""

import argparse
import asyncio
import re
import sys
import tempfile
from contextlib import ExitStack
from pathlib import Path

from ai_platform.embedded import credentials
from ai_platform.embedded.data_dir import DataDir
from tests.support.browser import looking, open_browser
from tests.support.console import DESKTOP, PHONE, page_problems, sign_in, visit_every_page
from tests.support.servers.up import ROOT, Up


def _arguments():
    parser = argparse.ArgumentParser(prog="make screenshots", description=__doc__)
    parser.add_argument(
        "paths", nargs="*", help="a path, then CSS selectors to click: 'PATH | A | B'"
    )
    parser.add_argument("--data-dir", type=Path, help="use and keep this installation")
    parser.add_argument("--url", help="where that installation is running already")
    parser.add_argument("--language", choices=("id", "en"), default="id")
    parser.add_argument("--dark", action="store_true")
    parser.add_argument("--out", type=Path, default=ROOT / "build/screenshots")
    return parser.parse_args()


async def _visit(page, url, paths):
    for path, *selectors in (each.split(" | ") for each in paths):
        await page.goto(url + path)
        for selector in selectors:
            await page.locator(selector).locator("visible=true").first.click()
            await page.wait_for_timeout(800)
        yield " ".join([path, *selectors])


async def _render(url, demo, options):
    found = []
    scheme = "dark" if options.dark else "light"
    async with open_browser() as browser:
        for device, size in (("desktop", DESKTOP), ("phone", PHONE)):
            context = {"viewport": size, "locale": options.language, "color_scheme": scheme}
            async with looking(browser, f"{url}/console/login", **context) as (page, troubles):
                await sign_in(page, demo.email, demo.password)
                await page.locator(".shell, .console").wait_for()
                visits = (
                    _visit(page, url, options.paths) if options.paths else visit_every_page(page)
                )
                async for name in visits:
                    await page.wait_for_timeout(400)
                    stem = re.sub(r"\W+", "-", name.removeprefix("/console")).strip("-")[:60]
                    file = options.out / f"{stem or 'start'}.{device}.png"
                    await page.screenshot(path=file, full_page=True)
                    print(file)
                    found += [
                        f"{file.name}: {each}" for each in await page_problems(page) + troubles
                    ]
                    troubles.clear()
    return found


def main():
    options = _arguments()
    with ExitStack() as stack:
        folder = options.data_dir
        if folder is None:
            folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="screenshots-")))
        url = options.url or stack.enter_context(Up(folder, "--demo-history")).ready().base_url
        problems = asyncio.run(_render(url, credentials.load_demo(DataDir(folder)), options))
    sys.exit("\n".join(problems) or None)


if __name__ == "__main__":
    main()
