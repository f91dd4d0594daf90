"""Through the API, a shop can set and read only its own files, in formats that can be sent."""

from base64 import b64encode
from types import SimpleNamespace

import pytest
import pytest_asyncio

from shared.media.folder import MediaFolder
from tests.support import rows
from tests.support.gateway.app import JPEG, a_key, is_problem, running, settings_for

VARIANT = {"sku": "K-1", "price": {"amount": 89_000, "currency": "IDR"}}
MP4 = b"\0\0\0\x18ftypisom" + b"stsd\0\0\0\0\0\0\0\1\0\0\0\x56"


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def gateway(gateway_db, tmp_path_factory):
    folder = tmp_path_factory.mktemp("media")
    async with running(settings_for(gateway_db, media_dir=folder)) as http:
        yield http, MediaFolder(folder)


@pytest_asyncio.fixture(loop_scope="session")
async def toko(gateway, gateway_db):
    http, store = gateway
    shop, other = [SimpleNamespace(id=await rows.a_tenant(gateway_db)) for _ in range(2)]
    key = await a_key(gateway_db, shop)
    own = f"{shop.id}/a.jpg"
    foreign = [f"{other.id}/chats/a.jpg", f"{other.id}/a.jpg", f"{shop.id}/../{other.id}/a.jpg"]
    chat_file = f"{shop.id}/chats/a.jpg"
    for path in (own, chat_file, *foreign):
        await store.put(path, JPEG)

    async def call(method, path, **arguments):
        headers = key | arguments.pop("headers", {})
        url = f"/v1/crm/tenants/{shop.id}{path}"
        return await http.request(method, url, headers=headers, **arguments)

    channel = await rows.a_channel(gateway_db, shop.id, session="toko")
    chat = await rows.a_conversation(gateway_db, shop.id, channel)
    product = await call("POST", "/products", json={"name": "Kaos", "variants": [VARIANT]})
    return SimpleNamespace(
        id=shop.id,
        call=call,
        own=own,
        foreign=foreign,
        unusable=[*foreign, chat_file],
        chat=chat,
        product=product.json()["id"],
    )


async def test_only_the_shops_own_and_the_demos_images_can_be_set(toko):
    product = f"/products/{toko.product}"
    reply = {"shortcut": "/ukuran", "content": "Tabel ukuran"}
    made = await toko.call("POST", "/quick-replies", json=reply | {"image": toko.own})
    stored_reply = f"/quick-replies/{made.json()['id']}"

    for path in (*toko.unusable, "rok.jpg"):
        new = {"name": "Rok", "variants": [VARIANT | {"sku": "R-1"}], "images": [path]}
        for method, url, body, code in (
            ("POST", "/products", new, "bad_product"),
            ("PATCH", product, {"images": [toko.own, path]}, "bad_product"),
            ("POST", "/quick-replies", reply | {"shortcut": "/b", "image": path}, "bad_text"),
            ("PATCH", stored_reply, {"image": path}, "bad_text"),
        ):
            is_problem(await toko.call(method, url, json=body), 422, code)

    assert (await toko.call("GET", product)).json()["images"] == []
    assert (await toko.call("GET", stored_reply)).json()["image"] == toko.own
    usable = [toko.own, "demo/kaos.jpg"]
    assert (await toko.call("PATCH", product, json={"images": usable})).json()["images"] == usable


async def test_an_import_takes_the_row_without_an_image_that_is_not_the_shops(toko):
    paths = [toko.own, *toko.unusable]
    sheet = "sku,name,price,images\n" + "".join(
        f"S{number},Rok {number},50000,{path}\n" for number, path in enumerate(paths)
    )

    report = await toko.call(
        "POST", "/products/import", content=sheet, headers={"content-type": "text/csv"}
    )

    assert report.json()["created"] == len(paths)
    warnings = {each["code"]: each["count"] for each in report.json()["warnings"]}
    assert warnings["pictures_not_imported"] == len(toko.unusable)
    products = (await toko.call("GET", "/products")).json()["data"]
    assert [path for each in products for path in each["images"]] == [toko.own]


async def test_stored_paths_of_others_are_not_sent_and_block_no_edit(toko, gateway_db):
    stored = [*toko.unusable, toko.own]
    await gateway_db.execute(
        "UPDATE products SET images = to_jsonb($2::text[]) WHERE id = $1", toko.product, stored
    )
    await toko.call("POST", "/quick-replies", json={"shortcut": "/a", "content": "Halo"})
    await gateway_db.execute(
        "UPDATE quick_replies SET image = $2 WHERE tenant_id = $1", toko.id, toko.unusable[-1]
    )
    chat = f"/conversations/{toko.chat.id}"

    await toko.call("POST", f"{chat}/send-product", json={"product_id": toko.product})
    await toko.call("POST", f"{chat}/messages", json={"text": "/a"})

    sends = await gateway_db.fetch(
        "SELECT media->>'path' FROM sends WHERE tenant_id = $1 ORDER BY 1", toko.id
    )
    assert [row[0] for row in sends] == [toko.own, None]
    edited = await toko.call("PATCH", f"/products/{toko.product}", json={"images": stored[1:]})
    assert edited.json()["images"] == stored[1:]


async def test_a_stored_message_does_not_serve_another_shops_file(toko, gateway_db):
    for path in (toko.own, *toko.foreign):
        send = await rows.a_send(gateway_db, toko.chat, media={"type": "image", "path": path})
        file = await toko.call("GET", f"/conversations/{toko.chat.id}/messages/{send}/file")
        assert file.status_code == (200 if path == toko.own else 404)


@pytest.mark.parametrize(
    ("data", "waha", "cloud"),
    [
        (b"\0\0\0\x18ftypheic", 422, 422),
        (MP4 + b"hvc1", 202, 422),
        (MP4 + b"avc1", 202, 202),
        (b"OggS\0\x02\x01vorbis", 202, 422),
        (b"OggS\0\x02OpusHead", 202, 202),
    ],
    ids=["heic", "hevc", "h264", "vorbis", "opus"],
)
async def test_a_format_that_the_number_cannot_send_is_rejected_at_once(
    toko, gateway_db, data, waha, cloud
):
    number = await rows.a_cloud_channel(gateway_db, toko.id, session=str(toko.id.int)[-15:])
    official = await rows.a_conversation(gateway_db, toko.id, number, address="6281200000009@c.us")
    await rows.an_inbound(gateway_db, official)
    body = {"file": {"data": b64encode(data).decode()}}

    for chat, status in ((toko.chat, waha), (official, cloud)):
        response = await toko.call("POST", f"/conversations/{chat.id}/messages", json=body)

        assert response.status_code == status, response.text
        queued = "SELECT count(*) FROM sends WHERE conversation_id = $1"
        assert await gateway_db.fetchval(queued, chat.id) == (status == 202)
        if status == 422:
            is_problem(response, 422, "format_not_supported")
