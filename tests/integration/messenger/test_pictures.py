"""Stored pictures leave as JPEG."""

from base64 import b64decode
from io import BytesIO

import pytest
from PIL import Image

from tests.support import rows
from tests.support.fakes.waha_webhooks import CUSTOMER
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


async def test_a_picture_that_cannot_be_converted_is_sent_as_it_is(
    sender_env: SenderEnv, tmp_path
) -> None:
    (tmp_path / "kopi.png").write_bytes(b"\x89PNG\r\n\x1a\ndamaged")

    file = await _sent_file(sender_env, "kopi.png")

    assert file == {"mimetype": "image/png", "url": "http://127.0.0.1:8000/media/kopi.png"}
