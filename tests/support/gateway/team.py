"""Invitations, password links and push subscriptions."""

import os
import re
from base64 import urlsafe_b64encode
from dataclasses import dataclass, field
from uuid import uuid4

import http_ece
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from shared.kernel.json_codec import decode_json
from tests.support.gateway.app import a_member

AGENT_SCOPES = [
    *("members:write", "tenant:read", "channels:read", "products:read", "stock:write"),
    *("customers:write", "orders:write", "conversations:write", "tickets:write", "desk:read"),
    "knowledge:read",
]


def push_keys(key=None, auth=bytes(16)):
    key = key or ec.generate_private_key(ec.SECP256R1())
    public = key.public_key().public_bytes(Encoding.X962, PublicFormat.UncompressedPoint)
    keys = {"p256dh": public, "auth": auth}
    return {name: urlsafe_b64encode(raw).decode().rstrip("=") for name, raw in keys.items()}


@dataclass
class Browser:
    """A member's browser, which holds the keys of its push subscription."""

    platform: object
    id: object
    headers: dict
    url: str
    path: str = field(default_factory=lambda: f"/push/{uuid4()}")
    key: ec.EllipticCurvePrivateKey = field(
        default_factory=lambda: ec.generate_private_key(ec.SECP256R1())
    )
    auth: bytes = field(default_factory=lambda: os.urandom(16))

    @property
    def subscription(self):
        endpoint = f"http://127.0.0.1:{self.platform.push.port}{self.path}"
        return {
            "endpoint": endpoint,
            "expirationTime": None,
            "keys": push_keys(self.key, self.auth),
        }

    @property
    def requests(self):
        return [got for got in self.platform.push.got if got.path == self.path]

    @property
    def alerts(self):
        return [
            decode_json(http_ece.decrypt(got.body, private_key=self.key, auth_secret=self.auth))
            for got in self.requests
        ]

    @property
    def titles(self):
        return [alert["title"] for alert in self.alerts]

    async def call(self, method, path="", body=None):
        return await self.platform.http.request(
            method, self.url + path, json=body, headers=self.headers
        )


async def a_browser(platform, shop, role="agent", **member):
    url = f"/v1/crm/tenants/{shop.slug}/me/alerts"
    browser = Browser(platform, *await a_member(platform.db, shop, role, **member), url)
    answer = await browser.call("POST", "/devices", browser.subscription)
    assert answer.status_code == 201, answer.text
    return browser


PASSWORD = "kata sandi baru"


def base(shop):
    return f"/v1/crm/tenants/{shop.slug}"


async def invite(platform, shop, by, **fields):
    body = {"email": f"eka@{shop.slug}.example", "name": "Eka"} | fields
    return await platform.http.post(f"{base(shop)}/invitations", json=body, headers=by)


async def redeem(platform, url, password=PASSWORD):
    body = {"token": url.rpartition("/")[2], "password": password}
    return await platform.http.post("/v1/password-links/redeem", json=body)


async def sign_in(platform, shop, email, password=PASSWORD):
    body = {"email": email, "password": password, "tenant": shop.slug}
    return await platform.http.post("/v1/sessions", json=body)


async def links_in_mail(platform, email):
    assert await platform.work() == []
    mails = [mail for mail in platform.mailbox.messages if mail["To"] == email]
    return [re.search(r"http\S+", mail.get_content())[0] for mail in mails]
