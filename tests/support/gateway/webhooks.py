"""Webhook requests, and what they leave in the inbox table."""

import asyncpg

from shared.security.signatures import hmac_sha512
from tests.support.gateway.app import Shop
from tests.support.servers.postgres import TestDatabase


async def stored(database: TestDatabase, shop: Shop) -> list[asyncpg.Record]:
    return await database.fetch("SELECT * FROM inbox_events WHERE tenant_id = $1", shop.id)


async def work(database: TestDatabase, shop: Shop) -> list[asyncpg.Record]:
    return await database.fetch("SELECT * FROM queue_messages WHERE tenant_id = $1", shop.id)


FORGED = {
    "no signature": lambda shop, body: {},
    "empty": lambda shop, body: {"x-webhook-hmac": ""},
    "not hexadecimal": lambda shop, body: {"x-webhook-hmac": "z" * 128},
    "another secret": lambda shop, body: {"x-webhook-hmac": hmac_sha512("lain", body)},
    "empty secret": lambda shop, body: {"x-webhook-hmac": hmac_sha512("", body)},
    "one bit off": lambda shop, body: {
        "x-webhook-hmac": f"{int(hmac_sha512(shop.secret, body)[0], 16) ^ 1:x}"
        + hmac_sha512(shop.secret, body)[1:]
    },
    "prefix": lambda shop, body: {"x-webhook-hmac": hmac_sha512(shop.secret, body)[:64]},
    "of another body": lambda shop, body: {"x-webhook-hmac": hmac_sha512(shop.secret, body + b" ")},
    "other characters": lambda shop, body: {"x-webhook-hmac": "ÿ" * 128},
    "too long": lambda shop, body: {
        "x-webhook-hmac": hmac_sha512(shop.secret, body) + "0" * 100_000
    },
}

HOSTILE = {
    "empty": b"",
    "one byte": b"{",
    "NUL": b'{"a":"\\u0000"}\x00',
    "lone surrogate": b'{"a":"\\ud800"}',
    "not UTF-8": b"\xff\xfe\x00h",
    "deep nesting": b"[" * 200_000,
    "duplicate keys": b'{"event":"a","event":"b"}',
    "NaN": b'{"a":NaN,"b":1e999}',
    "huge number": b'{"a":' + b"9" * 5000 + b"}",
    "gzip": b"\x1f\x8b\x08\x00\x00\x00\x00\x00",
    "long array": b"[" + b"1," * 100_000 + b"1]",
    "script": b"<script>alert(1)</script>",
}
