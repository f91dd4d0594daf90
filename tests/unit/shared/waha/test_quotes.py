"""Ads, Statuses and quoted images, as each engine delivers them."""

import pytest

from commerce_agent.domain.services.text.message_text import text_for_agent
from shared.waha.contents import read_content
from shared.waha.parsing import parse_event
from tests.support.commerce.own_number.posts import GROUP, STATUS, quoting
from tests.support.fakes.waha_webhooks import Webhooks

THUMBNAIL = "/9j/4AAQ"
AD = {"title": "Gamis [promo]", "body": "Crinkle", "thumbnail": THUMBNAIL}
URL = "https://scontent.xx.fbcdn.net/ad.jpg"


def protobuf(context, key="message"):
    return {key: {"extendedTextMessage": {"contextInfo": context}}}


@pytest.mark.parametrize(
    "data",
    [
        protobuf({"externalAdReply": AD | {"thumbnailUrl": URL}}),
        protobuf({"externalAdReply": AD | {"thumbnailURL": URL}}, "Message"),
        {
            "type": "chat",
            "ctwaContext": AD | {"body": None, "description": "Crinkle", "thumbnailUrl": URL},
        },
    ],
    ids=["NOWEB", "GOWS", "WEBJS"],
)
def test_an_ad_is_read_even_without_words(data):
    kind, body, content = read_content({"body": "", "_data": data})

    assert content["referral"] == {"headline": "Gamis [promo]", "body": "Crinkle"}
    assert content["quoted_media"] == {"url": URL, "thumbnail": THUMBNAIL}
    assert (
        text_for_agent(kind, body, content)
        == "[in reply to: (the shop's ad) Gamis (promo) - Crinkle]\n"
    )


def test_an_ad_that_whatsapp_withholds_is_still_an_ad():
    data = protobuf({"entryPointConversionSource": "ctwa_ad"})

    assert (
        text_for_agent(*read_content({"body": "info", "_data": data}))
        == "[in reply to: (the shop's ad)]\ninfo"
    )


@pytest.mark.parametrize(
    ("data", "quoted"),
    [
        (
            protobuf({"remoteJid": "status@broadcast"}),
            {"imageMessage": {"jpegThumbnail": THUMBNAIL}},
        ),
        (
            protobuf({"remoteJID": "status@broadcast"}, "Message"),
            {"imageMessage": {"JPEGThumbnail": THUMBNAIL}},
        ),
        (
            {"type": "chat", "quotedRemoteJid": "status@broadcast"},
            {"type": "image", "body": THUMBNAIL},
        ),
    ],
    ids=["NOWEB", "GOWS", "WEBJS"],
)
def test_a_status_without_a_caption_has_its_image(data, quoted):
    reply_to = {"id": "ST01", "body": quoted.get("body"), "_data": quoted}
    kind, body, content = read_content({"body": "ada?", "replyTo": reply_to, "_data": data})

    assert content["quoted_media"] == {"thumbnail": THUMBNAIL}
    assert (
        text_for_agent(kind, body, content) == "[in reply to: (the shop's Status, picture)]\nada?"
    )


def test_a_quoted_view_once_photo_is_not_fetched():
    quoted = {"viewOnceMessageV2": {"message": {"imageMessage": {"jpegThumbnail": THUMBNAIL}}}}

    _, _, content = read_content({"body": "ini", "replyTo": {"id": "V1", "_data": quoted}})

    assert content == {"quoted": {"id": "V1", "text": None}}


@pytest.mark.parametrize(
    ("author", "source", "own_lid", "is_own"),
    [
        ("77000000001@lid", GROUP, "77000000001@lid", True),
        ("77000000002@lid", GROUP, "77000000001@lid", False),
        ("77000000002@lid", STATUS, "77000000001@lid", False),
        ("77000000001@lid", STATUS, None, True),
        ("77000000001@lid", GROUP, None, False),
        ("55000000001@lid", STATUS, None, False),
    ],
)
def test_the_author_of_a_post_may_be_named_by_a_lid(author, source, own_lid, is_own):
    quote = quoting("puding 8rb", author=author, source=source)
    webhook = Webhooks(engine="GOWS", me_lid=own_lid).message(
        "mau", chat="55000000001@lid", **quote
    )

    assert parse_event(webhook.body).content["quoted"]["own_post"] is is_own
