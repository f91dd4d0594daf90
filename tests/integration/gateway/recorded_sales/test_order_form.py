"""The order form with a proposal, in an assisted chat, and for a sale that is over."""

from dataclasses import replace
from datetime import timedelta
from html.parser import HTMLParser
from uuid import UUID
from zoneinfo import ZoneInfo

import pytest

from commerce_agent.domain.entities.proposals.content import ProposedLine
from commerce_agent.domain.services.catalogue.option_choice import OptionRequest
from commerce_agent.domain.value_objects.delivery import Delivery, DeliveryMethod
from commerce_agent.domain.value_objects.orders.deals import DealTerms
from commerce_agent.domain.value_objects.payments import PaymentMethod
from shared.kernel.clock import utc_now
from shared.kernel.ids import new_id
from shared.kernel.money import Money
from tests.support import rows
from tests.support.gateway.console import console_member, field_errors, text_of
from tests.support.gateway.corrections import rupiah
from tests.support.gateway.packing import ADDRESS

NEW = "/console/orders/new"
PARCEL = Delivery(method=DeliveryMethod.SHIPPING, address=ADDRESS)


def rp(amount):
    return Money(amount, "IDR")


class OrderFields(HTMLParser):
    """Collects what a browser would send of the order form."""

    def __init__(self):
        super().__init__()
        self.values = {}
        self.is_inside = False
        self.name = None
        self.is_text = False

    def handle_starttag(self, tag, attrs):
        given = dict(attrs)
        if tag == "form":
            self.is_inside = given.get("id") == "order-form"
        self.name = given.get("name", self.name)
        self.is_text = tag == "textarea"
        is_typed = tag == "input" and given.get("type") not in ("radio", "checkbox")
        if self.is_inside and (is_typed or given.keys() & {"checked", "selected"}):
            self.values.setdefault(self.name, []).append(given.get("value", ""))

    def handle_data(self, data):
        if self.is_inside and self.is_text:
            self.values[self.name] = [data.strip()]
        self.is_text = False


async def opened(stall, member, query):
    fields = OrderFields()
    fields.feed(await text_of(stall.api.http, f"{NEW}?{query}", member))
    return fields.values


async def saved(stall, member, form):
    response = await stall.api.http.post(NEW, data=form, headers=member)
    assert response.status_code == 204, response.text
    return await stall.order({"id": form["order_id"][0]})


async def status_of(stall, proposal):
    return await stall.db.fetchval("SELECT status FROM proposals WHERE id = $1", proposal)


@pytest.mark.parametrize(
    "deal",
    [
        pytest.param(
            DealTerms(goods_total=rp(280_000), shipping_fee=rp(0)), marks=pytest.mark.quick
        ),
        DealTerms(percent=10),
    ],
)
async def test_saving_an_unchanged_form_gives_the_proposed_order(stall, owner, deal):
    await stall.offer_wrapping()
    await stall.must("POST", "/vouchers", {"code": "HEMAT", "amount_off": rupiah(5_000)})
    noon = utc_now().replace(hour=5, minute=0, second=0, microsecond=0) - timedelta(days=1)
    sale = stall.sale(
        ProposedLine(name="Bordir", quantity=1, agreed_price=rp(25_000)),
        stall.dress(sku="KEBAYA-L"),
        stall.dress(2, 90_000, options=(OptionRequest("kotak"),), note="biru"),
        agreed_at=noon,
        delivery=replace(PARCEL, recipient_name="Rina", scheduled_for=noon + timedelta(hours=2)),
        deal=deal,
        voucher_code="HEMAT",
        payment_method=PaymentMethod.QRIS,
        deposit=rp(50_000),
        on_credit=True,
        pay_by=noon + timedelta(days=9),
        is_handed_over=True,
        note="titip satpam",
    )
    proposal = await stall.propose(sale)
    form = await opened(stall, owner, f"proposal={proposal}")

    edited = await saved(stall, owner, form)

    assert await saved(stall, owner, form) == edited
    assert (edited["id"], await status_of(stall, proposal)) == (str(proposal), "edited")
    accepted = await stall.order({"id": (await stall.place(sale)).id})
    same = ("lines", "charges", "delivery", "note", "stage", "deposit", "due_at", "confirmed_at")
    for name in (*same, "payment_method", "is_silent"):
        assert edited[name] == accepted[name], name
    assert await stall.news() == []


async def test_a_refused_form_leaves_the_proposal_open(http, stall, owner):
    proposal = await stall.propose(stall.sale(stall.dress(51)))
    form = await opened(stall, owner, f"proposal={proposal}")
    del form["short_sku"]  # as if the stock ran short after the form opened

    assert "Not enough stock" in (await http.post(NEW, data=form, headers=owner)).text
    for name, value in (
        ("sold_at", "9999-12-31T23:59"),
        ("pay_by", "0001-01-01"),
        ("goods_total", "0"),
    ):
        assert name in field_errors(await http.post(NEW, data=form | {name: value}, headers=owner))
    assert await status_of(stall, proposal) == "open"


async def test_prices_and_credit_need_their_rights(http, stall):
    _, cashier = await console_member(stall.db, stall.shop, "agent", preset="chat")
    for sale, status in (
        (stall.sale(stall.dress(1, 90_000)), 403),
        (stall.sale(on_credit=True), 403),
        (stall.sale(stall.dress(1, 100_000)), 204),
    ):
        form = await opened(stall, cashier, f"proposal={await stall.propose(sale)}")
        assert (await http.post(NEW, data=form, headers=cashier)).status_code == status


async def test_what_cannot_be_priced_is_shown_and_can_be_completed(stall, owner):
    sale = stall.sale(
        stall.dress(variant_id=new_id()), stall.dress(options=(OptionRequest("pita"),))
    )
    form = await opened(stall, owner, f"proposal={await stall.propose(sale)}")
    assert (form["item_name"], form["line_note"]) == (["gamis"], ["", "pita"])

    order = await saved(stall, owner, form | {"item_price": "80.000"})

    assert order["total"] == rupiah(180_000)


async def test_a_proposed_change_and_a_proposed_recap_can_be_edited(stall, owner):
    basket = await stall.recap()
    proposal = await stall.propose(stall.sale(delivery=PARCEL, basket_id=UUID(basket["id"])))
    order = await saved(stall, owner, await opened(stall, owner, f"proposal={proposal}"))
    assert order["total"] == basket["total"]

    change = await stall.propose(stall.sale(stall.dress(2), replaces=proposal))
    form = await opened(stall, owner, f"proposal={change}")
    changed = await saved(stall, owner, form | {"order_id": [order["id"]]})

    assert (changed["lines"][0]["quantity"], await stall.news()) == (2, [])


async def place_one_dress(stall, owner):
    proposal = await stall.propose(stall.sale(stall.dress(1)))
    return await saved(stall, owner, await opened(stall, owner, f"proposal={proposal}"))


async def correct_quantity(stall, order, quantity):
    line = {"line_id": order["lines"][0]["id"], "quantity": quantity}
    await stall.api.must("POST", f"/orders/{order['id']}/corrections", {"items": [line]})


async def test_a_stale_change_form_keeps_a_later_correction(stall, owner):
    order = await place_one_dress(stall, owner)
    form = await opened(stall, owner, f"replaces={order['id']}")
    await correct_quantity(stall, order, 3)

    change = form | {"is_agreed": "true", "note": "pita"}
    response = await stall.api.http.post(NEW, data=change, headers=owner)

    assert response.status_code == 409
    assert (await stall.order(order))["lines"][0]["quantity"] == 3


async def test_the_form_does_not_start_from_a_change_that_a_correction_has_overtaken(stall, owner):
    order = await place_one_dress(stall, owner)
    draft = await stall.api.must("POST", f"/orders/{order['id']}/change")
    discount = {"percent_off": 10, "reason": "Langganan"}
    await stall.api.must("PUT", f"/orders/{draft['id']}/discount", discount)
    await correct_quantity(stall, order, 3)

    form = await opened(stall, owner, f"customer={stall.customer}")

    assert form["quantity"] == ["3"]
    change = form | {"is_agreed": "true"}
    assert (await stall.api.http.post(NEW, data=change, headers=owner)).status_code == 204
    assert (await stall.order(order))["total"] == rupiah(300_000)


async def test_a_change_cannot_be_paid_at_the_counter(stall, owner):
    order = await place_one_dress(stall, owner)
    form = await opened(stall, owner, f"replaces={order['id']}")

    change = form | {"is_agreed": "true", "paid_now": "cash"}
    response = await stall.api.http.post(NEW, data=change, headers=owner)

    assert "replaces no order" in response.text
    assert await stall.order(order) == order


@pytest.mark.parametrize(("mode", "is_silent"), [(None, False), ("assist", True)])
async def test_an_order_typed_for_an_assisted_chat_starts_silent(stall, owner, mode, is_silent):
    query = "UPDATE channels SET ai_mode = $1 WHERE id = $2"
    await stall.db.execute(query, mode, stall.shop.channel_id)
    dress = stall.item("GAMIS-M")
    form = await opened(stall, owner, f"conversation={stall.chat}")
    form |= {"product": dress["product_id"], "variant": dress["variant_id"], "quantity": "1"}

    order = await saved(stall, owner, form)

    assert order["is_silent"] is is_silent
    assert (order["expires_at"] is None) is is_silent
    assert (order["total"] == rupiah(100_000)) is is_silent
    assert (await stall.news() == []) is is_silent


async def test_paid_and_handed_over_keeps_the_fee_and_ends_the_proof(stall, owner):
    basket = await stall.recap()
    proof = {"tenant_id": stall.shop.id, "id": new_id(), "customer_id": stall.customer}
    proof |= {"basket_id": basket["id"], "path": "p.png", "mimetype": "image/png", "digest": "d"}
    await rows.insert(stall.db, "unmatched_proofs", proof)
    form = await opened(stall, owner, f"conversation={stall.chat}")
    then = (utc_now() - timedelta(days=1)).astimezone(ZoneInfo("Asia/Jakarta"))
    then = then.replace(second=0, microsecond=0)
    form |= {"paid_now": "bank_transfer", "sold_at": f"{then:%Y-%m-%dT%H:%M}"}

    order = await saved(stall, owner, form)

    assert (order["stage"], order["total"]) == ("completed", basket["total"])
    assert order["delivery"]["address"] == ADDRESS
    query = "SELECT status FROM payment_proofs WHERE order_id = $1"
    assert await stall.db.fetchval(query, order["id"]) == "approved"
    query = "SELECT paid_at FROM payments WHERE order_id = $1"
    assert await stall.db.fetchval(query, order["id"]) == then
    assert await stall.news() == []
