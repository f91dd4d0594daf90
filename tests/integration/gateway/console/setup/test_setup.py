"""The set-up link, and the pages of the checklist."""

import asyncio
import re
from datetime import timedelta
from functools import partial
from types import SimpleNamespace
from uuid import UUID

import pytest
import pytest_asyncio

from gateway.application.ports.setup import SetupProgress
from gateway.application.services.setup.opening import SetupLinks
from gateway.application.services.setup.public_address import AddressState, PublicAddressCheck
from gateway.infrastructure.persistence.setup import SqlSetup
from shared.config.settings import PaymentSettings, WahaSettings
from shared.kernel.clock import utc_now
from shared.kernel.demo import COFFEE_SHOP
from shared.persistence.database import open_database
from shared.security.crypto import read_secret_key
from tests.support.fakes.fake_midtrans import FakeMidtrans
from tests.support.fakes.fake_waha import FakeWaha
from tests.support.gateway.app import PEPPER, a_key, a_shop, running, settings_for
from tests.support.gateway.console import BROWSER, console_member, field_errors
from tests.support.rows import a_conversation, an_inbound
from tests.support.waiting import until

PUBLIC = "https://toko.example"
FORM = {
    "shop_name": "Kué Bu Rina",
    "owner_name": "Rina",
    "email": "rina@example.com",
    "password": " rahasia sekali ",
}
PROFILE = {"name": "Toko Rina", "about": "Kue", "language": "id", "timezone": "Asia/Jakarta"}
module_fixture = partial(pytest_asyncio.fixture, scope="module", loop_scope="session")


@module_fixture()
async def servers():
    async with FakeWaha() as waha, FakeMidtrans() as midtrans:
        yield SimpleNamespace(waha=waha, midtrans=midtrans)


@module_fixture()
async def http(gateway_db, servers):
    """A gateway as Compose runs it behind HTTPS, where the simulator is switched off."""
    waha = WahaSettings(waha_server_url=servers.waha.url, waha_api_key=servers.waha.api_key)
    payments = PaymentSettings(midtrans_server_url=servers.midtrans.url)
    settings = settings_for(gateway_db, simulator_enabled=False, public_base_url=PUBLIC)
    async with running(settings.model_copy(update={"waha": waha, "payments": payments})) as client:
        yield client


@module_fixture()
async def links(gateway_db):
    async with open_database(gateway_db.settings) as database:
        yield SetupLinks(SqlSetup(database), PUBLIC)


async def new_token(links):
    return (await links.issue()).partition("token=")[2]


@module_fixture()
async def rina(http, links):
    """An owner who came through a link: her requests to the console, and to the REST API."""
    form = FORM | {"token": await new_token(links), "shop_name": "Toko Rina"}
    cookie = (await http.post("/console/setup", data=form)).headers["set-cookie"].split(";")[0]
    page = await http.get("/console/setup", headers={"cookie": cookie})
    token = re.search(r'"x-form-token": "(\w+)"', page.text)[1]
    headers = {"cookie": cookie, "x-form-token": token}
    await http.post("/console/account/confirmation", data=FORM, headers=headers)
    bearer = {"authorization": f"Bearer {cookie.partition('=')[2]}"}

    async def rest(path="", method="GET", **options):
        url = f"/v1/crm/tenants/toko-rina{path}" if not path.startswith("/v1") else path
        return (await http.request(method, url, headers=bearer, **options)).json()

    return SimpleNamespace(
        get=partial(http.get, headers=headers),
        post=partial(http.post, headers=headers),
        rest=rest,
        cookie=cookie,
    )


@pytest.mark.quick
async def test_a_shop_that_is_made_here_rounds_its_deposits(rina):
    assert (await rina.rest("/deposit-settings"))["round_to"] == 1000
    assert await rina.rest("/chat-retention") == {"forgets_quiet_chats": True}


async def test_a_link_makes_one_shop_however_many_use_it_at_once(http, links, gateway_db):
    token = await new_token(links)
    assert (await http.get(f"/console/setup?token={token}")).status_code == 200
    form = FORM | {"token": token}
    for field, value in (
        ("email", "rina"),
        ("password", "short"),
        ("shop_name", " "),
        ("timezone", "Mars"),
    ):
        assert list(
            field_errors(await http.post("/console/setup", data=form | {field: value}))
        ) == [field]
    foreign = await http.post(
        "/console/setup", data=form, headers={"origin": "https://other.example"}
    )
    assert foreign.status_code == 403

    answers = await asyncio.gather(*(http.post("/console/setup", data=form) for _ in range(3)))

    assert sorted(answer.status_code for answer in answers) == [204, 404, 404]
    rows = await gateway_db.fetch(
        "SELECT t.slug, m.role, c.is_test FROM tenants t JOIN memberships m ON m.tenant_id = t.id"
        " JOIN channels c ON c.tenant_id = t.id WHERE t.name = $1",
        FORM["shop_name"],
    )
    assert [tuple(row) for row in rows] == [("kue-bu-rina", "owner", True)]
    assert await links.issue_first() is None


async def test_links_coexist_until_they_are_revoked(http, links):
    tokens = [await new_token(links) for _ in range(2)]

    async def statuses():
        return [(await http.get(f"/console/setup?token={each}")).status_code for each in tokens]

    assert await statuses() == [200, 200]
    assert await links.store.revoke_links() >= 2
    assert await statuses() == [404, 404]


async def test_a_first_link_is_replaced_only_by_another(test_database, database):
    links = SetupLinks(SqlSetup(database), PUBLIC)
    counts = []
    for issue in (links.issue_first, links.issue, links.issue_first):
        await issue()
        counts.append(await test_database.fetchval("SELECT count(*) FROM setup_links"))

    assert counts == [1, 2, 2]


async def test_an_expired_link_is_refused(http, links, gateway_db):
    token = await new_token(links)
    await gateway_db.execute("UPDATE setup_links SET expires_at = now()")

    assert (await http.post("/console/setup", data=FORM | {"token": token})).status_code == 404


async def test_her_session_opens_her_own_simulator_only(http, rina, gateway_db):
    other = await a_shop(gateway_db)
    customers = "/simulator/api/tenants/toko-rina/customers"

    made = await rina.post(customers, json={"phone": "0812 3456 7890"})

    assert made.json()["phone"] == "+99981234567890"
    assert [shop["slug"] for shop in (await rina.get("/simulator/api/info")).json()["tenants"]] == [
        "toko-rina"
    ]
    assert (await rina.get(f"/simulator/api/tenants/{other.slug}/customers")).status_code == 404
    assert (await http.post(customers, json={}, headers={"cookie": rina.cookie})).status_code == 403
    assert (await http.get(customers)).status_code == 404
    assert 'href="/console/setup"' in (await rina.get("/simulator/toko-rina")).text


async def test_profile_and_persona_leave_each_other_alone(rina):
    shop = {"name": "Toko Rina", "about": "Kue", "language": "id", "timezone": "Asia/Jakarta"}
    ai = {
        "persona": "Sari",
        "tone": "casual",
        "hand_over_words": "grosir, alergi",
        "returns_after": "0",
    }
    await rina.post("/console/ai/behaviour", data=ai)
    await rina.post("/console/settings/shop", data=shop | {"links": "instagram.com/rina"})

    profile = (await rina.rest())["profile"]
    assert (profile["about"], profile["links"]) == ("Kue", ["https://instagram.com/rina"])
    assert await rina.rest("/ai/behaviour") == {
        "persona": "Sari",
        "tone": "casual",
        "hand_over_rules": [],
        "hand_over_words": ["grosir", "alergi"],
        "ai_returns_after": None,
        "instructions": [],
        "explains_lost_sales": True,
        "gives_advice": True,
    }
    refused = await rina.post("/console/settings/shop", data=shop | {"policies": "x" * 501})
    assert list(field_errors(refused)) == ["policies"]
    assert (await rina.rest("/setup"))["profile"]


async def test_a_handle_is_not_a_link(rina):
    cases = ["@hijabaisyah", "https://@hijab.aisyah", "hijab", "a@gmail.com"]
    for link in cases:
        form = PROFILE | {"links": f"tiktok.com/@hijabaisyah\n{link}"}

        errors = field_errors(await rina.post("/console/settings/shop", data=form))["links"]
        assert link in errors


@pytest.mark.quick
async def test_profile_and_hours_are_saved_together_and_told_hours_are_kept(rina):
    url = "/console/settings/shop"
    hours = {"opens_all": "09:00", "closes_all": "20:00"}
    await rina.rest(method="PATCH", json={"profile": {"hours": "24 jam", "about": "Kue"}})
    assert 'name="schedule" value="" checked' in (await rina.get(f"{url}?from=setup")).text
    await rina.post(url, data=PROFILE | hours | {"schedule": ""})
    assert (await rina.rest("/hours"))["text"] == "24 jam"

    form = PROFILE | hours | {"schedule": "same", "about": "Hijab"}
    assert list(field_errors(await rina.post(url, data=form | {"opens_all": ""}))) == ["opens_all"]
    assert list(field_errors(await rina.post(url, data=form | {"away": "x" * 5000}))) == ["away"]
    assert (await rina.rest())["profile"]["about"] == "Kue"
    await rina.post(url, data=form)

    assert (await rina.rest())["profile"]["about"] == "Hijab"
    assert (await rina.rest("/hours"))["text"] == "Setiap hari 09.00–20.00"


async def test_shipping_is_done_only_after_a_choice(rina):
    url = "/console/settings/shipping"
    zone = "/console/settings/delivery/zone"

    async def is_chosen():
        return (await rina.rest("/setup"))["shipping"]

    await rina.rest("/selling", "PUT", json={"hold_minutes": 30})
    assert not re.search(r'name="charge" value="\w+" checked', (await rina.get(url)).text)
    for form in ({}, {"charge": "flat", "flat_fee": "0"}, {"charge": "zones"}):
        refused = await rina.post(url, data=form | {"pick_up": "true"})
        assert list(field_errors(refused)) == ["charge"]
    assert not await is_chosen()

    nearby = {"name": "A", "places": "Jabodetabek", "included_grams": "1000"}
    assert list(field_errors(await rina.post(zone, data=nearby | {"fee": ""}))) == ["fee"]
    await rina.post(zone, data=nearby | {"fee": "0"})
    assert await is_chosen()
    assert list(field_errors(await rina.post(url, data={"charge": "free"}))) == ["charge"]
    assert (await rina.post(url, data={"charge": "zones", "service_fee": "1000"})).is_success
    await rina.post(f"{zone}/delete?name=A")
    assert not await is_chosen()

    await rina.post(url, data={"charge": "free", "flat_fee": "9000"})
    assert await is_chosen()
    assert (await rina.rest("/selling"))["shipping"]["flat_fee"] == 0
    await rina.rest("/selling", "PUT", json={})
    assert not await is_chosen()
    await rina.rest("/selling", "PUT", json={"shipping": {"flat_fee": 0}})
    assert await is_chosen()


async def test_alerts_by_whatsapp_alone_leave_the_step_open(http, gateway_db):
    shop = await a_shop(gateway_db)
    _, owner = await console_member(gateway_db, shop)
    owner["cookie"] = f"__Host-{owner['cookie']}"
    form = {"phone": "0812 9999 0000", "kinds": "disconnected"}
    assert (await http.post("/console/settings/alerts", data=form, headers=owner)).is_success

    key = await a_key(gateway_db, shop)
    progress = await http.get(f"/v1/crm/tenants/{shop.slug}/setup", headers=key)
    assert progress.json()["alerts"]
    assert not SetupProgress(**progress.json()).steps["alerts"]
    assert "Also turn on alerts" in (await http.get("/console/setup", headers=owner)).text


async def test_a_step_is_ticked_by_its_data_and_leads_back(http, rina):
    assert not (await rina.rest("/setup"))["catalogue"]
    headers = rina.post.keywords["headers"] | {"hx-current-url": f"{PUBLIC}/console/x?from=setup"}

    saved = await http.post(
        "/console/products/new/upload",
        data={"name": "Hijab", "price": "50rb", "stock": "3"},
        headers=headers,
    )

    assert saved.headers["hx-redirect"] == "/console/setup"
    assert (await rina.rest("/setup"))["catalogue"]


async def test_saving_a_step_opens_the_next_open_one_and_pick_up_needs_an_address(http, gateway_db):
    shop = await a_shop(gateway_db)
    await gateway_db.execute("UPDATE tenants SET selling = '{}' WHERE id = $1", shop.id)
    _, owner = await console_member(gateway_db, shop)
    owner["cookie"] = f"__Host-{owner['cookie']}"
    shipping = "/console/settings/shipping?from=setup"
    alerts = "/console/settings/alerts?from=setup"
    get = partial(http.get, headers=owner)

    async def page_after(step):
        return (await get(f"/console/setup/next?after={step}")).headers["location"]

    async def save(**fields):
        form = {"outside": "decline", "default_grams": "1000", "lead_minutes": "0"} | fields
        headers = owner | {"hx-current-url": PUBLIC + shipping}
        return await http.post("/console/settings/shipping/all", data=form, headers=headers)

    assert list(field_errors(await save(charge="pick_up"))) == ["shop_address"]
    assert await page_after("payment") == shipping

    saved = await save(charge="free")
    assert (await get(saved.headers["hx-redirect"])).headers["location"] == alerts
    assert await page_after("payment") == alerts
    assert await page_after("whatsapp") == "/console/setup"
    assert await page_after("unknown") == "/console/ai?from=setup"

    await save(charge="pick_up", shop_address="Jl. Riau 5")
    assert "Jl. Riau 5" in (await get("/console/settings/shop")).text
    assert "shop_address" not in (await get(shipping)).text


async def test_an_import_from_the_checklist_ends_with_the_way_back(http, rina):
    headers = rina.post.keywords["headers"] | {"hx-current-url": f"{PUBLIC}/console/x?from=setup"}
    file = {"file": ("harga.csv", b"Nama,Harga,Stok\nPashmina,45000,4\n")}
    uploaded = await http.post("/console/products/import/upload", files=file, headers=headers)
    url = uploaded.headers["hx-redirect"]

    async def shows(text):
        return text in (await rina.get(url)).text

    await until(partial(shows, "Import 1 row"))
    await rina.post(url.replace("?from=setup", "/apply"))
    await until(partial(shows, "Continue setting up"))


async def test_the_hours_that_count_are_the_hours_that_are_told(rina):
    await rina.rest(method="PATCH", json={"profile": {"hours": "24 jam"}})
    url = "/console/settings/hours"
    holiday = utc_now().date() + timedelta(days=3)
    week = {
        "schedule": "by_day",
        "open_6": "true",
        "opens_6": ["18:00", ""],
        "closes_6": ["02:00", ""],
    }
    overlap = {"open_0": "true", "opens_0": "01:00", "closes_0": "09:00"}
    assert list(field_errors(await rina.post(url, data=week | overlap))) == ["opens_0"]

    await rina.post(url, data=week)
    await rina.post(f"{url}/holidays", data={"first": str(holiday), "last": ""})

    assert (await rina.rest("/hours"))["text"].startswith(
        "Senin–Sabtu tutup, Minggu 18.00–02.00. Libur "
    )
    rules = await rina.rest("/service")
    assert rules["week"][0] == [{"opens": "00:00", "closes": "02:00"}]
    assert rules["holidays"] == [str(holiday)]
    await rina.post(f"{url}/holidays/remove?first={holiday}&last={holiday}")
    assert (await rina.rest("/hours"))["holidays"] == []


async def test_shipping_is_read_as_people_type_it(rina):
    form = {
        "by_distance": "true",
        "origin": "-6.9175, 107.6091",
        "kilometres": ["10", "", "2,5"],
        "fee": ["15rb", "", "8.000"],
        "free_from": "Rp200.000",
    }
    url = "/console/settings/shipping"
    assert list(field_errors(await rina.post(url, data=form | {"origin": "Bandung"}))) == ["origin"]

    await rina.post(url, data=form)

    rule = (await rina.rest("/selling"))["shipping"]
    assert rule["tiers"] == [{"kilometres": 2.5, "fee": 8000}, {"kilometres": 10, "fee": 15000}]
    assert (rule["free_from"], rule["pick_up"]) == (200_000, False)


async def test_a_zone_and_a_distance_keep_their_own_free_delivery(rina):
    zone = {
        "name": "Dekat",
        "places": "Bandung",
        "included_grams": "1000",
        "free_from": "2jt",
        "fee": "9rb",
    }
    tiers = {"kilometres": ["10", "3"], "fee": ["15rb", "8rb"], "tier_free_from": ["", "100rb"]}
    await rina.post("/console/settings/delivery/zone", data=zone)
    form = {"by_distance": "true", "origin": "-6.9175, 107.6091"}
    await rina.post("/console/settings/shipping", data=form | tiers)

    assert (await rina.rest("/delivery-rules"))["zones"][0]["free_from"] == 2_000_000
    assert (await rina.rest("/selling"))["shipping"]["tiers"] == [
        {"kilometres": 3, "fee": 8000, "free_from": 100_000},
        {"kilometres": 10, "fee": 15000},
    ]
    assert "100.000" in (await rina.get("/console/settings/shipping")).text
    assert "2.000.000" in (await rina.get("/console/settings/delivery/zone?name=Dekat")).text


async def test_only_keys_that_the_provider_accepts_are_kept(rina, servers):
    url = "/console/settings/payment-accounts"
    form = {"provider": "midtrans", "is_production": "false"}
    wrong = {"secret_key": "SB-Mid-server-wrong"}
    assert list(field_errors(await rina.post(url, data=form | wrong))) == ["secret_key"]
    assert not (await rina.rest("/setup"))["payment"]

    await rina.post(url, data=form | {"secret_key": servers.midtrans.key})

    [account] = (await rina.rest("/v1/crm/payment-accounts"))["data"]
    assert not (await rina.rest("/setup"))["payment"]  # a test key takes play money
    page = (await rina.get("/console/settings/payment-methods")).text
    assert account["webhook_url"] in page
    assert servers.midtrans.key not in page
    assert (await rina.post(f"{url}/{account['id']}/keys", data=wrong)).status_code == 422
    assert (await rina.post(f"{url}/{account['id']}/test")).status_code == 204
    logged = [each["action"] for each in (await rina.rest("/audit-log"))["data"]]
    assert [each for each in logged if "payment_account" in each] == ["payment_account.created"]


async def test_the_sign_in_page_names_the_demo_only_until_a_real_shop_exists(test_database):
    async with running(settings_for(test_database, demo_enabled=True)) as http:
        assert "demo shop" in (await http.get("/console/login")).text
        await a_shop(test_database)
        assert "demo shop" not in (await http.get("/console/login")).text


async def test_a_number_is_added_paired_and_switched_off(rina, servers):
    url = (await rina.post("/console/settings/numbers")).headers["hx-redirect"]
    channel = f"/channels/{url.rpartition('/')[2]}"
    session = servers.waha.sessions[(await rina.rest(channel))["session"]]
    assert session.config["webhooks"][0]["url"].startswith(PUBLIC)
    session.status = "SCAN_QR_CODE"

    assert f"{url}/qr.png" in (await rina.get(url)).text
    assert (await rina.get(f"{url}/qr.png")).content.startswith(b"\x89PNG")
    assert (
        await rina.post(f"{url}/pairing-code", data={"phone": "0812 3456 7890"})
    ).status_code == 200
    assert list(field_errors(await rina.post(f"{url}/pairing-code", data={"phone": "abc"}))) == [
        "phone"
    ]
    for change in ({"session": "default"}, {"base_url": "https://waha.example"}):
        assert (await rina.rest(channel, "PATCH", json=change))["code"] == "bad_channel"

    await rina.post(f"{url}/switch-off")
    assert not (await rina.rest(channel))["active"]
    session.status = "FAILED"
    await rina.post(f"{url}/reconnect")
    assert ((await rina.rest(channel))["active"], session.status) == (True, "WORKING")


async def test_a_numbers_page_shows_when_whatsapps_limit_ends(rina, gateway_db):
    url = (await rina.post("/console/settings/numbers")).headers["hx-redirect"]
    limit = "UPDATE channels SET problem_until = now() + $2::interval WHERE id = $1"
    for days, is_shown in ((2, True), (-2, False)):
        await gateway_db.execute(limit, url.rpartition("/")[2], timedelta(days=days))
        assert ("Broadcasts wait until" in (await rina.get(url)).text) == is_shown


async def test_a_deleted_number_is_gone_until_the_next_one_takes_its_chats(rina, gateway_db):
    url = (await rina.post("/console/settings/numbers")).headers["hx-redirect"]
    channel_id = url.rpartition("/")[2]
    assert "Delete this number" not in (await rina.get(url)).text
    await rina.post(f"{url}/delete")
    assert (await rina.rest(f"/channels/{channel_id}"))["active"]
    await rina.post(f"{url}/switch-off")
    assert "Delete this number" in (await rina.get(url)).text

    assert (await rina.post(f"{url}/delete")).is_success

    assert channel_id not in (await rina.get("/console/settings/numbers")).text
    assert channel_id not in str(await rina.rest("/channels"))
    assert (await rina.rest(f"/channels/{channel_id}"))["code"] == "channel_not_found"
    assert (await rina.post(f"{url}/reconnect")).status_code == 404

    chat = await a_conversation(gateway_db, UUID((await rina.rest())["id"]), UUID(channel_id))
    reply = partial(rina.rest, f"/conversations/{chat.id}/messages", "POST", json={"text": "Halo"})
    assert (await reply())["code"] == "number_deleted"
    assert (await rina.post("/console/settings/numbers")).headers["hx-redirect"] == url
    assert "code" not in await reply()


async def test_a_number_that_is_locked_out_is_not_offered_to_unlink(rina, servers, gateway_db):
    url = (await rina.post("/console/settings/numbers")).headers["hx-redirect"]
    session = await gateway_db.fetchval(
        "UPDATE channels SET lockout = $2 WHERE id = $1 RETURNING session",
        url.rpartition("/")[2],
        "banned",
    )
    servers.waha.sessions[session].status = "FAILED"

    page = (await rina.get(url)).text

    assert "Do not unlink" in page
    assert "Unlink the phone" not in page


@pytest.mark.parametrize("is_demo", [False, True])
async def test_every_shop_but_a_demo_gets_the_operators_waha(http, gateway_db, shop, is_demo):
    if is_demo:
        await gateway_db.execute("UPDATE tenants SET slug = $2 WHERE id = $1", shop.id, COFFEE_SHOP)
    _, headers = await console_member(gateway_db, shop)
    headers["cookie"] = f"__Host-{headers['cookie']}"

    answer = await http.post("/console/settings/numbers", headers=headers)

    await gateway_db.execute("UPDATE tenants SET slug = $2 WHERE id = $1", shop.id, shop.slug)
    assert ("no_waha_server" in answer.text, answer.is_success) == (is_demo, not is_demo)


async def test_the_pages_are_for_owners_and_not_for_agents(http, gateway_db, shop, rina):
    _, agent = await console_member(gateway_db, shop, "agent")

    cases = [
        "setup",
        "ai",
        *(f"settings/{name}" for name in ("shop", "shipping", "payment-methods", "numbers")),
    ]
    for path in cases:
        assert (await rina.get(f"/console/{path}")).status_code == 200, path
        refused = await http.get(
            f"/console/{path}", headers=BROWSER | {"cookie": f"__Host-{agent['cookie']}"}
        )
        assert refused.status_code == 403, path


async def test_any_shop_has_a_playground_and_missing_waha_shows_its_command(
    gateway_db, shop, owner
):
    async with running(settings_for(gateway_db)) as http:
        sent = await http.post(
            "/console/ai/playground", data={"text": "<b>halo</b>"}, headers=owner
        )
        assert "&lt;b&gt;halo" in sent.text
        info = (await http.get("/simulator/api/info")).json()
        assert str(shop.channel_id) in [each["channel_id"] for each in info["tenants"]]
        await gateway_db.execute(
            "UPDATE channels SET is_test = true WHERE id = $1", shop.channel_id
        )
        assert "docker run" in (await http.get("/console/settings/numbers", headers=owner)).text
        # she may choose Meta, which needs no WAHA
        checklist = (await http.get("/console/setup", headers=owner)).text
        assert "docker run" not in checklist
        assert "make deploy DOMAIN=" in checklist  # there is no HTTPS address
    [channel] = await gateway_db.fetch(
        "SELECT c.is_test, c.session FROM simulator_messages m"
        " JOIN channels c ON c.id = m.channel_id WHERE m.tenant_id = $1",
        shop.id,
    )
    assert tuple(channel) == (True, "playground")


async def test_the_playground_stops_typing_after_silence(gateway_db, shop, owner):
    url = "/console/ai/playground"
    async with running(settings_for(gateway_db)) as http:
        assert "is typing" in (await http.post(url, data={"text": "wkwk"}, headers=owner)).text
        [sent] = await gateway_db.fetch(
            "SELECT * FROM simulator_messages WHERE tenant_id = $1", shop.id
        )
        chat = await a_conversation(
            gateway_db, shop.id, sent["channel_id"], address=sent["address"]
        )
        await an_inbound(
            gateway_db, chat, native_id=sent["native_id"], answered_how="nothing_to_answer"
        )

        page = await http.get(url, params={"chat": sent["address"]}, headers=owner)

    assert "is typing" not in page.text
    assert "no need to reply" in page.text


async def test_the_public_address_must_lead_to_this_installation(http):
    async def here(url):
        return (await http.get(url.removeprefix(PUBLIC))).text

    async def nowhere(url):
        return None

    key = read_secret_key(PEPPER, "API_KEY_PEPPER")
    assert await PublicAddressCheck(PUBLIC, here, key).check() is AddressState.WORKING
    assert await PublicAddressCheck(PUBLIC, here, b"other").check() is AddressState.OTHER_SERVER
    assert await PublicAddressCheck(PUBLIC, nowhere, key).check() is AddressState.UNREACHABLE
    assert (
        await PublicAddressCheck("http://gateway:8000", here, key).check() is AddressState.NOT_HTTPS
    )
