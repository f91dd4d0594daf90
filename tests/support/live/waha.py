"""The clients of the WAHA checks, and a fake phone on which the operator's steps were done."""

from datetime import timedelta

import pytest

from shared.security.outbound import open_client
from shared.waha.client import WahaClient
from tests.support.fakes.waha_webhooks import CUSTOMER, Webhooks, file

PERSONAL = "Ibu Rahasia"
"""Every name and text on the fake phone."""
LIST = "1700000000@broadcast"
_HIDDEN = "99000000000001@lid"


@pytest.fixture
async def http(account):
    headers = {"x-api-key": account.key}
    timeout = timedelta(seconds=30)
    async with open_client(
        account.hosts, timeout=timeout, base_url=account.url, headers=headers
    ) as client:
        yield client


@pytest.fixture
def client(http, account):
    return WahaClient(http, account.session)


def use_phone(waha):
    session = waha.sessions["default"]
    session.me_lid = "99000000000002@lid"
    session.config = {"ignore": {"groups": True, "status": True}}
    session.contacts[CUSTOMER] = {"name": PERSONAL}
    waha.lids |= {_HIDDEN: CUSTOMER, session.me_lid: session.me}

    def write(chat, **options):
        payload = Webhooks(engine="GOWS").payload(PERSONAL, chat=chat, **options)
        waha.remember(chat, payload)
        return payload

    for chat in (session.me_lid, "120363000000000001@g.us", "status@broadcast"):
        write(chat, from_me=True)
    for name, mimetype in (("photo.jpg", "image/jpeg"), ("voice.oga", "audio/ogg; codecs=opus")):
        waha.files[f"/api/files/default/{name}"] = (PERSONAL.encode(), mimetype)
        write(_HIDDEN, from_me=True, media=file(mimetype, name=name))
    write(LIST, from_me=True)["_data"]["Info"]["BroadcastRecipients"] = [{"LID": _HIDDEN, "PN": ""}]

    reply = write(_HIDDEN, reply_to="STATUS")
    reply["replyTo"] |= {"body": PERSONAL, "hasMedia": True, "media": file()}
    context = {"remoteJID": "status@broadcast", "quotedMessage": {"imageMessage": {}}}
    reply["_data"]["Message"] = {"extendedTextMessage": {"text": PERSONAL, "contextInfo": context}}

    location = {"liveLocationMessage": {"degreesLatitude": -6.2}}
    write(_HIDDEN, native_id="LOCATION")["_data"]["Message"] = location
    write(_HIDDEN, reply_to="LOCATION")["replyTo"]["_data"] = location
