"""Members who use the console over HTTP."""

import hashlib
import hmac

import pytest_asyncio

from shared.security.crypto import read_secret_key
from tests.integration.gateway.conftest import PEPPER, a_member

BROWSER = {"accept": "text/html"}
INDONESIAN = {"accept-language": "id-ID,id;q=0.9,en;q=0.8"}


async def console_member(database, shop, role="owner", **options):
    """Return a new member's id, and the headers with which their browser gets and posts."""
    member, headers = await a_member(database, shop, role, **options)
    token = headers["authorization"].removeprefix("Bearer ")
    key = read_secret_key(PEPPER, "API_KEY_PEPPER")
    form_token = hmac.new(key, f"form {token}".encode(), hashlib.sha256).hexdigest()
    return member, {"cookie": f"session={token}", "x-form-token": form_token}


@pytest_asyncio.fixture(loop_scope="session")
async def owner(gateway_db, shop):
    return (await console_member(gateway_db, shop))[1]


@pytest_asyncio.fixture(loop_scope="session")
async def agent(gateway_db, shop):
    return (await console_member(gateway_db, shop, "agent"))[1]


def field_errors(response):
    """Return the messages of a refused form by field."""
    assert response.status_code == 422, response.text
    return {error["pointer"][2:]: error["detail"] for error in response.json()["errors"]}
