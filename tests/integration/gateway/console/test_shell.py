"""The shell of the console: navigation, languages, error pages and forms."""

import re
from uuid import UUID

import pytest

from shared.kernel.ids import new_id
from shared.waha.errors import rejection_reason
from tests.support import rows
from tests.support.gateway.app import a_channel, a_shop, is_problem
from tests.support.gateway.console import BROWSER, INDONESIAN, console_member, field_errors, text_of
from tests.support.gateway.staff import PASSWORD, add_member


@pytest.mark.quick
async def test_the_navigation_offers_only_what_the_role_may_open(http, owner, agent):
    for headers, offered in ((owner, True), (agent, False)):
        page = (await http.get("/console/settings", headers=headers)).text
        assert 'href="/console/orders"' in page
        assert ('href="/console/ai"' in page) is offered
        assert ('href="/console/settings/team"' in page) is offered


@pytest.mark.quick
async def test_the_language_follows_the_browser_until_the_member_sets_one(http, owner):
    async def heading(**headers):
        page = await http.get("/console/settings", headers=owner | headers)
        return page.text.partition("<h1>")[2].partition("<")[0]

    assert (await heading(), await heading(**INDONESIAN)) == ("Settings", "Pengaturan")
    await http.post("/console/account/language", data={"language": "en"}, headers=owner)
    assert await heading(**INDONESIAN) == "Settings"
    await http.post("/console/account/language", data={"language": ""}, headers=owner)
    assert await heading(**INDONESIAN) == "Pengaturan"


async def test_a_browser_gets_an_error_page_in_its_language(http, owner):
    cases = ["/console/nothing", f"/console/inbox/{UUID(int=1)}", "/console/inbox/x", "/pay/typo"]
    for path in cases:
        page = await http.get(path, headers=owner | BROWSER | INDONESIAN)
        assert page.status_code == 404, path
        assert "<h1>Tidak ditemukan</h1>" in page.text, path


async def test_the_rest_api_answers_a_browser_with_an_english_problem(http):
    problem = is_problem(await http.get("/v1/x", headers=BROWSER | INDONESIAN), 404, "not_found")
    assert problem["detail"] == "Not Found"


async def test_a_refused_form_names_the_field_in_the_members_language(http, owner):
    async def refused(path, **form):
        return field_errors(await http.post(path, data=form, headers=owner | INDONESIAN))

    assert await refused("/console/account/language", language="xx") == {
        "language": "Pilih salah satu."
    }
    assert await refused("/console/password", new_password="x", repeated_password="x") == {
        "new_password": "Kata sandi harus terdiri dari 10 sampai 200 karakter."
    }
    assert list(await refused("/console/password", new_password="a\0b")) == ["new_password"]


async def test_whatsapps_restrictions_are_explained_in_the_members_language(
    http, gateway_db, shop, owner
):
    chat = await rows.a_conversation(gateway_db, shop.id, shop.channel_id)
    send = await rows.a_send(gateway_db, chat, kind="notice", queued=False)
    await gateway_db.execute(
        "UPDATE sends SET state = 'failed', ended_at = now(), error_code = 'send_refused',"
        " error_detail = $2 WHERE id = $1",
        send,
        rejection_reason({"exception": {"message": "server returned error 463"}}),
    )

    page = await http.get(f"/console/inbox/{chat.id}", headers=owner | INDONESIAN)

    assert "WhatsApp membatasi nomor ini" in page.text


async def test_a_disconnected_number_shows_a_banner(http, gateway_db, shop, owner, agent):
    number = await a_channel(gateway_db, shop, channel_id=new_id(), kind="waha")
    assert "disconnected" not in (await http.get("/console/status", headers=owner)).text
    await gateway_db.execute("UPDATE channels SET state = 'failed' WHERE id = $1", number)
    assert "/console/settings/numbers" in (await http.get("/console/health", headers=owner)).text
    assert "get no replies" in (await http.get("/console/account", headers=agent)).text
    assert "Tell the shop" in (await http.get("/console/health", headers=agent)).text
    await gateway_db.execute("UPDATE channels SET phone = '+6281200001234' WHERE id = $1", number)
    assert "+6281200001234 is dis" in (await http.get("/console/status", headers=owner)).text


@pytest.mark.parametrize(
    ("asked", "opened"),
    [
        ("http://localhost:8000/console/tickets?done=true", "/console/tickets?done=true"),
        ("https://elsewhere.example//elsewhere.example/console/", "/console/inbox"),
    ],
)
async def test_signing_in_returns_to_the_page_that_was_asked_for(
    http, gateway_db, shop, asked, opened
):
    email = (await add_member(http, gateway_db, shop))["email"]
    await http.get("/console/status", headers={"hx-request": "true", "hx-current-url": asked})
    signed_in = await http.post("/console/login", data={"email": email, "password": PASSWORD})
    http.cookies.clear()
    assert signed_in.headers["location"] == opened


async def test_a_wrong_password_is_told_and_signing_out_ends_the_session(http, gateway_db, shop):
    form = {"email": (await add_member(http, gateway_db, shop))["email"], "password": PASSWORD}
    refused = await http.post("/console/login", data=form | {"password": "not this one"})
    assert "Wrong e-mail or password." in refused.text

    signed_in = await http.post("/console/login", data=form)
    http.cookies.clear()
    cookie, *flags = signed_in.headers.get_list("set-cookie")[0].split("; ")
    assert {"httponly", "samesite=lax"} <= {flag.lower() for flag in flags}

    page = await text_of(http, "/console/inbox", {"cookie": cookie})
    headers = {"cookie": cookie, "x-form-token": re.search(r'"x-form-token": "(\w+)"', page)[1]}
    await http.post("/console/logout", headers=headers)
    after = await http.get("/console/inbox", headers=headers)
    http.cookies.clear()
    assert after.headers["location"] == "/console/login"


async def test_a_form_is_not_saved_in_the_shop_of_another_tab(http, gateway_db, owner):
    _, other = await console_member(gateway_db, await a_shop(gateway_db))
    form = {"phone": "0812-0000-1002", "name": "Budi", "text": "Halo Kak"}

    headers = owner | {"cookie": other["cookie"]}
    refused = await http.post("/console/inbox/new", data=form, headers=headers)

    assert (refused.status_code, refused.json()["code"]) == (403, "foreign_form")
    assert not await gateway_db.fetch("SELECT FROM customers WHERE phone = '+6281200001002'")
