"""`make screenshots` can renew every picture of the owner's guide."""

import asyncio

import pytest

from gateway.interface.console.guide_contents import FOLDER
from tests.support.guide_pictures import take_guide_pictures
from tests.support.servers.up import NO_DELAYS, Up

pytestmark = pytest.mark.browser


@pytest.mark.whole
async def test_every_picture_is_taken_from_a_page_without_problems(tmp_path, browser):
    data_dir = tmp_path / "data"
    with Up(data_dir, env=NO_DELAYS) as up:
        await asyncio.to_thread(up.ready)
        assert await take_guide_pictures(browser, up.base_url, data_dir, tmp_path) == []
    taken = {path.name for path in tmp_path.glob("*.webp")}
    assert taken == {path.name for path in FOLDER.glob("gambar/*")}
