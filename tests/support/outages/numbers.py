"""The shop's number as customers reach it, through WAHA or through the Cloud API."""

import time
from urllib.parse import urlsplit
from uuid import uuid4

from tests.support.commerce.cloud_shop import CREDENTIALS
from tests.support.fakes import meta_webhooks
from tests.support.fakes.waha_webhooks import Webhooks, file
from tests.support.outages.wire import Failure

_SESSION = "toko"


class WahaNumber:
    """While WAHA is down or logged out, messages reach only the phone."""

    def __init__(self, shop):
        self._shop = shop
        self._waha = shop.world.waha
        self._wire = shop.world.wires["waha"]
        self._on_phone = []

    async def connect(self):
        server = {"base_url": self._waha.url, "api_key": self._waha.api_key}
        body = {"kind": "waha", "name": "Utama", "session": _SESSION} | server
        channel = await self._shop.call("POST", "/channels", body)
        self._url = channel["webhook_url"]
        self._hooks = Webhooks(engine="GOWS", session=_SESSION, secret=channel["webhook_secret"])
        await self._post(self._hooks.session_status("WORKING"))

    async def receive(self, phone, text=None, data=None, mimetype=None):
        """Take a customer's message, and return its id."""
        media = None
        if data:
            media = file(mimetype, name=uuid4().hex, session=_SESSION, host=self._waha.url)
            self._waha.files[urlsplit(media["url"]).path] = (data, mimetype)

        message = self._hooks.message(text, chat=f"{phone}@c.us", media=media)
        if self._wire.failure in (None, Failure.KEY_REJECTED):
            self._waha.remember(f"{phone}@c.us", message.json["payload"])
            await self._post(message)
        else:
            self._on_phone.append(message.json["payload"])
        return message.native_id

    def sent_to(self, phone):
        return [text or "" for text in self._waha.texts(f"{phone}@c.us")]

    async def log_out(self):
        session = self._waha.sessions[_SESSION]
        session.status = "SCAN_QR_CODE"
        session.linked = False
        self._wire.failed_at.append(time.time())
        await self._post(self._hooks.session_status(session.status))

    async def reconnect(self, *, history_seconds):
        """Report the session as working. What the phone got follows in two batches."""
        if self._on_phone:
            batches = (self._on_phone[::2], self._on_phone[1::2])
            self._waha.sessions[_SESSION].link(*batches, every=history_seconds)
            await self._post(self._hooks.session_status("WORKING"))

    async def _post(self, webhook):
        await self._shop.notify(self._url, webhook.headers, webhook.body)


class CloudNumber:
    """Meta's webhooks go on while its API fails."""

    def __init__(self, shop):
        self._shop = shop
        self._meta = shop.world.meta

    async def connect(self):
        body = {"kind": "whatsapp_cloud", "name": "Resmi", "base_url": self._meta.url}
        channel = await self._shop.call("POST", "/channels", body | CREDENTIALS)
        self._url = channel["webhook_url"]

    async def receive(self, phone, text=None, data=None, mimetype=None):
        message = meta_webhooks.text(text, sender=phone)
        if data:
            kind = mimetype.partition("/")[0]
            media = {"id": self._meta.add_media(data, mimetype), "mime_type": mimetype}
            message = meta_webhooks.message(kind, media | {"voice": kind == "audio"}, sender=phone)

        body = meta_webhooks.body(meta_webhooks.change(messages=[message]))
        await self._shop.notify(self._url, meta_webhooks.signed(body), body)
        return message["id"]

    def sent_to(self, phone):
        return [sent.text or "" for sent in self._meta.sent if sent.to.lstrip("+") == phone]
