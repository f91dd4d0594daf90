"""Render the demo shops' pages for desktop and phone, and report what is wrong with them.

``make screenshots`` renews the pictures of the README, the manual and the owner's guide, and visits
every page. ``ARGS="/console/orders --dark"`` chooses pages. ``--readme``, ``--manual`` and
``--guide`` only renew those pictures.
"""

import argparse
import asyncio
import re
import sys
import tempfile
from contextlib import ExitStack
from itertools import product
from pathlib import Path

from ai_platform.embedded import credentials
from ai_platform.embedded.data_dir import DataDir
from gateway.interface.console.guide_contents import FOLDER as GUIDE
from shared.kernel.demo import CLOTHES_SHOP, COFFEE_SHOP, DEMO_SLUGS
from tests.support.browser import looking, open_browser
from tests.support.console import DESKTOP, PHONE, page_problems, sign_in, visit_every_page
from tests.support.guide_pictures import take_guide_pictures
from tests.support.manual_pictures import take_manual_pictures
from tests.support.readme_pictures import take_readme_pictures
from tests.support.servers.up import NO_DELAYS, ROOT, Up

_NEEDS_HISTORY = re.compile(
    r"/console/(home|inbox|orders|payments|customers|tickets|reports|broadcasts|follow-ups"
    r"|shipments)\b"
)
"""The pages that show the coffee shop, which alone has chats and orders."""


def _arguments():
    parser = argparse.ArgumentParser(prog="make screenshots", description=__doc__)
    parser.add_argument(
        "paths", nargs="*", help="a path, then CSS selectors to click: 'PATH | A | B'"
    )
    parser.add_argument("--data-dir", type=Path, help="use and keep this installation")
    parser.add_argument("--url", help="where that installation is running already")
    parser.add_argument("--language", choices=("id", "en"), default="id")
    parser.add_argument("--shop", choices=DEMO_SLUGS, help="show this shop on every page")
    parser.add_argument("--dark", action="store_true")
    parser.add_argument("--guide", action="store_true", help="only renew the guide's pictures")
    parser.add_argument("--manual", action="store_true", help="only renew the manual's pictures")
    parser.add_argument("--readme", action="store_true", help="only renew the README's pictures")
    parser.add_argument("--out", type=Path, default=ROOT / "build/screenshots")
    return parser.parse_args()


async def _visit(page, url, paths):
    for path, *selectors in (each.split(" | ") for each in paths):
        await page.goto(url + path)
        for selector in selectors:
            await page.locator(selector).locator("visible=true").first.click()
        yield " ".join([path, *selectors])


def _shop_of(path, options):
    return options.shop or (COFFEE_SHOP if _NEEDS_HISTORY.match(path) else CLOTHES_SHOP)


async def _visit_shop(page, url, shop, options):
    """Yield the name of each page that shows this shop, while it is open."""
    if options.paths:
        visits = _visit(page, url, [p for p in options.paths if _shop_of(p, options) == shop])
    else:
        visits = visit_every_page(page)
    async for name in visits:
        if _shop_of(name, options) == shop:
            yield name


async def _render(url, demo, options):
    found = []
    scheme = "dark" if options.dark else "light"
    async with open_browser() as browser:
        for (device, size), shop in product((("desktop", DESKTOP), ("phone", PHONE)), DEMO_SLUGS):
            login = f"{url}/console/login?shop={shop}"
            context = {"viewport": size, "locale": options.language, "color_scheme": scheme}
            async with looking(browser, login, **context) as (page, troubles):
                await sign_in(page, demo.email, demo.password)
                async for name in _visit_shop(page, url, shop, options):
                    stem = re.sub(r"\W+", "-", name.removeprefix("/console")).strip("-")[:60]
                    file = options.out / f"{stem or 'start'}.{device}.png"
                    await page.screenshot(path=file, full_page=True, animations="disabled")
                    print(file)
                    found += [
                        f"{file.name}: {each}" for each in await page_problems(page) + troubles
                    ]
                    troubles.clear()
    return found


async def _renew(take_pictures, destination, *up_options):
    """Take pictures of a new installation, and return what was wrong with their pages."""
    with (
        tempfile.TemporaryDirectory(prefix="screenshots-") as folder,
        Up(Path(folder), *up_options, env=NO_DELAYS) as up,
    ):
        url = (await asyncio.to_thread(up.ready)).base_url
        async with open_browser() as browser:
            return await take_pictures(browser, url, Path(folder), destination)


def _visit_pages(options):
    with ExitStack() as stack:
        folder = options.data_dir
        if folder is None:
            folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="screenshots-")))
        url = options.url or stack.enter_context(Up(folder, "--demo-history")).ready().base_url
        return asyncio.run(_render(url, credentials.load_demo(DataDir(folder)), options))


def main():
    options = _arguments()
    only_pictures = options.guide or options.manual or options.readme
    everything = not (only_pictures or options.paths or options.url)
    problems = []
    if everything or options.readme:
        problems += asyncio.run(_renew(take_readme_pictures, ROOT / "docs/images"))
    if everything or options.manual:
        images = ROOT / "docs/images"
        problems += asyncio.run(_renew(take_manual_pictures, images, "--demo-history"))
    if everything or options.guide:
        problems += asyncio.run(_renew(take_guide_pictures, GUIDE / "gambar"))
    if not only_pictures:
        problems += _visit_pages(options)
    sys.exit("\n".join(problems) or None)


if __name__ == "__main__":
    main()
