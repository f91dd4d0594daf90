"""Stored pictures leave as JPEG."""

from base64 import b64decode, b64encode
from io import BytesIO

import pytest
from PIL import Image

from tests.support import rows
from tests.support.fakes.waha_webhooks import CUSTOMER
from tests.support.images import a_phone_photo, is_clean_photo
from tests.support.messenger import SenderEnv


async def _sent_file(sender_env: SenderEnv, path: str):
    await rows.a_send(
        sender_env.db, sender_env.conversation, body="", media={"type": "image", "path": path}
    )
    await sender_env.work()
    (sent,) = sender_env.waha.sent[CUSTOMER]
    return sent.json["file"]


@pytest.mark.parametrize("ending", ["png", "webp", "gif"])
async def test_a_picture_is_converted_on_a_white_background(
    sender_env: SenderEnv, tmp_path, ending
) -> None:
    Image.new("RGBA", (40, 30), (0, 0, 0, 0)).save(tmp_path / f"kopi.{ending}")

    file = await _sent_file(sender_env, f"kopi.{ending}")

    assert (file["mimetype"], file["filename"]) == ("image/jpeg", "kopi.jpg")
    with Image.open(BytesIO(b64decode(file["data"]))) as picture:
        assert (picture.format, picture.size) == ("JPEG", (40, 30))
        assert picture.getpixel((5, 5)) == (255, 255, 255)


@pytest.mark.parametrize("source", ["path", "data"])
async def test_an_earlier_releases_photo_is_sent_without_its_position(
    sender_env: SenderEnv, tmp_path, source
) -> None:
    (tmp_path / "kopi.jpg").write_bytes(a_phone_photo())
    value = {"path": "kopi.jpg", "data": b64encode(a_phone_photo()).decode()}[source]
    media = {"type": "image", source: value}
    await rows.a_send(sender_env.db, sender_env.conversation, body="", media=media)

    await sender_env.work()

    (sent,) = sender_env.waha.sent[CUSTOMER]
    assert is_clean_photo(b64decode(sent.json["file"]["data"]))


async def test_a_damaged_picture_is_not_sent(sender_env: SenderEnv, tmp_path) -> None:
    (tmp_path / "kopi.jpg").write_bytes(a_phone_photo()[:400])
    media = {"type": "image", "path": "kopi.jpg"}
    await rows.a_send(sender_env.db, sender_env.conversation, body="", media=media)

    await sender_env.work()

    assert not sender_env.waha.sent.get(CUSTOMER)
    assert await sender_env.db.fetchval("SELECT state FROM sends") == "failed"
