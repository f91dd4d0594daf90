"""Pictures of products: taken in by what they are, shown as nothing else."""

import base64
import struct
from collections.abc import AsyncIterator

import httpx2
import pytest
import pytest_asyncio

from shared.kernel.ids import new_id
from shared.media.folder import MediaFolder
from tests.support import rows
from tests.support.gateway.app import JPEG, Shop, a_key, is_problem, running, settings_for
from tests.support.gateway.full_shop import a_full_shop
from tests.support.images import a_phone_photo, is_clean_photo
from tests.support.servers.postgres import TestDatabase


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def http(
    gateway_db: TestDatabase, tmp_path_factory: pytest.TempPathFactory
) -> AsyncIterator[httpx2.AsyncClient]:
    folder = tmp_path_factory.mktemp("media")
    (folder.parent / "secret.txt").write_text("rahasia")
    async with running(settings_for(gateway_db, media_dir=folder)) as client:
        yield client


async def a_product(http: httpx2.AsyncClient, shop: Shop, key: dict[str, str]) -> str:
    variant = {"sku": "A", "price": {"amount": 1, "currency": "IDR"}}
    made = await http.post(
        f"/v1/crm/tenants/{shop.slug}/products",
        json={"name": "Kopi", "variants": [variant]},
        headers=key,
    )
    return f"/v1/crm/tenants/{shop.slug}/products/{made.json()['id']}"


@pytest.mark.quick
async def test_a_picture_is_taken_in_once_and_shown_to_everybody(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    key = await a_key(gateway_db, shop, "products:write")
    product = await a_product(http, shop, key)
    headers = {**key, "content-type": "text/html"}  # what it is called does not matter
    added = await http.post(f"{product}/images", content=JPEG, headers=headers)
    assert added.status_code == 201, added.text
    [path] = added.json()["images"]
    again = await http.post(f"{product}/images", content=JPEG, headers=headers)
    assert again.json()["images"] == [path]

    shown = await http.get(f"/media/{path}")
    assert shown.content == JPEG
    assert shown.headers["content-type"] == "image/jpeg"
    assert shown.headers["x-content-type-options"] == "nosniff"
    assert "sandbox" in shown.headers["content-security-policy"]


async def test_non_image_upload_is_refused(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    key = await a_key(gateway_db, shop, "products:write")
    product = await a_product(http, shop, key)
    headers = {**key, "content-type": "image/jpeg"}
    cases = [
        b"",
        b"<html><script>alert(1)</script>",
        b"<svg xmlns='http://www.w3.org/2000/svg'/>",
        b"GIF89a",
    ]
    for data in cases:
        answer = await http.post(f"{product}/images", content=data, headers=headers)
        is_problem(answer, 422, "bad_picture")
        assert (await http.get(product, headers=key)).json()["images"] == [], data


async def test_a_picture_that_is_too_large_is_refused(
    http: httpx2.AsyncClient, shop: Shop, gateway_db: TestDatabase
) -> None:
    key = await a_key(gateway_db, shop, "products:write")
    product = await a_product(http, shop, key)
    answer = await http.post(f"{product}/images", content=JPEG + bytes(25_000_000), headers=key)
    assert answer.status_code == 413


async def test_unknown_or_traversing_media_paths_get_404(http: httpx2.AsyncClient) -> None:
    cases = ["../secret.txt", "%2e%2e/secret.txt", "..%2fsecret.txt", "x.jpg", ""]
    for path in cases:
        assert (await http.get(f"/media/{path}")).status_code == 404, path


async def test_upload_without_a_media_folder_gets_503(gateway_db: TestDatabase, shop: Shop) -> None:
    async with running(settings_for(gateway_db)) as bare:
        key = await a_key(gateway_db, shop, "products:write")
        answer = await bare.post(
            f"{await a_product(bare, shop, key)}/images", content=JPEG, headers=key
        )
        is_problem(answer, 503, "no_media_folder")


async def test_a_pixel_bomb_is_refused_on_every_upload_path(http, gateway_db):
    shop, ids = await a_full_shop(gateway_db)
    key = await a_key(gateway_db, shop)
    bomb = b"\x89PNG\r\n\x1a\n" + struct.pack(">I4sII", 13, b"IHDR", 60_000, 60_000)
    encoded = {"data": base64.b64encode(bomb).decode()}
    chat = f"/v1/crm/tenants/{shop.slug}/conversations/{ids['conversation_id']}/messages"
    phone = f"/simulator/api/tenants/{shop.slug}/customers/6281234567890@c.us/messages"
    await http.post(phone.rsplit("/", 2)[0], json={"phone": "6281234567890"})
    for url, body, code in (
        (f"{await a_product(http, shop, key)}/images", {"content": bomb}, "bad_picture"),
        (chat, {"json": {"file": encoded}}, "bad_file"),
        (phone, {"json": {"image": encoded}}, "bad_picture"),
        (phone, {"json": {"file": encoded}}, "bad_file"),
    ):
        refused = is_problem(await http.post(url, headers=key, **body), 422, code)
        assert "60000 x 60000" in refused["detail"]


async def test_every_upload_is_stored_upright_and_without_its_position(gateway_db, tmp_path):
    shop, ids = await a_full_shop(gateway_db)
    key = await a_key(gateway_db, shop)
    base = f"/v1/crm/tenants/{shop.slug}"
    chat = f"{base}/conversations/{ids['conversation_id']}/messages"

    def as_file(data):
        return {"file": {"data": base64.b64encode(data).decode(), "name": "foto.webp"}}

    async with running(settings_for(gateway_db, media_dir=tmp_path)) as http:
        images = f"{await a_product(http, shop, key)}/images"
        await http.post(images, content=a_phone_photo() + bytes(17_000_000), headers=key)
        qris = f"{base}/payment-methods/qris-image"
        await http.put(qris, content=a_phone_photo("PNG"), headers=key)
        await http.post(chat, json=as_file(a_phone_photo("WEBP")), headers=key)
        damaged = await http.post(chat, json=as_file(a_phone_photo()[:400]), headers=key)

    assert "damaged" in is_problem(damaged, 422, "bad_file")["detail"]
    assert [is_clean_photo(file.read_bytes()) for file in tmp_path.rglob("*.*")] == [True] * 3
    names = "SELECT max(media->>'filename') FROM sends WHERE tenant_id = $1"
    assert await gateway_db.fetchval(names, shop.id) == "foto.jpg"


async def test_an_earlier_releases_photo_is_served_without_its_position(gateway_db, shop, tmp_path):
    conversation = await rows.a_conversation(gateway_db, shop.id, shop.channel_id)
    await rows.an_inbound(gateway_db, conversation)
    await rows.a_send(gateway_db, conversation)
    key = await a_key(gateway_db, shop)
    chat = conversation.id
    received = await gateway_db.fetchval("SELECT id FROM messages WHERE conversation_id = $1", chat)
    sent = await gateway_db.fetchval("SELECT id FROM sends WHERE conversation_id = $1", chat)
    public, ours, theirs = (
        f"{shop.id}/{name}.jpg" for name in ("old", f"chats/{new_id()}", f"chats/{received}")
    )
    for path in (public, ours, theirs):
        await MediaFolder(tmp_path).put(path, a_phone_photo())
    await gateway_db.execute(
        "UPDATE sends SET media = jsonb_build_object('path', $2::text) WHERE id = $1", sent, ours
    )
    await gateway_db.execute(
        "UPDATE messages SET content = jsonb_build_object('file',"
        " jsonb_build_object('path', $2::text)) WHERE id = $1",
        received,
        theirs,
    )
    messages = f"/v1/crm/tenants/{shop.slug}/conversations/{chat}/messages"

    async with running(settings_for(gateway_db, media_dir=tmp_path)) as http:
        for url in (f"/media/{public}", f"/media/{public}", f"{messages}/{sent}/file"):
            assert is_clean_photo((await http.get(url, headers=key)).content)
        as_received = await http.get(f"{messages}/{received}/file", headers=key)

    assert as_received.content == a_phone_photo()
