"""The image of a knowledge entry, over REST and in the console."""

import pytest

from tests.support.gateway.app import is_problem, running, settings_for
from tests.support.gateway.console import INDONESIAN, field_errors
from tests.support.gateway.console import owner as owner
from tests.support.images import a_phone_photo, is_clean_photo


@pytest.fixture
async def http(gateway_db, tmp_path):
    async with running(settings_for(gateway_db, media_dir=tmp_path)) as client:
        yield client


async def test_an_image_is_set_kept_and_removed(knowledge, http, gateway_db):
    entry = f"/{(await knowledge.add('Tabel ukuran', 'L: 104 cm'))['id']}"

    added = await knowledge.call("PUT", f"{entry}/image", content=a_phone_photo() + bytes(2**21))
    path = added.json()["image"]
    is_problem(await knowledge.call("PUT", f"{entry}/image", content=b""), 422, "bad_picture")
    await knowledge.call("PATCH", entry, json={"text": "L: 106 cm"})

    assert [each["image"] for each in (await knowledge.call("GET")).json()["data"]] == [path]
    assert is_clean_photo((await http.get(f"/media/{path}")).content)

    assert (await knowledge.call("DELETE", f"{entry}/image")).status_code == 204
    assert (await knowledge.call("GET", entry)).json()["image"] is None
    task = await gateway_db.fetchval("SELECT kind FROM queue_messages WHERE key = $1", path)
    assert task == "file.remove"


async def test_an_owner_adds_replaces_and_removes_an_image(knowledge, http, owner, tmp_path):
    async def save(url, image=None, **changes):
        form = {"title": "Menu", "text": "Menu kami"} | changes
        files = {"image": ("menu.jpg", image) if image else ("", b"")}
        return await http.post(url, data=form, files=files, headers=owner | INDONESIAN)

    async def stored():
        [entry] = (await knowledge.call("GET")).json()["data"]
        return f"/console/knowledge/{entry['id']}", entry["image"]

    assert "rusak" in field_errors(await save("/console/knowledge", a_phone_photo()[:400]))["image"]
    assert (await save("/console/knowledge", a_phone_photo(), text=" ")).status_code == 422
    assert list(tmp_path.rglob("*.jpg")) == []

    await save("/console/knowledge", a_phone_photo() + bytes(2**21))
    url, first = await stored()
    await save(url, text="Menu baru")
    assert f'src="/media/{first}"' in (await http.get(url, headers=owner)).text

    await save(url, a_phone_photo("PNG") + bytes(2**21))
    assert (await stored())[1].endswith(".png")
    await save(url, remove_image="true")
    assert await stored() == (url, None)
