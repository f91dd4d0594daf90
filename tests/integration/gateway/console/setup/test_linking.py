"""Choosing a number's mode, and its private contacts."""

import json
import time
from types import SimpleNamespace

import pytest
import pytest_asyncio

from tests.support import rows
from tests.support.fakes.fake_waha import FakeWaha, Status
from tests.support.fakes.waha_webhooks import Webhooks
from tests.support.gateway.app import running, settings_for
from tests.support.gateway.console import console_member, field_errors, text_of
from tests.support.gateway.console import owner as owner

PATH = "/console/settings/numbers"
TYPED = "/console/settings/private-number"
SISTER = "6281200000001@c.us"
SISTER_LID = "4400001@lid"
BUYER = "6281200000002@c.us"
CLOUD = {"phone_number_id": "1", "business_account_id": "2", "access_token": "t", "app_secret": "s"}


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def waha():
    async with FakeWaha(engine="GOWS") as server:
        yield server


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def http(gateway_db, waha):
    settings = settings_for(gateway_db)
    security = settings.security.model_copy(update={"outbound_allow_hosts": (waha.host,)})
    async with running(settings.model_copy(update={"security": security})) as client:
        yield client


@pytest.fixture
def add(http, gateway_db, owner, waha):
    waha.begin_anew()

    async def add_number(way="own-server", *, is_linked=True, **form):
        form |= {"base_url": waha.url, "api_key": waha.api_key}
        added = await http.post(f"{PATH}/{way}", data=form, headers=owner)
        url = added.headers["hx-redirect"]
        channel_id = url.rpartition("/")[2]
        if is_linked:
            await gateway_db.execute(
                "UPDATE channels SET state = 'working', first_linked_at = now() WHERE id = $1",
                channel_id,
            )

        async def stored():
            [row] = await gateway_db.fetch("SELECT * FROM channels WHERE id = $1", channel_id)
            return row["ai_mode"], row["allows_demo_model"], row["awaits_private_contacts"]

        return SimpleNamespace(url=url, id=channel_id, stored=stored)

    return add_number


def ticked(*addresses, name="Kak Dewi"):
    return json.dumps({"addresses": addresses, "name": name})


@pytest.mark.parametrize(
    ("way", "form", "expected"),
    [
        ("own-server", {}, (None, False, False)),
        ("own-server", {"ai_mode": "answer", "allows_demo_model": "true"}, ("answer", True, True)),
        ("cloud", CLOUD | {"ai_mode": "assist"}, ("assist", False, False)),
    ],
)
async def test_a_new_number_has_the_chosen_mode(add, http, owner, way, form, expected):
    number = await add(way, **form)
    assert await number.stored() == expected
    assert f'value="{expected[0] or "assist"}" checked' in await text_of(http, number.url, owner)


@pytest.mark.parametrize("is_linked", [True, False])
async def test_a_later_choice_waits_for_contacts_only_before_linking(add, http, owner, is_linked):
    number = await add(is_linked=is_linked)
    refused = await http.post(f"{number.url}/mode", data={"ai_mode": "private"}, headers=owner)
    assert list(field_errors(refused)) == ["ai_mode"]
    await http.post(f"{number.url}/mode", data={"ai_mode": "after_hours"}, headers=owner)
    assert await number.stored() == ("after_hours", False, not is_linked)


async def test_home_offers_the_choice_once(add, http, owner, gateway_db, shop):
    number = await add()
    dismiss = f"{number.url}/mode/dismiss"
    _, agent = await console_member(gateway_db, shop, "agent")
    assert dismiss not in await text_of(http, "/console/home", agent)
    assert dismiss in await text_of(http, "/console/home", owner)
    await http.post(dismiss, headers=owner)
    assert dismiss not in await text_of(http, "/console/home", owner)
    assert await number.stored() == (None, False, False)


@pytest.mark.quick
async def test_a_ticked_contact_becomes_private(add, http, owner, waha, gateway_db, shop):
    number = await add(ai_mode="assist")
    url = f"{number.url}/private"
    chats = enumerate((BUYER, SISTER_LID, SISTER, "120363@g.us"))
    old = [Webhooks().payload("isi pesan", chat=chat, at=time.time() - age) for age, chat in chats]
    waha.sessions["default"].link(old, every=0)
    waha.sessions["default"].contacts[SISTER] = {"name": "Kak Dewi", "pushname": "dw"}
    waha.sessions["other"].link([Webhooks().payload(chat="628777@c.us")], every=0)
    waha.lids[SISTER_LID] = SISTER
    assert url in await text_of(http, "/console/home", owner)

    page = await text_of(http, url, owner)
    assert "Chats from the phone: 2" in page
    assert "isi pesan" not in page
    assert page.index(BUYER) < page.index(SISTER_LID) < page.index("Kak Dewi")
    for search in ("dewi", "0812-0000-0001"):
        page = await text_of(http, f"{url}?q={search}", owner)
        assert (SISTER in page, BUYER in page) == (True, False)
    await http.post(url, data={"contacts": ticked(SISTER, SISTER_LID)}, headers=owner)

    stored = await gateway_db.fetch("SELECT * FROM customers WHERE tenant_id = $1", shop.id)
    assert [(each["name"], each["ai_mode"]) for each in stored] == [("Kak Dewi", "private")]
    assert "Already private" in await text_of(http, url, owner)
    assert url not in await text_of(http, "/console/home", owner)


async def test_a_refused_contact_is_named_and_nothing_changes(add, http, owner, gateway_db, shop):
    number = await add(ai_mode="assist")
    url = f"{number.url}/private"
    await rows.a_conversation(gateway_db, shop.id, number.id, address=BUYER)
    await gateway_db.execute(
        "INSERT INTO unmatched_proofs (tenant_id, id, customer_id, path, mimetype, digest)"
        " SELECT tenant_id, id, id, 'p', 'image/png', 'd' FROM customers WHERE tenant_id = $1",
        shop.id,
    )
    form = {"contacts": [ticked(SISTER), ticked(BUYER, name="Bu Ani")], "erase": "true"}

    assert "Bu Ani" in field_errors(await http.post(url, data=form, headers=owner))["ticked"]
    assert field_errors(await http.post(url, data={"contacts": ticked("1@g.us")}, headers=owner))

    stored = await gateway_db.fetch("SELECT ai_mode FROM customers WHERE tenant_id = $1", shop.id)
    assert [each["ai_mode"] for each in stored] == [None]
    assert await number.stored() == ("assist", False, True)


@pytest.mark.parametrize(("status", "text"), [(400, "keeps no list"), (503, "does not answer")])
async def test_without_a_list_she_can_skip(add, http, owner, waha, status, text):
    number = await add(ai_mode="assist")
    waha.fault("/chats", Status(status))
    assert text in await text_of(http, f"{number.url}/private", owner)
    await http.post(f"{number.url}/private", headers=owner)
    assert await number.stored() == ("assist", False, False)


async def private_addresses(db, shop):
    found = await db.fetch(
        "SELECT a.address FROM customer_aliases a JOIN customers c ON c.id = a.customer_id"
        " WHERE c.tenant_id = $1 AND c.ai_mode = 'private'",
        shop.id,
    )
    return {address for [address] in found}


@pytest.mark.quick
async def test_she_types_a_number_while_waha_fails(add, http, owner, waha, gateway_db, shop):
    number = await add(ai_mode="assist")
    waha.api_key = "another"
    assert "private=true" in await text_of(http, "/console/customers", owner)

    for phone in (
        "0812 0000 0001",
        "6281200000001",
        "+62 0812-0000-0001",
        "\u202a+62 812\u20110000\u20110001\u202c",
    ):
        assert (await http.post(TYPED, data={"phone": phone}, headers=owner)).is_success

    assert await private_addresses(gateway_db, shop) == {SISTER}
    for url in (f"{number.url}/private", "/console/customers?private=true"):
        page = await text_of(http, url, owner)
        assert (TYPED in page, "+6281200000001" in page, "Skip: " in page) == (True, True, False)
    assert await number.stored() == ("assist", False, True)


async def test_a_typed_number_covers_a_chat_under_its_lid(add, http, owner, waha, gateway_db, shop):
    number = await add(ai_mode="assist")
    await rows.a_conversation(gateway_db, shop.id, number.id, address=SISTER_LID)
    waha.lids[SISTER_LID] = SISTER
    await http.post(TYPED, data={"phone": "081200000001", "erase": "true"}, headers=owner)
    assert await private_addresses(gateway_db, shop) == {SISTER, SISTER_LID}


async def test_a_wrong_number_is_refused_or_questioned(add, http, owner, gateway_db, shop):
    await add()
    await gateway_db.execute(
        "UPDATE channels SET phone = '+628111000111' WHERE tenant_id = $1", shop.id
    )
    for phone in ("", "Ibu", "0812", "081200000001, 081200000002", "08111000111"):
        assert "phone" in field_errors(await http.post(TYPED, data={"phone": phone}, headers=owner))
    _, agent = await console_member(gateway_db, shop, "agent")
    assert (
        await http.post(TYPED, data={"phone": "081200000001"}, headers=agent)
    ).status_code == 403
    short = {"phone": "0812 0000"}
    question = field_errors(await http.post(TYPED, data=short, headers=owner))
    assert await private_addresses(gateway_db, shop) == set()

    await http.post(TYPED, data=short | question, headers=owner)
    assert await private_addresses(gateway_db, shop) == {"628120000@c.us"}


async def test_home_offers_to_erase_her_stored_own_chat(add, http, gateway_db, owner):
    number = await add()
    [[tenant, channel]] = await gateway_db.fetch(
        "UPDATE channels SET phone = '+6281200000001' WHERE id = $1 RETURNING tenant_id, id",
        number.id,
    )
    await rows.a_conversation(gateway_db, tenant, channel, address=BUYER)
    notes = await rows.a_conversation(gateway_db, tenant, channel, address=SISTER)
    erase = f"/console/customers/{notes.customer_id}/erase"
    assert erase in (await http.get("/console/home", headers=owner)).text

    await http.post(erase, data={"confirmed": "true"}, headers=owner)

    assert "notes to yourself" not in (await http.get("/console/home", headers=owner)).text
