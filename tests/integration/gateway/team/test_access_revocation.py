"""Links, keys and alerts end with their source, and the limits on e-mailed links."""

import asyncio
from datetime import timedelta

import pytest

from gateway.infrastructure.persistence.staff import SqlAccounts
from shared.kernel.clock import utc_now
from tests.support.gateway.app import a_key, a_member, is_problem
from tests.support.gateway.console import console_member
from tests.support.gateway.team import (
    AGENT_SCOPES,
    PASSWORD,
    a_browser,
    base,
    invite,
    links_in_mail,
    redeem,
    sign_in,
)


async def new_key(platform, shop, by, scopes=("*",), **fields):
    """Return the key's response, with its ``headers`` and ``url``."""
    body = {"name": "Kasir", "scopes": list(scopes)} | fields
    made = await platform.http.post(f"{base(shop)}/keys", json=body, headers=by)
    assert made.status_code == 201, made.text
    key = made.json()
    headers = {"authorization": f"Bearer {key['key']}"}
    return key | {"headers": headers, "url": f"{base(shop)}/keys/{key['id']}"}


async def working(platform, shop, *keys):
    url = f"{base(shop)}/orders"
    return [(await platform.http.get(url, headers=key["headers"])).is_success for key in keys]


async def forget_password(platform, email):
    await platform.http.post("/v1/password-resets", json={"email": email})


@pytest.mark.parametrize("end", ["revoked", "expired", "its maker leaves"])
async def test_a_link_ends_with_the_key_that_issued_it(platform, shop, end):
    http = platform.http
    root = await a_key(platform.db, shop)
    (maker_id, maker), _ = [await a_member(platform.db, shop, "owner") for _ in range(2)]
    key = await new_key(platform, shop, maker)
    link = (await invite(platform, shop, key["headers"], role="owner")).json()
    email = link["member"]["email"]

    if end == "revoked":
        await http.delete(key["url"], headers=root)
    elif end == "expired":
        await platform.db.execute("UPDATE api_keys SET expires_at = now() WHERE id = $1", key["id"])
    else:
        await http.patch(f"{base(shop)}/members/{maker_id}", json={"active": False}, headers=root)

    is_problem(await redeem(platform, link["url"]), 404, "link_expired")
    is_problem(await invite(platform, shop, key["headers"], email="b@x.id"), 401, "unauthorized")
    await forget_password(platform, email)
    assert await links_in_mail(platform, email) == [link["url"]]
    _, console = await console_member(platform.db, shop)
    assert "Invitation expired" in (await http.get("/console/settings/team", headers=console)).text


async def test_a_link_ends_when_its_issuer_gets_a_new_password(platform, shop):
    admin_id, admin = await a_member(platform.db, shop, "admin")
    link = (await invite(platform, shop, admin)).json()

    url = f"{base(shop)}/members/{admin_id}"
    root = await a_key(platform.db, shop)
    await platform.http.patch(url, json={"password": PASSWORD}, headers=root)

    is_problem(await redeem(platform, link["url"]), 404, "link_expired")


async def test_a_limited_keys_link_does_not_open_an_admins_account(platform, shop):
    root = await a_key(platform.db, shop)
    limited = await a_key(platform.db, shop, *AGENT_SCOPES)
    outcomes = []
    for number, issuer in enumerate((limited, root)):
        link = (await invite(platform, shop, issuer, email=f"{number}@{shop.slug}.id")).json()
        url = f"{base(shop)}/members/{link['member']['id']}"
        await platform.http.patch(url, json={"role": "admin"}, headers=root)
        outcomes.append((await redeem(platform, link["url"])).status_code)

    assert outcomes == [404, 204]


async def test_keys_end_with_the_key_that_made_them(platform, shop):
    root = await a_key(platform.db, shop)
    first, other = [await new_key(platform, shop, root) for _ in range(2)]
    second = await new_key(platform, shop, first["headers"])
    third = await new_key(platform, shop, second["headers"], ["orders:read"])
    assert third["created_by"] == second["id"]

    await platform.http.delete(first["url"], headers=other["headers"])

    assert await working(platform, shop, first, second, third, other) == [False] * 3 + [True]


async def test_a_key_that_revokes_itself_ends_the_keys_that_it_made(platform, shop):
    root = await a_key(platform.db, shop)
    key, unrelated = [await new_key(platform, shop, root) for _ in range(2)]
    thiefs = await new_key(platform, shop, key["headers"])

    for wrong in (key["url"], unrelated["url"], "unknown"):
        named = {"successor": wrong.rpartition("/")[2]}
        refused = await platform.http.delete(key["url"], params=named, headers=key["headers"])
        assert (refused.status_code, refused.json()["code"]) == (422, "bad_successor")
    await platform.http.delete(key["url"], headers=key["headers"])

    assert await working(platform, shop, key, thiefs, unrelated) == [False, False, True]


@pytest.mark.parametrize("revoker", [0, 1])
async def test_a_program_can_rotate_its_key(platform, shop, revoker):
    (maker_id, maker), (_, owner) = [await a_member(platform.db, shop, "owner") for _ in range(2)]
    keys = [await new_key(platform, shop, maker)]
    for _ in range(2):
        keys.append(await new_key(platform, shop, keys[-1]["headers"]))

    thiefs = await new_key(platform, shop, keys[0]["headers"])
    named = {} if revoker else {"successor": keys[1]["url"].rpartition("/")[2]}

    await platform.http.delete(keys[0]["url"], params=named, headers=keys[revoker]["headers"])

    assert await working(platform, shop, *keys, thiefs) == [False, True, True, False]
    url = f"{base(shop)}/members/{maker_id}"
    await platform.http.patch(url, json={"active": False}, headers=owner)
    assert await working(platform, shop, *keys) == [False] * 3


async def test_no_key_made_during_a_revocation_survives_it(platform, shop):
    http = platform.http
    root = await a_key(platform.db, shop)
    key = await new_key(platform, shop, root)
    body = {"name": "Anak", "scopes": ["*"]}

    def make():
        return http.post(f"{base(shop)}/keys", json=body, headers=key["headers"])

    await asyncio.gather(make(), make(), http.delete(key["url"], headers=root), make(), make())

    listed = (await http.get(f"{base(shop)}/keys", headers=root)).json()["data"]
    assert [each["name"] for each in listed if each["active"]] == ["Test Kit"]


async def test_nothing_that_a_key_makes_outlives_it(platform, shop):
    soon = utc_now() + timedelta(hours=2)
    root = await a_key(platform.db, shop)
    key = await new_key(platform, shop, root, expires_at=soon.isoformat())
    later = {"name": "X", "scopes": ["*"], "expires_at": (soon + timedelta(days=1)).isoformat()}

    refused = await platform.http.post(f"{base(shop)}/keys", json=later, headers=key["headers"])

    is_problem(refused, 403, "grant_exceeds_caller")
    assert (await new_key(platform, shop, key["headers"]))["expires_at"] == key["expires_at"]
    assert (await invite(platform, shop, key["headers"])).json()["expires_at"] == key["expires_at"]


async def test_a_former_owner_keeps_no_key_beyond_their_role(platform, shop):
    maker_id, maker = await a_member(platform.db, shop, "owner")
    _, console = await console_member(platform.db, shop)
    keys = [await new_key(platform, shop, maker, [scope]) for scope in ("*", "orders:read")]
    url = f"/console/settings/team/{maker_id}"
    assert "Kasir, Kasir" in (await platform.http.get(url, headers=console)).text
    assert await working(platform, shop, *keys) == [True, True]

    for role, left in (("admin", [False, True]), ("agent", [False] * 2), ("owner", [False] * 2)):
        await platform.http.post(url, data={"name": "Ani", "role": role}, headers=console)
        assert await working(platform, shop, *keys) == left


@pytest.mark.parametrize(
    "end", ["password", "removed", "operator's password", "two-step", "operator's two-step"]
)
async def test_alerts_end_with_a_members_sessions(platform, shop, end):
    http = platform.http
    db = platform.db
    root = await a_key(platform.db, shop)
    admin, other = [await a_browser(platform, shop, "admin") for _ in range(2)]
    await db.execute(
        "UPDATE alert_preferences SET phone = '+6281299990000' WHERE tenant_id = $1", shop.id
    )
    await db.execute(
        "INSERT INTO second_factors (tenant_id, member_id, secret_ciphertext, confirmed_at)"
        " VALUES ($1, $2, '', now())",
        *(shop.id, admin.id),
    )
    url = f"{base(shop)}/members/{admin.id}"
    email = f"{admin.id}@example.com"
    accounts = SqlAccounts(platform.agent.work.database)

    match end:
        case "password":
            await http.patch(url, json={"password": PASSWORD}, headers=root)
        case "removed":
            for active in (False, True):
                await http.patch(url, json={"active": active}, headers=root)
        case "operator's password":
            await accounts.set_password(email, "hash")
        case "two-step":
            await http.delete(f"{url}/two-factor", headers=root)
        case _:
            assert await accounts.reset_second_factor(email) == 1

    left = await db.fetch(
        "SELECT member_id FROM push_subscriptions WHERE tenant_id = $1 UNION ALL"
        " SELECT member_id FROM alert_preferences WHERE tenant_id = $1 AND phone IS NOT NULL",
        shop.id,
    )
    assert [row["member_id"] for row in left] == [other.id] * 2
    assert not await db.fetch("SELECT FROM login_sessions WHERE user_id = $1", admin.id)


@pytest.mark.parametrize("route", ["/v1/password-resets", "/console/forgot-password"])
async def test_forgot_password_shows_no_shop_the_visitors_address(platform, shop, route):
    body = {"email": f"eka@{shop.slug}.id", "name": "Eka", "password": PASSWORD}
    root = await a_key(platform.db, shop)
    await platform.http.post(f"{base(shop)}/members", json=body, headers=root)

    kind = "json" if route.startswith("/v1") else "data"
    await platform.http.post(route, **{kind: {"email": body["email"]}})

    entries = await platform.db.fetch(
        "SELECT actor_kind, address FROM audit_log"
        " WHERE tenant_id = $1 AND action = 'password_link.created'",
        shop.id,
    )
    assert [tuple(entry) for entry in entries] == [("anonymous", None)]


async def test_a_member_with_an_address_of_the_old_rules_signs_in_and_gets_no_mail(platform, shop):
    root = await a_key(platform.db, shop)
    odd = f"a,z@{shop.slug}.id"
    is_problem(await invite(platform, shop, root, email=odd), 422, "bad_email")
    member, _ = await a_member(platform.db, shop)
    for table in ("users", "memberships"):
        await platform.db.execute(f"UPDATE {table} SET email = $2 WHERE id = $1", member, odd)

    url = f"{base(shop)}/members/{member}/password-link"
    link = (await platform.http.post(url, headers=root)).json()

    assert not link["emailed"]
    await redeem(platform, link["url"])
    assert (await sign_in(platform, shop, odd)).status_code == 201


async def test_a_shop_sends_a_limited_number_of_mails_an_hour(platform, shop):
    http = platform.http
    root = await a_key(platform.db, shop)
    _, console = await console_member(platform.db, shop)
    member = (await invite(platform, shop, root)).json()["member"]
    url = f"{base(shop)}/members/{member['id']}"

    async def renew(member_id):
        url = f"{base(shop)}/members/{member_id}/password-link"
        return (await http.post(url, headers=root)).json()

    await asyncio.gather(*(renew(member["id"]) for _ in range(6)))
    for active in (False, True):
        await http.patch(url, json={"active": active}, headers=root)
    page = await http.post(f"/console/settings/team/{member['id']}/link", headers=console)

    assert len(await links_in_mail(platform, member["email"])) == 5
    assert "We did not e-mail it" in page.text
    links = [await renew((await a_member(platform.db, shop))[0]) for _ in range(13)]
    assert [link["emailed"] for link in links] == [True] * 12 + [False]
    assert (await redeem(platform, links[-1]["url"])).status_code == 204
    await forget_password(platform, links[-1]["member"]["email"])
    assert len(await links_in_mail(platform, links[-1]["member"]["email"])) == 1
    await platform.db.execute(
        "UPDATE audit_log SET created_at = now() - interval '61 minutes' WHERE tenant_id = $1",
        shop.id,
    )
    assert (await renew(member["id"]))["emailed"]
