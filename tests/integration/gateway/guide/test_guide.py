"""The owner's guide says what the console says, and the console serves it."""

import re
from urllib.parse import urldefrag, urljoin

import pytest

from commerce_agent.infrastructure.persistence.work.kinds import KINDS
from gateway.interface.console.guide_contents import FOLDER, TOPICS, guide_pages
from tests.support.gateway.console import BROWSER, INDONESIAN, text_of
from tests.support.gateway.console import agent as agent
from tests.support.gateway.console import owner as owner
from tests.support.translations import translations

PAGES = sorted(FOLDER.glob("*.md"))


@pytest.mark.quick
def test_every_file_is_a_page_and_in_the_contents():
    assert {path.stem for path in PAGES} == guide_pages().keys()
    listed = re.findall(r"\]\((.+?)\.md\)", (FOLDER / "README.md").read_text())
    assert listed == list(TOPICS)


@pytest.mark.quick
@pytest.mark.parametrize("path", PAGES, ids=lambda path: path.stem)
def test_bold_words_are_the_consoles_own_and_no_route_is_named(path):
    labels = {text for files in translations().values() for text in files.values()}
    labels |= {kind.indonesian.title for kind in KINDS}
    text = path.read_text()
    assert set(re.findall(r"\*\*(.+?)\*\*", text)) - labels <= {"WhatsApp"}
    assert not re.search(r"/v1|/console|`", text)


async def test_staff_reach_every_page_and_picture_by_its_links(http, agent):
    waiting = ["/console/guide"]
    seen = set()
    while waiting:
        url = waiting.pop()
        article = (await text_of(http, url, agent)).partition("<article")[2].partition("</art")[0]
        anchor = urldefrag(url).fragment
        assert not anchor or f'id="{anchor}"' in article, url
        links = {urljoin(url, each) for each in re.findall(r'(?:href|src)="(.+?)"', article)} - seen
        seen |= links
        waiting += [link for link in links if not link.endswith(".webp")]
    pictures = {link for link in seen if link.endswith(".webp")}
    pages = {urldefrag(link).url for link in seen - pictures}
    assert pages == {f"/console/guide/{name}" for name in TOPICS}
    assert {link.rpartition("/")[2] for link in pictures} == {
        path.name for path in FOLDER.glob("gambar/*")
    }
    for picture in pictures:
        assert (await http.get(picture, headers=agent)).content[8:12] == b"WEBP"


async def test_other_names_are_not_found(http, owner):
    cases = ["nothing", "produk.md", "gambar/nothing.webp", "gambar/..%2Fai.md"]
    for path in cases:
        response = await http.get(f"/console/guide/{path}", headers=owner | BROWSER)
        assert response.status_code == 404, path


async def test_a_console_page_links_to_its_own_page_of_the_guide(http, owner):
    topics = {address: name for name, each in TOPICS.items() for address in each.split()}
    topics |= {"products/new": "produk", "knowledge/questions": "ajari-ai"}
    del topics["restore"]  # only a restored shop has that page
    del topics["recovery-key"]  # only a shop with a key to save has that page
    for address, name in topics.items():
        page = await text_of(http, f"/console/{address}", owner | INDONESIAN)
        assert f'href="/console/guide/{name}"' in page, address
