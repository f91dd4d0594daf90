"""Members who use the console over HTTP."""

import hashlib
import hmac
import re

import pytest_asyncio

from shared.security.crypto import read_secret_key
from tests.support.gateway.app import PEPPER, a_member
from tests.support.waiting import until

BROWSER = {"accept": "text/html"}

INDONESIAN = {"accept-language": "id-ID,id;q=0.9,en;q=0.8"}


async def console_member(database, shop, role="owner", **options):
    """Return a new member's id, and the headers with which their browser gets and posts."""
    member, headers = await a_member(database, shop, role, **options)
    token = headers["authorization"].removeprefix("Bearer ")
    key = read_secret_key(PEPPER, "API_KEY_PEPPER")
    form_token = hmac.new(key, f"form {token}".encode(), hashlib.sha256).hexdigest()
    return member, {"cookie": f"session={token}", "x-form-token": form_token}


async def signed_in(http, email, password):
    """Sign in on the login page, and return the same headers as `console_member`."""
    response = await http.post("/console/login", data={"email": email, "password": password})
    headers = {"cookie": f"session={response.cookies['session']}"}
    http.cookies.clear()
    page = await text_of(http, "/console/account", headers)
    return headers | {"x-form-token": re.search(r'"x-form-token": "(\w+)"', page)[1]}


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


async def finished(http, address, headers):
    """Wait for an import's pass and return its page."""

    async def has_ended():
        return (await http.get(f"{address}/progress", headers=headers)).status_code != 200

    await until(has_ended)
    page = await http.get(address, headers=headers)
    assert page.status_code == 200, page.text
    return page.text


async def upload(http, kind, text, headers):
    files = {"file": ("daftar.csv", text.encode())}
    response = await http.post(f"/console/{kind}/import/upload", files=files, headers=headers)
    return response.headers["hx-redirect"]


async def text_of(http, url, headers):
    response = await http.get(url, headers=headers)
    assert response.status_code == 200, response.text
    return response.text


HOSTILE = '"><b>x'


def copied(response):
    assert response.status_code == 200, response.text
    return re.search(r'data-copy="([^"]+)"', response.text)[1]


async def opened_dialogs(http, path, headers):
    """Load a page and every dialog that it offers; return all of their HTML."""
    responses = [await http.get(path, headers=headers | INDONESIAN)]
    dialogs = re.findall(r'hx-get="([^"]+)"', responses[0].text)
    responses += [await http.get(url, headers=headers | INDONESIAN) for url in dialogs]
    assert {str(each.url): each.text for each in responses if each.status_code != 200} == {}
    html = "".join(response.text for response in responses)
    assert HOSTILE not in html
    return html


async def agree(http, url, form, headers):
    """Send a form that raises a question, and agree. Return the question and the response."""
    question = is_question(await http.post(url, data=form, headers=headers))
    saved = await http.post(url, data=form | {"agreed": question}, headers=headers)
    assert saved.is_success, saved.text
    return question, saved


def is_question(response):
    assert response.json()["code"] == "question", response.text
    return response.json()["detail"]
