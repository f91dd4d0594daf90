"""Reads the financial summary from the first page of reports."""

import html
import re

from tests.support.gateway.console import text_of

_LINE = re.compile(r'<dt class="(\w+)">(.*?)</dt>\s*<dd[^>]*>\s*(.*?)\s*</dd>')


async def summary_of(http, member, query=""):
    """Return each section's amounts by label, after checking that its lines add up."""
    page = await text_of(http, f"/console/reports{query}", member)
    sections = {}
    for name, card in re.findall(r'(?s)data-summary="(\w+)"(.*?)</dl>', page):
        sections[name] = {}
        running = 0
        for kind, label, text in _LINE.findall(card):
            amount = int(re.sub(r"[Rp.]", "", text.replace("\N{MINUS SIGN}", "-")))
            sections[name][html.unescape(label)] = amount
            if kind == "sum":
                assert amount == running, sections
            elif kind != "detail":
                running += amount
    return sections
