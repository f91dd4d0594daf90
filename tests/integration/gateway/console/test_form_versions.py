"""An open edit form cannot erase what was saved after it was drawn."""

import asyncio
from html.parser import HTMLParser

import pytest

from commerce_agent.application.services.catalogue import ProductService
from commerce_agent.application.services.tenants import TenantService
from shared.kernel.ids import new_id
from tests.support.gateway.console import console_member, text_of
from tests.support.gateway.orders import orders_api as orders_api

WARNING = "Mengandung kacang."


class EditForms(HTMLParser):
    """The versioned forms of a page by action, each with the values that a browser would send."""

    def __init__(self, html):
        super().__init__()
        self.all = {}
        self.fields = {}
        self.name = ""
        self.tag = ""
        self.feed(html)
        self.all = {action: each for action, each in self.all.items() if "form_version" in each}

    def handle_starttag(self, tag, attrs):
        given = dict(attrs)
        self.tag = tag
        self.name = given.get("name", self.name)
        kind = given.get("type")
        value = given.get("value", "")
        if tag == "form":
            self.fields = self.all[given.get("hx-post")] = {}
        elif tag in ("select", "textarea"):
            self.fields.setdefault(self.name, []).append(None if tag == "select" else "")
        elif tag == "option" and self.name in self.fields:
            if "selected" in given or self.fields[self.name][-1] is None:
                self.fields[self.name][-1] = value
        elif tag == "input" and (kind not in ("file", "checkbox", "radio") or "checked" in given):
            self.fields.setdefault(self.name, []).append(value)

    def handle_endtag(self, tag):
        self.tag = ""
        if tag == "form":
            self.fields = {}

    def handle_data(self, data):
        if self.tag == "textarea":
            self.fields[self.name][-1] = data


@pytest.fixture
def open_form(http, owner):
    """Open a page. Return a function that saves its form, with some fields changed."""

    async def open_form(page, action=None):
        action = action or page
        fields = EditForms(await text_of(http, page, owner)).all[action]
        return lambda to=action, **typed: http.post(to, data=fields | typed, headers=owner)

    return open_form


@pytest.fixture
def product(orders_api):
    return f"/products/{orders_api.product['id']}"


def is_conflict(response):
    return response.status_code == 409 and response.json()["code"] == "changed_meanwhile"


async def test_every_edit_form_is_saved_as_drawn_and_refused_with_another_version(
    http, gateway_db, shop, orders_api, owner, product
):
    member, _ = await console_member(gateway_db, shop, "agent")
    for path, form in {
        "vouchers": {"code": "HEMAT", "kind": "percent", "percent": "10", "covers": "all"},
        "knowledge": {"title": "Parkir", "text": "Ada di depan toko."},
        "settings/labels": {"name": "Grosir", "color": "#1f9d6b"},
        "settings/quick-replies": {"shortcut": "rek", "content": "BCA 123"},
        "price-lists": {"name": "Agen", "percent": "10"},
        "tickets/new": {"key": str(new_id()), "subject": "Gelas pecah"},
        "settings/delivery/zone": {
            "name": "Kota",
            "places": "Bandung",
            "fee": "0",
            "included_grams": "1000",
        },
    }.items():
        response = await http.post(f"/console/{path}", data=form, headers=owner)
        assert response.is_success, (path, response.text)

    async def only(table):
        return await gateway_db.fetchval(f"SELECT id FROM {table} WHERE tenant_id = $1", shop.id)

    settings = ("shop", "shipping", "payment-methods", "tax", "rates", "returns", "storefront")
    pages = [
        *(f"/settings/{each}" for each in (*settings, "team", "alerts", "follow-ups")),
        "/settings/follow-ups/abandoned_basket/id",
        "/settings/delivery/zone?name=Kota",
        f"/settings/team/{member}",
        f"/settings/labels/{await only('labels')}",
        f"/settings/quick-replies/{await only('quick_replies')}",
        "/ai",
        product,
        f"{product}/variants/{orders_api.product['variants'][0]['id']}",
        f"/customers/{orders_api.customer}/edit",
        f"/vouchers/{await only('vouchers')}",
        f"/knowledge/{await only('knowledge_entries')}",
        f"/price-lists/{await only('price_lists')}",
        f"/price-lists/{await only('price_lists')}{product}",
        f"/price-lists/customers/{orders_api.customer}",
        f"/tickets/{await only('tickets')}",
        "/tickets/boards",
    ]
    for page in pages:
        forms = EditForms(await text_of(http, f"/console{page}", owner)).all
        forms.pop("/console/settings/delivery/couriers", None)  # it would ask the provider
        assert forms, page
        for action, fields in forms.items():
            older = fields | {"form_version": "0" + fields["form_version"][0]}
            assert is_conflict(await http.post(action, data=older, headers=owner)), action
            needed = {"methods": "cash"} if "hold_method" in fields else {}
            saved = await http.post(action, data=fields | needed, headers=owner)
            assert saved.is_success, (action, saved.text)


async def test_saving_the_budget_keeps_an_instruction_taught_meanwhile(http, owner, open_form):
    save = await open_form("/console/ai")
    taught = {"instructions": "Panggil pelanggan Kak."}
    await http.post("/console/ai/behaviour", data=taught, headers=owner)

    assert is_conflict(await save(budget="50.000"))

    page = EditForms(await text_of(http, "/console/ai", owner)).all["/console/ai"]
    assert page["instructions"] == [taught["instructions"]]
    assert page["budget"] != ["50.000"]


async def test_a_change_to_what_the_form_does_not_hold_is_no_conflict(
    orders_api, open_form, product
):
    save = await open_form(f"/console{product}")
    await orders_api.confirmed()
    variant = f"{product}/variants/{orders_api.product['variants'][0]['id']}"
    await orders_api.must("PATCH", variant, {"price": {"amount": 70_000, "currency": "IDR"}})

    assert (await save(description=WARNING)).status_code == 204
    assert (await orders_api.must("GET", product))["description"] == WARNING


async def test_a_button_inside_an_outdated_form_still_works(http, owner, open_form):
    rule = "/console/settings/follow-ups/abandoned_basket/id"
    save = await open_form(rule)
    assert (await save(delay="7")).status_code == 204

    assert is_conflict(await save())
    assert (await save(f"{rule}/preview")).status_code == 200


async def test_one_of_several_simultaneous_saves_wins(http, owner, open_form):
    rule = "/console/settings/follow-ups/abandoned_basket/id"
    save = await open_form(rule)
    delays = ("5", "6", "7", "8")

    responses = await asyncio.gather(*(save(delay=each) for each in delays))

    statuses = [each.status_code for each in responses]
    assert sorted(statuses) == [204, 409, 409, 409]
    stored = EditForms(await text_of(http, rule, owner)).all[rule]
    assert stored["delay"] == [delays[statuses.index(204)]]


@pytest.mark.parametrize("is_shop", [False, True])
async def test_a_change_between_the_check_and_the_save_is_not_erased(
    http, owner, orders_api, open_form, product, monkeypatch, is_shop
):
    page = "/console/settings/shop" if is_shop else f"/console{product}"
    service = TenantService if is_shop else ProductService
    save = await open_form(page)
    update = service.update
    is_checked = asyncio.Event()
    may_save = asyncio.Event()

    async def held_update(*args, **changes):
        monkeypatch.setattr(service, "update", update)
        is_checked.set()
        await may_save.wait()
        return await update(*args, **changes)

    monkeypatch.setattr(service, "update", held_update)
    saving = asyncio.create_task(save(name="Nama lama"))
    await is_checked.wait()
    await orders_api.must("PATCH", "" if is_shop else product, {"name": "Nama baru"})
    may_save.set()

    assert is_conflict(await saving)
    assert EditForms(await text_of(http, page, owner)).all[page]["name"] == ["Nama baru"]


async def test_a_damaged_version_is_refused(orders_api, open_form, product):
    save = await open_form(f"/console{product}")

    cases = ["", "/console/nowhere", "/console/stream", "/health", "é ü"]
    for source in cases:
        saved = await save(name="Lain", form_version=f"1 {source} /console{product}")
        assert is_conflict(saved), source
        assert (await orders_api.must("GET", product))["name"] == "Kopi Arabika", source
