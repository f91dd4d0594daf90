"""The pages of the owner's guide, read from ``docs/panduan``, and which console page has which."""

import re
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Final

from markdown_it import MarkdownIt
from markupsafe import Markup

GUIDE_PATH: Final = "/console/guide"
FOLDER: Final = Path(__file__).parents[1] / "panduan"
"""A symbolic link to ``docs/panduan`` in a checkout, and a copy of that folder in a wheel."""
CONTENTS: Final = "README"

TOPICS: Final = {
    "buka-toko": "setup settings/shop settings/team",
    "whatsapp": "settings/numbers",
    "nomor-sendiri": "",
    "privasi": "",
    "produk": "products settings/storefront",
    "daftar-harga": "products/import",
    "stok": "products/stock",
    "pembayaran": "payments settings/payment-methods settings/tax",
    "pengiriman": "settings/shipping",
    "ai": "ai",
    "ajari-ai": "ai/tests knowledge",
    "sehari-hari": "home inbox orders tickets search settings/alerts settings/labels"
    " settings/quick-replies settings/notifications settings/follow-ups",
    "catat-penjualan": "proposals",
    "kasir": "orders/new",
    "kirim-pesanan": "packing shipments/tracking",
    "retur": "returns settings/returns",
    "reseller": "price-lists",
    "broadcast": "broadcasts vouchers settings/whatsapp-templates",
    "piutang": "customers courier-payouts",
    "bank": "payments/bank settings/bank-feed",
    "laporan": "reports",
    "biaya": "reports/more settings/rates",
    "salah-tekan": "activity",
    "masalah": "account health settings/audit-log",
    "backup": "recovery-key restore",
}
"""The pages in the order of the contents, each with its addresses below ``/console``."""

_LINK_TO_PAGE: Final = re.compile(r"\]\(([a-z-]+)\.md(#[\w-]+)?\)")
_HEADING: Final = re.compile(r"<(h[2-6])>([^<]+)")


@dataclass(frozen=True, slots=True)
class GuidePage:
    url: str
    title: str
    html: Markup


@cache
def guide_pages() -> dict[str, GuidePage]:
    """Return the guide's pages by name."""
    markdown = MarkdownIt(options_update={"html": False}).enable("table")
    pages = {}
    for name in (CONTENTS, *TOPICS):
        heading, _, body = (FOLDER / f"{name}.md").read_text("utf-8").partition("\n")
        body = _LINK_TO_PAGE.sub(rf"]({GUIDE_PATH}/\1\2)", body)
        rendered = _HEADING.sub(_with_anchor, markdown.render(body))
        html = Markup(rendered)  # noqa: S704 - our own text, with raw HTML off
        url = GUIDE_PATH if name == CONTENTS else f"{GUIDE_PATH}/{name}"
        pages[name] = GuidePage(url, heading.removeprefix("# "), html)
    return pages


def _with_anchor(heading: re.Match[str]) -> str:
    """Give a heading the id that GitHub and the docs' site give it."""
    tag, title = heading.groups()
    anchor = re.sub(r"[^\w -]", "", title).lower().replace(" ", "-")
    return f'<{tag} id="{anchor}">{title}'


def guide_url(path: str) -> str:
    """Return the address of the guide's page for a console page, or else of its contents."""
    for name, addresses in reversed(TOPICS.items()):  # ai/tests before ai
        if any(f"{path}/".startswith(f"/console/{each}/") for each in addresses.split()):
            return f"{GUIDE_PATH}/{name}"
    return GUIDE_PATH
