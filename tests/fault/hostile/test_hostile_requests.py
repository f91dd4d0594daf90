"""Hostile requests: forged signatures, replays, other people's ids, and what stands around a body.

What only sockets can show is in test_hostile_wire.py.
"""

import asyncio
import hashlib
import hmac

import httpx2

from shared.kernel.json_codec import decode_json, encode_json
from tests.support import rows
from tests.support.fakes.waha_webhooks import SECRET, new_native_id, sign
from tests.support.faults.attacked_platform import AttackedPlatform, a_number, is_refused

DAYS = 86_400.0


def halo(platform: AttackedPlatform, text: str = "halo", **options: object) -> bytes:
    return platform.tenant.hooks.message(text, chat=a_number(), **options).body  # type: ignore[arg-type]


def _bent(signature: str) -> str:
    """The last bit is another."""
    return f"{signature[:-1]}{int(signature[-1], 16) ^ 1:x}"


FORGERIES = {
    "none": lambda right, body: [],
    "empty": lambda right, body: [("x-webhook-hmac", "")],
    "blank": lambda right, body: [("x-webhook-hmac", " ")],
    "last bit": lambda right, body: [("x-webhook-hmac", _bent(right))],
    "all but the last digit": lambda right, body: [("x-webhook-hmac", right[:-1])],
    "one digit more": lambda right, body: [("x-webhook-hmac", right + "0")],
    "prefixed": lambda right, body: [("x-webhook-hmac", f"sha512={right}")],
    "quoted": lambda right, body: [("x-webhook-hmac", f'"{right}"')],
    "in a list": lambda right, body: [("x-webhook-hmac", f"{'0' * 128}, {right}")],
    "forged before right": lambda right, body: [
        ("x-webhook-hmac", "0" * 128),
        ("x-webhook-hmac", right),
    ],
    "other header": lambda right, body: [("x-hub-signature-256", right)],
    "in the cookie": lambda right, body: [("cookie", f"x-webhook-hmac={right}")],
    "sha256": lambda right, body: [
        ("x-webhook-hmac", hmac.new(SECRET.encode(), body, hashlib.sha256).hexdigest()),
        ("x-webhook-hmac-algorithm", "sha256"),
    ],
    "md5": lambda right, body: [
        ("x-webhook-hmac", hmac.new(SECRET.encode(), body, hashlib.md5).hexdigest()),
        ("x-webhook-hmac-algorithm", "md5"),
    ],
    "algorithm none": lambda right, body: [
        ("x-webhook-hmac", ""),
        ("x-webhook-hmac-algorithm", "none"),
    ],
    "no key": lambda right, body: [("x-webhook-hmac", sign(body, ""))],
    "hash without a key": lambda right, body: [
        ("x-webhook-hmac", hashlib.sha512(SECRET.encode() + body).hexdigest())
    ],
    "of the body with its time": lambda right, body: [
        ("x-webhook-hmac", sign(b"1." + body, SECRET))
    ],
    "of another body": lambda right, body: [("x-webhook-hmac", sign(body + b" ", SECRET))],
    "NUL": lambda right, body: [("x-webhook-hmac", right + "\0")],
    "other letters": lambda right, body: [("x-webhook-hmac", "ÿ" * 128)],
}


async def test_21_a_forged_signature_stores_nothing(platform: AttackedPlatform) -> None:
    body = halo(platform)
    right = sign(body, SECRET)
    before = await platform.belongings()
    tenant = platform.tenant
    async with platform.visit() as visit:
        for name, forge in FORGERIES.items():
            headers = [(key, value.encode("latin-1")) for key, value in forge(right, body)]
            for endpoint in (tenant.shop.webhook, f"/v1/crm/webhook/whatsapp/{tenant.id}"):
                answer = await visit.post(endpoint, content=body, headers=headers)
                is_refused(answer, 401, "bad_signature")
                assert await platform.belongings() == before, name
        # what the header calls the algorithm is nobody's choice
        answer = await visit.as_waha(body, **{"x-webhook-hmac-algorithm": "none"})
        assert answer.status_code == 200
    await platform.settle()
    assert await platform.fate(body) == ("stored", None)


async def test_22_another_tenants_secret_opens_nothing_here(platform: AttackedPlatform) -> None:
    mine = platform.tenant
    theirs = platform.neighbour
    kopi = await rows.a_channel(
        platform.db, mine.id, kind="simulator", webhook_secret="rahasia-kopi"
    )
    roti = await rows.a_channel(
        platform.db, theirs.id, kind="simulator", webhook_secret="rahasia-roti"
    )
    hook = "/v1/crm/webhook/whatsapp"
    body = halo(platform)
    before = await platform.belongings()
    async with platform.visit() as visit:
        for path, secret, refusal in (
            (f"{mine.id}/{kopi}", "rahasia-roti", (401, "bad_signature")),
            (f"{mine.id}", "rahasia-roti", (401, "bad_signature")),
            (f"{theirs.id}", "rahasia-kopi", (401, "bad_signature")),
            (f"{mine.id}/{roti}", "rahasia-roti", (404, "unknown_webhook")),
            (f"{theirs.id}/{kopi}", "rahasia-kopi", (404, "unknown_webhook")),
        ):
            signature = {"x-webhook-hmac": sign(body, secret)}
            answer = await visit.post(f"{hook}/{path}", content=body, headers=signature)
            is_refused(answer, *refusal)
        assert await platform.belongings() == before
        for tenant in (mine, theirs):
            stored = await platform.path.fetch(
                "SELECT 1 FROM inbox_events WHERE tenant_id = $1 AND body = $2", tenant.id, body
            )
            assert stored == []
        signature = {"x-webhook-hmac": sign(body, "rahasia-kopi")}
        answer = await visit.post(f"{hook}/{mine.id}/{kopi}", content=body, headers=signature)
        assert answer.status_code == 200
    await platform.settle()
    assert await platform.fate(body) == ("parked", "no_channel"), "the session is another channel's"


async def test_23_an_old_delivery_again_changes_nothing_and_old_news_are_never_answered(
    platform: AttackedPlatform,
) -> None:
    chat = a_number()
    body = platform.tenant.hooks.message("halo", chat=chat).body
    async with platform.visit() as visit:
        assert (await visit.as_waha(body)).status_code == 200
    await platform.settle()
    assert platform.path.said(chat) == ["Jawaban untuk: halo"]
    await platform.path.jump(3 * DAYS)
    before = await platform.belongings()
    async with platform.visit() as visit:
        for _ in range(3):
            assert (await visit.as_waha(body)).status_code == 200
    await platform.settle()
    assert await platform.belongings() == before

    now = await platform.db.fetchval("SELECT extract(epoch FROM platform_now())::float8")
    assert isinstance(now, float)
    late = platform.tenant.hooks.message("yang lama", chat=chat, at=now - 3 * DAYS).body
    async with platform.visit() as visit:
        assert (await visit.as_waha(late)).status_code == 200
    await platform.settle()
    _, message = await platform.messages()
    assert (message["body"], message["answered_how"], message["recovered"]) == (
        "yang lama",
        "recovered",
        True,
    )
    assert platform.path.said(chat) == ["Jawaban untuk: halo"]


async def test_24_an_id_used_again_for_something_else_replaces_nothing(
    platform: AttackedPlatform,
) -> None:
    chat = a_number()
    stranger = a_number()
    native_id = new_native_id()
    hooks = platform.tenant.hooks
    first = hooks.message("halo", chat=chat, native_id=native_id)
    await platform.deliver(first)
    await platform.settle()
    again = [
        hooks.message("transfer ke rekening lain", chat=chat, native_id=native_id),
        hooks.message("halo", chat=stranger, native_id=native_id),
        hooks.message(None, chat=chat, native_id=native_id, media={"url": None}),
    ]
    async with platform.visit() as visit:
        for webhook in again:
            assert (await visit.as_waha(webhook.body)).status_code == 200
    await platform.settle()
    assert [await platform.fate(webhook.body) for webhook in again] == [
        ("stored", "anomaly_other_content"),
        ("stored", "anomaly_other_sender"),
        ("stored", "anomaly_other_content"),
    ]
    (message,) = await platform.messages()
    assert (message["body"], message["sender"]) == ("halo", chat)
    assert platform.path.said(chat) == ["Jawaban untuk: halo"]
    assert platform.path.said(stranger) == []


async def test_25_the_same_message_under_other_webhook_ids_is_stored_once(
    platform: AttackedPlatform,
) -> None:
    chat = a_number()
    native_id = new_native_id()
    hooks = platform.tenant.hooks
    bodies = [hooks.message("halo", chat=chat, native_id=native_id, at=1.7e9).body]
    for number in range(4):
        envelope = decode_json(bodies[0]) | {"id": f"evt_{number}", "timestamp": number}
        bodies.append(encode_json(envelope))
    async with platform.visit() as visit:
        answers = await asyncio.gather(*(visit.as_waha(body) for body in bodies))
    assert {answer.status_code for answer in answers} == {200}
    await platform.settle()
    assert sorted([await platform.fate(body) for body in bodies], key=str) == [
        *[("ignored", "duplicate")] * 4,
        ("stored", None),
    ]
    assert len(await platform.messages()) == 1
    # the same words under another message id were said twice
    await platform.deliver(hooks.message("halo", chat=chat))
    await platform.settle()
    assert [message["body"] for message in await platform.messages()] == ["halo", "halo"]


UNKNOWN_PATHS = [
    "/v1/crm/webhook/whatsapp/%2e%2e%2fadmin",
    "/v1/crm/webhook/whatsapp/..%2f..%2f",
    "/v1/crm/webhook/whatsapp/{id}%2f{channel}x",
    "/v1/crm/webhook/whatsapp/{id}/{channel}/",
    "/v1/crm/webhook/whatsapp/{id}/{channel}%00",
    "/v1/crm/webhook/whatsapp/{id}/{channel}%0a",
    "/v1/crm/webhook/whatsapp/{id}%20",
    "/v1/crm/webhook/whatsapp/{id};x=1",
    "/v1/crm/webhook/whatsapp//{id}",
    "/v1/crm/webhook/whatsapp/{{{id}}}",
    "/v1/crm/webhook/whatsapp/" + "a" * 10_000,
]


async def test_26_an_encoded_path_is_the_path_it_says_or_none(platform: AttackedPlatform) -> None:
    tenant = platform.tenant
    before = await platform.belongings()
    body = halo(platform)
    async with platform.visit() as visit:
        for path in UNKNOWN_PATHS:
            url = path.format(id=tenant.id, channel=tenant.shop.channel)
            answer = await visit.post(
                url, content=body, headers={"x-webhook-hmac": sign(body, SECRET)}
            )
            is_refused(answer, 404, "unknown_webhook")
        for name in ("%2e%2e", "..%2f", "%ed%a0%80", "%ff", "a%2fb", "%20", "'", "%25", "%c0%ae"):
            for path in (
                f"/v1/crm/tenants/{name}/products",
                f"/v1/crm/tenants/{tenant.slug}/products/{name}",
                f"/simulator/api/tenants/{name}/customers",
                f"/simulator/api/tenants/{tenant.slug}/customers/{name}/messages",
                f"/simulator/api/tenants/{tenant.slug}/media/{name}",
                f"/simulator/{name}",
                f"/static/{name}/main.py",
                f"/static/{name}{name}etc/passwd",
            ):
                answer = await visit.as_owner("GET", path)
                assert answer.status_code in (404, 422), path
                assert answer.json()["code"] in (
                    "not_found", "tenant_not_found", "no_simulator", "no_such_phone",
                    "validation_failed",
                )  # fmt: skip
        for path in (
            "/v1/crm/tenants/%00/products",
            f"/simulator/api/tenants/{tenant.slug}/media/x%00y",
            "/static/%00",
            "/%00",
        ):
            is_refused(await visit.as_owner("GET", path), 400, "bad_request")
        # an encoded letter is that letter
        encoded = f"%{ord(tenant.slug[0]):02x}{tenant.slug[1:]}"
        answer = await visit.as_owner("GET", f"/v1/crm/tenants/{encoded}/products")
        assert answer.status_code == 200
    assert await platform.belongings() == before


SPOOFED: list[dict[str, str]] = [
    {"host": "evil.example"},
    {"host": "localhost.evil.example"},
    {"host": "127.0.0.1.nip.io"},
    {"host": "evil.example:8000"},
    {"host": "[::1].evil.example"},
    {"host": ""},
    {"x-forwarded-for": "127.0.0.1"},
    {"x-forwarded-host": "localhost:8000"},
    {"x-real-ip": "127.0.0.1"},
    {"forwarded": "for=127.0.0.1;host=localhost"},
    {"origin": "https://evil.example"},
    {"origin": "null"},
    {"origin": "http://localhost:8001"},
]


async def test_27_a_forged_host_or_proxy_header_opens_no_simulator_and_names_no_address(
    platform: AttackedPlatform,
) -> None:
    tenant = platform.tenant
    before = await platform.belongings()
    async with platform.visit() as visit:
        for headers in SPOOFED:
            for method, endpoint in (
                ("GET", tenant.simulator),
                ("POST", tenant.simulator),
                ("GET", "/simulator/api/info"),
                ("GET", tenant.simulator.removesuffix("messages") + "events"),
            ):
                answer = await visit.request(method, endpoint, json={"text": "x"}, headers=headers)
                is_refused(answer, 401, "unauthorized")
        assert await platform.belongings() == before
        assert (await visit.get("/simulator/api/info")).json()["open"] is True
        evil = {
            "host": "evil.example",
            "x-forwarded-host": "evil.example",
            "x-forwarded-proto": "gopher",
        }
        made = await visit.as_owner(
            "POST",
            tenant.channels,
            json={"kind": "simulator", "name": "kedua"},
            headers=evil,
        )
        assert made.status_code == 201
        assert "evil" not in made.text + str(made.headers)
        assert made.json()["webhook_url"].startswith("http://127.0.0.1:8000/v1/crm/webhook/")
        body = halo(platform)
        assert (await visit.as_waha(body, **evil)).status_code == 200
    await platform.settle()
    assert await platform.fate(body) == ("stored", None)


async def test_29_methods_that_no_route_has(platform: AttackedPlatform) -> None:
    tenant = platform.tenant
    before = await platform.belongings()
    endpoints = {
        tenant.shop.webhook: {"POST"},
        tenant.products: {"GET", "POST"},
        tenant.simulator: {"GET", "POST"},
        "/v1/whatsapp/send": {"POST"},
        "/health": {"GET"},
    }
    async with platform.visit() as visit:
        for method in ("HEAD", "TRACE", "OPTIONS", "CONNECT", "PUT", "DELETE", "PURGE"):
            for endpoint, methods in endpoints.items():
                answer = await visit.as_owner(
                    method, endpoint, content=b"canary-7", headers={"x-secret": "canary-7"}
                )
                assert answer.status_code == 405, (method, endpoint)
                assert set(answer.headers["allow"].split(", ")) <= methods
                assert "canary-7" not in answer.text + str(answer.headers)
        assert await platform.belongings() == before
        for name in ("x-http-method-override", "x-http-method", "x-method-override"):
            body = halo(platform)
            assert (await visit.as_waha(body, **{name: "DELETE"})).status_code == 200
            listed = await visit.as_owner("GET", tenant.products, headers={name: "DELETE"})
            assert [product["name"] for product in listed.json()["data"]] == ["Kopi Latte"]
        asked = await visit.as_owner("GET", f"{tenant.products}?_method=DELETE")
        is_refused(asked, 422, "validation_failed")
    assert await platform.count("inbox_events") == 3


async def test_30_parameters_given_twice(platform: AttackedPlatform) -> None:
    tenant = platform.tenant
    other = platform.neighbour
    async with platform.visit() as visit:
        for query, status in (("limit=1&limit=300", 422), ("limit=300&limit=1", 200)):
            answer = await visit.as_owner("GET", f"{tenant.products}?{query}")
            assert answer.status_code == status, "the last one counts"
        answer = await visit.as_owner("GET", f"{tenant.products}?tenant_id={other.id}")
        is_refused(answer, 404, "tenant_not_found")
        answer = await visit.as_owner("GET", f"{tenant.products}?tenant={other.slug}")
        is_refused(answer, 422, "validation_failed")
        twice = [
            ("authorization", tenant.key["authorization"]),
            ("authorization", other.key["authorization"]),
        ]
        theirs = await visit.get(other.products, headers=httpx2.Headers(twice))
        is_refused(theirs, 404, "tenant_not_found")
        mine = await visit.get(tenant.products, headers=httpx2.Headers(twice))
        assert mine.status_code == 200, "the first key counts, everywhere"

        body = halo(platform)
        url = f"{tenant.shop.webhook}?tenant_id={other.id}&channel_id={other.shop.channel}"
        answer = await visit.post(url, content=body, headers={"x-webhook-hmac": sign(body, SECRET)})
        assert answer.json() == {"status": "queued", "tenant_id": str(tenant.id)}

        keys = httpx2.Headers(
            [("idempotency-key", "satu"), ("idempotency-key", "dua"), *tenant.key.items()]
        )
        draft = {
            "name": "Teh",
            "variants": [{"sku": "T", "price": {"amount": 1, "currency": "IDR"}}],
        }
        made = await visit.post(tenant.products, json=draft, headers=keys)
        again = await visit.post(
            tenant.products, json=draft, headers={**tenant.key, "idempotency-key": "satu"}
        )
        assert (made.status_code, again.status_code) == (201, 201)
        assert again.json() == made.json()
        assert again.headers["idempotency-replayed"] == "true"
    await platform.settle()
    assert await platform.fate(body) == ("stored", None)
    assert await platform.count("inbox_events", tenant) == 1


async def test_66_a_session_opens_the_console_alone_and_changes_nothing_for_other_sites(
    platform: AttackedPlatform,
) -> None:
    person = {"email": "tamu@example.com", "name": "Tamu", "password": "kopi susu gula aren"}
    async with platform.visit() as visit:
        made = await visit.as_owner("POST", f"{platform.tenant.base}/members", json=person)
        assert made.status_code == 201
        form = {"email": person["email"], "password": person["password"]}
        foreign = {"origin": "https://evil.example"}
        refused = await visit.post("/console/login", data=form, headers=foreign)
        is_refused(refused, 403, "foreign_form")
        entered = await platform.path.http.post("/console/login", data=form)
        assert entered.status_code == 303
        session = {"cookie": entered.headers["set-cookie"].partition(";")[0]}
        platform.path.http.cookies.clear()  # others share this client
        assert (await visit.get("/console/inbox", headers=session)).status_code == 200
        is_refused(await visit.get(platform.tenant.base, headers=session), 401, "unauthorized")
        for token in ({}, {"x-form-token": "0" * 64}):
            answer = await visit.post("/console/logout", headers=session | token)
            is_refused(answer, 403, "foreign_form")
        assert (await visit.get("/console/inbox", headers=session)).status_code == 200


async def test_66_a_cookie_opens_nothing(platform: AttackedPlatform) -> None:
    """What was not made by signing in is a header like any other."""
    key = platform.tenant.key["authorization"].removeprefix("Bearer ")
    cookies = [
        f"session={key}",
        f"authorization=Bearer {key}",
        f"session={platform.neighbour.slug}; csrftoken=x",
        "session=" + "a" * 60_000,
        "; ".join(f"c{number}=1" for number in range(3_000)),
        "\x00;=;;==",
        "ÿ=ÿ",
    ]
    async with platform.visit() as visit:
        for cookie in cookies:
            headers = {"cookie": cookie.encode("latin-1")}
            for endpoint in (
                platform.tenant.products,
                "/v1/whatsapp/sessions",
                platform.tenant.base,
            ):
                is_refused(await visit.get(endpoint, headers=headers), 401, "unauthorized")
            page = await visit.get("/console/inbox", headers=headers)
            assert (page.status_code, page.headers["location"]) == (303, "/console/login")
            assert "set-cookie" not in page.headers
        good = await visit.as_owner("GET", platform.tenant.products, headers={"cookie": cookies[3]})
        assert good.status_code == 200
