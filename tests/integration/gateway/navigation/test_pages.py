"""The menu, and the settings pages with their tabs."""

import re

import pytest

from gateway.interface.console import shop_status
from gateway.interface.console.navigation import MENU, SETTINGS_PAGES
from tests.support.gateway.app import a_key
from tests.support.gateway.console import INDONESIAN, console_member, text_of


def frame(html):
    """Return a page's title, the addresses of its tabs and those of the current ones."""
    row = "".join(re.findall(r'<nav class="tabs page-tabs".*?</nav>', html, re.DOTALL))
    [title] = re.findall(r"<h1>(.*?)</h1>", html)
    return title, re.findall(r'href="(.*?)"', row), re.findall(r'href="(.*?)" aria-current', row)


def entries(html):
    return re.findall(r'href="([^"]+)"', html.partition("</h1>")[2])


@pytest.mark.parametrize(
    "page",
    [pytest.param(SETTINGS_PAGES[0], marks=pytest.mark.quick), *SETTINGS_PAGES[1:]],
    ids=lambda page: page.name,
)
async def test_every_tab_has_its_pages_title_and_tabs_and_leads_back(
    http, owner, page, monkeypatch
):
    monkeypatch.setattr(shop_status, "hidden_features", lambda *_: frozenset())
    urls = [tab.url for tab in page.tabs if "#" not in tab.url]
    for url in set(urls) - {"/docs"}:
        html = await text_of(http, url, owner)
        assert frame(html) == (page.label, urls, [url])
        assert 'href="/console/settings" aria-label="Back"' in html
        assert 'href="/console/settings" aria-current' in html


async def test_a_page_opens_at_the_members_first_tab(http, gateway_db, shop, owner, agent):
    _, admin = await console_member(gateway_db, shop, "admin")
    await a_key(gateway_db, shop)
    owners, admins, agents = [
        [
            url
            for url in entries(await text_of(http, "/console/settings", who))
            if url.startswith(("/console/settings/", "/console/account"))
        ]
        for who in (owner, admin, agent)
    ]
    assert len(set(owners)) == 9
    assert (owners[-1], admins[-1]) == ("/console/settings/api-keys", "/console/settings/webhooks")
    assert agents == ["/console/account"]
    team = await text_of(http, "/console/settings/team", admin)
    assert frame(team)[1] == ["/console/settings/team"]
    knowledge = await text_of(http, "/console/knowledge", agent)
    assert frame(knowledge)[:2] == ("AI assistant", ["/console/knowledge"])


async def test_the_menu_leaves_out_what_is_for_programmers(http, owner):
    html = await text_of(http, "/console/products", owner)
    assert "/console/jobs" not in html


async def test_a_feature_joins_the_menu_once_it_is_used(http, gateway_db, shop, owner):
    async def menu(url="/console/home"):
        html = await text_of(http, url, owner)
        return set(re.findall(r'class="nav-link [^"]*" href="/console/(\w+)"', html))

    optional = {"tickets", "returns", "vouchers", "broadcasts"}
    assert {page.name for page in MENU} - await menu() == optional | {"proposals"}
    assert "tickets" in await menu("/console/tickets")
    unused = entries(await text_of(http, "/console/search?unused=true", owner))
    assert {f"/console/{name}" for name in optional} <= set(unused)
    assert "/console/tickets" in entries(await text_of(http, "/console/search?q=tiket", owner))

    key = await a_key(gateway_db, shop)
    await http.post("/v1/crm/tickets", json={"subject": "Paket rusak"}, headers=key)

    assert await menu() & optional == {"tickets"}
    assert "/console/tickets" not in entries(
        await text_of(http, "/console/search?unused=true", owner)
    )


def test_no_setting_has_the_name_of_a_section():
    assert not {page.label for page in MENU} & {page.label for page in SETTINGS_PAGES}


async def test_a_step_of_the_checklist_has_no_tabs_and_leads_back_to_it(http, owner):
    html = await text_of(http, "/console/settings/alerts?from=setup", owner | INDONESIAN)
    assert frame(html) == ("Notifikasi saya", [], [])
    assert 'href="/console/setup" aria-label="Kembali"' in html
