"""Weighed goods, cartons and short stock in the console's order pages."""

import csv
import re
from decimal import Decimal
from urllib.parse import unquote

import pytest

from commerce_agent.domain.entities.proposals.content import ProposedLine, ProposedOrder
from commerce_agent.domain.entities.proposals.proposal import Proposal
from commerce_agent.domain.value_objects.catalogue.units import Unit
from commerce_agent.domain.value_objects.delivery import PICK_UP
from shared.kernel.clock import utc_now
from shared.kernel.ids import new_id
from shared.kernel.money import Money
from tests.support import rows
from tests.support.gateway.console import INDONESIAN, field_errors, text_of
from tests.support.gateway.grocery import grocery as grocery
from tests.support.gateway.orders import orders_api as orders_api
from tests.support.gateway.packing import ADDRESS

NEW = "/console/orders/new"


def a_form(grocery, **quantities):
    return {
        "order_id": str(new_id()),
        "product": [str(grocery.product_ids[sku]) for sku in quantities],
        "variant": [str(grocery.variant_ids[sku]) for sku in quantities],
        "quantity": list(quantities.values()),
    }


def values_of(name, html):
    return re.findall(rf'name="{name}"[^>]* value="([^"]*)"', html)


async def saved(http, member, url, form):
    response = await http.post(url, data=form, headers=member)
    assert response.status_code == 204, response.text
    return response


async def words_of(http, member, url):
    """Return a page's Indonesian text, without its markup."""
    html = await text_of(http, url, member | INDONESIAN)
    return " ".join(re.sub("<[^>]+>", " ", html).split())


async def stock_of(grocery, sku):
    variant = await grocery.variant(sku)
    return variant.stock


async def correction_form(http, owner, grocery, order_id, **quantities):
    """Return the correction form as its preview leaves it."""
    url = f"/console/orders/{order_id}/correct"
    page = await text_of(http, url, owner)
    form = a_form(grocery, **quantities) | {"address": ADDRESS}
    form |= {name: values_of(name, page) for name in ("line", "version")}
    preview = await http.post(f"{url}/preview", data=form, headers=owner)
    return form | {name: values_of(name, preview.text) for name in ("total", "short_sku")}


async def test_a_weighed_order_shows_kilos_on_every_page(http, owner, grocery):
    customer = grocery.api.customer
    form = a_form(grocery, TELUR="1,5", DUS="2")
    form |= {"customer": customer, "method": "shipping", "address": ADDRESS}
    order_id = form["order_id"]
    url = f"/console/orders/{order_id}"
    await saved(http, owner, NEW, form)
    for page in (f"{url}/correct", f"{NEW}?replaces={order_id}"):
        assert values_of("quantity", await text_of(http, page, owner | INDONESIAN)) == ["1,5", "2"]

    weighed = await correction_form(http, owner, grocery, order_id, TELUR="1,45", DUS="2")
    await saved(http, owner, f"{url}/correct", weighed)
    cash = {"method": "cash", "amount": {"amount": int(weighed["total"][0]), "currency": "IDR"}}
    payment = await grocery.api.must("POST", f"/orders/{order_id}/record-payment", cash)
    refund = f"/console/payments/{payment['id']}/refund-items"

    for page, text in (
        ("/console/orders", "1,45 kg × Telur, 2 dus × Mie Dus"),
        (url, "1,45 kg × Rp28.000/kg Rp40.600"),
        (url, "1,5 kg × Telur, Harga Rp28.000/kg"),
        (f"{url}/receipt", "2 dus × Rp110.000/dus"),
        (f"{url}/packing-slip", "× 1,45 kg"),
        ("/console/packing", "1,45 kg × Telur"),
        ("/console/packing/items", "× 1,45 kg"),
        ("/console/packing/pick-list", "1 pesanan, 3 barang."),
        ("/console/shipments/labels", "1,45 kg × Telur"),
        (f"/console/customers/{customer}", "1,45 kg × Telur, 2 dus × Mie Dus"),
        (refund, "Rp40.600 untuk 1,45 kg"),
    ):
        words = await words_of(http, owner, page)
        assert text in words, page
        assert not re.search(r"Rp1\.400\b|\b29 ×|× 29\b", words), page

    export = await text_of(http, "/console/orders/export", owner)
    _header, row = csv.reader(export.splitlines())
    assert row[5:7] == ["1.45 kg × Telur; 2 dus × Mie Dus", "3.45"]

    quarter = {"line": form["variant"][0], "units": "1/4", "by_hand": True, "reason": "Pecah"}
    await saved(http, owner, refund, quarter)
    words = await words_of(http, owner, url)
    assert re.search("0,25 kg × Telur.*Rp7.000.*1,2 kg × Telur", words)


async def test_a_part_of_a_kilo_is_exchanged_at_a_price_per_kilo(http, owner, grocery):
    sale = a_form(grocery, TELUR="1½") | {"paid_now": "cash"}
    await saved(http, owner, NEW, sale)
    dialog = await text_of(http, f"/console/returns/new?order={sale['order_id']}", owner)
    assert "at most 1.5 kg" in dialog
    assert "8.5 kg in stock" in dialog

    eggs = {"line": sale["variant"], "wanted": sale["variant"]}
    request = {"key": str(new_id()), "order": sale["order_id"], "reason": "defective"}
    url = f"/console/returns/{request['key']}"
    await saved(http, owner, "/console/returns/new", request | eggs | {"units": "0,5"})
    assert "0,5 kg × Telur" in await words_of(http, owner, "/console/returns")
    assert "replacement per kg" in await text_of(http, f"{url}/approve", owner)

    await saved(http, owner, f"{url}/approve", eggs | {"unit_price": "30.000"})
    assert values_of("units", await text_of(http, f"{url}/receive", owner)) == ["0.5"]
    await saved(http, owner, f"{url}/receive", eggs | {"units": "0,2"})

    page = await text_of(http, url, owner)
    assert "Restocked: 0.3 kg. Written off: 0.2 kg." in page
    assert "Rp15.000" in page
    assert await stock_of(grocery, "TELUR") == 200 - 30 - 10 + 6


async def test_a_correction_raises_only_the_count_of_goods_on_sale(http, owner, grocery):
    order = await grocery.place(grocery.order(TELUR=200, DUS=2))
    url = f"/console/orders/{order.id}/correct"
    await grocery.change("TELUR", active=False)
    await grocery.change("PCS", active=False)

    form = await correction_form(http, owner, grocery, order.id, TELUR="11", DUS="2")
    refused = await http.post(url, data=form, headers=owner)
    assert "Telur is no longer on sale" in refused.text
    assert (await grocery.variant("TELUR")).on_hand == 200

    form = await correction_form(http, owner, grocery, order.id, TELUR="10", DUS="3")
    await saved(http, owner, url, form)
    assert (await grocery.variant("PCS")).on_hand == 120


async def test_a_number_that_does_not_fit_is_refused_in_its_row(http, owner, grocery):
    form = a_form(grocery, PCS="1", TELUR="1") | {"customer": grocery.api.customer}
    for changes, field, cause in (
        ({"quantity": ["1", "0,2755"]}, "quantity/1", "three decimals"),
        ({"quantity": ["1.125", "1"]}, "quantity/0", "only in whole numbers"),
        ({"quantity": ["1", "-1"]}, "quantity/1", "Write a quantity"),
        ({"quantity": ["", "1"]}, "quantity/0", "Write a quantity"),
        ({"quantity": ["1", "999999999"]}, "quantity/1", "too large"),
    ):
        response = await http.post(NEW, data=form | changes, headers=owner)
        assert cause in field_errors(response)[field]
    assert await stock_of(grocery, "TELUR") == 200

    mistyped = form | {"quantity": ["3", "0,2755"]}
    removed = await http.post(f"{NEW}/preview?remove_row=1", data=mistyped, headers=owner)
    assert values_of("quantity", removed.text) == ["3"]


async def test_any_weight_is_sold_at_any_price_corrected_and_counted(http, owner, grocery):
    form = a_form(grocery, TELUR="1,238") | {"agreed_price": "27.250"}
    form |= {"customer": grocery.api.customer, "method": "shipping", "address": ADDRESS}
    member = owner | INDONESIAN
    url = f"/console/orders/{form['order_id']}"

    await saved(http, member, NEW, form)

    assert "1,238 kg × Rp27.250/kg Rp33.736" in await words_of(http, owner, url)
    for page in (
        f"{url}/receipt",
        f"{url}/packing-slip",
        f"/console/customers/{grocery.api.customer}",
        f"/console/products/stock/{grocery.product_ids['TELUR']}",
    ):
        assert "1,238 kg" in await words_of(http, owner, page), page
    assert "8,762 kg" in await words_of(http, owner, "/console/products")

    corrected = await correction_form(http, member, grocery, form["order_id"], TELUR="2,001")
    await saved(http, member, f"{url}/correct", corrected)
    assert "2,001 kg × Rp27.250/kg Rp54.527" in await words_of(http, owner, url)
    assert "2,001 kg × Telur" in await words_of(http, owner, "/console/settings/audit-log")


async def test_a_scale_may_show_a_point_and_less_than_the_minimum(http, owner, grocery):
    await grocery.api.must(
        "PATCH", f"/products/{grocery.product_ids['TELUR']}", {"min_quantity": 2}
    )
    order = await grocery.place(grocery.order(TELUR=40))
    url = f"/console/orders/{order.id}"
    member = owner | INDONESIAN

    form = await correction_form(http, member, grocery, order.id, TELUR="1.850")
    await saved(http, member, f"{url}/correct", form)

    assert "1,85 kg × Rp28.000/kg Rp51.800" in await words_of(http, owner, url)


async def test_kilos_and_their_agreed_price_stay_for_another_customer(http, owner, grocery):
    form = a_form(grocery, TELUR="1/4") | {"agreed_price": "26.000"}
    chosen = await saved(http, owner, f"{NEW}/customer/preview?chosen={grocery.api.customer}", form)

    page = await text_of(http, chosen.headers["hx-redirect"], owner)
    assert (values_of("quantity", page), values_of("agreed_price", page)) == (["0.25"], ["26.000"])
    assert "Rp6.500" in page


async def test_short_goods_are_sold_only_after_a_warning_of_each(http, owner, grocery):
    assert "Made to order" not in await text_of(http, NEW, owner)
    await grocery.change("SOTO", sold_out_today=True)
    form = a_form(grocery, DUS="2", PCS="15", SOTO="1") | {"paid_now": "cash"}

    warned = await http.post(NEW, data=form | {"short_sku": "SOTO"}, headers=owner)
    for text in ("Mie Ecer: 90 pcs left", "have 95 pcs", "Only 10 pcs", "Soto is marked as sold"):
        assert text in warned.text
    assert await stock_of(grocery, "PCS") == 90

    form["short_sku"] = values_of("short_sku", warned.text)
    sold = await saved(http, owner, NEW, form)
    await saved(http, owner, NEW, form)
    assert "Mie Ecer, Soto" in unquote(sold.headers["x-done"])
    assert await stock_of(grocery, "PCS") == 0


async def test_a_correction_exceeds_the_stock_only_after_a_warning(http, owner, grocery):
    order = a_form(grocery, TELUR="10") | {"customer": grocery.api.customer}
    await saved(http, owner, NEW, order)
    url = f"/console/orders/{order['order_id']}"
    form = await correction_form(http, owner, grocery, order["order_id"], TELUR="10,05")

    warned = await http.post(f"{url}/correct", data=form | {"short_sku": []}, headers=owner)
    assert "If you have 10.05 kg" in warned.text
    await saved(http, owner, f"{url}/correct", form)
    assert "10,05 kg × Rp28.000/kg" in await words_of(http, owner, url)


async def propose_eggs(grocery, chat, variant_id, steps=210, total=None):
    """Propose 10.5 kg, or other steps, at Rp26.000 a kilo."""
    line = ProposedLine(
        name="Telur",
        quantity=steps,
        unit=Unit("kg", 20),
        agreed_price=Money(1_300, "IDR"),
        product_id=grocery.product_ids["TELUR"],
        variant_id=variant_id,
    )
    stated = total and Money(total, "IDR")
    content = ProposedOrder(
        lines=(line,), delivery=PICK_UP, agreed_at=utc_now(), stated_total=stated
    )
    proposal = Proposal.create(
        tenant_id=grocery.id, conversation_id=chat.id, content=content, quoted_ids=(), at=utc_now()
    )
    async with grocery.uow(grocery.id) as uow:
        uow.proposals.add(proposal)
        await uow.commit()
    return proposal.id


async def test_a_proposal_shows_kilos_and_is_recorded_beyond_the_stock(
    http, owner, grocery, gateway_db, shop
):
    chat = await rows.a_conversation(gateway_db, shop.id, shop.channel_id)
    proposal = await propose_eggs(grocery, chat, grocery.variant_ids["TELUR"])

    card = await text_of(http, "/console/proposals", owner)
    assert "10.5 kg × Telur" in card
    assert "Rp26.000/kg as agreed, usually Rp28.000/kg" in card
    form = await text_of(http, f"{NEW}?proposal={proposal}", owner)
    assert (values_of("quantity", form), values_of("agreed_price", form)) == (["10.5"], ["26.000"])

    warned = {"short_sku": values_of("short_sku", card)}
    await saved(http, owner, f"/console/proposals/{proposal}/accept", warned)
    assert await stock_of(grocery, "TELUR") == 0
    assert "10,5 kg × Telur" in await words_of(http, owner, f"/console/inbox/{chat.id}")


async def test_a_proposed_weight_has_its_exact_figures_in_the_api(grocery, gateway_db, shop):
    chat = await rows.a_conversation(gateway_db, shop.id, shop.channel_id)
    await propose_eggs(grocery, chat, grocery.variant_ids["TELUR"], Decimal("24.76"))

    [proposal] = (await grocery.api.must("GET", "/proposals"))["data"]

    [line] = proposal["review"]["lines"]
    assert (line["quantity"], line["amount"]["amount"]) == (25, 32_188)
    assert (line["exact"]["quantity"], line["exact"]["unit_price"]["amount"]) == (24.76, 1_300)


@pytest.mark.parametrize(
    ("total", "field", "value"), [(33_000, "goods_total", "32.000"), (33_500, "item_price", "312")]
)
async def test_the_form_of_a_proposal_starts_at_its_agreed_total(
    http, owner, grocery, gateway_db, shop, total, field, value
):
    """The eggs cost Rp32.188, and the shop adds a fee of Rp1.000."""
    chat = await rows.a_conversation(gateway_db, shop.id, shop.channel_id)
    eggs = grocery.variant_ids["TELUR"]
    proposal = await propose_eggs(grocery, chat, eggs, Decimal("24.76"), total)

    form = await text_of(http, f"{NEW}?proposal={proposal}", owner)

    assert value in values_of(field, form)
    assert values_of("total", form) == [str(total)]


async def test_proposed_kilos_of_a_deleted_variant_become_one_item(
    http, owner, grocery, gateway_db, shop
):
    chat = await rows.a_conversation(gateway_db, shop.id, shop.channel_id)
    proposal = await propose_eggs(grocery, chat, new_id())

    assert "10.5 kg × Telur" in await text_of(http, "/console/proposals", owner)
    form = await text_of(http, f"{NEW}?proposal={proposal}", owner)
    fields = [values_of(name, form) for name in ("item_name", "quantity", "item_price")]
    assert fields == [["Telur 10.5 kg"], ["1"], ["273.000"]]
