"""Adding members and signing them in over HTTP."""

import pytest_asyncio

from tests.support.gateway.app import a_key, running, settings_for

PASSWORD = "kopi susu gula aren"


@pytest_asyncio.fixture(loop_scope="session")
async def api(gateway_db, tmp_path):
    """A gateway that has seen no failed sign-in of this client."""
    await gateway_db.execute("DELETE FROM login_failures")
    async with running(settings_for(gateway_db, media_dir=tmp_path)) as http:
        yield http


async def add_member(http, database, shop, email=None, *, password=PASSWORD, role="agent"):
    """Return the new member, with its ``url``."""
    members = f"/v1/crm/tenants/{shop.slug}/members"
    body = {"email": email or f"rina@{shop.slug}.example", "name": "Rina", "role": role}
    added = await http.post(
        members, json=body | {"password": password}, headers=await a_key(database, shop)
    )
    assert added.status_code == 201, added.text
    return added.json() | {"url": f"{members}/{added.json()['id']}"}


async def sign_in(http, email, password=PASSWORD, *, tenant=None, headers=None):
    body = {"email": email, "password": password, "tenant": tenant}
    return await http.post("/v1/sessions", json=body, headers=headers)


async def token_of(http, email, password=PASSWORD, *, tenant=None):
    answer = await sign_in(http, email, password, tenant=tenant)
    assert answer.status_code == 201, answer.text
    return {"authorization": f"Bearer {answer.json()['token']}"}
